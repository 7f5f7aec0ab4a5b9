import { foldPlace } from './place-name.ts'
import type { Wilayah, WilayahList } from './wilayah.ts'

/** A place as a file names it; a name that is not given is ''. */
export interface NamedPlace {
  desa: string
  kecamatan: string
  kabkota: string
}

/**
 * Finds a village of a region by its name and the names of district and regency. Returns '' when none fits, or when
 * several do: a guess would put a family into the wrong village.
 */
export function villageFinder(
  wilayah: Pick<WilayahList, 'values' | 'nama'>,
  kode_wilayah: string,
): (place: NamedPlace) => string {
  let villages: Map<string, Wilayah[]> | undefined
  const readVillages = () =>
    Map.groupBy(
      [...wilayah.values()].filter(({ tingkat, kode }) => tingkat === 4 && kode.startsWith(kode_wilayah)),
      ({ nama }) => foldPlace(nama),
    )
  const seen = new Map<string, string>()
  const isIn = (kode: string, name: string) => name === '' || foldPlace(wilayah.nama(kode)) === name
  const find = ({ desa, kecamatan, kabkota }: NamedPlace) => {
    villages ??= readVillages()
    const found = (villages.get(foldPlace(desa)) ?? []).filter(
      ({ kode }) =>
        isIn(kode.slice(0, 6), foldPlace(kecamatan)) && isIn(kode.slice(0, 4), foldKabkota(kabkota)),
    )
    return found.length === 1 ? (found[0]?.kode ?? '') : ''
  }
  return (place) => {
    const key = `${place.desa}/${place.kecamatan}/${place.kabkota}`
    const known = seen.get(key) ?? find(place)
    seen.set(key, known)
    return known
  }
}

/** "KAB. BOGOR" and "Bogor" are the regency, "KOTA BOGOR" is the town. */
function foldKabkota(text: string): string {
  const name = foldPlace(text).replace(/^(kabupaten|kab) /, '')
  return name === '' || name.startsWith('kota ') ? name : `kabupaten ${name}`
}
