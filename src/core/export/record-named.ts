import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'

/** Somebody whose name is in a file. */
export interface Named {
  individu_id: string
  /** Without it, the file's. */
  kode_kabkota?: string
  perkara_id?: string | null
}

/** One entry for each of these people, which they read among who opened their data. */
export async function recordNamed(
  act: Act,
  { keperluan, kode_kabkota }: { keperluan: Keperluan; kode_kabkota: string },
  named: readonly Named[],
): Promise<void> {
  if (named.length === 0) return
  const distinct = [...new Map(named.map((one) => [`${one.individu_id} ${one.perkara_id}`, one])).values()]
  const ids = distinct.map(({ individu_id }) => individu_id)
  // an entry whose key the session can't open would be left out in silence
  await withScope(act, SCOPE.namedInFile, () => openSubjectKeys(act, ids))
  await recordAuditBulk(
    act,
    distinct.map((one) => ({
      jenis: 'individu.open',
      kode_kabkota: one.kode_kabkota ?? kode_kabkota,
      subject_id: one.individu_id,
      perkara_id: one.perkara_id ?? null,
      isi: { keperluan },
    })),
  )
}
