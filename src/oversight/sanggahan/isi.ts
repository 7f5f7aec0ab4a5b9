import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { openedSubjectKey, openSubjectKeys } from '../../platform/keys/keys-store.ts'

/** The text of the objection, and who wrote it. Encrypted with the objection's own key. */
export interface Told {
  /** The person objected to, as far as the objector knows. */
  sasaran: { nama_lengkap: string; tanggal_lahir?: string | null; kode_desa: string }
  /** The objector: never shown to anybody. */
  pembuat: { nama_lengkap: string; telepon?: string | null }
  cerita?: string
}

export function sealText(act: Act, perkara_id: string, { sasaran, pembuat, cerita = '' }: Told): Buffer {
  const key = openedSubjectKey(act, perkara_id)
  return act.keystore.encryptField(key, textCell(perkara_id), JSON.stringify({ sasaran, pembuat, cerita }))
}

/**
 * The texts of these objections, in the order of `ids`. An objection that is out of scope or was erased is left out.
 */
export async function readTexts(act: Act, ids: readonly string[]): Promise<Told[]> {
  const { rows } = await sql<{ perkara_id: string; isi_enc: Buffer }>`
    select perkara_id, isi_enc from sanggahan where perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  const keys = await openSubjectKeys(act, ids)
  return ids.flatMap((id) => {
    const row = rows.find(({ perkara_id }) => perkara_id === id)
    const key = keys.get(id)
    return row && key ? [JSON.parse(act.keystore.decryptField(key, textCell(id), row.isi_enc)) as Told] : []
  })
}

/** The text of an objection, for use as a complaint. The objector's name stays encrypted. */
export function sayComplaint({ sasaran, cerita = '' }: Told): string {
  return [sasaran.nama_lengkap, cerita].filter((text) => text.trim() !== '').join('\n')
}

function textCell(perkara_id: string) {
  return { table: 'sanggahan', column: 'isi_enc', id: perkara_id }
}
