import { insertRows } from '../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { Appointment } from './duties.ts'
import { copy, noteChange, type Part, type Work } from './part.ts'

/** No human has the role of a citizen today. */
const HELD = `peran <> 'pembuat'`
const IS_TOO_WIDE = `kode_wilayah = '' and peran not in ('pusdatin', 'menteri')`
const PROVINCES = `select left(kode_kabkota, 2) as kode from individu union select left(kode_kabkota, 2) from sanggahan`

/** Today only the ministry works for the whole nation. Others get each province in which the register has somebody. */
const APPOINTMENTS = `(
  select penugasan_id, petugas_id, peran, coalesce(p.kode, kode_wilayah) as kode_wilayah, mulai, sampai, dasar,
    p.kode is not null as narrowed
  from penugasan left join (${PROVINCES}) p on ${IS_TOO_WIDE}
  where ${HELD} and (p.kode is not null or not (${IS_TOO_WIDE}))) g`

export const OFFICERS: readonly Part[] = [
  copy({ nama: 'petugas', from: 'petugas', into: 'petugas' }),
  {
    nama: 'penugasan',
    table: 'penugasan',
    before: `(select distinct penugasan_id from ${APPOINTMENTS}) d`,
    after: `penugasan where dasar not like '% (dahulu nasional)'`,
    write: writeAppointments,
  },
  copy({
    nama: 'token petugas',
    from: 'petugas_token',
    into: 'petugas_token',
    select: `select *, 'Token masuk' as nama, '' as kode_wilayah from petugas_token`,
  }),
]

async function writeAppointments(work: Work): Promise<void> {
  const { rows } = await work.old.client.query<Appointment & { dasar: string; narrowed: boolean }>(
    `select * from ${APPOINTMENTS} order by penugasan_id, kode_wilayah`,
  )
  const appointments = rows.map(({ narrowed, ...row }, at) => {
    if (rows[at - 1]?.penugasan_id !== row.penugasan_id) {
      if (narrowed)
        noteChange(work, 'penugasan nasional di luar kementerian kini berlaku per provinsi yang ada warganya')
      return row
    }
    const penugasan_id = uuidFrom(row.penugasan_id, row.kode_wilayah)
    return { ...row, penugasan_id, dasar: `${row.dasar} (dahulu nasional)` }
  })
  await insertRows(work.act.tx, 'penugasan', appointments)
  for (const [petugas_id, own] of Map.groupBy(appointments, (row) => row.petugas_id))
    work.appointments.set(petugas_id, own)
}
