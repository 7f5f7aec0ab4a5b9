import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertReturning, insertRows } from '../../platform/db/insert-rows.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { recordPlaces } from './jejak-store.ts'
import { changeRows, noteStale } from '../../platform/db/stale/note-stale.ts'

/** Somebody who is to be insured, and the case that says so. */
export interface Insured {
  individu_id: string
  perkara_id: string | null
}
type Column = 'kelahiran' | 'di_luar'

/**
 * Gives free places of the regency's quota to these people, in this order, and returns those who got one or already
 * have one. Each free place is a row: locked rows are skipped, so nobody waits for anybody, and no place is given twice.
 */
export async function takePlaces(
  act: Act,
  kode_kabkota: string,
  people: readonly (Insured & { aktif_sejak?: string | null })[],
): Promise<ReadonlySet<string>> {
  const known = await findInsured(act, kode_kabkota, people.map(idOf))
  const fresh = people.filter(({ individu_id }) => !known.has(individu_id))
  const free = await lockFree(act, kode_kabkota, fresh.length)
  const seated = fresh.slice(0, free.length)
  await seat(act, kode_kabkota, free, seated)
  return new Set([...known.keys(), ...seated.map(idOf)])
}

const idOf = ({ individu_id }: Insured) => individu_id

/** Insures people beside the quota: newborns, and those whose insurance must not wait for a free place. */
export async function insureBeside(
  act: Act,
  kode_kabkota: string,
  kolom: Column,
  people: readonly (Insured & { aktif_sejak?: string | null })[],
): Promise<void> {
  const rows = people.map(({ individu_id, perkara_id, aktif_sejak = null }) => {
    return { tempat_id: uuid7(act.now), kolom, individu_id, perkara_id, aktif_sejak, kode_kabkota }
  })
  const added = await insertReturning<Insured>(act.tx, 'pbi_tempat', rows, 'individu_id', sql`do nothing`)
  await recordPlaces(act, kode_kabkota, 'taken', added)
}

/**
 * The person who is added takes the place of the one who is removed. Until BPJS has confirmed the removal, that one
 * stays insured beside the quota. False: the person to be removed has no place that could be taken.
 */
export async function replaceInsured(
  act: Act,
  kode_kabkota: string,
  removed: string,
  added: Insured,
): Promise<boolean> {
  if ((await findInsured(act, kode_kabkota, [added.individu_id])).size > 0) return true
  const { rows } = await sql<{ perkara_id: string | null; aktif_sejak: string | null }>`
    select perkara_id, aktif_sejak from pbi_tempat
    where individu_id = ${removed} and kode_kabkota = ${kode_kabkota} and kolom = 'kuota' for update`.execute(
    act.tx,
  )
  const [old] = rows
  if (!old) return false
  await changeRows(
    act.tx,
    'pbi_tempat',
    sql`
    update pbi_tempat set individu_id = ${added.individu_id}, perkara_id = ${added.perkara_id}, aktif_sejak = null
    where individu_id = ${removed} and kode_kabkota = ${kode_kabkota}`,
  )
  await recordPlaces(act, kode_kabkota, 'released', [{ individu_id: removed }])
  noteStale(act.tx, kode_kabkota, [removed])
  await recordPlaces(act, kode_kabkota, 'taken', [added])
  await insureBeside(act, kode_kabkota, 'di_luar', [{ individu_id: removed, ...old }])
  return true
}

/**
 * These people are no longer insured, or their addition was taken back. Who was insured without a place gets the places
 * that become free, before anybody new.
 */
export async function releasePlaces(
  act: Act,
  kode_kabkota: string,
  individu_ids: readonly string[],
): Promise<void> {
  const { rows: held } = await sql<{ individu_id: string }>`select individu_id from pbi_tempat
    where individu_id = any (${individu_ids}::uuid[]) and kode_kabkota = ${kode_kabkota}
    order by tempat_id for update`.execute(act.tx)
  await recordPlaces(act, kode_kabkota, 'released', held)
  noteStale(
    act.tx,
    kode_kabkota,
    held.map(({ individu_id }) => individu_id),
  )
  await changeRows(
    act.tx,
    'pbi_tempat',
    sql`delete from pbi_tempat
    where individu_id = any (${individu_ids}::uuid[]) and kode_kabkota = ${kode_kabkota} and kolom <> 'kuota'`,
  )
  await changeRows(
    act.tx,
    'pbi_tempat',
    sql`update pbi_tempat set individu_id = null, perkara_id = null, aktif_sejak = null
    where individu_id = any (${individu_ids}::uuid[]) and kode_kabkota = ${kode_kabkota}`,
  )
  await dropUnpaid(act, kode_kabkota)
  await seatWaiting(act, kode_kabkota)
}

/** Moves people who are insured beside the quota for want of a place into free places, oldest first. */
async function seatWaiting(act: Act, kode_kabkota: string): Promise<void> {
  const { rows: waiting } = await sql<{ tempat_id: string }>`
    select tempat_id from pbi_tempat where kode_kabkota = ${kode_kabkota} and kolom = 'di_luar'
    order by tempat_id for update skip locked`.execute(act.tx)
  if (waiting.length === 0) return
  const free = await lockFree(act, kode_kabkota, waiting.length)
  const { rows } = await sql<Insured & { aktif_sejak: string | null }>`
    delete from pbi_tempat where kode_kabkota = ${kode_kabkota}
      and tempat_id = any (${waiting.slice(0, free.length).map((row) => row.tempat_id)}::uuid[])
    returning individu_id, perkara_id, aktif_sejak`.execute(act.tx)
  await recordPlaces(act, kode_kabkota, 'released', rows)
  noteStale(act.tx, kode_kabkota, rows.map(idOf))
  await seat(act, kode_kabkota, free, rows)
}

