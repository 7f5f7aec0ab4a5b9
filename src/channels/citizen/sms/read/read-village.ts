import { splitWords } from '../../../../platform/lib/text/everyday.ts'
import { shareOfEveryday } from '../../../../platform/lib/text/vocabulary.ts'
import type { FoundVillage } from '../../../../core/wilayah/village-search.ts'
import { toGsm7 } from '../gateway/gsm7.ts'
import { readPlaceReplies } from './read-replies.ts'
import { isTalk, readAside } from './read-talk.ts'
import type { SmsContext } from '../sms.ts'

/** Why a reply gave no village. `jelasDesa`: it was talk. */
export interface VillageFault {
  galat: 'desaKosong' | 'desaBanyak' | 'desaMirip' | 'jelasDesa'
  /** The village that is spelled alike. */
  desa: string
  /** What the next reply may complete or confirm. */
  doubt?: VillageDoubt
}

/** The name that several villages have, or the code of the one that was suggested. */
export type VillageDoubt = { typed: string } | { kode: string }

const MIN_VILLAGE_LETTERS = 3
const PLACE_WORDS = 4
/** An address has its labels, but fewer everyday words than this. */
const MOSTLY = 0.75
/** A longer address has a label. */
const ADDRESS_WORDS = 7
const LABEL = /\b(?:desa|ds|kel|kelurahan|kec|kecamatan|kab|kabupaten|kp|kampung|dusun)\b/i
const NOT_FOUND: VillageFault = { galat: 'desaKosong', desa: '' }
const TALK: VillageFault = { galat: 'jelasDesa', desa: '' }

/** The code of the village in a reply. After a doubt, the district alone or "ya" is enough. */
export function readVillageReply(
  text: string,
  tahu: SmsContext,
  doubt?: VillageDoubt,
): string | VillageFault {
  if (doubt && 'kode' in doubt && readAside(text) === 'yes') return doubt.kode
  const places = readPlaceReplies(text)
  const [whole = ''] = places
  const completed = doubt && 'typed' in doubt ? findVillage(`${doubt.typed} ${whole}`, tahu) : null
  if (typeof completed === 'string' && !isTalk(whole)) return completed
  const faults: VillageFault[] = []
  for (const place of places.filter((one) => !isSentence(one))) {
    const found = findVillage(place, tahu)
    if (typeof found !== 'string' && !isTalk(place) && !isOnlyTalk(place)) faults.push(found)
    if (typeof found !== 'string') continue
    if (!isOnlyTalk(place) || splitWords(place).join() === splitWords(sayVillage(found, tahu)).join())
      return found
  }
  const doubtful = faults.find((fault) => fault.doubt)
  return doubtful ?? (isTalk(whole) || shareOfEveryday(whole) > 0.5 ? TALK : NOT_FOUND)
}

/** Searching a sentence would cost most and find nothing. */
function isSentence(place: string): boolean {
  const { length } = splitWords(place)
  const most = length > ADDRESS_WORDS && !LABEL.test(place) ? 0.5 : MOSTLY
  return place.includes('?') || (length > PLACE_WORDS && shareOfEveryday(place) > most)
}

/** Everyday words alone count only as the exact names of a village and its district. */
function isOnlyTalk(place: string): boolean {
  if (/^(?:desa|ds|kel|kelurahan)\b/i.test(place) && !isTalk(place)) return false
  return shareOfEveryday(place) === 1 || (isTalk(place) && splitWords(place).length === 1)
}

function findVillage(typed: string, tahu: SmsContext): string | VillageFault {
  if (typed.replace(/[^\p{L}\p{N}]/gu, '').length < MIN_VILLAGE_LETTERS) return NOT_FOUND
  const { hasil, desa } = tahu.findDesa(typed)
  const [first] = desa
  if (!first) return NOT_FOUND
  if (hasil === 'mirip') return { galat: 'desaMirip', desa: nameOf(first), doubt: { kode: first.kode } }
  return desa.length === 1 ? first.kode : { galat: 'desaBanyak', desa: '', doubt: { typed } }
}

/** A village with its district, as one types it. */
export function sayVillage(kode_desa: string, tahu: SmsContext): string {
  const [found] = tahu.findDesa(kode_desa).desa
  return found ? nameOf(found) : kode_desa
}

function nameOf({ nama, tempat }: FoundVillage): string {
  return toGsm7(`${nama} ${tempat.split(', ')[0]}`)
}
