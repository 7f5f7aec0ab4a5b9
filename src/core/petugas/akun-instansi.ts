import { sql } from 'kysely'
import {
  allowInsecureRequests,
  authorizationCodeGrant,
  type AuthorizationCodeGrantChecks,
  buildAuthorizationUrl,
  calculatePKCECodeChallenge,
  ClientSecretBasic,
  ClientSecretJwt,
  ClientSecretPost,
  Configuration,
  discovery,
  enableNonRepudiationChecks,
  type IDToken,
} from 'openid-client'
import type { ActDeps } from '../../platform/audit/act.ts'
import { runTx } from '../../platform/db/transaction.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { takeRandom } from '../../platform/keys/random.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { insertKunci } from './kunci-store.ts'
import { begin, getUndangan, KEY_ID_BYTES, NOBODY, useUndangan } from './sign-in.ts'
import type { Begun, Device } from './session-store.ts'

/** The sign-in service of the officers' agency (OpenID Connect), as the operator configures it. */
export interface InstansiSettings {
  /** What officers call it: "Kemensos". */
  nama: string
  /** Its issuer. */
  penerbit: URL
  klien: string
  rahasia: string
  /** Values of `acr` that mean two factors. Without any, `amr` must show two factors (RFC 8176). */
  dua_faktor: readonly string[]
  /** Our address to which it sends officers back. */
  kembali: string
}

/** Asks the agency's service who somebody is. It is never asked what they may do: our appointments say that. */
export interface Instansi {
  nama: string
  /** Where the officer signs in. `kirim`: random text that only the officer's browser keeps. */
  ask(kirim: string): Promise<string>
  /**
   * The account that came back to this address, as a keyed hash. Problems: petugas.akun_salah, petugas.akun_satu_faktor.
   */
  read(kirim: string, address: URL): Promise<Buffer>
}

/** The path of `kembali`. */
export const BACK_PATH = '/petugas/masuk/instansi/kembali'
/** The officer signed in there for us, just now: somebody who left a shared computer is not signed in again silently. */
const FRESH_S = 300
const TIMEOUT_S = 10

export function openInstansi(keystore: Keystore, settings: InstansiSettings): Instansi {
  const { nama, dua_faktor, kembali } = settings
  let known: Promise<Clients> | undefined
  const configure = () => {
    known ??= discover(settings).catch((error: unknown) => {
      known = undefined // asked again by the next officer
      throw error
    })
    return known
  }
  // All three follow from what the browser keeps: an answer that was meant for another browser fits none of them.
  const derive = (tujuan: string, kirim: string) =>
    keystore.sharedKey(`instansi ${tujuan}`, kirim).export().toString('base64url')
  return {
    nama,
    async ask(kirim) {
      const [config] = await configure().catch(refuse)
      const address = buildAuthorizationUrl(config, {
        ...{ redirect_uri: kembali, scope: 'openid', prompt: 'login', max_age: String(FRESH_S) },
        ...{ state: derive('state', kirim), nonce: derive('nonce', kirim) },
        code_challenge: await calculatePKCECodeChallenge(derive('pkce', kirim)),
        code_challenge_method: 'S256',
        ...(dua_faktor.length > 0 && { acr_values: dua_faktor.join(' ') }),
      })
      return address.href
    },
    async read(kirim, address) {
      const tokens = await redeem(await configure().catch(refuse), address, {
        ...{ expectedState: derive('state', kirim), expectedNonce: derive('nonce', kirim) },
        ...{ pkceCodeVerifier: derive('pkce', kirim), maxAge: FRESH_S, idTokenExpected: true },
      }).catch(refuse)
      const claims = tokens.claims()
      if (!claims) throw new Problem('petugas.akun_salah')
      if (!hasTwoFactors(claims, dua_faktor)) throw new Problem('petugas.akun_satu_faktor')
      return keystore.sharedKey('akun instansi', `${claims.iss}\0${claims.sub}`).export()
    },
  }
}

/** This program at the service, once for each way to show its secret, in the order to try them. */
type Clients = readonly [Configuration, ...Configuration[]]

