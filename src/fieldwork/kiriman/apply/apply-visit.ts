import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga/keluarga.ts'
import type { AnyAct } from '../../../core/perkara/act.ts'
import { recordKunjungan } from '../../../benefits/kelayakan/public.ts'
import { recordQa } from '../../../benefits/penetapan/public.ts'
import { missVisit, recordVerifikasiLapangan } from '../../../benefits/verifikasi/public.ts'
import { applyFacts } from './apply-facts.ts'
import { attempt } from '../../../core/perkara/attempt.ts'
import { attemptBagian, type Bagian, FINDINGS, holdAll } from '../bagian.ts'
import { isTitik } from '../instrumen/check-answers.ts'
import { NEEDS_ANSWERS } from '../instrumen/instrumen-akomodasi.ts'
import { findAbout, type About, type VisitedCase } from '../find-about.ts'
import type { Applied } from '../judge-kiriman.ts'
import { copyFoto } from '../kiriman-foto.ts'
import type { KirimanRow } from '../kiriman-store.ts'
import { markVisit } from './mark-visit.ts'
import { findResting, reportDeaths } from './absent-members.ts'
import { isFinding } from '../findings/open-findings.ts'
import type { Kiriman } from '../protocol.ts'
import { pickAnswers, type Read, textOf } from '../read-kiriman.ts'
import { type Released, recordTemuan } from './record-temuan.ts'
import { lockOpenVisit } from '../../../records/individu/public.ts'

const AWAY = 'Keluarganya ditemui. Ia sendiri tidak tinggal di sana.'

/** How a verifikator applies a held visit. */
interface Release {
  /** It corrects a visit that the register has taken. */
  isCorrection?: boolean
  released?: Released
  /** No step can bear the name of somebody without an appointment, so only the facts are taken, as the verifikator's. */
  isFormer?: boolean
}

/**
 * A visit or an attempt: a step on each member's case, the family's own visit, then the facts that were seen. Its
 * findings are open already.
 */
export async function applyVisit(
  act: Act,
  row: KirimanRow,
  read: Read,
  { isCorrection = false, released = [], isFormer = false }: Release = {},
): Promise<Applied> {
  const { kiriman } = read
  // an attempt and its visit that arrive at once must each see the other's step, or one would be held
  await sql`select pg_advisory_xact_lock(hashtext(${`kunjungan ${row.petugas_id}`}))`.execute(act.tx)
  const about = await findAbout(act, kiriman.sasaran)
  if (about === null) return { bagian: holdAll('sasaran') }
  const before = row.bagian.filter(({ sebab }) => sebab === null)
  const isOpen = (kunci: string) => !before.some((one) => one.kunci === kunci)
  const resting = await findResting(act, kiriman)
  const cases = about.cases.filter(
    ({ perkara_id, individu_id }) => isOpen(`perkara/${perkara_id}`) && !resting.has(individu_id ?? ''),
  )
  const isAgain = isCorrection && kiriman.jawaban['hasil'] === 'ditemui'
  const visited = isAgain ? cases.filter(({ isVisitedSince }) => isVisitedSince) : []
  const unvisited = cases.filter((one) => !visited.includes(one))
  const bagian = [
    ...before,
    ...about.unknown,
    ...visited.map(partOf(null)),
    ...(isFormer ? unvisited.map(partOf('berhenti')) : await visitCases(act, row, kiriman, unvisited)),
  ]
  if (about.kunjungan && isOpen('kunjungan')) {
    const sebab = isFormer ? 'berhenti' : (await visitFamily(act, row, kiriman, about)).sebab
    bagian.push({ kunci: 'kunjungan', sebab: isAgain && sebab === 'sudah_dicatat' ? null : sebab })
  }
  // work that nothing has taken changes no fact either
  const isRefused = bagian.length > 0 && bagian.every(({ sebab }) => sebab !== null)
  if (isFormer ? kiriman.jawaban['hasil'] !== 'ditemui' : isRefused) return { bagian }
  if (!isFormer) await copyFoto(act, { ...row, bagian })
  if (isOpen(FINDINGS) && kiriman.anggota.some(isFinding)) bagian.push({ kunci: FINDINGS, sebab: null })
  if (before.length > 0) return { bagian: [...bagian, ...listOthers(row, kiriman, bagian)] }
  const tanda = await markVisit(act, kiriman, about)
  await recordTemuan(act, row, read, { about, lampiran: null, released })
  if (!isFormer) await reportDeaths(act, row, kiriman)
  const hasCriteria = !isAgain && !isFormer && (cases.length > 0 || about.kunjungan !== null)
  return { bagian: [...bagian, ...(await applyFacts(act, row, kiriman, about, hasCriteria))], tanda }
}

function partOf(sebab: Bagian['sebab']): (one: VisitedCase) => Bagian {
  return ({ perkara_id }) => ({ kunci: `perkara/${perkara_id}`, sebab })
}

/** The parts that are not run again. Earlier releases held a part for each member who is now a finding. */
function listOthers(row: KirimanRow, { anggota }: Kiriman, done: readonly Bagian[]): Bagian[] {
  const found = anggota.flatMap((one, n) =>
    isFinding(one) ? `anggota/${textOf(one, 'individu_id') ?? n}` : [],
  )
  return row.bagian.filter(
    ({ kunci }) =>
      !kunci.startsWith('perkara/') && !found.includes(kunci) && !done.some((one) => one.kunci === kunci),
  )
}

