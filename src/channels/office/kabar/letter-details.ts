import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { KodeKabar } from '../../../core/kabar/kabar.ts'
import { LETTER_ONLY } from '../../../core/kabar/kabar-rules.ts'
import { findBahasaBulk } from '../../../core/penduduk/bahasa-store.ts'
import { kelayakan } from '../../../benefits/kelayakan/steps.ts'
import { pbi } from '../../../benefits/pbi/steps.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { readSteps } from '../../../core/perkara/read-steps.ts'
import { handTiket, issuePin, pinIndex, type Receipt } from '../../../core/perkara/tiket.ts'
import { type Criterion, findCriterion } from '../../../benefits/program/criterion.ts'
import type { Bahasa } from '../../../platform/lib/words/words.ts'
import { ALASAN_TIDAK_LAYAK } from '../../../intake/usulan/alasan.ts'
import { usulan } from '../../../intake/usulan/steps.ts'
import type { Surat } from './surat.ts'

/** What a letter says besides the texts of its notices. */
export interface Details {
  /** By ticket. */
  pins: ReadonlyMap<string, string | null>
  /** By case. */
  proposals: ReadonlyMap<string, { program: string | null; kata: string }>
  /** By notice. */
  refusals: ReadonlyMap<string, Refusal>
  /** By person. */
  languages: ReadonlyMap<string, Bahasa>
  /** The site at which a ticket is opened. */
  host: string | null
}

interface Refusal {
  /** The reason's code, when an officer chose it. */
  alasan: string | null
  criterion: Criterion | null
}

/** A dead person's case is not opened to whoever gets the letter, so it has no PIN. */
export async function readDetails(act: Act, notices: readonly Surat[]): Promise<Details> {
  const living = notices.filter(({ isDead }) => !isDead)
  const open = notices.filter(({ isOpen }) => isOpen)
  return {
    host: act.asal?.origin.replace(/^https?:\/\//, '') ?? null,
    languages: await findBahasaBulk(
      act,
      notices.map(({ individu_id }) => individu_id),
    ),
    pins: await findPins(act, living),
    proposals: await readProposals(act, open),
    refusals: await readRefusals(act, living),
  }
}

/**
 * The first PINs of tickets that the person never saw, so that they can answer at home. One that the person has changed since
 * then opens nothing.
 */
async function findPins(act: Act, letters: readonly Surat[]): Promise<ReadonlyMap<string, string | null>> {
  const list = letters.flatMap(({ kode, perkara_id, kiriman_id, kode_kabkota }) =>
    LETTER_ONLY.includes(kode) && perkara_id !== null && kiriman_id !== null
      ? [{ perkara_id, kiriman_id, kode_kabkota, sebagai: 'subjek' as const }]
      : [],
  )
  const first = await handTiket(act, list)
  return new Map([...first, ...(await givePins(act, letters))].map(({ tiket, pin }) => [tiket, pin]))
}

/** Who was proposed in a file gets the PIN with the first letter; printed again, it is the same, until the person changes it. */
async function givePins(act: Act, letters: readonly Surat[]): Promise<Receipt[]> {
  const byCase = new Map(
    letters.flatMap(({ perkara_id, kiriman_id, isFromFile, ...one }) =>
      isFromFile && perkara_id !== null && kiriman_id !== null
        ? [[perkara_id, { ...one, perkara_id, kiriman_id, sebagai: 'pembuat' as const }] as const]
        : [],
    ),
  )
  const given: Receipt[] = []
  for (const first of await handTiket(act, [...byCase.values()])) {
    const { perkara_id, tiket, pin } = first
    const one = byCase.get(perkara_id)
    if (!one || pin === null) continue
    if (one.pin_bi === null) await issuePin(act, usulan, one, { tiket, pin })
    if (one.pin_bi === null || pinIndex(act.keystore, tiket, pin).equals(one.pin_bi)) given.push(first)
  }
  return given
}

/** So much of the officer's words fits on half a sheet. */
const MOST_WORDS = 300

/** What may end, and why in the officer's own words, so that somebody without a telephone knows what to answer. */
async function readProposals(act: Act, letters: readonly Surat[]): Promise<Details['proposals']> {
  const asked = letters.flatMap(({ kode, perkara_id, ...one }) =>
    LETTER_ONLY.includes(kode) && perkara_id !== null
      ? [{ ...one, perkara_id, isPbi: kode.startsWith('pbi.') }]
      : [],
  )
  const { rows } = await sql<{ perkara_id: string; program: string }>`
    select perkara_id, program from kelayakan
    where perkara_id = any (${asked.map((one) => one.perkara_id)}::uuid[])`.execute(act.tx)
  const targets = new Map(rows.map(({ perkara_id, program }) => [perkara_id, program]))
  const found = new Map<string, { program: string | null; kata: string }>()
  for (const one of asked) {
    const steps = await readSteps(act, one.isPbi ? pbi : kelayakan, one)
    const kata = steps.findLast(({ alasan }) => alasan !== null)?.kata ?? ''
    const short = kata.length > MOST_WORDS ? `${kata.slice(0, MOST_WORDS)} …` : kata
    found.set(one.perkara_id, { program: targets.get(one.perkara_id) ?? null, kata: short })
  }
  return found
}

const REFUSALS: readonly KodeKabar[] = [
  'usulan.tidak_layak',
  'pbi.ditolak',
  'kelayakan.berhenti',
  'penetapan.hasil',
]

/** Why a case was refused, and by which criterion: who gets a letter may have no way to open the case's page. */
async function readRefusals(act: Act, letters: readonly Surat[]): Promise<Details['refusals']> {
  const found = new Map<string, Refusal>()
  for (const { kabar_id, kode, perkara_id, kode_kabkota, alasan, created_at, isOpen } of letters) {
    if (!isOpen || perkara_id === null || alasan === null || !REFUSALS.includes(kode)) continue
    const criterion = await findCriterion(act, {
      perkara_id,
      kode_kabkota,
      alasan,
      periode: periodeOf(created_at),
    })
    found.set(kabar_id, { alasan: Object.hasOwn(ALASAN_TIDAK_LAYAK, alasan) ? alasan : null, criterion })
  }
  return found
}
