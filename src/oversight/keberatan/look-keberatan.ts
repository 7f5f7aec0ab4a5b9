import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { getSubjectKey } from '../../platform/keys/keys-store.ts'
import { phrase } from '../../platform/lib/language.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import type { Look, Section } from '../../core/perkara/look.ts'
import { getRow, type Perkara } from '../../core/perkara/perkara-store.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import { formatPeriode, formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { findAlasan } from '../../benefits/program/alasan.ts'
import { nameOfProgram, SERVED } from '../../benefits/program/load-programs.ts'
import { usulan } from '../../intake/usulan/steps.ts'
import { lookVerifikasi } from '../../benefits/verifikasi/look-verifikasi.ts'
import type { Keberatan } from './details.ts'
import { kindOfDecided } from './grant-keberatan.ts'
import { isForwarded, keberatan } from './steps.ts'
import { textCell } from './submit-keberatan.ts'

/** The purpose for opening the person's data, as the person can read it. */
const PURPOSE: Keperluan = 'keberatan'

/**
 * Roles that review and decide. The village office types in appeals that come on paper, but can't read them
 * afterwards.
 */
export const READERS: readonly string[] = ['verifikator', 'kepala_opd', 'pusdatin']

/** The section with the person's own words. */
export const SAID_TITLE = 'Yang disampaikan orangnya'

/**
 * What a reviewer sees: the person's own words, the decision with the reason and the text that the person got, and the
 * evidence that it was based on.
 */
export async function lookKeberatan(act: Act, perkara: Perkara): Promise<Look> {
  if (!READERS.includes(act.actor.peran)) return { sections: [] }
  const { perkara_id, kode_kabkota } = perkara
  const subject_id = subjectOf(keberatan, perkara)
  const { nama_lengkap } = await openIndividu(act, subject_id, PURPOSE, perkara_id)
  const { rows } = await sql<{ isi_enc: Buffer }>`
    select isi_enc from keberatan where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}`.execute(
    act.tx,
  )
  const key = await getSubjectKey(act, subject_id)
  const said = rows.map(({ isi_enc }) => [act.keystore.decryptField(key, textCell(perkara_id), isi_enc)])
  await recordAudit(act, { jenis: 'keberatan.open', kode_kabkota, perkara_id, subject_id, isi: {} })
  const advice =
    act.actor.peran === 'verifikator' && !isForwarded(perkara, act.luar) ? [] : await readAdvice(act, perkara)
  return {
    title: nama_lengkap,
    sections: [{ title: phrase(SAID_TITLE), rows: said }, ...advice, ...(await readDecision(act, perkara))],
  }
}

/** What the reviewers advise, for who decides. */
async function readAdvice(act: Act, perkara: Perkara): Promise<Section[]> {
  const steps = await readSteps(act, keberatan, perkara)
  const rows = steps
    .filter(({ tindakan }) => tindakan === 'reviewKeberatan')
    .map(({ waktu, alasan }) => [
      formatTanggal(dateOf(waktu)),
      alasan === 'kabul' ? phrase('sarannya dikabulkan') : phrase('sarannya ditolak'),
    ])
  return rows.length > 0 ? [{ title: phrase('Hasil telaah'), rows }] : []
}

async function readDecision(act: Act, perkara: Perkara): Promise<Section[]> {
  const { atas, atas_urutan, program, periode } = perkara.rinci as Keberatan
  if (program !== null && periode !== null) return [await readMonth(act, perkara, { program, periode })]
  const decided = await getRow(act, perkara.akar_id)
  const steps = await readSteps(act, kindOfDecided(decided), decided)
  const decision = steps.find((step) => step.urutan === atas_urutan)
  const href = `/petugas/kasus/${perkara.akar_id}`
  const text = `${phrase(atas.replaceAll('_', ' '))}, ${decision ? formatTanggal(dateOf(decision.waktu)) : ''}`
  const rows = [
    [phrase('Keputusannya'), act.actor.ditelaah ? text : { text, href }],
    ...(decided.urutan > atas_urutan
      ? [[phrase('Kasusnya sekarang'), phrase(decided.status.replaceAll('_', ' '))]]
      : []),
    ...(decision?.alasan ? [[phrase('Alasan waktu itu'), phrase(findAlasan(decision.alasan).kata)]] : []),
    ...(decision?.kata ? [[phrase('Penjelasan waktu itu'), decision.kata]] : []),
  ]
  const evidence = decided.jenis === usulan.jenis ? await lookVerifikasi(act, usulan, decided) : []
  return [{ title: phrase('Keputusan yang dilawan'), rows }, ...evidence]
}

/** What a month decided about a programme for the person or their family. The person's page explains it from today's data. */
async function readMonth(
  { tx, actor }: Act,
  { individu_id, keluarga_id, kode_kabkota }: Perkara,
  { program, periode }: { program: string; periode: string },
): Promise<Section> {
  // otherwise it may be the line of a brother or sister
  const isPersonal = SERVED.some((one) => one.program === program && one.isPersonal)
  const { rows } = await sql<{ alasan: string }>`
    select alasan from penetapan_butir
    where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}
      and (${!isPersonal} or individu_id = ${individu_id})
      and keluarga_id = any (array[${individu_id}, ${keluarga_id}]::uuid[] || array(select keluarga_id from anggota_keluarga
        where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and sampai is null))`.execute(
    tx,
  )
  const alasan = rows[0]?.alasan
  const decision = `${nameOfProgram(program)}, ${formatPeriode(periode)}: ${phrase('tidak menerima')}`
  const href = `/petugas/individu/${individu_id}`
  return {
    title: phrase('Keputusan yang dilawan'),
    rows: [
      [phrase('Keputusannya'), actor.ditelaah ? decision : { text: decision, href }],
      ...(alasan ? [[phrase('Alasan waktu itu'), phrase(findAlasan(alasan, program).kata)]] : []),
    ],
  }
}
