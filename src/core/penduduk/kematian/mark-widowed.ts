import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { changeIndividu } from '../change-individu.ts'
import { findSpouses } from '../keluarga/find-spouse.ts'
import { MARITAL } from '../keluarga/keluarga.ts'
import { findFaktaRiwayat } from '../open-individu.ts'

/** Who says that somebody died or lives, and how they know. */
export interface Said {
  sumber: string
  bukti?: string
}

/**
 * The husband or wife of somebody who has died is a widower or widow. Call it while both are in one family. Returns the new version
 * of each one's facts.
 */
export async function markWidowed(act: Act, individu_id: string, said: Said): Promise<Map<string, number>> {
  const { rows } = await sql<{ individu_id: string; tanggal_sumber: string }>`
    select individu_id, (jam() at time zone 'Asia/Jakarta')::date as tanggal_sumber
    from unnest(${await findSpouses(act, [individu_id], MARITAL.kawin)}::uuid[]) as n (individu_id)`.execute(
    act.tx,
  )
  const versions = new Map<string, number>()
  const fakta = { status_kawin: MARITAL.cerai_mati }
  for (const spouse of rows)
    versions.set(spouse.individu_id, await changeIndividu(act, { ...said, ...spouse, fakta }))
  return versions
}

/** Takes back the version `versi`, wherever the spouse lives now. A marital status that somebody changed since is kept. */
export async function unmarkWidowed(
  act: Act,
  individu_id: string,
  versi: number,
  { bukti }: Said,
): Promise<void> {
  const versions = await findFaktaRiwayat(act, individu_id)
  const since = versions.filter((one) => one.versi >= versi)
  if (since.some(({ status_kawin }) => status_kawin !== MARITAL.cerai_mati)) return
  const source = since.length > 1 ? since[0] : versions.find((one) => one.versi === versi - 1)
  if (!source) return
  const { sumber, tanggal_sumber } = source
  const fakta = { status_kawin: MARITAL.kawin }
  await changeIndividu(act, { individu_id, fakta, sumber, tanggal_sumber, ...(bukti && { bukti }) })
}
