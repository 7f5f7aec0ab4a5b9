import { randomUUID } from 'node:crypto'
import { Problem } from '../../../platform/lib/problem.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { criterionOf } from '../../../benefits/program/public.ts'
import { findAlasan } from '../../../core/aturan/find-alasan.ts'
import { nameOfProgram } from '../../../core/aturan/load-programs.ts'
import { isRefused } from '../../../oversight/keberatan/contest-aid.ts'
import type { CaseDesk } from '../case/case-desk.ts'
import type { Holder } from '../../../administration/akses/ticket/holder.ts'
import { offersKeberatan, type OwnCase } from '../case/own-case.ts'
import { sayAlasan, saySyarat } from '../case/words/reason-words.ts'
import type { TicketLock } from '../case/access/ticket-lock.ts'
import type { Reply, Talk } from './contest-sms.ts'
import { countSeptets, SMS_SEPTETS, toGsm7 } from './gateway/gsm7.ts'
import { readProgram } from './read/read-penilaian.ts'
import { readStatus } from './read/read-sms.ts'
import { sayUnopened } from './say-unopened.ts'
import { isDenial, readAside } from './read/read-talk.ts'
import { readBack } from './say-sms.ts'

export interface KeberatanDeps {
  lock: TicketLock
  desk: Pick<CaseDesk, 'read' | 'act'>
}

/** An appeal, or the question why. The PIN is not kept. */
export interface KeberatanDraft {
  untuk: 'keberatan' | 'alasan'
  /** Set once ticket and PIN have opened a case with something to contest. */
  opened?: { holder: Holder; id: string }
  /** The programmes to choose from; one, once it is chosen; none, for the decision of the case. */
  programs?: readonly string[]
  /** Why, as it was read back. */
  isi?: string
  tersegel?: 'ya'
}

/** A ticket and a PIN may take this many words. */
const TICKET_WORDS = 8
/** The most characters that an appeal takes. */
const MOST_REASON = 8_000

export async function startKeberatan(
  deps: KeberatanDeps,
  talk: Talk,
  untuk: KeberatanDraft['untuk'],
  rest: string,
): Promise<Reply> {
  return { ...(await converseKeberatan(deps, talk, { untuk }, rest)), isMiss: false }
}

/** Ticket and PIN, perhaps the programme, and why, which is read back. What follows the PIN in its message is taken as the next answer. */
export async function converseKeberatan(
  deps: KeberatanDeps,
  talk: Talk,
  draft: KeberatanDraft,
  text: string,
): Promise<Reply> {
  const { keberatan: kata } = wordsIn(talk.bahasa).sms
  const { opened, programs = [] } = draft
  if (!opened) return open(deps, talk, draft, text)
  if (programs.length > 1) {
    const program = chooseProgram(text, programs)
    return program
      ? { jawab: kata.isi, draft: { ...draft, programs: [program] } }
      : { jawab: kata.program, draft, isMiss: text.trim() !== '' }
  }
  const { isi, ...unsaid } = draft
  const aside = readAside(text)
  if (isi !== undefined && aside === 'yes') return send(deps, talk, { ...draft, opened, isi })
  if (aside === 'wrong' || isDenial(text)) return { jawab: kata.isi, draft: unsaid }
  // one word, or the ticket again, is no reason
  const isReason = /\p{L}\S*\s+\S*\p{L}/u.test(text) && !readStatus(text) && aside !== 'yes'
  const longer = `${isi ?? ''} ${text.trim()}`.trim()
  const said = isReason && longer.length <= MOST_REASON ? longer : isi
  const isMiss = said === isi && text.trim() !== ''
  if (said === undefined) return { jawab: kata.isi, draft, isMiss }
  const { dibaca } = wordsIn(talk.bahasa).sms
  return { jawab: readBack(dibaca.keberatan, [said], kata.kirim), draft: { ...draft, isi: said }, isMiss }
}

async function send(
  deps: KeberatanDeps,
  talk: Talk,
  draft: KeberatanDraft & Required<Pick<KeberatanDraft, 'opened' | 'isi'>>,
): Promise<Reply> {
  const { keberatan: kata } = wordsIn(talk.bahasa).sms
  const { holder, id } = draft.opened
  const [program] = draft.programs ?? []
  const tindakan = program ? 'contestAid' : 'submitKeberatan'
  const body = {
    'isi.isi': draft.isi,
    'isi.tersegel': draft.tersegel,
    ...(program && { 'isi.program': program }),
  }
  try {
    // every conversation starts in Indonesian, which is then nobody's choice
    const bahasa = talk.bahasa === 'id' ? undefined : talk.bahasa
    await deps.desk.act(holder, {
      id,
      tindakan,
      perkara_id: holder.akar_id,
      ke: '',
      body,
      kanal: 'sms',
      bahasa,
    })
    return { jawab: kata.jadi, draft: null }
  } catch (error) {
    if (!(error instanceof Problem)) throw error
    if (error.code === 'keberatan.lewat_waktu') return { jawab: kata.lewat, draft: null }
    const isKnown = error.code === 'keberatan.sudah_ada' || error.code === 'perkara.isi_lain'
    return { jawab: isKnown ? kata.sudah : kata.kosong, draft: null }
  }
}

