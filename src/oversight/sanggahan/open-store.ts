import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { type OpenSanggahan, placeAgain } from './limits.ts'

/** The job that moves objections which need no officer (sanggahan-jobs.ts). */
export const SANGGAHAN_JOB = 'sanggahan.lanjut'

/** Open objections by these objectors, or about these people. */
export function findOpen(
  act: Act,
  { pembuat, individu }: { pembuat: readonly Buffer[]; individu: readonly (string | null)[] },
): Promise<OpenSanggahan[]> {
  const known = individu.filter((id) => id !== null)
  return selectOpen(
    act,
    sql`(pembuat_bi = any (${pembuat}::bytea[]) or individu_id = any (${known}::uuid[]))`,
  )
}

async function selectOpen(act: Act, where: RawBuilder<unknown>): Promise<OpenSanggahan[]> {
  const { rows } = await sql<OpenSanggahan>`
    select perkara_id, individu_id, alasan_sanggahan, pembuat_bi, periode, nomor, induk_id from sanggahan
    where nomor is not null and ${where} order by perkara_id`.execute(act.tx)
  return rows
}

/**
 * Computes again, in order, which objection each of these open ones follows, after their person has changed. Returns
 * those that now follow none.
 */
export async function regroup(
  act: Act,
  cases: readonly Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'kode_kabkota'>[],
): Promise<ReadonlySet<string>> {
  const own = new Map((await selectOpen(act, sql`perkara_id = any (${cases.map(idOf)}::uuid[])`)).map(byId))
  const around = await findOpen(act, { pembuat: [], individu: cases.map((one) => one.individu_id) })
  const some = cases.flatMap(({ perkara_id, individu_id }) => {
    const found = own.get(perkara_id)
    return found ? [{ ...found, individu_id }] : []
  })
  const rows = new Map(placeAgain(around, some).map(byId))
  for (const [kode_kabkota, same] of Map.groupBy(cases, (one) => one.kode_kabkota)) {
    const list = same.flatMap((one) => rows.get(one.perkara_id) ?? [])
    await sql`
      update sanggahan s set individu_id = n.individu_id, induk_id = n.induk_id
      from unnest(${list.map(idOf)}::uuid[], ${list.map((row) => row.individu_id)}::uuid[],
        ${list.map((row) => row.induk_id)}::uuid[]) as n (perkara_id, individu_id, induk_id)
      where s.perkara_id = n.perkara_id and s.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  }
  return new Set([...rows.values()].filter((row) => row.induk_id === null).map(idOf))
}

const idOf = ({ perkara_id }: { perkara_id: string }) => perkara_id
const byId = (row: OpenSanggahan) => [row.perkara_id, row] as const

/** These objections have ended: frees their places, and enqueues the job that moves their followers. */
export async function endSanggahan(
  act: Act,
  cases: readonly { perkara: Pick<PerkaraRow, 'perkara_id'> }[],
): Promise<void> {
  await sql`update sanggahan set nomor = null
    where perkara_id = any (${cases.map(({ perkara }) => perkara.perkara_id)}::uuid[])`.execute(act.tx)
  await enqueueFollow(act)
}

export async function enqueueFollow(act: Act): Promise<void> {
  await enqueue(act.tx, { nama: SANGGAHAN_JOB, isi: {}, key: '' })
}
