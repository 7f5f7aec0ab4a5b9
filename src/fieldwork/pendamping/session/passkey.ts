import type { ActDeps } from '../../../platform/audit/act.ts'
import { runTx } from '../../../platform/db/transaction.ts'
import { readKode } from '../../../platform/keys/one-time-code.ts'
import {
  askNewPasskey,
  askSignature,
  type PasskeyBody,
  type PasskeyOrigin,
  readNewPasskey,
  readSignature,
} from '../../../platform/keys/passkey.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidBytes } from '../../../platform/lib/uuid.ts'
import { findCodeOwner, findCredential, insertCredential, setCounter } from './passkey-store.ts'
import { createSesi } from './session-store.ts'

/** The session before sign-in: it can see no region and has no identity. */
const NOBODY = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' } as const
const SIGN_IN = 'pendamping.masuk'

/** WebAuthn options to create a passkey for the owner of this code. Problem pendamping.kode_salah. */
export async function startDaftar({ db }: ActDeps, asal: PasskeyOrigin, typed: string) {
  const kode_hash = readKode(typed)
  const pemilik = kode_hash && (await runTx(db, NOBODY, (tx) => findCodeOwner(tx, kode_hash)))
  if (!kode_hash || !pemilik) throw new Problem('pendamping.kode_salah')
  const { pendamping_id, nama } = pemilik
  return askNewPasskey(db, asal, { id: uuidBytes(pendamping_id), nama, untuk: kode_hash.toString('hex') })
}

/** Stores the new passkey and marks the code as used. Problem pendamping.kode_salah. */
export async function finishDaftar({ db }: ActDeps, asal: PasskeyOrigin, response: PasskeyBody) {
  const made = await readNewPasskey(db, asal, response)
  if (!made) throw new Problem('pendamping.kode_salah')
  const { untuk, ...passkey } = made
  const kode_hash = Buffer.from(untuk, 'hex')
  await runTx(db, NOBODY, async (tx) => {
    const pemilik = await findCodeOwner(tx, kode_hash)
    if (!pemilik) throw new Problem('pendamping.kode_salah')
    const { pendamping_id, kode_kedaluwarsa } = pemilik
    await insertCredential(tx, { ...passkey, kode_hash, pendamping_id, kode_kedaluwarsa })
  })
}

/** WebAuthn options for signing in. They name no user: the passkey identifies the companion. */
export function startSignIn({ db }: ActDeps, asal: PasskeyOrigin) {
  return askSignature(db, asal, SIGN_IN)
}

/**
 * Creates a session after a valid signature and returns its token. Every failure gives the same Problem:
 * pendamping.kunci_salah.
 */
export async function finishSignIn({ db }: ActDeps, asal: PasskeyOrigin, response: PasskeyBody) {
  const kredensial = Buffer.from(response.id, 'base64url')
  const known = await runTx(db, NOBODY, (tx) => findCredential(tx, kredensial))
  const penghitung = known && (await readSignature(db, asal, response, known, SIGN_IN))
  if (known === null || penghitung === null) throw new Problem('pendamping.kunci_salah')
  return runTx(db, NOBODY, async (tx) => {
    await setCounter(tx, kredensial, penghitung)
    return createSesi(tx, known.pendamping_id)
  })
}
