import type { KeyObject } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { isAbsolute, join, relative, resolve } from 'node:path'
import { findUpgradeMoment } from '../db/installation/rilis.ts'
import { LaunchProblem } from '../db/launch-problem.ts'
import { withClient } from '../db/prepare-database.ts'
import { systemCodeOf } from '../lib/describe-error.ts'
import { type BackupFolders, type Cadangan, createCadangan, type Register } from './create-cadangan.ts'
import { findSpare } from './find-spare.ts'
import { isSameDisk } from './free-room.ts'
import { recordFailure, recordOutcome } from './record-outcome.ts'
import { readRecipient } from './recovery-key.ts'
import { deleteDrafts, listStored } from './stored-files.ts'
import { takeTurn } from './take-turn.ts'
import { findSurplus, findSurplusData, KEY_PLAN } from './thin-out.ts'

/** An installation, and where its backups go. */
export interface BackupPlan extends Register {
  /** SETARA_DATA. */
  home: string
  folders: BackupFolders
  /** Hears of each older file as it is deleted. */
  onDeleted?: (path: string) => void
}

/** The public half of the recovery key. The private half is on paper only. */
const recipientFile = (home: string) => join(home, 'kunci-cadangan.pub')

export function hasRecipient(home: string): boolean {
  return existsSync(recipientFile(home))
}

export function writeRecipient(home: string, publik: string): void {
  mkdirSync(home, { recursive: true, mode: 0o755 })
  writeFileSync(recipientFile(home), `${publik}\n`, { mode: 0o644, flush: true })
}

export function getRecipient(home: string): KeyObject {
  const recipient = hasRecipient(home) && readRecipient(readFileSync(recipientFile(home), 'utf8'))
  if (recipient) return recipient
  throw new LaunchProblem(
    `Berkas ${recipientFile(home)} rusak atau hilang.`,
    'Buat kunci pemulihan baru: npm run setara -- cadangkan --kunci-baru',
  )
}

interface Made extends Cadangan {
  satu_disk: boolean
}

/**
 * Makes a backup, deletes those that are no longer needed, and records what came of it, also a failure. Throws
 * LaunchProblem.
 */
export function runCadangan(plan: BackupPlan): Promise<Made> {
  return runRecorded(plan, async () => {
    requireApart(plan.folders)
    const recipient = getRecipient(plan.home)
    for (const dir of Object.values(plan.folders)) deleteDrafts(dir)
    const made = await createWithRoom(plan, recipient)
    return { ...made, satu_disk: await finish(plan, made) }
  })
}

/** Finishes a backup whose files were written since `due`, so that a retry copies nothing. False when there is none. */
export function resumeCadangan(plan: BackupPlan, due: Date): Promise<boolean> {
  return runRecorded(plan, async () => {
    const written = listStored(plan.folders.data, 'data').findLast(
      ({ per }) => Date.parse(per) >= due.getTime() && Date.parse(per) <= Date.now(),
    )
    if (written) await finish(plan, written)
    return written !== undefined
  })
}

async function runRecorded<T>(plan: BackupPlan, fn: () => Promise<T>): Promise<T> {
  try {
    return await takeTurn(plan.ownerUrl, fn)
  } catch (cause) {
    const error = explainDisk(cause)
    await recordFailure(plan.ownerUrl, 'dibuat', error)
    throw error
  }
}

function requireApart({ data, kunci }: BackupFolders): void {
  const isInside = (one: string, other: string) => {
    const way = relative(resolve(one), resolve(other))
    return !way.startsWith('..') && !isAbsolute(way) // absolute: on another drive of Windows
  }
  if (isInside(data, kunci) || isInside(kunci, data))
    throw new LaunchProblem(
      'Cadangan data dan cadangan kunci tidak boleh satu folder: siapa mencuri keduanya bisa membaca semuanya.',
      'Isi SETARA_CADANGAN dan SETARA_CADANGAN_KUNCI dengan dua tempat yang berbeda.',
    )
}

/** The disk of a backup is often full or not connected; that is no fault of the program. */
function explainDisk(error: unknown): unknown {
  const code = systemCodeOf(error)
  if (!['ENOSPC', 'EDQUOT', 'EFBIG', 'EACCES', 'EROFS', 'EIO', 'ENOTDIR'].includes(code)) return error
  return new LaunchProblem(
    `Cadangan tidak bisa ditulis (${code}): tempatnya penuh, terkunci, atau tidak tersambung.`,
    'Periksa SETARA_CADANGAN dan SETARA_CADANGAN_KUNCI, lalu ulangi. Cadangan yang lama masih ada.',
    error,
  )
}

async function createWithRoom(plan: BackupPlan, recipient: KeyObject): Promise<Cadangan> {
  try {
    return await createCadangan(plan, plan.folders, recipient)
  } catch (error) {
    const isFull =
      ['ENOSPC', 'EDQUOT'].includes(systemCodeOf(error)) && Object.values(plan.folders).every(existsSync)
    const spare = isFull && (await findSpare(plan, plan.folders))
    if (!spare) throw error
    for (const path of spare) await deleteOld(plan, path)
    return createCadangan(plan, plan.folders, recipient)
  }
}

/** Thins the older backups out and records this one. Returns whether it shares the register's disk. */
async function finish(plan: BackupPlan, { per, ukuran }: Pick<Cadangan, 'per' | 'ukuran'>): Promise<boolean> {
  const [now, upgraded] = [new Date(per), await withClient(plan.ownerUrl, findUpgradeMoment)]
  for (const isi of ['data', 'kunci'] as const) {
    const files = listStored(plan.folders[isi], isi)
    const moments = files.map((file) => file.per)
    const surplus =
      isi === 'data' ? findSurplusData(moments, now, upgraded) : findSurplus(moments, KEY_PLAN, now)
    for (const file of files) if (surplus.includes(file.per)) await deleteOld(plan, file.path)
  }
  const satu_disk = Object.values(plan.folders).some((dir) => isSameDisk(dir, plan.home))
  await recordOutcome(plan.ownerUrl, { jenis: 'dibuat', per, ukuran, satu_disk })
  return satu_disk
}

async function deleteOld({ onDeleted }: BackupPlan, path: string): Promise<void> {
  await rm(path)
  onDeleted?.(path)
}
