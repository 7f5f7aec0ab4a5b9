import type { TProperties } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import type { Bahasa, WordKey } from '../../../platform/lib/words/words.ts'
import type { Audience, Reader } from './audience.ts'
import type { Perkara } from '../perkara-store.ts'
import type { Kind } from '../steps.ts'

/**
 * What a ticket opens for a kind of case, on the web and by SMS (docs/manual/adding-a-feature.md).
 * `test/flow/citizen-pages.test.ts` names every text that is missing.
 */
export interface CitizenPage<D = unknown> {
  title: WordKey
  /** The name of one case among her open ones, where that of its kind would mislead. */
  titleOf?(act: Act, perkara: Perkara<D>): Promise<WordKey | undefined>
  /** Groups of texts with `<status>.nama` and `<status>.berikutnya`. The first group that has the status counts. */
  statusTexts: readonly string[]
  /** The group of texts with a line of the history for each act. */
  historyTexts: string
  /** A group of shorter texts, for the statuses whose texts do not fit in one SMS. */
  smsTexts?: string
  /**
   * What the holder of each ticket may know: who made the case, who made it for another person (`lain`), and whom
   * it is about. A ticket without an entry opens nothing.
   */
  audiences: { readonly [H in 'pembuat' | 'lain' | 'subjek']?: Audience }
  /** Who reads of an open case on the page of another ticket ("Bantuan saya"). Without it, nobody. */
  toldTo?: 'family' | 'person'
  /** An officer at the counter may give a new PIN. False where the office must not be able to open the case. */
  hasCounterPin: boolean
  /** The case decides no aid, so the aid, or the way to it, stands above its details. */
  isAboutData?: boolean
  /** Its page keeps the first date that was promised and missed, with what was awaited. */
  showsMissedDate?: true
  /** The case exists only to hand somebody a ticket, whose PIN is in no letter and on no family's receipt. */
  isKeyOnly?: true
  /** By final status: the acts that begin a new case under the same ticket, with their fields. */
  askAgain?: Readonly<Record<string, Readonly<Record<string, TProperties>>>>
  /** The status to show, without a due date, while nobody is appointed to take the next step; otherwise null. */
  findStalled?(act: Act, status: string, kode_desa: string): Promise<string | null>
  /** Reads what only this kind shows, in the holder's session. */
  read?(act: Act, perkara: Perkara<D>, reader: Reader, kind: Kind): OwnPart | Promise<OwnPart>
}

/** The kind's own section, and what is different on the page of this one case. Plain data, so the kind needs no HTML. */
export interface OwnPart {
  /** It has ended and changed nothing, so its status says all. */
  isUnchanged?: boolean
  /** One sentence that names what the case takes away. */
  ending?(bahasa: Bahasa): string | null
  /** Below the status, in the same list. */
  rows?(bahasa: Bahasa): readonly OwnRow[]
  /** Below the next step. */
  paragraphs?(bahasa: Bahasa, view: OwnView): readonly Paragraph[]
  title?: WordKey
  /** A group that comes before those of the kind. */
  statusTexts?: string
  /** In place of the case's status, and of the officer's words. */
  answer?: { status: string; words: string | null }
  /** Until when all steps have ended, for a holder who may not know which is the next. */
  end?: Date
  /** The last reason stays on the page, although other steps have followed. */
  keepsReason?: boolean
  /** While the case waits, the page lists what an erasure takes away. */
  isErasure?: boolean
  /** The ticket ends after a day, so a PIN of one's own would open nothing later. */
  isForADay?: boolean
}

export interface OwnRow {
  key: WordKey
  value: string
  /** A value from the register: bold, and marked as Indonesian. */
  isRecorded?: true
}

export interface Paragraph {
  style?: 'heading' | 'lead' | 'inset'
  texts: readonly WordKey[]
  /** The arguments of the texts. Those in `strong` are printed bold. */
  values?: Readonly<Record<string, string | number>>
  strong?: Readonly<Record<string, string>>
  /** An address on another site, which the whole paragraph leads to. */
  link?: string
}

/** What the rest of the page shows this holder. */
export interface OwnView {
  steps: readonly { tindakan: string; waktu: Date }[]
  forms: readonly { tindakan: string }[]
  bantuan: { list: readonly { program: { program: string }; isReceiving: boolean }[] } | null
}
