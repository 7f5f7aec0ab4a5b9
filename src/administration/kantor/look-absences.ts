import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { PLANNED } from '../../core/petugas/absence.ts'
import type { Cell, Choice, Section } from '../../core/perkara/look.ts'
import { dateOf } from '../../core/periode/wib.ts'

interface Row {
  petugas_id: string
  nama: string
  mulai: string
  sampai: string
  pengganti_id: string | null
  pengganti: string | null
}

/** Who in the office's regencies is away or will be; no section when nobody is. */
export async function lookAbsences({ tx, actor }: Act): Promise<Section[]> {
  const { rows } = await sql<Row>`
    select c.petugas_id, p.nama, c.mulai, c.sampai, c.pengganti_id, g.nama as pengganti
    from ${PLANNED} c join petugas p on p.petugas_id = c.petugas_id left join petugas g on g.petugas_id = c.pengganti_id
    where left(c.kode_wilayah, 4) = any (${actor.kabkota.split(',')}::text[]) order by c.mulai, p.nama`.execute(
    tx,
  )
  if (rows.length === 0) return []
  const columns = ['nama', 'hari_pertama', 'hari_terakhir', 'pengganti_id', 'cuti.berubah', 'cuti.kembali']
  return [{ title: say('cuti.judul'), columns: columns.map((key) => say(key)), rows: rows.map(formatRow) }]
}

function formatRow({ petugas_id, nama, mulai, sampai, pengganti_id, pengganti }: Row): Cell[] {
  const stored = new URLSearchParams({
    petugas_id,
    mulai,
    hari_terakhir: sampai,
    penerus_id: pengganti_id ?? '',
  })
  return [
    nama,
    mulai,
    sampai,
    pengganti ?? say('cuti.tanpa_pengganti'),
    { text: say('cuti.ubah'), href: `/petugas/petugas/recordAbsence?${stored}` },
    { text: say('endAbsence'), href: `/petugas/petugas/endAbsence?petugas_id=${petugas_id}` },
  ]
}

/** Who could take work over: everybody of the regency, the office first. The list of officers is cut, and would hide most. */
export async function chooseColleagues({ tx, actor, now }: Act): Promise<Choice[]> {
  const isColleague =
    actor.peran === 'pusdatin'
      ? sql`g.peran = 'pusdatin'`
      : sql`left(g.kode_wilayah, 4) = any (${actor.kabkota.split(',')}::text[])`
  const { rows } = await sql<{ value: string; nama: string; roles: string[] }>`
    select p.petugas_id as value, p.nama, array_agg(distinct g.peran) as roles
    from penugasan g join petugas p on p.petugas_id = g.petugas_id
    where ${isColleague} and (g.sampai is null or g.sampai > ${dateOf(now)})
    group by p.petugas_id, p.nama order by min(length(g.kode_wilayah)), p.nama, p.petugas_id`.execute(tx)
  return rows.map(({ value, nama, roles }) => ({
    value,
    text: [nama, ...roles.map((peran) => say(`peran.${peran}`))].join(', '),
  }))
}
