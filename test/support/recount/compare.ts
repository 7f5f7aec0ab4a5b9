import type { Keystore } from '../../../src/platform/keys/keys.ts'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import type { Span } from '../../../src/core/disclosure/share.ts'
import type { Nilai } from '../../../src/measures/indikator/find-indikator.ts'
import { listEnds, listThings, placesOf, type Thing } from './count-month.ts'
import type { Rows } from './rows.ts'

type Regencies = ReadonlyMap<string, Rows>

/** A finished month of the demo: its rows when it began and ended, those at the demo's end, and the site's public JSON. */
export interface Recount {
  periode: string
  before: Regencies | undefined
  regencies: Regencies
  last: Regencies
  /** For the bounds of each count, which the JSON lacks. They depend on how often the audit doubled its step. */
  stored: readonly Nilai[]
  keystore: Keystore
  read: <T>(url: string) => Promise<T>
}

interface Line {
  indikator: string
  periode: string
  kode_wilayah: string
  program: string
  kelompok: string
  bagian: number | null
  dari: number | null
  persen: number | null
  bawah: number | null
  atas: number | null
}

/** The published figures that an independent count does not give within the rule, and the codes of all that were compared, also with their programme. */
export async function compareMonth(recount: Recount): Promise<{ wrong: string[]; compared: Set<string> }> {
  const { periode, before, regencies, stored, keystore, read } = recount
  // noise would hide a difference of one in most runs
  if ([...regencies.values()].some(({ individu }) => individu.some((one) => one.digabung_ke !== null)))
    throw new Error('The demo has merged a record. Make count-month.ts count its person once.')
  const things = [...regencies].flatMap(([kode, rows]) =>
    listThings({ rows, before: before?.get(kode), periode, keystore }).map((one) => ({
      kode_desa: kode,
      ...one,
    })),
  )
  const byCode = Map.groupBy(things, ({ kode }) => kode)
  const inside = (kode: string, place: string) =>
    (byCode.get(kode) ?? []).filter((one) => one.kode_desa.startsWith(place))
  const { nilai } = await read<{ nilai: Line[] }>(`/angka/indikator/indonesia/json?periode=${periode}`)
  const shares = nilai.filter(({ dari }) => dari !== null)
  const wrong = shares.flatMap(
    (line) => checkShare(line, inside(line.indikator, line.kode_wilayah), recount) ?? [],
  )
  // by the usual step, part and rest are each within 3
  const wide = stored.filter(({ batas }) => batas !== null && batas.whole[1] - batas.whole[0] > 12)
  if (wide.length * 5 > shares.length) wrong.push(`${wide.length} of ${shares.length} have a wider step`)
  const compared = new Set(shares.flatMap(({ indikator, program }) => [indikator, `${indikator} ${program}`]))
  const counted = new Set(shares.map(({ kode_wilayah }) => kode_wilayah).filter((one) => one.length === 4))
  for (const place of ['indonesia', ...counted]) {
    const { angka } = await read<{ angka: { kode_wilayah: string; angka: string; jumlah: number }[] }>(
      `/angka/${periode}/${place}/json`,
    )
    // the office states its population
    for (const { kode_wilayah, angka: hal, jumlah } of angka.filter((one) => one.angka !== 'penduduk')) {
      compared.add(hal)
      const truth = inside(`angka.${hal}`, kode_wilayah).filter(({ isPart }) => isPart).length
      const isRight =
        hal === 'median_hari'
          ? isMedian(recount, kode_wilayah, jumlah)
          : isRounded(jumlah, truth, kode_wilayah, regencies)
      if (!isRight) wrong.push(`${hal} ${kode_wilayah}: ${jumlah}, counted ${truth}`)
    }
  }
  return { wrong, compared }
}

/** A count is never too high. A village's loses up to 9, and a sum's up to 9 more for each level below it and each of its regencies. */
function isRounded(published: number, truth: number, place: string, regencies: Regencies): boolean {
  const parts = [...regencies.keys()].filter((one) => one.startsWith(place)).length
  const most = { 10: 9, 6: 18, 4: 27 }[place.length] ?? 27 * parts
  return published % 10 === 0 && published <= truth && truth <= published + most
}

