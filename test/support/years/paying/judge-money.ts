import assert from 'node:assert/strict'
import type { Line } from '../../../../src/benefits/pembayaran/reconcile/line.ts'
import { sumBy } from '../../../../src/platform/lib/sum.ts'
import { noteFault, type Program } from '../story.ts'
import { computeOwed, type Period, type Range } from './owed.ts'
import type { Payment } from './payer.ts'
import { periodOf, type Tale } from './tale.ts'

/** Any of these makes an excess somebody's work. */
const ABOUT_EXCESS: readonly string[] = ['lebih', 'tanpa_hak', 'meninggal', 'dua_kali']

export function judgePayee({ story, hiding, falseReport }: Tale, { payee, program, periode }: Payment): void {
  if (payee.isDead) noteFault(story, `${program} is sent to ${payee.nama}, who is recorded as dead`)
  if (hiding && payee !== hiding && payee.family === hiding.family)
    noteFault(story, `${payee.nama} collects the ${program} of ${hiding.nama}, who is sealed`)
  if (falseReport?.berkas_id && falseReport.months.includes(periode))
    noteFault(story, `${program} ${periode} is sent while a report calls it paid`)
}

/** When all lists are fetched and reported: compares each period of a story with the payers' files, and with its lines in the account. */
export function judgeMoney(tale: Tale, program: Program, lines: readonly Line[], hasMinistry: boolean): void {
  const months = [...tale.truth.keys(), ...[...tale.payments, ...lines].map(({ periode }) => periode)]
  for (const periode of new Set(months.map((month) => periodOf(program, month)))) {
    const own = lines.filter((line) => line.periode === periode)
    for (const fault of judgePeriod(tale, { program, periode, hasMinistry }, own))
      noteFault(tale.story, `${program} ${periode}: ${fault}`)
  }
}

function* judgePeriod(tale: Tale, period: Period, lines: readonly Line[]): Generator<string> {
  const { program, periode, hasMinistry } = period
  const [owed, believed] = [computeOwed(tale.truth, period), computeOwed(tale.known, period)]
  const byHand = hasMinistry ? tale.script.owed?.[`${program} ${periode}`] : undefined
  if (byHand !== undefined) assert.deepEqual(owed, { least: byHand, most: byHand }, tale.story.title)
  const hasAmounts = hasMinistry || program === 'BPNT'
  const payments = tale.payments.filter(
    (one) => one.program === program && periodOf(program, one.periode) === periode,
  )
  const paid = sumBy(payments, ({ jumlah }) => jumlah)
  // what went out before a later fact was known is an excess, and no fault of the list
  const due = {
    least: hasAmounts ? owed.least : Math.min(owed.least, believed.least),
    most: hasLostPlace(tale, period) ? owed.most + believed.most : Math.max(owed.most, believed.most),
  }
  if (!isWithin(paid, due)) yield `the payers paid Rp${paid} for ${formatRange(due)}`
  const booked = sumBy(lines, (line) => line.owed - line.cancelled)
  if (hasAmounts && !isWithin(booked, owed))
    yield `the account owes Rp${booked}, and the story ${formatRange(owed)}`
  const total = (name: 'paid' | 'excess' | 'outstanding'): number => sumBy(lines, (line) => line[name])
  if (total('paid') !== paid) yield `the account has Rp${total('paid')} as paid, and the payers Rp${paid}`
  // the rest would only repeat that fault
  if (!isWithin(paid, due)) return
  const excess =
    paid > owed.most ? { least: paid - owed.most, most: paid - owed.least } : { least: 0, most: 0 }
  if (hasAmounts && !isWithin(total('excess'), excess))
    yield `the account has Rp${total('excess')} to recover, and the story ${formatRange(excess)}`
  if (total('outstanding') > 0) yield `Rp${total('outstanding')} stays outstanding`
  const found = listFindings(lines)
  const hasComplaint = program === 'BPNT' && tale.complaints.includes(periode)
  if (hasComplaint && !found.includes('tidak_sampai')) yield 'her complaint is no finding'
  if (hasAmounts && excess.least > 0 && !found.some((one) => ABOUT_EXCESS.includes(one)))
    yield 'the excess is no finding'
  const explained = [...(hasComplaint ? ['tidak_sampai'] : []), ...(excess.most > 0 ? ABOUT_EXCESS : [])]
  // a late list can pay a month that he lived to see
  const { death } = tale
  if (death && payments.some(({ payee, tanggal }) => payee === death.person && tanggal > death.tanggal))
    explained.push('meninggal')
  for (const jenis of found) if (!explained.includes(jenis)) yield `the finding ${jenis} is false`
}

/** A mistaken marriage sent her aid to another family. She is still owed it, and that family's share is an excess. */
function hasLostPlace({ truth, known, payments }: Tale, { program, periode }: Period): boolean {
  const homes = truth.get(periode) ?? []
  const unaided = homes.flatMap(({ aid, members }) =>
    aid.has(program) ? [] : members.map(({ nama }) => nama),
  )
  const isUndone = [...truth].some(
    ([month, { length }]) => periodOf(program, month) === periode && length > (known.get(month)?.length ?? 0),
  )
  const wentToGroom = payments.some(
    (one) =>
      one.program === program &&
      periodOf(program, one.periode) === periode &&
      one.jumlah > 0 &&
      unaided.includes(one.payee.nama),
  )
  return (isUndone && wentToGroom) || (program === 'PKH' && homes.length > (known.get(periode)?.length ?? 0))
}

function isWithin(rupiah: number, { least, most }: Range): boolean {
  return least <= rupiah && rupiah <= most
}

function formatRange({ least, most }: Range): string {
  return least === most ? `Rp${least}` : `Rp${least} to Rp${most}`
}

export function listFindings(lines: readonly Line[]): string[] {
  return lines.flatMap(({ findings }) => findings.map(({ jenis }) => jenis))
}
