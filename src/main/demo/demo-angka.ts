import type { Act } from '../../platform/audit/act.ts'
import { floorTens } from '../../platform/lib/disclosure/small-cells.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { addPeriode } from '../../core/periode/periode.ts'
import { findNilai, type Nilai } from '../../measures/indikator/find-indikator.ts'
import { findIndikator, monthsOf, STAGE_CODES, triwulanOf } from '../../measures/indikator/indikator.ts'
import { insertIndikator } from '../../measures/indikator/indikator-store.ts'
import { addUp, type Stored } from '../../measures/indikator/publish.ts'
import { cohortOf, finishedTriwulan } from '../../measures/indikator/triwulan.ts'
import { type MonthCounts, publishAngka } from '../../channels/open/angka/angka.ts'
import { countAngka, insertAngka } from '../../channels/open/angka/angka-store.ts'
import type { Habits } from '../../demo/simulasi/other-regencies.ts'

/** Together with the two whole months that are played, a year. */
const MONTHS = 10
/** Of the people in the register, in percent: how many are proposed in a month. */
const PROPOSED = 7
const percent = (whole: number, share: number) => Math.round((whole * share) / 100)

interface Regency {
  kode_kabkota: string
  habits: Habits
}

/** A regency's invented months, by month, and the figures that were counted for the second played one. */
interface Past extends Regency {
  months: ReadonlyMap<string, MonthCounts>
  played: readonly Nilai[]
  registered: number
}

/**
 * Invents the year before the demo's first month, so that /angka has trends and a funnel. It is worked out backwards from what was
 * counted in the played months: each month's register is the next one's without the people who were approved then. Idempotent.
 */
export async function writeOldAngka(act: Act, regencies: readonly Regency[], first: string): Promise<void> {
  const second = addPeriode(first, 1)
  const pasts: Past[] = []
  for (const regency of regencies) {
    const counted = await countAngka(act, first, regency.kode_kabkota)
    const played = (await findNilai(act, regency.kode_kabkota)).filter((one) => one.periode === second)
    const months = inventMonths(regency.habits, counted, first)
    pasts.push({ ...regency, months, played, registered: registeredIn(counted) })
  }
  for (let back = 1; back <= MONTHS; back += 1) {
    const periode = addPeriode(first, -back)
    await insertAngka(act, periode, publishAngka(pasts.flatMap(({ months }) => months.get(periode) ?? [])))
    await insertIndikator(act, periode, addUp(pasts.flatMap((past) => inventFigures(past, periode, back))))
  }
  const quarters = [0, 1, 2, 3].map((back) => triwulanOf(addPeriode(second, -3 * back)))
  for (const periode of quarters.filter((one) => one <= finishedTriwulan(second)))
    await insertIndikator(act, periode, addUp(pasts.flatMap((past) => inventFunnel(past, periode))))
}

function registeredIn({ program }: MonthCounts): number {
  return sumBy(program, ({ hal, jumlah }) => (hal === 'terdaftar' ? jumlah : 0))
}

function inventMonths(habits: Habits, counted: MonthCounts, first: string): Map<string, MonthCounts> {
  const months = new Map<string, MonthCounts>()
  const whole = registeredIn(counted)
  let all = whole - counted.jumlah.ditetapkan
  for (let back = 1; back <= MONTHS; back += 1) {
    // every third month more people come
    const masuk = percent(whole, PROPOSED + (back % 3) - 1)
    const decided = masuk - percent(masuk, habits.unvisited + 2)
    const tidak = { mampu: percent(decided, habits.refused), ganda: percent(decided, 7) }
    const ditetapkan = decided - tidak.mampu - tidak.ganda
    const keberatan = percent(tidak.mampu, 60)
    const jumlah = {
      masuk,
      ditetapkan,
      ditarik: percent(masuk, 2),
      keberatan,
      dikabulkan: percent(keberatan, 40),
      jatuh_tempo: masuk,
      tanpa_putusan: percent(masuk, habits.unvisited),
      individu_awal: 0,
      diperbarui: 0,
    }
    const program = shrink(counted.program, all / whole)
    const median_hari = 26 + back + Math.round(habits.unvisited / 3)
    months.set(addPeriode(first, -back), { ...counted, jumlah, tidak, menyusul: 0, median_hari, program })
    all -= ditetapkan
  }
  return months
}

