import { sumBy } from '../../platform/lib/sum.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Medan } from '../../core/wilayah/medan.ts'
import { add, divide, largest, multiply, pick, round, subtract, type Term } from './formula.ts'
import { EARLIER, INPUT_NAMES, INPUTS, type InputName, type RencanaInput, SCHOOLING } from './inputs.ts'
import type { Sarana } from './laporan.ts'
import { MEDAN_KINDS, MEDAN_WORDS } from './medan-words.ts'

/** What the register knows of a regency. */
export interface RegisterCounts {
  /** Registered families and villages, by how the village is reached. Null: nobody has recorded it. */
  medan: readonly { medan: Medan | null; keluarga: number; desa: number }[]
  /** What such a village is taken for. */
  usual: Medan
  /** When the families were counted, unless just now. */
  dihitung?: string
  /** Cases of the last twelve months. */
  usulan: number
  sanggahan: number
  khusus: number
  /** Its first case is at least a year old, so these are the counts of a whole year. */
  hasWholeYear: boolean
}

/** What an office has said. `isEarlier`: under version 1 of the assumptions. */
export interface Saved {
  said: RencanaInput
  isEarlier: boolean
}

/** A number that the plan starts from, and where it is from. */
export interface Given {
  label: string
  unit: string
  value: number
  origin: keyof typeof ORIGINS
  note: string
  /** For a code: what it stands for. */
  text?: string
  /** How it follows from other givens, which have no rule themselves. */
  rule?: (cells: Cells) => Term
}

export const ORIGINS = {
  register: 'dari register',
  office: 'diisi dinas',
  source: 'bersumber',
  assumed: 'asumsi',
} as const

const CASES = {
  usulan: 'Usulan baru',
  sanggahan: 'Sanggahan dan keberatan',
  khusus: 'Usulan jalur khusus',
} as const
type CaseName = keyof typeof CASES
const CASE_NAMES = Object.keys(CASES) as CaseName[]

type MedanName = `${'desa' | 'keluarga'}_${Medan | 'semua' | 'belum'}`
type GivenName =
  InputName | `${CaseName}_tercatat` | 'jenjang' | 'per_kunjungan' | 'ponsel_ada' | 'komputer_ada'
export type Cells = Readonly<Record<GivenName | MedanName, Term>>

export interface Basis {
  given: Readonly<Record<GivenName, Given>>
  medan: Readonly<Record<MedanName, Given>>
  usual: Medan
  isEarlier: boolean
}
type Found = Omit<Given, 'label' | 'unit'>

/** In the annex the numbers stand in column C: from this row on those of the basis, then the plan's lines. */
export const FIRST_ROW = 3

/** Every number that the plan starts from. Null when neither the register nor the office knows how many families there are. */
export function findBasis(counts: RegisterCounts, saved: Saved, sarana: Sarana | null): Basis | null {
  const { said, isEarlier } = saved
  const registered = sumBy(counts.medan, ({ keluarga }) => keluarga)
  if ((said.keluarga_rencana ?? registered) === 0) return null
  const found = findInputs(counts, saved, registered)
  const given = {
    ...Object.fromEntries(INPUT_NAMES.map((name) => [name, giveInput(name, said[name], found[name])])),
    ...Object.fromEntries(CASE_NAMES.map((name) => [`${name}_tercatat`, giveCounted(counts, name)])),
    ...giveChoices(said),
    ponsel_ada: giveDevices('Ponsel yang berfungsi', sarana?.ponsel_berfungsi),
    komputer_ada: giveDevices('Komputer yang berfungsi', sarana?.komputer_berfungsi),
  } as Basis['given']
  const basis = { given, medan: giveMedan(counts), usual: counts.usual, isEarlier }
  const cells = cellsOf(basis)
  for (const one of [...Object.values(given), ...Object.values(basis.medan)])
    if (one.rule) one.value = one.rule(cells).value
  for (const name of CASE_NAMES) {
    const cases = given[`${name}_setahun`]
    if (cases.origin === 'assumed' && cases.value > 0 && cases.value === cells[`${name}_tercatat`].value)
      cases.origin = 'register'
  }
  return basis
}

/** Each given with its place in the annex. */
export function cellsOf({ given, medan }: Basis): Cells {
  const entries = Object.entries({ ...given, ...medan })
  return Object.fromEntries(
    entries.map(([name, { value }], at) => [name, { value, formula: `C${FIRST_ROW + at}` }]),
  ) as Cells
}

/** What the inputs stand for when they are empty, where that is not their usual number. */
function findInputs(counts: RegisterCounts, { isEarlier }: Saved, registered: number) {
  const days = Object.values(SCHOOLING).map((one) => one.days)
  const found: Partial<Record<InputName, Found>> = {
    keluarga_rencana: {
      value: registered,
      origin: 'register',
      note: `Dengan anggota yang hidup dan terdaftar${counts.dihitung ? `, dihitung ${counts.dihitung}` : ''}`,
    },
    hari_pelatihan: {
      value: 0,
      rule: (c) => pick(c.jenjang, days),
      origin: 'assumed',
      note: 'Menurut pendidikan minimal',
    },
  }
  for (const name of CASE_NAMES) found[`${name}_setahun`] = findCases(counts, name)
  for (const name of isEarlier ? INPUT_NAMES : []) {
    const value = EARLIER[name]
    const note = `Asumsi saat rencana ini disimpan. Sekarang kami menganggap ${INPUTS[name].usual}`
    if (value !== undefined) found[name] = { value, origin: 'assumed', note }
  }
  return found
}

