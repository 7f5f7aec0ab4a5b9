import { isUtf8 } from 'node:buffer'
import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, requireTugas, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { type Case, defineAct, defineOfficeAct } from '../../core/perkara/act.ts'
import { Catatan, KodeKabkota, TableField } from '../../core/perkara/fields.ts'
import { openSentTable, refuseRows, type WrongRow, wrongTable } from '../../core/table/read-table.ts'
import { type Answered, openReading } from '../../core/table/table-act.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import { handAccount, handWrong, WRONG_ROWS, RINCIAN } from '../../core/perkara/tell-table.ts'
import {
  ANSWER_FIELD,
  type AnswerColumn,
  type AnswerRow,
  type BpjsAnswer,
  bpjsAnswerTable,
  readBpjsAnswer,
  readStoredAnswer,
  tellBpjsAnswer,
  writeBpjsAnswer,
} from './bpjs-file.ts'
import { insertBpjsFile, openBpjsFile, sidikOf } from './bpjs-store.ts'
import { isDelivered } from './deliver-bpjs.ts'
import { pbi } from './steps.ts'
import { noteInsured } from './note-insured.ts'
import { confirmInsured, insureBeside, releasePlaces } from './tempat.ts'
import { insertCatatanBantuan } from '../../core/penduduk/catatan-bantuan.ts'
import { findContrary, withoutContrary } from './contrary-answers.ts'

/** Job: takes the steps that an uploaded answer of BPJS calls for. */
export const ANSWER_JOB = 'pbi.jawaban'

/** BPJS has done what it was asked, or says why not. */
export const recordJawabanBpjs = defineAct(pbi, 'recordJawabanBpjs', {
  correction: { final: 'jawaban_bpjs' },
  ke: { aktif: {}, nonaktif: {}, perlu_perbaikan: { kata: Type.Optional(Catatan) } },
  async write(act, cases) {
    for (const [kode_kabkota, own] of Map.groupBy(cases, ({ perkara }) => perkara.kode_kabkota)) {
      const peopleOf = (ke: string) =>
        own
          .filter(({ input }) => input.ke === ke)
          .flatMap(({ perkara }: Pick<Case, 'perkara'>) => perkara.individu_id ?? [])
      const said = { kode_kabkota, tanggal: dateOf(act.now) }
      const [ended, active] = [peopleOf('nonaktif'), peopleOf('aktif')]
      await releasePlaces(act, kode_kabkota, ended)
      // an addition under an unknown quota has no place yet, also when the ministry has joined since
      await insureBeside(
        act,
        kode_kabkota,
        'di_luar',
        active.map((individu_id) => ({ individu_id, perkara_id: null })),
      )
      await confirmInsured(act, kode_kabkota, active, said.tanggal)
      for (const ke of ['nonaktif', 'aktif'] as const) {
        const answered = own.flatMap(({ perkara, input }) => (input.ke === ke ? perkara : []))
        await noteInsured(act, { tanggal: said.tanggal, ke }, answered)
      }
    }
  },
})

/**
 * An officer uploads BPJS's answer: a table with the columns `acuan`, `nik`, `status` (AKTIF, NONAKTIF, GAGAL) and
 * `keterangan`. Each error has its row and column; unless wrong rows are to be skipped, nothing is then stored. `sidik_bpjs`: the SHA-256 that BPJS
 * gives with the file, if it does. Answers that are recorded already change nothing, and those that are the opposite of what was
 * asked wait for a second human (`jawaban_menunggu`). Problem masukan.tidak_sah.
 */
export const recordBerkasBpjs = defineOfficeAct('peserta', 'recordBerkasBpjs', {
  correction: { final: 'jawaban_bpjs' },
  dengan: 'bpjs',
  oleh: ['verifikator', 'kepala_opd', 'admin_kabkota'],
  fields: {
    kode_kabkota: KodeKabkota,
    sidik_bpjs: Type.Optional(Type.String({ pattern: '^[0-9a-fA-F]{64}$' })),
    jawaban_bpjs: TableField,
  },
  hands: Type.Object({
    jawaban_dicatat: Type.Integer(),
    jawaban_menunggu: Type.Optional(Type.Integer()),
    baris_dilewati: Type.Integer(),
    ...WRONG_ROWS,
    ...RINCIAN,
  }),
  table: { field: ANSWER_FIELD, open: async (act, input) => (await openSent(act, input)).reading },
  async preview(act, input) {
    const { answer, waiting } = await readSent(act, input)
    return tellBpjsAnswer(answer, waiting)
  },
  async run(act, input) {
    const { peristiwa_id: berkas_id, kode_kabkota } = input
    const { bytes, isAsItStands, answer, waiting } = await readSent(act, input)
    const { rows, wrong, account } = answer
    const awaited = rows.filter(({ perkara_id }) => waiting.has(perkara_id))
    const notes = await withScope(act, SCOPE.protected, () =>
      findContrary(act, { berkas_id, kode_kabkota }, awaited),
    )
    const hasil = {
      jawaban_dicatat: waiting.size - notes.length,
      ...(notes.length > 0 && { jawaban_menunggu: notes.length }),
      baris_dilewati: rows.length - waiting.size + wrong.length,
      ...handWrong(wrong),
      ...handAccount(account),
    }
    if (waiting.size === 0) return hasil
    const file = { berkas_id, arah: 'jawaban', jumlah: rows.length, kode_kabkota } as const
    const isi =
      isAsItStands && account.format === 'csv' && isUtf8(bytes) ? bytes.toString() : writeBpjsAnswer(rows)
    if (!(await insertBpjsFile(act, { ...file, isi }, bytes))) return hasil
    await withScope(act, SCOPE.protected, () => insertCatatanBantuan(act, notes))
    await enqueue(act.tx, { nama: ANSWER_JOB, isi: { berkas_id, kode_kabkota }, key: berkas_id })
    return hasil
  },
})

