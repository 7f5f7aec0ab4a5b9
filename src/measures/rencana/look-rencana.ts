import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { type Basis, ORIGINS } from './basis.ts'
import { computeRencana, findReach, type Reach, type Rencana } from './compute-rencana.ts'
import { SCHOOLING } from './inputs.ts'
import type { Sarana } from './laporan.ts'
import type { Planning } from './rencana-store.ts'

const UNRECORDED = 'belum dicatat'

/** "Rp3.200.000", "50%", "31 orang". */
export function formatAmount(value: number | undefined, unit: string): string {
  if (value === undefined) return UNRECORDED
  const digits = formatAngka('id', value, { maximumFractionDigits: 1 })
  if (unit === 'Rp') return `Rp${digits}`
  return unit === '%' ? `${digits}%` : `${digits} ${unit}`
}

/** The address of an act's form, filled with what was said before. */
export function hrefOfForm(path: string, said: object): string {
  const values = Object.entries(said).map(([name, value]) => [name, String(value)])
  return `/petugas/${path}?${new URLSearchParams(values)}`
}

/** The need beside what there is, and what a budget reaches. `tried`: rupiah that the officer has typed. */
export function lookRencana(
  planning: Planning,
  tried: number | undefined,
): Record<'first' | 'rest', Section[]> {
  const { basis, years } = planning
  if (!basis) return { first: [], rest: [lookYears(years, true)] }
  const rencana = computeRencana(basis)
  const parts = [...Map.groupBy(rencana.lines, ({ part }) => part)].map(([title, lines]) => ({
    title,
    columns: ['Uraian', 'Jumlah'],
    rows: lines.map(({ label, value, unit }) => [label, formatAmount(value, unit)]),
  }))
  return {
    first: [lookGap(planning, basis, rencana)],
    rest: [
      lookReach(planning, basis, rencana, tried),
      ...parts,
      lookYears(years, true),
      lookBasis(planning, basis),
    ],
  }
}

function lookGap({ said, sarana }: Planning, basis: Basis, rencana: Rencana): Section {
  const { lapangan, operator, penyelia, total } = rencana
  const isSameYear = sarana?.tahun_anggaran === said.tahun_anggaran
  const row = (label: string, unit: string, need: number, have: number | undefined, more = ''): Cell[] => [
    label,
    formatAmount(need, unit),
    formatAmount(have, unit) + more,
    tellGap(need, have, unit),
  ]
  const broken = (jumlah: number | undefined) => (jumlah ? `; ${formatAmount(jumlah, 'rusak')}` : '')
  const spent = isSameYear ? `; terpakai ${formatAmount(sarana.realisasi, 'Rp')}` : ''
  const had = sarana && !isSameYear ? `Ada (catatan ${sarana.tahun_anggaran})` : 'Ada'
  return {
    title: `Tahun ${said.tahun_anggaran}: memperbarui ${formatAmount(basis.sasaran_persen.value, '%')} dari ${formatAmount(basis.keluarga_rencana.value, 'keluarga')}`,
    columns: ['Apa', 'Perlu', had, 'Selisih'],
    rows: [
      row('Anggaran', 'Rp', total, isSameYear ? sarana.pagu : undefined, spent),
      row('Petugas lapangan', 'orang', lapangan, sarana?.lapangan_ada),
      row('Operator data', 'orang', operator, sarana?.operator_ada),
      row('Penyelia', 'orang', penyelia, sarana?.penyelia_ada),
      row('Petugas terlatih', 'orang', lapangan + operator + penyelia, sarana?.terlatih),
      row('Ponsel yang berfungsi', 'unit', lapangan, sarana?.ponsel_berfungsi, broken(sarana?.ponsel_rusak)),
      row(
        'Komputer yang berfungsi',
        'unit',
        operator + penyelia,
        sarana?.komputer_berfungsi,
        broken(sarana?.komputer_rusak),
      ),
    ],
  }
}

function tellGap(need: number, have: number | undefined, unit: string): Cell {
  if (have === undefined) return 'tidak diketahui'
  if (have >= need) return { text: '', tag: 'cukup', tone: 'good' }
  return { text: '', tag: `kurang ${formatAmount(need - have, unit)}`, tone: 'warn' }
}

