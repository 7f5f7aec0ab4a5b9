import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { accountSection, tellSkipped, wrongSections } from '../../../core/perkara/tell-table.ts'
import {
  type ComparedRow,
  type Comparison,
  lookComparison,
  summarizeRows,
} from '../../../core/perkara/unggahan/compared-rows.ts'
import { refuseRows, type WrongRow } from '../../../core/table/read-table.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import { type AnswerColumn, type AnswerRow, type BpjsAnswer, readBpjsAnswer, wordOf } from './bpjs-file.ts'
import { openNameJudge } from '../peserta/compare-peserta.ts'
import { isRemoval, isMove } from './held-rows.ts'
import { markCompared, markWrong } from '../../../core/perkara/unggahan/mark-rows.ts'
import type { SheetResults } from '../../../core/table/sheet-results.ts'

interface Known {
  perkara_id: string
  individu_id: string
  status: string
  /** The case's last step, and the one that made the request. A row may name either, or one between. */
  urutan: number
  urutan_diminta: number
  nik_bi: Buffer | null
  isRemoval: boolean
  isMove: boolean
}

/** Nobody asked for that, so it counts as a failure, which is somebody's task. */
const ENDED_MOVER = {
  ke: 'perlu_perbaikan',
  keterangan: 'BPJS menjawab NONAKTIF, padahal orangnya hanya pindah. Minta BPJS mengaktifkannya lagi.',
} as const

/** A row with its case, which may wait for it. */
export interface KnownRow extends AnswerRow {
  known: Known
  isAwaited: boolean
  isAlike?: boolean
}

/** `misnamed`: rows with a stranger's name, which are not among `rows`. */
export interface KnownAnswer extends BpjsAnswer {
  rows: KnownRow[]
  misnamed: KnownRow[]
}

/** An answer without the rows about no case or about another person. Problem masukan.tidak_sah. */
export async function readKnownAnswers(
  act: Act,
  kode_kabkota: string,
  reading: Reading<AnswerColumn>,
  field: string,
): Promise<KnownAnswer> {
  const read = await readBpjsAnswer(reading, field)
  const found = await findCases(act, kode_kabkota, read.rows)
  const wrong = [...read.wrong, ...found.wrong]
  refuseRows(reading, { field, skips: 'onRequest' }, { sound: found.rows.length, wrong })
  // beside a failure, BPJS may write the name that it has itself
  const named = found.rows.filter(({ nama, ke }) => nama !== '' && ke !== 'perlu_perbaikan')
  const judgeName = await openNameJudge(
    act,
    kode_kabkota,
    named.map(({ known }) => known.individu_id),
  )
  const judged = found.rows.map((row) => ({ ...row, ...judgeName(row.known.individu_id, row.nama) }))
  const rows = judged.filter(({ isStranger }) => !isStranger)
  return { ...read, rows, wrong, misnamed: judged.filter(({ isStranger }) => isStranger) }
}

/** `wrong`: the rows about no case, or with another person's NIK; `rows`: the others. */
export async function findCases(
  act: Act,
  kode_kabkota: string,
  answers: readonly AnswerRow[],
): Promise<{ rows: KnownRow[]; wrong: WrongRow[] }> {
  const { rows: cases } = await sql<Known>`
    select p.perkara_id, p.individu_id, p.status, p.urutan, i.nik_bi, ${isRemoval} as "isRemoval", ${isMove} as "isMove",
      (select max(e.urutan) from peristiwa e where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
        and e.tindakan not in ('deliverBpjs', 'recordJawabanBpjs', 'takeBackAnswer')) as urutan_diminta
    from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'pbi'
      and p.perkara_id = any (${answers.map((row) => row.perkara_id)}::uuid[])`.execute(act.tx)
  const caseOf = new Map(cases.map((one) => [one.perkara_id, one]))
  const fits = (nik: string, { nik_bi }: Known): boolean =>
    nik_bi === null || nik === '' || act.keystore.blindIndexes('nik', nik).some((bi) => bi.equals(nik_bi))
  const rows: KnownRow[] = []
  const wrong: WrongRow[] = []
  for (const row of answers) {
    const { perkara_id, urutan, nik } = row
    const known = caseOf.get(perkara_id)
    if (!known)
      wrong.push({
        ...row,
        faults: [{ column: 'acuan', cell: `${perkara_id}-${urutan}`, galat: 'galat.acuan' }],
      })
    else if (fits(nik, known))
      rows.push({
        ...row,
        ...(known.isMove && row.ke === 'nonaktif' && ENDED_MOVER),
        known,
        isAwaited: false,
      })
    else wrong.push({ ...row, faults: [{ column: 'nik', cell: nik, galat: 'galat.nik_lain' }] })
  }
  // a request that was sent twice may be answered twice: the later answer counts
  const current = rows.filter(isCurrent).toSorted((a, b) => a.urutan - b.urutan)
  for (const row of new Map(current.map((one) => [one.perkara_id, one])).values()) row.isAwaited = true
  return { rows, wrong }
}

function isCurrent({ urutan, known }: KnownRow): boolean {
  return known.status === 'didaftarkan_bpjs' && urutan >= known.urutan_diminta && urutan <= known.urutan
}

/** The row says the opposite of what its case asked for. */
export function isContrary({ ke, known }: KnownRow): boolean {
  return ke === (known.isRemoval ? 'aktif' : 'nonaktif')
}

/** An answer beside the cases that it is about. */
export function compareAnswer(act: Act, answer: KnownAnswer): Comparison {
  return summarizeRows(compareRows(act, answer))
}

function compareRows(act: Act, { rows, misnamed }: KnownAnswer): ComparedRow[] {
  const compare = (row: KnownRow, kind: ComparedRow['kind']): ComparedRow => ({
    ...row,
    kind,
    nomor: row.nik,
    individu_id: row.known.individu_id,
    before: say(row.known.isRemoval ? 'unggahan.bpjs.minta_hapus' : 'unggahan.bpjs.minta_aktif'),
    after: wordOf(row),
    remark: row.keterangan,
    effect: say(
      isContrary(row) && !act.luar.includes('bpjs') ? 'unggahan.bpjs.menunggu' : `unggahan.bpjs.${row.ke}`,
    ),
    movesAid: row.ke !== 'perlu_perbaikan',
  })
  return [
    ...rows.flatMap((row) => (row.isAwaited ? compare(row, 'berubah') : [])),
    ...misnamed.map((row) => compare(row, 'ragu')),
  ]
}

export async function lookAnswer(act: Act, answer: KnownAnswer, sheet?: SheetResults): Promise<Section[]> {
  const { rows, wrong, account } = answer
  const skipped = rows.filter(({ isAwaited }) => !isAwaited)
  if (sheet) {
    markWrong(sheet, wrong)
    markCompared(sheet, compareRows(act, answer), ({ effect = '' }) => ({
      kind: 'berubah',
      text: effect,
      marks: ['status'],
    }))
    sheet.set(skipped, () => ({ kind: 'keluar', text: say('hasil_baris.tak_ditunggu') }))
    sheet.addLetter({ count: rows.length - skipped.length })
  }
  return [
    ...wrongSections(wrong),
    ...(await lookComparison(act, compareAnswer(act, answer))),
    accountSection(account, tellSkipped(skipped, 'kasusnya tidak menunggu jawaban ini')),
  ]
}
