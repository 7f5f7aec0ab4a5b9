import type { ShownDeath } from './report-matter.ts'
import { type TProperties, Type } from 'typebox'
import { Kata } from '../../../core/perkara/fields.ts'
import type { Option } from '../../../core/perkara/options.ts'
import type { Due } from '../../../core/perkara/read-due.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import type { Pencatatan } from '../../../core/perkara/recorded/read-pencatatan.ts'
import type { JenisCatatan } from '../../../core/perkara/catatan.ts'
import type { Audience } from '../../../core/perkara/citizen/audience.ts'
import type { OwnPart } from '../../../core/perkara/citizen/citizen.ts'
import { pageOf } from '../../../core/perkara/citizen/citizen-texts.ts'
import type { FormerRow, LedgerRow, PayDay, Payment, StillOwed } from '../../../benefits/pembayaran/public.ts'
import type { Aid, AmountNote, FamilyAid } from '../../../benefits/penetapan/public.ts'
import type { Criterion } from '../../../benefits/program/public.ts'
import type { FamilyRank } from '../../../records/individu/public.ts'
import type { Kantor } from '../../../core/petugas/kantor-store.ts'
import type { Alasan } from '../../../core/aturan/alasan.ts'
import type { Foto } from '../../../intake/usulan/public.ts'
import type { OwnReferral } from '../pelayanan/read-own.ts'
import type { Holder } from '../../../administration/akses/ticket/holder.ts'
import type { Opening } from './read/read-openings.ts'
import type { LogReceipt } from '../../../benefits/log/receipt/receipt-store.ts'
import type { Words } from '../../../platform/lib/words/words.ts'
import type { Tie } from '../../../administration/akses/ticket/tie.ts'
import type { Recorded } from './aid/read-recorded.ts'
import type { ShownLocal } from './aid/read-local-aid.ts'
import type { Access } from '../../../administration/akses/ticket/access.ts'
import type { KeyedCase } from '../../../administration/akses/ticket/under-key.ts'
import type { MissingReport } from './aid/missing-reports.ts'
import type { OwnHandover } from './aid/read-handover.ts'
import type { OwnNeeds } from './needs/own-needs.ts'
import type { TicketUse } from '../../../core/perkara/citizen/ticket-use.ts'
import type { OwnPendamping } from './own-consent.ts'

/** A case as the holder of its ticket may see it, of any kind. */
export interface OwnCase {
  jenis: string
  audience: Audience
  part: OwnPart
  /**
   * For somebody who proposed another person: they see that the proposal came in and is being checked, but not the
   * result.
   */
  isBrief: boolean
  status: string
  periode: string
  /** That month is over, and the case still waits. */
  isPastMonth?: boolean
  created_at: Date
  /** When the next step is due. Null when nobody has to act, when it is late, or when the holder may not know it. */
  due: Date | null
  missed?: MissedDate | null
  /** Until when all steps have ended, for a holder who may not know which is the next. */
  end?: Date | null
  isLate: boolean
  steps: readonly {
    /** Of the case that it was taken on: this one, or the related one. */
    jenis: string
    tindakan: string
    waktu: Date
    /** Which stored step it is. */
    perkara_id?: string
    urutan?: number
    /** For the step of a party that is not on this installation. */
    dokumen?: Pick<Pencatatan, 'pihak' | 'nomor' | 'tanggal'> | undefined
  }[]
  /** The parties that are not on this installation: nobody here knows when they act. */
  luar?: readonly string[]
  notes: readonly { jenis: Exclude<JenisCatatan, 'pernyataan'>; waktu: Date }[]
  /** A ministry that is not on the installation has the last word: on this appeal, or on one against this decision. */
  isMinistrys?: boolean
  /** The reason for a refusal. */
  reason: (Alasan & { kode: string }) | null
  criterion?: Criterion | null
  /** What an officer wrote for this person with the last step: the reason, or what is missing. */
  words: string | null
  /** The person's newest answer in a matter that somebody else began. */
  reply?: string | null
  /** There is a reason, which this key does not read. */
  isReasonClosed?: boolean
  /** The newest appeal against a decision of this case, or the complaint that an objection was changed into. */
  related: Related | null
  forms: readonly HolderForm[]
  usulan: UsulanPart | null
  /** The last day on which the decision of the case can be contested, YYYY-MM-DD; null: there is none to contest. */
  contestUntil: string | null
  /** That day is over. */
  isPastContest?: boolean
  /** What the newest monthly decision gives the person and the family. Without `saya`, only what the proposal gave. */
  bantuan: AidPart | null
  /** Set when the ticket is tied to a person: the page is "Bantuan saya". */
  saya?: MyAid | null
  handover?: OwnHandover | undefined
  /** She is protected, so her case officer pays her, and no bank has her on its list. */
  isPaidByOfficer?: boolean
  /** Her protection ended so recently that a list which has gone out may still leave her to that officer. */
  wasPaidByOfficer?: boolean
  /** Null on a page that is not about its reader. */
  needs?: OwnNeeds | null
  /** Who opened the person's data. `nanti`: first an officer makes sure who asks. Null: the reader is somebody else. */
  openings: readonly Opening[] | 'nanti' | null
  /** An erased case has none. */
  access?: Access
  keyed?: readonly KeyedCase[]
  /** Those of them that say "I did not get this", newest first. */
  missing?: readonly MissingReport[]
  /** It was opened from the page of another ticket. */
  isUnderKey?: boolean
  /** On a ticket that an officer gave to somebody for their own data. */
  recorded?: Recorded | null
  /** The holder is known to be the person or their family, and may report in their name. */
  mayReport?: boolean
  /** Somebody has said that the person has died. */
  death?: ShownDeath | null
  peringkat?: FamilyRank | null
  /** They are listed without a decile: by when they should have one. */
  rankDue?: Due | null
  /** Referrals to services: this case itself, or those of its person. */
  pelayanan?: readonly OwnReferral[]
  /** The case is open in a region that is not served: its name, and what the office has answered. */
  outside?: { daerah: string; jawaban: string | null }
  /** Who else may know the PIN, and when the ticket was used. */
  ticket?: TicketUse
  /** The maker's ticket in the public log. */
  logged?: LogReceipt | null
  /** They can get the letter that says that they are in the register. */
  hasSurat: boolean
  /** How to reach the social office of the case. */
  kantor: Kantor | null
  /** The office of the village that a proposal named. Other cases may be in a village that the reader does not know. */
  kantorDesa: Kantor | null
}

