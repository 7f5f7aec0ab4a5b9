import { sql } from 'kysely'
import { type Static, type TObject, Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, requireTugas, runAct } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { recordRemoval, REMOVED } from '../../../platform/audit/ledger.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { holdLists } from '../../kepesertaan/lock-lists.ts'
import { defineOfficeAct, type OfficeAct } from '../act.ts'
import { Uuid } from '../fields.ts'
import type { Section } from '../look.ts'
import { findUnggahan, isFileSql, type Unggahan } from './unggahan-store.ts'
import { markAsOwner } from '../../../platform/db/stale/write-marks.ts'

/** The act that takes files back, and the acts that store them. */
export interface FileDoor {
  noun: string
  tindakan: string
  acts: readonly [string, ...string[]]
}

export const TAKE_BACK_FIELDS = {
  unggahan_id: Uuid,
  sebab_ditarik: Type.String({ minLength: 10, maxLength: 500, pattern: '\\S' }),
}
type Asked = Static<TObject<typeof TAKE_BACK_FIELDS>>

interface Undoing extends Pick<OfficeAct, 'pairs' | 'pihak'> {
  /** It calls `runTakeBack`. */
  job: string
  preview(act: Act, file: Unggahan): Promise<Section[]>
}

/** Declares the act by which two officers take a stored file back. Problem masukan.tidak_sah. */
export function defineFileTakeBack(door: FileDoor, undoing: Undoing): OfficeAct {
  const getOwn = async (act: Act, asked: Asked): Promise<Unggahan> => {
    const file = await getStanding(act, door, asked)
    requireTugas(act, file.kode_kabkota)
    return file
  }
  return defineOfficeAct(door.noun, door.tindakan, {
    correction: { by: door.acts[0], text: 'unggah_lagi' },
    isFromRow: true,
    kedua: 'verifikator',
    oleh: ['kepala_opd'],
    ...(undoing.pairs && { pairs: undoing.pairs }),
    ...(undoing.pihak && { pihak: undoing.pihak }),
    fields: TAKE_BACK_FIELDS,
    preview: async (act, input) => undoing.preview(act, await getOwn(act, input)),
    check: async (act, input) => void (await getOwn(act, input)),
    async run(act, input, first) {
      const file = await getOwn(act, input)
      const { unggahan_id, kode_kabkota } = file
      await sql`update unggahan set pengusul_id = ${first?.petugas_id}, penarik_id = ${act.actor.petugas_id}
        where ${isFileSql(file)}`.execute(act.tx)
      await auditTakeBack(act, file, input)
      await enqueue(act.tx, { nama: undoing.job, isi: { unggahan_id, kode_kabkota }, key: unggahan_id })
    },
  })
}

/** Problem masukan.tidak_sah for a file of another door or office, or one that was taken back. */
export async function getStanding(act: Act, door: FileDoor, asked: Asked): Promise<Unggahan> {
  const file = await findUnggahan(act, asked.unggahan_id)
  if (!file || !door.acts.includes(file.tindakan) || file.penarik_id !== null || !isOwnOffice(act, file))
    throw new Problem('masukan.tidak_sah', {}, undefined, { unggahan_id: 'galat.unggahan' })
  return file
}

/** The ministry takes back its own files, and a regency its own. */
export function isOwnOffice({ actor }: Act, { peran }: Unggahan): boolean {
  return (peran === 'pusdatin') === ['pusdatin', 'menteri'].includes(actor.peran)
}

export async function auditTakeBack(
  act: Act,
  file: Unggahan,
  { sebab_ditarik: sebab }: Asked,
): Promise<void> {
  const { unggahan_id, tindakan, kode_kabkota } = file
  const isi = { unggahan_id, tindakan, sebab }
  await recordAudit(act, { jenis: 'unggahan.take_back', kode_kabkota, subject_id: null, isi })
}

/** What taking a file back would do now. */
export interface Undo {
  /** The people whom it changes, and those who stay because something was built on their row. */
  undone: readonly string[]
  kept: readonly string[]
  /** The file's facts about aid that go. */
  facts?: readonly string[]
  /** Puts back everything but those facts and the file's deciles. */
  restore(): Promise<void>
}

const JobInput = Type.Object({ unggahan_id: Type.String(), kode_kabkota: Type.String() })

/**
 * The job of a take-back. On a cluster, a deletion needs a transaction of its own. Deciles go first, since restoring counts
 * what is left; facts go last, since `plan` reads them. A repeated job finishes what is open.
 */
export async function runTakeBack(
  setara: ActDeps,
  sistem: Actor,
  isi: unknown,
  plan: (act: Act, file: Unggahan) => Promise<Undo>,
): Promise<void> {
  const { unggahan_id, kode_kabkota } = Value.Parse(JobInput, isi)
  const step = async (act: Act): Promise<boolean> => {
    await holdLists(act, kode_kabkota)
    const file = await findUnggahan(act, unggahan_id)
    if (!file?.penarik_id || file.tetap !== null) return false
    const undo = await plan(act, file)
    const { facts = [], kept } = undo
    if (await announceRemoval(act, kode_kabkota, facts)) return true
    await undo.restore()
    await sql`update unggahan set tetap = ${kept}::uuid[], fakta_ditarik = ${facts}::uuid[]
      where ${isFileSql(file)}`.execute(act.tx)
    return false
  }
  const remove = async (act: Act): Promise<void> => {
    await holdLists(act, kode_kabkota)
    await sql`select tarik_unggahan(${unggahan_id}, ${kode_kabkota})`.execute(act.tx)
    await markAsOwner(act.tx, kode_kabkota)
  }
  const actor = { ...sistem, kabkota: kode_kabkota }
  await runAct(setara, actor, remove)
  while (await runAct(setara, actor, step));
  await runAct(setara, actor, remove)
}

/** Tells the public log which facts may go. Returns whether it had to. */
async function announceRemoval(act: Act, kode_kabkota: string, facts: readonly string[]): Promise<boolean> {
  const { rows } = await sql<{ baris_id: string }>`select baris_id from log_baris
    where tabel = ${REMOVED} and kode_kabkota = ${kode_kabkota} and baris_id = any (${facts}::uuid[])`.execute(
    act.tx,
  )
  const fresh = new Set(facts).difference(new Set(rows.map(({ baris_id }) => baris_id)))
  return fresh.size > 0 && recordRemoval(act, kode_kabkota, [...fresh])
}
