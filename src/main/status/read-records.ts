import type pg from 'pg'
import { WORK_LOCK } from '../worker/worker-presence.ts'
import { type NodeState, tryWorkers } from '../../platform/db/cluster/cluster-state.ts'
import { hasCitus } from '../../platform/db/cluster/cluster-nodes.ts'
import type { Config } from '../settings/config.ts'
import { listAddresses } from '../settings/surel-sender.ts'
import type { Endings } from './judge-endings.ts'
import { readEndings } from './read-endings.ts'
import { readRegional } from '../../platform/db/read-regional.ts'
import { findInstallation, findOwnVillage } from '../../platform/db/installation/installation-store.ts'
import { isLoopbackAddress } from '../../platform/db/installation/laptop.ts'
import { findClockJump } from '../../platform/db/installation/laptop-clock.ts'
import { type Service, listServices } from '../../platform/db/installation/sambungan.ts'
import { type Outcome, findNewestOutcomes } from '../../platform/cadangan/read-outcomes.ts'

const TODAY = `(jam() at time zone 'Asia/Jakarta')::date`

type Reader = Pick<pg.ClientBase, 'query'>

/** What the database knows of the installation's health. */
export interface Records {
  /** The server's own clock, which a demo does not move. */
  now: Date
  queue: Queue
  /** Of backups and of trial restores: the last that worked, and the last that failed. Newest first. */
  outcomes: Outcome[]
  services: Service[]
  /** Who gets the e-mail when a check turns bad. */
  recipients: string[]
  /** The workers of a Citus cluster. */
  nodes: NodeState[]
  endings: Endings
  /** The regencies whose derived rows a nightly comparison of the last week had to mend. */
  mended: string[]
  /** Null on any other machine than a village's laptop. */
  laptop: Laptop | null
}

export interface Laptop {
  /** Its clock has jumped, so its worker waits. */
  hasJumped: boolean
  /** Since its worker started, which it does anew after a sleep. Null without one. */
  awake_s: number | null
}

export interface Queue {
  workers: number
  waiting: number
  /** Since the oldest waiting job was due. */
  oldest_s: number
  /** Jobs that failed three times or more, and the names of their kinds. */
  failed: number
  failedKinds: string[]
}

/** Reads as setara_pekerja, and writes nothing. Without `nodesDown` it tries Citus's workers, and a silent one takes seconds. */
export async function readRecords(
  pekerja: Reader,
  config: Config,
  { nodesDown, isHurried = false }: { nodesDown?: number; isHurried?: boolean } = {},
): Promise<Records> {
  const { now, ...queue } = await readQueue(pekerja)
  const outcomes = await findNewestOutcomes(pekerja)
  const services = await listServices(pekerja)
  const nodes = nodesDown === undefined && (await hasCitus(pekerja)) ? await tryWorkers(pekerja) : []
  const hasOutage = Boolean(nodesDown) || nodes.some(({ isUp }) => !isUp)
  return {
    now,
    queue,
    outcomes,
    services,
    recipients: await listRecipients(pekerja),
    nodes,
    endings: await readEndings(pekerja, config, { hasOutage, isHurried }),
    mended: hasOutage ? [] : await listMended(pekerja),
    laptop: await readLaptop(pekerja, config),
  }
}

async function readLaptop(pekerja: Reader, { alamat }: Config): Promise<Laptop | null> {
  if (!isLoopbackAddress(alamat) || (await findOwnVillage(pekerja)) === null) return null
  const { rows } = await pekerja.query<Pick<Laptop, 'awake_s'>>(
    `select extract(epoch from now() - min(a.backend_start))::int as awake_s
     from pg_locks l join pg_stat_activity a using (pid)
     where l.locktype = 'advisory' and l.classid = $1 and a.datname = current_database()`,
    [WORK_LOCK],
  )
  return { hasJumped: (await findClockJump(pekerja)) !== null, awake_s: rows[0]?.awake_s ?? null }
}

async function listMended(pekerja: Reader): Promise<string[]> {
  const rows = await readRegional<{ kode_kabkota: string }>(
    pekerja,
    `select kode_kabkota from ringkas_kabkota where selisih_pada > jam() - interval '7 days' order by 1`,
  )
  return rows.map(({ kode_kabkota }) => kode_kabkota)
}

async function readQueue(pekerja: Reader): Promise<Queue & { now: Date }> {
  const { rows } = await pekerja.query<Queue & { now: Date }>(
    `select now(), count(*) filter (where is_due)::int as waiting,
       coalesce(extract(epoch from now() - min(run_at) filter (where is_due)), 0)::int as oldest_s,
       count(*) filter (where has_failed)::int as failed,
       coalesce(array_agg(distinct identifier) filter (where has_failed), '{}') as "failedKinds",
       (select count(*) from pg_locks where locktype = 'advisory' and classid = $1 and objsubid = 2
         and database = (select oid from pg_database where datname = current_database()))::int as workers
     from (
       select run_at, identifier, run_at <= now() and locked_at is null and attempts < max_attempts as is_due,
         attempts >= 3 and last_error is not null as has_failed
       from graphile_worker._private_jobs j join graphile_worker._private_tasks t on t.id = j.task_id) as jobs`,
    [WORK_LOCK],
  )
  if (!rows[0]) throw new Error('an aggregate without a row')
  return rows[0]
}

/** The operator, if their contact has an address, and the administrators of the region whose register this is. */
async function listRecipients(pekerja: Reader): Promise<string[]> {
  const { kontak, kode_wilayah } = await findInstallation(pekerja)
  const { rows } = await pekerja.query<{ surel: string }>(
    `select p.surel from petugas p join penugasan g on g.petugas_id = p.petugas_id
     where p.surel is not null and g.peran = 'admin_kabkota' and starts_with(g.kode_wilayah, $1)
       and g.mulai <= ${TODAY} and (g.sampai is null or g.sampai > ${TODAY})`,
    [kode_wilayah ?? ''],
  )
  return [...new Set([...listAddresses(kontak), ...rows.map((row) => row.surel)])]
}

export function findLastGood({ outcomes }: Records, jenis: Outcome['jenis']): Outcome | undefined {
  return outcomes.find((one) => one.jenis === jenis && one.galat === null)
}
