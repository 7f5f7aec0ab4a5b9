import type { OfficeKey } from '../../../platform/lib/language.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import type { CariInput } from './search-individu.ts'

/** The search form as it was typed. */
export interface CariIsian {
  nama: string
  lahir: string
  wilayah: string
  /** A village or a district in the regency; empty for the whole regency. */
  tempat: string
}

export type SearchErrors = Partial<Record<keyof CariIsian, OfficeKey>>

/**
 * Up to this many villages are searched by village keys. A session with more villages uses the keys of the regency.
 */
const MAX_VILLAGES = 40
const PLACE_WORDS = 3
const BEFORE_PLACE = /^(di|dari|warga|desa|ds|kelurahan|kel|kecamatan|kec)\.?$/i
const YEAR = /^(1[89]|20)\d\d$/
const DATE = /^(\d{1,2})[\s./-](\d{1,2})[\s./-]((?:1[89]|20)\d\d)$/

/** The places that a session may search. */
export interface CariDaerah {
  kabkota: readonly { kode: string }[]
  /** The villages of a regency that this session may see; empty when it may see all of them. */
  ownOf(kode_kabkota: string): readonly string[]
  /** The villages of a regency that match a typed place. */
  findWithin(kode_kabkota: string, typed: string, isWhole?: boolean): readonly string[]
}

/** Validates the search form. Returns the search, or the key of an error message for each wrong field. */
export function readCari(isian: CariIsian, daerah: CariDaerah): CariInput | { galat: SearchErrors } {
  const lahir = readLahir(isian.lahir.trim())
  const wilayah = daerah.kabkota.find(({ kode }) => kode === isian.wilayah)
  const tempat = wilayah && readPlace(isian.tempat.trim(), wilayah.kode, daerah)
  const galat: SearchErrors = {
    ...(!hasLetters(isian.nama) && { nama: 'pencarian.galat_nama' }),
    ...(lahir === undefined && { lahir: 'pencarian.galat_lahir' }),
    ...(!wilayah && { wilayah: 'pencarian.galat_wilayah' }),
    ...(tempat && 'galat' in tempat && { tempat: tempat.galat }),
  }
  if (Object.keys(galat).length > 0 || !tempat || 'galat' in tempat || lahir === undefined) return { galat }
  const input = { kode_kabkota: wilayah.kode, desa: tempat.desa, nama: isian.nama, lahir }
  return { ...input, ...(isian.tempat.trim() === '' && splitPlace(isian.nama, wilayah.kode, daerah)) }
}

function hasLetters(nama: string): boolean {
  return normalizeNama(nama).norm.replace(/[^a-z]/g, '').length >= 2
}

/** Reads the last words of "Sariyem, desa Pondok Rajeg" as a place, if one has exactly that name. */
function splitPlace(typed: string, kode_kabkota: string, daerah: CariDaerah): Pick<CariInput, 'inPlace'> {
  const words = typed.split(/[\s,]+/).filter((word) => word !== '' && !BEFORE_PLACE.test(word))
  for (let at = Math.max(1, words.length - PLACE_WORDS); at < words.length; at++) {
    const place = readPlace(words.slice(at).join(' '), kode_kabkota, daerah, true)
    const nama = words.slice(0, at).join(' ')
    if ('desa' in place && hasLetters(nama)) return { inPlace: { nama, desa: place.desa } }
  }
  return {}
}

/** The villages to search; empty for the whole regency. */
function readPlace(
  typed: string,
  kode_kabkota: string,
  { ownOf, findWithin }: CariDaerah,
  isWhole = false,
): { desa: readonly string[] } | { galat: OfficeKey } {
  const own = ownOf(kode_kabkota)
  if (typed === '') return { desa: own.length <= MAX_VILLAGES ? own : [] }
  const meant = findWithin(kode_kabkota, typed, isWhole).filter(
    (kode) => own.length === 0 || own.includes(kode),
  )
  if (meant.length === 0) return { galat: 'pencarian.galat_tempat' }
  if (meant.length > MAX_VILLAGES) return { galat: 'pencarian.galat_tempat_banyak' }
  return { desa: meant }
}

/** Null: not given; undefined: neither a year nor a valid date. */
function readLahir(typed: string): string | null | undefined {
  if (typed === '') return null
  if (YEAR.test(typed)) return typed
  const [, day = '', month = '', year = ''] = DATE.exec(typed) ?? []
  const date = new Date(Date.UTC(Number(year), Number(month) - 1, Number(day)))
  const text = Number.isNaN(date.getTime()) ? '' : date.toISOString().slice(0, 10)
  const isReal = text === `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`
  return year !== '' && isReal ? text : undefined
}
