import { Problem } from '../../../platform/lib/problem.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { type Question, QUESTIONS } from '../../../measures/indikator/penilaian.ts'
import type { CaseDesk } from '../case/case-desk.ts'
import type { Holder } from '../../../administration/akses/ticket/holder.ts'
import { findRatable } from '../case/aid/rate-aid.ts'
import type { TicketLock } from '../case/access/ticket-lock.ts'
import { readIntent } from './read/read-intent.ts'
import { readCommand, readStatus } from './read/read-sms.ts'
import { type Rated, readKeyword, readProgram, readReply } from './read/read-penilaian.ts'
import type { SmsDialog, SmsStep } from './sms.ts'
import { sayUnopened } from './say-unopened.ts'

/** A rating under way. The PIN is not kept. */
export interface PenilaianDraft {
  /** Null until ticket and PIN were sent. */
  holder: Holder | null
  /** What may be rated; one, once it is chosen. */
  programs: readonly Rated[]
  answers: readonly (boolean | null)[]
}

interface Deps {
  lock: TicketLock
  desk: Pick<CaseDesk, 'read' | 'rate'>
}

/** A longer message is about something else, perhaps an emergency, and goes to the rest of the conversation. */
const MOST_WORDS = 6

/**
 * The scorecard by SMS: NILAI, ticket and PIN, then four questions. Each answer is stored at once. No reply names a programme: the
 * telephone may be somebody else's. Null: the message is not part of a rating, and ends one that is under way.
 */
export async function converseRating(
  deps: Deps,
  dialog: SmsDialog,
  text: string,
  asal: string,
): Promise<SmsStep | null> {
  const begun = readKeyword(text)
  const ticket = readStatus(begun?.sisa ?? text)
  // in a form the word may be somebody's name
  if (begun && (ticket || (begun.sisa === '' && dialog.isian === null))) {
    const bahasa = begun.bahasa === 'id' ? dialog.bahasa : begun.bahasa
    return ticket
      ? open(deps, bahasa, ticket, asal)
      : ask(bahasa, { holder: null, programs: [], answers: [] })
  }
  const { bahasa, penilaian: draft } = dialog
  if (!draft) return null
  const command = readCommand(text, true)?.command
  if (command === 'stop') return end(bahasa, wordsIn(bahasa).sms.nilai.batal)
  if (command !== undefined && command !== 'lupa') return null
  if (draft.holder === null) return ticket ? open(deps, bahasa, ticket, asal) : null
  if (text.trim().split(/\s+/).length > MOST_WORDS) return null
  if (draft.programs.length === 1) return answer(deps, bahasa, { ...draft, holder: draft.holder }, text)
  const chosen = readProgram(text, draft.programs)
  return chosen ? ask(bahasa, { ...draft, programs: [chosen] }) : askAgain(bahasa, draft, text)
}

async function open(
  { lock, desk }: Deps,
  bahasa: Bahasa,
  { tiket, pin }: { tiket: string; pin: string },
  asal: string,
): Promise<SmsStep> {
  const { sms } = wordsIn(bahasa)
  try {
    const holder = await lock.open(asal, tiket, pin)
    if (!holder) return { ...ask(bahasa, { holder, programs: [], answers: [] }), jawab: sms.tidakCocok }
    const own = await desk.read(holder, true)
    if (own.access?.isCard) return end(bahasa, wordsIn(bahasa).jalan.kunci.nilai)
    const programs = findRatable(own).map(({ program, nama }) => ({
      program,
      nama,
    }))
    return programs.length === 0
      ? end(bahasa, sms.nilai.kosong)
      : ask(bahasa, { holder, programs, answers: [] })
  } catch (error) {
    if (error instanceof Problem) return end(bahasa, sayUnopened(bahasa, error))
    throw error
  }
}

async function answer(
  { desk }: Deps,
  bahasa: Bahasa,
  draft: PenilaianDraft & { holder: Holder },
  text: string,
): Promise<SmsStep | null> {
  const { nilai: kata } = wordsIn(bahasa).sms
  const reply = readReply(questionOf(draft), text)
  if (reply === undefined) return askAgain(bahasa, draft, text)
  const all = [...draft.answers, reply]
  const [sampai = null, utuh = null, tepat_waktu = null, berguna = null] = all
  if (sampai === null) return askAgain(bahasa, draft, text)
  const program = draft.programs[0]?.program ?? ''
  const answers = { sampai, utuh, tepat_waktu, berguna }
  if (!(await desk.rate(draft.holder, { program, answers, kanal: 'sms' }))) return end(bahasa, kata.kosong)
  if (!sampai) return end(bahasa, `${kata.jadi} ${kata.diperiksa}`)
  if (all.length < QUESTIONS.length) return ask(bahasa, { ...draft, answers: all })
  return end(bahasa, all.includes(false) ? `${kata.jadi} ${kata.adukan}` : kata.jadi)
}

function questionOf({ answers }: PenilaianDraft): Question {
  return QUESTIONS[answers.length] ?? 'berguna'
}

function ask(bahasa: Bahasa, penilaian: PenilaianDraft): SmsStep & { jawab: string } {
  const { nilai: kata } = wordsIn(bahasa).sms
  const question = penilaian.programs.length > 1 ? kata.program : kata.tanya[questionOf(penilaian)]
  return {
    dialog: { bahasa, isian: null, penilaian },
    jawab: penilaian.holder === null ? kata.tiket : question,
  }
}

function askAgain(bahasa: Bahasa, draft: PenilaianDraft, text: string): SmsStep | null {
  if (readIntent(text) === 'petugas') return null
  const step = ask(bahasa, draft)
  return { ...step, jawab: `${wordsIn(bahasa).sms.nilai.ulang} ${step.jawab}` }
}

function end(bahasa: Bahasa, jawab: string): SmsStep {
  return { dialog: { bahasa, isian: null }, jawab }
}
