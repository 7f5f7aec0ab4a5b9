import { foldPlace, placeWords } from './place-name.ts'
import type { Wilayah, WilayahList } from './wilayah.ts'

/** A place as a file names it; a name that is not given is ''. */
export interface NamedPlace {
  desa: string
  kecamatan: string
  kabkota: string
}

/**
 * Finds a village by its name and the names of district and regency, whatever their spaces. It looks in the region
 * first, then in the rest of its regency. Returns '' when none fits, or when several do: a guess would put a family
 * into the wrong village.
 */
export function villageFinder(
  wilayah: Pick<WilayahList, 'values' | 'nama'>,
  kode_wilayah: string,
): (place: NamedPlace) => string {
  let villages: Map<string, Wilayah[]> | undefined
  const readVillages = () =>
    Map.groupBy(
      [...wilayah.values()].filter(
        ({ tingkat, kode }) => tingkat === 4 && kode.startsWith(kode_wilayah.slice(0, 4)),
      ),
      ({ nama }) => keyOf(nama),
    )
  const seen = new Map<string, string>()
  const isIn = (kode: string, key: string) => key === '' || key === kode || keyOf(wilayah.nama(kode)) === key
  const find = ({ desa, kecamatan, kabkota }: NamedPlace) => {
    villages ??= readVillages()
    const named = (villages.get(keyOf(desa)) ?? []).filter(
      ({ kode }) => isIn(kode.slice(0, 6), keyOf(kecamatan)) && isIn(kode.slice(0, 4), keyOf(kabkota)),
    )
    const own = named.filter(({ kode }) => kode.startsWith(kode_wilayah))
    const found = own.length > 0 ? own : named
    // Mekar Jaya and Mekarjaya may be two villages of one district
    const isOneDistrict = new Set(found.map(({ kode }) => kode.slice(0, 6))).size === 1
    const spelled = found.filter(({ nama }) => isOneDistrict && foldPlace(nama) === foldPlace(desa))
    const [only, other] = spelled.length > 0 ? spelled : found
    return other ? '' : (only?.kode ?? '')
  }
  return (place) => {
    const key = `${place.desa}/${place.kecamatan}/${place.kabkota}`
    const known = seen.get(key) ?? find(place)
    seen.set(key, known)
    return known
  }
}

/** "KAB. BOGOR" and "Bogor" are the regency; "KOTA BOGOR" keeps its first word, and is the town. */
function keyOf(name: string): string {
  return placeWords(name).join('')
}
