import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { jenisOf } from '../../../platform/audit/entry.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { takeRandom } from '../../../platform/keys/random.ts'
import { createTiket, isFormerTiket } from '../../../platform/lib/codes/crockford.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Case } from '../act.ts'
import type { PerkaraRow } from '../perkara-store.ts'
import type { Kind } from '../steps.ts'
import { subjectOf } from '../write-steps.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'

/** The holder's relation to the case. */
export type HolderKind = 'pembuat' | 'subjek' | 'pendamping'
/** Whom the proposer proposes: themselves, a member of their own family, or somebody else. */
export const PENGUSUL = ['diri', 'keluarga', 'lain'] as const
export type Pengusul = (typeof PENGUSUL)[number]

/** How a PIN reached its holder: from the social office or their own form, by a telephone, or through the village's hands. */
export type Route = 'langsung' | 'telepon' | 'desa'

export interface NewTiket {
  perkara_id: string
  /** Id of the form or step that the ticket is for. Calling again with the same id returns the same ticket. */
  kiriman_id: string
  sebagai: HolderKind
  pengusul?: Pengusul | null
  kode_kabkota: string
  /** Chosen by the holder. `null`: no PIN is issued now, and the ticket can't be used until it has one. */
  pin?: string | null
  /** The ticket on a slip. If it is taken, another is drawn. */
  wanted?: string
}

/** What the holder receives. */
export interface Receipt {
  perkara_id: string
  tiket: string
  /** Null when no PIN was issued. */
  pin: string | null
}

/** The `hands` of an act that gives out a ticket. */
export const TiketAndPin = Type.Object({
  tiket: Type.String(),
  pin: Type.Union([Type.String(), Type.Null()]),
})

/** The `hand` of an act that gives one ticket for each of its cases to this holder. */
export function handTiketAs(sebagai: HolderKind): (act: Act, cases: readonly Case[]) => Promise<Receipt[]> {
  return (act, cases) =>
    handTiket(
      act,
      cases.map(({ perkara: { perkara_id, kode_kabkota }, input }) => {
        return { perkara_id, kode_kabkota, kiriman_id: input.peristiwa_id, sebagai }
      }),
    )
}

/**
 * Creates tickets for these cases and returns them in the same order. Tickets are random; if one exists already,
 * another is drawn. PINs are derived from `kiriman_id`, so that a retry prints the same one.
 */
export async function handTiket(act: Act, list: readonly NewTiket[]): Promise<Receipt[]> {
  const known = new Map<string, string>()
  const receiptOf = (one: NewTiket): Receipt => ({
    perkara_id: one.perkara_id,
    tiket: known.get(keyOf(one)) ?? '',
    pin: pinOf(act.keystore, one),
  })
  for (let missing = list; missing.length > 0; missing = missing.filter((one) => !known.has(keyOf(one)))) {
    const rows = missing.map((one) => {
      const tiket = (missing === list ? one.wanted : undefined) ?? createTiket(one.kode_kabkota)
      const pin = pinOf(act.keystore, one)
      return {
        ...{ tiket, perkara_id: one.perkara_id, kiriman_id: one.kiriman_id, sebagai: one.sebagai },
        ...{ pengusul: one.pengusul ?? null, kode_kabkota: one.kode_kabkota },
        pin_bi: pin === null ? null : pinIndex(act.keystore, tiket, pin),
        pin_sendiri: act.actor.peran === one.sebagai,
        lewat: pin === null ? 'langsung' : routeOf(act),
      }
    })
    // Usually all tickets are new. For a case that already has one, look it up.
    const written = await insertRows(act.tx, 'tiket', rows, sql`do nothing`)
    if (written === rows.length) for (const row of rows) known.set(keyOf(row), row.tiket)
    else {
      for (const [key, tiket] of await findTiket(act, missing)) known.set(key, tiket)
      if (routeOf(act) === 'desa') await markSeen(act, missing.map(receiptOf))
    }
  }
  return list.map(receiptOf)
}

function routeOf({ actor }: Act): Route {
  return NEIGHBOURS.includes(actor.peran) ? 'desa' : 'langsung'
}

/** These PINs pass through the village's hands. A ticket whose PIN was changed since is not affected. */
export async function markSeen({ tx, keystore }: Act, list: readonly Receipt[]): Promise<void> {
  const seen = list.flatMap(({ tiket, pin }) => (pin === null ? [] : [pinIndex(keystore, tiket, pin)]))
  if (seen.length === 0) return
  await sql`update tiket set lewat = 'desa'
    where tiket = any (${list.map(({ tiket }) => tiket)}::text[]) and pin_bi = any (${seen}::bytea[])
      and ${inRegency(tx)}`.execute(tx)
}

export async function recordRoute({ tx }: Act, tiket: string, route: Route): Promise<void> {
  await sql`update tiket set lewat = ${route} where tiket = ${tiket} and ${inRegency(tx)}`.execute(tx)
}

/** Makes the first ticket of a family's receipt the key to all its cases. The others keep working. */
export async function joinTickets({ tx }: Act, receipt: readonly { tiket: string | null }[]): Promise<void> {
  const all = receipt.flatMap(({ tiket }) => tiket ?? [])
  if (all.length < 2) return
  await sql`update tiket set kunci = ${all[0]}
    where tiket = any (${all}::text[]) and kunci is null and ${inRegency(tx)}`.execute(tx)
}

