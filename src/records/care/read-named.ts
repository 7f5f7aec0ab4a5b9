import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'

/** The facts of people whom a list names. Each can read that they were on it. */
export async function readNamed(
  act: Act,
  individuIds: readonly string[],
  keperluan: Keperluan,
): Promise<ReadonlyMap<string, IndividuFakta>> {
  const facts = await findFaktaBulk(act, individuIds)
  const entries = [...facts].map(([subject_id, { kode_desa }]) => {
    return { jenis: 'individu.list', kode_kabkota: kode_desa.slice(0, 4), subject_id, isi: { keperluan } }
  })
  await recordAuditBulk(act, entries)
  return facts
}
