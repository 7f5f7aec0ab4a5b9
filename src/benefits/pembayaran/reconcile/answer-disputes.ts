import { enqueueRecount } from '../../../core/kepesertaan/enqueue-recount.ts'
import { lockOrders } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Proposer } from '../../../core/perkara/act.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { lockReports } from '../laporan/sending.ts'
import { acceptPayments, denyPayments } from './answer-payments.ts'
import { openBook } from './book.ts'
import { isPartlyPaid } from './complaints.ts'
import { notifyRaters } from './follow-complaints.ts'
import { type Finding, type FindingKind, HELD, isAmong, type Line } from './line.ts'
import type { Listed } from './list-findings.ts'
import { findOfficers } from './recorders.ts'
import type { Scheme } from './scheme.ts'
import { walkLines } from './walk-lines.ts'

/** The findings whose answer says whether a payment was made. */
export const DISPUTES = [...HELD, 'tidak_sampai'] as const

export interface Answer {
  peristiwa_id: string
  periode: string
  jenis_temuan: FindingKind
  temuan_id?: string
  jawaban_temuan: 'sesuai' | 'dibawa' | 'gugur' | 'dibuka' | 'ulang'
  /** When the first officer sent it. */
  sampai: Date
  first: Proposer | null
}

/**
 * Carries out two officers' answer, and returns the ids of the findings that it covers. Problem masukan.tidak_sah if the one
 * finding that it names has changed since, or the second officer recorded the disputed payment.
 */
export async function answerDisputes(act: Act, scheme: Scheme, answer: Answer): Promise<string[]> {
  const { jawaban_temuan: said, peristiwa_id } = answer
  const isComplaint = answer.jenis_temuan === 'tidak_sampai'
  const isDenial = said === 'ulang' || (said === 'dibawa' && !isComplaint)
  await lockReports(act, scheme.kode_kabkota)
  await lockOrders(act, scheme)
  const book = await openBook(act, scheme, [answer.periode])
  const ids: string[] = []
  for await (const lines of walkLines((step) => step(act), book)) {
    const listed = lines.flatMap((line) =>
      line.findings.filter((one) => isCovered(answer, one)).map((finding) => ({ line, finding })),
    )
    if (listed.length === 0) continue
    await requireOther(act, scheme, listed)
    if (isDenial) await denyPayments(act, book, listed, peristiwa_id)
    else if (!isComplaint) await acceptPayments(act, book, listed, said === 'sesuai')
    if (said !== 'dibuka' && said !== 'gugur') await notifyRaters(act, scheme.kode_kabkota, listed, said)
    ids.push(...listed.map(({ finding }) => finding.temuan_id))
  }
  if (answer.temuan_id && ids.length === 0) throw refuse('galat.temuan_berubah')
  // that job ends the complainants' cases
  if (isComplaint) await enqueueRecount(act, scheme.kode_kabkota, 'aduan')
  return ids
}

/** An answer for all of a kind leaves alone those that have one. */
function isCovered(answer: Answer, finding: Finding): boolean {
  const { jenis, temuan_id, sejak, isDenied, recorder, putusan, payments = [] } = finding
  if (jenis !== answer.jenis_temuan || isDenied) return false
  if (sejak > answer.sampai || payments.some(({ waktu }) => waktu > answer.sampai)) return false
  if (recorder && recorder.petugas_id === answer.first?.petugas_id) return false
  if (answer.temuan_id) return temuan_id === answer.temuan_id
  return (putusan !== null) === (answer.jawaban_temuan === 'dibuka')
}

/** Whoever recorded a payment confirms the answer about it only where nobody else has that role. */
async function requireOther(act: Act, { kode_kabkota }: Scheme, listed: readonly Listed[]): Promise<void> {
  const { petugas_id, peran } = act.actor
  if (listed.every(({ finding }) => finding.recorder?.petugas_id !== petugas_id)) return
  const officers = await findOfficers(act, kode_kabkota, peran)
  if (officers.some((id) => id !== petugas_id)) throw refuse('galat.temuan_pencatat')
}

/** Why a finding can't have this answer. Only a place that a list here has can be paid again. */
export function findDisputeFault(
  { temuan_id, jawaban_temuan }: { temuan_id?: string; jawaban_temuan: string },
  { jenis, isDenied, source, complaints }: Finding & Pick<Line, 'source'>,
): string | null {
  if (temuan_id && isDenied) return 'galat.temuan_diulang'
  if (jawaban_temuan !== 'ulang' || isAmong(HELD, jenis)) return null
  if (isPartlyPaid(complaints)) return 'galat.diterima_sebagian'
  return jenis === 'tidak_sampai' && temuan_id && source === 'ledger' ? null : 'galat.tidak_diulang'
}

function refuse(fault: string): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { jawaban_temuan: fault })
}
