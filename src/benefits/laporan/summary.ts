import { seesProtected } from '../../platform/db/protection.ts'
import { isDate } from '../../platform/lib/date.ts'
import { bahasaShown, say } from '../../platform/lib/language.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import {
  formatAngka,
  formatPeriode,
  formatTanggal,
  formatTanggalOf,
} from '../../platform/lib/words/format.ts'
import type { Cell } from '../../core/export/write-file.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import {
  addSums,
  AMOUNTS,
  FINDING_KINDS,
  formatDays,
  hasReport,
  isForPupils,
  periodOf,
  type Totals,
  wouldRevealHealth,
} from '../pembayaran/public.ts'
import { type CheckName, CHECKS, type Checks } from './checks.ts'
import type { Laporan } from './laporan.ts'
import type { FindingGroup, Round, Tally } from './tally.ts'
import type { Recovery } from '../../core/petugas/undangan-store.ts'

/** A table of the summary, which the page, the PDF and the workbook share. */
export interface Part {
  /** Its title is the text `lpj.bagian.<key>`. */
  key: string
  columns: readonly (readonly [heading: string, width: number])[]
  /** Call it once the year is counted. */
  rows(): Cell[][]
}

type Sums = Pick<Totals, (typeof AMOUNTS)[number] | 'places' | 'unknown' | 'expected' | 'adjusted'>
const SUMMED = [...AMOUNTS, 'places', 'unknown', 'expected', 'adjusted'] as const
/** Nobody can compute these without knowing what is owed. */
const NEED_AMOUNT: readonly string[] = ['owed', 'excess', 'outstanding']

/** Columns by the last part of their text's key. */
export function columnsOf(widths: Readonly<Record<string, number>>): Part['columns'] {
  return Object.entries(widths).map(([key, width]) => [say(`lpj.kolom.${key}`), width])
}

export const AMOUNT_WIDTHS: Readonly<Record<string, number>> = Object.fromEntries(
  AMOUNTS.map((name) => [name, 18]),
)

export function describeSums(laporan: Laporan, { rounds }: Pick<Tally, 'rounds'>): Part[] {
  return [
    {
      key: 'ringkasan',
      columns: columnsOf({ uraian: 44, rupiah: 20, catatan: 70 }),
      rows: () => listSums(laporan, rounds),
    },
    {
      key: 'tahap',
      columns: columnsOf({
        tahap: 24,
        keadaan: 22,
        penerima: 13,
        ...AMOUNT_WIDTHS,
        adjusted: 18,
        catatan: 34,
      }),
      rows: () => listRounds(laporan, rounds),
    },
  ]
}

export function describeDetails(laporan: Laporan, tally: Tally, wilayah: WilayahList): Part[] {
  const villages = {
    key: 'desa',
    columns: columnsOf({ desa: 34, baris: 13, ...AMOUNT_WIDTHS, catatan: 34 }),
    rows: () => listVillages(poolSmallVillages(laporan, tally), wilayah),
  }
  const findings = {
    key: 'temuan',
    columns: columnsOf({
      temuan: 28,
      banyak: 16,
      rupiah: 20,
      jawaban: 32,
      keterangan: 46,
      penjawab: 30,
      tahap: 22,
      penyelesaian: 42,
    }),
    rows: () => listFindings(laporan, tally),
  }
  return laporan.scheme.anggaran?.kode_desa ? [findings] : [villages, findings]
}

/** While a round is open or still to come, the figures may change. */
export function isProvisional(
  { missing, isStopped, scheme, now }: Laporan,
  rounds: readonly Round[],
): boolean {
  const isComing = (periode: string): boolean =>
    !isStopped && (periodOf(scheme, periode).at(-1) ?? periode) >= periodeOf(now)
  const listed = selectListed(rounds)
  return listed.length === 0 || listed.some(({ period }) => period.closed === null) || missing.some(isComing)
}

/** A period without lines can't be closed. */
function selectListed(rounds: readonly Round[]): Round[] {
  return rounds.filter(
    ({ period, totals }) => period.ledger !== null || Object.keys(totals.states).length > 0,
  )
}

