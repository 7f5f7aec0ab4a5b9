import { sql, type RawBuilder } from 'kysely'
import type pg from 'pg'
import type { Purpose } from '../prepare-database.ts'
import type { Tx } from '../transaction.ts'

export async function isReal({ tx }: { tx: Tx }): Promise<boolean> {
  const { rows } = await sql`select from installation where jenis = 'nyata'`.execute(tx)
  return rows.length > 0
}

export async function isPractice({ tx }: { tx: Tx }): Promise<boolean> {
  const { rows } = await sql`select from installation where jenis = 'latihan'`.execute(tx)
  return rows.length > 0
}

export async function findPurpose(client: Pick<pg.ClientBase, 'query'>): Promise<Purpose> {
  const { rows } = await client.query<{ jenis: Purpose }>('select jenis from installation')
  return rows[0]?.jenis ?? 'nyata'
}

/** Whose register this is, and whom officers call when the machine has a problem. */
export interface Installation {
  kode_wilayah: string | null
  pengelola: string | null
  kontak: string | null
}

export async function findInstallation(client: Pick<pg.ClientBase, 'query'>): Promise<Installation> {
  const { rows } = await client.query<Installation>(
    'select kode_wilayah, pengelola, kontak from installation',
  )
  return rows[0] ?? { kode_wilayah: null, pengelola: null, kontak: null }
}

export async function updateInstallation(
  owner: Pick<pg.ClientBase, 'query'>,
  { kode_wilayah, pengelola, kontak }: Installation,
): Promise<void> {
  await owner.query('update installation set kode_wilayah = $1, pengelola = $2, kontak = $3', [
    kode_wilayah,
    pengelola,
    kontak,
  ])
}

/** The regency that was named when this register was set up. */
export async function findHome(publik: Pick<pg.Pool, 'query'>): Promise<string | null> {
  const { rows } = await publik.query<{ kode_wilayah: string | null }>(
    'select kode_wilayah from installation',
  )
  return rows[0]?.kode_wilayah ?? null
}

/** SQL condition: this register refuses by the milder rule. One that is older than that rule only raises an alarm. */
export const IS_PENGAKUAN_REQUIRED: RawBuilder<unknown> = sql`exists (
  select from installation where jenis = 'nyata' and wajib_diakui)`

/** `findHome` within a transaction. */
export async function findHomeIn(tx: Tx): Promise<string | null> {
  const { rows } = await sql<{ kode: string | null }>`select kode_wilayah as kode from installation`.execute(
    tx,
  )
  return rows[0]?.kode ?? null
}

/** What the register is for, and who runs it. */
export async function findOperator({
  tx,
}: {
  tx: Tx
}): Promise<{ jenis: string; pengelola: string | null; kontak: string | null } | undefined> {
  const { rows } = await sql<{ jenis: string; pengelola: string | null; kontak: string | null }>`
    select jenis, pengelola, kontak from installation`.execute(tx)
  return rows[0]
}

/** The village whose own register this is; null for any other register. */
export async function findOwnVillage(client: Pick<pg.ClientBase, 'query'>): Promise<string | null> {
  const { rows } = await client.query<{ kode_desa: string | null }>('select kode_desa from installation')
  return rows[0]?.kode_desa ?? null
}

/** `findOwnVillage` within a transaction. */
export async function findOwnVillageIn(tx: Tx): Promise<string | null> {
  const { rows } = await sql<{ kode_desa: string | null }>`select kode_desa from installation`.execute(tx)
  return rows[0]?.kode_desa ?? null
}

export async function recordOwnVillage(
  owner: pg.Client,
  kode_desa: string,
  pengelola: string,
): Promise<void> {
  await owner.query('update installation set kode_wilayah = left($1, 4), kode_desa = $1, pengelola = $2', [
    kode_desa,
    pengelola,
  ])
}