function findCases({ hasWholeYear }: RegisterCounts, name: CaseName): Found {
  const counted = (c: Cells) => c[`${name}_tercatat`]
  if (hasWholeYear)
    return {
      value: 0,
      rule: counted,
      origin: 'register',
      note: 'Dua belas bulan terakhir; perkiraan tidak dipakai',
    }
  return {
    value: 0,
    rule: (c) => largest(counted(c), round(divide(multiply(c.keluarga_rencana, c[`${name}_permil`]), 1000))),
    origin: 'assumed',
    note: 'Belum genap setahun di register: perkiraannya, atau yang tercatat bila lebih banyak',
  }
}

function giveCounted(counts: RegisterCounts, name: CaseName): Given {
  const isSpecial = name === 'khusus'
  return {
    label: `${CASES[name]} yang tercatat`,
    unit: INPUTS[`${name}_setahun`].unit,
    // the annex leaves the office, and so few people take the special route that their exact number could point to them
    value: isSpecial ? Math.ceil(counts[name] / 10) * 10 : counts[name],
    origin: 'register',
    note: `Dua belas bulan terakhir${isSpecial ? ', dibulatkan ke atas ke puluhan' : ''}`,
  }
}

function giveInput(name: InputName, typed: number | undefined, found: Found | undefined): Given {
  const input: { label: string; unit: string; usual: number | null; source?: string } = INPUTS[name]
  const { label, unit, usual, source } = input
  const own: Found = found ?? { value: usual ?? 0, origin: source ? 'source' : 'assumed', note: source ?? '' }
  if (typed === undefined) return { label, unit, ...own }
  const empty = own.rule ? 'dihitung sendiri' : `${formatAngka('id', own.value)} (${ORIGINS[own.origin]})`
  return { label, unit, value: typed, origin: 'office', note: `Bila dikosongkan: ${empty}` }
}

function giveChoices({ pendidikan_minimal, cara_bayar }: RencanaInput): Record<string, Given> {
  const schooling = pendidikan_minimal ?? 'sma'
  const isByVisit = cara_bayar === 'per_kunjungan'
  return {
    jenjang: {
      label: 'Pendidikan minimal',
      unit: '(1 SMP, 2 SMA, 3 diploma, 4 sarjana)',
      value: Object.keys(SCHOOLING).indexOf(schooling) + 1,
      text: SCHOOLING[schooling].label,
      origin: pendidikan_minimal ? 'office' : 'assumed',
      note: 'Menentukan lama pelatihan, dan tertulis di rancangan keputusan',
    },
    per_kunjungan: {
      label: 'Petugas lapangan dibayar per kunjungan',
      unit: '(1 ya, 0 bulanan)',
      value: isByVisit ? 1 : 0,
      text: isByVisit ? 'ya' : 'tidak, bulanan',
      origin: cara_bayar ? 'office' : 'assumed',
      note: '',
    },
  }
}

function giveDevices(label: string, value: number | undefined): Given {
  if (value !== undefined) return { label, unit: 'unit', value, origin: 'office', note: '' }
  return {
    label,
    unit: 'unit',
    value: 0,
    origin: 'assumed',
    note: 'Belum dicatat, jadi semua dianggarkan baru',
  }
}

/** Villages and the register's families: all, those of each recorded terrain, and the rest. */
function giveMedan({ medan: rows, usual }: RegisterCounts): Basis['medan'] {
  const entries = (['desa', 'keluarga'] as const).flatMap((unit): [MedanName, Given][] => {
    const what = unit === 'desa' ? 'Desa' : 'Keluarga dalam register'
    const counted = { unit, origin: 'register', note: '' } as const
    const recorded = MEDAN_KINDS.map((medan): [MedanName, Given] => {
      const value = rows.find((row) => row.medan === medan)?.[unit] ?? 0
      return [`${unit}_${medan}`, { ...counted, label: `${what} ${MEDAN_WORDS[medan].where}`, value }]
    })
    const rest: Given = {
      label: `${what} yang medannya belum dicatat`,
      unit,
      value: 0,
      rule: (c) => largest(0, subtract(c[`${unit}_semua`], add(...recorded.map(([name]) => c[name])))),
      origin: 'assumed',
      note: `Dianggap ${MEDAN_WORDS[usual].where}`,
    }
    const all = { ...counted, label: `${what} seluruhnya`, value: sumBy(rows, (row) => row[unit]) }
    return [[`${unit}_semua`, all], ...recorded, [`${unit}_belum`, rest]]
  })
  return Object.fromEntries(entries) as Basis['medan']
}
