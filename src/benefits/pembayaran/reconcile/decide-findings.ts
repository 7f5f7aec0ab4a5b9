import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertGuarded } from '../../../platform/audit/ledger.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { tellPayees } from '../tell-local-aid.ts'
import { listAnggaran } from '../../../core/kepesertaan/anggaran.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { type ApprovalRequest, requireConfirmed } from '../../../core/perkara/approval/approval.ts'
import { Periode, Uuid, KodeProgram } from '../../../core/perkara/fields.ts'
import { findUsul, ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { listMonthsFrom } from '../../../core/aturan/owed-months.ts'
import { aboutFinding, aboutPeriod } from './about-findings.ts'
import { openBook } from './book.ts'
import { COMPLAINTS, FINDING_KINDS, type Finding, type FindingKind, isAmong, SHORTFALLS } from './line.ts'
import { listJoint } from './joint-findings.ts'
import type { Listed } from './list-findings.ts'
import { recount, refreshTotals } from './recount.ts'
import { findOwnScheme, periodOf, type Scheme } from './scheme.ts'
import type { Totals } from './totals.ts'
import { selectVisible, walkLines } from './walk-lines.ts'
import { lockText } from '../../../core/kepesertaan/payment-texts.ts'
import {
  type Answer,
  answerDisputes,
  DISPUTES,
  findDisputeFault,
  isBarredAsRecorder,
  requireMissing,
} from './answer-disputes.ts'
import { checkOwedCorrection, CORRECT_OWED, correctOwed, OWED_IS_WRONG } from '../owed/correct-owed.ts'

const OTHER_ROUNDS = 11
const MOST_MISSING = 1_000_000_000

/** Who acts for a village's own programme, and who confirms it. */
export const VILLAGE_PAIR = {
  kedua: 'operator_desa',
  oleh: ['camat', 'verifikator'],
  placeOf: findVillage,
} as const

/** The owner of the programme that a request names. An operator may serve several villages. */
async function findVillage(act: Act, input: object): Promise<string | undefined> {
  const { program, anggaran_id }: Readonly<Record<string, unknown>> = { ...input }
  const own = await listAnggaran(act, ownKabkota(act))
  return own.find((one) => one.program === program || one.anggaran_id === anggaran_id)?.kode_desa ?? undefined
}

interface Asked {
  program: string
  periode: string
  jenis_temuan: FindingKind
  temuan_id?: string
  tahap_temuan?: readonly string[]
  jawaban_temuan: string
  rupiah_kurang?: number
}

/**
 * Two officers answer a finding, or without `temuan_id` all of one kind in a period. The answer covers what was known when the
 * first of them sent it. Only a local programme's debt can be written off (`gugur`). `ulang` answers `tanpa_perintah`, `rekening_lain` or one
 * `tidak_sampai`: it was not paid, and is sent. In a village's programme, `tahap_temuan` names the first months of other rounds
 * in which the payee's same finding gets this answer too. Where a sampled recipient got less, `ulang` needs `rupiah_kurang`,
 * and sends only that. With `hak_keliru` they set what the place of `individu_id` is owed for the period to `rupiah_hak` (`diralat`),
 * or undo that (`dibuka`), each with a passkey. Problem masukan.tidak_sah.
 */
export const resolveTemuan = defineOfficeAct('pembayaran', 'resolveTemuan', {
  isFromRow: true,
  about: aboutFinding,
  correction: 'again',
  kedua: 'verifikator',
  oleh: ['kepala_opd'],
  pairs: [{ kedua: 'kepala_opd', oleh: ['verifikator'] }, VILLAGE_PAIR],
  fields: {
    program: KodeProgram,
    periode: Periode,
    jenis_temuan: Type.Enum([...FINDING_KINDS, OWED_IS_WRONG]),
    temuan_id: Type.Optional(Uuid),
    tahap_temuan: Type.Optional(Type.Array(Periode, { maxItems: OTHER_ROUNDS })),
    jawaban_temuan: Type.Enum(['sesuai', 'dibawa', 'gugur', 'dibuka', 'ulang', 'diralat']),
    rupiah_kurang: Type.Optional(Type.Integer({ minimum: 1, maximum: MOST_MISSING })),
    individu_id: Type.Optional(Uuid),
    rupiah_hak: Type.Optional(Type.Integer({ minimum: 0, maximum: MOST_MISSING })),
    keterangan_temuan: Type.String({ minLength: 10, maxLength: 500, pattern: '\\S' }),
  },
  async check(act, sent) {
    if (sent.jenis_temuan === OWED_IS_WRONG && !CORRECT_OWED.includes(act.actor.peran))
      throw new Problem('perkara.peran_lain', { peran: 'verifikator' })
    const scheme = await getOwnScheme(act, sent.program)
    if (sent.jenis_temuan === OWED_IS_WRONG) return checkOwedCorrection(act, scheme, sent)
    const input = { ...sent, ...readAnswer(sent.jenis_temuan, sent) }
    // a verifier finds only those about what the head has recorded
    const isPassedOn =
      input.jenis_temuan === 'tidak_sampai' && input.temuan_id && act.actor.peran === 'verifikator'
    if (isAmong(COMPLAINTS, input.jenis_temuan) && act.actor.peran !== 'kepala_opd' && !isPassedOn)
      throw refuse('jenis_temuan', 'galat.temuan_warga')
    // the village's answer for all of a kind would also cover people whom it can't see
    if (act.actor.peran === 'operator_desa' && input.temuan_id === undefined)
      throw refuse('temuan_id', 'galat.required')
    const { single } = await getSpan(act, scheme, input, act.actor)
    await getJoint(act, scheme, input, single, act.actor)
  },
  barsSecond: isRecorderOfDispute,
  async run(act, sent, first) {
    const scheme = await getOwnScheme(act, sent.program)
    if (sent.jenis_temuan === OWED_IS_WRONG) return correctOwed(act, scheme, sent, first)
    const input = { ...sent, ...readAnswer(sent.jenis_temuan, sent) }
    const reader: Act['actor'] = { ...act.actor, peran: 'sistem' }
    const { span, single } = await getSpan(act, scheme, input, reader)
    const joint = await getJoint(act, scheme, input, single, reader)
    const answer = { ...input, first, sampai: (await findUsul(act, input.peristiwa_id))?.waktu ?? act.now }
    await recordAnswer(act, scheme, answer, span)
    for (const {
      line: { periode },
      finding,
    } of joint) {
      const own = {
        periode,
        temuan_id: finding.temuan_id,
        peristiwa_id: uuidFrom(input.peristiwa_id, periode),
      }
      await recordAnswer(act, scheme, { ...answer, ...own }, finding.span)
    }
    const payee = single?.line.individu_id
    if (input.jawaban_temuan === 'gugur' && scheme.anggaran && payee)
      await tellPayees(act, scheme.anggaran, new Map([[payee, 'anggaran.gugur']]))
  },
})

async function isRecorderOfDispute(
  act: Act,
  sent: Readonly<Record<string, unknown>>,
  request: ApprovalRequest,
): Promise<boolean> {
  const { program, periode, jenis_temuan, temuan_id, jawaban_temuan } = sent
  // no other finding has a recorder
  if (jenis_temuan !== 'tidak_sampai') return false
  return isBarredAsRecorder(act, await getOwnScheme(act, String(program)), {
    peristiwa_id: request.usul_id,
    periode: String(periode),
    jenis_temuan,
    ...(typeof temuan_id === 'string' && { temuan_id }),
    jawaban_temuan: String(jawaban_temuan),
    sampai: request.waktu,
    first: request,
  })
}

/** An amount beside a finding's answer would seem to correct what is owed, and change nothing. */
function readAnswer(
  jenis_temuan: FindingKind,
  {
    jawaban_temuan,
    rupiah_hak,
  }: { jawaban_temuan: Answer['jawaban_temuan'] | 'diralat'; rupiah_hak?: number },
): Pick<Answer, 'jenis_temuan' | 'jawaban_temuan'> {
  if (jawaban_temuan === 'diralat' || rupiah_hak !== undefined)
    throw refuse('jenis_temuan', 'galat.bukan_ralat_hak')
  return { jenis_temuan, jawaban_temuan }
}

async function recordAnswer(
  act: Act,
  scheme: Scheme,
  answer: Asked & Answer & { keterangan_temuan: string },
  span: Finding['span'],
): Promise<void> {
  const { peristiwa_id: putusan_id, temuan_id = null, jenis_temuan: jenis, jawaban_temuan, sampai } = answer
  const hasil = jawaban_temuan === 'ulang' ? 'dibawa' : jawaban_temuan
  const { program, kode_kabkota } = scheme
  const isi = { ...span, putusan_id, program, temuan_id, jenis, hasil }
  const answered = isAmong(DISPUTES, jenis) ? await answerDisputes(act, scheme, answer) : null
  const meliputi = temuan_id === null ? (answered?.join(' ') ?? (await listAll(act, scheme, answer))) : null
  const by = { petugas_pertama: answer.first?.petugas_id, petugas_id: act.actor.petugas_id }
  const reason = lockText(act, 'pembayaran_putusan', putusan_id, answer.keterangan_temuan)
  const row = { ...isi, ...by, meliputi, sampai, waktu: act.now, ...reason, kode_kabkota }
  await insertGuarded(act, 'pembayaran_putusan', [row])
  await recordAudit(act, { jenis: 'pembayaran.resolve_temuan', kode_kabkota, subject_id: null, isi })
  await refreshTotals(act, scheme, listMonthsFrom(span.periode, span.jumlah_bulan))
}

/** The findings in the other rounds that an answer names. Each of those must still have one. */
async function getJoint(
  act: Act,
  scheme: Scheme,
  { tahap_temuan = [] }: Asked,
  single: Listed | undefined,
  reader: Act['actor'],
): Promise<Listed[]> {
  const joint = single ? await listJoint(act, scheme, single, tahap_temuan, reader) : []
  if (tahap_temuan.some((periode) => joint.every(({ line }) => line.periode !== periode)))
    throw refuse('tahap_temuan', 'galat.temuan_tahap')
  return joint
}

/** A reversal, a later list or time alone gives other lines the same finding, and nobody has answered for those. */
async function listAll(
  act: Act,
  scheme: Scheme,
  { periode, jenis_temuan, jawaban_temuan }: Asked,
): Promise<string | null> {
  if (jawaban_temuan === 'dibuka') return null
  const ids: string[] = []
  for await (const lines of walkLines((step) => step(act), await openBook(act, scheme, [periode])))
    for (const { jenis, temuan_id } of lines.flatMap(({ findings }) => findings))
      if (jenis === jenis_temuan) ids.push(temuan_id)
  return ids.join(' ')
}

/** The months of the finding that the reader means, and that finding if it is a single one. */
async function getSpan(
  act: Act,
  scheme: Scheme,
  asked: Asked,
  reader: Act['actor'],
): Promise<{ span: Finding['span']; single?: Listed }> {
  const { temuan_id, jenis_temuan, jawaban_temuan } = asked
  const mayWriteOff = scheme.anggaran && temuan_id !== undefined && isAmong(SHORTFALLS, jenis_temuan)
  if (jawaban_temuan === 'gugur' && !mayWriteOff) throw refuse('jawaban_temuan', 'galat.tidak_gugur')
  const book = await openBook(act, scheme, [asked.periode])
  for await (const lines of walkLines((step) => step(act), book)) {
    const found = selectVisible(reader, scheme, lines)
      .flatMap((line) => line.findings.map((one) => ({ ...one, source: line.source, line })))
      .find((one) => one.jenis === jenis_temuan && (temuan_id ?? one.temuan_id) === one.temuan_id)
    if (temuan_id && found?.owner === 'susulan') throw refuse('jenis_temuan', 'galat.temuan_susulan')
    const fault = found && findDisputeFault(asked, found)
    if (fault) throw refuse('jawaban_temuan', fault)
    if (found) await requireMissing(act, scheme, asked, { line: found.line, finding: found })
    const months = periodOf(scheme, asked.periode)
    if (found && temuan_id) return { span: found.span, single: { line: found.line, finding: found } }
    if (found) return { span: { periode: months[0] ?? asked.periode, jumlah_bulan: months.length } }
  }
  throw refuse('jenis_temuan', 'galat.tanpa_temuan')
}

/**
 * Closes a period in which every line is paid or answered for. What is reported later shows as an adjustment. Problems:
 * pembayaran.temuan_terbuka, pembayaran.belum_dilaporkan, masukan.tidak_sah.
 */
export const closeTahap = defineOfficeAct('pembayaran', 'closeTahap', {
  isFromRow: true,
  about: aboutPeriod,
  correction: { final: 'tahap_ditutup' },
  oleh: ['kepala_opd', 'verifikator', 'operator_desa'],
  fields: { program: KodeProgram, periode: Periode },
  async run(act, { peristiwa_id: putusan_id, program, periode: month }) {
    requireConfirmed(act)
    const scheme = await getOwnScheme(act, program)
    const [counted] = await recount(act, scheme, [month])
    if (!counted || (counted.period.ledger === null && counted.inside.places === 0))
      throw refuse('periode', 'galat.tanpa_tahap')
    const { period, inside } = counted
    if (period.closings.byOfficer && !inside.closed && !scheme.anggaran?.kode_desa)
      throw new Problem('pembayaran.temuan_terbuka')
    if (period.closings.byOfficer) return
    // a recipient's complaint is not the village's to know of, so it holds up nothing there
    const isHeard = (jenis: FindingKind): boolean =>
      !scheme.anggaran?.kode_desa || !isAmong(COMPLAINTS, jenis)
    if (inside.open.some(({ jenis }) => isHeard(jenis))) throw new Problem('pembayaran.temuan_terbuka')
    if ((!period.isAwaited && inside.states.belum) || (scheme.anggaran?.mendadak && isHandingOut(inside)))
      throw new Problem('pembayaran.belum_dilaporkan')
    const { kode_kabkota } = scheme
    const isi = { putusan_id, program, periode: period.periode, hasil: 'ditutup' }
    const row = { ...isi, jumlah_bulan: period.months.length, sampai: act.now, kode_kabkota }
    const signed = { ...row, petugas_id: act.actor.petugas_id, waktu: act.now }
    await insertGuarded(act, 'pembayaran_putusan', [signed])
    await recordAudit(act, { jenis: 'pembayaran.close_tahap', kode_kabkota, subject_id: null, isi })
    await refreshTotals(act, scheme, period.months)
  },
})

/** Unplanned aid raises no finding before it is overdue, so some may be unpaid and unanswered without one. */
function isHandingOut({ places, states, carried = {} }: Totals): boolean {
  const unpaid = places - (states.dibayar ?? 0) - (states.gugur ?? 0)
  return unpaid > sumBy(Object.values(carried), ({ count }) => count)
}

/** `findOwnScheme` for an act. Problem masukan.tidak_sah. */
export async function getOwnScheme(act: Act, program: string): Promise<Scheme> {
  const scheme = await findOwnScheme(act, program)
  if (!scheme) throw refuse('program', 'galat.program_lain')
  requireTugas(act, scheme.anggaran?.kode_desa ?? scheme.kode_kabkota)
  return scheme
}

function refuse(field: string, fault: string): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: fault })
}
