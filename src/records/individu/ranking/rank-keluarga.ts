import { sql } from 'kysely'
import { Type } from 'typebox'
import { requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { recordDesilBulk } from '../../../core/penduduk/hunian/hunian-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { BY_HEAD, defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { findKeluarga } from '../keluarga/enter-keluarga.ts'
import { findPerson, findRecord } from '../open-person.ts'

/**
 * Records the decile that an official source names for one person's family, from today on. It needs no family card; somebody without a
 * family gets it under their own id, as the programmes read it. Problem individu.tidak_ada.
 */
export const rankKeluarga = defineOfficeAct('desil', 'rankKeluarga', {
  correction: 'again',
  oleh: ['pusdatin'],
  instead: BY_HEAD,
  fields: {
    individu_id: Uuid,
    desil: Type.Integer({ minimum: 1, maximum: 10 }),
    sumber_desil: Type.String({ minLength: 1, maxLength: 40, pattern: '^\\S' }),
  },
  async check(act, { individu_id }) {
    await findPerson(act, individu_id)
  },
  async run(act, { individu_id, desil, sumber_desil: sumber }, first) {
    // of two officers, the first has opened the person
    const person = await (first ? findRecord : findPerson)(act, individu_id)
    const { kode_kabkota } = person
    requireTugas(act, kode_kabkota)
    const keluarga_id = (await findKeluarga(act, person)) ?? person.individu_id
    const { rows } = await sql`
      select from desil where keluarga_id = ${keluarga_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    // among the ranks of one day the highest version holds
    const versi = `catatan-${String(rows.length + 1).padStart(4, '0')}`
    const tanggal = dateOf(act.now)
    await recordDesilBulk(act, [{ keluarga_id, sumber, versi, tanggal, desil, kode_kabkota }])
    const isi = { dicatat: 1, dilewati: 0, sumber, tanggal, versi }
    await recordAudit(act, { jenis: 'desil.record_desil', kode_kabkota, subject_id: person.individu_id, isi })
  },
})
