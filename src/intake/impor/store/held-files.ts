import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { isInReach, WorkerDown } from '../../../platform/db/outage.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import type { Impor } from './impor-store.ts'
import { findIds } from '../take-back/find-reach.ts'
import { berkasOfFile } from './row-ids.ts'
import { sealCards } from './given-cards.ts'

// A program's file is stored with defaults where a page would ask. A proposal whose row speaks against it waits until somebody has
// answered, and so does all aid of a file that 0.11.0 held.

type Hold = NonNullable<Susunan['ditahan']>

/** Its sender has yet to say whether it was read rightly. */
export function isUnconfirmed({ tahap, susunan }: Impor): boolean {
  return susunan?.ditahan === 'tanya' && !['disusun', 'ditolak', 'ditarik'].includes(tahap)
}

export function isReplaced({ susunan }: Impor): boolean {
  return susunan?.ditahan === 'diganti'
}

/** `rows`: only the proposals of these rows wait. */
type HeldRows = { rows?: ReadonlySet<number> }

/** The files whose aid waits as a whole in these regencies, with the corrections of their rows. */
export async function findHeldFiles(act: Pick<Act, 'tx'>, kabkota: string): Promise<Map<string, Hold>> {
  const whole = [...(await findHolds(act, kabkota))].filter(([, { rows }]) => !rows)
  return new Map(whole.map(([impor_id, { ditahan }]) => [impor_id, ditahan]))
}

interface HoldRow {
  impor_id: string
  ditahan: Hold
  baris: number[] | null
  mend_id: string | null
  mengganti_baris: number
}

/** After an erasure a held file can only be replaced. */
async function findHolds(
  act: Pick<Act, 'tx'>,
  kabkota: string,
): Promise<Map<string, HeldRows & { ditahan: Hold }>> {
  const homes = listHomes(act, kabkota)
  const { rows } = await withScope(act, SCOPE.heldFiles(homes.join()), () =>
    sql<HoldRow>`
      select i.impor_id, m.impor_id as mend_id, m.mengganti_baris,
        case when i.dihapus_pada is null then i.susunan ->> 'ditahan' else 'diganti' end as ditahan,
        case when i.susunan ->> 'ditahan' = 'tanya' then i.susunan -> 'baris_ditahan' end as baris from impor i
      left join impor m on m.mengganti_id = i.impor_id and m.kode_kabkota = i.kode_kabkota
      where i.kode_kabkota = any (${homes}::text[]) and i.susunan ->> 'ditahan' is not null
        and i.tahap in ('disimpan', 'selesai', 'ditarik')`.execute(act.tx),
  )
  const holds = new Map<string, HeldRows & { ditahan: Hold }>()
  for (const { impor_id, ditahan, baris, mend_id, mengganti_baris } of rows) {
    holds.set(impor_id, { ditahan, ...(baris && { rows: new Set(baris) }) })
    if (mend_id && (baris?.includes(mengganti_baris) ?? true)) holds.set(mend_id, { ditahan })
  }
  return holds
}

/** The open proposals that only held rows name. `of`: only this person's. */
export async function findUnconfirmedUsulan(
  act: Act,
  kode_kabkota: string,
  of?: string,
): Promise<Map<string, Hold>> {
  if (!of) await requireFilesInReach(act, kode_kabkota)
  const files = await findHolds(act, kode_kabkota)
  const held = await findOnlyNamed(act, kode_kabkota, files, of)
  return new Map([...held].map(([perkara_id, id]) => [perkara_id, files.get(id)?.ditahan ?? 'tanya']))
}

/** Is a proposal of this held file still held? */
export async function holdsUsulan(
  act: Act,
  { impor_id, kode_kabkota }: Pick<Impor, 'impor_id' | 'kode_kabkota'>,
): Promise<boolean> {
  const held = await findOnlyNamed(act, kode_kabkota, await findHolds(act, kode_kabkota))
  return [...held.values()].includes(impor_id)
}

/** Fails when an open proposal came by a file of the ministry, and nobody can tell whether that is held. */
async function requireFilesInReach(act: Act, kode_kabkota: string): Promise<void> {
  if (isInReach(act.tx, NASIONAL)) return
  const { rows } = await withScope(act, SCOPE.heldFiles(kode_kabkota), () =>
    sql`select p.perkara_id from perkara p
      join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
      left join impor i on i.impor_id = u.impor_id and i.kode_kabkota = u.kode_kabkota
      where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'usulan' and p.tenggat is not null and p.segel = 0
        and u.impor_id is not null and i.impor_id is null limit 1`.execute(act.tx),
  )
  if (rows.length > 0) throw new WorkerDown()
}

