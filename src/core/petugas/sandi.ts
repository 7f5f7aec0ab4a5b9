import * as crypto from 'node:crypto'
import { promisify } from 'node:util'
import type { Keystore } from '../../platform/keys/keys.ts'
import { takeRandom } from '../../platform/keys/random.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { plainSandi, withoutCommon } from './common-sandi.ts'

const SALT_BYTES = 16
const HASH_BYTES = 32
const MOST_WAITING = 100

/**
 * Methods by the name that is stored with each hash. A name never changes its meaning; the first method that this Node
 * has is used for new passwords. Parameters: OWASP's for argon2id and scrypt.
 */
const METHODS = {
  argon2id: {
    // Node has argon2 since 24.7
    isHere: typeof crypto.argon2 === 'function',
    hash: (message: Buffer, nonce: Buffer) =>
      promisify(crypto.argon2)('argon2id', {
        ...{ message, nonce, parallelism: 1, tagLength: HASH_BYTES, memory: 19_456, passes: 2 },
      }),
  },
  scrypt17: {
    isHere: true,
    hash: (message: Buffer, salt: Buffer) =>
      promisify<Buffer, Buffer, number, crypto.ScryptOptions, Buffer>(crypto.scrypt)(
        message,
        salt,
        HASH_BYTES,
        {
          ...{ N: 2 ** 17, r: 8, p: 1, maxmem: 2 ** 28 },
        },
      ),
  },
} as const
type Method = keyof typeof METHODS
const PREFERRED: Method = METHODS.argon2id.isHere ? 'argon2id' : 'scrypt17'

/**
 * The hash of a password, as `<method>$<salt>$<hash>`. A key outside the database is part of it: a stolen database
 * alone is not enough to try passwords.
 */
export async function hashSandi(keystore: Keystore, sandi: string, method = PREFERRED): Promise<string> {
  const salt = takeRandom(SALT_BYTES)
  const hash = await calculate(keystore, sandi, method, salt)
  return [method, salt.toString('base64url'), hash.toString('base64url')].join('$')
}

/** Does the password have this hash? Takes as long for an unknown account, whose hash is null. */
export async function isSandi(keystore: Keystore, sandi: string, stored: string | null): Promise<boolean> {
  const [method = '', salt = '', hash = ''] = (stored ?? `${PREFERRED}$$`).split('$')
  if (!isMethod(method) || !METHODS[method].isHere)
    throw new Error(`no password method ${method} in this Node`)
  const own = await calculate(keystore, sandi, method, Buffer.from(salt.padEnd(22, 'A'), 'base64url'))
  const known = Buffer.from(hash, 'base64url')
  return known.length === own.length && crypto.timingSafeEqual(known, own)
}

function isMethod(name: string): name is Method {
  return name in METHODS
}

let last: Promise<unknown> = Promise.resolve()
let waiting = 0

/** One hash at a time: each takes much memory and work, and many at once would stop everybody else. */
async function calculate(keystore: Keystore, sandi: string, method: Method, salt: Buffer): Promise<Buffer> {
  if (waiting >= MOST_WAITING) throw new Problem('batas.terlalu_sering', { tunggu_s: 5 })
  waiting += 1
  const pepper = keystore.sharedKey('sandi', '')
  const message = crypto.createHmac('sha256', pepper).update(sandi.normalize('NFC')).digest()
  const turn = last.then(() => METHODS[method].hash(message, salt))
  last = turn.catch(() => undefined)
  return turn.finally(() => {
    waiting -= 1
  })
}

const SHORTEST = 12
const FEWEST_CHARACTERS = 5

/**
 * Is it long enough, and more than the officer's own name or what everybody else chooses? No other rule: those make
 * people choose weaker ones.
 */
export function isGoodSandi(sandi: string, names: readonly string[]): boolean {
  const own = names
    .flatMap((name) => name.split(/\s/))
    .map(plainSandi)
    .filter((part) => part.length > 2)
  const rest = own.reduce((text, part) => text.replaceAll(part, ''), plainSandi(sandi))
  return sandi.length >= SHORTEST && new Set(withoutCommon(rest)).size >= FEWEST_CHARACTERS
}
