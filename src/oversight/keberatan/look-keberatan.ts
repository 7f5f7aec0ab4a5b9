import { sql } from 'kysely'
import { sayReason } from '../../core/aturan/alasan.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import { say, sayCode } from '../../platform/lib/language.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { type Look, type Section, withLead } from '../../core/perkara/look.ts'
import { getRow, type Perkara } from '../../core/perkara/perkara-store.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import { formatPeriode, formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { findAlasan } from '../../core/aturan/find-alasan.ts'
import { FOR_PEOPLE, nameOfProgram } from '../../core/aturan/load-programs.ts'
import { usulan } from '../../intake/usulan/public.ts'
import { lookTemuan, lookVerifikasi } from '../../benefits/verifikasi/public.ts'
import type { Keberatan } from './details.ts'
import { kindOfDecided } from './grant-keberatan.ts'
import { isForwarded, keberatan } from './steps.ts'
import { textCell } from './submit-keberatan.ts'
import { shownName } from '../../core/penduduk/individu.ts'
import { findCatatan } from '../../core/perkara/catatan.ts'
import { listLinesSql } from '../../core/kepesertaan/ask/list-lines.ts'

/** The purpose for opening the person's data, as the person can read it. */
const PURPOSE: Keperluan = 'keberatan'

/**
 * Roles that review and decide. The village office types in appeals that come on paper, but can't read them
 * afterwards.
 */
const READERS: readonly string[] = ['verifikator', 'kepala_opd', 'pusdatin']

/**
 * What a reviewer sees: the person's own words, the decision with the reason and the text that the person got, and the
 * evidence that it was based on.
 */
export async function lookKeberatan(act: Act, perkara: Perkara): Promise<Look> {
  if (!READERS.includes(act.actor.peran)) return { sections: [] }
  const { perkara_id, kode_kabkota } = perkara
  const subject_id = subjectOf(keberatan, perkara)
  const fakta = await openIndividu(act, subject_id, PURPOSE, perkara_id)
  const { rows } = await sql<{ isi_enc: Buffer }>`
    select isi_enc from keberatan where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
  const key = await getSubjectKey(act, subject_id)
  const said = rows.map(({ isi_enc }) => [act.keystore.decryptField(key, textCell(perkara_id), isi_enc)])
  const added = (await findCatatan(act, keberatan, perkara)).map(({ isi }) => [isi])
  await recordAudit(act, { jenis: 'keberatan.open', kode_kabkota, perkara_id, subject_id, isi: {} })
  const advice =
    act.actor.peran === 'verifikator' && !isForwarded(perkara, act.luar) ? [] : await readAdvice(act, perkara)
  return {
    title: shownName(fakta),
    sections: withLead('matter', [
      { title: say('lihat_keberatan.disampaikan'), rows: [...said, ...added] },
      ...advice,
      ...(await readDecision(act, perkara)),
    ]),
  }
}

/** What the reviewers advise, for who decides. */
async function readAdvice(act: Act, perkara: Perkara): Promise<Section[]> {
  const steps = await readSteps(act, keberatan, perkara)
  const rows = steps
    .filter(({ tindakan }) => tindakan === 'reviewKeberatan')
    .map(({ waktu, alasan }) => [
      formatTanggal(dateOf(waktu)),
      alasan === 'kabul'
        ? say('lihat_keberatan.sarannya_dikabulkan')
        : say('lihat_keberatan.sarannya_ditolak'),
    ])
  return rows.length > 0 ? [{ title: say('lihat_keberatan.hasil_telaah'), rows }] : []
}

async function readDecision(act: Act, perkara: Perkara): Promise<Section[]> {
  const { atas, atas_urutan, program, periode } = perkara.rinci as Keberatan
  if (program !== null && periode !== null) return [await readMonth(act, perkara, { program, periode })]
  const decided = await getRow(act, perkara.akar_id)
  const steps = await readSteps(act, kindOfDecided(decided), decided)
  const decision = steps.find((step) => step.urutan === atas_urutan)
  const href = `/petugas/kasus/${perkara.akar_id}`
  const text = `${sayCode(atas)}, ${decision ? formatTanggal(dateOf(decision.waktu)) : ''}`
  const rows = [
    [say('lihat_keberatan.keputusannya'), act.actor.ditelaah ? text : { text, href }],
    ...(decided.urutan > atas_urutan
      ? [[say('lihat_keberatan.kasusnya_sekarang'), sayCode(decided.status)]]
      : []),
    ...(decision?.alasan
      ? [[say('lihat_keberatan.alasan_waktu_itu'), sayReason(findAlasan(decision.alasan))]]
      : []),
    ...(decision?.kata ? [[say('lihat_keberatan.penjelasan_waktu_itu'), decision.kata]] : []),
  ]
  const evidence = decided.jenis === usulan.jenis ? await lookVerifikasi(act, usulan, decided) : []
  // a reviewer from outside cannot open the decided case, and so not its visits
  const visits = act.actor.ditelaah ? [] : await lookTemuan(act, { ...decided, keluarga_id: null })
  return [
    { title: say('lihat_keberatan.keputusan_yang_dilawan'), rows },
    ...withLead('finding', [...evidence, ...visits]),
  ]
}

/** What a month decided about a programme for the person or their family. The person's page explains it from today's data. */
async function readMonth(
  { tx, actor }: Act,
  { individu_id, keluarga_id, kode_kabkota }: Perkara,
  { program, periode }: { program: string; periode: string },
): Promise<Section> {
  // otherwise it may be the line of a brother or sister
  const isPersonal = FOR_PEOPLE.includes(program)
  const { rows } = await sql<{ alasan: string }>`
    select alasan from (${listLinesSql(kode_kabkota)}) l
    where program = ${program} and periode = ${periode}
      and (${!isPersonal} or individu_id = ${individu_id})
      and holder_id = any (array(select unnest(array[${individu_id}, ${keluarga_id}]::uuid[])
        union all select keluarga_id from anggota_keluarga
        where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and sampai is null))`.execute(
    tx,
  )
  const alasan = rows[0]?.alasan
  const decision = say('lihat_keberatan.tidak_menerima', {
    program: nameOfProgram(program),
    bulan: formatPeriode(periode),
  })
  const href = `/petugas/individu/${individu_id}`
  return {
    title: say('lihat_keberatan.keputusan_yang_dilawan'),
    rows: [
      [say('lihat_keberatan.keputusannya'), actor.ditelaah ? decision : { text: decision, href }],
      ...(alasan ? [[say('lihat_keberatan.alasan_waktu_itu'), sayReason(findAlasan(alasan, program))]] : []),
    ],
  }
}
