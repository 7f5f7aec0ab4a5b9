import { crc32 } from 'node:zlib'
import smpp, { type PDU, type Session } from 'smpp'
import { uuidBytes } from '../../../../platform/lib/uuid.ts'
import { type Carrier, type Message, Refused } from './carrier.ts'
import { splitSms } from './gsm7.ts'
import { destinationOf, type NumberForm, sourceOf } from './smpp-address.ts'

/** How to connect to the operator. */
export interface SmppOptions {
  /** `smpp://host:port`, or `ssmpp://` over TLS. */
  alamat: string
  user: string
  sandi: string
  /** The number that people send their SMS to. */
  nomor: string
  /** The number or name that notices come from. Answers come from `nomor`, so that people can reply. */
  pengirim: string
  system_type: string
  tujuan: NumberForm
  per_detik: number
  /** Timeout for an answer, and interval of the keep-alive messages. */
  tunggu_ms: number
  denyut_ms: number
}

export type SmppKind = 'transceiver' | 'transmitter'

/** The connection broke or timed out: it is unknown whether the operator accepted the message. */
export class SmppBroken extends Error {
  readonly code = 'smpp.putus'
}

/** The operator refused the request. */
export class SmppRefused extends Refused {
  readonly status: number
  constructor(status: number) {
    super(`smpp.${status}`, NO_RECIPIENT.has(status))
    this.status = status
  }
}

/** ESME_RINVDSTADR, ESME_RINVDSTTON and ESME_RINVDSTNPI: the operator can't write to this address. */
const NO_RECIPIENT = new Set([0x0b, 0x50, 0x51])
const OK = 0
const HAS_HEADER = 0x40
/** The header's length, the element for concatenation, and its length (3GPP TS 23.040, 9.2.3.24.1). */
const CONCATENATION = [5, 0, 3]
/** ESME_RX_T_APPN: temporary error, deliver it again. */
export const LATER = 0x64
/** A receipt when the message has arrived or has failed for good. */
const FINAL_RECEIPT = 1

/** The reference of a notice, the same for each try. SMPP has only 16 bits for it. */
export function referenceOf(kabar_id: string): number {
  return uuidBytes(kabar_id).readUInt16BE(14)
}

/** One bound SMPP session. It ends when the connection breaks; the caller then opens a new one. */
export class SmppLink implements Carrier {
  readonly #session: Session
  readonly #options: SmppOptions
  readonly #waiting = new Set<(error: Error) => void>()
  readonly #denyut: NodeJS.Timeout
  #isOpen = true
  #next = 0

