import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'

/** As the system: closes a regency's public lists. That exposes nobody, so it needs no officers. */
export async function closeDaftar(act: Act, kode_kabkota: string, dasar: string): Promise<void> {
  const { rows } = await sql<{ urutan: number; terbuka: boolean }>`
    select urutan, terbuka from daftar_kebijakan where kode_kabkota = ${kode_kabkota}
    order by urutan desc limit 1`.execute(act.tx)
  const [last] = rows
  if (!last?.terbuka) return
  await sql`insert into daftar_kebijakan (kebijakan_id, urutan, terbuka, dasar, peran, peran_kedua, kode_kabkota)
    values (${uuid7(act.now)}, ${last.urutan + 1}, false, ${dasar}, null, null, ${kode_kabkota})`.execute(
    act.tx,
  )
  const isi = { terbuka: false, dasar_daftar: dasar }
  await recordAudit(act, { jenis: 'daftar.decide', kode_kabkota, subject_id: null, isi })
}