/** Above a regency it is the median of one of them. */
function isMedian({ regencies, periode }: Recount, place: string, published: number): boolean {
  return [...regencies].some(([kode, rows]) => {
    const days = listEnds({ rows, periode })
      .flatMap((one) => (one.end === 'ditarik' ? [] : one.days))
      .toSorted((a, b) => a - b)
    const middle =
      ((days[Math.floor((days.length - 1) / 2)] ?? NaN) + (days[Math.floor(days.length / 2)] ?? NaN)) / 2
    return kode.startsWith(place) && Math.abs(middle - published) < 0.6
  })
}

/** A count has a range from a base of 50 before and after noise, which contains the truth. A survey is within two points. */
function checkShare(line: Line, things: readonly Thing[], recount: Recount): string | undefined {
  const { indikator, kode_wilayah, program, kelompok, bagian, dari, persen, bawah, atas } = line
  const own = things.filter((one) => (one.kelompok ?? '') === kelompok && [one.program, ''].includes(program))
  const part = own.filter(({ isPart }) => isPart).length
  const isSurvey = persen !== null && ['eksklusi', 'inklusi', 'di_luar_daftar'].includes(indikator)
  const truth = isSurvey ? estimate(line, recount) : (100 * part) / own.length
  const isInside =
    bawah === null ? Math.min(own.length, dari ?? 0) < 50 : bawah <= truth && truth <= (atas ?? -1)
  if (isSurvey ? Math.abs(persen - truth) <= 2 : isInside && isBounded(line, part, own.length, recount))
    return undefined
  return `${indikator} ${kode_wilayah} ${program}${kelompok}: ${bagian}/${dari} ${persen ?? `${bawah}-${atas}`}, counted ${part}/${own.length} ${truth}`
}

/** The counted and the published numbers lie within the figure's stored bounds. */
function isBounded(line: Line, part: number, whole: number, { stored }: Recount): boolean {
  const batas = stored.find(
    (one) =>
      one.kode === line.indikator.replace('_berjalan', '') &&
      one.kode_wilayah === line.kode_wilayah &&
      one.program === line.program &&
      one.kelompok === line.kelompok,
  )?.batas
  if (!batas) return false
  const has = ([least, most]: Span, ...counts: (number | null)[]): boolean =>
    counts.every((one) => one === null || (least <= one && one <= most))
  return (
    has(batas.part, part, line.bagian) && has(batas.rest, whole - part) && has(batas.whole, whole, line.dari)
  )
}

/** A survey's weighted share, of the families that were linked to the register. */
function estimate({ indikator, kode_wilayah, program, periode }: Line, { last }: Recount): number {
  const rows = last.get(kode_wilayah)
  if (!rows) return NaN
  const end = addPeriode(periode, 1)
  const members = rows.anggota_keluarga.filter(
    ({ dari, sampai }) => dari < end && (sampai === null || sampai >= end),
  )
  const receiving = new Set(
    placesOf(rows, periode).flatMap((one) => (one.program === program ? one.holder : [])),
  )
  const people = new Set(
    rows.individu.flatMap((one) => ((one.terdaftar_sejak ?? '9') < end ? one.individu_id : [])),
  )
  const listed = new Set<string | null>(
    members.flatMap((one) => (people.has(one.individu_id) ? one.keluarga_id : [])),
  )
  const blocks = new Map(rows.survei_cacah.map(({ cacah_id, blok }) => [cacah_id, blok]))
  const answered = rows.survei_jawaban.filter(({ hasil }) => hasil === 'selesai')
  let [part, whole] = [0, 0]
  for (const [blok, own] of Map.groupBy(answered, ({ cacah_id }) => blocks.get(cacah_id))) {
    const { peluang = NaN } = rows.survei_blok.find((one) => one.blok === blok) ?? {}
    const { tercacah = NaN } = rows.survei_undian.find((one) => one.blok === blok) ?? {}
    for (const { miskin, tautan } of own.filter((one) => one.tautan.length > 0)) {
      const has = (set: ReadonlySet<string | null>) =>
        members.some((one) => tautan.includes(one.individu_id) && set.has(one.keluarga_id))
      const [isCounted, isPart] =
        indikator === 'inklusi'
          ? [has(receiving), !miskin]
          : [miskin, !has(indikator === 'eksklusi' ? receiving : listed)]
      const weight = isCounted ? tercacah / (peluang * own.length) : 0
      whole += weight
      part += isPart ? weight : 0
    }
  }
  return (100 * part) / whole
}
