import type { Act } from '../../../platform/audit/act.ts'
import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { findNikOwners } from '../../../core/penduduk/nik-store.ts'
import { scopeOf } from '../../../core/wilayah/scope.ts'
import { findCardMembers, findOnCard } from '../compare/find-candidates.ts'
import { isAlike } from '../compare/judge-person.ts'
import { findRegistered, type Registered } from '../compare/registered.ts'
import type { RowToStore } from '../read/facts.ts'
import { type Layout, layOut } from '../read/layout/lay-out.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { arrangeRecords, type ReadRecords } from '../read/open-file.ts'
import { toRefusal } from '../read/refusal.ts'
import { isNameless } from '../read/row.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { type Batched, batchRecords, withFacts } from '../store/read-batches.ts'
import { saveSusunan } from './susunan-store.ts'

type Seen = Registered & { nama_lengkap: string }
type Arranged = Batched & Pick<Impor, 'kode_wilayah'> & { susunan: Susunan }

/** Before its check, looks up all rows of a file whose sheet looked up the first. What is found is stored, so every later pass reads alike. */
export async function placeRegistered(run: ImporRun, sent: Impor, source: FileSource): Promise<Impor> {
  if (!sent.susunan?.desa_tercatat) return sent
  const impor = { ...sent, susunan: sent.susunan }
  const susunan = await withHomes(run, impor, readUnplaced(run, impor, await layOut(source, impor.susunan)))
  await run.act((act) => saveSusunan(act, sent, { susunan, kamus: sent.kamus }, 'diperiksa'))
  return { ...sent, susunan }
}

/** The records with only the villages that the file and its ranges give. */
export function readUnplaced({ wilayah }: ImporRun, impor: Arranged, layout: Layout): ReadRecords {
  const jawaban = { ...impor.susunan.jawaban, kode_desa: '' }
  const susunan = { ...impor.susunan, jawaban, kode_desa: '', desa_tercatat: {} }
  return arrangeRecords(layout, { ...impor, susunan, wilayah })
}

/** The reading with the register's village for each of these records that has none. It stops after about `most`. */
export async function withHomes(
  run: ImporRun,
  sent: Arranged,
  records: ReadRecords,
  most = Infinity,
): Promise<Susunan> {
  const impor = { ...sent, kursor: 0 }
  const desa_tercatat: Record<string, number[]> = {}
  let count = 0
  try {
    for await (const { list, ...columns } of batchRecords(run, impor, records)) {
      const unplaced = list.filter(({ kode_desa }) => kode_desa === '')
      const rows = withFacts(unplaced, { impor, ...columns })
      for (const [{ baris }, { kode_desa }] of await run.act((act) => findMeant(act, rows))) {
        desa_tercatat[kode_desa] ??= []
        desa_tercatat[kode_desa].push(baris)
      }
      count += list.length
      if (count >= most) break
    }
  } catch (error) {
    // throws all but a fault of the file, which its check reports
    toRefusal(error)
  }
  return { ...impor.susunan, desa_tercatat }
}

/** By NIK, or else by card and name. */
async function findMeant(act: Act, rows: readonly RowToStore[]): Promise<Map<RowToStore, Seen>> {
  const nikList = rows.flatMap(({ read }) => (read.nik_well_formed ? read.nik : []))
  const holders = await findSeenHolders(act, nikList)
  const meant = new Map<RowToStore, Seen>()
  for (const row of rows) {
    const { nik, nama_lengkap } = row.read
    const holder = holders.get(nik)
    if (holder && (isNameless(nama_lengkap) || isAlike(nama_lengkap, holder.nama_lengkap)))
      meant.set(row, holder)
  }
  const others = rows.filter((row) => !meant.has(row))
  const pairs = await findOnCard(act, others)
  const ids = pairs.flatMap(([, members]) => members.map((one) => one.individu_id))
  const seen = await findSeen(act, ids)
  for (const [row, members] of pairs) {
    const member = members
      .map(({ individu_id }) => seen.get(individu_id))
      .find((one) => one && isAlike(row.read.nama_lengkap, one.nama_lengkap))
    if (member) meant.set(row, member)
  }
  return meant
}

/** By their NIKs. */
export async function findSeenHolders(
  act: Act,
  nikList: readonly string[],
): Promise<Map<string, Seen | undefined>> {
  const owners = [...(await findNikOwners(act, nikList))]
  const ids = owners.map(([, one]) => one.individu_id)
  const seen = await findSeen(act, ids)
  return new Map(owners.map(([nik, { individu_id }]) => [nik, seen.get(individu_id)]))
}

/** Is one of these numbers the card of somebody whom the officer may see, and nobody's NIK? */
export async function hasSeenCard(act: Act, numbers: readonly string[]): Promise<boolean> {
  const members = await findCardMembers(act, numbers)
  if (members.length === 0) return false
  const ids = members.map(({ individu_id }) => individu_id)
  const [seen, holders] = [await findSeen(act, ids), await findSeenHolders(act, numbers)]
  return members.some(({ individu_id, no_kk }) => seen.has(individu_id) && !holders.get(no_kk))
}

/** Somebody sealed, or outside the officer's region, reads as new. */
async function findSeen(act: Act, ids: readonly string[]): Promise<Map<string, Seen>> {
  const isOwn = scopeOf(act.actor)
  const seen = new Map<string, Seen>()
  for (const [id, { nama_lengkap, ...one }] of await findRegistered(act, ids))
    if (nama_lengkap !== null && isOwn(one.kode_desa)) seen.set(id, { ...one, nama_lengkap })
  return seen
}
