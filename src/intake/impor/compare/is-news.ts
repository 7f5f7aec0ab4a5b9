import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import { DISABILITAS, type Disabilitas } from '../../../core/penduduk/disabilitas.ts'
import type { Values } from './beda.ts'
import { isOtherName } from './is-other-name.ts'
import { joinAddress } from './join-address.ts'
import { soundOf } from './judge-person.ts'

const REGION_LABEL = /^(?:kab|kabupaten|kota)\b/i
const NOT_DIALLED = /^\+?62|^0|\D/g

/** The difficulties that a file's broader word takes in. */
const NARROWER: Readonly<Record<string, readonly Disabilitas[]>> = {
  fisik: ['berjalan', 'tangan', 'merawat_diri'],
  mental: ['belajar', 'mengingat', 'perilaku'],
  lainnya: DISABILITAS,
}
/** SIAK has one code for either of them. */
const DEAF_OR_MUTE: readonly string[] = ['mendengar', 'bicara']

/** Whether a file of this day says something about a fact that the stored value does not say as well or better. */
export function isNews(name: keyof Values, stored: Values, said: Values, tanggal: string): boolean {
  const [before, after] = [String(stored[name] ?? ''), String(said[name] ?? '')]
  if (before === after) return false
  if (name === 'nama_lengkap') return isOtherName(before, after)
  if (name === 'presisi_tanggal') return after === 'hari'
  if (name === 'nik') return isWellFormed(after)
  if (before === '' || after === '') return true
  if (name === 'tanggal_lahir')
    return said.presisi_tanggal !== 'tahun' || before.slice(0, 4) !== after.slice(0, 4)
  // a file says only that she is pregnant, so each one assumes another last day
  if (name === 'hamil_sampai') return before < tanggal && after >= tanggal
  if (name === 'disabilitas') return hasNewDifficulty(stored.disabilitas ?? [], said.disabilitas ?? [])
  if (name === 'alamat') return joinAddress(before, after) !== before
  if (name === 'telepon') return before.replace(NOT_DIALLED, '') !== after.replace(NOT_DIALLED, '')
  return name === 'nama_ibu_kandung' || name === 'tempat_lahir' ? !isShortFor(after, before) : true
}

function hasNewDifficulty(stored: readonly string[], said: readonly string[]): boolean {
  const either = DEAF_OR_MUTE.every((kode) => said.includes(kode)) ? DEAF_OR_MUTE : []
  return said.some((kode) => {
    const meant = either.includes(kode) ? either : [kode, ...(NARROWER[kode] ?? [])]
    return !meant.some((one) => stored.includes(one))
  })
}

/** Whether a name only respells, shortens or leaves out words of the whole one. */
function isShortFor(name: string, whole: string): boolean {
  const soundsOf = (text: string): string[] => soundOf(text.replace(REGION_LABEL, '')).split(' ')
  const known = soundsOf(whole)
  return (
    soundOf(name.replaceAll(' ', '')) === soundOf(whole.replaceAll(' ', '')) ||
    soundsOf(name).every((word) => known.some((one) => one.startsWith(word)))
  )
}
