import type { AuthenticationResponseJSON, RegistrationResponseJSON } from '@simplewebauthn/server'
import { sql } from 'kysely'
import type { Database } from '../db/pool.ts'
import { runTx } from '../db/transaction.ts'

/** The WebAuthn origin and relying party id. */
export interface PasskeyOrigin {
  /** https://setara.example.go.id, without a slash at the end. */
  origin: string
  /** setara.example.go.id; never an IP address. */
  rpID: string
}

/** A passkey as it is stored. */
export interface Passkey {
  kredensial: Buffer
  kunci_publik: Buffer
  penghitung: number
}

export type Signed = AuthenticationResponseJSON
/** What the script of the passkey pages sends: a new passkey, or a signature. */
export type PasskeyBody = RegistrationResponseJSON & Signed

/** The session before sign-in: it can see no region and has no identity. */
const NOBODY = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' } as const
const ES256 = -7
const RS256 = -257
/** For the challenge and for the browser's dialog alike. WebAuthn recommends five minutes. */
const VALID_S = 300

/**
 * WebAuthn options to create a passkey. `untuk` is stored with the challenge and comes back from `readNewPasskey`: it
 * says for whom the key is.
 */
export async function askNewPasskey(
  db: Database,
  { rpID }: PasskeyOrigin,
  { id, nama, untuk }: { id: Buffer; nama: string; untuk: string },
) {
  const { generateRegistrationOptions } = await import('@simplewebauthn/server')
  const options = await generateRegistrationOptions({
    ...{ rpName: 'Setara', rpID, userName: nama, userDisplayName: nama, userID: new Uint8Array(id) },
    timeout: VALID_S * 1000,
    attestationType: 'none',
    authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
    supportedAlgorithmIDs: [ES256, RS256],
  })
  await keepChallenge(db, options.challenge, untuk)
  return options
}

/** The new passkey with the `untuk` of its challenge; null when anything about it is wrong. */
export async function readNewPasskey(
  db: Database,
  { origin, rpID }: PasskeyOrigin,
  response: RegistrationResponseJSON,
): Promise<(Passkey & { untuk: string }) | null> {
  let untuk = null as string | null
  const { verifyRegistrationResponse } = await import('@simplewebauthn/server')
  const { verified, registrationInfo } = await verifyRegistrationResponse({
    ...{ response, expectedOrigin: origin, expectedRPID: rpID, supportedAlgorithmIDs: [ES256, RS256] },
    expectedChallenge: async (challenge) => (untuk = await takeChallenge(db, challenge)) !== null,
  }).catch(() => REFUSED)
  if (!verified || !registrationInfo || untuk === null) return null
  const { id, publicKey, counter } = registrationInfo.credential
  return {
    ...{ kredensial: Buffer.from(id, 'base64url'), kunci_publik: Buffer.from(publicKey) },
    ...{ penghitung: counter, untuk },
  }
}

/**
 * WebAuthn options to sign with a passkey. To sign in they name no user: the passkey identifies its owner. `signed`:
 * what must be signed instead of random bytes, and with which passkeys.
 */
export async function askSignature(
  db: Database,
  { rpID }: PasskeyOrigin,
  untuk: string,
  signed?: { challenge: Buffer; kredensial: readonly Buffer[] },
) {
  const { generateAuthenticationOptions } = await import('@simplewebauthn/server')
  const options = await generateAuthenticationOptions({
    rpID,
    userVerification: 'required',
    timeout: VALID_S * 1000,
    ...(signed && {
      challenge: new Uint8Array(signed.challenge),
      allowCredentials: signed.kredensial.map((one) => ({ id: one.toString('base64url') })),
    }),
  })
  await keepChallenge(db, options.challenge, untuk)
  return options
}

/** The passkey's new counter when it signed a challenge with this `untuk`; otherwise null. */
export async function readSignature(
  db: Database,
  { origin, rpID }: PasskeyOrigin,
  response: Signed,
  { kunci_publik, penghitung }: { kunci_publik: Buffer; penghitung: number | string },
  untuk: string,
): Promise<number | null> {
  const { verifyAuthenticationResponse } = await import('@simplewebauthn/server')
  const { verified, authenticationInfo } = await verifyAuthenticationResponse({
    ...{ response, expectedOrigin: origin, expectedRPID: rpID },
    expectedChallenge: async (challenge) => (await takeChallenge(db, challenge)) === untuk,
    credential: { id: response.id, publicKey: new Uint8Array(kunci_publik), counter: Number(penghitung) },
  }).catch(() => REFUSED)
  return verified && authenticationInfo ? authenticationInfo.newCounter : null
}

/** The library throws for most faults; the caller needs to know only that there was one. */
const REFUSED = { verified: false, registrationInfo: undefined, authenticationInfo: undefined } as const

/** The JSON of the script, whose content the verification checks. Null for a form that was sent without the script. */
export function readPasskeyBody(body: unknown): PasskeyBody | null {
  const isSigned =
    typeof body === 'object' &&
    body !== null &&
    'id' in body &&
    typeof body.id === 'string' &&
    'response' in body &&
    typeof body.response === 'object'
  return isSigned ? (body as PasskeyBody) : null
}

/** Passkeys don't work for an IP address, so who came to 127.0.0.1 must go to localhost. */
export function addressForPasskeys(
  { hostname, url }: { hostname: string; url: string },
  { origin, rpID }: PasskeyOrigin,
): string | null {
  return hostname === '127.0.0.1' && rpID === 'localhost' ? `${origin}${url}` : null
}

function keepChallenge(db: Database, tantangan: string, untuk: string): Promise<void> {
  return runTx(db, NOBODY, async (tx) => {
    await sql`delete from tantangan where kedaluwarsa < jam()`.execute(tx)
    await sql`insert into tantangan (tantangan, untuk, kedaluwarsa)
      values (${tantangan}, ${untuk}, jam() + make_interval(secs => ${VALID_S}))`.execute(tx)
  })
}

/** Uses up a challenge in its own transaction, so that it is also used up when the signature is wrong. */
function takeChallenge(db: Database, tantangan: string): Promise<string | null> {
  return runTx(db, NOBODY, async (tx, now) => {
    const { rows } = await sql<{ untuk: string; masih: boolean }>`
      delete from tantangan where tantangan = ${tantangan} returning untuk, kedaluwarsa > ${now} as masih`.execute(
      tx,
    )
    return rows[0]?.masih ? rows[0].untuk : null
  })
}