function lookReach(
  { said, sarana }: Planning,
  basis: Basis,
  rencana: Rencana,
  tried: number | undefined,
): Section {
  const budgets: [string, number | undefined][] = [
    ['Anggaran yang dicoba', tried],
    ['Pagu', sarana?.tahun_anggaran === said.tahun_anggaran ? sarana.pagu : undefined],
    ['Separuh kebutuhan', Math.round(rencana.total / 2)],
  ]
  const rows = budgets.flatMap(([label, rupiah]): Cell[][] => {
    if (rupiah === undefined) return []
    const reach = findReach(basis, ({ total }) => total <= rupiah)
    return [[`${label}: ${formatAmount(rupiah, 'Rp')}`, ...tellReach(reach)]]
  })
  const present = sarana?.lapangan_ada
  if (present !== undefined) {
    const reach = findReach(basis, ({ lapangan }) => lapangan <= present)
    rows.push([`${formatAmount(present, 'petugas lapangan')} yang ada`, ...tellReach(reach)])
  }
  return {
    title: 'Dengan anggaran ini, laju pemutakhiran ini',
    columns: ['Dengan', 'Diperbarui setahun', 'Tiap keluarga didatangi', 'Tim dan biayanya'],
    rows,
  }
}

/** The law asks for a visit every two years. */
const LAWFUL_PERCENT = 50

function tellReach(reach: Reach | null): Cell[] {
  if (!reach) return ['Tidak cukup, bahkan untuk usulan dan sanggahan saja', 'tidak pernah', '–']
  const { percent, rencana } = reach
  const team = formatAmount(rencana.lapangan + rencana.operator + rencana.penyelia, 'orang')
  const every = percent === 0 ? 'tidak pernah' : `tiap ${formatAmount(Math.ceil(1200 / percent), 'bulan')}`
  return [
    formatAmount(percent, '%'),
    percent < LAWFUL_PERCENT ? { text: `${every} `, tag: 'lebih dari dua tahun', tone: 'warn' } : every,
    `${team}, ${formatAmount(rencana.total, 'Rp')}`,
  ]
}

/** What a regency has recorded, year by year. */
export function lookYears(years: readonly Sarana[], mayChange: boolean): Section {
  const devices = (works: number | undefined, broken: number | undefined) =>
    `berfungsi: ${formatAmount(works, 'unit')}; rusak: ${formatAmount(broken, 'unit')}`
  const rows = years.map((one): Cell[] => [
    { text: String(one.tahun_anggaran), ...(mayChange && { href: hrefOfForm('rencana/recordSarana', one) }) },
    formatAmount(one.pagu, 'Rp'),
    formatAmount(one.realisasi, 'Rp'),
    formatAmount(one.lapangan_ada, 'orang'),
    devices(one.ponsel_berfungsi, one.ponsel_rusak),
    devices(one.komputer_berfungsi, one.komputer_rusak),
  ])
  const columns = ['Tahun', 'Pagu', 'Terpakai', 'Petugas lapangan', 'Ponsel', 'Komputer']
  return { title: 'Anggaran dan sarana yang dicatat', columns, rows }
}

function lookBasis({ said }: Planning, basis: Basis): Section {
  const mark = (origin: keyof typeof ORIGINS): Cell => ({
    text: '',
    tag: ORIGINS[origin],
    tone: origin === 'assumed' ? 'warn' : 'info',
  })
  const schooling: Cell[] = [
    'Pendidikan minimal',
    SCHOOLING[said.pendidikan_minimal ?? 'sma'].label,
    mark(said.pendidikan_minimal ? 'office' : 'assumed'),
    'Menentukan lama pelatihan, dan tertulis di rancangan keputusan',
  ]
  const rows = Object.values(basis).map(({ label, value, unit, origin, note }) => [
    label,
    formatAmount(value, unit),
    mark(origin),
    note,
  ])
  return {
    title: 'Masukan dan asalnya',
    columns: ['Masukan', 'Nilai', 'Asal', 'Keterangan'],
    rows: [schooling, ...rows],
  }
}
