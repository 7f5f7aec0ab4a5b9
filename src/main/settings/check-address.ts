import { lookup } from 'node:dns/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from 'node:tls'
import { HOUR_MS } from '../../platform/lib/duration.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'

const LIMIT_MS = 5_000

/** A site's address that citizens can open, and what is still to be done there ('' when nothing is). */
export interface CheckedAddress {
  alamat: string
  kurang: string
}

/** Checks name and certificate for real. Throws LaunchProblem for an address that nobody could open. */
export async function checkAddress(typed: string): Promise<CheckedAddress> {
  const url = URL.parse(typed.includes('://') ? typed : `https://${typed}`)
  const isHere = url?.hostname === '127.0.0.1' || url?.hostname === 'localhost'
  if (!url || !(url.protocol === 'https:' || (isHere && url.protocol === 'http:')) || url.pathname !== '/')
    throw new LaunchProblem('Alamat itu tidak bisa dipakai.', 'Contoh: https://setara.bogorkab.go.id')
  if (isHere) return { alamat: url.origin, kurang: 'Alamat ini hanya terbuka di mesin ini sendiri.' }
  try {
    await lookup(url.hostname)
  } catch {
    throw new LaunchProblem(
      `Nama ${url.hostname} belum dikenal di internet (DNS).`,
      'Minta pengelola domain mengarahkannya ke mesin ini, atau tekan Enter untuk mengisinya nanti.',
    )
  }
  return { alamat: url.origin, kurang: await checkCertificate(url.hostname, Number(url.port || 443)) }
}

/** What is wrong with the certificate there; '' when browsers accept it. */
async function checkCertificate(host: string, port: number): Promise<string> {
  const found = await readCertificate(host, port)
  if (!found) return `Belum ada yang menjawab di ${host}: pasang proxy dengan sertifikat di depan situs ini.`
  return found.galat === '' ? '' : `Sertifikat di ${host} tidak diterima peramban (${found.galat}).`
}

interface Certificate {
  /** Why browsers refuse it; '' when they accept it. */
  galat: string
  mulai: Date
  sampai: Date
}

/** Null when nobody answers with a certificate. */
function readCertificate(host: string, port: number): Promise<Certificate | null> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, servername: host, rejectUnauthorized: false, timeout: LIMIT_MS })
    const end = (found: Certificate | null) => {
      socket.destroy()
      resolve(found)
    }
    socket.once('secureConnect', () => {
      const galat = socket.authorized ? '' : String(socket.authorizationError)
      const { valid_from, valid_to } = socket.getPeerCertificate()
      end({ galat, mulai: new Date(valid_from), sampai: new Date(valid_to) })
    })
    socket.once('error', () => end(null))
    socket.once('timeout', () => end(null))
  })
}

const KEEP_MS = HOUR_MS

let kept:
  | { alamat: string; read_at: number; reading: Promise<Certificate | null>; before: Certificate | null }
  | undefined

/** The site's certificate, read once an hour; null without one. Who is hurried gets the last one that is known. */
export async function findCertificate(alamat: string, isHurried: boolean): Promise<Certificate | null> {
  const url = URL.parse(alamat)
  if (url?.protocol !== 'https:') return null
  if (kept?.alamat !== alamat || performance.now() - kept.read_at > KEEP_MS) {
    const before = kept?.alamat === alamat ? await kept.reading : null
    const reading = readCertificate(url.hostname, Number(url.port || 443)).catch(() => null)
    kept = { alamat, read_at: performance.now(), reading, before }
  }
  return isHurried ? Promise.race([kept.reading, sleep(0, kept.before)]) : kept.reading
}

/** Seconds for which the site's certificate is still valid: 0 when browsers refuse it; null when none is known. */
export async function findCertificateSeconds(alamat: string): Promise<number | null> {
  const known = await findCertificate(alamat, true)
  if (known === null) return null
  return known.galat === '' ? Math.round((known.sampai.getTime() - Date.now()) / 1000) : 0
}
