import { isKnownCitus } from '../../../platform/db/citus.ts'
import { outageOf } from '../../../platform/db/outage.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { takesCases } from '../../../platform/db/installation/layanan.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enterScope, SCOPE } from '../../../platform/db/scopes.ts'
import { createCode } from '../../../platform/lib/codes/crockford.ts'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { type LogReceipt, promiseTicket } from '../../../benefits/log/receipt/receipt-store.ts'
import type { Bahasa } from '../../../platform/lib/words/words.ts'
import {
  createDraft,
  type Draft,
  findDrafts,
  type FormKind,
  saveAnswers,
  saveReceipts,
} from './draft-store.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { DraftWatch, keepSilence } from '../danger/watch-draft.ts'
import { BatchSender } from './batch-sender.ts'
import { appliedOf, type Answers, type Question, walkQuestions } from '../../../core/form/journey.ts'

/** A complete form that will become a case. `perkara_id` stays the same when the form is sent again. */
export interface FilledForm {
  perkara_id: string
  answers: Answers
  /** The language of the page from which it was sent. */
  bahasa: Bahasa
}

/** Defines one kind of form: its questions, and what happens with the answers. */
export interface FormSpec {
  kind: FormKind
  questions: readonly Question[]
  /** The village whose people the transaction may read and write. */
  desaOf(answers: Answers): string
  /** Maximum number of forms in one transaction. */
  atOnce: number
  /** Turns forms into cases, with their applicable answers, in the same transaction that stores the receipts. */
  send(act: Act, list: readonly FilledForm[]): Promise<readonly Receipt[]>
}

/** A form that is being sent, by its resume code. */
interface Sending {
  code: string
  bahasa: Bahasa
}

/** The language of each such form, by its code. */
type Languages = ReadonlyMap<string, Bahasa>

/** `isAway`: the worker that holds the form's regency is down. */
interface Sent {
  receipt: Receipt | null
  isAway: boolean
}

/** The life of a form: created, saved with each answer, sent once. */
export class Form {
  readonly spec: FormSpec
  readonly keystore: ActDeps['keystore']
  readonly #deps: ActDeps
  readonly #sender: BatchSender<Sending, Sent>

  constructor(deps: ActDeps, spec: FormSpec) {
    this.#deps = deps
    this.spec = spec
    this.keystore = deps.keystore
    this.#sender = new BatchSender(spec.atOnce, (list) => this.#sendAll(list))
  }