async function open(deps: KeberatanDeps, talk: Talk, draft: KeberatanDraft, text: string): Promise<Reply> {
  const { sms } = wordsIn(talk.bahasa)
  const typed = splitTicket(text)
  if (!typed) return { jawab: sms.keberatan.tiket, draft, isMiss: true }
  let holder: Holder | null
  try {
    holder = await deps.lock.open(talk.asal, typed.tiket, typed.pin)
  } catch (error) {
    if (error instanceof Problem) return { jawab: sayUnopened(talk.bahasa, error), draft: null }
    throw error
  }
  if (!holder) return { jawab: sms.tidakCocok, draft }
  const [refused, own] = await findRefused(deps, holder)
  if (own.outside) return { jawab: sms.desaLuar, draft: null }
  const isDecided = offersKeberatan(own)
  const hasOwnDecision = isDecided || own.reason !== null || own.related !== null
  if (own.access?.isCard && (own.saya ?? own.bantuan) && !hasOwnDecision)
    return { jawab: wordsIn(talk.bahasa).saya.sms.kartu, draft: null }
  if (draft.untuk === 'alasan') return { jawab: sayWhy(talk.bahasa, own, typed.rest), draft: null }
  const programs = isDecided ? [] : programsOf(own)
  if (!isDecided && programs.length === 0) return { jawab: sayNothing(talk.bahasa, own), draft: null }
  return converseKeberatan(
    deps,
    talk,
    { ...draft, opened: { holder: refused, id: randomUUID() }, programs },
    typed.rest,
  )
}

/** A family has one key, so the decision that it means may be that of another case on its receipt. */
async function findRefused({ desk }: KeberatanDeps, key: Holder): Promise<[Holder, OwnCase]> {
  const own = await desk.read(key, true)
  const others = offersKeberatan(own) ? [] : (own.keyed ?? []).filter(({ isReport }) => !isReport)
  for (const { holder } of others) {
    const other = await desk.read(holder)
    if (offersKeberatan(other)) return [holder, other]
  }
  return [key, own]
}

function splitTicket(text: string): { tiket: string; pin: string; rest: string } | null {
  const words = text.trim().split(/[\s#]+/)
  for (let count = 1; count <= TICKET_WORDS; count++) {
    const found = readStatus(words.slice(0, count).join(' '))
    if (found) return { ...found, rest: words.slice(count).join(' ') }
  }
  return null
}

function programsOf({ forms }: OwnCase): string[] {
  const field: { enum?: readonly string[] } =
    forms.find(({ tindakan }) => tindakan === 'contestAid')?.fields['program'] ?? {}
  return [...(field.enum ?? [])]
}

function chooseProgram(text: string, programs: readonly string[]): string | undefined {
  return readProgram(
    text,
    programs.map((program) => ({ program, nama: nameOfProgram(program) })),
  )?.program
}

function sayNothing(bahasa: Bahasa, { related, contestUntil }: OwnCase): string {
  const { sudah, lewat, kosong } = wordsIn(bahasa).sms.keberatan
  if (contestUntil !== null) return lewat
  return related?.isKeberatan && related.status !== 'ditarik' ? sudah : kosong
}

/**
 * Why the case was refused, or a programme that the text names. STATUS never says this, because the telephone may be somebody
 * else's; here the holder has asked for it.
 */
function sayWhy(bahasa: Bahasa, own: OwnCase, text: string): string {
  if (own.isReasonClosed) return wordsIn(bahasa).saya.sms.kartu
  const { tanpaAlasan, panjang } = wordsIn(bahasa).sms.keberatan
  const refused = own.bantuan?.list.filter(isRefused) ?? []
  const named = chooseProgram(
    text,
    refused.map(({ program }) => program.program),
  )
  const isOwn = named === undefined && (own.reason !== null || own.words !== null)
  const aid = isOwn
    ? undefined
    : refused.find(({ program }) => named === undefined || program.program === named)
  const reason = aid ? findAlasan(aid.alasan, aid.program.program) : own.reason
  const criterion = aid ? criterionOf(aid.program, aid.alasan) : own.criterion
  const isQuoted = reason?.kode === 'kementerian.beralasan'
  const lines = [
    aid && `${aid.program.program}:`,
    !(criterion && 'kriteria' in criterion) && reason && sayAlasan(bahasa, reason).kata,
    criterion && saySyarat(bahasa, criterion),
    !aid && (isQuoted || !reason) && own.words,
  ]
  const whole = toGsm7(lines.filter(Boolean).join(' '))
  if (whole === '') return tanpaAlasan
  const fits = (said: string) => (countSeptets(said) ?? Infinity) <= SMS_SEPTETS
  if (fits(whole)) return whole
  const words = whole.split(' ').slice(0, SMS_SEPTETS)
  const cut = words.map((_, at) => toGsm7(`${words.slice(0, at).join(' ')}... ${panjang}`))
  return cut.findLast(fits) ?? panjang
}