const METHODS = Object.entries({
  client_secret_post: ClientSecretPost,
  client_secret_basic: ClientSecretBasic,
  client_secret_jwt: ClientSecretJwt,
})

async function discover({ penerbit, klien, rahasia }: InstansiSettings): Promise<Clients> {
  // only a service on this machine may be asked without encryption (src/main/adapters/read-instansi.ts)
  const isHere = penerbit.protocol === 'http:'
  const execute = [enableNonRepudiationChecks, ...(isHere ? [allowInsecureRequests] : [])]
  const byPost = await discovery(penerbit, klien, rahasia, undefined, { timeout: TIMEOUT_S, execute })
  const metadata = byPost.serverMetadata()
  // the default of OpenID Connect Discovery 1.0, section 3
  const offered = metadata.token_endpoint_auth_methods_supported ?? ['client_secret_basic']
  const [first, ...others] = METHODS.filter(([name]) => offered.includes(name)).map(([, method]) => {
    const client = new Configuration(metadata, klien, rahasia, method(rahasia))
    client.timeout = TIMEOUT_S
    for (const extend of execute) extend(client)
    return client
  })
  if (!first) return [byPost]
  // A service may take the secret in the body without saying so, and earlier versions sent it only there.
  return offered.includes('client_secret_post') ? [first, ...others] : [first, ...others, byPost]
}

/** A service that offers several ways may hold each client to one, and its metadata don't say which. */
async function redeem(
  [client, next, ...others]: Clients,
  address: URL,
  checks: AuthorizationCodeGrantChecks,
): ReturnType<typeof authorizationCodeGrant> {
  try {
    return await authorizationCodeGrant(client, address, checks)
  } catch (failure) {
    const { status, error } = Object(failure)
    const isClientRefused = status === 401 || (status === 400 && error !== 'invalid_grant')
    if (!next || !isClientRefused) throw failure
    return redeem([next, ...others], address, checks)
  }
}

/** Whatever the library or the service refuses is the same for the officer. */
function refuse(cause: unknown): never {
  throw new Problem('petugas.akun_salah', {}, cause)
}

/** The methods of RFC 8176 by what they show: something that one knows, has, or is. */
const FACTORS = [
  ['pwd', 'pin', 'kba'],
  ['otp', 'hwk', 'swk', 'sms', 'tel', 'sc'],
  ['fpt', 'face', 'iris', 'retina', 'vbm'],
]

function hasTwoFactors({ acr, amr }: IDToken, wanted: readonly string[]): boolean {
  if (wanted.length > 0) return typeof acr === 'string' && wanted.includes(acr)
  if (!Array.isArray(amr)) return false
  const shown = FACTORS.filter((methods) => methods.some((method) => amr.includes(method)))
  return amr.includes('mfa') || shown.length >= 2
}

/**
 * Links an invited officer with their account and signs them in. An account never makes an officer. Problems:
 * petugas.undangan_salah, petugas.akun_dipakai.
 */
export async function linkAkun(
  { db }: Pick<ActDeps, 'db'>,
  kode: string,
  akun_instansi: Buffer,
  device: Device,
): Promise<Begun> {
  const { kode_hash } = await getUndangan(db, kode)
  const kredensial = takeRandom(KEY_ID_BYTES)
  await useUndangan(db, { kode_hash }, (tx, undangan) =>
    insertKunci(tx, undangan, device.perangkat, { kredensial, akun_instansi }),
  )
  return begin(db, kredensial, device)
}

/** Signs in the officer who is linked with this account. Problem petugas.akun_belum: there is none. */
export async function signInWithAkun(
  { db }: Pick<ActDeps, 'db'>,
  akun_instansi: Buffer,
  device: Device,
): Promise<Begun> {
  const { rows } = await runTx(db, NOBODY, (tx) =>
    sql<{ kunci_id: Buffer }>`select kunci_id from petugas_kunci
      where akun_instansi = ${akun_instansi} and dicabut is null`.execute(tx),
  )
  const [key] = rows
  if (!key) throw new Problem('petugas.akun_belum')
  return begin(db, key.kunci_id, device)
}
