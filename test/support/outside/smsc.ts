import assert from 'node:assert/strict'
import type { AddressInfo } from 'node:net'
import smpp, { type PDU, type Session } from 'smpp'
import type { SmppOptions } from '../../../src/channels/citizen/sms/gateway/smpp-link.ts'
import { countSeptets } from '../../../src/channels/citizen/sms/gateway/gsm7.ts'
import { wordsIn } from '../../../src/platform/lib/words/words.ts'

/** A message that the operator accepted. */
export interface SentSms {
  nomor: string
  text: string
  ganti: boolean
}

/** A simulated SMS operator on smpp's own server: it accepts messages, delivers given ones, and can fail. */
export interface Smsc {
  options: SmppOptions
  /**
   * Accepted messages for telephones that are switched off, in order. A message with the replace flag replaces an
   * earlier one.
   */
  terkirim: SentSms[]
  /** Every request, as it came. */
  requests: PDU[]
  /** The ids of the next accepted messages. */
  ids: string[]
  /** The kinds of sessions that were opened. */
  bound: string[]
  /**
   * What happens to the next submit_sm: accepted but disconnected before the answer, rejected, or refused as too
   * fast.
   */
  next: ('putus' | 'tolak' | 'cepat' | 'asing')[]
  /** `fields.command` may name another than deliver_sm. Delivers a message and resolves to the status of the answer, or 'putus' when the connection was lost first. */
  deliver(nomor: string, text: string, fields?: Readonly<Record<string, unknown>>): Promise<number | 'putus'>
  /** Closes all connections. */
  cut(): void
  ready(count?: number): Promise<void>
  close(): Promise<void>
}

const STATUS = { tolak: 0x45, cepat: 0x58, asing: 0x0b } as const

export async function createSmsc(): Promise<Smsc> {
  const sessions = new Map<Session, string>()
  const waiting = new Set<() => void>()
  const server = smpp.createServer((session) => {
    session.on('error', () => session.destroy())
    session.on('close', () => sessions.delete(session))
    session.on('pdu', (pdu) => serve(session, pdu))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  const smsc: Smsc = {
    options: {
      alamat: `smpp://127.0.0.1:${port}`,
      user: 'setara',
      sandi: 'rahasia',
      nomor: '1500',
      pengirim: '1500',
      system_type: '',
      tujuan: '628',
      per_detik: 1_000,
      tunggu_ms: 2_000,
      denyut_ms: 60_000,
    },
    terkirim: [],
    requests: [],
    ids: [],
    bound: [],
    next: [],
    deliver: (nomor, text, fields) => deliver(receiverOf(sessions), nomor, text, fields),
    cut: () => {
      for (const session of sessions.keys()) session.destroy()
    },
    ready: async (count = 1) => {
      while ([...sessions.values()].filter(Boolean).length < count)
        await new Promise<void>((resolve) => waiting.add(resolve))
    },
    close: async () => {
      smsc.cut()
      await new Promise((resolve) => server.close(resolve))
    },
  }
  function serve(session: Session, pdu: PDU): void {
    smsc.requests.push(pdu)
    if (pdu.command.startsWith('bind_')) {
      const isKnown = pdu.system_id === 'setara' && pdu.password === 'rahasia'
      session.send(pdu.response({ command_status: isKnown ? 0 : 0x0e }))
      if (!isKnown) return
      sessions.set(session, pdu.command)
      smsc.bound.push(pdu.command)
      for (const wake of waiting) wake()
      waiting.clear()
    } else if (pdu.command === 'submit_sm') take(smsc, session, pdu)
    else if (!pdu.isResponse()) session.send(pdu.response())
  }
  return smsc
}

function take(smsc: Smsc, session: Session, pdu: PDU): void {
  const fault = smsc.next.shift()
  if (fault === 'tolak' || fault === 'cepat' || fault === 'asing') {
    session.send(pdu.response({ command_status: STATUS[fault] }))
    return
  }
  const pesan: SentSms = {
    nomor: pdu.destination_addr ?? '',
    text: String(pdu.short_message?.message ?? ''),
    ganti: pdu.replace_if_present_flag === 1,
  }
  // SMPP 3.4, 5.2.18: it replaces the message that waits for this telephone, whatever it says
  const before = pesan.ganti ? smsc.terkirim.findIndex(({ nomor }) => nomor === pesan.nomor) : -1
  if (before < 0) smsc.terkirim.push(pesan)
  else smsc.terkirim[before] = pesan
  if (fault === 'putus') session.destroy()
  else session.send(pdu.response({ message_id: smsc.ids.shift() ?? `id${smsc.terkirim.length}` }))
}

function receiverOf(sessions: ReadonlyMap<Session, string>): Session {
  const [session] = [...sessions].find(([, bound]) => bound === 'bind_transceiver') ?? []
  if (!session) throw new Error('nobody is bound to receive')
  return session
}

function deliver(
  session: Session,
  nomor: string,
  text: string,
  { command, ...fields }: Readonly<Record<string, unknown>> = {},
) {
  return new Promise<number | 'putus'>((resolve) => {
    const cut = () => resolve('putus')
    session.on('close', cut)
    const pdu = new smpp.PDU(typeof command === 'string' ? command : 'deliver_sm', {
      source_addr: nomor,
      destination_addr: '1500',
      short_message: text,
      ...fields,
    })
    session.send(pdu, (answer) => {
      session.off('close', cut)
      resolve(answer.command_status)
    })
  })
}

/** The last message as a telephone joins it by its parts' headers; null while one is missing. */
export function joinLast({ requests }: Smsc, nomor: string): string | null {
  const parts = requests
    .filter((pdu) => pdu.command === 'submit_sm' && pdu.destination_addr === nomor)
    .map(({ short_message }) => {
      const [, , reference, total = 1, place = 1] = [short_message?.udh].flat()[0] ?? []
      return { reference, total, place, text: String(short_message?.message) }
    })
  const { reference, total = 1 } = parts.at(-1) ?? {}
  const own = parts.slice(-total).filter((part) => part.reference === reference)
  if (own.length < total) return null
  assert.ok(own.every(({ text }) => (countSeptets(text) ?? Infinity) <= (total === 1 ? 160 : 153)))
  return own
    .toSorted((a, b) => a.place - b.place)
    .map(({ text }) => text)
    .join('')
}

/** In each language: the keyword that chooses it, a message with every danger, and its answer. */
export const LONGEST_REPLIES = (
  [
    ['id', 'INDONESIA'],
    ['en', 'ENGLISH'],
    ['jv', 'JAWA'],
    ['su', 'SUNDA'],
  ] as const
).map(([bahasa, keyword], n) => {
  const { bahaya, sms } = wordsIn(bahasa)
  const { medical, despair, violence, hunger, passed } = bahaya.sms
  return {
    nomor: `62815000001${n}`,
    keyword,
    text: 'mau daftar pkh, anak kejang, saya dipukuli, kami kelaparan, ingin bunuh diri',
    reply: [medical, despair, violence, hunger, passed].join(' ') + `\n${sms.singkat.usul}`,
  }
})
