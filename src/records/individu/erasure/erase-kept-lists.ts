import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegencies } from './declare.ts'
import type { Traces } from './find-traces.ts'

/** Stands for an erased id in `indikator_daftar`. A null would make her line that of her family's head. */
export const ERASED_ID = '00000000-0000-0000-0000-000000000000'

const LOCK = sql`hashtext('indikator_daftar')`

/** Takes a person, and the families that she leaves empty, out of the kept lists behind indicators. */
export async function eraseKeptLists({ tx }: Act, traces: Traces): Promise<void> {
  await sql`select pg_advisory_xact_lock_shared(${LOCK})`.execute(tx)
  for (const [name, ids] of Object.entries({ individu_ids: traces.records, keluarga_ids: traces.emptied })) {
    const column = sql.ref(name)
    for (const id of new Set(ids))
      await sql`update indikator_daftar set ${column} = array_replace(${column}, ${id}::uuid, ${ERASED_ID}::uuid)
        where ${inRegencies(traces)} and ${id}::uuid = any (${column})`.execute(tx)
  }
}

/** The people and families that no new list may name. Erasures and other writers wait until this transaction ends. */
export async function lockErased({ tx }: Act, kode_kabkota: string): Promise<Set<string>> {
  await sql`select pg_advisory_xact_lock(${LOCK})`.execute(tx)
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu
    where kode_kabkota = ${kode_kabkota} and protection_level = 'tersegel' and nama_norm is null and tanggal_lahir is null`.execute(
    tx,
  )
  const people = rows.map((row) => row.individu_id)
  const { rows: families } = await sql<{ keluarga_id: string }>`
    select a.keluarga_id from anggota_keluarga a
    where a.kode_kabkota = ${kode_kabkota} and a.individu_id = any (${people}::uuid[]) and not exists (
      select o.individu_id from anggota_keluarga o where o.keluarga_id = a.keluarga_id and o.kode_kabkota = a.kode_kabkota
        and o.sampai is null and o.individu_id <> all (${people}::uuid[]))`.execute(tx)
  return new Set([...people, ...families.map((row) => row.keluarga_id)])
}
