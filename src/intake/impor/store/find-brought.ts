import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Impor } from './impor-store.ts'
import { idRange, MOST_ROWS } from './row-ids.ts'

interface Brought {
  individu_id: string
  nama_lengkap: string
  kode_kabkota: string
  hash: string
}

/** Whom this file has brought under each row's NIK, also where somebody else has claimed that number. */
export async function findBrought(
  act: Act,
  { sidik_bi }: Pick<Impor, 'sidik_bi'>,
  list: readonly RowToStore[],
): Promise<Map<RowToStore, Brought | undefined>> {
  if (list.length === 0) return new Map()
  const hashOf = ({ read }: RowToStore): Buffer => act.keystore.blindIndex('nik', read.nik)
  const regencyOf = ({ kode_desa }: RowToStore): string => kode_desa.slice(0, 4)
  const [from, to] = idRange(sidik_bi, 0, MOST_ROWS)
  const { rows } = await sql<Brought>`
    select individu_id, nama_lengkap, kode_kabkota, encode(nik_bi, 'hex') as hash from individu
    where nik_bi = any (${list.map(hashOf)}::bytea[]) and kode_kabkota = any (${[...new Set(list.map(regencyOf))]}::text[])
      and (individu_id between ${from} and ${to}) is true and nama_lengkap is not null and batal_id is null`.execute(
    act.tx,
  )
  const found = new Map(rows.map((one) => [one.kode_kabkota + one.hash, one]))
  return new Map(list.map((row) => [row, found.get(regencyOf(row) + hashOf(row).toString('hex'))]))
}
