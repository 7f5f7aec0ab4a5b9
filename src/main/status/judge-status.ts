import { say } from '../../platform/lib/language.ts'
import type { Setara } from '../assembly/setara.ts'
import { type Check, createCheck, type Finding } from './check.ts'
import { judgeBackup, judgeCopy, judgeTrial } from './judge-backups.ts'
import { judgeEndings } from './judge-endings.ts'
import { judgeSambungan } from './judge-sambungan.ts'
import type { Folders } from './read-folders.ts'
import { findLastGood, type Queue, type Records } from './read-records.ts'
import { findCopyDestinations } from '../settings/config.ts'

// The same limits as in deploy/alerts.yml.
const LONGEST_WAIT_S = 1_800
const LEAST_FREE_BYTES = 5e9
const GB = 1e9

/** The database could not be read. `kode` is the error's code. */
export interface Unread {
  kode: string
}

/** The installation's status, for the command, the e-mail, the administrator's home page and /metrics. */
export function judgeStatus(
  { config, purpose }: Pick<Setara, 'config' | 'purpose'>,
  records: Records | Unread,
  folders: Folders,
  { hasNames = false } = {},
): Check[] {
  const check = (id: string, ...findings: Finding[]) => createCheck(id, say(`mesin.nama.${id}`), findings)
  const space = check('space', ...judgeSpace(folders))
  if ('kode' in records)
    return [check('database', ['bad', say('mesin.basis_data.diam', { kode: records.kode })]), space]
  const awake = withoutTimeOff(records)
  const backups = [
    check('backup', ...judgeBackup(awake, folders, config.database_url === '')),
    ...(findCopyDestinations(config) ? [check('copy', ...judgeCopy(awake))] : []),
    check('trial', ...judgeTrial(awake)),
  ]
  return [
    check('database', ['good', say('mesin.basis_data.menjawab')]),
    ...(records.nodes.length > 0 ? [check('cluster', judgeNodes(records))] : []),
    check('worker', judgeWorker(awake)),
    check('jobs', judgeJobs(records.queue), ...judgeMended(records)),
    ...(purpose === 'nyata' ? backups : []),
    space,
    ...(purpose === 'nyata' ? [check('expiry', ...judgeEndings(records.endings, hasNames))] : []),
    // a demo starts a civil registry of its own, which the settings don't name
    ...judgeSambungan(config, records, purpose === 'nyata').filter(
      ({ isUnused }) => purpose === 'nyata' || !isUnused,
    ),
  ]
}

/** A laptop that was off gets half an hour to catch up. Until then, ages are judged as at its last backup. */
function withoutTimeOff(records: Records): Records {
  const { laptop, queue } = records
  if (!laptop || (laptop.awake_s ?? 0) > LONGEST_WAIT_S) return records
  const now = findLastGood(records, 'dibuat')?.waktu ?? records.now
  return { ...records, now, queue: { ...queue, oldest_s: 0 } }
}

function judgeNodes({ nodes }: Records): Finding {
  const mati = nodes.filter(({ isUp }) => !isUp).length
  if (mati === 0) return ['good', say('mesin.klaster.menjawab')]
  return ['bad', say('mesin.klaster.mati', { mati, jumlah: nodes.length })]
}

/** One finding for each disk. A backup's folder that can't be read belongs to the backup's check. */
function judgeSpace({ home, data, kunci }: Folders): Finding[] {
  if (!home.disk) return [['bad', say('mesin.ruang.diam', { folder: home.path })]]
  const disks = [home, data, kunci].flatMap(({ disk }) => disk ?? [])
  const distinct = disks.filter((disk) => disk === disks.find(({ mount }) => mount === disk.mount))
  return distinct.map((disk): Finding => {
    const values = { disk: disk.mount, gb: Math.floor((10 * disk.free_bytes) / GB) / 10 }
    // the keys are small, and often on a small stick
    const least_bytes = disk === kunci.disk ? GB : LEAST_FREE_BYTES
    if (disk.free_bytes < least_bytes) return ['bad', say('mesin.ruang.sedikit', values)]
    return ['good', say('mesin.ruang.cukup', values)]
  })
}

function judgeWorker({ queue: { workers, oldest_s }, laptop }: Records): Finding {
  if (laptop?.hasJumped) return ['warn', say('mesin.pekerja.jam')]
  if (workers === 0) return ['bad', say('mesin.pekerja.berhenti')]
  if (oldest_s > LONGEST_WAIT_S)
    return ['bad', say('mesin.pekerja.tertahan', { menit: Math.floor(oldest_s / 60) })]
  return ['good', say('mesin.pekerja.berjalan')]
}

function judgeJobs({ failed, failedKinds }: Queue): Finding {
  if (failed === 0) return ['good', say('mesin.kerja.kosong')]
  return ['bad', say('mesin.kerja.gagal', { jumlah: failed, nama: failedKinds.join(', ') })]
}

function judgeMended({ mended }: Records): Finding[] {
  return mended.length === 0 ? [] : [['warn', say('mesin.kerja.selisih', { wilayah: mended.join(', ') })]]
}
