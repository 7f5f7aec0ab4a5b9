import type { Act } from '../../platform/audit/act.ts'
import { isActOnLaptop } from '../../platform/db/installation/laptop.ts'
import { describeOffice } from '../../core/export/letterhead.ts'
import { KABAR_RULES, LETTER_ONLY } from '../../core/kabar/kabar-rules.ts'
import { findBahasaBulk } from '../../core/penduduk/bahasa-store.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'
import type { Letter } from './arrange-letters.ts'
import { readChanges, type StatedChange } from './letter-changes.ts'
import type { PayDay } from '../../benefits/pembayaran/public.ts'
import { readNewDays } from './letter-days.ts'
import { readDeaths } from './letter-deaths.ts'
import { type LetterHandover, readLetterHandovers } from './letter-handover.ts'
import { type LetterAid, type LetterLocal, readLetterAid, readLetterLocal } from './read-letter-aid.ts'
import { type Outcome, readOutcomes } from './read-outcome.ts'
import type { Surat } from './surat.ts'
import { PRINTERS } from './waiting.ts'
import { findStatedByTeam } from './find-stated.ts'
import { findPins } from './letter-keys.ts'
import { type LetterSanggahan, readLetterSanggahan } from './letter-sanggahan.ts'
import { type UsulanProgress, readUsulanProgress } from './letter-proposals.ts'

/** What a letter says besides the texts of its notices. */
export interface Details {
  /** The social office prints it, so it may state what the village may not read. */
  isByOffice: boolean
  now: Date
  /** By ticket. */
  pins: ReadonlyMap<string, string | null>
  /** The notices of a case team whose letter says what they are about. */
  statedByTeam: ReadonlySet<string>
  /** By notice. */
  outcomes: ReadonlyMap<string, Outcome>
  sanggahan: ReadonlyMap<string, LetterSanggahan>
  progress: ReadonlyMap<string, UsulanProgress>
  changes: ReadonlyMap<string, readonly StatedChange[]>
  deaths: ReadonlyMap<string, string>
  newDays: ReadonlyMap<string, readonly PayDay[]>
  /** By letter. */
  aid: Map<string, LetterAid[]>
  local: Map<string, LetterLocal[]>
  handovers: ReadonlyMap<string, LetterHandover>
  /** The letters in which no local aid ends or changes. */
  grantsOnly: ReadonlySet<string>
  /** By regency. */
  offices: Map<string, { kop: readonly string[]; alamat: string }>
  /** By person. */
  languages: ReadonlyMap<string, Bahasa>
  /** The site at which a ticket is opened. */
  host: string | null
  /** False on a village's laptop, where a ticket opens nothing from home. */
  hasSite: boolean
}

/**
 * Decides what a print may hold. The village's has a reason only where it starts the time to answer that reason, and neither
 * reason nor PIN once the office has printed them. A dead person's case is not opened to whoever gets the letter, so it has no PIN.
 */
export async function readDetails(act: Act, letters: readonly Letter[]): Promise<Details> {
  const isByOffice = PRINTERS.includes(act.actor.peran)
  const notices = letters.flatMap((one) => one.notices)
  const isReadable = (one: Surat): boolean => isByOffice || !one.isOpen || !one.isPrintedByOffice
  const byTeam = await findStatedByTeam(act, notices)
  const stated = notices
    .filter(isReadable)
    .filter(
      ({ kode, isOpen, isDead }) =>
        isOpen &&
        KABAR_RULES[kode].closed &&
        (isByOffice || KABAR_RULES[kode].kind === 'task' || (isDead && LETTER_ONLY.includes(kode))),
    )
  const details: Details = {
    isByOffice,
    now: act.now,
    host: act.asal?.origin.replace(/^https?:\/\//, '') ?? null,
    hasSite: !isActOnLaptop(act),
    languages: await findBahasaBulk(
      act,
      [...notices, ...letters.flatMap((one) => one.guardian ?? [])].map(({ individu_id }) => individu_id),
    ),
    pins: await findPins(
      act,
      letters.map((one) => ({ ...one, notices: one.notices.filter(isReadable) })),
      isByOffice,
    ),
    statedByTeam: new Set(byTeam.map(({ kabar_id }) => kabar_id)),
    outcomes: await readOutcomes(act, [...stated, ...byTeam]),
    sanggahan: await readLetterSanggahan(act, byTeam),
    progress: await readUsulanProgress(act, notices),
    changes: await readChanges(act, letters, isByOffice),
    deaths: await readDeaths(act, notices),
    newDays: await readNewDays(act, notices, isByOffice),
    aid: new Map(),
    local: new Map(),
    handovers: await readLetterHandovers(act, isByOffice ? letters : []),
    grantsOnly: new Set(letters.filter(hasOnlyGrants).map(({ surat_id }) => surat_id)),
    offices: new Map(),
  }
  for (const kode of new Set(notices.map(({ kode_kabkota }) => kode_kabkota)))
    details.offices.set(kode, await describeOffice(act, kode))
  for (const letter of isByOffice ? letters : []) {
    details.aid.set(letter.surat_id, await readLetterAid(act, letter, details.outcomes))
    details.local.set(letter.surat_id, await readLetterLocal(act, letter))
  }
  return details
}

function hasOnlyGrants({ notices }: Letter): boolean {
  return notices.every(({ kode }) => kode === 'anggaran.masuk' || !kode.startsWith('anggaran.'))
}