interface SentAnswer extends Answered {
  kode_kabkota: string
  sidik_bpjs?: string
  jawaban_bpjs: string
}

async function openSent(act: Act, sent: SentAnswer) {
  const { kode_kabkota, sidik_bpjs } = sent
  requireTugas(act, kode_kabkota)
  const bytes = await openSentTable(act, ANSWER_FIELD, sent.jawaban_bpjs)
  if (sidik_bpjs !== undefined && sidik_bpjs.toLowerCase() !== sidikOf(bytes))
    throw wrongTable(ANSWER_FIELD, [['sidik_bpjs', 'galat.sidik']])
  return { bytes, reading: await openReading(act, bytes, bpjsAnswerTable(ANSWER_FIELD), sent) }
}

/** `isAsItStands`: the job, which reads by the headings alone, gets the same rows from the file. */
async function readSent(act: Act, sent: SentAnswer) {
  const { bytes, reading } = await openSent(act, sent)
  // BPJS's answer has the protected among the others: refusing their rows would single them out
  const read = await withScope(act, SCOPE.protected, () =>
    readKnownAnswers(act, sent.kode_kabkota, reading, ANSWER_FIELD),
  )
  return { ...read, bytes, isAsItStands: sent.bacaan === undefined && reading.layout === null }
}

/** An answer without the rows about no case or about another person, and the cases that wait for it. Problem masukan.tidak_sah. */
export async function readKnownAnswers(
  act: Act,
  kode_kabkota: string,
  reading: Reading<AnswerColumn>,
  field: string,
): Promise<{ answer: BpjsAnswer; waiting: ReadonlySet<string> }> {
  const read = await readBpjsAnswer(reading, field)
  const { rows, wrong, waiting } = await findWaiting(act, kode_kabkota, read.rows)
  const all = [...read.wrong, ...wrong]
  refuseRows(reading, { field, skips: 'onRequest' }, { sound: rows.length, wrong: all })
  return { answer: { ...read, rows, wrong: all }, waiting }
}

interface Known {
  perkara_id: string
  status: string
  urutan: number
  nik_bi: Buffer | null
  isDelivered: boolean
}

/** The cases that wait for these answers. `wrong`: the rows about no case, or about another person; `rows`: the others. */
async function findWaiting(
  act: Act,
  kode_kabkota: string,
  answers: readonly AnswerRow[],
): Promise<{ rows: AnswerRow[]; wrong: WrongRow[]; waiting: ReadonlySet<string> }> {
  const { rows } = await sql<Known>`
    select p.perkara_id, p.status, p.urutan, i.nik_bi, ${isDelivered} as "isDelivered" from perkara p
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'pbi'
      and p.perkara_id = any (${answers.map((row) => row.perkara_id)}::uuid[])`.execute(act.tx)
  const known = new Map(rows.map((row) => [row.perkara_id, row]))
  const faultsOf = ({ perkara_id, urutan, nik }: AnswerRow): WrongRow['faults'] => {
    const one = known.get(perkara_id)
    if (!one) return [{ column: 'acuan', cell: `${perkara_id}-${urutan}`, galat: 'galat.acuan' }]
    const { nik_bi } = one
    const isSame =
      nik_bi === null || nik === '' || act.keystore.blindIndexes('nik', nik).some((bi) => bi.equals(nik_bi))
    return isSame ? [] : [{ column: 'nik', cell: nik, galat: 'galat.nik_lain' }]
  }
  const judged = answers.map((row) => ({ ...row, faults: faultsOf(row) }))
  const sound = judged.filter(({ faults }) => faults.length === 0)
  const waiting = sound.filter(({ perkara_id, urutan }) => {
    const one = known.get(perkara_id)
    // the record of its delivery is one more step than the file knew
    return one?.status === 'didaftarkan_bpjs' && one.urutan === urutan + Number(one.isDelivered)
  })
  const wrong = judged.filter(({ faults }) => faults.length > 0)
  return { rows: sound, wrong, waiting: new Set(waiting.map((row) => row.perkara_id)) }
}

const Uploaded = Type.Object({ berkas_id: Type.String(), kode_kabkota: Type.String() })

/** Job pbi.jawaban: records the answers of an uploaded file, for the cases that still wait for them. */
export async function runAnswers(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Uploaded, isi)) throw new Error('an answer without its file')
  const { berkas_id, kode_kabkota } = isi
  await runAct(setara, { ...sistem, kabkota: kode_kabkota }, async (act) => {
    const { isi: tabel } = await openBpjsFile(act, berkas_id)
    const rows = await withoutContrary(act, isi, await readStoredAnswer(tabel))
    await takeAnswers(act, kode_kabkota, berkas_id, rows)
  })
}

/** Records the answers for the cases that still wait for them, and returns their number. `acuan`: the file or its record. */
export async function takeAnswers(
  act: Act,
  kode_kabkota: string,
  acuan: string,
  rows: readonly AnswerRow[],
): Promise<number> {
  const { rows: sound, waiting } = await findWaiting(act, kode_kabkota, rows)
  const inputs = sound.flatMap(({ perkara_id, ke, keterangan }) => {
    const about = { perkara_id, peristiwa_id: uuidFrom(acuan, perkara_id), acuan }
    if (!waiting.has(perkara_id)) return []
    return [ke === 'perlu_perbaikan' ? { ...about, ke, kata: keterangan } : { ...about, ke }]
  })
  // removals first: their places become free for the others
  await recordJawabanBpjs.take(
    act,
    inputs.toSorted((a, b) => Number(a.ke !== 'nonaktif') - Number(b.ke !== 'nonaktif')),
  )
  return inputs.length
}
