import type { Ponsel } from '../../../fieldwork/kiriman/protocol.ts'
import { createId } from './draft.ts'
import { eraseExpired, listUnsent, type Shelf, Store } from './store.ts'
import { decode, encode, fromBase64, importKey, unwrapKey, type Wrapped, wrapKey } from './vault.ts'

/** An officer who uses this phone. Without their PIN nothing more is known of their work than `unsent`, a count. */
export interface Owner {
  ponsel_id: string
  nama: string
  wrapped: Wrapped
  unsent: number
}

/** This browser's id, by which the server finds an officer's key again. */
export async function getDeviceId(shelf: Shelf): Promise<string> {
  const kept = await shelf.read('perangkat')
  if (kept) return decode(kept)
  const id = createId()
  await shelf.write([['perangkat', encode(id)]])
  return id
}

/** Also erases their expired lists, so that happens without a PIN. */
export async function listOwners(shelf: Shelf, now: Date): Promise<Owner[]> {
  const owners: Owner[] = []
  for (const name of await shelf.names('kunci/')) {
    const kept = await shelf.read(name)
    if (!kept) continue
    const owner: Omit<Owner, 'unsent'> = JSON.parse(decode(kept))
    await eraseExpired(shelf, owner.ponsel_id, now)
    owners.push({ ...owner, unsent: (await listUnsent(shelf, owner.ponsel_id)).length })
  }
  return owners
}

/** The first PIN, or one instead of a forgotten one: the key stays the same, so all work opens. */
export async function setPin(shelf: Shelf, { ponsel_id, nama, kunci }: Ponsel, pin: string): Promise<Store> {
  const raw = fromBase64(kunci)
  const kept = encode(JSON.stringify({ ponsel_id, nama, wrapped: await wrapKey(raw, pin) }))
  // a full phone that has work must open even when it can't keep the new PIN
  await shelf.write([[`kunci/${ponsel_id}`, kept]]).catch(async (error: unknown) => {
    if (!(await shelf.read(`kunci/${ponsel_id}`))) throw error
  })
  return new Store(shelf, ponsel_id, await importKey(raw))
}

/** Null for a wrong PIN. */
export async function unlock(
  shelf: Shelf,
  { ponsel_id, wrapped }: Owner,
  pin: string,
): Promise<Store | null> {
  const key = await unwrapKey(wrapped, pin)
  return key && new Store(shelf, ponsel_id, key)
}
