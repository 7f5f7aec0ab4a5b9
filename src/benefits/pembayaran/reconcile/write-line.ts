import { maxBy, sumBy } from '../../../platform/lib/sum.ts'
import { dueAfter } from '../../../core/work/work.ts'
import { isFoundShort } from '../laporan/stored-reports.ts'
import type { Book } from './book.ts'
import { ANSWER_DAYS, type Evidence, type Found, judgePayments, judgeShortfall } from './find-findings.ts'
import {
  ABOUT_ROUND,
  COMPLAINTS,
  type Finding,
  isAmong,
  type Line,
  type Owner,
  type Resolution,
  SHORTFALLS,
} from './line.ts'
import { judgeHandOuts } from './hand-outs.ts'
import { judgeAccounts, judgeComplaints, judgeOrders } from './judge-disputes.ts'
import { sumUnsent } from './match-orders.ts'
import { judgeLateRecords } from './late-records.ts'
import { findCarriedWork } from './carried-work.ts'
import { listWrittenOff } from '../write-off/write-off-lines.ts'

/** A withdrawn list is handed over again within so many days. */
const HANDOVER_DAYS = 7

/** A line, and the first day on which time alone gives it another finding. */
export interface Written extends Line {
  changesOn: string | null
}

/** Judges a place, and gives each finding its owner, date and resolution. `more`: what its caller has found. */
export function writeLine(evidence: Evidence, more: readonly Found[] = []): Written {
  const { book, place, amounts, reports } = evidence
  const { holder_id, keluarga_id, individu_id, kode_desa, source, period } = place
  const { state, found: shortfall, changesOn, handOuts } = judgeArrival(evidence)
  const unsent = sumUnsent(evidence)
  const hasNoOrder = evidence.unsent === 'unordered' && unsent !== 0
  const isByOrders = book.handovers.get(period.periode)?.isByOrders ?? false
  const line: Written = {
    periode: period.periode,
    holder_id,
    keluarga_id,
    individu_id,
    kode_desa,
    source,
    owed: amounts.owed,
    paid: amounts.paid,
    excess: amounts.excess,
    outstanding: amounts.outstanding,
    cancelled: amounts.cancelled,
    returned: amounts.returned,
    isUnknown: place.owed === null,
    writeOff: place.writeOff,
    state,
    unsent,
    isUnordered: state === 'belum' && reports.length === 0 && hasNoOrder && isByOrders,
    handover: null,
    segel: levelOf(evidence),
    reports,
    findings: [],
    changesOn,
    ...(handOuts && { handOuts }),
  }
  const found =
    source === 'lepas'
      ? [...more]
      : [
          ...judgeOrders(evidence),
          ...judgeAccounts(evidence),
          ...judgePayments(evidence),
          ...judgeLateRecords(evidence),
          ...judgeComplaints(evidence),
        ]
  if (shortfall) found.push(shortfall)
  line.findings = found
    .map((one) => describeFinding(evidence, line, one))
    // a denied payment keeps only the finding whose answer denied it
    .filter(({ isDenied, putusan }) => !isDenied || putusan?.hasil === 'dibawa')
  if (shortfall?.report && isFoundShort(shortfall.report.of)) carryDenied(line)
  if (book.resolutions.size > 0) line.findings.push(...listDecided(evidence))
  if (hasNoOrder) line.handover = findHandover(evidence, line)
  if (book.scheme.anggaran) line.carried = findCarriedWork(book.scheme.anggaran, line)
  const written = writeOff(line)
  written.findings.push(...listWrittenOff(evidence))
  return written
}

/** Where a line's money is. A finding whose day has not come is left out. */
function judgeArrival(
  evidence: Evidence,
): Pick<Written, 'state' | 'changesOn' | 'handOuts'> & { found?: Found | undefined } {
  const { book, place } = evidence
  if (place.source === 'lepas') return { state: 'tanpa_hak', changesOn: null }
  const answers =
    place.grants && book.resolutions.get(signFinding(book, place.period.periode, 'gagal', place.holder_id))
  const judged = judgeHandOuts(evidence, answers ?? [])
  if (judged) return judged
  const { state, found } = judgeShortfall(evidence)
  return found?.from && found.from > book.today
    ? { state, changesOn: found.from }
    : { state, found, changesOn: null }
}

/** A line that was withdrawn, or that its period's lists have missed, is work until it has an order or two officers have answered for it. */
function findHandover({ book, place }: Evidence, line: Line): Line['handover'] {
  const { anggaran } = book.scheme
  // arrears and held lines have their own work
  if (line.state === 'ditahan' || place.balance?.claims.every(({ isLine }) => !isLine)) return null
  const owner = anggaran?.kode_desa && line.segel === 0 ? 'operator_desa' : 'kepala_opd'
  const shortfall = line.findings.find(({ jenis }) => isAmong(SHORTFALLS, jenis))
  const withdrawn = book.handovers.get(line.periode)?.withdrawn.get(place.tempat_id ?? '')
  if (withdrawn) {
    const isAnswered = shortfall?.putusan && shortfall.putusan.waktu > withdrawn
    const isReported = line.reports.some(({ of }) => of.waktu > withdrawn)
    return isAnswered || isReported ? null : { owner, due: dueAfter(withdrawn, HANDOVER_DAYS) }
  }
  // a local programme's finding leads to its files already, and the head's own list is work by itself
  const isMissed = line.isUnordered && !anggaran && line.segel < 2
  return isMissed && shortfall?.due && !shortfall.putusan ? { owner, due: shortfall.due } : null
}

