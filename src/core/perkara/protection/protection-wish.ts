import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { COVERS, hasWish, type ProtectionWish, readProtection } from '../../form/protection-question.ts'
import { MAX_NAMA } from '../../form/read-fields.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { catatanCell, type NewCatatan, PROTECTION } from '../catatan.ts'
import type { PerkaraRow } from '../perkara-store.ts'
import type { Kind } from '../steps.ts'
import { subjectOf } from '../write-steps.ts'

export const Tersegel = Type.Optional(Type.Enum([...COVERS]))
/** The question of every form, as the fields of an act. */
export const PROTECTION_FIELDS = {
  tersegel: Tersegel,
  nama_pilihan: Type.Optional(Type.String({ minLength: 1, maxLength: MAX_NAMA, pattern: '\\S' })),
}

/**
 * The note that keeps what was asked for somebody whom the register knows; none when nothing was. Anybody can type a NIK,
 * so it changes nothing about the person until an officer grants it.
 */
export function noteWish(perkara: NewCatatan['perkara'], asked: ProtectionWish): NewCatatan[] {
  const wish = readProtection(asked)
  if (!hasWish(wish)) return []
  const catatan_id = uuidFrom(perkara.perkara_id, PROTECTION)
  return [{ catatan_id, perkara, jenis: PROTECTION, isi: JSON.stringify(wish) }]
}

/** What was asked with this case; null when nothing was, or when it has been erased. */
export async function findWish(
  act: Act,
  kind: Pick<Kind, 'subject'>,
  perkara: Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'kode_kabkota'>,
): Promise<ProtectionWish | null> {
  const catatan_id = uuidFrom(perkara.perkara_id, PROTECTION)
  const { rows } = await sql<{ isi_enc: Buffer }>`
    select isi_enc from catatan where catatan_id = ${catatan_id} and kode_kabkota = ${perkara.kode_kabkota}`.execute(
    act.tx,
  )
  const [row] = rows
  if (!row) return null
  const subject_id = subjectOf(kind, perkara)
  const key = (await openSubjectKeys(act, [subject_id])).get(subject_id)
  if (!key) return null
  return readProtection(JSON.parse(act.keystore.decryptField(key, catatanCell(catatan_id), row.isi_enc)))
}
