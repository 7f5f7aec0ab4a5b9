import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { getSubjectKey } from '../../../platform/keys/keys-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { findProof, type KeteranganKematian } from './kematian.ts'
import { leaveByDeath } from './leave-by-death.ts'
import { type IndividuRow, lockIndividu } from '../open-individu.ts'
import { returnAlive } from './return-alive.ts'
import { isDisputed } from './bantahan-kematian.ts'
import { noteTindakan } from '../catatan-bantuan.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'

/** Job: gives back what people lost who were said to have died (src/benefits/penetapan). */
export const ALIVE_JOB = 'penetapan.hidup_lagi'
/** Job: closes the open proposals of the dead, and opens them again (src/benefits/penyerahan). */
export const DEATHS_JOB = 'kematian.perkara'

/**
 * `keterangan_id` is chosen by the caller: the same statement sent twice counts once. `bukti`: who said it and how
 * they know.
 */
export interface NewKeterangan extends Omit<KeteranganKematian, 'petugas_id' | 'isOldProof' | 'ditahan'> {
  keterangan_id: string
  individu_id: string
  tanggal_meninggal?: string
  bukti?: string
  /** Two officers state it together. */
  isByTwo?: true
}

interface Keterangan extends KeteranganKematian {
  keterangan_id: string
  urutan: number
  tanggal_meninggal?: string | null
}

interface StoredKeterangan extends Keterangan {
  waktu: Date
  /** YYYY-MM-DD */
  hari: string
}

/**
 * Records a statement about a death and updates the register (kematian.ts). Returns whether the person counts as
 * living. Problems: individu.tidak_ada, kematian.bukti_kosong, sesi.di_luar_wilayah; the database rejects roles
 * without the right to make statements.
 */
export async function recordKematian(act: Act, input: NewKeterangan): Promise<'hidup' | 'meninggal'> {
  const individu = await lockIndividu(act, input.individu_id)
  if (input.sumber !== 'dukcapil' && !input.bukti?.trim()) throw new Problem('kematian.bukti_kosong')
  const riwayat = await findKematian(act, input.individu_id)
  if (riwayat.some(({ keterangan_id }) => keterangan_id === input.keterangan_id)) return statusOf(riwayat)
  const urutan = riwayat.length + 1
  const ditahan = input.arah === 'meninggal' && urutan > 1 && (await isDisputed(act, input.individu_id))
  await insertKeterangan(act, individu, { ...input, urutan, ditahan })
  const all = [...riwayat, { ...input, urutan, ditahan, petugas_id: act.actor.petugas_id }]
  await followProof(act, individu, findProof(all))
  if (statusOf(all) !== statusOf(riwayat)) await followFamily(act, individu, input, riwayat, findProof(all))
  const { arah, sumber, individu_id: subject_id } = input
  const isi = { arah, sumber, berlaku: statusOf(all) === 'meninggal' }
  const { kode_kabkota } = individu
  await recordAudit(act, { jenis: 'individu.kematian', kode_kabkota, subject_id, isi })
  return statusOf(all)
}

/**
 * Only the dead person leaves the family. When they turn out to live, everything is as before: also what a month's decision took,
 * once a second human has confirmed it.
 */
