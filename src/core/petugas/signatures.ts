import { sql } from 'kysely'
import { type Act, requireTugas } from '../../platform/audit/act.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'

/** The appointments under which an officer of the ministry decides something for the nation, and pusdatin has proposed it. */
export async function findSignatures(act: Act, first: { petugas_id: string; tugas: string }) {
  const tugas = requireTugas(act, NASIONAL)
  const { petugas_id, peran } = act.actor
  const { rows } = await sql<{ penugasan_id: string; petugas_id: string }>`
    select penugasan_id, petugas_id from penugasan
    where (petugas_id = ${petugas_id} and peran = ${peran} and kode_wilayah = ${tugas})
      or (petugas_id = ${first.petugas_id} and peran = 'pusdatin' and kode_wilayah = ${first.tugas})
    order by mulai desc`.execute(act.tx)
  const of = (id: string | null) => rows.find((row) => row.petugas_id === id)?.penugasan_id
  return {
    ...{ penugasan_id: of(petugas_id), petugas_id, tugas },
    ...{
      penugasan_kedua_id: of(first.petugas_id),
      petugas_kedua_id: first.petugas_id,
      tugas_kedua: first.tugas,
    },
  }
}
