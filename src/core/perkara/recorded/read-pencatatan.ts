import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Pihak } from '../../../platform/db/installation/pihak.ts'

/** A confirmed record: who decided, by which document, and which two officers recorded it. */
export interface Pencatatan {
  pencatatan_id: string
  pihak: Exclude<Pihak, 'dinas'>
  nomor: string
  tanggal: string
  berkas: string | null
  /** It was prepared for one case, not for a list of people. */
  isOfOne: boolean
  /** The names of who prepared it and who confirmed it. */
  petugas: readonly [string, string]
}

/** The records behind these steps, by id. */
export async function readPencatatan(
  act: Act,
  kode_kabkota: string,
  steps: readonly { pencatatan_id: string | null }[],
): Promise<ReadonlyMap<string | null, Pencatatan>> {
  const ids = steps.flatMap(({ pencatatan_id }) => pencatatan_id ?? [])
  if (ids.length === 0) return new Map()
  const { rows } = await sql<Pencatatan>`
    select c.pencatatan_id, c.pihak, c.nomor, c.tanggal, c.berkas, c.untuk <> '' as "isOfOne",
      array[a.nama, b.nama] as petugas
    from pencatatan c
    join petugas a on a.petugas_id = c.petugas_kedua_id
    join petugas b on b.petugas_id = c.petugas_id
    where c.pencatatan_id = any (${ids}::uuid[]) and c.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return new Map(rows.map((row) => [row.pencatatan_id, row]))
}