/** What a reader must know in order not to misread the figures. */
export function listNotes({ actor, scheme, recoveries }: Laporan): string[] {
  const outside = say(scheme.anggaran?.kode_desa ? 'lpj.tanpa_pindahan' : 'lpj.tanpa_rahasia')
  return [
    say('lpj.sumber'),
    say('lpj.persamaan'),
    seesProtected(actor) ? say('lpj.dengan_rahasia') : outside,
    ...(wouldRevealHealth(actor, scheme) ? [say('lpj.tanpa_rincian')] : []),
    say('lpj.temuan_lama'),
    ...(recoveries ? [say('lpj.desa_sendiri'), formatRecoveries(recoveries)] : []),
  ]
}

function formatRecoveries(recoveries: readonly Recovery[]): string {
  const daftar = recoveries
    .map(({ nama, waktu }) => `${nama}, ${formatTanggal(bahasaShown(), dateOf(waktu))}`)
    .join('; ')
  return say('lpj.pemulihan', { jumlah: recoveries.length, daftar })
}

export function formatRound({ scheme }: Pick<Laporan, 'scheme'>, periode: string, until = periode): string {
  const ends = new Set([periodOf(scheme, periode)[0] ?? periode, periodOf(scheme, until).at(-1) ?? until])
  return [...ends].map((month) => formatPeriode(bahasaShown(), month)).join(' – ')
}

export function formatCell(cell: Cell): string {
  if (typeof cell === 'number') return formatAngka(bahasaShown(), cell)
  return cell !== null && isDate(cell) ? formatTanggal(bahasaShown(), cell) : (cell ?? '')
}

function listSums({ scheme: { anggaran } }: Laporan, all: readonly Round[]): Cell[][] {
  const rounds = selectListed(all)
  const budget: Cell[][] = anggaran ? [[say('lpj.pagu'), anggaran.pagu, '']] : []
  if (rounds.length === 0)
    return [...budget, [say('lpj.kolom.owed'), say('lpj.tidak_diketahui'), say('lpj.kosong')]]
  const year = addRounds(rounds)
  const misdirected = sumBy(rounds, ({ totals }) => totals.misdirected ?? 0)
  const cells = amountCells(year)
  const notes: Partial<Record<string, string>> = {
    owed: tellDoubts(year, rounds.some(isRecorded)),
    outstanding: say('lpj.arti.outstanding'),
    paid: say(hasAnyReport(rounds) ? 'lpj.arti.paid' : 'lpj.nol_tanpa_laporan'),
  }
  return [
    ...budget,
    ...AMOUNTS.map((name, n) => [say(`lpj.kolom.${name}`), cells[n] ?? null, notes[name] ?? '']),
    ...(rounds.some(({ period }) => period.closed)
      ? [[say('lpj.kolom.adjusted'), year.adjusted, say('lpj.arti.adjusted')]]
      : []),
    ...listUnreturned(rounds.map(({ totals }) => totals)),
    ...(anggaran ? listBudgetLeft(anggaran.pagu - year.paid, misdirected) : []),
  ]
}

/** Before the first report, neither "nothing paid" nor "no findings" is a result. */
export function hasAnyReport(rounds: readonly Round[]): boolean {
  return rounds.some(({ totals: { paid, returned, states } }) =>
    hasReport({ ...addSums([]), ...states, paid, returned }),
  )
}

function listUnreturned(all: readonly { unreturned?: number; unreturnedLines?: number }[]): Cell[][] {
  const jumlah = sumBy(all, ({ unreturnedLines }) => unreturnedLines ?? 0)
  const rupiah = sumBy(all, ({ unreturned }) => unreturned ?? 0)
  return jumlah > 0 ? [[say('lpj.belum_kembali'), rupiah, say('lpj.arti.belum_kembali', { jumlah })]] : []
}

function listBudgetLeft(unspent: number, misdirected: number): Cell[][] {
  if (misdirected === 0) return [[say('lpj.sisa_pagu'), unspent, say('lpj.arti.sisa_pagu')]]
  return [
    [say('lpj.salah_kirim'), misdirected, say('lpj.arti.salah_kirim')],
    [say('lpj.sisa_pagu'), unspent - misdirected, say('lpj.arti.sisa_salah_kirim')],
  ]
}

function addRounds(rounds: readonly Pick<Round, 'totals'>[]): Sums {
  return Object.fromEntries(SUMMED.map((name) => [name, sumBy(rounds, ({ totals }) => totals[name])])) as Sums
}