async function followFamily(
  act: Act,
  { individu_id, kode_kabkota }: IndividuRow,
  { sumber, bukti, isByTwo }: NewKeterangan,
  earlier: readonly StoredKeterangan[],
  proof: readonly Keterangan[],
): Promise<void> {
  const said = { sumber, ...(bukti && { bukti }) }
  await enqueue(act.tx, { nama: DEATHS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
  const effective = findEffective(earlier)
  if (effective) {
    if (!isByTwo) await noteTindakan(act, 'hidup', { individu_id, kode_kabkota })
    const death = { individu_id, urutan: effective.urutan, kode_kabkota }
    await returnAlive(isByTwo ? { ...act, isSeconded: true } : act, death, effective.hari, said)
    await enqueue(act.tx, { nama: ALIVE_JOB, isi: { kode_kabkota }, key: kode_kabkota })
  } else {
    // perhaps only one of the two knows the day
    const died = proof.findLast((one) => one.tanggal_meninggal)?.tanggal_meninggal ?? null
    const death = { individu_id, urutan: earlier.length + 1, kode_kabkota }
    await leaveByDeath({ ...act, isSeconded: true }, death, died, said)
  }
}

/** The statement since which the person counts as dead; undefined while they count as living. */
export function findEffective<K extends Keterangan>(riwayat: readonly K[]): K | undefined {
  return riwayat[riwayat.findLastIndex((_, n) => statusOf(riwayat.slice(0, n + 1)) === 'hidup') + 1]
}

const statusOf = (riwayat: readonly Keterangan[]) => (findProof(riwayat).length > 0 ? 'meninggal' : 'hidup')

/** Is this person recorded as dead? */
export async function isDead({ tx }: Pick<Act, 'tx'>, individu_id: string | null): Promise<boolean> {
  const { rows } = await sql`
    select from individu where individu_id = ${individu_id} and status_hidup = 'meninggal'`.execute(tx)
  return rows.length > 0
}

/** All statements about a person's death, oldest first. */
export async function findKematian(act: Act, individu_id: string): Promise<StoredKeterangan[]> {
  const { rows } = await sql<StoredKeterangan>`
    select keterangan_id, urutan, arah, sumber, petugas_id, tanggal_meninggal, waktu, hari, ditahan, exists (
      select from kematian d where d.individu_id = k.individu_id and d.kode_kabkota = k.kode_kabkota
        and d.sumber = d.sumber_kedua and k.urutan in (d.urutan, d.urutan_kedua)) as "isOldProof"
    from kematian_keterangan k
    where individu_id = ${individu_id} order by urutan`.execute(act.tx)
  return rows
}

async function insertKeterangan(
  act: Act,
  { individu_id, kode_desa, kode_kabkota }: IndividuRow,
  said: NewKeterangan & { urutan: number; ditahan: boolean },
): Promise<void> {
  const { urutan, keterangan_id, arah, sumber, tanggal_meninggal, bukti, ditahan } = said
  const { petugas_id, peran } = act.actor
  const tugas = requireTugas(act, kode_desa)
  const cell = { table: 'kematian_keterangan', column: 'bukti_enc', id: `${individu_id}/${urutan}` }
  const key = await getSubjectKey(act, individu_id)
  const bukti_enc = bukti ? act.keystore.encryptField(key, cell, bukti) : null
  const row = {
    individu_id,
    urutan,
    keterangan_id,
    arah,
    sumber,
    tanggal_meninggal,
    bukti_enc,
    ditahan,
    petugas_id,
    peran,
    tugas,
    kode_desa,
    kode_kabkota,
  }
  await insertRows(act.tx, 'kematian_keterangan', [row])
}

/** Makes the person's row refer to the statements that prove the death, or to none. */
async function followProof(
  act: Act,
  { individu_id, kode_kabkota }: IndividuRow,
  [first, second]: readonly Keterangan[],
): Promise<void> {
  if (first?.isOldProof && second?.isOldProof) return
  const kematian_id = first && second ? uuidFrom('kematian', first.keterangan_id, second.keterangan_id) : null
  if (first && second) {
    const words = { urutan: first.urutan, sumber: first.sumber, oleh: first.petugas_id ?? '' }
    const others = {
      ...{ urutan_kedua: second.urutan, sumber_kedua: second.sumber, oleh_kedua: second.petugas_id ?? '' },
    }
    const row = { kematian_id, individu_id, ...words, ...others, kode_kabkota }
    await insertRows(act.tx, 'kematian', [row], sql`do nothing`)
  }
  await changeRows(
    act.tx,
    'individu',
    sql`update individu set kematian_id = ${kematian_id}
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}`,
  )
}
