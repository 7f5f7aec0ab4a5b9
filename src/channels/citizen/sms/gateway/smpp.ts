import type { PDU } from 'smpp'
import type { Report } from '../../../../core/kabar/record-report.ts'
import type { IncomingSms } from '../answer-sms.ts'
import { isRefusedForGood } from './carrier.ts'
import { SmsParts } from './sms-parts.ts'
import { LATER, SmppLink, type SmppOptions, SmppRefused } from './smpp-link.ts'
import { readReceipt } from './smpp-receipt.ts'

export interface SmppDeps {
  answer(masuk: IncomingSms): Promise<string | null>
  /** Records a delivery receipt; false when no message is known by its id. */
  report(report: Report): Promise<boolean>
  onEvent(event: 'sms.siap' | 'sms.putus', error?: unknown): void
  /** The operator took a connection or an answer (null), or did not. */
  onOutcome?(error: unknown): void
}

export interface SmsDoor {
  /** Accepts no new messages and waits until those in progress are answered. */
  stop(): Promise<void>
}

/** A receipt can come before the worker has stored the id of its message. */
const EARLY_MS = [100, 500, 1_500]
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
      this.#deps.onOutcome?.(null)
    } catch (error) {
      this.#deps.onOutcome?.(error)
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
    const report = isReceipt(pdu) ? readReceipt(pdu) : null
    const task = masuk ? this.#answer(pdu, link, masuk) : report && this.#report(pdu, link, report)
    // a receipt without a result, an incomplete message, a picture or an advertisement: acknowledged without an answer
    if (!task) return link.acknowledge(pdu)
    const work = task.finally(() => this.#busy.delete(work))
    this.#busy.add(work)
  }

  async #report(pdu: PDU, link: SmppLink, report: Report): Promise<void> {
    try {
      for (const wait_ms of [0, ...EARLY_MS]) {
        await new Promise((resolve) => setTimeout(resolve, wait_ms))
        if (await this.#deps.report(report)) break
      }
      link.acknowledge(pdu)
    } catch (error) {
      this.#deps.onEvent('sms.putus', error)
      link.acknowledge(pdu, LATER)
    }
  }

  async #answer(pdu: PDU, link: SmppLink, masuk: IncomingSms): Promise<void> {
    try {
      const jawab = await this.#deps.answer(masuk)
      if (jawab !== null) {
        await submitSlowly(link, masuk.nomor, jawab)
        this.#deps.onOutcome?.(null)
      }
      link.acknowledge(pdu)
    } catch (error) {
      this.#deps.onEvent('sms.putus', error)
      this.#deps.onOutcome?.(error)
      if (isRefusedForGood(error)) link.acknowledge(pdu)
      else link.acknowledge(pdu, LATER)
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
