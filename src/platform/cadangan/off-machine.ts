import { sql } from 'kysely'
import type { Act } from '../audit/act.ts'

// What a backup outside this machine has, and lacks. One that a wrong clock dated ahead does not count.

export interface OffMachine {
  /** The moment of the newest backup that was copied or downloaded. */
  copiedAt: Date | null
  /** The first change that an officer made after it. */
  uncopiedSince: Date | null
  /** The last erasure of somebody whom the newest download still holds. */
  erasedAt: Date | null
}

/** Entries of the audit log that say who read something. */
const READING = String.raw`\.(open|find|list|export|download|take_bnba|check_list)(_|$)`

/** For a village's register, whose audit log is small enough to search. */
export async function readOffMachine(act: Pick<Act, 'tx'>): Promise<OffMachine> {
  const [copiedAt, downloadedAt] = [
    await findNewest(act, ['disalin', 'diunduh']),
    await findLastDownload(act),
  ]
  const since = (moment: Date | null) => sql`waktu > coalesce(${moment}::timestamptz, '-infinity')
    and periode >= coalesce(to_char(${moment}::timestamptz at time zone 'Asia/Jakarta', 'YYYY-MM'), '')`
  const { rows } = await sql<Omit<OffMachine, 'copiedAt'>>`
    select
      (select min(waktu) from audit where ${since(copiedAt)} and petugas_id is not null and jenis !~ ${READING})
        as "uncopiedSince",
      (select max(waktu) from audit where ${downloadedAt !== null} and ${since(downloadedAt)} and waktu <= jam()
        and jenis in ('individu.erase', 'berkas.erase')) as "erasedAt"`.execute(act.tx)
  return { copiedAt, uncopiedSince: rows[0]?.uncopiedSince ?? null, erasedAt: rows[0]?.erasedAt ?? null }
}

/** The moment that the newest downloaded backup shows. */
export function findLastDownload(act: Pick<Act, 'tx'>): Promise<Date | null> {
  return findNewest(act, ['diunduh'])
}

async function findNewest({ tx }: Pick<Act, 'tx'>, kinds: readonly string[]): Promise<Date | null> {
  const { rows } = await sql<{ per: Date | null }>`
    select max(per) as per from cadangan where jenis = any (${kinds}::text[]) and per <= greatest(now(), jam())`.execute(
    tx,
  )
  return rows[0]?.per ?? null
}

/** There are backups, and all lie on the register's own disk. Another disk may be another machine's, so it counts. */
export async function lacksCopy({ tx }: Pick<Act, 'tx'>): Promise<boolean> {
  const { rows } = await sql<{ isLacking: boolean | null }>`
    select bool_and(jenis = 'dibuat' and satu_disk) as "isLacking" from cadangan
    where jenis in ('dibuat', 'disalin', 'diunduh') and galat is null`.execute(tx)
  return rows[0]?.isLacking ?? false
}
