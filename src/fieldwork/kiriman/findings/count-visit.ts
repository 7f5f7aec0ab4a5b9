import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { readTemuan, recordCopiedVisit, type Temuan } from '../../../benefits/verifikasi/public.ts'
import { findSenderToday, runFor } from '../../../core/petugas/run-for.ts'
import { attempt } from '../../../core/perkara/attempt.ts'
import { findHomes } from '../find-known.ts'
import { isInfant, visitDayOf } from './finding-ways.ts'
import type { Finding } from './settle-finding.ts'
import type { Jawaban } from '../instrumen/instrumen.ts'
import { pickAnswers } from '../read-kiriman.ts'

/**
 * The visit that found a baby is also the visit of the baby's proposal. The step bears the visitor's name, so another officer
 * verifies it. It counts only if the register took that visit, and for the child whom it saw: else one verifikator could list anybody.
 */
export async function countVisit(act: Act, finding: Finding, individu_id: string): Promise<void> {
  const { terima_id, kode_kabkota } = finding
  if (act.actor.isUnconfirmed || !isSeenBaby(finding, await findFakta(act, individu_id))) return
  const [visit] = await readTemuan(
    act,
    sql`t.terima_id = ${terima_id} and t.kode_kabkota = ${kode_kabkota}`,
    1,
  )
  const visitor = await findSenderToday(act, finding, 'petugas_lapangan')
  if (!visit || visit.isi.lampiran !== null || !visitor || visitor.isUnconfirmed) return
  const { rows: perkara } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}
      and jenis = 'usulan' and status = 'diajukan'`.execute(act.tx)
  const sent = {
    peristiwa_id: finding.tindak_lanjut_id,
    perkara,
    ke: 'terverifikasi_lapangan',
    hasil: 'ditemui',
    kunjungan: [{ tanggal: visit.tanggal, cara: 'kunjungan' }],
    kriteria: await findCriteria(act, visit),
    bukti: 'Bayi ini dicatat saat keluarganya dikunjungi.',
  }
  // a case that refuses the step waits for a visit, as any other
  if (perkara.length > 0)
    await runFor(act, visitor, (own) => attempt(own, () => recordCopiedVisit.call(own, sent)))
}

/** A baby may have got a name since. Sex, day of birth and NIK are as the visitor gave them. */
function isSeenBaby(finding: Finding, fakta: IndividuFakta): boolean {
  const { orang } = finding.said
  const day = visitDayOf(finding)
  const isSame = (['jenis_kelamin', 'tanggal_lahir', 'nik'] as const).every(
    (nama) => orang[nama] === undefined || orang[nama] === fakta[nama],
  )
  const isAtHome = (orang['keberadaan'] ?? 'tinggal') === 'tinggal'
  return (
    isSame && isAtHome && isInfant(orang, day) && isInfant({ tanggal_lahir: fakta.tanggal_lahir ?? '' }, day)
  )
}

/** The answers about the home go to the ministry with each proposal. Newer ones are not this visit's. */
async function findCriteria(act: Act, { keluarga_id, tanggal }: Temuan): Promise<Jawaban> {
  const [home] = (await findHomes(act, [keluarga_id ?? []].flat())).values()
  return home?.tanggal_sumber === tanggal ? pickAnswers(home.jawaban, KRITERIA_262) : {}
}
