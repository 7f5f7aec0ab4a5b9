import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { addDays } from '../../platform/lib/date.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Dasar, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { inForce } from '../../core/petugas/petugas-store.ts'
import { findAsked } from './find-bukaan.ts'

const DUE_DAYS = 7
const TEMUAN = ['tanpa_tugas', 'disebarkan', 'akun_dipakai', 'terlalu_banyak'] as const

interface NewTemuan {
  temuan_bukaan_id: string
  tentang_id: string
  temuan: (typeof TEMUAN)[number]
  hari: string
  lihat_id: string | null
  kode_kabkota: string
}

/** The data protection officer says that an officer should not have opened somebody. Problem masukan.tidak_sah. */
export const recordTemuanBukaan = defineOfficeAct('temuan_bukaan', 'recordTemuanBukaan', {
  correction: { by: 'closeTemuanBukaan' },
  oleh: ['dpo'],
  fields: {
    tentang_id: Uuid,
    hari_bukaan: Tanggal,
    lihat_id: Type.Optional(Uuid),
    temuan_bukaan: Type.Enum([...TEMUAN]),
  },
  async run(act, { peristiwa_id, tentang_id, hari_bukaan: hari, lihat_id = null, temuan_bukaan: temuan }) {
    const { petugas_id, kabkota } = act.actor
    const { rows } = await sql`select from petugas where petugas_id = ${tentang_id}`.execute(act.tx)
    if (rows.length === 0 || tentang_id === petugas_id) throw faultOf('tentang_id', 'galat.petugas_lain')
    if (hari > todayOf(act)) throw faultOf('hari_bukaan', 'galat.belum_terjadi')
    if (lihat_id !== null && (await findAsked(act, [lihat_id]))[0]?.petugas_id !== petugas_id)
      throw faultOf('lihat_id', 'galat.enum')
    const kode_kabkota = kabkota.slice(0, 4)
    await createTemuan(act, {
      temuan_bukaan_id: peristiwa_id,
      tentang_id,
      temuan,
      hari,
      lihat_id,
      kode_kabkota,
    })
  },
})

function faultOf(field: string, fault: string): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: fault })
}

/** Makes a finding a task, with its owner and its last day. */
export async function createTemuan(act: Act, found: NewTemuan): Promise<void> {
  const { temuan_bukaan_id, temuan, kode_kabkota } = found
  const pemilik = await findOwner(act, found)
  const tenggat = addDays(todayOf(act), DUE_DAYS)
  const row = { ...found, petugas_id: act.actor.petugas_id, pemilik, tenggat }
  if ((await insertRows(act.tx, 'temuan_bukaan', [row], sql`do nothing`)) === 0) return
  const isi = { pemilik, temuan, temuan_bukaan_id, tenggat }
  await recordAudit(act, { jenis: 'bukaan.record_temuan', kode_kabkota, subject_id: null, isi })
}

/** The first of these that the regency has, and that the officer concerned does not hold. */
const OWNERS: readonly string[] = ['kepala_opd', 'pengawas', 'admin_kabkota']

/** Where there is no such role, the task stays with who found it. */
async function findOwner(act: Act, { tentang_id, kode_kabkota }: NewTemuan): Promise<string> {
  if (kode_kabkota === NASIONAL) return act.actor.peran
  const { rows } = await sql<{ peran: string }>`
    select peran from penugasan where kode_wilayah in (${kode_kabkota}, ${kode_kabkota.slice(0, 2)}) and ${inForce()}
    group by peran having not bool_or(petugas_id = ${tentang_id})`.execute(act.tx)
  return OWNERS.find((owner) => rows.some(({ peran }) => peran === owner)) ?? act.actor.peran
}

/**
 * The owner of a finding says what was done. That an officer's roles have ended is believed only when they have. Problems:
 * bukaan.temuan_tidak_ada (closed already, or another role's), masukan.tidak_sah.
 */
export const closeTemuanBukaan = defineOfficeAct('temuan_bukaan', 'closeTemuanBukaan', {
  isFromRow: true,
  correction: { final: 'tugas' },
  oleh: ['kepala_opd', 'pengawas', 'admin_kabkota', 'dpo', 'pusdatin'],
  fields: {
    temuan_bukaan_id: Uuid,
    hasil_temuan: Type.Enum(['ditegur', 'diakhiri', 'diteruskan', 'wajar']),
    dasar_temuan: Dasar,
  },
  async run(act, { temuan_bukaan_id, hasil_temuan: hasil, dasar_temuan: dasar }) {
    const { petugas_id, peran } = act.actor
    const own = sql`temuan_bukaan_id = ${temuan_bukaan_id} and pemilik = ${peran}`
    const { rows } = await sql<{ tentang_id: string; kode_kabkota: string }>`
      update temuan_bukaan set ditutup_oleh = ${petugas_id}, ditutup_pada = ${act.now}, hasil = ${hasil}, dasar = ${dasar}
      where ${own} and ditutup_pada is null returning tentang_id, kode_kabkota`.execute(act.tx)
    const [closed] = rows
    if (!closed) {
      const { rows: same } = await sql`select from temuan_bukaan
        where ${own} and ditutup_oleh = ${petugas_id} and hasil = ${hasil} and dasar = ${dasar}`.execute(
        act.tx,
      )
      if (same.length > 0) return
      throw new Problem('bukaan.temuan_tidak_ada')
    }
    const { tentang_id, kode_kabkota } = closed
    if (hasil === 'diakhiri' && (await isAppointed(act, tentang_id)))
      throw faultOf('hasil_temuan', 'galat.masih_bertugas')
    const isi = { hasil, temuan_bukaan_id }
    await recordAudit(act, { jenis: 'bukaan.close_temuan', kode_kabkota, subject_id: null, isi })
  },
})

async function isAppointed({ tx }: Act, petugas_id: string): Promise<boolean> {
  const { rows } =
    await sql`select from penugasan where petugas_id = ${petugas_id} and ${inForce()} limit 1`.execute(tx)
  return rows.length > 0
}
