import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { KABAR_RULES } from '../../core/kabar/kabar-rules.ts'
import { type Akomodasi, NO_NEEDS } from '../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../core/penduduk/akomodasi/instructions.ts'
import { type LetterForm, readShownForm } from '../../core/penduduk/akomodasi/letter-form.ts'
import { routeLetters } from '../../core/penduduk/akomodasi/route-letters.ts'
import { findBahasaBulk } from '../../core/penduduk/bahasa-store.ts'
import type { Letter } from './arrange-letters.ts'
import type { Surat } from './surat.ts'

type Addressed = Pick<Surat, 'individu_id' | 'perkara_id' | 'isDead'>

/** The needs that hold for each of these notices: its person's, and those that its case has asked. */
export async function findNoticeNeeds(
  act: Act,
  notices: readonly Addressed[],
): Promise<(notice: Addressed) => Akomodasi> {
  const needs = await findNeeds(
    act,
    notices.map(({ individu_id }) => individu_id),
  )
  return ({ individu_id, perkara_id, isDead }) =>
    isDead ? NO_NEEDS : needs.of(individu_id, perkara_id === null ? [] : [perkara_id])
}

/**
 * Picks notices to print. Some were written by a session that reads no needs, or before records were merged: these are
 * routed now, and may then wait for another officer.
 */
export async function pickRouted(act: Act, pick: () => Promise<Surat[]>): Promise<Surat[]> {
  const notices = await pick()
  const people = [...new Set(notices.filter(({ isDead }) => !isDead).map(({ individu_id }) => individu_id))]
  const needs = await findNeeds(act, people)
  const asking = people.filter((id) => needs.entries(id).length > 0)
  const changed = await routeLetters(act, asking, needs)
  return changed > 0 ? pick() : notices
}

/** What the carrier of a letter has to do. */
export interface Carrying {
  instructions: string[]
  /** It arrives only when its carrier records that it was read out. */
  isReadAloud: boolean
  /** Her supporter receives it. */
  hasReceiver: boolean
}

/** By letter. */
export async function findCarrying(act: Act, letters: readonly Letter[]): Promise<Map<string, Carrying>> {
  const notices = letters.flatMap((one) => one.notices)
  const needsOf = await findNoticeNeeds(act, notices)
  const formOf = (notice: Surat): LetterForm => readShownForm(act, needsOf(notice))
  const heard = notices.filter((one) => isToRead(one, formOf(one)))
  const languages = await findBahasaBulk(
    act,
    heard.map(({ individu_id }) => individu_id),
  )
  const instruct = (notice: Surat, { isForFamily }: Letter): string[] => {
    const { receiver } = formOf(notice)
    const sentences = [
      ...formatInstructions(act, needsOf(notice)),
      ...(receiver === null ? [] : [say('surat_kepada_pendamping', { nama: receiver })]),
      ...(heard.includes(notice)
        ? [say('surat_bacakan', { bahasa: languages.get(notice.individu_id) ?? 'id' })]
        : []),
      ...(isReasonOral(notice) ? [say('surat_alasan_lisan')] : []),
    ]
    return isForFamily && sentences.length > 0
      ? [`${notice.nama_lengkap}: ${sentences.join(' ')}`]
      : sentences
  }
  return new Map(
    letters.map((letter) => [
      letter.surat_id,
      {
        instructions: [...new Set(letter.notices.flatMap((one) => instruct(one, letter)))],
        isReadAloud: letter.notices.some((one) => heard.includes(one)),
        hasReceiver: letter.notices.every((one) => formOf(one).receiver !== null),
      },
    ]),
  )
}

/** A case team's letter is neutral, unless it answers a report. */
function isReasonOral({ kode, isOpen, isDead }: Surat): boolean {
  return !isOpen && !isDead && KABAR_RULES[kode].closed !== undefined && !kode.startsWith('perubahan.')
}

/** A need that came too late to change the notice's route holds nothing up. */
export function isToRead({ antar }: Pick<Surat, 'antar'>, { isReadAloud }: LetterForm): boolean {
  return isReadAloud && (antar === 'lisan' || antar === 'dinas')
}
