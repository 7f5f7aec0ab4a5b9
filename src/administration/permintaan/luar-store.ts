import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'

/** An open case of a region that is not served, or has no officers. */
export interface OutsideCase
  extends Pick<
    PerkaraRow,
    'perkara_id' | 'jenis' | 'jalur' | 'individu_id' | 'kode_desa' | 'kode_kabkota' | 'created_at'
  > {
  /** When the office last answered it. */
  dijawab: Date | null
}

/** Those that this officer may answer: unanswered ones first, and of these the emergencies, then the oldest. */
export async function listOutside(act: Act): Promise<OutsideCase[]> {
  const { rows } = await sql<OutsideCase>`
    select * from perkara_luar() order by dijawab desc nulls first, jalur <> 'darurat', created_at, perkara_id`.execute(
    act.tx,
  )
  return rows
}

/** Runs `fn` with the regions of these cases in the session's scope, for their people's keys and audit entries. */
export async function withRegionsOf<T>(
  act: Act,
  cases: readonly OutsideCase[],
  fn: () => Promise<T>,
): Promise<T> {
  return withScope(act, SCOPE.outsideCases(cases.map(({ kode_kabkota }) => kode_kabkota)), fn)
}

export function answerCell(jawaban_id: string) {
  return { table: 'jawaban_luar', column: 'kata_enc', id: jawaban_id }
}

/** The office's newest answer, for the holder of the case's ticket. */
export async function findJawabanLuar(
  act: Act,
  { akar_id, kode_kabkota }: Pick<PerkaraRow, 'akar_id' | 'kode_kabkota'>,
): Promise<string | null> {
  const { rows } = await sql<{ jawaban_id: string; subject_id: string; kata_enc: Buffer }>`
    select jawaban_id, subject_id, kata_enc from jawaban_luar
    where akar_id = ${akar_id} and kode_kabkota = ${kode_kabkota} order by waktu desc, jawaban_id desc limit 1`.execute(
    act.tx,
  )
  const [row] = rows
  if (!row) return null
  const key = await getSubjectKey(act, row.subject_id)
  return act.keystore.decryptField(key, answerCell(row.jawaban_id), row.kata_enc)
}
