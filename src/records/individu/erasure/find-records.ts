import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findRecordBulk, type Person } from '../open-person.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { isAmong } from './declare.ts'

/** The same person in other regencies: before and after each move, and where two officers have judged so. */
export async function findElsewhere(act: Act, first: Person): Promise<Person[]> {
  const found = [first]
  for (const person of found) {
    const ids = [
      ...(await findLater(act, person)),
      ...(await findEarlier(act, person)),
      ...(await findJudgedSame(act, person)),
    ]
    for (const other of await findRecordBulk(act, ids))
      if (found.every(({ individu_id }) => individu_id !== other.individu_id)) found.push(other)
  }
  return found.slice(1)
}

async function findLater({ tx }: Act, { records, kode_kabkota }: Person): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string; pindah_id: string }>`
    select individu_id, pindah_id from individu
    where ${isAmong('individu_id', records)} and kode_kabkota = ${kode_kabkota} and pindah_id is not null`.execute(
    tx,
  )
  return rows.map(({ pindah_id, individu_id }) => arrivedIdOf(pindah_id, individu_id))
}

/** A new record does not name the old one, so this tries those who arrived when it was made. */
async function findEarlier({ tx }: Act, { records, kode_kabkota }: Person): Promise<string[]> {
  const { rows: moves } = await sql<{ pindah_id: string; kode_kabkota_asal: string }>`
    select distinct p.pindah_id, p.kode_kabkota_asal from pindah p
    join individu i on i.kode_kabkota = p.kode_kabkota and i.created_at = p.selesai_pada
    where ${isAmong('i.individu_id', records)} and p.kode_kabkota = ${kode_kabkota} and p.sisi = 'tujuan'`.execute(
    tx,
  )
  const earlier: string[] = []
  for (const { pindah_id, kode_kabkota_asal } of moves) {
    const { rows } = await sql<{ individu_id: string }>`
      select individu_id from individu
      where kode_kabkota = ${kode_kabkota_asal} and status_hidup in ('meninggal', 'pindah') and pindah_id = ${pindah_id}`.execute(
      tx,
    )
    const ids = rows.map((row) => row.individu_id)
    earlier.push(...ids.filter((id) => records.includes(arrivedIdOf(pindah_id, id))))
  }
  return earlier
}

async function findJudgedSame({ tx }: Act, { records }: Person): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string; individu_id_lain: string }>`
    select individu_id, individu_id_lain from pasangan
    where lintas and status = 'sama'
      and (${isAmong('individu_id', records)} or ${isAmong('individu_id_lain', records)})`.execute(tx)
  return rows.flatMap((row) => [row.individu_id, row.individu_id_lain])
}
