import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Dasar } from '../../../core/perkara/fields.ts'
import { defineRecordedAct } from '../../../core/perkara/recorded/pencatatan.ts'
import { findUsul } from '../../../core/perkara/approval/usul-store.ts'
import { type Change, CHANGE_FIELDS, requireChange } from './publish-program.ts'
import { EARLY_FIELDS, Held, lookEarly, settleEarly } from '../rancangan/decide-early.ts'

/**
 * Changes numbers of a regency's own programme: the head proposes it, and the regent publishes it. Lists that were decided before keep
 * their numbers. Problem masukan.tidak_sah.
 */
export const publishDaerah = defineOfficeAct('daerah', 'publishDaerah', {
  correction: 'again',
  oleh: ['penandatangan'],
  kedua: 'kepala_opd',
  dengan: 'bupati',
  fields: { ...CHANGE_FIELDS, dasar: Dasar, ...EARLY_FIELDS },
  about: lookEarly,
  hands: Held,
  tanda: () => ({}),
  async check(act, input) {
    await requireChange(act, input)
  },
  async run(act, input) {
    await publish(act, input, input.dasar)
    return settleEarly(act, input)
  },
})

/** The same, from the decree of a regent who does not sign in. */
export const recordAngkaDaerah = defineRecordedAct('daerah', 'recordAngkaDaerah', {
  correction: 'again',
  pihak: 'bupati',
  isFromRow: true,
  fields: { ...CHANGE_FIELDS, ...EARLY_FIELDS },
  about: lookEarly,
  hands: Held,
  async check(act, input) {
    if (!(await isPublished(act, input.peristiwa_id))) await requireChange(act, input)
  },
  async run(act, input) {
    await publish(act, input, input.nomor_dokumen)
    return settleEarly(act, input)
  },
})

async function publish(act: Act, input: Change & { peristiwa_id: string }, dasar: string): Promise<void> {
  const { peristiwa_id: angka_daerah_id, kode_program: program, periode } = input
  if (await isPublished(act, angka_daerah_id)) return
  const { numbers, kode_kabkota } = await requireChange(act, input)
  const first = await findUsul(act, angka_daerah_id)
  if (!first || kode_kabkota === null) throw new Error('proposed by nobody in a regency')
  const tugas = requireTugas(act, kode_kabkota)
  const rows = Object.entries(numbers).map(([nama, nilai]) => ({
    angka_daerah_id,
    program,
    nama,
    nilai,
    mulai: `${periode}-01`,
    dasar,
    pencatatan_id: act.pencatatan?.pencatatan_id ?? null,
    petugas_kedua_id: first.petugas_id,
    peran_kedua: act.pencatatan ? 'verifikator' : 'kepala_opd',
    petugas_id: act.actor.petugas_id,
    peran: act.actor.peran,
    tugas,
    waktu: act.now,
    kode_kabkota,
  }))
  await insertRows(act.tx, 'angka_daerah', rows)
  const isi = { dasar, nilai: numbers, periode, program }
  await recordAudit(act, { jenis: 'program.publish', kode_kabkota, subject_id: null, isi })
}

async function isPublished({ tx }: Act, angka_daerah_id: string): Promise<boolean> {
  const { rows } = await sql`select from angka_daerah where angka_daerah_id = ${angka_daerah_id}`.execute(tx)
  return rows.length > 0
}
