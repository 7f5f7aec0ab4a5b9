import type { Act } from '../../platform/audit/act.ts'
import type { ResultKind } from '../../platform/lib/formats/table/sheet.ts'
import { say } from '../../platform/lib/language.ts'
import { checkAbsent, markMisnamed } from '../../core/perkara/unggahan/mark-rows.ts'
import type { DoorResult, SheetResults } from '../../core/table/sheet-results.ts'
import type { RowPlace } from '../../core/table/table-gather.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import type { Column } from './answer-table.ts'
import { judgeWhole } from './compare-jawaban.ts'
import { Differences } from './differences.ts'
import { type Butir, EFEK, type Efek, TASKS } from './efek.ts'
import { type Found, findMerged } from './find-people.ts'
import { findStored } from './find-stored.ts'
import { Gathering, type Matched } from './gather-rows.ts'
import type { Jawaban, Layout } from './jawaban.ts'
import { judgeAll } from './judge-all.ts'
import { type FileRow, readRows } from './read-rows.ts'

/** Of a longer answer only the shown rows are compared, so that no page waits for a regency. */
const MOST_COMPARED = 10_000

/** The first of these that a row has gives its result. */
const KINDS: readonly (readonly [ResultKind, readonly string[]])[] = [
  ['berubah', ['berhenti']],
  ['baru', ['masuk']],
  ['dilihat', [...Object.keys(TASKS), 'tak_jelas', 'desil_tak_jelas']],
  ['berubah', ['terdaftar', 'desil', 'perkara']],
  ['keluar', ['tak_dikenal', 'lama']],
]
/** Absent, and not stopped. */
const SPARED: readonly Efek[] = ['tertahan', 'mungkin_sama', 'tanpa_nik']

/** Compares an answer as `compareFile` does, stores nothing, and puts the differences beside their rows. */
export async function markAnswer(
  act: Act,
  sheet: SheetResults,
  jawaban: Jawaban,
  reading: Reading<Column>,
): Promise<void> {
  const layout: Layout = { dibaca: [], tidak_dibaca: [], lembar: [] }
  const { rows, isWhole } = await selectRows(sheet, readRows(reading, jawaban, layout))
  const { found, matched, gathering } = await compareRows(act, jawaban, rows, isWhole ? layout : null)
  const byRow = Map.groupBy(found, ({ baris }) => baris)
  const judged = matched.flatMap((one, at) => {
    const row = rows[at]
    return row ? { ...one, baris: row.baris, lembar: row.lembar, own: byRow.get(at) ?? [] } : []
  })
  sheet.set(sheet.places, () => ({ kind: 'keluar', text: say('hasil_baris.bukan_orang') }))
  sheet.set(
    judged.filter((row) => sheet.find(row)?.fate === 'isi'),
    (row) => resultOf(row, gathering),
  )
  markMisnamed(
    sheet,
    judged.filter(({ own }) => own.some(({ efek }) => efek === 'nama_beda')),
    isWhole && rows.some(({ nik, nama_lengkap }) => nik && nama_lengkap),
  )
  sheet.addLetter({ count: isWhole ? gathering.counts.answered : null })
  if (!isWhole) return sheet.addCheck(() => ({ state: 'catatan', text: say('hasil_baris.jawaban.sebagian') }))
  const select = (kinds: readonly Efek[]): Parameters<typeof checkAbsent>[2] => ({
    ids: found.flatMap(({ efek, individu_id }) => (kinds.includes(efek) && individu_id) || []),
    kode_kabkota: jawaban.kode_kabkota,
  })
  await checkAbsent(act, sheet, select(['hilang']), (jumlah) => say('hasil_baris.jawaban.hilang', { jumlah }))
  await checkAbsent(act, sheet, select(SPARED), (jumlah) => say('hasil_baris.tak_tercantum', { jumlah }))
}

/** All rows of a short answer, or the shown ones of a long one. */
async function selectRows(
  sheet: SheetResults,
  batches: AsyncIterable<FileRow[]>,
): Promise<{ rows: FileRow[]; isWhole: boolean }> {
  const [first, shown]: [FileRow[], FileRow[]] = [[], []]
  const isEmpty = sheet.places.length === 0
  for await (const batch of batches)
    for (const row of batch) {
      if (first.length <= MOST_COMPARED) first.push(row)
      if (sheet.find(row)) shown.push(row)
      else if (first.length > MOST_COMPARED && (isEmpty || shown.length > 0))
        return { rows: shown, isWhole: false }
    }
  const isWhole = first.length <= MOST_COMPARED
  return { rows: isWhole ? first : shown, isWhole }
}

/** The `baris` of a difference is its row's index, since sheets repeat their numbers. `layout`: null for a part of the file. */
async function compareRows(
  act: Act,
  jawaban: Jawaban,
  sent: readonly FileRow[],
  layout: Layout | null,
): Promise<{ found: Butir[]; matched: Matched[]; gathering: Gathering }> {
  const rows = sent.map((row, baris) => ({ ...row, baris }))
  const merged = await findMerged(act, jawaban.kode_kabkota)
  const findNamed = async (): Promise<Found[]> => {
    const finder = new Gathering(jawaban, await findStored(act, jawaban, merged, []), merged)
    return [...new Set((await finder.match(act, rows)).map(({ people }) => people))].flat()
  }
  const stored = await findStored(act, jawaban, merged, layout ? null : await findNamed())
  const gathering = new Gathering(jawaban, stored, merged)
  const found: Butir[] = []
  const differences = new Differences(act, jawaban, found)
  const matched = await gathering.match(act, rows)
  await differences.add(await gathering.add(act, matched))
  const judging = { act, jawaban, stored, gathering, differences }
  const listsSomebody = rows.some(({ mark }) => mark === 'ikut')
  await (layout ? judgeWhole(judging, layout, listsSomebody) : judgeAll({ ...judging, isUnderstood: false }))
  return { found, matched, gathering }
}

function resultOf(judged: Matched & RowPlace & { own: readonly Butir[] }, gathering: Gathering): DoorResult {
  const { row, own } = judged
  const effects = [...new Set(own.map(({ efek }) => efek))].filter((efek) => efek !== 'tetap')
  const [kind] = KINDS.find(([, among]) => effects.some((efek) => among.includes(efek))) ?? []
  const marks = effects.some((efek) => efek.startsWith('desil')) ? ['desil'] : []
  if (kind) return { kind, text: effects.map((efek) => EFEK[efek]).join('. '), marks }
  const text = say(`tabel.jawaban.baris.${row.mark}`)
  if (row.mark === 'menunggu' || row.mark === 'kosong')
    return row.desil !== '' && judged.people.length > 0
      ? { kind: 'ikut', text: say('tabel.jawaban.baris.menunggu') }
      : { kind: 'keluar', text }
  return gathering.isOverruled(judged)
    ? { kind: 'ikut', text: say('hasil_baris.jawaban.baris_lain') }
    : { kind: 'sama', text }
}
