import { sql } from 'kysely'
import { SCOPE, withScope } from '../scopes.ts'
import type { Tx } from '../transaction.ts'

/** What has changed in a regency since its derived rows were filled. */
export interface Marks {
  /** The rows of `ringkas_basi` that say so. */
  basiIds: string[]
  /** No stored row can be trusted. */
  isWhole: boolean
  /** Records of people, and families. Some may be protected, merged or gone, so none may reach an answer. */
  ids: string[]
}

export async function readMarks({ tx }: { tx: Tx }, kode_kabkota: string): Promise<Marks> {
  const marks = sql<{ basi_id: string; tentang: string[] | null }>`
    select basi_id, tentang from ringkas_basi where kode_kabkota = ${kode_kabkota}`
  const { rows } = await withScope({ tx }, SCOPE.staleMarks, () => marks.execute(tx))
  return {
    basiIds: rows.map(({ basi_id }) => basi_id),
    isWhole: rows.some(({ tentang }) => tentang === null),
    ids: [...new Set(rows.flatMap(({ tentang }) => tentang ?? []))],
  }
}