/** A date that a proposal's page gave, and what was still awaited then. */
export interface MissedDate {
  due: Date
  awaited: keyof Words['kasus']['perkara']['semula']
}

/** A case that is shown on the page of another case. */
export interface Related
  extends Pick<OwnCase, 'jenis' | 'status' | 'due' | 'isLate' | 'created_at' | 'words' | 'isMinistrys'> {
  isKeberatan: boolean
  /** An appeal about a programme, and not about the case's decision. */
  isAboutAid?: boolean
  isReasonClosed?: boolean
  /** An appeal against a decision that was recorded by mistake, and taken back since. */
  isMoot?: boolean
}

/** The aid, with what each programme said about the money, newest first. */
export interface AidPart extends FamilyAid {
  /** The nearest day on which the time to contest one of these decisions ends, YYYY-MM-DD. */
  contestUntil: string
  list: readonly ShownAid[]
  /** On an untied ticket: the household is new on the list, so its rank is a result of the proposal too. */
  isNewcomer?: boolean
}

export interface ShownAid extends Aid {
  notes?: readonly AmountNote[]
  payments: readonly Payment[]
  /** A proposal of the family has named this programme. */
  isAsked: boolean
  /** An open proposal asks for it, so nobody is advised to propose. */
  isProposed: boolean
  /** Not on a card, whose PIN the village has seen. */
  arrears?: readonly StillOwed[]
  ledger?: readonly LedgerRow[]
  former?: readonly FormerRow[]
  payDays?: readonly PayDay[]
  /** It is granted, and whoever collects it has no NIK in the register. */
  awaitsNik?: boolean
  /** This ticket reads no payment of it. */
  isPlaceOnly?: true
}

/** What a tied ticket opens besides the programmes. */
export interface MyAid {
  reach: Tie['reach']
  /** As in `Access`. */
  isCard?: boolean
  isProtected: boolean
  /** YYYY-MM-DD */
  today: string
  /** Of all programmes, newest first. */
  payments: readonly Payment[]
  /** Aid from programmes made by form, with its own payments. */
  local?: readonly ShownLocal[]
  /** The holder is a child whose aid is withheld. */
  isAwaitingGuardian?: boolean
  stops: readonly Stop[]
  turns: readonly Turn[]
}

/** Why a programme's aid has stopped. */
export interface Stop {
  program: string
  /** Only its money is held back. A card tells this in place of the programme's news. */
  isHeld?: true
  /** Null where the reason is another adult's, and on a card. */
  alasan: string | null
  words: string | null
  waktu: Date | null
  /** The review that stopped it is the reader's own, and can still be contested. */
  mayContest?: boolean
}

