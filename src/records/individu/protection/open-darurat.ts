import { sql } from 'kysely'
import { Type } from 'typebox'
import { requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { periodeOf } from '../../../core/periode/periode.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { findRecord } from '../open-person.ts'

/** What the person reads about it. */
const PURPOSE: Keperluan = 'darurat'

/**
 * Opens a sealed person's page in an emergency, to the verifikator who asked, for an hour: the database ends it. Another human
 * must agree, and the person gets a notice. Problem individu.tidak_ada when there is no such sealed person here.
 */
export const openDarurat = defineOfficeAct('individu', 'openDarurat', {
  correction: { final: 'dibuka' },
  oleh: ['kepala_opd'],
  kedua: 'verifikator',
  fields: { individu_id: Uuid, sebab_darurat: Type.Enum(['nyawa', 'bencana', 'pengadilan']) },
  async check(act, { individu_id }) {
    if (!(await findRecord(act, individu_id)).isSealed) throw new Problem('individu.tidak_ada')
  },
  async run(act, { peristiwa_id: darurat_id, individu_id: asked, sebab_darurat: sebab }, first) {
    const person = await findRecord(act, asked)
    if (!person.isSealed) throw new Problem('individu.tidak_ada')
    const { kode_desa, kode_kabkota } = person
    const { petugas_id, peran } = act.actor
    const row = {
      ...{ darurat_id, individu_id: asked, petugas_pertama: first?.petugas_id ?? null, petugas_id, peran },
      ...{ tugas: requireTugas(act, kode_desa), sebab, kode_kabkota },
    }
    if ((await insertRows(act.tx, 'bukaan_darurat', [row], sql`do nothing`)) === 0) return
    const told = { individu_id: person.individu_id, kode_desa, kode_kabkota }
    await insertKabar(act, [
      { ...told, kode: 'individu.darurat', pembawa: 'tim', periode: periodeOf(act.now) },
    ])
    const isi = { keperluan: PURPOSE, sebab }
    const subject_id = person.individu_id
    await recordAudit(act, { jenis: 'individu.open_darurat', kode_kabkota, subject_id, isi })
  },
})