/** In a programme made by form, what was denied of a payment is carried forward. The village reads no reason. */
function carryDenied({ findings }: Line): void {
  const answer = findings.find(({ isDenied }) => isDenied)?.putusan
  const failure = findings.find(({ jenis }) => jenis === 'gagal' || jenis === 'kurang')
  if (answer && failure)
    failure.putusan ??= { ...answer, jenis: failure.jenis, keterangan: null, deniedAs: answer.jenis }
}

/** A line is as hidden as its payee. An outside role was told that her row is about nobody, so such rows are hidden too. */
function levelOf({ book: { hidden }, place, reports }: Evidence): number {
  if (place.source === 'lepas' && place.individu_id === null) return 2
  if (hidden.size === 0) return 0
  const named = place.source === 'ledger' ? [] : reports.map(({ of }) => of.disebut_id)
  const ids = [place.holder_id, place.individu_id, ...(place.individu_id === null ? named : [])]
  return maxBy(ids, (id) => hidden.get(id ?? '') ?? 0)
}

function describeFinding({ book, place }: Evidence, line: Line, found: Found): Finding {
  const { jenis, jumlah, sejak, report } = found
  const { periode, months, isOld } = place.period
  const isShortfall = isAmong(SHORTFALLS, jenis)
  const span =
    report?.of.months && !(isShortfall && book.scheme.anggaran)
      ? { periode: report.of.periode, jumlah_bulan: report.of.months }
      : { periode, jumlah_bulan: months.length }
  const owner = ownerOf(book, line, found)
  // a village's answer for the round must not cover people whom it can't see
  const temuan_id = signFinding(
    book,
    span.periode,
    jenis,
    isAmong(ABOUT_ROUND, jenis) ? owner : line.holder_id,
  )
  const said = listAnswers(book, periode, { temuan_id, jenis }).filter(
    ({ hasil }) => found.isWrittenOff === undefined || found.isWrittenOff === (hasil === 'gugur'),
  )
  const last = said.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime()).at(-1)
  return {
    ...found.dispute,
    ...(found.deceased_id && { deceased_id: found.deceased_id }),
    temuan_id,
    jenis,
    jumlah,
    sejak,
    span,
    owner,
    due:
      isOld && !found.dispute?.complaints?.some(({ isCase }) => isCase)
        ? null
        : (found.due ?? dueAfter(sejak, ANSWER_DAYS)),
    putusan: [findWriteOff(said), last].find((one) => one && covers(one, found)) ?? null,
  }
}

/** A place keeps one id for whatever keeps its money away, so that a write-off outlasts later reports. */
export function signFinding(
  { sign, scheme }: Book,
  periode: string,
  jenis: Finding['jenis'],
  holder_id: string,
): string {
  return sign('temuan', scheme.program, periode, isAmong(SHORTFALLS, jenis) ? '' : jenis, holder_id)
}

/** What was answered under a finding's id, and then for all of its kind. */
export function listAnswers(
  { resolutions }: Book,
  periode: string,
  { temuan_id, jenis }: Pick<Finding, 'temuan_id' | 'jenis'>,
): Resolution[] {
  return [
    ...(resolutions.get(temuan_id) ?? []),
    ...(resolutions.get(`${periode} ${jenis}`) ?? []).filter((one) => one.meliputi?.has(temuan_id) ?? true),
  ]
}

/** A failure that `decideSusulan` has answered stays in the account with that answer. */
function listDecided({ book, reports }: Evidence): Finding[] {
  return reports.flatMap(({ of, jumlah }): Finding[] => {
    const ids = of.diputus_pada ? of.ids : []
    const [putusan] = ids.flatMap((id) => book.resolutions.get(book.sign('temuan', id)) ?? [])
    if (!putusan?.temuan_id) return []
    const { temuan_id, periode, jumlah_bulan } = putusan
    const span = { periode, jumlah_bulan }
    return [
      { temuan_id, jenis: 'gagal', jumlah, sejak: of.waktu, span, owner: 'susulan', due: null, putusan },
    ]
  })
}

/** It stands until that very finding is decided anew. */
function findWriteOff(said: readonly Resolution[]): Resolution | undefined {
  const last = said.findLast(({ temuan_id }) => temuan_id !== null)
  return last?.hasil === 'gugur' ? last : undefined
}

function covers({ hasil, jenis, sampai }: Resolution, found: Found): boolean {
  if (found.isForArrears || found.isHeld) return false
  return hasil === 'gugur' || (hasil !== 'dibuka' && jenis === found.jenis && sampai >= found.sejak)
}

/** A village answers for its own programme, except about people whom it can't see, and for what is said of it. */
function ownerOf({ scheme }: Book, { segel }: Line, { jenis, isForArrears, dispute }: Found): Owner {
  if (isForArrears) return 'susulan'
  if (isAmong(COMPLAINTS, jenis)) return dispute?.recorder?.isHead ? 'verifikator' : 'kepala_opd'
  return scheme.anggaran?.kode_desa && segel === 0 ? 'operator_desa' : 'verifikator'
}

function writeOff(line: Written): Written {
  const some = sumBy(line.handOuts ?? [], ({ cancelled }) => cancelled)
  const outstanding = line.outstanding - some
  if (some > 0 && outstanding > 0)
    return { ...line, cancelled: line.cancelled + some, outstanding, unsent: line.unsent && outstanding }
  if (line.findings.every(({ putusan }) => putusan?.hasil !== 'gugur')) return line
  const state = line.paid > 0 ? line.state : 'gugur'
  const cancelled = line.cancelled + line.outstanding
  return { ...line, state, cancelled, outstanding: 0, unsent: 0, isUnordered: false, handover: null }
}