  /** Looks for danger in this form's answers. `name` is that of its rate limit. */
  createWatch(sharedCounts: SharedCounts, name: string): DraftWatch {
    return new DraftWatch(this.#deps, this.spec, sharedCounts, name)
  }

  /** Creates a form and returns its resume code. The form is committed when the promise resolves. */
  async start(): Promise<string> {
    const code = createCode()
    if (await runAct(this.#deps, NOWHERE, (act) => createDraft(act, this.spec.kind, code))) return code
    throw new Error('a new code that was used before')
  }

  /** The form with this code. Null when the code is unknown, or the form was deleted after 180 days. */
  async find(code: string): Promise<Draft | null> {
    const [found] = await runAct(this.#deps, NOWHERE, (act) => findDrafts(act, this.spec.kind, [code]))
    return found ?? null
  }

  /** Saves the answers of a page. Returns all answers, or null when the form is gone or was already sent. */
  answer(code: string, given: Answers): Promise<Answers | null> {
    return runAct(this.#deps, NOWHERE, async (act) => {
      const [draft] = await findDrafts(act, this.spec.kind, [code])
      if (!draft || draft.receipt) return null
      const answers = { ...draft.answers, ...given }
      if (!(await saveAnswers(act, draft, answers))) throw new DraftMoved()
      return answers
    })
  }

  /**
   * Fills and sends a form that has a single page. The page chose the code, so that pressing its button twice gives one
   * case.
   */
  async sendWhole(code: string, answers: Answers, bahasa: Bahasa): Promise<Receipt | null> {
    await runAct(this.#deps, NOWHERE, async (act) => {
      await createDraft(act, this.spec.kind, code)
      const [draft] = await findDrafts(act, this.spec.kind, [code])
      if (draft?.receipt === null) await saveAnswers(act, draft, answers)
    })
    return this.send(code, bahasa)
  }

  /**
   * Sends the form. The receipt is returned after the commit. Idempotent: sending again gives the same case and the
   * same receipt. Null when an answer is missing, or the form is gone. Problem: isian.terganggu.
   */
  async send(code: string, bahasa: Bahasa): Promise<Receipt | null> {
    const { receipt, isAway } = await this.#sender.send({ code, bahasa })
    if (isAway) throw new Problem('isian.terganggu')
    return receipt
  }

  /** For a door that has made the case itself: deletes the answers. */
  async close(code: string, receipt: Receipt): Promise<void> {
    await runAct(this.#deps, NOWHERE, async (act) => {
      const [draft] = await findDrafts(act, this.spec.kind, [code])
      if (draft?.receipt === null && !(await saveReceipts(act, [{ ...draft, receipt }])))
        throw new DraftMoved()
    })
  }

  /** The log's signed promise for the ticket of a sent form. */
  promise(tiket: string): Promise<LogReceipt | null> {
    return promiseTicket(this.#deps, tiket)
  }

  async #sendAll(list: readonly Sending[]): Promise<Sent[]> {
    const languages = new Map(list.map(({ code, bahasa }) => [code, bahasa]))
    const known = await runAct(this.#deps, NOWHERE, (act) =>
      findDrafts(act, this.spec.kind, [...languages.keys()]),
    )
    const due = known.filter(({ receipt }) => receipt === null)
    const { sent, away } = isKnownCitus()
      ? await this.#sendApart(due, languages)
      : { sent: await this.#sendDue(due, languages), away: [] }
    const all = new Map([...known, ...sent].map((draft) => [draft.code, draft.receipt]))
    return list.map(({ code }) => ({
      receipt: all.get(code) ?? null,
      isAway: away.some((one) => one.code === code),
    }))
  }

  /** On a cluster each regency has a transaction of its own, which needs no other worker than its own. */
  async #sendApart(due: readonly Draft[], languages: Languages): Promise<{ sent: Draft[]; away: Draft[] }> {
    const outage = outageOf(this.#deps.db.publik)
    const [sent, away]: [Draft[], Draft[]] = [[], []]
    const byRegency = Map.groupBy(due, ({ answers }) => this.spec.desaOf(answers).slice(0, 4))
    const tries = [...byRegency].map(async ([kode_kabkota, drafts]) => {
      try {
        if (outage.isAway(kode_kabkota)) away.push(...drafts)
        else sent.push(...(await this.#sendDue(drafts, languages)))
      } catch (error) {
        if (!(await outage.explains(error)) || !outage.isAway(kode_kabkota)) throw error
        away.push(...drafts)
      }
    })
    for (const one of await Promise.allSettled(tries)) if (one.status === 'rejected') throw one.reason
    return { sent, away }
  }

  /**
   * The session's scope depends on the villages in the forms, so they are read before it. A form that has changed
   * since then fails the transaction, and the next try reads them again.
   */
  async #sendDue(known: readonly Draft[], languages: Languages): Promise<Draft[]> {
    if (known.length === 0) return []
    const { kind, questions, desaOf, send } = this.spec
    const villages = known.map(({ answers }) => desaOf(answers))
    const [codes, hashes] = [known.map(({ code }) => code), known.map(({ hash }) => hash)]
    let tries = 0
    return runAct(this.#deps, makerOf(known, villages), async (act) => {
      tries += 1
      if (tries === 1) enterScope(act, SCOPE.drafts(hashes))
      const drafts = tries === 1 ? known : await findDrafts(act, kind, codes)
      const due = drafts.flatMap((draft) => {
        const journey = walkQuestions(questions, draft.answers)
        if (draft.receipt || journey.berikut || !villages.includes(desaOf(draft.answers))) return []
        // one that is not served would undo the others of its batch
        if (!takesCases(act, desaOf(draft.answers))) return []
        const answers = keepSilence(appliedOf(journey, draft.answers), draft.answers)
        return [
          { draft, filled: { perkara_id: draft.id, answers, bahasa: languages.get(draft.code) ?? 'id' } },
        ]
      })
      const receipts = await send(
        act,
        due.map(({ filled }) => filled),
      )
      const receiptOf = new Map(receipts.map((receipt) => [receipt.perkara_id, receipt]))
      const sent = due.flatMap(({ draft }) => {
        const receipt = receiptOf.get(draft.id)
        return receipt ? [{ ...draft, receipt }] : []
      })
      if (sent.length > 0 && !(await saveReceipts(act, sent))) throw new DraftMoved()
      return [...drafts, ...sent]
    })
  }
}

/**
 * Another page saved an answer in the meantime. The code is that of a serialization failure, so that runAct retries
 * the transaction.
 */
class DraftMoved extends Error {
  readonly code = '40001'
}

/** A citizen's session: not an officer. Without a village it can see no people. */
export const NOWHERE: Actor = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' }

function makerOf(drafts: readonly Draft[], villages: readonly string[]): Actor {
  const kabkota = [...new Set(villages.map((kode_desa) => kode_desa.slice(0, 4)))].join()
  return { ...NOWHERE, kabkota, perkara: drafts.map(({ id }) => id) }
}