/** Who can owe a family the next step. */
export type Party = keyof Words['saya']['pihak']

/** An open case, and who has to act on it. */
export interface Turn extends Due, Pick<OwnPart, 'title'>, Pick<OwnCase, 'missed'> {
  jenis: string
  status: string
  party: Party
  /** The ticket's own case, or its appeal. */
  isHere: boolean
  /** It is about the reader, and not about another member. */
  isOwn: boolean
}

/** Fields that only a proposal has. */
export interface UsulanPart {
  jenis_usulan: 'masuk_dtks' | 'bansos'
  /** The programme that was asked for by name. */
  program: string | null
  /** The regency decides about that programme itself. */
  isDaerah?: boolean
  rujukan: RujukanPart | null
  pendamping: OwnPendamping | null
  /** The ticket is her own, so it may let a companion follow the case. */
  isOwnToConsent: boolean
  fotoList: readonly Foto[]
}

/** Help to get a NIK. */
export interface RujukanPart {
  status: string
  /** What is missing, in the words of the civil registry's officer. */
  kurang: string | null
}

/**
 * Something that the holder can do now: an act of the step table, or another one. Its texts are in the catalogue
 * under its name.
 */
export interface HolderForm {
  tindakan: string
  perkara_id: string
  /** The status after the act. */
  ke?: string
  fields: TProperties
}

/** The acts by which the person answers in a matter that somebody else began. Their text is hers, and no officer's. */
export const ANSWER_ACTS: readonly string[] = ['answerSanggahan', 'answerKelayakan', 'answerPbi']

export function offersKeberatan({ forms }: Pick<OwnCase, 'forms'>): boolean {
  return forms.some(({ tindakan }) => tindakan === 'submitKeberatan')
}

/** The month's refusal of this programme can be contested. */
export function offersContestOf({ forms }: Pick<OwnCase, 'forms'>, program: string): boolean {
  const offered: { enum?: readonly string[] } =
    forms.find(({ tindakan }) => tindakan === 'contestAid')?.fields['program'] ?? {}
  return offered.enum?.includes(program) ?? false
}

export const PIN = { pin: Type.String({ pattern: '^[0-9]{6}$' }) }
export const WORDS = { isi: Kata }

/** The form to contest that the month did not give some of these programmes. */
export function contestForm(perkara_id: string, programs: readonly string[]): HolderForm[] {
  if (programs.length === 0) return []
  return [{ tindakan: 'contestAid', perkara_id, fields: { program: Type.Enum([...programs]), ...WORDS } }]
}

/** What the holder can do now. `options` are the possible steps of the case and its appeal, from the step tables. */
export function formsOf(
  { pengusul }: Pick<Holder, 'pengusul'>,
  { shows, takes = [] }: Audience,
  root: Pick<PerkaraRow, 'perkara_id' | 'jenis' | 'status' | 'tenggat'>,
  options: readonly (Option & { perkara_id: string })[],
  mayContest: boolean,
): HolderForm[] {
  const isBrief = pengusul === 'lain'
  const steps = options
    .filter(({ problem, isParaf }) => problem === null && !isParaf)
    .filter(({ act }) => !isBrief || takes.includes(act.tindakan))
    .map(({ act: { tindakan, fields, ke }, step, perkara_id }) => ({
      ...{ tindakan, perkara_id, ke: step.ke },
      fields: { ...fields, ...ke[step.ke] },
    }))
  const isOpen = root.tenggat !== null
  const isMaker = shows.includes('notes')
  const isAlone = options.every(({ perkara_id }) => perkara_id === root.perkara_id)
  const beside = [
    ...(isMaker && (isOpen || isBrief) ? [['addBukti', WORDS] as const] : []),
    ...(isMaker && !isBrief && mayContest ? [['submitKeberatan', WORDS] as const] : []),
    ...(isMaker && isAlone ? Object.entries(pageOf(root.jenis).askAgain?.[root.status] ?? {}) : []),
    ...(isMaker && !isBrief && !isOpen ? [['sayUnfinished', WORDS] as const] : []),
    ['changePin', PIN] as const,
  ]
  const forms = [
    ...steps,
    ...beside.map(([tindakan, fields]) => ({ tindakan, perkara_id: root.perkara_id, fields })),
  ]
  return forms.toSorted((a, b) => Number(ENDS.test(a.tindakan)) - Number(ENDS.test(b.tindakan)))
}

/** Acts that stop something stand last, where nobody presses them by mistake. */
const ENDS = /^(withdraw|stop|closeRujukan)/
