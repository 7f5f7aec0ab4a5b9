import { sql } from 'kysely'
import pg from 'pg'
import type { Act } from '../../platform/audit/act.ts'
import { openKysely } from '../../platform/db/pool.ts'
import { transact } from '../../platform/db/transact.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { splitSql } from '../../platform/db/statements/split-sql.ts'
import type { Tx } from '../../platform/db/transaction.ts'
import { derive } from '../../platform/keys/derive.ts'
import { keepFormerPinKey } from '../../platform/keys/key-file.ts'
import { assembleKeystore } from '../../platform/keys/keys.ts'
import { readOwnMigrations, type Setara } from '../assembly/setara.ts'
import { keyDir } from '../settings/config.ts'
import { AUDIT } from './audit.ts'
import { CASE_DETAILS } from './case-details.ts'
import { CASES } from './cases.ts'
import { COMPANIONS } from './companions.ts'
import { FILES } from './files.ts'
import { countLeft, noteChanges } from './left-behind.ts'
import { LISTS } from './lists.ts'
import { OFFICERS } from './officers.ts'
import type { OldRegister } from './open-old.ts'
import { PAIRS } from './pairs.ts'
import { countNew, countOld, type Part, type Work } from './part.ts'
import { PEOPLE } from './people.ts'

/** Words for the operator, each with a count. */
type Counts = [text: string, count: number][]

/** It has no personal data, and is the content of the conversion's audit entry. */
export type Report = {
  /** Names the old register by its keys. */
  asal: string
  /** As many in the new register as in the old one. */
  sama: Counts
  berubah: Counts
  tertinggal: Counts
}

/** A part comes after those that its rows refer to. */
const PARTS = [
  ...OFFICERS,
  ...PEOPLE,
  ...FILES,
  ...PAIRS,
  ...CASES,
  ...CASE_DETAILS,
  ...LISTS,
  ...COMPANIONS,
  AUDIT,
]

const JENIS = 'konversi.convert_format'
const CONVERT_LOCK = 5_374_110

/**
 * Fills an empty register from one of format 1, in one transaction: a run that is stopped or finds another count leaves it
 * empty. Run again after its end, it returns the same report. Throws LaunchProblem.
 */
export async function convertRegister(
  old: OldRegister,
  setara: Setara,
  onPart: (nama: string) => void,
): Promise<Report> {
  // As the owner, because the policies allow only rows of this moment and this session. Keys and checks hold as always.
  const pool = new pg.Pool({ connectionString: setara.urls.setara_migrasi, max: 1 })
  pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))
  const owner = openKysely(pool)
  try {
    return await transact(owner, async (tx) => {
      await sql`select pg_advisory_xact_lock(${CONVERT_LOCK})`.execute(tx)
      const work = {
        old,
        act: actOf(tx, setara),
        appointments: new Map(),
        files: new Map(),
        changes: new Map(),
      }
      const asal = assembleKeystore(old.keyFiles).fingerprints().get('indeks')?.toString('hex') ?? ''
      const done = await findReport(tx)
      if (done?.asal === asal) return requireSame(work, done)
      await requireEmpty(work, setara)
      const report = { asal, ...(await writeParts(work, onPart)) }
      await protectStored(tx)
      await recordAudit(work.act, { jenis: JENIS, kode_kabkota: NASIONAL, subject_id: null, isi: report })
      keepFormerPinKey(keyDir(setara.config), derive(old.keyFiles.indeks, 'indeks\0pin'))
      await sql`analyze`.execute(tx)
      return report
    })
  } finally {
    await owner.destroy()
  }
}

/** The migration that protects stored people ran while this register was still empty. */
async function protectStored(tx: Tx): Promise<void> {
  const migration = readOwnMigrations().find(({ nama }) => nama === '0101-segel-tersimpan')
  for (const statement of splitSql(migration?.sql ?? '')) await sql.raw(statement).execute(tx)
}

function actOf(tx: Tx, { keystore }: Setara): Act {
  const actor = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '', dasar: 'konversi' }
  const enqueueAnyway = () => {
    throw new Error('the conversion takes no act of an outside role')
  }
  return {
    tx,
    actor,
    now: new Date(),
    keystore,
    luar: [],
    layanan: [],
    unstaffed: [],
    duty: new Set(),
    enqueueAnyway,
  }
}

async function findReport(tx: Tx): Promise<Report | undefined> {
  const { rows } = await sql<{ report: Report }>`
    select isi::jsonb -> 'isi' as report from audit where jenis = ${JENIS} and kode_kabkota = ${NASIONAL}`.execute(
    tx,
  )
  return rows[0]?.report
}

/** Every act leaves an audit entry, so their number shows whether the old register was used since. */
async function requireSame(work: Work, done: Report): Promise<Report> {
  const since = (await countOld(work, 'jejak')) - (done.sama.find(([nama]) => nama === AUDIT.nama)?.[1] ?? 0)
  if (since === 0) return done
  throw new LaunchProblem(
    `Register lama masih dipakai sesudah dikonversi ke sini: ada ${since} catatan audit baru.`,
    'Yang baru itu tidak ada di sini. Bila register baru belum dipakai, konversi lagi ke folder lain.',
  )
}

async function requireEmpty(work: Work, { config, purpose }: Setara): Promise<void> {
  const stored = await countNew(
    work,
    '(select 1 from individu union all select 1 from petugas union all select 1 from perkara limit 1) r',
  )
  if (stored > 0 || purpose !== 'nyata')
    throw new LaunchProblem(
      `Di ${config.data} sudah ada register lain.`,
      'Sebutkan folder yang baru. Tidak ada yang diubah.',
    )
}

async function writeParts(work: Work, onPart: (nama: string) => void): Promise<Omit<Report, 'asal'>> {
  const [same, carried] = [new Map<string, number>(), new Map<string, number>()]
  for (const part of PARTS) {
    const count = await explained(part.nama, () => writePart(work, part))
    if (count > 0 && !same.get(part.nama)) onPart(part.nama)
    same.set(part.nama, (same.get(part.nama) ?? 0) + count)
    if (part.table) carried.set(part.table, (carried.get(part.table) ?? 0) + count)
  }
  await noteChanges(work)
  return {
    sama: [...same].filter(([, count]) => count > 0),
    berubah: [...work.changes],
    tertinggal: await explained('hitungan', () => countLeft(work, carried)),
  }
}

async function writePart(work: Work, part: Part): Promise<number> {
  await part.write(work)
  const before = typeof part.before === 'string' ? await countOld(work, part.before) : await part.before(work)
  const after = await countNew(work, part.after)
  if (before !== after) throw new RangeError(`di register lama ada ${before}, di yang baru ${after}`)
  return after
}

/** A RangeError has words for the operator. Of the database only the name of a constraint is told, never a value. */
async function explained<T>(nama: string, fn: () => Promise<T>): Promise<T> {
  try {
    return await fn()
  } catch (error) {
    const isRefused = error instanceof pg.DatabaseError && error.code?.startsWith('23')
    if (!isRefused && !(error instanceof RangeError)) throw error
    const why = isRefused
      ? `sebuah baris ditolak oleh aturan ${error.constraint ?? error.column}`
      : error.message
    throw new LaunchProblem(
      `Konversi berhenti pada ${nama}: ${why}.`,
      'Register lama tidak diubah, dan yang baru masih kosong. Pulihkan yang hilang atau rusak dari cadangan, lalu ulangi. Bila tidak ada yang rusak, laporkan pesan ini.',
      error,
    )
  }
}