/** The ministry is elsewhere, and may have decided otherwise. */
function isRecorded({ period }: Round): boolean {
  return period.ledger === 'recorded'
}

/** An amount that nobody knows is never written as zero. */
export function amountCells(sums: Omit<Sums, 'adjusted' | 'places' | 'expected'>): Cell[] {
  const isUnknown = (name: (typeof AMOUNTS)[number]): boolean =>
    sums.unknown > 0 && NEED_AMOUNT.includes(name) && sums[name] === 0
  return AMOUNTS.map((name) => (isUnknown(name) ? say('lpj.tidak_diketahui') : sums[name]))
}

function tellDoubts({ unknown, expected }: Sums, hasRecorded = false): string {
  return [
    ...(unknown > 0 ? [say('lpj.tanpa_nilai', { jumlah: unknown })] : []),
    ...(expected > 0 ? [say('lpj.perkiraan', { jumlah: expected })] : []),
    ...(hasRecorded ? [say('lpj.menurut_catatan')] : []),
  ].join(' ')
}

function listRounds(laporan: Laporan, all: readonly Round[]): Cell[][] {
  const rounds = selectListed(all)
  const empty = [
    ...laporan.missing,
    ...all.filter((one) => !rounds.includes(one)).map(({ period }) => period.periode),
  ]
  const blank = Array.from({ length: AMOUNTS.length + 3 }, () => null)
  const state = say(laporan.scheme.anggaran ? 'lpj.belum_dibuka' : 'lpj.tanpa_daftar')
  const periods = [...rounds.map(({ period }) => period.periode), ...empty].toSorted()
  // neighbours of which nothing is known share a row
  const rows = periods.flatMap((periode, at) => {
    const round = rounds.find(({ period }) => period.periode === periode)
    if (round) return [[formatRound(laporan, periode), ...roundCells(round)]]
    if (empty.includes(periods[at - 1] ?? '')) return []
    const last = periods.slice(at).find((_, n) => !empty.includes(periods[at + n + 1] ?? ''))
    return [[formatRound(laporan, periode, last), state, ...blank]]
  })
  if (rounds.length === 0) return rows
  const year = addRounds(rounds)
  const adjusted = rounds.some(({ period }) => period.closed) ? year.adjusted : null
  return [...rows, [say('lpj.setahun'), '', null, ...amountCells(year), adjusted, '']]
}

function roundCells(round: Round): Cell[] {
  const { period, totals } = round
  const state = period.closed
    ? say('lpj.ditutup', { tanggal: formatTanggalOf(bahasaShown(), period.closed) })
    : say('lpj.belum_ditutup')
  const adjusted = period.closed ? totals.adjusted : null
  const isSilent = totals.paid === 0 && totals.places > 0 && totals.states.belum === totals.places
  const notes = [
    isSilent ? say('lpj.tanpa_laporan') : '',
    totals.unordered > 0 ? `${say('buku.keadaan.belum_serah', { jumlah: totals.unordered })}.` : '',
    tellDoubts(totals, isRecorded(round)),
  ]
  return [state, totals.places, ...amountCells(totals), adjusted, notes.filter(Boolean).join(' ')]
}

export function formatVillage(wilayah: WilayahList, kode_desa: string): string {
  return `${wilayah.nama(kode_desa)}, ${wilayah.nama(kode_desa.slice(0, 6))}`
}

/** A sum of fewer families may show one family's amount. */
const FEWEST_FAMILIES = 5

/** Where an amount could reveal health, the smallest villages share one row. */
function poolSmallVillages(
  { actor, scheme }: Laporan,
  { villages, rounds }: Tally,
): ReadonlyMap<string, Sums> {
  if (!wouldRevealHealth(actor, scheme)) return villages
  const fewest = FEWEST_FAMILIES * rounds.length
  const shown = new Map<string, Sums>(villages)
  const pooled: Pick<Round, 'totals'>[] = []
  const named = [...villages].filter(([place]) => /^\d/.test(place))
  for (const [place, totals] of named.toSorted(([, a], [, b]) => a.places - b.places)) {
    const isPoolSmall = pooled.length > 0 && addRounds(pooled).places < fewest
    if (totals.places >= fewest && !isPoolSmall) break
    pooled.push({ totals })
    shown.delete(place)
  }
  return pooled.length > 0 ? shown.set('pooled', addRounds(pooled)) : shown
}

