import type { Act } from '../../../platform/audit/act.ts'
import { NATIONAL_ROLES } from '../../../platform/db/transaction.ts'
import { bahasaShown, say, showIn } from '../../../platform/lib/language.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import type { About, FindChoices, Link, LookAbout, Section } from '../../../core/perkara/look.ts'
import { nameOfProgram } from '../../../core/aturan/load-programs.ts'
import { PROGRAM_PAGE, rulesAddress } from '../look-program.ts'
import { lookTanggapan } from './tanggapan-store.ts'
import { type Consultation, listUnexplained, readConsultations } from './outcome.ts'
import { type Rancangan, sourceOf } from './rancangan-store.ts'
import { sayDecision, sayNumbers, sayProposedChange } from './say-outcome.ts'

/** Who publishes numbers, or confirms the record of them. */
export const DECIDERS = ['menteri', 'kepala_opd', 'penandatangan'] as const

/** A programme's page shows so many of each draft's comments; the form for the reply shows all. */
const NEWEST = 20

/** The drafts that this officer's office has opened. */
export async function readOwnDrafts(act: Act): Promise<Consultation[]> {
  const { peran, tugas } = act.actor
  if (peran !== 'pusdatin' && !isDecider(act)) return []
  const own = NATIONAL_ROLES.includes(peran) ? [''] : tugas
  return (await readConsultations(sourceOf(act), act.now)).filter((one) => own.includes(one.kode_wilayah))
}

function isDecider({ actor }: Act): boolean {
  return DECIDERS.some((peran) => peran === actor.peran)
}

/** A programme's drafts, newest first: what became of each, what people wrote, and what to do next. */
export async function lookDrafts(act: Act, kode: string): Promise<Section[]> {
  const sections: Section[] = []
  for (const draft of (await readOwnDrafts(act)).filter(({ program }) => program === kode)) {
    const mayExplain = isDecider(act) && listUnexplained(draft).length > 0
    sections.push(
      { ...lookOutcome(draft), ...(mayExplain && { next: linkAct('explainRancangan', draft) }) },
      { ...(await lookTanggapan(act, draft.rancangan_id, NEWEST)), next: linkAct('answerRancangan', draft) },
    )
  }
  return sections
}

export const lookDraft: LookAbout = async (act, typed) => {
  const draft = (await readOwnDrafts(act)).find((one) => one.rancangan_id === typed['rancangan_id'])
  if (!draft) return null
  const { rancangan_id, program, hasil } = draft
  return {
    ...aboutProgram(program),
    sections: [showIn('id', () => lookOutcome(draft)), await lookTanggapan(act, rancangan_id, null)],
    values: { tarik_rancangan: 'false' },
    chosen: { rancangan_id, kode_program: program, ...(hasil !== 'belum' && { tarik_rancangan: 'false' }) },
  }
}

export const chooseRancangan: FindChoices = async (act) =>
  (await readOwnDrafts(act)).map((one) => ({
    value: one.rancangan_id,
    text: `${nameOfProgram(one.program)}, ${linkPublic(one).text}`,
  }))

function lookOutcome(draft: Consultation): Section {
  const { rancangan: kata } = wordsIn(bahasaShown())
  return {
    title: `${say('rancangan_id')}: ${kata.hasil[draft.hasil]}`,
    rows: [
      [say('rancangan.halaman_umum'), linkPublic(draft)],
      [say('tanggapan_sampai'), draft.sampai],
      ...draft.decisions.flatMap((one) => [
        [kata.keputusan, `${sayNumbers(bahasaShown(), one).join('; ')}. ${sayDecision(bahasaShown(), one)}`],
        ...(one.reason ? [[kata.sebabDini, one.reason]] : []),
      ]),
      ...draft.replies.map(({ isi }) => [kata.jawaban, isi ?? '']),
    ],
  }
}

export function aboutProgram(kode: string): Omit<About, 'sections'> {
  const title = nameOfProgram(kode)
  return {
    title,
    back: { href: rulesAddress(kode), text: title },
    beside: [],
    links: [],
    presets: [],
    values: {},
  }
}

export function linkPublic(draft: Rancangan): Link {
  const text = sayProposedChange(bahasaShown(), draft).join('; ')
  return { href: `/rancangan?rancangan_id=${draft.rancangan_id}`, text }
}

export function linkAct(tindakan: string, { rancangan_id }: Rancangan): Link {
  return { href: `${PROGRAM_PAGE}/${tindakan}?rancangan_id=${rancangan_id}`, text: say(tindakan) }
}
