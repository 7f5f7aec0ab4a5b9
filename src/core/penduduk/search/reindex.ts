import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { hashLahirNama, type LahirNama } from './birth-name-key.ts'
import { noKkCell } from '../keluarga/keluarga-store.ts'
import { hashIbu } from './mother-name.ts'
import { claimNikBulk, releaseNikBulk } from '../nik-store.ts'
import { findFaktaBulk, lockIndividuBulk } from '../open-individu.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'

const AT_ONCE = 500

/** How many rows got new indexes, and the last id; null after the last row. */
export interface Reindexed {
  last: string | null
  jumlah: number
}

interface PersonRow extends Omit<LahirNama, 'nama_norm'> {
  individu_id: string
  kode_kabkota: string
  nama_norm: string | null
  nik_bi: Buffer | null
  nama_ibu_kandung_bi: Buffer[] | null
  lahir_nama_bi: Buffer | null
}

/**
 * Gives the next people indexes under the newest key, in the order of their ids. What is theirs already is left
 * alone, so it can be stopped and begun again. Everybody else goes on finding them: both indexes are looked for.
 */
export async function reindexPeople(act: Act, after: string | null): Promise<Reindexed> {
  const ids = await nextIds(act, sql`individu`, sql.ref('individu_id'), after)
  await lockIndividuBulk(act, ids)
  const { rows } = await sql<PersonRow>`
    select individu_id, kode_kabkota, nama_norm, tanggal_lahir, presisi_tanggal, nik_bi, nama_ibu_kandung_bi, lahir_nama_bi
    from individu where individu_id = any(${ids}::uuid[])`.execute(act.tx)
  const old = rows.filter((row) =>
    isOld(act, [row.nik_bi, row.lahir_nama_bi, ...(row.nama_ibu_kandung_bi ?? [])]),
  )
  const facts = await findFaktaBulk(
    act,
    old.map((row) => row.individu_id),
  )
  const fresh = old.flatMap((row) => {
    const fakta = facts.get(row.individu_id)
    if (!fakta) return []
    const nik = row.nik_bi === null ? null : fakta.nik
    return [
      {
        ...{ row, nik, nik_bi: nik === null ? null : act.keystore.blindIndex('nik', nik) },
        lahir:
          row.nama_norm === null ? null : hashLahirNama(act.keystore, { ...row, nama_norm: row.nama_norm }),
        ibu: row.nama_ibu_kandung_bi && hashIbu(act.keystore, fakta.nama_ibu_kandung),
      },
    ]
  })
  await writePeople(act, fresh)
  await moveClaims(act, fresh)
  return { last: ids.length < AT_ONCE ? null : (ids.at(-1) ?? null), jumlah: fresh.length }
}

interface Fresh {
  row: PersonRow
  nik: string | null
  nik_bi: Buffer | null
  lahir: Buffer | null
  ibu: Buffer[] | null
}

async function writePeople(act: Act, fresh: readonly Fresh[]): Promise<void> {
  if (fresh.length === 0) return
  const sounds = fresh.map(({ ibu }) => ibu && ibu.map((bi) => bi.toString('hex')).join())
  await changeRows(
    act.tx,
    'individu',
    sql`
    update individu i set nik_bi = n.nik_bi, lahir_nama_bi = n.lahir, nama_ibu_kandung_bi =
      case when n.ibu is not null then array(select decode(bi, 'hex') from unnest(string_to_array(n.ibu, ',')) bi) end
    from unnest(${fresh.map(({ row }) => row.individu_id)}::uuid[], ${fresh.map(({ row }) => row.kode_kabkota)}::text[],
      ${fresh.map(({ nik_bi }) => nik_bi)}::bytea[], ${fresh.map(({ lahir }) => lahir)}::bytea[], ${sounds}::text[])
      as n (individu_id, kode_kabkota, nik_bi, lahir, ibu)
    where i.individu_id = n.individu_id and i.kode_kabkota = n.kode_kabkota`,
    'i',
  )
}

/** Only who had the claim keeps it: of two people with one NIK, one has none. */
async function moveClaims(act: Act, fresh: readonly Fresh[]): Promise<void> {
  const before = fresh.flatMap(({ row: { nik_bi, individu_id } }) =>
    nik_bi ? [{ nik_bi, individu_id }] : [],
  )
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from nik_indeks where nik_bi = any(${before.map(({ nik_bi }) => nik_bi)}::bytea[])`.execute(
    act.tx,
  )
  const owners = new Set(rows.map(({ individu_id }) => individu_id))
  await claimNikBulk(
    act,
    fresh.flatMap(({ row: { individu_id, kode_kabkota }, nik }) =>
      nik !== null && owners.has(individu_id) ? [{ nik, individu_id, kode_kabkota }] : [],
    ),
  )
  await releaseNikBulk(act, before)
}

/** The same for the numbers of family cards. */
export async function reindexFamilies(act: Act, after: string | null): Promise<Reindexed> {
  const ids = await nextIds(act, sql`keluarga`, sql.ref('keluarga_id'), after)
  const { rows } = await sql<{
    keluarga_id: string
    kode_kabkota: string
    no_kk_bi: Buffer
    no_kk_enc: Buffer
  }>`
    select keluarga_id, kode_kabkota, no_kk_bi, no_kk_enc from keluarga
    where keluarga_id = any(${ids}::uuid[]) and no_kk_bi is not null and no_kk_enc is not null`.execute(
    act.tx,
  )
  const old = rows.filter((row) => isOld(act, [row.no_kk_bi]))
  const keys = await openSubjectKeys(
    act,
    old.map((row) => row.keluarga_id),
  )
  const fresh = old.flatMap(({ keluarga_id, no_kk_enc, ...row }) => {
    const key = keys.get(keluarga_id)
    const no_kk = key && act.keystore.decryptField(key, noKkCell(keluarga_id), no_kk_enc)
    return no_kk === undefined
      ? []
      : [{ ...row, keluarga_id, fresh: act.keystore.blindIndex('no_kk', no_kk) }]
  })
  if (fresh.length > 0)
    await sql`
      update keluarga k set no_kk_bi = n.fresh
      from unnest(${fresh.map((row) => row.keluarga_id)}::uuid[], ${fresh.map((row) => row.kode_kabkota)}::text[],
        ${fresh.map((row) => row.no_kk_bi)}::bytea[], ${fresh.map((row) => row.fresh)}::bytea[])
        as n (keluarga_id, kode_kabkota, before, fresh)
      where k.keluarga_id = n.keluarga_id and k.kode_kabkota = n.kode_kabkota and k.no_kk_bi = n.before`.execute(
      act.tx,
    )
  return { last: ids.length < AT_ONCE ? null : (ids.at(-1) ?? null), jumlah: fresh.length }
}

async function nextIds(
  { tx }: Act,
  table: RawBuilder<unknown>,
  column: RawBuilder<unknown>,
  after: string | null,
): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select ${column} as id from ${table} where ${after === null ? sql`true` : sql`${column} > ${after}::uuid`}
    order by ${column} limit ${AT_ONCE}`.execute(tx)
  return rows.map(({ id }) => id)
}

function isOld({ keystore }: Act, indexes: readonly (Buffer | null)[]): boolean {
  return indexes.some((index) => index !== null && keystore.isOldIndex(index))
}
