import { bahasaShown, findWords, say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../platform/lib/words/format.ts'
import { CODE_WORDS } from '../../core/penduduk/cells/code-tables.ts'
import { tellHubungan } from '../../core/penduduk/keluarga/keluarga.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { COLUMNS, type ColumnKey, type Value } from './columns.ts'
import { boundsOf, type ConditionKey, conditionOf, OLDEST, UNKNOWN, type Unit } from './conditions.ts'
import { askedBy, type Filter } from './filter.ts'
import { LOCAL } from './programs.ts'

// All of these speak the language of `showIn`.

/** The label of a condition's field, and the name of the dimension. */
export function sayCondition(key: ConditionKey): string {
  return say([`bnba.syarat.${key}`, key])
}

/** One value of a condition: a choice in a form, or the heading of a cell. */
export function sayValue(key: ConditionKey, value: string): string {
  if (value === UNKNOWN) return say([`bnba.nilai.${key}.${UNKNOWN}`, `bnba.nilai.${UNKNOWN}`])
  const { kind } = conditionOf(key)
  if (key === 'aset') return say(`bnba.nilai.aset.${value}`)
  if (kind === 'each') return sayProgram(value)
  if (kind === 'date') return formatTanggal(bahasaShown(), value)
  if (key === 'dusun') return sayHamlet(value)
  if (kind !== 'any' || key === 'desil') return value
  if (key === 'pekerjaan') return sayCoded('pekerjaan', Number(value))
  if (key !== 'umur') return say([`bnba.nilai.${key}.${value}`, `bnba.nilai.${value}`])
  const [dari, sampai] = boundsOf(value)
  return sampai === OLDEST
    ? say('bnba.nilai.umur_ke_atas', { dari })
    : say('bnba.nilai.umur_antara', { dari, sampai })
}

export function sayUnit(unit: Unit): string {
  return say(`bnba.unit.${unit}`)
}

/** A filter in plain words: whom and where, then one phrase for each condition. */
export function sayFilter(filter: Filter): string[] {
  const { unit, wilayah, dilindungi } = filter
  const siapa = dilindungi ? say(`bnba.unit.dilindungi.${unit}`) : sayUnit(unit)
  const tempat = loadWilayah().nama(wilayah)
  const phrases = askedBy(filter).map(([key, values]) => {
    const { kind, about } = conditionOf(key)
    const type = kind === 'each' ? 'conjunction' : 'disjunction'
    const nilai = new Intl.ListFormat(bahasaShown(), { type }).format(values.map((one) => sayValue(key, one)))
    const phrase = unit === 'keluarga' && about === 'individu' ? 'anggota' : 'syarat'
    return say(`bnba.kalimat.${phrase}`, { syarat: sayCondition(key), nilai })
  })
  return [wilayah === '' ? siapa : say('bnba.kalimat.tempat', { siapa, tempat }), ...phrases]
}

/** The heading of a column. */
export function sayColumn(key: ColumnKey, unit: Unit): string {
  const heading = say([`bnba.kolom.${key}`, `bnba.syarat.${key}`, key])
  const isHeads = unit === 'keluarga' && COLUMNS[key].about === 'individu'
  return isHeads ? say('bnba.kalimat.kepala', { kolom: heading }) : heading
}

/** A row's value as text. What is not known is empty where it would have been typed, and otherwise says so. */
export function sayCell(key: ColumnKey, value: Value): string {
  const { type } = COLUMNS[key]
  if (value === null)
    return type === 'boolean' || type === 'code' || key === 'desil' ? say(`bnba.nilai.${UNKNOWN}`) : ''
  if (typeof value === 'object') return value.map(sayProgram).join(', ') || say('bnba.nilai.tanpa_bantuan')
  if (key === 'terdaftar' && value === false) return say('bnba.nilai.terdaftar.tidak')
  if (typeof value === 'boolean') return say(`bnba.nilai.${value ? 'ya' : 'tidak'}`)
  if (key === 'dusun') return sayHamlet(String(value))
  if (key === 'hubungan') return tellHubungan(Number(value))
  if (key === 'jenis_kelamin' || key === 'sekolah') return sayValue(key, String(value))
  if (key === 'status_kawin' || key === 'pendidikan' || key === 'pekerjaan')
    return sayCoded(key, Number(value))
  return String(value)
}

/** A filter spells a hamlet in small letters. */
export function sayHamlet(dusun: string): string {
  return dusun.replaceAll(/(?<=^| )\p{L}/gu, (first) => first.toUpperCase())
}

/** Officers know programmes by their codes. */
function sayProgram(kode: string): string {
  return kode === LOCAL ? say('setempat.nama') : kode.replaceAll('_', ' ')
}

function sayCoded(table: keyof typeof CODE_WORDS, code: number): string {
  const word = CODE_WORDS[table][code - 1]
  return word === undefined ? String(code) : (findWords(`kode.${word.replaceAll(/\W+/g, '_')}`) ?? word)
}