/** A second interview: its answers are compared with the visit's, and never become facts. */
export async function applyInterview(act: Act, row: KirimanRow, read: Read): Promise<Applied> {
  const { sasaran, jawaban } = read.kiriman
  const about = await findAbout(act, sasaran)
  if (about === null || about.cases.length === 0) return { bagian: holdAll('sasaran') }
  const before = row.bagian.filter(({ sebab }) => sebab === null)
  const cases = about.cases.filter(({ perkara_id }) => !before.some((one) => one.kunci.endsWith(perkara_id)))
  const input = {
    ke: textOf(jawaban, 'kesimpulan') ?? '',
    kriteria: pickAnswers(jawaban, KRITERIA_262),
    bukti: textOf(jawaban, 'catatan') ?? '',
  }
  const stepped = await stepCases(act, row, { declared: recordQa, cases }, () => input)
  const bagian = [...before, ...about.unknown, ...stepped]
  if (before.length > 0 || stepped.every(({ sebab }) => sebab !== null)) return { bagian }
  await recordTemuan(act, row, read, { about, lampiran: null })
  return { bagian, tanda: await markVisit(act, read.kiriman, about) }
}

async function visitCases(
  act: Act,
  row: KirimanRow,
  { tanggal, jawaban, anggota }: Kiriman,
  cases: readonly VisitedCase[],
): Promise<Bagian[]> {
  const { hasil, cara = 'kunjungan', catatan, titik } = jawaban
  const said = { kunjungan: [{ tanggal, cara }], ...(catatan !== undefined && { bukti: catatan }) }
  if (hasil === 'belum_ditemui') {
    // an attempt that arrives after the officer's own visit is kept in the findings, and nobody is told of it
    const late = cases.filter(({ isVisitedSince }) => isVisitedSince)
    const open = { declared: missVisit, cases: cases.filter((one) => !late.includes(one)) }
    return [
      ...late.map(partOf(null)),
      ...(await stepCases(act, row, open, ({ status }) => ({ ...said, ke: status }))),
    ]
  }
  const isThere = ({ individu_id }: VisitedCase) =>
    hasil !== 'ditemui' || anggota.some((one) => one['individu_id'] === individu_id)
  const input = {
    ...said,
    ke: 'terverifikasi_lapangan',
    hasil,
    kriteria: pickAnswers(jawaban, KRITERIA_262),
    ...pickAnswers(jawaban, ['lewat_video']),
    ...(isTitik(titik) && { titik: `${titik.lintang.toFixed(3)}, ${titik.bujur.toFixed(3)}` }),
    ...(isTitik(titik) && titik.akurasi_m !== undefined && { akurasi_m: Math.round(titik.akurasi_m) }),
  }
  const inputOf = ({ individu_id }: VisitedCase) => {
    const isAway = anggota.some((one) => one['individu_id'] === individu_id && isFinding(one))
    if (isAway) return { ...input, bukti: `${AWAY} ${textOf(jawaban, 'catatan') ?? ''}`.trim() }
    const own = anggota.find((one) => one['individu_id'] === individu_id) ?? {}
    return { ...input, ...pickAnswers(own, NEEDS_ANSWERS) }
  }
  const met = { declared: recordVerifikasiLapangan, cases: cases.filter(isThere) }
  return [
    ...(await stepCases(act, row, met, inputOf)),
    ...cases.filter((one) => !isThere(one)).map(partOf('anggota')),
  ]
}

/** One act on all cases. A case that refuses it stops no other. */
async function stepCases(
  act: Act,
  { terima_id }: KirimanRow,
  { declared, cases }: { declared: AnyAct; cases: readonly VisitedCase[] },
  inputOf: (one: VisitedCase) => { ke: string },
): Promise<Bagian[]> {
  if (cases.length === 0) return []
  const perkara = cases.map((one) => ({ ...inputOf(one), perkara_id: one.perkara_id, urutan: one.urutan }))
  const verdicts = await attempt(act, () =>
    declared.call({ ...act, mayWait: true }, { peristiwa_id: terima_id, perkara }),
  )
  return cases.map(({ perkara_id }, n) => ({
    kunci: `perkara/${perkara_id}`,
    sebab: (verdicts instanceof Problem ? verdicts : verdicts[n]?.masalah)?.code ?? null,
  }))
}

/** The visit that was given out for a family whose data are old. An attempt leaves it open. */
async function visitFamily(
  act: Act,
  row: KirimanRow,
  { tanggal, jawaban }: Kiriman,
  about: About,
): Promise<Bagian> {
  const kunci = 'kunjungan'
  const { hasil, rekomendasi, alasan } = jawaban
  const kunjungan_id = about.kunjungan?.kunjungan_id
  if (hasil === 'belum_ditemui') return { kunci, sebab: null }
  if (!(await lockOpenVisit(act, kunjungan_id, about.kode_desa.slice(0, 4))))
    return { kunci, sebab: 'sudah_dicatat' }
  const input = {
    peristiwa_id: uuidFrom(row.terima_id, kunci),
    kunjungan_id,
    hasil,
    mulai: tanggal,
    kriteria: pickAnswers(jawaban, KRITERIA_262),
    // without a case no verifikator would read the advice, so it is passed on as a doubt
    ...(rekomendasi === 'tidak_layak' && about.cases.length === 0 && { keraguan: alasan }),
  }
  return attemptBagian(act, kunci, () => recordKunjungan.call(act, input))
}
