// The other regency of a move that is recorded from its letter is encrypted: it would lead to somebody who has fled.
import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'

export interface Regencies {
  pindah_id: string
  sisi: 'asal' | 'tujuan'
  kode_kabkota_asal: string
  kode_kabkota_tujuan: string
  daerah_enc?: Buffer | null
}

const OTHER = { asal: 'kode_kabkota_tujuan', tujuan: 'kode_kabkota_asal' } as const
const COLUMNS = sql`pindah_id, sisi, kode_kabkota_asal, kode_kabkota_tujuan, daerah_enc`

export function encryptOther<T extends Regencies>({ keystore }: Act, move: T): T {
  const other = OTHER[move.sisi]
  const daerah_enc = keystore.encryptField(keystore.sharedKey('pindah', ''), cellOf(move), move[other])
  return { ...move, [other]: NASIONAL, daerah_enc }
}

export function decryptOther<T extends Regencies>({ keystore }: Act, move: T): T {
  if (!move.daerah_enc) return move
  const kode = keystore.decryptField(keystore.sharedKey('pindah', ''), cellOf(move), move.daerah_enc)
  return { ...move, [OTHER[move.sisi]]: kode, daerah_enc: null }
}

/** The name of the other regency of these moves of one regency, by move. An erased move has none. */
export async function nameOthers(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const { rows } = await sql<Regencies>`
    select ${COLUMNS} from pindah where pindah_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
  const codes = rows.map((row) => decryptOther(act, row)[OTHER[row.sisi]])
  const named = await sql<{ id: string; nama: string }>`
    select m.id, w.nama from unnest(${rows.map((row) => row.pindah_id)}::uuid[], ${codes}::text[]) m (id, kode)
    join wilayah w on w.kode = m.kode`.execute(act.tx)
  return new Map(named.rows.map(({ id, nama }) => [id, nama]))
}

/** Encrypts the recorded moves of earlier versions. Needs the scope of erasure. */
export async function encryptStoredMoves(act: Act): Promise<void> {
  const isPlain = sql`petugas_kedua_id is not null and ${NASIONAL} not in (kode_kabkota_asal, kode_kabkota_tujuan)`
  const { rows } = await sql<Regencies & { kode_kabkota: string }>`
    select ${COLUMNS}, kode_kabkota from pindah where ${isPlain}`.execute(act.tx)
  for (const row of rows)
    await sql`update pindah set ${sql.ref(OTHER[row.sisi])} = ${NASIONAL}, daerah_enc = ${encryptOther(act, row).daerah_enc}
      where pindah_id = ${row.pindah_id} and kode_kabkota = ${row.kode_kabkota} and ${isPlain}`.execute(
      act.tx,
    )
}

function cellOf({ pindah_id }: Regencies): { table: string; column: string; id: string } {
  return { table: 'pindah', column: 'daerah_enc', id: pindah_id.toLowerCase() }
}
