import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { openIndividu } from '../../../core/penduduk/open-individu.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { findCaseNames } from '../../../core/perkara/case-names.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { LookAbout } from '../../../core/perkara/look.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import { findPertemuan } from '../../../intake/usulan/public.ts'
import { KunjunganList, requirePast, visitToday } from '../verifikasi.ts'
import { findVisits } from '../verifikasi-store.ts'
import { Refusal } from '../../../core/perkara/approval/refuse-usul.ts'
import { findHeldRefusal, settleHeldRefusal } from './held-refusal.ts'
import { formatNeeds } from './look-pertemuan.ts'
import { isAtStakeSql } from './meeting-work.ts'
import { MEETING, Needs, recordMeetings } from './record-meetings.ts'
import { findUnmet, requireSearched } from './unmet-needs.ts'

const lookUnmet: LookAbout = async (act, { perkara_id }) => {
  const perkara = isUuidText(perkara_id) ? await findCase(act, String(perkara_id)) : undefined
  if (!perkara) return null
  const id = perkara.perkara_id
  const unmet = (await findUnmet(act, [perkara])).get(id) ?? []
  const title = (await findCaseNames(act, [id], 'kunjungan')).get(id) ?? kodeOf(id)
  const isInsurance = perkara.jenis === 'pbi'
  const rows = [[say('pertemuan.belum'), formatNeeds(unmet)]]
  const held = await findHeldRefusal(act, perkara)
  if (held?.alasan) rows.push([say('ditunda.alasan'), say(`alasan.${held.alasan}`)])
  if (held && 'kata' in held.input) rows.push([say('ditunda.kata'), String(held.input.kata)])
  // the visitor can't open that case's page, where an address would stand
  if (isInsurance && unmet.length > 0 && perkara.individu_id !== null) {
    const { alamat } = await openIndividu(act, perkara.individu_id, 'kunjungan')
    rows.push([say('label.alamat'), alamat ?? say('sebutan.belum_diketahui')])
  }
  return {
    title,
    sections: [{ title: say('pertemuan.judul'), rows }],
    beside: [],
    links: [],
    presets: [],
    values: visitToday(act),
    chosen: { perkara_id: id },
    ...(!held && { choices: { bantahan_alasan: [] } }),
    back: isInsurance
      ? { href: '/petugas/kunjungan', text: say('tugas.belum_terpenuhi') }
      : { href: `/petugas/kasus/${id}`, text: title },
  }
}

/**
 * A further meeting in her way, which ends the hold on a refusal or a removal. It is no step, so the same officer may go
 * again. A search that had everything ready and failed ends the hold too. A program's held refusal then follows,
 * unless she disputes its reason. Problems: akomodasi.tidak_menunggu, and those of requireSearched.
 */
export const recordPertemuan = defineOfficeAct('kunjungan', 'recordPertemuan', {
  isFromRow: true,
  about: lookUnmet,
  correction: { final: 'pertemuan' },
  oleh: ['petugas_lapangan'],
  fields: {
    perkara_id: Uuid,
    hasil: Type.Enum(['ditemui', 'tidak_ditemukan']),
    kunjungan: KunjunganList,
    ...MEETING,
    terpenuhi: Needs,
    bantahan_alasan: Type.Optional(Refusal),
  },
  async run(act, input) {
    const { perkara_id, peristiwa_id, hasil, kunjungan } = input
    const earlier = (await findPertemuan(act, 'hasil', [perkara_id])).get(perkara_id)
    if (earlier?.some(({ pertemuan_id }) => pertemuan_id === peristiwa_id)) return
    const perkara = await findCase(act, perkara_id)
    if (!perkara || (await findUnmet(act, [perkara])).size === 0)
      throw new Problem('akomodasi.tidak_menunggu')
    const { kode_desa, kode_kabkota, individu_id: subject_id } = perkara
    requireTugas(act, kode_desa)
    requirePast(act, kunjungan)
    if (hasil === 'tidak_ditemukan')
      await requireSearched(
        { ...act, mayWait: false },
        perkara,
        [...(await findVisits(act, perkara)), ...kunjungan],
        'kunjungan',
      )
    await recordMeetings(act, [{ perkara, input }])
    const isi = { pertemuan_id: peristiwa_id, hasil, kunjungan, bantahan: input.bantahan_alasan ?? null }
    await recordAudit(act, { jenis: 'kunjungan.record_pertemuan', kode_kabkota, perkara_id, subject_id, isi })
    await settleHeldRefusal(act, perkara, input)
  },
})

async function findCase({ tx }: Act, perkara_id: string): Promise<PerkaraRow | undefined> {
  const { rows } = await sql<PerkaraRow>`
    select p.* from perkara p where p.perkara_id = ${perkara_id} and ${inRegency(tx, 'p')} and ${isAtStakeSql(tx)}`.execute(
    tx,
  )
  return rows[0]
}
