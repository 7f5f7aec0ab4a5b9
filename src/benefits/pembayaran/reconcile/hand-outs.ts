import type { Act } from '../../../platform/audit/act.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { findUnplannedGrants } from '../../../core/kepesertaan/keputusan.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { dueAfter } from '../../../core/work/work.ts'
import { movesMoney } from '../susulan/settle.ts'
import type { Book } from './book.ts'
import { ANSWER_DAYS, type Evidence, type Found, judgeShortfall } from './find-findings.ts'
import type { Grant, Place } from './find-places.ts'
import type { HandOut, LineState, PeriodReport, Resolution } from './line.ts'

// Unplanned aid to one person in one month is one line, but each grant of it is handed out and reported by itself.

/** Aid that is granted late in its month still gets so many days. */
const DAYS_TO_HAND_OUT = 14

/** Gives the places of unplanned aid their decrees' rows. As the system. */
export async function addGrants(act: Act, { scheme }: Book, places: readonly Place[]): Promise<void> {
  const { anggaran } = scheme
  if (!anggaran?.mendadak || places.length === 0) return
  const rows = await findUnplannedGrants(
    act,
    anggaran,
    places.map(({ holder_id }) => holder_id),
  )
  const months = listRounds(anggaran).flat()
  const byPlace = Map.groupBy(rows, ({ individu_id, tahap }) => `${months[tahap - 1]} ${individu_id}`)
  for (const place of places) place.grants = byPlace.get(`${place.period.periode} ${place.holder_id}`)
}

/** The newest rows that add up to the line: an amendment or an ending has replaced those before them. */
function selectGrants({ grants = [], owed }: Place): Grant[] {
  const start = grants.findLastIndex((_, at) => sumBy(grants.slice(at), (one) => one.owed) === owed)
  return start < 0 ? [] : grants.slice(start)
}

/** A tick names its hand-out. Any other report counts for one of its amount, or else for the oldest that it can be about. */
function shareReports({ place, reports, amounts }: Evidence): HandOut[] {
  const parts = selectGrants(place).map(({ nama_id, owed, granted }) => {
    return { nama_id, owed, granted, paid: 0, cancelled: 0, isShort: false, reports: [] as PeriodReport[] }
  })
  for (const { of, jumlah } of reports.toSorted((a, b) => Number(!a.of.nama_id) - Number(!b.of.nama_id))) {
    const isReturn = of.keadaan !== 'dibayar' && movesMoney(of)
    const rankOf = ({ nama_id, granted, paid, owed }: HandOut): string =>
      [
        nama_id !== of.nama_id,
        granted > of.waktu,
        isReturn ? paid === 0 : paid === owed,
        owed !== jumlah,
      ].join()
    let left = of.keadaan === 'dibayar' ? (jumlah ?? 0) : 0
    for (const part of parts.toSorted((a, b) => rankOf(a).localeCompare(rankOf(b)))) {
      const taken = Math.min(left, part.owed - part.paid)
      if (taken > 0 || left === 0) part.reports.push({ of, jumlah: left > 0 ? taken : jumlah })
      part.paid += taken
      left -= taken
      if (left === 0) break
    }
  }
  const turnOf = ({ of }: PeriodReport): number => reports.findIndex((one) => one.of === of)
  for (const part of parts) part.reports.sort((a, b) => turnOf(a) - turnOf(b))
  // the line knows what has come back
  let back = Math.max(sumBy(parts, ({ paid }) => paid) - amounts.paid, 0)
  const isPaidLast = (part: HandOut): number => Number(part.reports.at(-1)?.of.keadaan === 'dibayar')
  for (const part of parts.toSorted((a, b) => isPaidLast(a) - isPaidLast(b))) {
    const taken = Math.min(back, part.paid)
    part.paid -= taken
    back -= taken
  }
  return parts
}

/** The first day on which a hand-out without a report is overdue. */
function overdueOn({ period }: Place, { granted }: HandOut): string {
  const [month, own] = [dateOf(period.due), addDays(dateOf(granted), DAYS_TO_HAND_OUT + 1)]
  return month > own ? month : own
}

