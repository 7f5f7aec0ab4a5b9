import { type RawBuilder, sql } from 'kysely'
import { changeIndividuBulk } from '../../core/penduduk/change-individu.ts'
import type { Sumber } from '../../core/penduduk/individu.ts'
import { findWorkingDue } from '../../core/periode/holidays.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { type Act, type ActDeps, runAct, runBulkAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { firstIdSql } from '../../platform/db/statements/by-ids.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { findPopulatedKabkota } from '../padan/round-store.ts'
import { changeRows } from '../../platform/db/stale/note-stale.ts'

const ASSIGN_WORKING_DAYS = 10

/** Job: people under an abolished village code follow its successor in the regency. Without one they wait for an officer. */
export async function followVillages(deps: ActDeps, sistem: Actor): Promise<void> {
  const wilayah = loadWilayah()
  for (const kabkota of await runAct(deps, sistem, findPopulatedKabkota)) {
    const actor = { ...sistem, kabkota }
    for (const [kode, isUsed] of await runAct(deps, actor, (act) => findCodes(act, kabkota))) {
      const meaning = wilayah.read(kode)
      if (meaning.arti !== 'riwayat') continue
      const successor = meaning.pengganti?.kode.startsWith(kabkota) ? meaning.pengganti.kode : null
      if (isUsed) await runBulkAct(deps, actor, (act) => follow(act, kode, successor))
      // the parts of a split village read each other's cases only for as long as they have to
      else if (!successor)
        await runAct(deps, actor, ({ tx }) => sql`delete from desa_lama where kode = ${kode}`.execute(tx))
    }
  }
}

/** The regency's abolished codes that are noted or in use, and whether anybody or any open work is left under them. */
async function findCodes({ tx }: Act, kabkota: string): Promise<Map<string, boolean>> {
  const { rows: former } = await sql<{ kode: string; isNoted: boolean }>`
    select r.kode, l.kode is not null as "isNoted" from wilayah_riwayat r left join desa_lama l on l.kode = r.kode
    where starts_with(r.kode, ${kabkota}) and length(r.kode) = 10`.execute(tx)
  if (former.length === 0) return new Map()
  const here = sql`kode_desa = any (${former.map(({ kode }) => kode)}::text[]) and kode_kabkota = ${kabkota}`
  const { rows: used } = await sql<{ kode_desa: string }>`
    select kode_desa from individu i where ${here} and ${IS_RESIDENT}
    union select kode_desa from perkara where ${here} and tenggat is not null
    union select kode_desa from kabar where ${here} and status = 'antre'
    union select kode_desa from kunjungan_keluarga where ${here} and hasil is null
    union select kode_desa from tindak_lanjut where ${here} and tenggat is not null`.execute(tx)
  const codes = new Map(former.filter((one) => one.isNoted).map(({ kode }) => [kode, false]))
  for (const { kode_desa } of used) codes.set(kode_desa, true)
  return codes
}

/** The record `i` is somebody who lives here. */
export const IS_RESIDENT: RawBuilder<boolean> = sql`(i.status_hidup = 'hidup' and i.digabung_ke is null and i.dihapus_pada is null)`

async function follow(act: Act, kode: string, successor: string | null): Promise<void> {
  const tenggat = await findWorkingDue(act, kode.slice(0, 4), ASSIGN_WORKING_DAYS)
  await sql`insert into desa_lama (kode, penerus, pasti, tenggat)
    values (${kode}, ${successor ? [successor] : []}::text[], ${successor !== null}, ${tenggat})
    on conflict (kode) do update set penerus = excluded.penerus, pasti = excluded.pasti
    where excluded.pasti or desa_lama.pasti`.execute(act.tx)
  if (successor) await recodeFamilies(act, kode, successor, null)
}

/**
 * Gives these families of an abolished village, or all, another code; somebody without a family is named by their own id.
 * Nobody has moved, so their address stays, and so do the source and the age of their facts.
 */
export async function recodeFamilies(
  act: Act,
  from: string,
  kode_desa: string,
  ids: readonly string[] | null,
): Promise<void> {
  const kode_kabkota = from.slice(0, 4)
  const isChosen = (id: RawBuilder<unknown>): RawBuilder<unknown> =>
    ids ? sql`${id} = any (${ids}::uuid[])` : sql`true`
  const { rows } = await sql<Sumber & { individu_id: string; isResident: boolean }>`
    select distinct i.individu_id, i.sumber, i.tanggal_sumber, ${IS_RESIDENT} as "isResident" from individu i
    left join anggota_keluarga a on a.individu_id = ${firstIdSql('i.digabung_ke', 'i.individu_id')} and a.kode_kabkota = i.kode_kabkota
      and (a.sampai is null or not ${IS_RESIDENT})
    where i.kode_desa = ${from} and i.kode_kabkota = ${kode_kabkota} and ${isChosen(sql`coalesce(a.keluarga_id, i.individu_id)`)}`.execute(
    act.tx,
  )
  const all = rows.map((row) => row.individu_id)
  const keys = await openSubjectKeys(act, all)
  const changes = rows.flatMap(({ isResident, ...row }) =>
    isResident && keys.has(row.individu_id) ? [{ ...row, fakta: { kode_desa } }] : [],
  )
  await changeIndividuBulk(act, changes)
  // a new version would make the others searchable again
  await changeRows(
    act.tx,
    'individu',
    sql`update individu set kode_desa = ${kode_desa}
    where individu_id = any (${all}::uuid[]) and kode_desa = ${from} and kode_kabkota = ${kode_kabkota}`,
  )
  await sql`update keluarga set kode_desa = ${kode_desa}
    where kode_desa = ${from} and kode_kabkota = ${kode_kabkota} and ${isChosen(sql`keluarga_id`)}`.execute(
    act.tx,
  )
}
