import { sql } from 'kysely'
import { type Work, defineWork, dueAfter, dueAfterSql } from '../../core/work/work.ts'
import { findOpenImpor } from './store/impor-store.ts'
import { REGISTER_ROLES } from './run-impor.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { holdsUsulan } from './store/held-files.ts'

/** Only its sender and the administrators read an import, so nobody supervises it. */
export const leftImporWork: Work = defineWork('impor_ditinggal', {
  cost: { kind: 'berkas', class: 'task', unit: 'file', minutes: 5 },
  owners: ['operator_desa', 'verifikator', 'pusdatin', 'admin_kabkota'],
  whenLate: [],
  href: '/petugas/impor',
  waiting: async (act) =>
    (await findOpenImpor(act))
      .filter(({ is_left }) => is_left)
      .map(({ created_at, nama_berkas }) => ({ due: dueAfter(created_at, 7), subject: nama_berkas })),
})

/**
 * Who is in the register is not said by one officer alone. A village may have passed a list on, too. A check with open questions
 * is no task once its file was stored by a later import.
 */
export const readImporWork: Work = defineWork('impor_dibaca', {
  cost: { kind: 'berkas', class: 'task', unit: 'file', minutes: 15 },
  owners: [...REGISTER_ROLES, 'operator_desa', 'verifikator'],
  whenLate: [],
  href: '/petugas/impor',
  waiting: ({
    actor,
  }) => sql`select ${dueAfterSql('created_at', 7)} as due, nama_berkas as subject from impor i
    where (tahap = 'ditinjau' and jumlah > 0 and (terdaftar_sejak is null or petugas_id <> ${actor.petugas_id})
      and (tujuan <> 'usulan' or petugas_id = ${actor.petugas_id})
      or tahap = 'disusun' and tujuan = 'usulan' and susunan ->> 'jenis' is not null and ${REGISTER_ROLES.includes(actor.peran)}::boolean)
      and not exists (select l.impor_id from impor l
        where l.kode_kabkota = i.kode_kabkota and l.sidik_lama = i.sidik_lama and l.tahap = 'selesai'
          and i.tahap = 'ditinjau' and i.susunan -> 'diandaikan' <> '[]' and l.created_at >= i.created_at
          and l.susunan -> 'lembar' = i.susunan -> 'lembar' and l.terdaftar_sejak is not distinct from i.terdaftar_sejak)`,
})

/** Rows of a stored register that may mean somebody who is known. */
export const doubtsWork: Work = defineWork('impor_ragu', {
  cost: { kind: 'berkas', class: 'batch', unit: 'file', minutes: 1 },
  owners: REGISTER_ROLES,
  whenLate: [],
  href: '/petugas/impor',
  async waiting(act) {
    const { rows } = await sql<{ impor_id: string; due: Date; jumlah: number }>`
      select impor_id, min(tenggat) as due, count(distinct baris)::int as jumlah from impor_beda
      where tenggat is not null and hal = 'ragu' and segel = 0 and ${inRegency(act.tx)} group by impor_id, kode_kabkota`.execute(
      act.tx,
    )
    if (rows.length === 0) return []
    const files = await sql<{ impor_id: string; nama_berkas: string }>`
      select impor_id, nama_berkas from impor
      where impor_id = any (${rows.map(({ impor_id }) => impor_id)}::uuid[])`.execute(act.tx)
    const own = new Map(files.rows.map((file) => [file.impor_id, file.nama_berkas]))
    return rows
      .filter(({ impor_id }) => own.has(impor_id))
      .map(({ impor_id, ...item }) => ({
        ...item,
        subject: own.get(impor_id) ?? null,
        href: `/petugas/impor/${impor_id}`,
      }))
  },
})

const DAYS_TO_CONFIRM = 3

type HeldFile = Record<'impor_id' | 'nama_berkas' | 'petugas_id' | 'kode_kabkota', string> & {
  due: Date
  /** Its task ends with its last held proposal. */
  is_by_usulan: boolean
}

/**
 * A program's file waits for its sender: to answer, or to take back one that was misread or can't be confirmed any more.
 * Once that is late, an administrator or a colleague at the ministry can step in. The ministry withdraws no proposals.
 */
export const heldImporWork: Work = defineWork('impor_ditahan', {
  cost: { kind: 'berkas', class: 'task', unit: 'file', minutes: 15 },
  owners: [...REGISTER_ROLES, 'operator_desa', 'verifikator'],
  whenLate: ['kepala_opd', 'menteri'],
  href: '/petugas/impor',
  async waiting(act, reader) {
    const home = act.actor.peran === 'menteri' ? NASIONAL : act.actor.kabkota
    const scope = reader === 'supervisor' ? SCOPE.heldFiles(home) : {}
    const found = await withScope(act, scope, () =>
      sql<HeldFile>`
        select impor_id, nama_berkas, petugas_id, kode_kabkota, ${dueAfterSql('selesai_at', DAYS_TO_CONFIRM)} as due,
          tujuan = 'usulan' and (dihapus_pada is not null
            or susunan ->> 'ditahan' = 'tanya' and susunan ->> 'baris_ditahan' is not null) as is_by_usulan from impor
        where susunan ->> 'ditahan' is not null and tahap = 'selesai' and ${inRegency(act.tx)}
          and (susunan ->> 'ditahan' = 'tanya' or susunan ->> 'berbeda' = 'true'
            and (tujuan = 'register' or tujuan = 'usulan' and peran <> 'pusdatin'))`.execute(act.tx),
    )
    const rows: HeldFile[] = []
    for (const file of found.rows) if (!file.is_by_usulan || (await holdsUsulan(act, file))) rows.push(file)
    if (reader === 'supervisor') return rows.map(({ due, petugas_id }) => ({ due, petugas_id }))
    return rows
      .filter(({ petugas_id, due }) => petugas_id === act.actor.petugas_id || due <= act.now)
      .map(({ impor_id, due, nama_berkas }) => ({
        due,
        subject: nama_berkas,
        href: `/petugas/impor/${impor_id}`,
      }))
  },
})
