import type { PDU } from 'smpp'
import type { IncomingSms } from './answer-sms.ts'
import { SmsParts } from './sms-parts.ts'
import { SmppLink, type SmppOptions, SmppRefused } from './smpp-link.ts'

export interface SmppDeps {
  answer(masuk: IncomingSms): Promise<string | null>
  onEvent(event: 'sms.siap' | 'sms.putus', error?: unknown): void
}

export interface SmsDoor {
  /** Accepts no new messages and waits until those in progress are answered. */
  stop(): Promise<void>
}

/** ESME_RX_T_APPN: temporary error, deliver it again. */
const LATER = 0x64
/** ESME_RMSGQFUL and ESME_RTHROTTLED: we send too fast for the operator. */
const SLOWER = new Set([0x14, 0x58])
const SLOWER_MS = 1_000
const TRIES = 3
const RECONNECT_MIN_MS = 250
const RECONNECT_MAX_MS = 30_000

/**
 * Keeps a transceiver connection to the operator until `stop`. Each incoming message is acknowledged only after its
 * answer was sent. When the connection breaks in between, the operator delivers the message again, and it gets the
 * same answer.
 */
export function startSmpp(options: SmppOptions, deps: SmppDeps): SmsDoor {
  return new Transceiver(options, deps)
}

class Transceiver implements SmsDoor {
  readonly #options: SmppOptions
  readonly #deps: SmppDeps
  readonly #parts = new SmsParts()
  readonly #busy = new Set<Promise<void>>()
  #link: SmppLink | null = null
  #timer: NodeJS.Timeout | undefined
  #opening: Promise<void>
  #wait_ms = RECONNECT_MIN_MS
  #isStopped = false

  constructor(options: SmppOptions, deps: SmppDeps) {
    this.#options = options
    this.#deps = deps
    this.#opening = this.#open()
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    clearTimeout(this.#timer)
    await this.#opening
    await Promise.all(this.#busy)
    await this.#link?.close()
  }

  async #open(): Promise<void> {
    try {
      this.#link = await SmppLink.open('transceiver', this.#options, {
        close: () => this.#again(),
        deliver: (pdu, link) => this.#take(pdu, link),
      })
      this.#wait_ms = RECONNECT_MIN_MS
      this.#deps.onEvent('sms.siap')
    } catch (error) {
      this.#deps.onEvent('sms.putus', error)
      this.#again()
    }
  }

  /** Reconnects after a delay that grows, with some random variation. */
  #again(): void {
    this.#link = null
    if (this.#isStopped) return
    clearTimeout(this.#timer)
    this.#timer = setTimeout(
      () => {
        this.#opening = this.#open()
      },
      this.#wait_ms * (0.75 + Math.random() / 2),
    )
    this.#wait_ms = Math.min(this.#wait_ms * 2, RECONNECT_MAX_MS)
  }

  #take(pdu: PDU, link: SmppLink): void {
    if (this.#isStopped) return link.acknowledge(pdu, LATER)
    const masuk = isReceipt(pdu) ? null : this.#parts.read(pdu)
    // a delivery receipt, an incomplete message, a picture or an advertisement: acknowledged without an answer
    if (!masuk) return link.acknowledge(pdu)
    const work = this.#answer(pdu, link, masuk).finally(() => this.#busy.delete(work))
    this.#busy.add(work)
  }

  async #answer(pdu: PDU, link: SmppLink, masuk: IncomingSms): Promise<void> {
    try {
      const jawab = await this.#deps.answer(masuk)
      if (jawab !== null) await submitSlowly(link, masuk.nomor, jawab)
      link.acknowledge(pdu)
    } catch (error) {
      this.#deps.onEvent('sms.putus', error)
      link.acknowledge(pdu, LATER)
    }
  }
}

async function submitSlowly(link: SmppLink, nomor: string, text: string): Promise<void> {
  for (let round = 1; ; round += 1)
    try {
      await link.submit(nomor, text)
      return
    } catch (error) {
      if (!(error instanceof SmppRefused && SLOWER.has(error.status)) || round === TRIES) throw error
      await new Promise((resolve) => setTimeout(resolve, SLOWER_MS * round))
    }
}

/**
 * Every message type except a plain text: a delivery receipt, an acknowledgement by the telephone, or a notification
 * by the operator.
 */
function isReceipt(pdu: PDU): boolean {
  return ((pdu.esm_class ?? 0) & 0x3c) !== 0
}
