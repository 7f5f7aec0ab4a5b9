import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { changeIndividu } from './change-individu.ts'
import { findSpouses } from './find-spouse.ts'
import { MARITAL } from './keluarga.ts'

interface Said {
  sumber: string
  bukti?: string
}

/** The husband or wife of somebody who has died is a widower or widow. Call it while both are in one family. */
export function markWidowed(act: Act, individu_id: string, said: Said): Promise<void> {
  return changeSpouse(act, individu_id, MARITAL.kawin, MARITAL.cerai_mati, said)
}

/** The person lives: whoever is in one family with them as husband or wife is married, as before. */
export function unmarkWidowed(act: Act, individu_id: string, said: Said): Promise<void> {
  return changeSpouse(act, individu_id, MARITAL.cerai_mati, MARITAL.kawin, said)
}

async function changeSpouse(
  act: Act,
  individu_id: string,
  from: number,
  status_kawin: number,
  said: Said,
): Promise<void> {
  const { rows } = await sql<{ individu_id: string; tanggal_sumber: string }>`
    select individu_id, (jam() at time zone 'Asia/Jakarta')::date as tanggal_sumber
    from unnest(${await findSpouses(act, [individu_id], from)}::uuid[]) as n (individu_id)`.execute(act.tx)
  for (const spouse of rows) await changeIndividu(act, { ...said, ...spouse, fakta: { status_kawin } })
}