function keyOf({ kiriman_id, sebagai }: Pick<NewTiket, 'kiriman_id' | 'sebagai'>): string {
  return `${kiriman_id} ${sebagai}`
}

async function findTiket(act: Act, list: readonly NewTiket[]): Promise<Map<string, string>> {
  const { rows } = await sql<{ kiriman_id: string; sebagai: HolderKind; tiket: string }>`
    select kiriman_id, sebagai, tiket from tiket
    where kiriman_id = any (${list.map((one) => one.kiriman_id)}::uuid[]) and ${inRegency(act.tx)}`.execute(
    act.tx,
  )
  return new Map(rows.map((row) => [keyOf(row), row.tiket]))
}

function pinOf(keystore: Keystore, one: NewTiket): string | null {
  return one.pin === undefined ? findFirstPin(keystore, one) : one.pin
}

/** The PIN with which a ticket is made, unless its holder chose one. It can't be calculated without the keystore. */
export function findFirstPin(
  keystore: Keystore,
  { kiriman_id, sebagai }: Pick<NewTiket, 'kiriman_id' | 'sebagai'>,
): string {
  return drawPin((round) => keystore.blindIndex('pin', `${kiriman_id}/${sebagai}/${round}`))
}

/** Derives six digits from these bytes, but none that is easy to guess. */
export function drawPin(bytesOf: (round: number) => Buffer): string {
  for (let round = 0; ; round++) {
    const drawn = String(bytesOf(round).readUInt32BE(0) % 1_000_000).padStart(6, '0')
    if (isPin(drawn)) return drawn
  }
}

/**
 * Issues a new PIN: at the counter, or chosen by a holder who has the old one. The old PIN stops working. Without
 * `tiket`, it is for the ticket of the person who created the case. Problems: perkara.tidak_ada; masukan.tidak_sah
 * when a chosen PIN does not have six digits, or is easy to guess.
 */
export async function issuePin(
  act: Act,
  kind: Pick<Kind, 'jenis' | 'subject'>,
  perkara: Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'kode_kabkota'>,
  chosen: { tiket?: string; pin?: string } = {},
): Promise<Receipt & { pin: string }> {
  const { perkara_id, kode_kabkota } = perkara
  const pin = chosen.pin ?? drawPin(() => takeRandom(4))
  if (!isPin(pin)) throw new Problem('masukan.tidak_sah', { isian: 'pin' })
  const { rows } = await sql<{ tiket: string }>`
    select tiket from tiket where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}
      and case when ${chosen.tiket ?? ''} = '' then sebagai = 'pembuat' else tiket = ${chosen.tiket ?? ''} end
    order by created_at limit 1`.execute(act.tx)
  const tiket = rows[0]?.tiket
  if (tiket === undefined) throw new Problem('perkara.tidak_ada')
  const isHolder = ['pembuat', 'subjek'].includes(act.actor.peran)
  await sql`update tiket set pin_bi = ${pinIndex(act.keystore, tiket, pin)}, pin_sendiri = ${isHolder}
    where tiket = ${tiket} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  // a PIN that the holder chooses changes no route: whoever saw the old one could have chosen it
  if (!isHolder && act.actor.petugas_id !== null) await recordRoute(act, tiket, routeOf(act))
  const jenis = jenisOf(kind.jenis, 'issuePin')
  await recordAudit(act, { jenis, kode_kabkota, subject_id: subjectOf(kind, perkara), perkara_id, isi: {} })
  return { perkara_id, tiket, pin }
}

/** Ends the PINs that the makers of these cases hold. One that an officer has issued since stays. */
export async function endMakersPins(
  { tx }: Act,
  kode_kabkota: string,
  perkaraIds: readonly string[],
): Promise<void> {
  await sql`update tiket set pin_bi = null
    where perkara_id = any (${perkaraIds}::uuid[]) and kode_kabkota = ${kode_kabkota} and sebagai = 'pembuat'
      and pin_sendiri is not false`.execute(tx)
}

/** Six digits that are not easy to guess: no row like 123456 or 987654, and nothing repeated like 222222 or 121212. */
export function isPin(text: string): boolean {
  const isRow = ['01234567890', '09876543210'].some((row) => row.includes(text))
  return /^\d{6}$/.test(text) && !isRow && !/^(\d{1,3})\1+$/.test(text)
}

/** The keyed hash that is stored instead of a PIN. */
export function pinIndex(keystore: Keystore, tiket: string, pin: string): Buffer {
  const former = isFormerTiket(tiket) ? keystore.formerPinIndex(`${tiket}/${pin}`) : null
  return former ? wrapFormerPin(keystore, tiket, former) : keystore.blindIndex('pin', `${tiket}/${pin}`)
}

/** Of the PIN of a ticket from version 0.1.0 only its hash was known. It is hashed again, so that the old keys alone check no PIN. */
export function wrapFormerPin(keystore: Keystore, tiket: string, former: Buffer): Buffer {
  return keystore.blindIndex('pin', `${tiket}/${former.toString('hex')}`)
}

export async function markPinUnseen(
  { tx }: Pick<Act, 'tx'>,
  tiket: string,
  kode_kabkota: string,
  lewat: string | null,
): Promise<void> {
  await sql`update tiket set pin_sendiri = true, lewat = ${lewat} where tiket = ${tiket} and kode_kabkota = ${kode_kabkota}`.execute(
    tx,
  )
}
