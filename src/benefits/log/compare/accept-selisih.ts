import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { createSign } from '../../../platform/audit/ledger.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { BY_HEAD, defineOfficeAct } from '../../../core/perkara/act.ts'
import { Dasar, Uuid } from '../../../core/perkara/fields.ts'
import { daerahOf } from '../../../core/petugas/regency-signatures.ts'
import { announce, listOpen, type Selisih, signAcceptance } from './selisih-store.ts'

/**
 * The way on when rows differ from the log and can't be restored: two officers answer for them as they were found. The log says so
 * for good, and any further change is a new difference.
 */
export const acceptSelisih = defineOfficeAct('selisih', 'acceptSelisih', {
  isFromRow: true,
  correction: { final: 'dibuka' },
  oleh: ['menteri'],
  kedua: 'pusdatin',
  instead: BY_HEAD,
  fields: { selisih_id: Uuid, dasar: Dasar },
  tanda: () => ({}),
  async check(act, { selisih_id }) {
    await getOpen(act, selisih_id)
  },
  async run(act, { selisih_id, dasar }, first) {
    if (!first) throw new Error('proposed by nobody')
    const selisih = await getOpen(act, selisih_id)
    const { numAffectedRows } = await sql`
      update log_selisih set keadaan = 'diterima', selesai_pada = ${act.now}, dasar = ${dasar}, petugas_id = ${act.actor.petugas_id},
        petugas_kedua_id = ${first.petugas_id}, tanda = ${signAcceptance(createSign(act.keystore), selisih_id)}
      where selisih_id = ${selisih_id} and keadaan = 'berbeda'`.execute(act.tx)
    if (!numAffectedRows) throw new Problem('log.selisih_berubah')
    const kode_kabkota =
      selisih.kode_wilayah === NASIONAL ? (daerahOf(act) ?? NASIONAL) : selisih.kode_wilayah
    await announce(act, selisih, 'diterima', kode_kabkota)
    await recordAudit(act, {
      jenis: 'selisih.accept',
      kode_kabkota,
      subject_id: null,
      isi: { selisih_id, dasar },
    })
  },
})

async function getOpen(act: Act, selisih_id: string): Promise<Selisih> {
  const selisih = (await listOpen(act)).find((one) => one.selisih_id === selisih_id)
  if (!selisih) throw new Problem('log.selisih_berubah')
  if (selisih.kode_wilayah !== NASIONAL) requireTugas(act, selisih.kode_wilayah)
  return selisih
}
