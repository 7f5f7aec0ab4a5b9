import { statSync } from 'node:fs'
import { findUpgradeMoment } from '../db/installation/rilis.ts'
import { withClient } from '../db/prepare-database.ts'
import { sumBy } from '../lib/sum.ts'
import { type BackupFolders, measureCadangan, type Register } from './create-cadangan.ts'
import { readFreeRoom } from './free-room.ts'
import { listStored, type StoredFile } from './stored-files.ts'
import { findUpgradeBackup, KEEP_ALL_MS } from './thin-out.ts'

/** For encryption, the disk's blocks, and what people send meanwhile. */
const MARGIN = 1.05
const MARGIN_BYTES = 64 * 1024

/**
 * The fewest old files that must go for a new backup to fit, the oldest first. Null when all that may go would not make
 * room. Those of the last week stay, the newest, the last that are known to be good, and the upgrade's.
 */
export async function findSpare(register: Register, folders: BackupFolders): Promise<string[] | null> {
  const sizes = await measureCadangan(register)
  const stored = listStored(folders.data, 'data')
  const good = await findGood(register.ownerUrl, stored)
  const upgraded = await withClient(register.ownerUrl, findUpgradeMoment)
  const wayBack = findUpgradeBackup(
    stored.map(({ per }) => per),
    upgraded,
    new Date(),
  )
  const listOld = (isi: keyof BackupFolders): StoredFile[] =>
    listStored(folders[isi], isi)
      .filter(({ per }) => Date.parse(per) <= Date.now())
      .slice(0, -1)
      .filter(({ per }) => Date.now() - Date.parse(per) >= KEEP_ALL_MS && !good.includes(per))
      .filter(({ per }) => isi === 'kunci' || per !== wayBack)
  const spare: string[] = []
  for (const kinds of Map.groupBy(['data', 'kunci'] as const, (isi) => statSync(folders[isi]).dev).values()) {
    const free = Math.min(...kinds.map((isi) => readFreeRoom(folders[isi], register.keyDir)))
    let missing = sumBy(kinds, (isi) => sizes[isi] * MARGIN + MARGIN_BYTES) - free
    for (const { path, ukuran } of kinds.flatMap(listOld).toSorted((a, b) => a.per.localeCompare(b.per))) {
      if (missing <= 0) break
      spare.push(path)
      missing -= ukuran
    }
    if (missing > 0) return null
  }
  return spare
}

/** The moments of the newest file that still has its recorded size, and of the newest that a trial has restored. */
async function findGood(ownerUrl: string, files: readonly StoredFile[]): Promise<string[]> {
  const { rows } = await withClient(ownerUrl, (owner) =>
    owner.query<{ per: string }>(
      `select max(f.per) as per from unnest($1::text[], $2::bigint[]) as f (per, ukuran)
       join cadangan c on date_trunc('second', c.per) = f.per::timestamptz
       where c.per <= now() and (c.jenis = 'dicoba' or c.jenis = 'dibuat' and c.ukuran = f.ukuran) group by c.jenis`,
      [files.map(({ per }) => per), files.map(({ ukuran }) => ukuran)],
    ),
  )
  return rows.map(({ per }) => per)
}
