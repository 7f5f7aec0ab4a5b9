import { dateOf } from '../../../core/periode/wib.ts'
import type { Place } from '../reconcile/find-places.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import type { Book } from '../reconcile/book.ts'
import { type Evidence, judgeLastReport } from '../reconcile/find-findings.ts'
import type { Finding, Line, Resolution } from '../reconcile/line.ts'
import { findFirstSheet, findUnsent, isOutstanding } from '../reconcile/match-orders.ts'
import { settlePlace } from '../reconcile/settle-place.ts'
import { meansUncollected, meansUndelivered } from '../meaning/meaning.ts'
import { findDecidedWriteOffs, findDiedOut, type UnpaidPlace, type WriteOffCause } from './find-write-offs.ts'

type Reported = Pick<Evidence, 'place' | 'reports'>
type Settled = Reported & Pick<Evidence, 'amounts'> & UnpaidPlace

/** Sets `writeOff` on the places that have no claims: a local programme's, and recorded aid that no list here has. */
export async function writeOffPlaces(act: Act, book: Book, all: readonly Reported[]): Promise<void> {
  const { scheme } = book
  const places = all.filter(({ place }) => !place.balance && place.owed !== 0).map(describePlace)
  if (places.length === 0) return
  const decided = scheme.anggaran
    ? new Map<Settled, WriteOffCause>()
    : await findDecidedWriteOffs(act, scheme, places)
  for (const [one, cause] of decided) applyWriteOff(book, one, cause)
  const unpaid = places.filter(
    ({ place, amounts, reports, payees }) =>
      !place.writeOff &&
      !place.unordered?.held &&
      isOutstanding(place, amounts) &&
      reports.every(({ of }) => !of.isHeld) &&
      payees.every((id) => book.doubted.has(id)),
  )
  if (unpaid.length === 0) return
  const diedOut = await findDiedOut(act, { ...scheme, isLocal: scheme.anggaran !== null }, unpaid)
  // until a file or sheet is out without her, a tick needs no order, and a decree may give her round to another
  const skipped = [...diedOut.keys()].flatMap(({ place }) => (findFirstSheet(book, place) ? place : []))
  const unsent = await findUnsent(act, book, scheme.anggaran ? skipped : [])
  for (const [one, cause] of diedOut) {
    const last = one.reports.at(-1)?.of
    const isUnpaid = last
      ? meansUncollected(last) || meansUndelivered(last)
      : unsent.has(one.place) || isCashAfterDeath(book, one.place, cause)
    if (isUnpaid) applyWriteOff(book, one, cause)
  }
}

/** Her name is on a sheet of a round that was opened after her death, so nobody has to tick that she did not come. */
function isCashAfterDeath(book: Book, place: Place, { diedOn }: WriteOffCause): boolean {
  const isCash = book.scheme.anggaran?.lewat === 'tunai'
  return isCash && !!findFirstSheet(book, place) && !!diedOn && diedOn < dateOf(place.period.opened)
}

function describePlace({ place, reports }: Reported): Settled {
  const { period, holder_id, individu_id, keluarga_id } = place
  return {
    place,
    reports,
    amounts: settlePlace(place, reports),
    periode: period.periode,
    keys: [holder_id],
    payees: individu_id ? [individu_id] : [],
    families: [keluarga_id ?? holder_id],
  }
}

function applyWriteOff({ scheme }: Book, { place, reports, amounts }: Settled, cause: WriteOffCause): void {
  const later = reports.filter(({ of }) => cause.answer && of.keadaan === 'dibayar' && of.waktu > cause.waktu)
  const paidSince = Math.min(
    amounts.paid - amounts.excess,
    sumBy(later, ({ jumlah }) => jumlah ?? 0),
  )
  if (!isOutstanding(place, amounts) && paidSince === 0) return
  const last = reports.at(-1)?.of
  // cash that nobody fetched has never left the office
  const isWithPayer = scheme.anggaran
    ? scheme.anggaran.lewat === 'bank' && meansUncollected(last)
    : !meansUndelivered(last)
  const jumlah = amounts.outstanding + paidSince
  place.writeOff = { ...cause, jumlah, paidSince, isUnreturned: isWithPayer && paidSince === 0 }
}

/** What was written off stays in the account, as an answered finding. */
export function listWrittenOff(evidence: Evidence): Finding[] {
  const { book, place } = evidence
  const { writeOff, period } = place
  if (!writeOff) return []
  const { answer, waktu } = writeOff
  const jumlah = writeOff.jumlah || null
  const found = judgeLastReport(evidence, jumlah)?.found
  const jenis = found?.jenis ?? (answer ? 'tanpa_kabar' : 'ditahan')
  const span = { periode: period.periode, jumlah_bulan: period.months.length }
  const temuan_id =
    answer?.temuan_id ?? book.sign('gugur', book.scheme.program, period.periode, place.holder_id)
  const stored = answer && book.resolutions.get(temuan_id)?.findLast(({ hasil }) => hasil === 'gugur')
  const putusan: Resolution = stored ?? {
    ...span,
    temuan_id,
    jenis,
    hasil: 'gugur',
    keterangan: say('buku.gugur_meninggal'),
    meliputi: null,
    lengkap: null,
    petugas_pertama: null,
    petugas_id: null,
    sampai: waktu,
    waktu,
  }
  return [
    { temuan_id, jenis, jumlah, sejak: found?.sejak ?? waktu, span, owner: 'susulan', due: null, putusan },
  ]
}

/** A local line as if its family had not died out: a late tick or a decree may still settle it. */
export function withoutWriteOff(line: Line): Line {
  if (!line.writeOff) return line
  const { jumlah } = line.writeOff
  return { ...line, outstanding: line.outstanding + jumlah, cancelled: line.cancelled - jumlah }
}
