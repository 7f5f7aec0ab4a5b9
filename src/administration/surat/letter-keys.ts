import { KABAR_RULES, LETTER_ONLY } from '../../core/kabar/kabar-rules.ts'
import { letterTicketId } from '../../core/perkara/citizen/outsider-tickets.ts'
import {
  handTiket,
  issuePin,
  joinTickets,
  markSeen,
  pinIndex,
  type Receipt,
} from '../../core/perkara/citizen/tiket.ts'
import { usulan } from '../../intake/usulan/public.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { Letter } from './arrange-letters.ts'
import type { Surat } from './surat.ts'

// The tickets and PINs that letters hand out.

/** Gives whoever has no receipt for her proposal a ticket. Those of one letter get one key, as on a receipt from the counter. */
export async function giveLetterKeys(act: Act, addressed: Letter): Promise<Letter> {
  const notices = await giveOwnTickets(act, addressed.notices)
  const fresh = notices.filter(
    (one) =>
      one.lacksReceipt &&
      one.isOpen &&
      !one.isDead &&
      !one.isJoined &&
      one.tiket !== null &&
      one.pin_bi === null,
  )
  const [key] = fresh
  if (!key || fresh.every(({ tiket }) => tiket === key.tiket)) return { ...addressed, notices }
  await joinTickets(act, fresh)
  return {
    ...addressed,
    notices: notices.map((one) => (fresh.includes(one) ? { ...one, tiket: key.tiket } : one)),
  }
}

/**
 * The outsider's ticket shows no result, so the person gets a second one. It comes with a decision: until the visit, only he
 * has vouched for the address.
 */
async function giveOwnTickets(act: Act, notices: readonly Surat[]): Promise<Surat[]> {
  const given: Surat[] = []
  for (const one of notices) {
    const { keyed_id, kode_kabkota } = one
    const isDue = one.isFromOutsider && !one.isDead && KABAR_RULES[one.kode].kind === 'decision'
    if (!isDue || one.kiriman_id !== null || keyed_id === null) {
      given.push(one)
      continue
    }
    const own = { kiriman_id: letterTicketId(keyed_id), sebagai: 'pembuat' } as const
    const [receipt] = await handTiket(act, [
      { ...own, perkara_id: keyed_id, kode_kabkota, pengusul: 'diri', pin: null },
    ])
    given.push({ ...one, ...own, tiket: receipt?.tiket ?? null })
  }
  return given
}

/**
 * By ticket, the first PINs that the person may never have seen, so that she can act at home. Printed again, a PIN is the
 * same. Null for one that was changed since.
 */
export async function findPins(
  act: Act,
  letters: readonly Letter[],
  isByOffice: boolean,
): Promise<ReadonlyMap<string, string | null>> {
  const notices = letters.flatMap((letter) =>
    letter.notices.filter((one) => !one.isDead && handsPin(one, letter) && (isByOffice || !opensReason(one))),
  )
  const byCase = new Map(
    notices.flatMap(({ keyed_id: perkara_id, kiriman_id, sebagai, ...one }) =>
      perkara_id && kiriman_id && sebagai
        ? [[perkara_id, { ...one, perkara_id, kiriman_id, sebagai }] as const]
        : [],
    ),
  )
  const printed: Receipt[] = []
  for (const first of await handTiket(act, [...byCase.values()])) {
    const { perkara_id, tiket, pin } = first
    const one = byCase.get(perkara_id)
    // a case under the family's key needs no PIN of its own
    if (!one || pin === null || one.tiket !== tiket) continue
    if (one.pin_bi !== null)
      printed.push(pinIndex(act.keystore, tiket, pin).equals(one.pin_bi) ? first : { ...first, pin: null })
    else if (one.lacksReceipt) printed.push(await issuePin(act, usulan, one, { tiket, pin }))
  }
  // whoever carries a closed letter can open it
  const carried = notices.filter(({ isOpen, isCarriedByOffice }) => isOpen && !isCarriedByOffice)
  await markSeen(
    act,
    printed.filter(({ perkara_id }) => carried.some(({ keyed_id }) => keyed_id === perkara_id)),
  )
  return new Map(printed.map(({ tiket, pin }) => [tiket, pin]))
}

function handsPin(notice: Surat, { isForFamily }: Letter): boolean {
  const { kode, lacksReceipt, isFromVillage, isOpen, isJoined } = notice
  if (lacksReceipt || LETTER_ONLY.includes(kode) || kode.startsWith('sanggahan.')) return true
  // a member who came to the counter alone keeps her PIN from the household
  return isFromVillage && isOpen && (isJoined || !isForFamily)
}

/** The PIN of aid that has stopped would show the village why. */
function opensReason({ kode, isOpen }: Surat): boolean {
  const { only, kind, closed } = KABAR_RULES[kode]
  return isOpen && only === 'letter' && kind === 'decision' && closed !== undefined
}
