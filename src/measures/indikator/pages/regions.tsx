import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { limaTOf, type Nilai, pickNilai } from '../find-indikator.ts'
import { type KodeIndikator, LIMA_T } from '../indikator.ts'
import { sayIndikator, sayLabel } from '../indikator-words.ts'
import { FigureTable } from './charts.tsx'
import { type FiguresProps, NilaiCell } from './lima-t.tsx'

const [PROVINSI, KABKOTA] = [2, 4]
/** Up to so many regencies are compared directly, without their provinces in between. */
const MOST_REGENCIES = 40

/** The name of a place for its figures. Above the regency it says so when they come from only some of its regencies, `counted`. */
export function nameCounted(
  bahasa: Bahasa,
  wilayah: WilayahList,
  kode: string,
  counted: readonly string[],
): string {
  const { angka } = wordsIn(bahasa)
  const nama = kode === '' ? angka.nasional : wilayah.nama(kode)
  if (kode.length >= KABKOTA) return nama
  const { own, semua } = coverageOf(wilayah, kode, counted)
  const [first, ...more] = own
  if (first === undefined || more.length + 1 >= semua) return nama
  if (more.length === 0) return fill(angka.hanya, { satu: wilayah.nama(first), wilayah: nama, semua })
  return fill(angka.sebagian, { jumlah: more.length + 1, semua, wilayah: nama })
}

/** Those of the `counted` regencies that lie in a province or the nation, and how many regencies it has. */
export function coverageOf(
  wilayah: WilayahList,
  kode: string,
  counted: readonly string[],
): { own: string[]; semua: number } {
  const provinces = kode === '' ? wilayah.children(null).map((one) => one.kode) : [kode]
  const semua = provinces.flatMap((one) => wilayah.children(one)).length
  return { own: counted.filter((one) => one.startsWith(kode)), semua }
}

/** What is read of the places inside: the five T, and a figure that every regency with registered people has. */
export const COMPARED: readonly KodeIndikator[] = [...Object.values(LIMA_T), 'mutakhir']

/** The regencies that have any figure. */
export function regenciesOf(inside: readonly Nilai[]): string[] {
  const known = inside.filter(({ kode_wilayah, dari }) => kode_wilayah.length === KABKOTA && dari > 0)
  return [...new Set(known.map((one) => one.kode_wilayah))]
}

/** The places that are compared inside a province or the nation; none inside a regency. */
export function placesOf(kode: string, inside: readonly Nilai[]): string[] {
  if (kode.length >= KABKOTA) return []
  const regencies = regenciesOf(inside)
  if (kode !== '' || regencies.length <= MOST_REGENCIES) return regencies
  return [...new Set(regencies.map((one) => one.slice(0, PROVINSI)))]
}

export interface RegionsProps extends FiguresProps {
  kode: string
  /** The month's figures of the places inside. */
  inside: readonly Nilai[]
  nameOf: (kode: string) => string
  /** The page of a place. */
  placeHref: (kode: string) => string
}

/** The five T of each place inside this one. */
export function Regions({ bahasa, periode, all, hrefOf, kode, inside, nameOf, placeHref }: RegionsProps) {
  const { t, wilayah } = wordsIn(bahasa).angka
  const places = placesOf(kode, inside).toSorted((a, b) => nameOf(a).localeCompare(nameOf(b), 'id'))
  if (places.length === 0) return null
  const five = limaTOf(all, periode)
  const byPlace = Map.groupBy(inside, (one) => one.kode_wilayah)
  return (
    <section id="daerah">
      <h2>{t.daerah}</h2>
      <FigureTable
        caption={t.daerah}
        isQuiet
        head={[
          wilayah,
          ...five.map(({ tepat, nilai }) => (
            <>
              {sayLabel(bahasa, tepat)} <span class="redup">{sayIndikator(bahasa, nilai.kode).nama}</span>
            </>
          )),
        ]}
        rows={places.map((kode_wilayah) => [
          <a href={placeHref(kode_wilayah)}>{nameOf(kode_wilayah)}</a>,
          ...five.map((one) => {
            const asked = { kode: one.nilai.kode, periode, kode_wilayah }
            const nilai = pickNilai(byPlace.get(kode_wilayah) ?? [], asked)
            return <NilaiCell bahasa={bahasa} nilai={nilai} href={hrefOf(nilai)} />
          }),
        ])}
      />
    </section>
  )
}
