import type { ActDeps } from '../../platform/audit/act.ts'
import type { Database } from '../../platform/db/pool.ts'
import { runTx, type Tx } from '../../platform/db/transaction.ts'
import { readKode } from '../../platform/keys/one-time-code.ts'
import {
  askNewPasskey,
  askSignature,
  type PasskeyBody,
  type PasskeyOrigin,
  readNewPasskey,
  readSignature,
} from '../../platform/keys/passkey.ts'
import { takeRandom } from '../../platform/keys/random.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findStep } from '../../platform/lib/codes/totp.ts'
import { appSecret, checkPassword, NOBODY, type Typed } from './check-password.ts'
import { findPasskey, insertKunci, replacePassword, setPenghitung } from './kunci-store.ts'
import { hashSandi, isGoodSandi } from './sandi.ts'
import { type Begun, type Device, openSession } from './session-store.ts'
import { findUndangan, type Undangan } from './undangan-store.ts'

export { appSecret, NOBODY, type Typed } from './check-password.ts'

const SIGN_IN = 'petugas.masuk'
/** The id of a key that is no passkey. */
export const KEY_ID_BYTES = 32

/** The invitation of a link. Problem petugas.undangan_salah: unknown, used, replaced or too old. */
export async function getUndangan(db: Database, kode: string): Promise<Undangan & { nama: string }> {
  const kode_hash = readKode(kode)
  const found = kode_hash && (await runTx(db, NOBODY, (tx) => findUndangan(tx, kode_hash)))
  if (!found) throw new Problem('petugas.undangan_salah')
  return found
}

/** WebAuthn options to create the passkey of an invited officer. Problem petugas.undangan_salah. */
export async function startPasskey({ db }: ActDeps, asal: PasskeyOrigin, kode: string) {
  const { kode_hash, nama } = await getUndangan(db, kode)
  // Each passkey has its own id, so that a new one does not replace another on the same device.
  return askNewPasskey(db, asal, { id: kode_hash, nama, untuk: kode_hash.toString('hex') })
}

/** Stores the passkey and signs the officer in. Problem petugas.undangan_salah. */
export async function finishPasskey(
  { db }: ActDeps,
  asal: PasskeyOrigin,
  response: PasskeyBody,
  device: Device,
): Promise<Begun> {
  const made = await readNewPasskey(db, asal, response)
  if (!made) throw new Problem('petugas.undangan_salah')
  const { untuk, ...passkey } = made
  await useUndangan(db, { kode_hash: Buffer.from(untuk, 'hex') }, (tx, undangan) =>
    insertKunci(tx, undangan, device.perangkat, passkey),
  )
  return begin(db, passkey.kredensial, device)
}

/** WebAuthn options for signing in. */
export function startSignIn({ db }: ActDeps, asal: PasskeyOrigin) {
  return askSignature(db, asal, SIGN_IN)
}

/** Signs in with a passkey. Every failure gives the same Problem: petugas.kunci_salah. */
export async function finishSignIn(
  { db }: ActDeps,
  asal: PasskeyOrigin,
  response: PasskeyBody,
  device: Device,
): Promise<Begun> {
  const kunci_id = Buffer.from(response.id, 'base64url')
  const known = await runTx(db, NOBODY, (tx) => findPasskey(tx, kunci_id))
  const penghitung = known && (await readSignature(db, asal, response, known, SIGN_IN))
  if (penghitung === null) throw new Problem('petugas.kunci_salah')
  await runTx(db, NOBODY, (tx) => setPenghitung(tx, kunci_id, penghitung))
  return begin(db, kunci_id, device)
}

/**
 * Sets a password for an invited officer and signs them in. Problems: petugas.undangan_salah, petugas.sandi_lemah,
 * petugas.angka_salah, petugas.nama_dipakai.
 */
export async function setPassword(
  { db, keystore }: ActDeps,
  kode: string,
  { nama_masuk, sandi, angka }: Typed,
  device: Device,
): Promise<Begun> {
  const { kode_hash, nama, petugas_id } = await getUndangan(db, kode)
  if (!isGoodSandi(sandi, [nama, nama_masuk])) throw new Problem('petugas.sandi_lemah', { isian: 'sandi' })
  const hash = await hashSandi(keystore, sandi)
  const kredensial = takeRandom(KEY_ID_BYTES)
  await useUndangan(db, { kode_hash, petugas_id }, async (tx, undangan, now) => {
    const step = findStep(appSecret(keystore, undangan), angka, now, 0)
    if (step === null) throw new Problem('petugas.angka_salah', { isian: 'angka' })
    const typed = { kredensial, nama_masuk, sandi: hash, langkah_kode: String(step) }
    await replacePassword(tx, petugas_id, nama_masuk)
    await insertKunci(tx, undangan, device.perangkat, typed)
  })
  return begin(db, kredensial, device)
}

/** Signs in with password and code. Whatever is wrong, the Problem is petugas.sandi_salah. */
export async function signInWithPassword(deps: ActDeps, typed: Typed, device: Device): Promise<Begun> {
  return begin(deps.db, await checkPassword(deps, typed), device)
}

/**
 * Uses an invitation up in one transaction with the key that is made with it. `petugas_id`: the invited officer, for work
 * that also ends another of their keys.
 */
export async function useUndangan(
  db: Database,
  { kode_hash, petugas_id = null }: { kode_hash: Buffer; petugas_id?: string | null },
  work: (tx: Tx, undangan: Undangan, now: Date) => Promise<void>,
): Promise<void> {
  await runTx(db, { ...NOBODY, petugas_id }, async (tx, now) => {
    const undangan = await findUndangan(tx, kode_hash)
    if (!undangan) throw new Problem('petugas.undangan_salah')
    await work(tx, undangan, now)
  })
}

/** Opens a session with this key. Problem petugas.kunci_salah: it was revoked in this moment. */
export async function begin(db: Database, kunci_id: Buffer, device: Device): Promise<Begun> {
  const begun = await openSession(db, { kunci_id }, device)
  if (!begun) throw new Problem('petugas.kunci_salah')
  return begun
}
