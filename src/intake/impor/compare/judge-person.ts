import { fitsMask, isMasked, isWellFormed, nikBirth } from '../../../platform/lib/fields/nik.ts'
import { normalizeNama, phoneticTokens, sortedNama } from '../../../platform/lib/text/name.ts'
import { isLikeNama, isOneSlip, isSwap } from '../../../platform/lib/text/name-similarity.ts'
import { strictNama } from '../../../platform/lib/text/strict-name.ts'
import { type Fit, fitPeople } from '../../../records/linkage/fit-people.ts'
import { openModelIndividu } from '../../../records/linkage/model-individu.ts'
import { isTelling } from '../../../records/linkage/unmask-nik.ts'

/** What tells people apart; null is unknown. A row's numbers may be masked. */
export interface Ciri {
  nama_lengkap: string
  nik: string | null
  no_kk: string | null
  /** YYYY-MM-DD, or only a year. */
  lahir: string | null
  jenis_kelamin: string | null
  nama_ibu_kandung: string | null
  kode_desa: string
}

/** Is a row about this person? Yes; probably; only an officer can say; no. */
export type Verdict = 'sama' | 'mungkin' | 'ragu' | 'lain'

/** Null where one of the two does not say. */
type Vote = boolean | null

/** `isWide`: a slip in the NIK counts in other villages too, although namesakes of one day have neighbouring NIKs. */
export function judgePerson(said: Ciri, stored: Ciri, isWide = false): Verdict {
  const verdict = weighClues(said, stored)
  return verdict === 'lain' && mayBeMistyped(said, stored, isWide) ? 'ragu' : verdict
}

/** Whether a slip in the NIK or name, or a nickname, would explain why a row differs from this person. */
function mayBeMistyped(said: Ciri, stored: Ciri, isWide: boolean): boolean {
  const card = compareNumbers(said.no_kk, stored.no_kk)
  if (compare(said.jenis_kelamin, stored.jenis_kelamin, Object.is) === false) return false
  const [written, own] = [said.nik ?? '', stored.nik ?? '']
  const isOtherNik = compareNumbers(written, own) === false
  const isSlip = isOtherNik && (isOneSlip(written, own) || isSwap(written, own))
  const isFar = !card && said.kode_desa !== stored.kode_desa
  if (isFar && !(isSlip && isWide)) return false
  if (isOtherNik && !isSlip && !card) return false
  const { name, birth } = fit(said, stored)
  if (birth === 'other' || birth === 'near') return false
  if (compare(said.nama_ibu_kandung, stored.nama_ibu_kandung, isAlike) === false) return false
  // a twin looks the same, and only an officer can tell
  if (isOtherNik) return name === 'same' || (name === 'spelled' && isSlip)
  const isBornThen = birth === 'same' || listBirthDays(written).includes(stored.lahir ?? '')
  if (isWellFormed(written) && name !== 'other' && isBornThen) return true
  if (card !== null) return card && birth === 'same'
  const [one, other] = [normalizeNama(said.nama_lengkap), normalizeNama(stored.nama_lengkap)]
  if (!isMasked(written) && isShortened(one.norm, other.norm)) return true
  // single names of one village often differ in one letter
  return (
    name === 'spelled' &&
    (said.nama_lengkap.includes(' ') || soundOf(said.nama_lengkap) === soundOf(stored.nama_lengkap))
  )
}

/** The days that a NIK may stand for: it names no century. */
export function listBirthDays(nik: string): string[] {
  const born = isWellFormed(nik) && nikBirth(nik)
  if (!born) return []
  const day = [born.tahun_dua_angka, born.bulan, born.hari]
    .map((part) => String(part).padStart(2, '0'))
    .join('-')
  return [`19${day}`, `20${day}`]
}

function weighClues(said: Ciri, stored: Ciri): Verdict {
  const nik = compareNumbers(said.nik, stored.nik)
  // only name and birth date together outweigh another NIK
  if (
    nik === false &&
    !(said.lahir && said.lahir === stored.lahir && isSameName(said.nama_lengkap, stored.nama_lengkap))
  )
    return 'lain'
  const card = compareNumbers(said.no_kk, stored.no_kk)
  const { name, birth } = fit(said, stored)
  const isOtherSex = compare(said.jenis_kelamin, stored.jenis_kelamin, Object.is) === false
  if (nik && said.nik === stored.nik) {
    if (name === 'same') return 'sama'
    if (isAlike(said.nama_lengkap, stored.nama_lengkap))
      return birth === 'other' || isOtherSex ? 'ragu' : 'mungkin'
    return birth === 'other' ? 'lain' : 'ragu'
  }
  if (name === 'other') return 'lain'
  const born =
    birth === 'unknown' ? (said.lahir !== null && said.lahir === stored.lahir) || null : birth === 'same'
  const votes = [nik, card, born, compare(said.nama_ibu_kandung, stored.nama_ibu_kandung, isAlike)]
  const lead = votes.filter(Boolean).length - votes.filter((vote) => vote === false).length
  const isNear = said.kode_desa === stored.kode_desa || card === true
  const evidence = { nik, lead, isNear: isNear && !isOtherSex }
  if (name === 'same') return judgeNamesake(said, stored, evidence)
  // twins share card, day and mother, and often all letters but one
  if (lead <= 0 || !(nik || born || (card && born === null))) return 'lain'
  const isTold = nik
    ? name === 'spelled' && isTelling(said.nik)
    : born && isRespelt(said.nama_lengkap, stored.nama_lengkap)
  return isTold && evidence.isNear ? 'mungkin' : 'ragu'
}

