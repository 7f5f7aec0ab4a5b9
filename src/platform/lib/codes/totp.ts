import { createHmac, timingSafeEqual } from 'node:crypto'
import { DAY_MS } from '../duration.ts'

const STEP_S = 30
const DIGITS = 6
const BASE_32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** The code that an authenticator app shows in a time step (RFC 6238, with SHA-1 as all apps support it). */
export function codeAt(secret: Buffer, step: number): string {
  const counter = Buffer.alloc(8)
  counter.writeBigUInt64BE(BigInt(step))
  const mac = createHmac('sha1', secret).update(counter).digest()
  const value = mac.readUInt32BE((mac.at(-1) ?? 0) & 15) & 0x7fffffff
  return String(value % 10 ** DIGITS).padStart(DIGITS, '0')
}

/**
 * The time step of a typed code; null when it is wrong, or not later than `last`, the step of the last used code. The
 * telephone's clock may be half a minute off.
 */
export function findStep(secret: Buffer, typed: string, now: Date, last: number): number | null {
  const sent = Buffer.from(typed.replace(/\s/g, ''))
  const current = Math.floor(now.getTime() / 1000 / STEP_S)
  const steps = [current, current - 1, current + 1].filter((step) => step > last)
  const found = steps.find(
    (step) => sent.length === DIGITS && timingSafeEqual(sent, Buffer.from(codeAt(secret, step))),
  )
  return found ?? null
}

/** Was this step used while the clock was over a day ahead? It would refuse every code until then. */
export function isStepAhead(step: number, now: Date): boolean {
  return step * STEP_S * 1000 > now.getTime() + DAY_MS
}

/** A secret as people type it into an app (RFC 4648, base 32). */
export function base32(bytes: Buffer): string {
  const bits = [...bytes].map((byte) => byte.toString(2).padStart(8, '0')).join('')
  return (bits.match(/.{1,5}/g) ?? [])
    .map((part) => BASE_32[Number.parseInt(part.padEnd(5, '0'), 2)])
    .join('')
}

/** The address that an authenticator app reads from a QR code. */
export function totpAddress(secret: Buffer, account: string): string {
  const query = new URLSearchParams({ secret: base32(secret), issuer: 'Setara' })
  return `otpauth://totp/${encodeURIComponent(`Setara:${account}`)}?${query}`
}
