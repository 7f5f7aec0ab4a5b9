import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Mark, Tinjauan } from '../../../core/penduduk/ubahan/ubahan.ts'
import type { Effect } from './effects.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'

/** One open change, as a note tells it. */
export interface ShownChange
  extends Pick<Mark, 'ubahan_id' | 'individu_id' | 'keluarga_id' | 'versi' | 'pencatat_id'> {
  what: 'masuk' | 'keluar' | 'pindah' | 'hubungan' | Exclude<Mark['hal'], 'anggota'>
  hari: string
  /** `desil`: how many families it changes. */
  jumlah: number
}

/** What a note shows. It never changes: another difference gets another note. */
export interface Shown {
  changes: ShownChange[]
  effects: Effect[]
  /** The places that lists did not give while these changes waited. */
  missed?: Record<'program' | 'periode', string>[]
  /** Set when nothing else calls for the note. */
  tinjauan?: Tinjauan
}

interface Which {
  catatan_id: string
  kode_kabkota: string
}

/** Sealed, because it may say who is pregnant or has a disability. */
export async function insertShown(act: Act, notes: readonly (Which & { shown: Shown })[]): Promise<void> {
  const rows = notes.map(({ catatan_id, kode_kabkota, shown }) => {
    const key = act.keystore.sharedKey('ubahan_catatan', kode_kabkota)
    return {
      catatan_id,
      kode_kabkota,
      tinjauan: shown.tinjauan ?? null,
      mendesak: shown.missed !== undefined || shown.effects.some(({ stake }) => stake),
      isi_enc: act.keystore.encryptField(key, cellOf(catatan_id), JSON.stringify(shown)),
    }
  })
  await insertRows(act.tx, 'ubahan_catatan', rows)
}

/** By note. */
export async function findShown(
  { tx, keystore }: Act,
  catatanIds: readonly string[],
): Promise<Map<string, Shown>> {
  if (catatanIds.length === 0) return new Map()
  const { rows } = await sql<Which & { isi_enc: Buffer }>`
    select catatan_id, isi_enc, kode_kabkota from ubahan_catatan where catatan_id = any (${catatanIds}::uuid[])`.execute(
    tx,
  )
  return new Map(
    rows.map(({ catatan_id, isi_enc, kode_kabkota }): [string, Shown] => {
      const key = keystore.sharedKey('ubahan_catatan', kode_kabkota)
      return [catatan_id, JSON.parse(keystore.decryptField(key, cellOf(catatan_id), isi_enc))]
    }),
  )
}

function cellOf(id: string): Record<'table' | 'column' | 'id', string> {
  return { table: 'ubahan_catatan', column: 'isi_enc', id }
}
