import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import type { Nama } from '../../core/kepesertaan/keputusan.ts'

export async function insertDraft(act: Act, names: readonly Nama[]): Promise<void> {
  await withScope(act, SCOPE.decrees, () => insertRows(act.tx, 'anggaran_nama', names))
}

export async function deleteDraft(
  act: Act,
  { kode_kabkota }: Anggaran,
  names: readonly Nama[],
): Promise<void> {
  if (names.length === 0) return
  await withScope(act, SCOPE.decrees, () =>
    sql`delete from anggaran_nama
      where kode_kabkota = ${kode_kabkota} and nama_id = any (${names.map((one) => one.nama_id)}::uuid[])`.execute(
      act.tx,
    ),
  )
}

/** An audit entry about each of these payees, unless they were erased or have left the officer's sight. */
export async function recordAbout(
  act: Act,
  { program }: Anggaran,
  what: string,
  names: readonly Nama[],
): Promise<void> {
  const keys = await openSubjectKeys(
    act,
    names.map((one) => one.individu_id),
  )
  const entries = names.map(({ individu_id, kode_kabkota, mulai_tahap }) => ({
    jenis: `anggaran.${what}`,
    kode_kabkota,
    subject_id: keys.has(individu_id) ? individu_id : null,
    isi: { program, mulai_tahap },
  }))
  await recordAuditBulk(act, entries)
}
