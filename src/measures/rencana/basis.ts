import { sumBy } from '../../platform/lib/sum.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Medan } from '../../records/individu/medan.ts'
import { INPUT_NAMES, INPUTS, type InputName, type RencanaInput, SCHOOLING } from './inputs.ts'
import type { Sarana } from './laporan.ts'

/** What the register knows of a regency. */
export interface RegisterCounts {
  /** Registered families and villages, by how the village is reached. */
  medan: readonly { medan: Medan; keluarga: number; desa: number; dicatat: number }[]
  /** Cases of the last twelve months. */
  usulan: number
  sanggahan: number
  khusus: number
  /** Its first case is at least a year old, so these are the counts of a whole year. */
  hasWholeYear: boolean
}

/** A number that the plan starts from, and where it is from. */
export interface Given {
  label: string
  unit: string
  value: number
  origin: keyof typeof ORIGINS
  note: string
}

export const ORIGINS = {
  register: 'dari register',
  office: 'diisi dinas',
  source: 'bersumber',
  assumed: 'asumsi',
} as const

export type GivenName = InputName | `bobot_${Medan}` | 'per_kunjungan' | 'ponsel_ada' | 'komputer_ada'
export type Basis = Readonly<Record<GivenName, Given>>
type Found = Pick<Given, 'value' | 'origin' | 'note'>

const MEDAN_LABELS: Readonly<Record<Medan, string>> = {
  kota: 'di kota',
  datar: 'di jalan datar',
  bukit: 'di perbukitan',
  kepulauan: 'lewat laut atau sungai',
  terpencil: 'di tempat terpencil',
}

/** Cases in a year for a hundred families, until the register has counted a year. */
const ASSUMED_PERCENT = { usulan: 3, sanggahan: 1, khusus: 0.1 } as const

/** Every number that the plan starts from. Null when neither the register nor the office knows how many families there are. */
export function findBasis(counts: RegisterCounts, said: RencanaInput, sarana: Sarana | null): Basis | null {
  const registered = sumBy(counts.medan, ({ keluarga }) => keluarga)
  const keluarga = said.keluarga_rencana ?? registered
  if (keluarga === 0) return null
  const schooling = SCHOOLING[said.pendidikan_minimal ?? 'sma']
  const found: Partial<Record<InputName, Found>> = {
    keluarga_rencana: {
      value: registered,
      origin: 'register',
      note: 'Dengan anggota yang hidup dan terdaftar',
    },
    usulan_setahun: findCases(counts, 'usulan', keluarga),
    sanggahan_setahun: findCases(counts, 'sanggahan', keluarga),
    khusus_setahun: findCases(counts, 'khusus', keluarga),
    hari_pelatihan: { value: schooling.days, origin: 'assumed', note: `Untuk lulusan ${schooling.label}` },
  }
  const inputs = INPUT_NAMES.map((name) => [name, giveInput(name, said[name], found[name])])
  const per_kunjungan: Given = {
    label: 'Petugas lapangan dibayar per kunjungan',
    unit: '(1 ya, 0 bulanan)',
    value: said.cara_bayar === 'per_kunjungan' ? 1 : 0,
    origin: said.cara_bayar ? 'office' : 'assumed',
    note: '',
  }
  return {
    ...Object.fromEntries(inputs),
    ...giveWeights(counts, registered > 0),
    per_kunjungan,
    ponsel_ada: giveDevices('Ponsel yang berfungsi', sarana?.ponsel_berfungsi),
    komputer_ada: giveDevices('Komputer yang berfungsi', sarana?.komputer_berfungsi),
  } as Basis
}

function findCases(counts: RegisterCounts, name: keyof typeof ASSUMED_PERCENT, keluarga: number): Found {
  // the annex leaves the office, and so few people take the special route that their exact number could point to them
  const counted = name === 'khusus' ? Math.ceil(counts[name] / 10) * 10 : counts[name]
  const rounded = name === 'khusus' ? ', dibulatkan ke atas ke puluhan' : ''
  if (counts.hasWholeYear)
    return { value: counted, origin: 'register', note: `Dua belas bulan terakhir${rounded}` }
  const percent = ASSUMED_PERCENT[name]
  const assumed = Math.round((keluarga * percent) / 100)
  if (counted > assumed)
    return {
      value: counted,
      origin: 'register',
      note: `Belum genap setahun, jadi bisa lebih banyak${rounded}`,
    }
  const note = `${formatAngka('id', percent)}% dari keluarga, karena register belum genap setahun`
  return { value: assumed, origin: 'assumed', note }
}

function giveInput(name: InputName, typed: number | undefined, found: Found | undefined): Given {
  const input: { label: string; unit: string; usual: number | null; source?: string } = INPUTS[name]
  const { label, unit, usual, source } = input
  const own = found ?? { value: usual ?? 0, origin: source ? 'source' : 'assumed', note: source ?? '' }
  if (typed === undefined) return { label, unit, ...own }
  const note = `Bila dikosongkan: ${formatAngka('id', own.value)} (${ORIGINS[own.origin]})`
  return { label, unit, value: typed, origin: 'office', note }
}

/** The weights of the mean journey: families, or villages while the register has none. */
function giveWeights({ medan: rows }: RegisterCounts, hasFamilies: boolean): Record<string, Given> {
  const entries = Object.entries(MEDAN_LABELS).map(([medan, where]): [string, Given] => {
    const { keluarga = 0, desa = 0, dicatat = 0 } = rows.find((row) => row.medan === medan) ?? {}
    const given: Given = {
      label: `${hasFamilies ? 'Keluarga' : 'Desa'} ${where}`,
      unit: hasFamilies ? 'keluarga' : 'desa',
      value: hasFamilies ? keluarga : desa,
      origin: dicatat < desa ? 'assumed' : 'register',
      note: dicatat < desa ? `Medan ${desa - dicatat} desa belum dicatat, jadi dianggap begini` : '',
    }
    return [`bobot_${medan}`, given]
  })
  return Object.fromEntries(entries)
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
