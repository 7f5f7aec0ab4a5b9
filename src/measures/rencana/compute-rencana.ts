import { MEDAN, type Medan } from '../../records/individu/medan.ts'
import type { Basis, GivenName } from './basis.ts'
import { add, atLeastZero, choose, divide, multiply, roundUp, subtract, type Term } from './formula.ts'

/** One computed line of the plan. Its formula refers to the lines above it. */
export interface Line extends Term {
  part: 'Beban kerja' | 'Kebutuhan' | 'Biaya' | 'Pembanding'
  label: string
  unit: string
}

/** A year's need. */
export interface Rencana {
  lines: readonly Line[]
  lapangan: number
  operator: number
  penyelia: number
  /** Rupiah. */
  total: number
}

/** In the annex the numbers stand in column C: from this row on those of the basis, then the lines. */
export const FIRST_ROW = 3

type Cells = Readonly<Record<GivenName, Term>>
type Write = (part: Line['part'], label: string, unit: string, term: Term) => Term

/** From families, cases and journeys to hours, full-time officers, devices, training and rupiah. Each role is rounded once. */
export function computeRencana(basis: Basis): Rencana {
  const given = Object.entries(basis)
  const cells = Object.fromEntries(
    given.map(([name, { value }], at) => [name, { value, formula: `C${FIRST_ROW + at}` }]),
  ) as Cells
  const lines: Line[] = []
  const write: Write = (part, label, unit, term) => {
    lines.push({ part, label, unit, ...term })
    return { value: term.value, formula: `C${FIRST_ROW + given.length + lines.length - 1}` }
  }
  const work = computeWork(cells, write)
  const need = computeNeed(cells, work, write)
  const total = computeCost(cells, work, need, write)
  const { lapangan, operator, penyelia } = need
  return { lines, lapangan: lapangan.value, operator: operator.value, penyelia: penyelia.value, total }
}

function computeWork(c: Cells, write: Write) {
  const line = (label: string, unit: string, term: Term) => write('Beban kerja', label, unit, term)
  const kinds = Object.keys(MEDAN) as Medan[]
  const weighted = add(...kinds.map((medan) => multiply(c[`bobot_${medan}`], c[`menit_${medan}`])))
  const weights = add(...kinds.map((medan) => c[`bobot_${medan}`]))
  const way = line('Rata-rata perjalanan', 'menit', divide(weighted, weights))
  const share = divide(multiply(c.keluarga_rencana, c.sasaran_persen), 100)
  const routine = line('Kunjungan pemutakhiran', 'keluarga', roundUp(share))
  const cases = add(c.usulan_setahun, c.sanggahan_setahun, c.khusus_setahun)
  const visits = line('Semua kunjungan', 'kunjungan', add(routine, cases))
  const hoursOf = (minutes: Term) => divide(multiply(minutes, add(100, c.ulang_persen)), 100, 60)
  // a special case takes two journeys
  const journeys = add(divide(routine, c.sekali_jalan), cases, c.khusus_setahun)
  const travel = line('Waktu di jalan', 'jam', hoursOf(multiply(journeys, way)))
  const talking = add(
    multiply(routine, c.menit_pemutakhiran),
    multiply(c.usulan_setahun, c.menit_usulan),
    multiply(c.sanggahan_setahun, c.menit_sanggahan),
    multiply(c.khusus_setahun, c.menit_khusus),
  )
  const homes = line('Waktu bersama warga', 'jam', hoursOf(talking))
  const desk = line('Waktu di meja', 'jam', divide(multiply(visits, c.menit_entri), 60))
  return { visits, travel, homes, desk }
}
type Work = ReturnType<typeof computeWork>

function computeNeed(c: Cells, { travel, homes, desk }: Work, write: Write) {
  const line = (label: string, unit: string, term: Term) => write('Kebutuhan', label, unit, term)
  const lapangan = line('Petugas lapangan', 'orang', roundUp(divide(add(travel, homes), c.jam_setahun)))
  const operator = line('Operator data', 'orang', roundUp(divide(desk, c.jam_setahun)))
  const penyelia = line('Penyelia', 'orang', roundUp(divide(add(lapangan, operator), c.per_penyelia)))
  const seated = add(operator, penyelia)
  const team = line('Seluruh tim', 'orang', add(lapangan, seated))
  const phones = line('Ponsel yang perlu dibeli', 'unit', atLeastZero(subtract(lapangan, c.ponsel_ada)))
  const computers = line('Komputer yang perlu dibeli', 'unit', atLeastZero(subtract(seated, c.komputer_ada)))
  const training = line('Pelatihan', 'orang-hari', multiply(team, c.hari_pelatihan))
  return { lapangan, operator, penyelia, seated, team, phones, computers, training }
}

function computeCost(c: Cells, work: Work, need: ReturnType<typeof computeNeed>, write: Write): number {
  const line = (label: string, term: Term) => write('Biaya', label, 'Rp', term)
  const byMonth = multiply(need.lapangan, c.honor_bulanan, 12)
  const byVisit = multiply(work.visits, c.honor_kunjungan)
  const field = line('Honor petugas lapangan', choose(c.per_kunjungan, byVisit, byMonth))
  const others = [
    line('Honor operator dan penyelia', multiply(need.seated, c.honor_bulanan, 12)),
    line('Transpor', roundUp(multiply(work.travel, c.biaya_perjalanan))),
    line('Pembelian ponsel', multiply(need.phones, c.harga_ponsel)),
    line('Pembelian komputer', multiply(need.computers, c.harga_komputer)),
    line('Internet', multiply(need.team, c.biaya_internet, 12)),
    line('Biaya pelatihan', multiply(need.training, c.biaya_pelatihan)),
  ]
  const total = line('Jumlah setahun', add(field, ...others))
  write('Pembanding', 'Jumlah bila petugas lapangan dibayar bulanan', 'Rp', add(byMonth, ...others))
  write('Pembanding', 'Jumlah bila petugas lapangan dibayar per kunjungan', 'Rp', add(byVisit, ...others))
  return total.value
}

/** The share of families that can be updated in a year, with the plan for it. */
export interface Reach {
  /** 0 to 100, in tenths, rounded down. */
  percent: number
  rencana: Rencana
}

/**
 * The inverse: the highest share whose plan `fits`, for example into a budget. Proposals and objections come first,
 * because they can't wait; null when even these alone don't fit.
 */
export function findReach(basis: Basis, fits: (rencana: Rencana) => boolean): Reach | null {
  const at = (tenths: number): Reach => {
    const sasaran_persen = { ...basis.sasaran_persen, value: tenths / 10 }
    return { percent: tenths / 10, rencana: computeRencana({ ...basis, sasaran_persen }) }
  }
  if (!fits(at(0).rencana)) return null
  // every need grows with the share
  let [low, high] = [0, 1000]
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (fits(at(middle).rencana)) low = middle
    else high = middle - 1
  }
  return at(low)
}
