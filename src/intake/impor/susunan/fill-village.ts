import { findMonth } from '../../../platform/lib/formats/table/cell-values.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { sumRows } from '../../../core/table/table-choose.ts'
import { placeWords } from '../../../core/wilayah/place-name.ts'
import { type NamedPlace, villageFinder } from '../../../core/wilayah/village-by-name.ts'
import { listNamedPlaces } from '../read/layout/titles.ts'
import type { Asking } from './doubt.ts'
import { listNamedAid } from './fill-program.ts'
import { hasPlace } from '../read/layout/susunan.ts'
import { type Waiting } from '../account/survey-file.ts'

/** The one village of the office that each sheet's letterhead or every address names, where the reader has found none. */
export function fillVillage(asking: Asking): TableAnswers {
  const { layout, susunan, tujuan, kode_wilayah } = asking
  if (tujuan === 'desil' || !lacksVillage(asking)) return {}
  const findDesa = leadingFinder(asking)
  const named = layout.sheets
    .filter((_, n) => susunan.lembar?.includes(n))
    .flatMap(({ sample, head }) => {
      const cells = sample.flatMap((row) => (row.baris < (head?.baris ?? 0) ? row.cells : []))
      // a name ends with its line or its cell
      const title = cells
        .join('\n')
        .replace(/[\r\n]+/g, ';')
        .replace(/\s+/g, ' ')
      const found = listNamedPlaces(title).map(findDesa).filter(Boolean)
      return found.length > 0 ? found : listAddressed(asking, findDesa)
    })
  const [kode_desa, ...others] = new Set(named)
  return kode_desa && others.length === 0 && kode_desa.startsWith(kode_wilayah) ? { kode_desa } : {}
}

/** The village that each address names with its district, or ''. "Ds." alone may be a hamlet, and a mover's address the new one. */
function listAddressed({ columns, susunan }: Asking, findDesa: (place: NamedPlace) => string): string[] {
  const column = columns.find(({ sebagai }) => sebagai === 'alamat')
  if (!column || susunan.jenis === 'pergi' || column.isSample || sumRows(column.words) < column.rows)
    return ['']
  return column.words.map(
    ({ text }) =>
      listNamedPlaces(text)
        .filter(({ kecamatan }) => kecamatan)
        .map(findDesa)
        .find(Boolean) ?? '',
  )
}

/** Finds the village with which a text begins. An unknown word after it, such as "Kidul", may make it another village. */
export function leadingFinder({ wilayah, kode_wilayah }: Asking): (place: NamedPlace) => string {
  const findDesa = villageFinder(wilayah, kode_wilayah)
  return (place) => {
    const words = placeWords(place.desa)
    for (let end = words.length; end > 0; end -= 1) {
      const kode = findDesa({ ...place, desa: words.slice(0, end).join(' ') })
      if (kode === '') continue
      const next = words[end]
      if (next === undefined || findMonth(next) > 0 || listNamedAid(next).length > 0) return kode
      const places = [kode, kode.slice(0, 6), kode.slice(0, 4)]
      return places.some((one) => placeWords(wilayah.nama(one))[0] === next) ? kode : ''
    }
    return ''
  }
}

/** Neither a column nor a title says where the people live, as in the export of OpenSID. */
export function lacksVillage({ susunan, account }: Pick<Waiting, 'susunan' | 'account'>): boolean {
  return susunan.kode_desa === '' && !hasPlace(susunan.kolom) && account.villages.length === 0
}
