import type { Act } from '../../platform/audit/act.ts'
import { describeOffice } from '../../core/export/letterhead.ts'
import { KABAR_RULES, LETTER_ONLY } from '../../core/kabar/kabar-rules.ts'
import { findBahasaBulk } from '../../core/penduduk/bahasa-store.ts'
import {
  handTiket,
  issuePin,
  joinTickets,
  markSeen,
  pinIndex,
  type Receipt,
} from '../../core/perkara/citizen/tiket.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'
import { usulan } from '../../intake/usulan/public.ts'
import type { Letter } from './arrange-letters.ts'
import { readChanges, type StatedChange } from './letter-changes.ts'
import type { PayDay } from '../../benefits/pembayaran/public.ts'
import { readNewDays } from './letter-days.ts'
import { readDeaths } from './letter-deaths.ts'
import { type LetterHandover, readLetterHandovers } from './letter-handover.ts'
import { type LetterAid, type LetterLocal, readLetterAid, readLetterLocal } from './read-letter-aid.ts'
import { type Outcome, readOutcomes } from './read-outcome.ts'
import type { Surat } from './surat.ts'
import { PRINTERS } from './waiting.ts'
import { findAnswers } from './find-answers.ts'

/** What a letter says besides the texts of its notices. */
export interface Details {
  /** The social office prints it, so it may state what the village may not read. */
  isByOffice: boolean
  now: Date
  /** By ticket. */
  pins: ReadonlyMap<string, string | null>
  /** By notice. */
  outcomes: ReadonlyMap<string, Outcome>
  changes: ReadonlyMap<string, readonly StatedChange[]>
  deaths: ReadonlyMap<string, string>
  newDays: ReadonlyMap<string, readonly PayDay[]>
  /** By letter. */
  aid: Map<string, LetterAid[]>
  local: Map<string, LetterLocal[]>
  handovers: ReadonlyMap<string, LetterHandover>
  /** The letters in which no local aid ends or changes. */
  grantsOnly: ReadonlySet<string>
  /** By regency. */
  offices: Map<string, { kop: readonly string[]; alamat: string }>
  /** By person. */
  languages: ReadonlyMap<string, Bahasa>
  /** The site at which a ticket is opened. */
  host: string | null
}

/**
 * Decides what a print may hold. The village's has a reason only where it starts the time to answer that reason, and neither
 * reason nor PIN once the office has printed them. A dead person's case is not opened to whoever gets the letter, so it has no PIN.
 */
export async function readDetails(act: Act, letters: readonly Letter[]): Promise<Details> {
  const isByOffice = PRINTERS.includes(act.actor.peran)
  const notices = letters.flatMap((one) => one.notices)
  const readable = notices.filter((one) => isByOffice || !one.isOpen || !one.isPrintedByOffice)
  const stated = readable.filter(
    ({ kode, isOpen, isDead }) =>
      isOpen &&
      KABAR_RULES[kode].closed &&
      (isByOffice || KABAR_RULES[kode].kind === 'task' || (isDead && LETTER_ONLY.includes(kode))),
  )
  const details: Details = {
    isByOffice,
    now: act.now,
    host: act.asal?.origin.replace(/^https?:\/\//, '') ?? null,
    languages: await findBahasaBulk(
      act,
      [...notices, ...letters.flatMap((one) => one.guardian ?? [])].map(({ individu_id }) => individu_id),
    ),
    pins: await findPins(
      act,
      readable.filter((one) => !one.isDead && (isByOffice || !opensReason(one))),
    ),
    outcomes: await readOutcomes(act, [...stated, ...(await findAnswers(act, notices))]),
    changes: await readChanges(act, letters, isByOffice),
    deaths: await readDeaths(act, notices),
    newDays: await readNewDays(act, notices, isByOffice),
    aid: new Map(),
    local: new Map(),
    handovers: await readLetterHandovers(act, isByOffice ? letters : []),
    grantsOnly: new Set(letters.filter(hasOnlyGrants).map(({ surat_id }) => surat_id)),
    offices: new Map(),
  }
  for (const kode of new Set(notices.map(({ kode_kabkota }) => kode_kabkota)))
    details.offices.set(kode, await describeOffice(act, kode))
  for (const letter of isByOffice ? letters : []) {
    details.aid.set(letter.surat_id, await readLetterAid(act, letter, details.outcomes))
    details.local.set(letter.surat_id, await readLetterLocal(act, letter))
  }
  return details
}

/** The PIN of aid that has stopped would show the village why. */
function opensReason({ kode, isOpen }: Surat): boolean {
  return isOpen && LETTER_ONLY.includes(kode) && KABAR_RULES[kode].kind === 'decision'
}

/**
 * The first PINs of tickets that the person never saw, so that they can answer at home. One that the person has changed since
 * then opens nothing.
 */
async function findPins(act: Act, letters: readonly Surat[]): Promise<ReadonlyMap<string, string | null>> {
  const list = letters.flatMap(({ kode, perkara_id, kiriman_id, kode_kabkota }) =>
    LETTER_ONLY.includes(kode) && perkara_id !== null && kiriman_id !== null
      ? [{ perkara_id, kiriman_id, kode_kabkota, sebagai: 'subjek' as const }]
      : [],
  )
  const printed = [...(await handTiket(act, list)), ...(await givePins(act, letters))]
  // whoever carries a closed letter can open it
  const carried = new Set(letters.filter(({ isOpen }) => isOpen).map(({ perkara_id }) => perkara_id))
  await markSeen(
    act,
    printed.filter(({ perkara_id }) => carried.has(perkara_id)),
  )
  return new Map(printed.map(({ tiket, pin }) => [tiket, pin]))
}

/** The proposals from a file that one letter is the first to tell of get one key, as on a receipt from the counter. */
export async function shareKey(act: Act, letter: Letter): Promise<Letter> {
  const fresh = letter.notices.filter(
    (one) =>
      one.isFromFile &&
      one.isOpen &&
      !one.isDead &&
      !one.isJoined &&
      one.tiket !== null &&
      one.pin_bi === null,
  )
  const [key] = fresh
  if (!key || fresh.every(({ tiket }) => tiket === key.tiket)) return letter
  await joinTickets(act, fresh)
  return {
    ...letter,
    notices: letter.notices.map((one) => (fresh.includes(one) ? { ...one, tiket: key.tiket } : one)),
  }
}

/** Who was proposed in a file gets the PIN with the first letter; printed again, it is the same, until the person changes it. */
async function givePins(act: Act, letters: readonly Surat[]): Promise<Receipt[]> {
  const byCase = new Map(
    letters.flatMap(({ perkara_id, kiriman_id, isFromFile, ...one }) =>
      isFromFile && perkara_id !== null && kiriman_id !== null
        ? [[perkara_id, { ...one, perkara_id, kiriman_id, sebagai: 'pembuat' as const }] as const]
        : [],
    ),
  )
  const given: Receipt[] = []
  for (const first of await handTiket(act, [...byCase.values()])) {
    const { perkara_id, tiket, pin } = first
    const one = byCase.get(perkara_id)
    // a case under the family's key needs no PIN of its own
    if (!one || pin === null || one.tiket !== tiket) continue
    if (one.pin_bi === null) await issuePin(act, usulan, one, { tiket, pin })
    if (one.pin_bi === null || pinIndex(act.keystore, tiket, pin).equals(one.pin_bi)) given.push(first)
  }
  return given
}

function hasOnlyGrants({ notices }: Letter): boolean {
  return notices.every(({ kode }) => kode === 'anggaran.masuk' || !kode.startsWith('anggaran.'))
}
