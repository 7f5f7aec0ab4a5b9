import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { askSignature, readPasskeyBody, readSignature } from '../../platform/keys/passkey.ts'
import { takeRandom } from '../../platform/keys/random.ts'
import { canonicalJson } from '../../platform/lib/codes/jcs.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { findOwnSignInName, findPasskey, hasKunci, listPasskeys } from './kunci-store.ts'
import { isReal } from '../../platform/db/installation/installation-store.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import { checkPassword } from './check-password.ts'

const RANDOM_BYTES = 16
const ASKED = /^[0-9a-f]{64}\.[0-9a-f]{32}$/

/**
 * For acts that reach far. The officer must have signed exactly this content with a passkey, whatever door they come
 * through: so a program with a token can't take them. Among invented people, officers without a key are not asked.
 * Problem petugas.perlu_tanda, with the hash to sign.
 */
export async function requireTanda(
  act: Pick<Act, 'tx' | 'actor'>,
  content: { peristiwa_id: string },
): Promise<void> {
  if (!(await mustSign(act))) return
  const { petugas_id } = act.actor
  const sidik = createHash('sha256').update(canonicalJson(content)).digest()
  const { rows } = await sql`select from tanda_kunci
    where peristiwa_id = ${content.peristiwa_id} and petugas_id = ${petugas_id} and sidik = ${sidik}`.execute(
    act.tx,
  )
  if (rows.length === 0) throw new Problem('petugas.perlu_tanda', { sidik: sidik.toString('hex') })
}

/** Does this officer sign acts that reach far? */
export async function mustSign(act: Pick<Act, 'tx' | 'actor'>): Promise<boolean> {
  const { petugas_id } = act.actor
  return petugas_id !== null && ((await isReal(act)) || (await hasKunci(act, petugas_id)))
}

/** What the page of a signature needs. */
export interface Asked {
  /** The WebAuthn options, for the script. */
  pilihan: string
  /** Comes back with the signature: the hash, and the random bytes that were signed with it. */
  isi_tanda: string
  hasPasskey: boolean
  /** A village's laptop may have no passkey, so there a password with a fresh code signs. */
  takesPassword: boolean
}

/** Prepares a signature over this hash. */
export async function askTanda(deps: ActDeps, actor: Actor, sidik: string): Promise<Asked> {
  const { db, asal } = deps
  if (!asal) throw new Error('passkeys need the site’s address')
  const acak = takeRandom(RANDOM_BYTES)
  const isi_tanda = `${sidik}.${acak.toString('hex')}`
  const challenge = createHash('sha256').update(Buffer.from(sidik, 'hex')).update(acak).digest()
  const { kredensial, nama_masuk } = await runAct(deps, actor, async (act) => ({
    kredensial: await listPasskeys(act),
    nama_masuk: await findSigningName(act),
  }))
  const options = await askSignature(db, asal, isi_tanda, { challenge, kredensial })
  const ways = { hasPasskey: kredensial.length > 0, takesPassword: nama_masuk !== null }
  return { isi_tanda, pilihan: JSON.stringify(options), ...ways }
}

async function findSigningName(act: Act): Promise<string | null> {
  return isVillageRegister(act) ? findOwnSignInName(act) : null
}

/**
 * Keeps an officer's signature for an act that they send with it. A page that is loaded again sends the same one. Problem
 * petugas.kunci_salah: another person's passkey, or another content.
 */
export async function recordTanda(
  deps: ActDeps,
  actor: Actor,
  { peristiwa_id, isi_tanda, tanda }: { peristiwa_id: string; isi_tanda: string; tanda: string },
): Promise<void> {
  const signed = readPasskeyBody(parse(tanda))
  if (!signed || !deps.asal) throw new Problem('petugas.kunci_salah')
  const { asal, db } = deps
  if (await runAct(deps, actor, (act) => isRecorded(act, peristiwa_id, isi_tanda))) return
  const kunci_id = Buffer.from(signed.id, 'base64url')
  const known = await runAct(deps, actor, ({ tx }) => findPasskey(tx, kunci_id))
  if (known?.petugas_id !== actor.petugas_id) throw new Problem('petugas.kunci_salah')
  if ((await readSignature(db, asal, signed, known, isi_tanda)) === null)
    throw new Problem('petugas.kunci_salah')
  await insertTanda(deps, actor, { peristiwa_id, isi_tanda, kunci_id, proof: signed.response })
}

/** `recordTanda` by password and code, in a village's own register. Problem petugas.sandi_salah. */
export async function recordTandaByPassword(
  deps: ActDeps,
  actor: Actor,
  { peristiwa_id, isi_tanda, ...typed }: Record<'peristiwa_id' | 'isi_tanda' | 'sandi' | 'angka', string>,
): Promise<void> {
  const nama_masuk = await runAct(deps, actor, findSigningName)
  if (nama_masuk === null || !ASKED.test(isi_tanda)) throw new Problem('petugas.sandi_salah')
  if (await runAct(deps, actor, (act) => isRecorded(act, peristiwa_id, isi_tanda))) return
  const kunci_id = await checkPassword(deps, { nama_masuk, ...typed })
  await insertTanda(deps, actor, { peristiwa_id, isi_tanda, kunci_id, proof: { cara: 'sandi' } })
}

async function insertTanda(
  deps: ActDeps,
  actor: Actor,
  signature: { peristiwa_id: string; isi_tanda: string; kunci_id: Buffer; proof: object },
): Promise<void> {
  const { peristiwa_id, isi_tanda, kunci_id, proof } = signature
  const [sidik = '', acak = ''] = isi_tanda.split('.')
  await runAct(deps, actor, ({ tx, now }) =>
    sql`insert into tanda_kunci (tanda_id, peristiwa_id, petugas_id, kunci_id, sidik, acak, tanda)
      values (${uuid7(now)}, ${peristiwa_id}, ${actor.petugas_id}, ${kunci_id}, ${Buffer.from(sidik, 'hex')},
        ${Buffer.from(acak, 'hex')}, ${JSON.stringify(proof)})`.execute(tx),
  )
}

async function isRecorded({ tx, actor }: Act, peristiwa_id: string, isi_tanda: string): Promise<boolean> {
  const { rows } = await sql`select from tanda_kunci
    where peristiwa_id = ${peristiwa_id} and petugas_id = ${actor.petugas_id}
      and encode(sidik, 'hex') || '.' || encode(acak, 'hex') = ${isi_tanda}`.execute(tx)
  return rows.length > 0
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null // not sent by our script
  }
}
