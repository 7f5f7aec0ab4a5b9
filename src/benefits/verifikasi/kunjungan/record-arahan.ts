import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { APPROACH, findApproach, recordCatatan } from '../../../core/perkara/catatan.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Cell, LookAbout, Section } from '../../../core/perkara/look.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import { ALARM_READERS, findCaseAlarms } from '../../../intake/pertolongan/find-alarms.ts'
import { usulan } from '../../../intake/usulan/public.ts'
import { WAITING } from './visit-villages.ts'

const lookForm: LookAbout = async (act, { perkara_id }) => {
  const perkara = isUuidText(perkara_id) ? await findOpenUsulan(act, String(perkara_id)) : undefined
  if (!perkara) return null
  const title = kodeOf(perkara.perkara_id)
  return {
    title,
    sections: [],
    beside: [],
    links: [],
    presets: [],
    values: { arahan_kunjungan: (await findApproach(act, usulan, perkara)) ?? '' },
    chosen: { perkara_id: perkara.perkara_id },
    back: { href: `/petugas/kasus/${perkara.perkara_id}`, text: title },
  }
}

/** Tells the visitor how to approach a house. It is no step, so no history shows it and nobody is notified. */
export const recordArahan = defineOfficeAct('kunjungan', 'recordArahan', {
  isFromRow: true,
  about: lookForm,
  correction: 'again',
  oleh: ['verifikator'],
  fields: {
    perkara_id: Uuid,
    arahan_kunjungan: Type.String({ minLength: 1, maxLength: 2000, pattern: '\\S' }),
  },
  async run(act, { peristiwa_id: catatan_id, perkara_id, arahan_kunjungan: isi }) {
    const perkara = await findOpenUsulan(act, perkara_id)
    if (!perkara) throw new Problem('perkara.tidak_ada')
    requireTugas(act, perkara.kode_desa)
    await recordCatatan(act, usulan, [{ catatan_id, perkara, jenis: APPROACH, isi }])
  },
})

/**
 * On an open proposal: that there is an alarm about its person or that a third person sent it (`isReported`), and how to
 * approach the house.
 */
export async function lookApproach(act: Act, perkara: PerkaraRow, isReported: boolean): Promise<Section[]> {
  const { perkara_id, tenggat, status, jalur } = perkara
  const { peran } = act.actor
  if (tenggat === null || !ALARM_READERS.includes(peran)) return []
  const alarms = await findCaseAlarms(act, [perkara_id])
  const approach = await findApproach(act, usulan, perkara)
  const rows: Cell[][] = []
  if (alarms.length > 0) {
    const open = alarms.find(({ isOpen }) => isOpen)
    const state: Cell = { text: say(open ? 'arahan.bahaya_terbuka' : 'arahan.bahaya_ditangani') }
    if (open && peran !== 'petugas_lapangan')
      state.href = `/petugas/pertolongan/answerPertolongan?pertolongan_id=${open.pertolongan_id}`
    rows.push([state], [say('arahan.jangan_sebut')])
  } else if (isReported && WAITING.includes(`${status} ${jalur}`)) rows.push([say('arahan.orang_lain')])
  if (approach !== undefined || alarms.length > 0) rows.push([approach ?? say('arahan.belum_ditulis')])
  if (rows.length === 0) return []
  const next = { href: `/petugas/kunjungan/recordArahan?perkara_id=${perkara_id}`, text: say('recordArahan') }
  return [
    { title: say('arahan.sebelum_berangkat'), rows, isWordy: true, ...(peran === 'verifikator' && { next }) },
  ]
}

async function findOpenUsulan({ tx }: Act, perkara_id: string): Promise<PerkaraRow | undefined> {
  const { rows } = await sql<PerkaraRow>`
    select p.* from perkara p
    where p.perkara_id = ${perkara_id} and p.jenis = 'usulan' and p.tenggat is not null and ${inRegency(tx, 'p')}`.execute(
    tx,
  )
  return rows[0]
}
