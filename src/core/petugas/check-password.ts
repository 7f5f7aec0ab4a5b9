import { sql } from 'kysely'
import type { ActDeps } from '../../platform/audit/act.ts'
import { runTx } from '../../platform/db/transaction.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { findStep, isStepAhead } from '../../platform/lib/codes/totp.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { isSandi } from './sandi.ts'
import type { Undangan } from './undangan-store.ts'

/** The session before sign-in: it can see no region and has no identity. */
export const NOBODY = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' } as const

/** What an officer types to sign in without a passkey. `angka`: the code of their app. */
export interface Typed {
  nama_masuk: string
  sandi: string
  angka: string
}

/** The secret of an invited officer's authenticator app. It is derived, so it is stored nowhere. */
export function appSecret(keystore: Keystore, { kode_hash }: Pick<Undangan, 'kode_hash'>): Buffer {
  return keystore.sharedKey('totp', kode_hash.toString('hex')).export().subarray(0, 20)
}

/** Returns the id of the key, and uses the code up. Problem petugas.sandi_salah. */
export async function checkPassword(
  { db, keystore }: ActDeps,
  { nama_masuk, sandi, angka }: Typed,
): Promise<Buffer> {
  const { known, now } = await runTx(db, NOBODY, async (tx, at) => {
    const { rows } = await sql<{ kunci_id: Buffer; kode_hash: Buffer; sandi: string; langkah_kode: string }>`
      select kunci_id, kode_hash, sandi, langkah_kode from petugas_kunci
      where nama_masuk = ${nama_masuk.toLowerCase()} and dicabut is null`.execute(tx)
    return { known: rows[0], now: at }
  })
  const isRight = await isSandi(keystore, sandi, known?.sandi ?? null)
  const last = Number(known?.langkah_kode)
  const step = known && findStep(appSecret(keystore, known), angka, now, isStepAhead(last, now) ? 0 : last)
  if (!isRight || !step) throw new Problem('petugas.sandi_salah')
  await runTx(db, NOBODY, async (tx) => {
    const { numAffectedRows } = await sql`update petugas_kunci set langkah_kode = ${step}
      where kunci_id = ${known.kunci_id} and (langkah_kode < ${step} or langkah_kode = ${last})`.execute(tx)
    if (numAffectedRows !== 1n) throw new Problem('petugas.sandi_salah')
  })
  return known.kunci_id
}
