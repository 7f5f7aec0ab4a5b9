import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findMembers, lockKeluarga, passHead } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { endAnggota } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { releaseNikBulk } from '../../../core/penduduk/nik-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { findKeluarga } from '../keluarga/enter-keluarga.ts'
import type { Person } from '../open-person.ts'
import { isAmong, ofPerson } from './declare.ts'
import type { Traces } from './find-traces.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'

/** A family's move that waits goes on under the name of another member, so that erasure does not stop it. */
export async function passMoves(act: Act, person: Person): Promise<void> {
  const { records, kode_kabkota } = person
  const keluarga_id = await findKeluarga(act, person)
  const members = keluarga_id ? await findMembers(act, keluarga_id, kode_kabkota) : []
  const next = members.find(({ individu_id }) => !records.includes(individu_id))
  if (!next) return
  await sql`update pindah set individu_id = ${next.individu_id}, lembar_enc = null
    where ${isAmong('individu_id', records)} and sekeluarga and selesai_pada is null`.execute(act.tx)
}

/** The person leaves their family, which gets another head, and any group. Their NIK is free for a new record. */
export async function leaveAll(act: Act, traces: Traces): Promise<void> {
  const today = dateOf(act.now)
  const { rows: families } = await sql<{ individu_id: string; keluarga_id: string; kode_kabkota: string }>`
    select individu_id, keluarga_id, kode_kabkota from anggota_keluarga
    where ${ofPerson(traces)} and sampai is null`.execute(act.tx)
  for (const { individu_id, keluarga_id, kode_kabkota } of families) {
    await lockKeluarga(act, [keluarga_id], kode_kabkota)
    await endAnggota(act, individu_id, today)
  }
  for (const { keluarga_id, kode_kabkota } of families) await passHead(act, keluarga_id, kode_kabkota, today)
  await sql`update anggota_kelompok set sampai = greatest(dari, ${today}::date)
    where ${ofPerson(traces)} and sampai is null`.execute(act.tx)
  const { rows: claims } = await sql<{ individu_id: string; nik_bi: Buffer }>`
    select individu_id, nik_bi from individu where ${ofPerson(traces)} and nik_bi is not null`.execute(act.tx)
  await changeRows(act.tx, 'individu', sql`update individu set nik_bi = null where ${ofPerson(traces)}`)
  await releaseNikBulk(act, claims)
}
