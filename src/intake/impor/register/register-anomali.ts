import { sql } from 'kysely'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { CATALOGUE } from '../check/catalogue.ts'
import { recheckPeople } from '../check/recheck-people.ts'
import { isHard, type Kode, kodeOf, maskOf } from '../read/values/codes.ts'
import type { Impor } from '../store/impor-store.ts'
import { idsOf } from '../store/row-ids.ts'

export const ANOMALI_JOB = 'impor.anomali'

/** `tenggat` marks a finding as open. It is late only if it holds up aid or a proposal, which have their own dates. */
const DUE_MS = 60 * DAY_MS
const ROWS_AT_ONCE = 5_000

interface Place {
  individu_id: string
  keluarga_id: string | null
  kode_desa: string
  kode_kabkota: string
}

/**
 * Opens the hard findings about each person whom a register brought in. A row about somebody who was here does not
 * replace their facts, so its findings are not theirs.
 */
export async function openRegisterAnomali(act: Act, impor: Impor): Promise<void> {
  const { impor_id, kode_kabkota } = impor
  const { rows } = await sql<{ baris: number; kode: string }>`select baris, kode from impor_baris
    where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota} and kode ~ 'A[0-9]{2}' order by baris`.execute(
    act.tx,
  )
  const found = rows.flatMap(({ baris, kode }) => {
    const codes = kodeOf(maskOf(kode.split(' '), 'register')).filter((one) => isTask(one, impor))
    return codes.length === 0 ? [] : [[idsOf(impor.sidik_bi, baris).individu_id, codes] as const]
  })
  const tenggat = new Date(act.now.getTime() + DUE_MS)
  const headless = new Set<string | null>()
  for (let at = 0; at < found.length; at += ROWS_AT_ONCE) {
    const codesOf = new Map(found.slice(at, at + ROWS_AT_ONCE))
    const tasks = (await findPlaces(act, [...codesOf.keys()])).flatMap(({ keluarga_id, ...place }) => {
      // a family's missing or second head is one task, not one for each member
      const kode = (codesOf.get(place.individu_id) ?? []).filter(
        (one) => one !== 'A10' || !headless.has(keluarga_id),
      )
      if (kode.includes('A10')) headless.add(keluarga_id)
      return kode.length === 0 ? [] : [{ ...place, kode, tenggat, created_at: act.now }]
    })
    await insertRows(act.tx, 'anomali_individu', tasks, sql`do nothing`)
  }
  await sql`update impor set anomali_dibuka = true where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
}

/** A column that the file lacks is missing in every row, and is no fault of one person's record. */
function isTask(kode: Kode, { susunan }: Impor): boolean {
  const isLacking =
    (kode === 'A15' || kode === 'A10') && susunan?.kolom.includes(CATALOGUE[kode].kolom) === false
  return isHard(kode) && !isLacking
}

async function findPlaces({ tx }: Act, ids: readonly string[]): Promise<Place[]> {
  const { rows } = await sql<Place>`
    select i.individu_id, a.keluarga_id, i.kode_desa, i.kode_kabkota from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.individu_id = any (${ids}::uuid[]) and i.status_hidup = 'hidup' order by i.individu_id`.execute(
    tx,
  )
  return rows
}

/** Job impor.anomali: opens the findings of registers that an earlier version stored, and closes those that no longer hold. */
export async function runRegisterAnomali(deps: ActDeps, sistem: Actor): Promise<void> {
  const { rows: unopened } = await runAct(deps, sistem, ({ tx }) =>
    sql<Impor>`select * from impor where tujuan = 'register' and tahap = 'selesai' and anomali_dibuka is null`.execute(
      tx,
    ),
  )
  for (const impor of unopened) await runAct(deps, sistem, (act) => openRegisterAnomali(act, impor))
  await recheckAll((fn) => runAct(deps, sistem, fn))
}

/** Checks all open findings in the session's scope again, a batch in each transaction. */
export async function recheckAll(run: <T>(fn: (act: Act) => Promise<T>) => Promise<T>): Promise<void> {
  let after: string | undefined = '00000000-0000-0000-0000-000000000000'
  while (after !== undefined) {
    const from: string = after
    after = await run(async (act) => {
      const { rows } = await sql<{ individu_id: string }>`select individu_id from anomali_individu
        where individu_id > ${from} and tenggat is not null order by individu_id limit ${ROWS_AT_ONCE}`.execute(
        act.tx,
      )
      const ids = rows.map((row) => row.individu_id)
      await recheckPeople(act, ids)
      return ids.at(-1)
    })
  }
}
