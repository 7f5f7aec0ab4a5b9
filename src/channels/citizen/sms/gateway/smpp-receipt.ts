import type { PDU } from 'smpp'
import type { Report } from '../../../../core/kabar/record-report.ts'
import { readAddress } from './smpp-address.ts'

/**
 * `message_state`, SMPP 3.4 section 5.2.28, and 9, skipped, of SMPP 5.0. On the way and accepted are no result. No other
 * receipt follows 7, unknown, so it counts as a failure, as in Kannel.
 */
const STATES: Readonly<Record<number, Report['hasil']>> = {
  2: 'sampai',
  3: 'gagal',
  4: 'gagal',
  5: 'gagal',
  7: 'gagal',
  8: 'gagal',
  9: 'gagal',
}

/** The result in a delivery receipt: from its fields, or else from its text (SMPP 3.4, appendix B). Null without one. */
export function readReceipt(pdu: PDU): Report | null {
  const whole = [pdu.short_message, pdu.message_payload].map((body) => String(body?.message ?? '')).join(' ')
  // what follows is the start of our own message
  const [text = ''] = whole.split(/\btext:/i)
  const id = pdu.receipted_message_id || /\bid: ?(\S+)/i.exec(text)?.[1]
  const hasil = STATES[pdu.message_state ?? 0] ?? readState(/\bstat: ?(\w+)/i.exec(text)?.[1] ?? '')
  if (!id || !hasil) return null
  // some operators swap the two addresses
  const numbers = [
    readAddress(pdu.source_addr, pdu.source_addr_ton),
    readAddress(pdu.destination_addr, pdu.dest_addr_ton),
  ].filter((nomor) => nomor !== null)
  return { hasil, ids: spell(id), numbers }
}

function readState(stat: string): Report['hasil'] | null {
  if (/^DELIV(?:RD|ERED)$/i.test(stat)) return 'sampai'
  return /^(?:UNDELIV|EXPIRED|DELETED|REJECT|FAILED|UNKNOWN|SKIPPED)/i.test(stat) ? 'gagal' : null
}

/** Many operators give an id in hexadecimal and report it in decimal, or the other way round. */
function spell(id: string): string[] {
  const ids = [id]
  if (/^\d{1,40}$/.test(id)) ids.push(BigInt(id).toString(16))
  if (/^[\da-f]{1,40}$/i.test(id)) ids.push(BigInt(`0x${id}`).toString())
  return ids
}