/** An answer is about the hand-outs that its finding showed: those that were short, and not written off while another was. */
function findWrittenOff(
  place: Place,
  parts: readonly HandOut[],
  answers: readonly Resolution[],
): Set<HandOut> {
  let written = new Set<HandOut>()
  for (const { sampai, jenis, hasil } of answers) {
    const known = (part: HandOut): PeriodReport[] => part.reports.filter(({ of }) => of.waktu <= sampai)
    const unpaid = parts.filter((part) => part.granted <= sampai && !isPaid(part.owed, known(part)))
    const short = unpaid.filter((part) => known(part).length > 0 || overdueOn(place, part) <= dateOf(sampai))
    // a death, and reports that name no hand-out, are about the whole line
    const said = parts.flatMap(known)
    const isUnnamed = said.every(({ of }) => !of.nama_id)
    const isWhole = jenis === 'ditahan' || (isUnnamed && (said.length > 0 || short.length === 0))
    // a write-off outlasts the report that it answered
    const shown = new Set(isWhole ? unpaid : short.length > 0 ? short : unpaid.slice(0, 1))
    const meant = shown.isSubsetOf(written) ? shown : shown.difference(written)
    written = hasil === 'gugur' ? written.union(meant) : written.difference(meant)
  }
  return written
}

function isPaid(owed: number, reports: readonly PeriodReport[]): boolean {
  const since = reports.slice(reports.findLastIndex(({ of }) => of.keadaan !== 'dibayar') + 1)
  return sumBy(since, ({ jumlah }) => jumlah ?? 0) >= owed
}

/** Why one hand-out has not arrived. Silence is a finding only once it is overdue. */
function judgeHandOut(evidence: Evidence, part: HandOut): { state: LineState; found: Found } {
  const { owed, paid, reports, granted: sejak } = part
  const amounts = { ...evidence.amounts, owed, paid, outstanding: owed - paid }
  const { state, found } = judgeShortfall({
    ...evidence,
    place: { ...evidence.place, owed },
    amounts,
    reports,
  })
  if (found && found.jenis !== 'tanpa_kabar') return { state, found }
  const from = overdueOn(evidence.place, part)
  return {
    state,
    found: { jenis: 'tanpa_kabar', jumlah: owed - paid, sejak, from, due: dueAfter(from, ANSWER_DAYS) },
  }
}

export interface JudgedHandOuts {
  handOuts: HandOut[]
  state: LineState
  found?: Found | undefined
  changesOn: string | null
}

/** `judgeShortfall` for unplanned aid. One finding stands for all hand-outs that are short. `answers`: those to that finding. */
export function judgeHandOuts(
  evidence: Evidence,
  answers: readonly Resolution[],
): JudgedHandOuts | undefined {
  const { book, place, amounts } = evidence
  const handOuts = place.grants ? shareReports(evidence) : []
  if (handOuts.length === 0) return undefined
  if (amounts.outstanding === 0) return { ...judgeShortfall(evidence), handOuts, changesOn: null }
  const written = findWrittenOff(place, handOuts, answers)
  for (const part of written) part.cancelled = part.owed - part.paid
  const unpaid = handOuts
    .filter(({ owed, paid }) => paid < owed)
    .map((part) => ({ part, ...judgeHandOut(evidence, part) }))
  const open = unpaid.filter(({ part }) => !written.has(part))
  const waiting = open.filter(({ found }) => (found.from ?? '') > book.today)
  const short = open.filter((one) => !waiting.includes(one))
  const shown = (short.length > 0 ? short : unpaid.filter(({ part }) => written.has(part))).toSorted(
    (a, b) => Number(a.found.sejak) - Number(b.found.sejak),
  )
  for (const { part } of shown) part.isShort = true
  const main = shown.findLast(({ found }) => found.jenis !== 'tanpa_kabar') ?? shown.at(-1)
  const said = short.length > 0 && main?.state !== 'belum' ? main?.state : undefined
  const [ifPaid, ifUnpaid] =
    open.length > 0 ? (['sebagian', 'belum'] as const) : (['dibayar', 'gugur'] as const)
  return {
    handOuts,
    state: said ?? (amounts.paid > 0 ? ifPaid : ifUnpaid),
    found: main && {
      ...main.found,
      from: undefined,
      jumlah: sumBy(shown, ({ part }) => part.owed - part.paid),
      sejak: shown.at(-1)?.found.sejak ?? main.found.sejak,
      isWrittenOff: short.length === 0,
    },
    changesOn: waiting.flatMap(({ found }) => found.from ?? []).toSorted()[0] ?? null,
  }
}
