import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { openNames } from '../mend/tell-ralat.ts'
import type { Impor } from '../store/impor-store.ts'
import { findProtected } from './find-kept.ts'

/** Names on one page. */
export const NAMED = 50

/** What the officer does about people who stay. */
export const KEPT_NEXT =
  'Data, pendaftaran, dan bantuan mereka tidak berubah. Orang baru dan perubahan dari berkas ini menjadi tugas verifikator, kecuali yang dipastikan bacaan barunya. Bila ada hal lain yang keliru, serahkan namanya kepada verifikator: ia memperbaiki datanya, atau memilih "Periksa kelayakannya" di halaman orangnya.'
export const KEPT_PROTECTED = 'Orang yang dilindungi tidak disebut dan tidak dihitung di sini.'

export interface KeptPage {
  jumlah: number
  people: readonly { individu_id: string; nama_lengkap: string; kode_desa: string }[]
  /** The last person of this page, when more follow. */
  next: string | null
}

/** One page of the people who stayed when a file was taken back. Each name shown is logged. */
export async function listKept(act: Act, { impor_id }: Impor, after = ''): Promise<KeptPage> {
  const { rows } = await sql<{ individu_id: string; kode_kabkota: string }>`
    select individu_id, kode_kabkota from impor_jejak where impor_id = ${impor_id} and hal = 'tetap'`.execute(
    act.tx,
  )
  const plain: string[] = []
  // somebody may have been sealed since
  for (const [kode_kabkota, own] of Map.groupBy(rows, (row) => row.kode_kabkota)) {
    const ids = new Set(own.map((row) => row.individu_id))
    for (const id of ids.difference(await findProtected(act, kode_kabkota, ids))) plain.push(id)
  }
  return namePage(act, plain, after)
}

/** The page of these people that follows the id `after`. */
export async function namePage(act: Act, ids: readonly string[], after = ''): Promise<KeptPage> {
  const rest = ids.filter((id) => id > after).toSorted()
  const shown = rest.slice(0, NAMED)
  const names = await openNames(act, shown)
  const people = shown.flatMap((id) => names.get(id) ?? [])
  return { jumlah: ids.length, people, next: rest.length > NAMED ? (shown.at(-1) ?? null) : null }
}
