import { enqueueRecount } from '../../../core/kepesertaan/enqueue-recount.ts'
import { lockOrders } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Proposer } from '../../../core/perkara/act.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { createBacklogCache } from '../../../core/work/backlog.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { lockReports } from '../laporan/sending.ts'
import { acceptPayments, denyPayments } from './answer-payments.ts'
import { openBook } from './book.ts'
import { isPartlyPaid } from './complaints.ts'
import { notifyRaters } from './follow-complaints.ts'
import { type Finding, type FindingKind, HELD, isAmong, type Line } from './line.ts'
import type { Listed } from './list-findings.ts'
import { divideMissing, oweRest } from './owe-rest.ts'
import { findOfficers, findRecorders } from './recorders.ts'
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
  rupiah_kurang?: number
  /** When the first officer sent it. */
  sampai: Date
  first: Proposer | null
}

/**
 * Carries out two officers' answer, and returns the ids of the findings that it covers. Problem masukan.tidak_sah if the one
 * finding that it names has changed since, or the second officer recorded the disputed payment.
 */
export async function answerDisputes(act: Act, scheme: Scheme, answer: Answer): Promise<string[]> {
  const { jawaban_temuan: said, peristiwa_id, rupiah_kurang: missing } = answer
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
    const [first] = listed
    if (!first) continue
    await requireOther(act, scheme, listed)
    if (missing) await oweRest(act, scheme, first, { missing, putusan_id: peristiwa_id })
    else if (isDenial) await denyPayments(act, book, listed, peristiwa_id)
    else if (!isComplaint) await acceptPayments(act, book, listed, said === 'sesuai')
    if (said !== 'dibuka' && said !== 'gugur')
      await notifyRaters(act, scheme.kode_kabkota, listed, missing ? 'kurang' : said)
    ids.push(...listed.map(({ finding }) => finding.temuan_id))
  }
  if (answer.temuan_id && ids.length === 0) throw refuse('galat.temuan_berubah')
  // that job ends the complainants' cases
  if (isComplaint) await enqueueRecount(act, scheme.kode_kabkota, 'aduan')
  return ids
}

/** What says which findings an answer is about. */
type Covering = Pick<Answer, 'peristiwa_id' | 'periode' | 'jenis_temuan' | 'temuan_id' | 'sampai'> & {
  jawaban_temuan: string
  first: Pick<Proposer, 'petugas_id'> | null
}

/** An answer for all of a kind leaves alone those that have one. */
function isCovered(answer: Covering, finding: Finding): boolean {
  const { jenis, temuan_id, sejak, isDenied, recorder, putusan, payments = [] } = finding
  if (jenis !== answer.jenis_temuan || isDenied) return false
  if (sejak > answer.sampai || payments.some(({ waktu }) => waktu > answer.sampai)) return false
  if (recorder && recorder.petugas_id === answer.first?.petugas_id) return false
  if (answer.temuan_id) return temuan_id === answer.temuan_id
  if (answer.jawaban_temuan === 'dibawa' && isPartlyPaid(finding.complaints)) return false
  return (putusan !== null) === (answer.jawaban_temuan === 'dibuka')
}

/** Whoever recorded a payment confirms the answer about it only where nobody else has that role. */
async function requireOther(act: Act, scheme: Scheme, listed: readonly Listed[]): Promise<void> {
  if (listed.every(({ finding }) => finding.recorder?.petugas_id !== act.actor.petugas_id)) return
  if (await hasColleague(act, scheme)) throw refuse('galat.temuan_pencatat')
}

async function hasColleague(act: Act, { kode_kabkota }: Scheme): Promise<boolean> {
  return (await findOfficers(act, kode_kabkota, act.actor.peran)).some((id) => id !== act.actor.petugas_id)
}

const knownRecorders = createBacklogCache<ReadonlySet<string | undefined>>()

/** The same for the inbox. Only somebody who has recorded payments, and has a colleague, costs a search of the period. */
export async function isBarredAsRecorder(act: Act, scheme: Scheme, answer: Covering): Promise<boolean> {
  const { petugas_id } = act.actor
  if (petugas_id === null || !(await hasColleague(act, scheme))) return false
  const files = await withScope(act, SCOPE.reconciliation, () => findRecorders(act, scheme.kode_kabkota))
  if (!files.values().some((one) => one.petugas_id === petugas_id)) return false
  const known = knownRecorders.get(act, answer.peristiwa_id)
  if (known) return known.has(petugas_id)
  const recorders = new Set<string | undefined>()
  let rows = 0
  for await (const lines of walkLines((step) => step(act), await openBook(act, scheme, [answer.periode]))) {
    rows += lines.length
    for (const finding of lines.flatMap(({ findings }) => findings))
      if (isCovered(answer, finding)) recorders.add(finding.recorder?.petugas_id)
  }
  knownRecorders.set(act, { value: recorders, rows }, answer.peristiwa_id)
  return recorders.has(petugas_id)
}

/** Why a finding can't have this answer. Only a place that a list here has can be paid again. */
export function findDisputeFault(
  { temuan_id, jawaban_temuan }: { temuan_id?: string; jawaban_temuan: string },
  { jenis, isDenied, source, complaints }: Finding & Pick<Line, 'source'>,
): string | null {
  if (temuan_id && isDenied) return 'galat.temuan_diulang'
  // upheld without an amount, it would still read as paid in full
  if (temuan_id && jawaban_temuan === 'dibawa' && source === 'ledger' && isPartlyPaid(complaints))
    return 'galat.diterima_sebagian'
  if (jawaban_temuan !== 'ulang' || isAmong(HELD, jenis)) return null
  return jenis === 'tidak_sampai' && temuan_id && source === 'ledger' ? null : 'galat.tidak_diulang'
}

/** Problem masukan.tidak_sah unless exactly the answer that upholds "I got less" says how much is missing. */
export async function requireMissing(
  act: Act,
  scheme: Scheme,
  { jawaban_temuan, rupiah_kurang }: { jawaban_temuan: string; rupiah_kurang?: number },
  listed: Listed,
): Promise<void> {
  const isNeeded = jawaban_temuan === 'ulang' && isPartlyPaid(listed.finding.complaints)
  if (isNeeded && !rupiah_kurang) throw refuse('galat.diterima_sebagian', 'rupiah_kurang')
  if (!rupiah_kurang) return
  if (!isNeeded) throw refuse('galat.kurang_lain', 'rupiah_kurang')
  await divideMissing(act, scheme, listed, rupiah_kurang)
}

function refuse(fault: string, field = 'jawaban_temuan'): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: fault })
}
