import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { TO_PHONE_ON_RECORD } from '../../core/kabar/kabar-rules.ts'
import { isOvertakenSql } from '../../core/kabar/overtaken.ts'
import { isOwedSql, MAY_BE_CLOSED, MAY_BE_OWED } from '../../core/kabar/paper.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { countItems } from '../../core/work/read-work.ts'
import { defineWork, dueAfter, type Work, type WorkItem } from '../../core/work/work.ts'
import { type Cetakan, MOST_PRINTS, reopenUntold } from './cetakan-store.ts'
import { countLetters, countStack, findOldestLetter, type LetterCount } from './count-letters.ts'
import { KABAR_PAGE } from './kabar-address.ts'
import { pickNotices, readNotices, type Surat } from './surat.ts'
import { IS_BY_OFFICE, IS_OPEN, IS_WAITING, LETTER_DAYS, letterIdSql, NOTICES, PRINTERS } from './waiting.ts'

// The letters that the social office prints and folds shut, for the village to carry. Whoever pays out must not be able to
// keep the amount from a family.

export const officeLettersWork: Work = defineWork('surat_keputusan', {
  cost: { kind: 'surat', class: 'batch', unit: 'office', minutes: 1.5 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: KABAR_PAGE,
  async waiting(act) {
    const stack = await countStack(act, isUnprinted(act))
    return stack.map(({ since, jumlah, isCapped = false }) => ({ ...itemOf({ since }), jumlah, isCapped }))
  },
  uncounted: async (act) => (await findOldestLetter(act, isUnprinted(act))).map(itemOf),
})

function itemOf({ since }: Pick<LetterCount, 'since'>): WorkItem {
  return { due: dueAfter(since, LETTER_DAYS), since, href: KABAR_PAGE }
}

export interface OfficeStack {
  /** Letters to print. */
  jumlah: number
  villages: readonly { desa: string; jumlah: number }[]
  /** The newest prints, which can be fetched again. */
  prints: readonly Omit<Cetakan, 'jumlah'>[]
}

export async function readOfficeStack(act: Act, wilayah: WilayahList): Promise<OfficeStack> {
  if (!PRINTERS.includes(act.actor.peran)) return { jumlah: 0, villages: [], prints: [] }
  const { rows: prints } = await sql<OfficeStack['prints'][number]>`
    select k.cetakan_dinas_id as cetakan_id, min(k.dicetak_dinas) as dicetak_pada from ${NOTICES}
    where ${isLatelyPrinted(act)} group by 1 order by 2 desc, 1 limit ${MOST_PRINTS}`.execute(act.tx)
  const letters = await countLetters(act, isUnprinted(act), sql`false`)
  const villages = letters
    .map(({ kode_desa, jumlah }) => ({ desa: wilayah.path(kode_desa).at(-1) ?? kode_desa, jumlah }))
    .toSorted((a, b) => a.desa.localeCompare(b.desa, 'id'))
  return { jumlah: countItems(letters), villages, prints }
}

/** The notices of this print; for a new id, those of the next letters. */
export async function pickOfficePrint(act: Act, cetakan_id: string): Promise<Surat[]> {
  if (!PRINTERS.includes(act.actor.peran)) return []
  const letterId = letterIdSql(sql`${cetakan_id}`)
  const again = await pickNotices(act, sql`${isLatelyPrinted(act)} and k.cetakan_dinas_id = ${cetakan_id}`)
  if (again.length > 0) return readNotices(act, again, letterId)
  const ids = await pickNotices(act, isUnprinted(act), goesAlong(act))
  await reopenUntold(act, ids)
  return readNotices(act, ids, letterId)
}

function isUnprinted(act: Act): RawBuilder<unknown> {
  return sql`${isOwed(act)} and coalesce(k.ditunda_sampai <= ${act.now}, true)`
}

function isOwed(act: Act): RawBuilder<unknown> {
  return sql`${isForVillage(act)} and ${MAY_BE_OWED} and ${isOwedSql(act.now)}`
}

/** The family's other unprinted notices share the envelope. A visit's day and a reported death can't wait for its journey. */
function goesAlong(act: Act): RawBuilder<unknown> {
  return sql`k.ditunda_sampai is not null and ${isOwed(act)}
    or ${isForVillage(act)} and ${IS_WAITING} and k.dicetak_pada is null and k.dicetak_dinas is null
    and k.kode <> all (${['usulan.janji', 'individu.kabar_duka', ...TO_PHONE_ON_RECORD]}::text[])`
}

function isLatelyPrinted(act: Act): RawBuilder<unknown> {
  return sql`${isForVillage(act)} and ${MAY_BE_CLOSED} and k.status <> 'batal' and not ${isOvertakenSql('k')}
    and k.dicetak_dinas >= ${new Date(act.now.getTime() - LETTER_DAYS * DAY_MS)}`
}

function isForVillage({ actor }: Act): RawBuilder<unknown> {
  return sql`k.kode_kabkota in (${sql.join(actor.kabkota.split(','))}) and ${IS_OPEN} and not ${IS_BY_OFFICE}
    and i.status_hidup in ('hidup', 'pindah') and i.dihapus_pada is null`
}
