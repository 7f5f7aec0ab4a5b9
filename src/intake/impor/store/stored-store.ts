import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import { findClaims } from '../../../core/penduduk/nik-store.ts'
import type { Stored, StoredIndividu, StoredHead } from '../check/stored.ts'
import { withSuccessors } from '../../../core/penduduk/with-successors.ts'
import type { Membership } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { pickPerPerson } from './known-store.ts'

/** Runs one read-only transaction for the officer who imports. */
export type ReadAct = <T>(fn: (act: Act) => Promise<T>) => Promise<T>

/**
 * The part of the register that the check of a file needs, limited to the officer's scope: for a NIK claimed by a
 * person outside it, the name is null.
 */
export function storedOf(read: ReadAct, keystore: Keystore): Stored {
  const hashesOf = (field: 'nik' | 'no_kk', numbers: readonly string[]) =>
    new Map(
      numbers.flatMap((number) =>
        keystore.blindIndexes(field, number).map((bi) => [bi.toString('hex'), number] as const),
      ),
    )
  return {
    isToken: (field, token, number) =>
      keystore.blindIndexes(field, number).some((bi) => bi.toString('hex') === token),
    findByNik: (nikList) => {
      const nikOf = hashesOf('nik', nikList)
      return read(async (act) =>
        Map.groupBy(await selectByNik(act, [...nikOf.keys()]), ({ hash }) => nikOf.get(hash) ?? ''),
      )
    },
    findHeads: (noKkList) => {
      const noKkOf = hashesOf('no_kk', noKkList)
      return read(async (act) =>
        Map.groupBy(await selectHeads(act, [...noKkOf.keys()]), ({ hash }) => noKkOf.get(hash) ?? ''),
      )
    },
  }
}

async function selectByNik(
  act: Act,
  hashes: readonly string[],
): Promise<(StoredIndividu & { hash: string })[]> {
  const claims = await findClaims(act, toBytes(hashes))
  const rows = claims.map(({ nik_bi, ...claim }) => ({ hash: nik_bi.toString('hex'), ...claim }))
  if (rows.length === 0) return []
  const ids = rows.map((row) => row.individu_id)
  const people = await sql<{ individu_id: string; nama_lengkap: string | null }>`
    select individu_id, nama_lengkap from individu where individu_id = any(${ids}::uuid[]) and ${inRegency(act.tx)}`.execute(
    act.tx,
  )
  const namaOf = new Map(people.rows.map((row) => [row.individu_id, row.nama_lengkap]))
  const cards = await findCards(act, ids)
  return rows.map(({ hash, individu_id, kode_kabkota }) => ({
    hash,
    kode_kabkota,
    nama_lengkap: namaOf.get(individu_id) ?? null,
    no_kk_token: cards.get(individu_id) ?? null,
  }))
}

/**
 * The family card of each person today: from the record that others were merged into, or else from another of their
 * records.
 */
async function findCards(act: Act, ids: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const seorang = await findSeorangBulk(act, ids)
  const { rows } = await sql<{ individu_id: string; token: string }>`
    select a.individu_id, encode(k.no_kk_bi, 'hex') as token from anggota_keluarga a
    join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
    where a.individu_id = any(${[...seorang.values()].flat()}::uuid[]) and a.sampai is null
      and k.no_kk_bi is not null and ${inRegency(act.tx, 'a')}`.execute(act.tx)
  return pickPerPerson(seorang, new Map(rows.map((row) => [row.individu_id, row.token])))
}

async function selectHeads(act: Act, hashes: readonly string[]): Promise<(StoredHead & { hash: string })[]> {
  const { rows } = await sql<StoredHead & Membership & { hash: string; kode_kabkota: string }>`
    select encode(k.no_kk_bi, 'hex') as hash, encode(i.nik_bi, 'hex') as nik_token, i.nama_lengkap,
      a.individu_id, a.keluarga_id, a.hubungan_keluarga, a.kode_kabkota,
      case when i.presisi_tanggal = 'hari' then to_char(i.tanggal_lahir, 'YYYY-MM-DD') end as tanggal_lahir
    from keluarga k
    join anggota_keluarga a
      on a.keluarga_id = k.keluarga_id and a.kode_kabkota = k.kode_kabkota and a.sampai is null
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where k.no_kk_bi = any(${toBytes(hashes)}::bytea[]) and i.status_hidup = 'hidup' and i.digabung_ke is null
      and ${inRegency(act.tx, 'k')}
  `.execute(act.tx)
  return (await withSuccessors(act, rows))
    .filter(({ hubungan_keluarga }) => hubungan_keluarga === HUBUNGAN.kepala_keluarga)
    .map(({ hash, individu_id, nik_token, nama_lengkap, tanggal_lahir }) => ({
      hash,
      individu_id,
      nik_token,
      nama_lengkap,
      tanggal_lahir,
    }))
}

function toBytes(hashes: readonly string[]): Buffer[] {
  return hashes.map((hash) => Buffer.from(hash, 'hex'))
}