function listVillages(villages: ReadonlyMap<string, Sums>, wilayah: WilayahList): Cell[][] {
  return [...villages]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([place, totals]) => [
      /^\d/.test(place) ? formatVillage(wilayah, place) : say(`lpj.siapa.${place}`),
      totals.places,
      ...amountCells(totals),
      tellDoubts(totals),
    ])
}

function listFindings(laporan: Laporan, { findings }: Tally): Cell[][] {
  const placeOf = ({ jenis }: { jenis: (typeof FINDING_KINDS)[number] }): number =>
    FINDING_KINDS.indexOf(jenis)
  return [...findings]
    .toSorted(([aKey, a], [bKey, b]) => placeOf(a) - placeOf(b) || (aKey < bKey ? -1 : 1))
    .map(([, group]) => findingCells(laporan, group))
}

function findingCells(laporan: Laporan, group: FindingGroup): Cell[] {
  const { jenis, hasil, count, answer, keterangan, answerers, earlier, periods, ending, days } = group
  const withheld = hasil ? say('lpj.keterangan_lain') : ''
  return [
    say(`jenis_temuan.${jenis}`),
    count,
    rupiahCell(group),
    answer,
    [keterangan ?? withheld, earlier].filter(Boolean).join(' '),
    answerers ?? withheld,
    [...periods].map((periode) => formatRound(laporan, periode)).join(', '),
    days.size > 0 ? `${formatDays(days)}: ${ending}` : ending,
  ]
}

function rupiahCell({ rupiah, unknown, hidden }: Pick<FindingGroup, 'rupiah' | 'unknown' | 'hidden'>): Cell {
  if (hidden > 0 && hidden < FEWEST_FAMILIES) return say('lpj.tidak_dirinci')
  if (unknown === 0) return rupiah
  return rupiah === 0 ? say('lpj.tidak_diketahui') : say('lpj.paling_sedikit', { jumlah: rupiah })
}

export function listCheckNotes({ actor }: Laporan): string[] {
  return [say('lpj.bukan_tuduhan'), ...(actor.peran === 'kepala_opd' ? [] : [say('lpj.periksa_biasa')])]
}

export function describeChecks(laporan: Laporan, { checks }: Tally): Part[] {
  if (!checks) return []
  const rows = (): Cell[][] => [
    ...CHECKS.map((name) => [say(`lpj.periksa.${name}.tanya`), ...checkCells(laporan, name, checks)]),
    ...listReportedDeaths(checks),
  ]
  return [{ key: 'periksa', columns: columnsOf({ pertanyaan: 60, banyak: 20, dasar: 110 }), rows }]
}

/** The check for deaths counts only confirmed ones, so its 0 must not stand alone. */
function listReportedDeaths({ results }: Checks): Cell[][] {
  const { reported } = results.meninggal
  return reported
    ? [[say('lpj.periksa.dilaporkan.tanya'), reported, say('lpj.periksa.dilaporkan.dasar')]]
    : []
}

/** Without the data, a check has no count. */
function checkCells({ scheme }: Laporan, name: CheckName, checks: Checks): Cell[] {
  const { hits, seen, known } = checks.results[name]
  const unchecked = say('lpj.tidak_diperiksa')
  if (name === 'anak' && isForPupils(scheme.program)) return [unchecked, say('lpj.untuk_siswa')]
  if (name === 'rekening' && !scheme.anggaran) return [unchecked, say('lpj.tanpa_rekening')]
  if (seen === 0) return [unchecked, say('lpj.tanpa_dibayar')]
  const basis = say(`lpj.periksa.${name}.dasar`, { ada: known, semua: seen })
  if (name !== 'ganda') return [known === 0 ? unchecked : hits.length, basis]
  // another decree, or an officer's note, shows double aid also without a list
  const count = known + hits.length > 0 ? hits.length : unchecked
  const texts = [checks.formatAidLists(), known > 0 ? basis : '', say('lpj.periksa.ganda.sk')]
  return [count, texts.filter(Boolean).join(' ')]
}