  private constructor(session: Session, options: SmppOptions, onClose: () => void) {
    this.#session = session
    this.#options = options
    const close = () => {
      if (!this.#isOpen) return
      this.#isOpen = false
      clearInterval(this.#denyut)
      for (const reject of this.#waiting) reject(new SmppBroken())
      onClose()
    }
    session.on('close', close)
    session.on('error', () => session.destroy())
    session.on('enquire_link', (pdu) => session.send(pdu.response()))
    session.on('unbind', (pdu) => {
      session.send(pdu.response())
      session.close()
    })
    // without an answer to the keep-alive, the connection counts as broken
    this.#denyut = setInterval(() => {
      this.#ask('enquire_link', {}).catch(() => session.destroy())
    }, options.denyut_ms)
    this.#denyut.unref()
  }

  /** Connects and binds. Errors: SmppBroken, SmppRefused (wrong name or password). */
  static async open(
    jenis: SmppKind,
    options: SmppOptions,
    on: { close?: () => void; deliver?: (pdu: PDU, link: SmppLink) => void } = {},
  ): Promise<SmppLink> {
    const session = smpp.connect({ url: options.alamat })
    const link = new SmppLink(session, options, on.close ?? (() => {}))
    const { deliver } = on
    for (const command of ['deliver_sm', 'data_sm'])
      session.on(command, (pdu) => (deliver ? deliver(pdu, link) : link.acknowledge(pdu, LATER)))
    try {
      await link.#connected(options.alamat.startsWith('ssmpp:') ? 'secureConnect' : 'connect')
      await link.#ask(`bind_${jenis}`, {
        system_id: options.user,
        password: options.sandi,
        system_type: options.system_type,
        interface_version: 0x34,
      })
    } catch (error) {
      session.destroy()
      throw error
    }
    return link
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  send({ nomor, text, kabar, reply, isReplacing, answers_ms }: Message): Promise<string> {
    if (reply) return this.submit(nomor, text, { registered_delivery: FINAL_RECEIPT })
    if (answers_ms !== undefined) return this.submit(nomor, text)
    const notice = kabar && {
      registered_delivery: FINAL_RECEIPT,
      user_message_reference: referenceOf(kabar.kabar_id),
      replace_if_present_flag: isReplacing ? 1 : 0,
    }
    return this.submit(nomor, text, { ...sourceOf(this.#options.pengirim), ...notice })
  }

  /** Sends a text of any length, at most at the agreed rate. Resolves to the operator's id for its last part. */
  async submit(nomor: string, text: string, fields: Readonly<Record<string, unknown>> = {}): Promise<string> {
    const parts = splitSms(text)
    // the same for each try, so that a telephone joins the parts of several tries
    const reference = crc32(text) % 256
    let pesan_id = ''
    for (const [at, message] of parts.entries()) {
      const udh = Buffer.of(...CONCATENATION, reference, parts.length, at + 1)
      await this.#turn()
      const answer = await this.#ask('submit_sm', {
        ...sourceOf(this.#options.nomor || this.#options.pengirim),
        ...destinationOf(nomor, this.#options.tujuan),
        data_coding: 0,
        short_message: message,
        ...fields,
        // a part must not replace the one before it
        ...(parts.length > 1 && {
          esm_class: HAS_HEADER,
          short_message: { udh, message },
          replace_if_present_flag: 0,
        }),
      })
      pesan_id = answer.message_id ?? ''
    }
    return pesan_id
  }

  /** Tells the operator that a message was accepted (0), or that it should be delivered again later. */
  acknowledge(pdu: PDU, status = OK): void {
    if (this.#isOpen) this.#session.send(pdu.response({ command_status: status }))
  }

  /** Unbinds, so that the operator sends nothing more, and closes the connection. */
  async close(): Promise<void> {
    if (!this.#isOpen) return
    await this.#ask('unbind', {}).catch(() => {})
    this.#session.destroy()
  }

  #turn(): Promise<void> {
    const now = performance.now()
    this.#next = Math.max(this.#next, now)
    const wait = this.#next - now
    this.#next += 1000 / this.#options.per_detik
    return wait <= 0 ? Promise.resolve() : new Promise((resolve) => setTimeout(resolve, wait))
  }

  #connected(event: 'connect' | 'secureConnect'): Promise<void> {
    return this.#within((resolve) => this.#session.on(event, resolve))
  }

  async #ask(command: string, fields: Readonly<Record<string, unknown>>): Promise<PDU> {
    const answer = await this.#within<PDU>((resolve, reject) => {
      if (!this.#session.send(new smpp.PDU(command, fields), resolve)) reject(new SmppBroken())
    })
    if (answer.command_status !== OK) throw new SmppRefused(answer.command_status)
    return answer
  }

  /** Runs an operation with a timeout, which does not end the session: the keep-alive decides that. */
  #within<T = void>(
    start: (resolve: (value: T) => void, reject: (error: Error) => void) => void,
  ): Promise<T> {
    return new Promise((resolve, reject) => {
      if (!this.#isOpen) return reject(new SmppBroken())
      const end = () => {
        clearTimeout(timer)
        this.#waiting.delete(fail)
      }
      const fail = (error: Error) => {
        end()
        reject(error)
      }
      const timer = setTimeout(() => fail(new SmppBroken()), this.#options.tunggu_ms)
      this.#waiting.add(fail)
      start((value) => {
        end()
        resolve(value)
      }, fail)
    })
  }
}
