import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import type { PerkaraRow } from './perkara-store.ts'
import { type Pencatatan, readPencatatan } from './recorded/read-pencatatan.ts'
import { standsSql } from './undo/standing.ts'
import type { Kind } from './steps.ts'
import { wordsCell, subjectOf } from './write-steps.ts'
import { isShownSql } from './hidden-steps.ts'

/** A step that was taken, with its decrypted texts. */
export interface TakenStep {
  urutan: number
  tindakan: string
  ke: string
  peran: string
  waktu: Date
  alasan: string | null
  kata: string | null
  /** False for a step that was taken back, and for the take-back. */
  stands: boolean
  /** It was held field work, which a verifikator applied at `waktu`. */
  wasHeld: boolean
  /** For the step of an outside party. */
  pencatatan?: Pencatatan | undefined
}

type Which = Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'kode_kabkota'>

/** The steps of a case that stand, oldest first. Their texts are decrypted, so call it only for people who may read them. */
export async function readSteps(act: Act, kind: Pick<Kind, 'subject'>, perkara: Which): Promise<TakenStep[]> {
  return (await readHistory(act, kind, perkara)).filter(({ stands }) => stands)
}

/** The same with the steps that were taken back, and the take-backs. The `kata` of these is their reason, which is for officers only. */
export async function readHistory(
  act: Act,
  kind: Pick<Kind, 'subject'>,
  perkara: Which,
): Promise<TakenStep[]> {
  const { perkara_id, kode_kabkota } = perkara
  const { rows } = await sql<
    Omit<TakenStep, 'kata'> & { kata_enc: Buffer | null; pencatatan_id: string | null }
  >`
    select urutan, tindakan, ke, peran, waktu, alasan, kata_enc, pencatatan_id, ${standsSql('e', act.tx)} as stands,
      penerap_id is not null as "wasHeld"
    from peristiwa e
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and ${isShownSql(act, kode_kabkota)}
    order by urutan`.execute(act.tx)
  const subject = subjectOf(kind, perkara)
  // the steps of an erased person stay, without their texts
  const key = (await openSubjectKeys(act, [subject])).get(subject)
  const records = await readPencatatan(act, kode_kabkota, rows)
  return rows.map(({ kata_enc, pencatatan_id, ...row }) => ({
    ...row,
    ...(pencatatan_id !== null && { pencatatan: records.get(pencatatan_id) }),
    kata:
      key && kata_enc ? act.keystore.decryptField(key, wordsCell(perkara_id, row.urutan), kata_enc) : null,
  }))
}

/** Whether the key of a case's texts was destroyed with its person. Only its steps are left then. */
export async function isErasedCase(act: Act, kind: Pick<Kind, 'subject'>, perkara: Which): Promise<boolean> {
  const subject = subjectOf(kind, perkara)
  return !(await openSubjectKeys(act, [subject])).has(subject)
}