/** The file of each open proposal that no other than these rows name. */
export async function findOnlyNamed(
  act: Act,
  kode_kabkota: string,
  files: ReadonlyMap<string, HeldRows>,
  of?: string,
): Promise<Map<string, string>> {
  if (files.size === 0) return new Map()
  type Named = { perkara_id: string; impor_id: string; baris: number }
  const ids = [...files.keys()]
  const isHeld = ({ impor_id, baris }: Named): boolean =>
    files.has(impor_id) && (files.get(impor_id)?.rows?.has(baris) ?? true)
  const { rows } = await sql<Named>`
    select p.perkara_id, u.impor_id, u.baris from perkara p
    join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'usulan' and p.tenggat is not null
      and u.impor_id = any (${ids}::uuid[]) ${of ? sql`and p.individu_id = ${of}` : sql``}`.execute(act.tx)
  const held = new Map(rows.filter(isHeld).map(({ perkara_id, impor_id }) => [perkara_id, impor_id]))
  if (held.size === 0) return held
  const homes = listHomes(act, kode_kabkota)
  const named = await withScope(act, SCOPE.heldFiles(homes.join()), () =>
    sql<Named>`
      select b.perkara_id, b.impor_id, b.baris from impor_baris b
      join impor i on i.impor_id = b.impor_id and i.kode_kabkota = b.kode_kabkota
      where b.kode_kabkota = any (${homes}::text[]) and b.perkara_id = any (${[...held.keys()]}::uuid[])
        and i.tahap = 'selesai'`.execute(act.tx),
  )
  for (const row of named.rows) if (!isHeld(row)) held.delete(row.perkara_id)
  return held
}

/** The ministry's files lie with the nation. */
function listHomes({ tx }: Pick<Act, 'tx'>, kabkota: string): string[] {
  return [...kabkota.split(','), ...(isInReach(tx, NASIONAL) ? [NASIONAL] : [])]
}

/** The stored readings of the same sheets that were never confirmed, the newest first. */
export async function findHeldReadings({ tx }: Act, impor: Impor): Promise<Impor[]> {
  const { sidik_bi, sidik_lama, susunan, kode_wilayah, kode_kabkota } = impor
  const { rows } = await sql<Impor>`select * from impor
    where kode_kabkota = ${kode_kabkota} and susunan ->> 'ditahan' is not null and kursor > 0
      and sidik_lama = ${sidik_lama} and sidik_bi <> ${sidik_bi} and starts_with(kode_wilayah, ${kode_wilayah})
      and susunan -> 'lembar' @> any (${(susunan?.lembar ?? []).map(String)}::jsonb[])
    order by created_at desc`.execute(tx)
  return rows
}

export type Replacement = Pick<Susunan, 'salah_kolom' | 'berbeda'>

/** Nobody is asked about this held reading any more, and what only it gave stays held. */
export async function replaceHeld(act: Act, impor: Impor, how: Replacement): Promise<void> {
  await sql`update impor set susunan = susunan || ${JSON.stringify({ ...how, ditahan: 'diganti' })}::jsonb
    where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota}
      and susunan ->> 'ditahan' = 'tanya' and tahap in ('disimpan', 'selesai')`.execute(act.tx)
}

/** The people of a replaced reading whom a standing one names too. */
export async function findReread(act: Act, impor: Impor, kode_kabkota: string): Promise<Set<string>> {
  if (!isReplaced(impor)) return new Set()
  const { rows: later } = await withScope(act, SCOPE.storedFiles, () =>
    sql<Pick<Impor, 'impor_id' | 'sidik_bi'>>`select impor_id, sidik_bi from impor
      where kode_kabkota = ${impor.kode_kabkota} and sidik_lama = ${impor.sidik_lama} and tahap = 'selesai'
        and susunan ->> 'ditahan' is distinct from 'diganti'`.execute(act.tx),
  )
  return findIds(act, [
    impor.tujuan === 'usulan'
      ? sql`select p.individu_id as id from impor_baris b
          join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
          where b.kode_kabkota = ${kode_kabkota} and b.impor_id = any (${later.map((one) => one.impor_id)}::uuid[])`
      : sql`select individu_id as id from impor_orang
          where kode_kabkota = ${kode_kabkota} and berkas = any (${later.map((one) => berkasOfFile(one.sidik_bi))}::text[])`,
  ])
}

/** Stores the answers that confirm a held reading. False when it was confirmed, replaced or approved without its listing meanwhile. */
export async function releaseFile(act: Act, impor: Impor, susunan: Susunan): Promise<boolean> {
  const { impor_id, kode_kabkota } = impor
  const sealed = await sealCards(act, impor, susunan)
  const { numAffectedRows } = await sql`update impor set susunan = ${JSON.stringify(sealed)}::jsonb
    where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota} and susunan ->> 'ditahan' = 'tanya'
      and (terdaftar_sejak is null or tahap = 'ditinjau')`.execute(act.tx)
  return numAffectedRows === 1n
}
