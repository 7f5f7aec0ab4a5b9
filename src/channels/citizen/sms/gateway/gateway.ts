import { createHmac } from 'node:crypto'
import {
  type Carrier,
  type CarrierReport,
  callCarrier,
  type Message,
  nameMessage,
  Refused,
} from './carrier.ts'
import { toGsm7 } from './gsm7.ts'
import { readVerdict } from '../read/read-verdict.ts'

/** An HTTP gateway with Kannel's `sendsms` interface (Kannel 1.4.5 User's Guide, chapter 6). */
export interface GatewayOptions {
  /** `http://name:password@host:13013/cgi-bin/sendsms`. Its own parameters, such as `smsc`, are kept. */
  alamat: string
  /** What the gateway's calls to us are checked with. */
  kunci: string
  /** The number or name that notices come from; '' leaves it to the gateway. */
  pengirim: string
  /** The number that answers come from, so that people can reply. */
  nomor?: string
  /** Our own address, as the gateway reaches it. */
  situs: string
  tunggu_ms: number
}

export const REPORT_PATH = '/pesan/laporan'
/** Bits of a report's status (Kannel's gw/dlr.h). Expired, 34, and unknown, 66, have `failed` too, so the mask asks for them. */
const DLR = { delivered: 1, failed: 2, refused: 16 } as const
const REPORT_MASK = DLR.delivered | DLR.failed | DLR.refused

/** Null for a message that is still on its way, and for what is no status. */
export function readGatewayStatus(status: unknown): CarrierReport['hasil'] | null {
  const bits = typeof status === 'string' && /^\d{1,3}$/.test(status) ? Number(status) : 0
  if (bits & (DLR.failed | DLR.refused)) return 'gagal'
  return bits & DLR.delivered ? 'sampai' : null
}

export function openGateway(options: GatewayOptions): Carrier {
  return { send: (message) => send(options, message), close: async () => {} }
}

/** Signs in and sends nothing: Kannel checks the password before it misses the recipient. */
export async function checkGateway(options: GatewayOptions): Promise<void> {
  const { status } = await call(options, {})
  if (status !== 400) throw new Refused(`gerbang.${status}`)
}

async function send(options: GatewayOptions, message: Message): Promise<string> {
  const { nomor, text, reply, answers_ms } = message
  const fields: Record<string, string> = { to: `+${nomor}`, text: toGsm7(text), charset: 'UTF-8' }
  const from = (answers_ms !== undefined && options.nomor) || options.pengirim
  if (from !== '') fields['from'] = from
  const name = nameMessage(message)
  // Kannel reports to one address, and the office may have named its own
  const isReportedElsewhere = reply !== undefined && new URL(options.alamat).searchParams.has('dlr-url')
  if (name && !isReportedElsewhere) {
    const path = `${REPORT_PATH}?kabar=${name}&tanda=${signKabar(options, name)}&status=%d`
    fields['dlr-mask'] = String(REPORT_MASK)
    fields['dlr-url'] = new URL(options.situs).origin + path
  }
  const { status, body } = await call(options, fields)
  if (status < 200 || status > 299) throw new Refused(`gerbang.${status}`)
  const verdict = readVerdict(body.replace(toGsm7(text), ''))
  if (verdict !== 'diterima') throw new Refused(`gerbang.${verdict}`)
  return ''
}

/** A report's address is good for one message only, so a log that shows it gives nothing else away. */
export function signKabar({ kunci }: GatewayOptions, name: string): string {
  return createHmac('sha256', kunci).update(name).digest('hex')
}

async function call(
  options: GatewayOptions,
  fields: Readonly<Record<string, string>>,
): Promise<{ status: number; body: string }> {
  const { origin, pathname, search, username, password } = new URL(options.alamat)
  const url = new URL(origin + pathname + search)
  if (username !== '') url.searchParams.set('username', decodeURIComponent(username))
  if (password !== '') url.searchParams.set('password', decodeURIComponent(password))
  for (const [name, value] of Object.entries(fields)) url.searchParams.set(name, value)
  return callCarrier('gerbang', url, {}, options.tunggu_ms)
}
