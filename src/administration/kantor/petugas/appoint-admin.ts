import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Dasar, Uuid } from '../../../core/perkara/fields.ts'
import type { Choice, Look } from '../../../core/perkara/look.ts'
import { getPenugasan, inForce, recordPetugas } from '../../../core/petugas/petugas-store.ts'
import { daerahOf } from '../../../core/petugas/regency-signatures.ts'
import { hasValidKunciSql } from '../../../core/petugas/ways-in.ts'

/**
 * Without the ministry, a verifikator proposes a further administrator and a head appoints them. It is a third officer who has
 * a key already: a link for them would come from the first administrator, who could then be both.
 */
export const appointAdmin = defineOfficeAct('admin', 'appointAdmin', {
  correction: { by: 'endPenugasan' },
  pihak: 'kementerian',
  oleh: ['kepala_opd'],
  kedua: 'verifikator',
  tanda: () => ({}),
  fields: { admin_id: Uuid, dasar: Dasar },
  check: (act, { admin_id }) => requireCandidate(act, admin_id),
  barsSecond: ({ actor }, { admin_id }) => admin_id === actor.petugas_id,
  async run(act, { peristiwa_id: penugasan_id, admin_id: petugas_id, dasar }, first) {
    if (!first) throw new Error('proposed by nobody')
    const { rows } = await sql`select from penugasan where penugasan_id = ${penugasan_id}`.execute(act.tx)
    if (rows.length > 0) return
    await requireCandidate(act, petugas_id)
    const kode_wilayah = first.tugas.slice(0, 4)
    const own = await getPenugasan(act, kode_wilayah)
    const role = { peran: 'admin_kabkota', kode_wilayah, mulai: dateOf(act.now), sampai: null }
    const row = {
      ...role,
      penugasan_id,
      petugas_id,
      dasar,
      oleh_penugasan_id: own.penugasan_id,
      oleh_petugas_id: own.petugas_id,
      oleh_peran: own.peran,
      oleh_wilayah: own.kode_wilayah,
      saksi_petugas_id: first.petugas_id,
      pihak_luar: 'kementerian',
    }
    await insertRows(act.tx, 'penugasan', [row])
    await recordPetugas(act, 'petugas.assign', petugas_id, { ...role, dasar_tugas: dasar })
  },
})

async function requireCandidate(act: Act, admin_id: string): Promise<void> {
  if (admin_id === act.actor.petugas_id) throw new Problem('petugas.diri_sendiri')
  if (!(await chooseAdmin(act)).some(({ value }) => value === admin_id))
    throw new Problem('masukan.tidak_sah', {}, undefined, { admin_id: 'galat.calon_admin' })
}

/** Officers of the regency's own office who have a key and are no administrators yet. */
export async function chooseAdmin(act: Act): Promise<Choice[]> {
  const { rows } = await sql<Choice>`
    select p.petugas_id as value, p.nama as text
    from petugas p join penugasan g on g.petugas_id = p.petugas_id
    where g.kode_wilayah = ${daerahOf(act)} and ${inForce('g')}
      and ${hasValidKunciSql('p')}
    group by p.petugas_id, p.nama
    having bool_or(g.peran in ('petugas_lapangan', 'verifikator', 'kepala_opd')) and not bool_or(g.peran = 'admin_kabkota')
    order by p.nama, p.petugas_id`.execute(act.tx)
  return rows
}

/** The administrators of the regency. */
export async function lookAdmin(act: Act): Promise<Look> {
  const { rows } = await sql<{ nama: string; mulai: string; dasar: string }>`
    select p.nama, g.mulai, g.dasar from petugas p join penugasan g on g.petugas_id = p.petugas_id
    where g.peran = 'admin_kabkota' and g.kode_wilayah = ${daerahOf(act)} and ${inForce('g')}
    order by g.mulai, p.nama`.execute(act.tx)
  const columns = [say('nama'), say('mulai'), say('dasar')]
  const list = rows.map(({ nama, mulai, dasar }) => [nama, mulai, dasar])
  return { sections: [{ title: say('admin.sekarang'), columns, rows: list }] }
}
