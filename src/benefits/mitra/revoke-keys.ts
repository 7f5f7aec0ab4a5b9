import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { nationOr } from '../../platform/audit/nation-or.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'

/**
 * For the operator: ends a partner's keys, also while a Citus worker is down. Its permission stays, and two officers
 * can give it a new key. Returns how many keys ended.
 */
export async function revokeMitraKeys(act: Act, kode: string): Promise<number> {
  const { rows } = await sql<{ mitra_id: string; kode: string; wilayah: string[] }>`
    select distinct on (m.kode) m.mitra_id, m.kode, i.wilayah from mitra m join mitra_izin i on i.mitra_id = m.mitra_id
    order by m.kode, i.waktu desc`.execute(act.tx)
  const found = rows.find((one) => one.kode === kode)
  // the page that lists them may be down
  if (!found)
    throw new LaunchProblem(
      `Tidak ada mitra dengan kode ${kode}. Tidak ada yang berubah.`,
      rows.length === 0
        ? 'Register ini belum punya mitra.'
        : `Pilih salah satu: ${rows.map((one) => one.kode).join(', ')}.`,
    )
  const { mitra_id, wilayah } = found
  const { numAffectedRows } = await sql`update mitra_kunci set kedaluwarsa = ${act.now}
    where mitra_id = ${mitra_id} and (kedaluwarsa is null or kedaluwarsa > ${act.now})`.execute(act.tx)
  const revoked = Number(numAffectedRows ?? 0n)
  if (revoked === 0) return 0
  const kode_kabkota = await nationOr(act, sql`select unnest(${wilayah}::text[])`)
  await recordAudit(act, { jenis: 'mitra.revoke', kode_kabkota, subject_id: null, isi: { mitra_id } })
  return revoked
}
