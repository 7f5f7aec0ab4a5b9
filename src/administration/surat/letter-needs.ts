import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import type { Need } from '../../core/form/need-question.ts'
import { KABAR_RULES } from '../../core/kabar/kabar-rules.ts'
import {
  type Akomodasi,
  combineEntries,
  type Entry,
  isEmpty,
  NO_NEEDS,
} from '../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../core/penduduk/akomodasi/instructions.ts'
import { type LetterForm, readShownForm } from '../../core/penduduk/akomodasi/letter-form.ts'
import { type NoticeNeeds, routeLetters } from '../../core/penduduk/akomodasi/route-letters.ts'
import { findBahasaBulk } from '../../core/penduduk/bahasa-store.ts'
import type { Letter } from './arrange-letters.ts'
import { findNoticeGuardians, findYoungWards, joinWardResults } from './letter-guardians.ts'
import type { Surat } from './surat.ts'

type Addressed = Pick<Surat, 'kabar_id' | 'individu_id' | 'perkara_id' | 'isDead'>

/** The needs that hold for each of these notices: its person's, those that its case has asked, and its reader's. */
export async function findNoticeNeeds(
  act: Act,
  notices: readonly Addressed[],
): Promise<(notice: Addressed) => Akomodasi> {
  const needs = await findReaderNeeds(act, [...new Set(notices.map(({ individu_id }) => individu_id))])
  return ({ kabar_id, individu_id, perkara_id, isDead }) =>
    isDead ? NO_NEEDS : needs.of(individu_id, perkara_id === null ? [] : [perkara_id], kabar_id)
}

const OF_READING: readonly Need[] = ['huruf_besar', 'mudah', 'dibacakan']

/** A child's notice also follows her guardian's needs. A form that was asked for a young child is for whoever reads to her. */
async function findReaderNeeds(
  act: Act,
  people: readonly string[],
): Promise<NoticeNeeds & { hasAny: boolean }> {
  const guardians = await findNoticeGuardians(act, people)
  const readers = [...people, ...[...guardians.values()].map((one) => one.individu_id)]
  const wards = await findYoungWards(act, readers)
  const everybody = [...readers, ...[...wards.values()].flat().map((one) => one.individu_id)]
  const needs = await findNeeds(act, everybody)
  const listForWards = (reader: string): Akomodasi[] =>
    (wards.get(reader) ?? [])
      .map(({ individu_id }) => needs.of(individu_id))
      .filter((one) => !one.needs.includes('sendirian'))
      .map((one) => ({
        ...NO_NEEDS,
        isShared: one.isShared,
        needs: one.needs.filter((need) => OF_READING.includes(need)),
      }))
  return {
    hasAny: everybody.some((id) => needs.entries(id).length > 0),
    of(individu_id, cases, kabar_id) {
      const own = needs.of(individu_id, cases)
      const guardian = guardians.get(kabar_id)?.individu_id
      const others = [...(guardian ? [needs.of(guardian)] : []), ...listForWards(guardian ?? individu_id)]
      if (others.every(isEmpty)) return own
      const entries = [own, ...others].map((one): Entry => ({ ...one, taraf: 'tambah', perkara_id: null }))
      return { ...combineEntries(entries, []), confirmedOn: own.confirmedOn }
    },
  }
}

/**
 * Picks notices to print. Some were written by a session that reads no needs, or before records were merged, or follow
 * another reader's needs: these are routed now, and may then wait for another officer.
 */
export async function pickRouted(act: Act, pick: () => Promise<Surat[]>): Promise<Surat[]> {
  const notices = await pick()
  const people = [...new Set(notices.filter(({ isDead }) => !isDead).map(({ individu_id }) => individu_id))]
  const needs = await findReaderNeeds(act, people)
  const changed = await routeLetters(act, needs.hasAny ? people : [], needs)
  return joinWardResults(act, changed > 0 ? await pick() : notices)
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
function isReasonOral({ kode, isOpen, isDead, isSealed }: Surat): boolean {
  if (kode.startsWith('aduan.') && !isSealed) return false
  if (kode === 'individu.dikabarkan_meninggal') return !isOpen
  return !isOpen && !isDead && KABAR_RULES[kode].closed !== undefined && !kode.startsWith('perubahan.')
}

/** A need that came too late to change the notice's route holds nothing up. */
export function isToRead({ antar }: Pick<Surat, 'antar'>, { isReadAloud }: LetterForm): boolean {
  return isReadAloud && (antar === 'lisan' || antar === 'dinas')
}
