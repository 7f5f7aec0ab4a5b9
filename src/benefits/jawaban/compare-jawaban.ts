import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { ANSWER_FIELD, openAnswer, wrongFile } from './answer-table.ts'
import { Differences } from './differences.ts'
import { type Found, findMerged } from './find-people.ts'
import { findStored, type Waiting } from './find-stored.ts'
import { findWarnings } from './find-warnings.ts'
import { Gathering } from './gather-rows.ts'
import type { Jawaban, Layout, Summary } from './jawaban.ts'
import { findUrutan } from './jawaban-store.ts'
import { judgeAll, type Judging } from './judge-all.ts'
import { endOf } from './judge-unit.ts'
import { type Row, readRows } from './read-rows.ts'
import { requireLetter } from '../../core/table/checks/require-letter.ts'

/**
 * Compares an answer's file with the register and stores the differences. Nothing about anybody changes. Problem
 * masukan.tidak_sah for a file that can't be this answer.
 */
export async function compareFile(act: Act, jawaban: Jawaban): Promise<void> {
  const reading = await openAnswer(act, jawaban.berkas ?? '', { ...jawaban, bacaan: jawaban.bacaan ?? {} })
  const { selesai } = await findUrutan(act, jawaban.kode_kabkota)
  const merged = await findMerged(act, jawaban.kode_kabkota)
  const stored = await findStored(act, jawaban, merged, null)
  const gathering = new Gathering(jawaban, stored, merged)
  const differences = new Differences(act, jawaban)
  const layout: Layout = { dibaca: [], tidak_dibaca: [], lembar: [] }
  let listsSomebody = false
  for await (const rows of readRows(reading, jawaban, layout)) {
    listsSomebody ||= rows.some(({ mark }) => mark === 'ikut')
    if (rows.length > 0) await differences.add(await gathering.add(act, await gathering.match(act, rows)))
  }
  await judgeWhole({ act, jawaban, stored, gathering, differences }, layout, listsSomebody)
  requireLetter(ANSWER_FIELD, { bacaan: reading.answers }, { count: gathering.counts.answered })
  const peringatan = await findWarnings(act, jawaban, { stored, gathering, differences })
  await saveSummary(act, jawaban, differences, selesai, {
    ...layout,
    baris: gathering.counts.rows,
    peringatan,
  })
}

/** Judges a file whose rows are all gathered. Problem masukan.tidak_sah. */
export async function judgeWhole(
  judging: Omit<Judging, 'isUnderstood'>,
  layout: Layout,
  listsSomebody: boolean,
): Promise<void> {
  const { gathering, differences } = judging
  requireOwn(gathering)
  const isUnderstood = layout.lembar.length === 0 && differences.jumlah.tak_jelas === undefined
  await judgeAll({ ...judging, isUnderstood })
  // a list of those who leave, sent as the complete one, would stop all who stay
  if (!listsSomebody && differences.jumlah.hilang) throw wrongFile('galat.jawaban_daftar_keluar')
}

/** Refuses a file that is mostly about other people than those of its region. */
function requireOwn({ counts: { rows, matched, foreign, outside, rounded } }: Gathering): void {
  if (rows === 0) throw wrongFile('galat.jawaban_kosong')
  if (foreign * 2 > rows)
    throw wrongFile({ key: 'galat.jawaban_kabkota_lain', tertulis: foreign, maksud: rows })
  if (outside * 2 > rows)
    throw wrongFile({ key: 'galat.jawaban_wilayah_lain', tertulis: outside, maksud: rows })
  if (rounded > 1 && rounded * 2 > rows) throw wrongFile('galat.jawaban_dibulatkan')
  if (matched === 0) throw wrongFile('galat.jawaban_tak_dikenal')
}

/** The same for what an officer typed about one person, from the page of the person or of one of their cases. */
export async function compareTyped(
  act: Act,
  jawaban: Jawaban,
  { row, person, perkara_id }: { row: Row; person: Found; perkara_id: string | undefined },
): Promise<void> {
  const { selesai } = await findUrutan(act, jawaban.kode_kabkota)
  const merged = await findMerged(act, jawaban.kode_kabkota)
  const stored = await findStored(act, jawaban, merged, [person])
  const gathering = new Gathering(jawaban, stored, merged)
  const differences = new Differences(act, jawaban)
  const part = [...stored.cases.values()].flat().find((one) => one.perkara_id === perkara_id && one.isPart)
  if (part) await endPart(jawaban, row, part, differences)
  else {
    await differences.add(await gathering.add(act, [{ row, people: [person] }]))
    await judgeAll({ act, jawaban, stored, gathering, differences, isUnderstood: true })
  }
  await saveSummary(act, jawaban, differences, selesai, {
    dibaca: [],
    tidak_dibaca: [],
    lembar: [],
    baris: 1,
    peringatan: [],
  })
}

/** The answer is about a part of the programme, so the family keeps the rest. */
async function endPart(
  jawaban: Jawaban,
  { mark, kata }: Row,
  part: Waiting,
  differences: Differences,
): Promise<void> {
  const { perkara_id, individu_id, keluarga_id, kode_desa } = part
  const menjadi = endOf(jawaban, { mark: mark === 'tidak' ? 'tidak' : 'ikut' }, part)
  if (menjadi)
    await differences.add([
      {
        efek: 'perkara',
        perkara_id,
        individu_id,
        keluarga_id,
        unit_id: keluarga_id,
        kode_desa,
        menjadi,
        kata,
      },
    ])
}

async function saveSummary(
  act: Act,
  { jawaban_id, kode_kabkota }: Jawaban,
  { jumlah, rentan, last }: Differences,
  urutan_dilihat: number,
  more: Omit<Summary, 'jumlah' | 'rentan'>,
): Promise<void> {
  const ringkasan: Summary = { ...more, jumlah, rentan }
  await sql`update jawaban_kementerian
    set tahap = 'siap', ringkasan = ${JSON.stringify(ringkasan)}::jsonb, jumlah = ${last}, urutan_dilihat = ${urutan_dilihat}
    where jawaban_id = ${jawaban_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
}
