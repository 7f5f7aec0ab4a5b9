import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { shareOf } from '../../core/disclosure/share.ts'
import { sidikOf } from '../../platform/keys/file-store.ts'
import { readTable } from '../../core/table/read-table.ts'
import type { RemoteLog } from './witness/remote-log.ts'
import { ABOVE, type TablePart } from './table-leaves.ts'

const COLUMNS = ['periode', 'kode_wilayah'] as const
const OTHERS = [
  'angka',
  'jumlah',
  'indikator',
  'program',
  'kelompok',
  'bagian',
  'dari',
  'persen',
  'diusulkan_pada',
  'bawah',
  'atas',
] as const
/** Estimates, which have no `bagian` and no line in the log. */
const SURVEYS: readonly string[] = ['eksklusi', 'inklusi', 'di_luar_daftar']
type Row = Readonly<Record<(typeof COLUMNS | typeof OTHERS)[number], string>>

/** A number of a downloaded table, as the line that its part must have. */
export interface Claim extends TablePart {
  line: string
  /** Its range, which must follow from the bounds in the log. */
  range?: Claim
}

/** The counted numbers of a file from /angka: CSV, XLSX or JSON. `others`: lines of populations, surveys and unknown figures. */
export async function readClaims(file: Buffer): Promise<{ claims: Claim[]; others: number }> {
  const rows = await readRows(file).catch(() => [])
  const claims = rows.flatMap(claimOf)
  if (claims.length > 0) return { claims, others: rows.length - claims.length }
  throw new LaunchProblem(
    'Berkas itu tidak memuat angka hitungan dari /angka.',
    'Pakai CSV, XLSX, atau JSON yang diunduh dari situsnya, dengan judul kolom aslinya.',
  )
}

async function readRows(file: Buffer): Promise<readonly Row[]> {
  if (!file.toString('utf8', 0, 20).trimStart().startsWith('{')) {
    const wanted = { field: 'tabel', columns: COLUMNS, others: OTHERS, missing: 'galat.tabel', check() {} }
    return (await readTable<keyof Row>(file, wanted)).rows
  }
  const { angka, nilai } = JSON.parse(file.toString().trimStart())
  return (angka ?? nilai).map((one: Partial<Record<keyof Row, string | number | null>>) =>
    Object.fromEntries([...COLUMNS, ...OTHERS].map((name) => [name, String(one[name] ?? '')])),
  )
}

function claimOf({ periode, kode_wilayah, ...row }: Row): Claim[] {
  const kode_kabkota = kode_wilayah.length < ABOVE.length ? ABOVE : kode_wilayah.slice(0, ABOVE.length)
  if (row.angka === 'penduduk') return []
  if (row.angka !== '')
    return [{ nama: 'angka', periode, kode_kabkota, line: [kode_wilayah, row.angka, row.jumlah].join() }]
  const { indikator, program, kelompok, dari, persen } = row
  const isCounted = !SURVEYS.includes(indikator)
  // the log has 0 for a hidden part, and the whole for a part beside a hidden rest
  const bagian = row.bagian || (isCounted ? (Number(row.bawah) > 0 ? dari : '0') : '')
  if (bagian === '' || dari === '') return []
  const exact =
    row.bagian === '' ? (Number(row.bawah) + Number(row.atas)) / 2 : (100 * Number(bagian)) / Number(dari)
  // a percent that does not follow from its counts makes a line that no table has
  const isOff = persen !== '' && !(Math.abs(Number(persen.replace(',', '.')) - exact) < 1)
  const isRunning = indikator.endsWith('_berjalan')
  const cells = [
    kode_wilayah,
    indikator,
    isRunning ? row.diusulkan_pada : program,
    kelompok,
    bagian,
    dari,
    ...(isOff ? [`${persen}%`] : []),
  ]
  const claim: Claim = {
    nama: isRunning ? 'corong_berjalan' : 'indikator',
    periode,
    kode_kabkota,
    line: cells.join(),
  }
  if (row.bawah === '' || isRunning) return [claim]
  return [
    { ...claim, range: { ...claim, nama: 'indikator_batas', line: [...cells, row.bawah, row.atas].join() } },
  ]
}

/** A line of the table of bounds, with the range that they give in their place. */
function rangeLineOf(line: string): string {
  const cells = line.split(',')
  const countAt = (at: number) => Number(cells[at])
  const spanAt = (at: number) => [countAt(at), countAt(at + 1)] as const
  const { bawah, atas } = shareOf(countAt(4), countAt(5), {
    part: spanAt(6),
    rest: spanAt(8),
    whole: spanAt(10),
  })
  return [...cells.slice(0, 6), bawah, atas].join()
}

/** Why these numbers are not those of the log's leaves `tabel`; null when all are. */
export async function findFalseClaim(
  claims: readonly Claim[],
  leaves: readonly Readonly<Record<string, unknown>>[],
  log: RemoteLog,
): Promise<string | null> {
  for (const [path, own] of Map.groupBy(
    [...claims, ...claims.flatMap(({ range }) => range ?? [])],
    ({ nama, periode, kode_kabkota }) => `${nama}/${periode}/${kode_kabkota}`,
  )) {
    const logged = leaves.filter(
      ({ t, nama, periode, kode_kabkota }) =>
        t === 'tabel' && [nama, periode, kode_kabkota].join('/') === path,
    )
    if (logged.length === 0) return `tabel ${path} tidak ada di log.`
    const text = await log.readTable(path)
    const served = sidikOf(Buffer.from(text))
    if (logged.some(({ sidik }) => sidik !== served))
      return `tabel ${path} di situs diubah sesudah masuk log.`
    const isBounds = own[0]?.nama === 'indikator_batas'
    const lines = new Set(text.split('\n').map((line) => (isBounds ? rangeLineOf(line) : line)))
    const wrong = own.find(({ line }) => !lines.has(line))
    if (wrong) return `angka ${JSON.stringify(wrong.line)} tidak ada di tabel ${path} yang tercatat.`
  }
  return null
}
