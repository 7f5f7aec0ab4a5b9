import { bahasaShown, say } from '../../platform/lib/language.ts'
import { formatPeriode } from '../../platform/lib/words/format.ts'
import { addPeriode, periodeOf } from '../periode/wib.ts'
import type { AidKnowledge } from './aid-lists.ts'

/** A list says little about a time that is further from it. */
export const AID_LIST_MONTHS = 12

/** Some programmes were asked about, and none has a list. */
export function isAidUnrecorded(known: readonly AidKnowledge[]): boolean {
  return known.length > 0 && known.every(({ desa }) => desa === 0)
}

/** A list is missing, covers only some villages, or is old. */
export function hasAidGaps(known: readonly AidKnowledge[], now: Date): boolean {
  const oldest = addPeriode(periodeOf(now), -AID_LIST_MONTHS)
  return known.some(({ periode, desa, semua_desa }) => !periode || periode < oldest || desa < semua_desa)
}

/** What `hasAidGaps` has found, in a few words. */
export function formatAidGapTag(known: readonly AidKnowledge[]): string {
  const isMissing = known.some(({ periode, desa, semua_desa }) => !periode || desa < semua_desa)
  return say(isMissing ? 'daftar_bantuan.kurang' : 'daftar_bantuan.lama')
}

/** "Dibandingkan dengan daftar PKH Oktober 2026. Daftar BPNT belum tercatat." */
export function formatAidBasis(known: readonly AidKnowledge[]): string {
  const lists = known.flatMap(({ program, periode, desa, semua_desa }) => {
    if (!periode) return []
    const daftar = formatAidList(program, periode)
    return desa < semua_desa ? say('daftar_bantuan.sebagian', { daftar, desa, semua_desa }) : daftar
  })
  const missing = known.flatMap(({ program, periode }) => (periode ? [] : program.replaceAll('_', ' ')))
  return [
    ...(lists.length > 0 ? [say('daftar_bantuan.dasar', { daftar: joinWithAnd(lists) })] : []),
    ...(missing.length > 0 ? [say('daftar_bantuan.tanpa', { program: joinWithAnd(missing) })] : []),
  ].join(' ')
}

/** The same, and where a list is missing, how it gets in. */
export function formatAidAdvice(known: readonly AidKnowledge[]): string {
  const isMissing = known.some(({ desa, semua_desa }) => desa === 0 || desa < semua_desa)
  return [formatAidBasis(known), ...(isMissing ? [say('daftar_bantuan.unggah')] : [])].join(' ')
}

/** For the check of a draft against double aid. Undefined where it has all its lists. */
export function formatAidGaps(known: readonly AidKnowledge[], now: Date): string | undefined {
  if (!hasAidGaps(known, now)) return undefined
  const verdict = say(isAidUnrecorded(known) ? 'daftar_bantuan.ganda_tidak' : 'daftar_bantuan.ganda_sebagian')
  return `${verdict} ${formatAidAdvice(known)}`
}

export function formatAidList(program: string, periode: string): string {
  const bulan = formatPeriode(bahasaShown(), periode)
  return say('daftar_bantuan.daftar', { program: program.replaceAll('_', ' '), bulan })
}

function joinWithAnd(texts: readonly string[]): string {
  return new Intl.ListFormat(bahasaShown(), { type: 'conjunction' }).format(texts)
}
