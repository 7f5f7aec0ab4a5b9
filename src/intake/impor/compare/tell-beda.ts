import { findWords, say, sayCode } from '../../../platform/lib/language.ts'
import { CODE_WORDS } from '../../../core/penduduk/cells/code-tables.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga/keluarga.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { tellDwelling } from '../../../core/penduduk/hunian/rumah.ts'
import { isOfDwelling } from '../register/dwelling.ts'
import type { Values } from './beda.ts'

type Name = keyof Values

/** Sending a row must not be a way to read these from the register. */
export const PRIVATE: readonly string[] = [
  'disabilitas',
  'hamil_sampai',
  'telepon',
  'nik',
  'nama_ibu_kandung',
]
const UNLABELLED: readonly Name[] = ['nama_lengkap', 'status', 'program']

/** Values in words, each after its name. What is unknown is left out. */
export function formatValues(values: Values, withheld: readonly string[] = []): string {
  const parts = (Object.keys(values) as Name[]).flatMap((name) => {
    const text = withheld.includes(name) ? say('beda.tertutup') : formatValue(name, values)
    if (text === '' || name === 'presisi_tanggal') return []
    return UNLABELLED.includes(name) ? text : `${formatField(name)}: ${text}`
  })
  return parts.join(' · ') || formatBlank(values)
}

/** What the register has. A line that compares no value is about somebody who is in it all the same. */
export function formatRegistered(values: Values, withheld: readonly string[] = []): string {
  return Object.keys(values).length > 0 ? formatValues(values, withheld) : say('beda.tercatat')
}

/** Names what is blank: a bare "none yet" beside a name reads as if the person were missing. */
function formatBlank(values: Values): string {
  const names = (Object.keys(values) as Name[]).filter((name) => name !== 'presisi_tanggal')
  const fields = names.filter((name) => name !== 'program').map(formatField)
  const parts = [
    names.includes('program') && say('beda.bukan_penerima'),
    fields.length > 0 && say('beda.belum_diisi', { kolom: fields.join(', ') }),
  ]
  return parts.filter(Boolean).join(' · ') || say('belum_ada')
}

export function formatField(name: Name): string {
  return findWords([`beda.kolom.${name}`, `isi_kolom.${name}`]) ?? sayCode(name)
}

export function formatValue(name: Name, values: Values): string {
  const value = values[name] ?? ''
  if (value === '') return ''
  if (name === 'program') return (values.program ?? []).map((one) => say(`nama_bantuan.${one}`)).join(', ')
  if (typeof value === 'object')
    return value.map((one) => sayCode(one)).join(', ') || say('sebutan.tidak_ada')
  const text = String(value)
  if (isOfDwelling(name)) return tellDwelling(name, Number(value))
  if (name === 'status') return say(`beda.status.${text}`)
  if (name === 'kode_desa') return loadWilayah().nama(text)
  if (name === 'hubungan_keluarga') return tellHubungan(Number(value))
  if (name === 'tanggal_lahir' && values.presisi_tanggal !== 'hari') return text.slice(0, 4)
  if (name.startsWith('tanggal_') || name === 'hamil_sampai') return formatTanggal(text)
  if (name === 'status_kawin' || name === 'pendidikan' || name === 'pekerjaan')
    return sayCode(CODE_WORDS[name][Number(value) - 1] ?? text)
  return text
}