/** The sound leaves vowels out, and they are what tells Rina from her twin Rini. */
function isRespelt(one: string, other: string): boolean {
  const vowelsOf = (nama: string): string =>
    sortedNama(
      normalizeNama(nama)
        .norm.replaceAll('oe', 'u')
        .replaceAll(/ie|y\b/g, 'i')
        .replaceAll(/[^aeiou ]/g, ''),
    )
  return soundOf(one) === soundOf(other) && vowelsOf(one) === vowelsOf(other)
}

interface Evidence {
  nik: Vote
  /** How many more values agree than differ. A correction changes one, but another person differs in most. */
  lead: number
  isNear: boolean
}

function judgeNamesake(said: Ciri, stored: Ciri, { nik, lead, isNear }: Evidence): Verdict {
  if (lead < 0) return 'lain'
  const isMaskWeak = nik === true && !isTelling(said.nik)
  const weight = isMaskWeak ? lead - 1 : lead
  if (!isNear)
    return weight > 1 ? 'mungkin' : weight > 0 || said.kode_desa === stored.kode_desa ? 'ragu' : 'lain'
  if (listClues(said) === listClues(stored)) return 'sama'
  return weight > 0 ? 'mungkin' : 'ragu'
}

function listClues({ nik, no_kk, lahir, nama_ibu_kandung }: Ciri): string {
  const numbers = [nik, no_kk].map((number) => (isWellFormed(number ?? '') ? number : ''))
  return [...numbers, lahir, strictNama(nama_ibu_kandung ?? '')].join()
}

function compare(one: string | null, other: string | null, agree: (a: string, b: string) => boolean): Vote {
  return one && other ? agree(one, other) : null
}

function compareNumbers(said: string | null, stored: string | null): Vote {
  if (!said || !stored || !isWellFormed(stored)) return null
  if (isWellFormed(said)) return said === stored
  return isMasked(said) ? fitsMask(said, stored) : null
}

type Named = Pick<Ciri, 'nama_lengkap' | 'lahir'>

function fit(said: Named, stored: Named): Pick<Fit<Ciri>, 'name' | 'birth'> {
  // most pairs are namesakes, and need no model
  if (isSameName(said.nama_lengkap, stored.nama_lengkap)) {
    if (said.lahir === null || stored.lahir === null) return { name: 'same', birth: 'unknown' }
    if (said.lahir.length === 10 && stored.lahir.length === 10)
      return { name: 'same', birth: said.lahir === stored.lahir ? 'same' : 'other' }
  }
  const wanted = { nama: said.nama_lengkap, lahir: said.lahir, kode_desa: null }
  const [found] = fitPeople(openModelIndividu(), wanted, [{ ...stored, kode_desa: null }])
  const { name = 'other', birth = 'unknown' } = found ?? {}
  return { name: readNameMask(said.nama_lengkap)?.test(stored.nama_lengkap) ? 'part' : name, birth }
}

/** The names that `S**I A****H` may stand for; null for a name that is not masked. */
export function readNameMask(nama: string): RegExp | null {
  if (!nama.includes('**')) return null
  const [first, ...others] = nama.split(/\*+/).map((part) => part.replace(/[^\p{L} ]/gu, '.'))
  const last = others.pop()
  // each part is taken where it first stands, so that no cell makes the search go back
  const middle = others.map((part, n) => `(?=(.*?${part}))\\${n + 1}`).join('')
  return new RegExp(`^${first}${middle}.*${last}$`, 'iu')
}

/** The same name, but for titles, case and spaces. */
export function isSameName(one: string, other: string): boolean {
  if (one === other) return true
  const strict = strictNama(one)
  return strict !== '' && strict === strictNama(other)
}

/** One normalised name is the other without some words, or with initials for them. */
export function isShortened(one: string, other: string): boolean {
  const [a, b] = [one.split(' '), other.split(' ')]
  const [short, long] = one.length < other.length ? [a, b] : [b, a]
  return (
    one !== other &&
    short.some((word) => long.includes(word)) &&
    short.every((word) => long.some((full) => full === word || full[0] === word))
  )
}

/** The same name, another spelling of it, or a part. */
export function isAlike(one: string, other: string): boolean {
  if (isSameName(one, other) || isLikeNama(one, other)) return true
  return fit({ nama_lengkap: one, lahir: null }, { nama_lengkap: other, lahir: null }).name !== 'other'
}

export function soundOf(nama: string): string {
  return sortedNama(phoneticTokens(normalizeNama(nama).norm).join(' '))
}