/** Free places, locked until the transaction ends. Places that others have locked are skipped. */
async function lockFree(act: Act, kode_kabkota: string, most: number): Promise<string[]> {
  const { rows } = await sql<{ tempat_id: string }>`
    select tempat_id from pbi_tempat where kode_kabkota = ${kode_kabkota} and individu_id is null
    order by nomor limit ${most} for update skip locked`.execute(act.tx)
  return rows.map((row) => row.tempat_id)
}

async function seat(
  act: Act,
  kode_kabkota: string,
  places: readonly string[],
  people: readonly (Insured & { aktif_sejak?: string | null })[],
): Promise<void> {
  const { rows } = await sql<{ individu_id: string | null }>`
    update pbi_tempat t set individu_id = n.individu_id, perkara_id = n.perkara_id, aktif_sejak = n.aktif_sejak
    from unnest(${places}::uuid[], ${people.map(idOf)}::uuid[], ${people.map((one) => one.perkara_id)}::uuid[],
      ${people.map((one) => one.aktif_sejak ?? null)}::date[]) as n (tempat_id, individu_id, perkara_id, aktif_sejak)
    where t.tempat_id = n.tempat_id and t.kode_kabkota = ${kode_kabkota} returning t.individu_id`.execute(
    act.tx,
  )
  await recordPlaces(act, kode_kabkota, 'taken', rows)
  noteStale(act.tx, kode_kabkota, people.map(idOf))
}

/** BPJS has confirmed that these people are insured. */
export async function confirmInsured(
  act: Act,
  kode_kabkota: string,
  individu_ids: readonly string[],
  tanggal: string,
): Promise<void> {
  await changeRows(
    act.tx,
    'pbi_tempat',
    sql`update pbi_tempat set aktif_sejak = ${tanggal}
    where individu_id = any (${individu_ids}::uuid[]) and kode_kabkota = ${kode_kabkota} and aktif_sejak is null`,
  )
}

/** Who of these people is insured or about to be: individu_id → since when, null until BPJS has confirmed it. */
export async function findInsured(
  act: Pick<Act, 'tx'>,
  kode_kabkota: string,
  individu_ids: readonly string[],
): Promise<ReadonlyMap<string, string | null>> {
  const { rows } = await sql<{ individu_id: string; aktif_sejak: string | null }>`
    select individu_id, aktif_sejak from pbi_tempat
    where individu_id = any (${individu_ids}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return new Map(rows.map((row) => [row.individu_id, row.aktif_sejak]))
}

/** The ledger of a regency. `kuota` = `bebas` + `dipesan` + `aktif`; who is insured beside it has columns of their own. */
export interface Ledger {
  kode_kabkota: string
  kuota: number
  bebas: number
  /** Taken, and not confirmed by BPJS yet. */
  dipesan: number
  aktif: number
  kelahiran: number
  di_luar: number
}

export async function readLedger(act: Pick<Act, 'tx'>): Promise<Ledger[]> {
  const { rows } = await sql<Ledger>`
    select kode_kabkota, count(nomor)::int as kuota, count(*) filter (where individu_id is null)::int as bebas,
      count(nomor) filter (where individu_id is not null and aktif_sejak is null)::int as dipesan,
      count(nomor) filter (where aktif_sejak is not null)::int as aktif,
      count(*) filter (where kolom = 'kelahiran')::int as kelahiran,
      count(*) filter (where kolom = 'di_luar')::int as di_luar
    from pbi_tempat group by kode_kabkota order by kode_kabkota`.execute(act.tx)
  return rows
}

const ROWS_AT_ONCE = 20_000

/**
 * Makes the places that the newest decree of this month pays for, and takes away free ones that it no longer pays for.
 * Who has a place keeps it. Only the system may do this. Returns the number of places.
 */
export async function fitPlaces(act: Act, kode_kabkota: string): Promise<number | null> {
  const decree = await dropUnpaid(act, kode_kabkota)
  if (!decree) return null
  const { kuota_id, jumlah } = decree
  const { rows: missing } = await sql<{ nomor: number }>`
    select nomor from generate_series(1, ${jumlah}::int) nomor
    where not exists (select from pbi_tempat t where t.nomor = nomor.nomor and t.kode_kabkota = ${kode_kabkota})`.execute(
    act.tx,
  )
  for (let at = 0; at < missing.length; at += ROWS_AT_ONCE) {
    const rows = missing.slice(at, at + ROWS_AT_ONCE).map(({ nomor }) => {
      return { tempat_id: uuid7(act.now), kolom: 'kuota', nomor, kuota_id, kuota: jumlah, kode_kabkota }
    })
    await insertRows(act.tx, 'pbi_tempat', rows, sql`do nothing`)
  }
  await seatWaiting(act, kode_kabkota)
  return jumlah
}

/** Deletes free places that the newest decree of this month no longer pays for, and returns the decree. */
async function dropUnpaid(
  act: Act,
  kode_kabkota: string,
): Promise<{ kuota_id: string; jumlah: number } | undefined> {
  const { rows } = await sql<{ kuota_id: string; jumlah: number }>`
    select kuota_id, jumlah from kuota
    where program = 'PBI' and kode_kabkota = ${kode_kabkota} and periode <= ${periodeOf(act.now)}
    order by periode desc, waktu desc, kuota_id limit 1`.execute(act.tx)
  const [decree] = rows
  if (decree)
    await changeRows(
      act.tx,
      'pbi_tempat',
      sql`delete from pbi_tempat
      where kode_kabkota = ${kode_kabkota} and individu_id is null and nomor > ${decree.jumlah}`,
    )
  return decree
}