/** Fewer people waited when the register was smaller. */
const factorOf = (isWaiting: boolean, scale: number) => (isWaiting ? scale * scale : scale)

/** The villages' counts of a smaller register. What rounding takes from one village goes to the next, so that the sum is exact. */
function shrink(counts: MonthCounts['program'], scale: number): MonthCounts['program'] {
  const left = new Map<string, number>()
  return counts.map((one) => {
    const exact = one.jumlah * factorOf(one.hal.startsWith('menunggu'), scale) + (left.get(one.hal) ?? 0)
    left.set(one.hal, exact - Math.round(exact))
    return { ...one, jumlah: Math.round(exact) }
  })
}

/** Each month further back, so many of a hundred more had gone wrong. */
const DRIFT = 1.2

function inventFigures(
  { kode_kabkota, months, played, registered }: Past,
  periode: string,
  back: number,
): Stored[] {
  const month = months.get(periode)
  if (!month) return []
  const scale = registeredIn(month) / registered
  const { tanpa_putusan, jatuh_tempo } = month.jumlah
  const place = { periode, kode_wilayah: kode_kabkota, kelompok: '' }
  const late = {
    ...place,
    kode: 'tanpa_putusan',
    program: '',
    bagian: tanpa_putusan,
    dari: jatuh_tempo,
  } as const
  const drifted = played.flatMap(({ kode, program, bagian, dari }): Stored[] => {
    const { baik, perProgram, nomor = 0 } = findIndikator(kode) ?? {}
    if (bagian === null || kode === late.kode || perProgram === (program === '')) return []
    if (kode === 'di_luar_kuota') {
      const waiting = bagian * factorOf(true, scale)
      return [{ ...place, kode, program, bagian: waiting, dari: waiting + (dari - bagian) * scale }]
    }
    const worse = baik === 'tinggi' ? (DRIFT * back + 2 * Math.sin(back + nomor)) / 100 : 0
    return [{ ...place, kode, program, bagian: bagian * scale * Math.min(1, 1 - worse), dari: dari * scale }]
  })
  return inTens([late, ...drifted])
}

function inTens(rows: readonly Stored[]): Stored[] {
  const tens = (count: number) => floorTens(Math.round(count))
  return rows
    .map((one) => ({ ...one, bagian: tens(one.bagian), dari: tens(one.dari) }))
    .filter(({ dari }) => dari > 0)
}

/** Of a hundred proposed people, how many are these; and how many of them pass each step for a hundred of everybody who do. */
const WHO: Readonly<Record<string, readonly [share: number, passes: readonly number[]]>> = {
  '': [100, [100, 100, 100, 100]],
  perempuan: [52, [100, 101, 104, 100]],
  lansia: [19, [98, 103, 105, 84]],
  kepala_perempuan: [16, [99, 102, 118, 98]],
  disabilitas: [14, [86, 100, 100, 88]],
  tanpa_nik: [14, [92, 85, 55, 85]],
  tunawisma: [6, [70, 90, 80, 80]],
  adat: [9, [65, 105, 95, 80]],
  'kanal.impor': [66, [102, 100, 100, 100]],
  'kanal.web': [20, [97, 96, 100, 100]],
  'kanal.pendamping': [14, [93, 103, 100, 100]],
  'jalur.desa': [66, [102, 100, 100, 100]],
  'jalur.langsung': [34, [95, 99, 100, 100]],
}

/** What became of the people who were proposed in the invented months of two quarters before. */
function inventFunnel({ kode_kabkota: kode_wilayah, habits, months }: Past, periode: string): Stored[] {
  const cohort = monthsOf(cohortOf(periode)).flatMap((one) => months.get(one)?.jumlah ?? [])
  if (cohort.length < 3) return []
  const proposed = sumBy(cohort, ({ masuk }) => floorTens(masuk))
  const steps = [98 - habits.unvisited, 93 - habits.refused, 40 + habits.kuota / 3, habits.reported]
  const rows = Object.entries(WHO).flatMap(([kelompok, [share, passes]]) => {
    const dari = percent(proposed, share)
    let bagian = dari
    return STAGE_CODES.map((kode, at): Stored => {
      bagian *= Math.min(1, ((steps[at] ?? 0) * (passes[at] ?? 0)) / 100 / 100)
      return { periode, kode_wilayah, kode, program: '', kelompok, bagian, dari }
    })
  })
  return inTens(rows)
}
