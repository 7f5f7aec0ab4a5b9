import type { RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { dateOf, endOfDate } from '../../periode/wib.ts'
import type { Peran } from '../steps.ts'

/** What the first of two officers sent. */
export interface ApprovalRequest {
  usul_id: string
  isi: object
  petugas_id: string
  waktu: Date
  kode_kabkota: string
  /** The name of what it is about, where `isi` has only an id. */
  subject?: string | undefined
}

/** Has this officer had a part in what the request is about, so that another must confirm it? `sent` is its input. */
export type BarsSecond = (
  act: Act,
  sent: Readonly<Record<string, unknown>>,
  request: ApprovalRequest,
) => Promise<boolean> | boolean

/** Approval before an act whose `run` stores the request in a table of its own. Most acts need only `kedua`. */
export interface Before {
  second: readonly [Peran, ...Peran[]]
  /** The requests that wait. */
  find(act: Act): Promise<ApprovalRequest[]>
  /** This officer's requests that nobody answered in time, while that is news. */
  findLapsed?(act: Act): Promise<ApprovalRequest[]>
  /** Deletes one, so that no release finds it again. Returns false when it was confirmed meanwhile. */
  drop(act: Act, request: ApprovalRequest): Promise<boolean>
  /** The act that confirms it, and its field for the request's id. Otherwise the second officer sends the same act. */
  confirmedBy?: { tindakan: string; field: string }
}

/** Review after an act, which is stored at once and leaves a note in `catatan_bantuan`. */
export interface After<Note> {
  /** A condition on the note `c`: what the officer did still stands. Once it is corrected, the note waits for nobody. */
  stands: RawBuilder<unknown>
  /** A refusal would change nothing, so the note stays until it is confirmed or the act is corrected. */
  isCorrected?: true
  /** What had to wait for the confirmation. */
  follow?(act: Act, note: Note): Promise<void>
}

/** An account counts as a person only when somebody has confirmed whose it is. Problem petugas.belum_diakui. */
export function requireConfirmed({ actor }: Pick<Act, 'actor'>): void {
  if (actor.isUnconfirmed) throw new Problem('petugas.belum_diakui')
}

/** This officer must be a confirmed person, and not the first. Problems: perkara.orang_sama, petugas.belum_diakui. */
export function requireSecond(act: Pick<Act, 'actor'>, firstId: string | null): void {
  if (act.actor.petugas_id === firstId) throw new Problem('perkara.orang_sama')
  requireConfirmed(act)
}

/** When the second officer's answer is late. */
export function answerDue(asked: Date, days = 3): Date {
  return endOfDate(addDays(dateOf(asked), days))
}
