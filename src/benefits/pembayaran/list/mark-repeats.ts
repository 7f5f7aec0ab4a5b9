import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { openAmounts } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import { findSentOrders, originOf, type SentOrder } from '../../../core/kepesertaan/perintah/order-store.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf, monthOf } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import type { Held } from '../held-places.ts'
import type { ListedLine, Overrides } from '../payees/recipients.ts'
import { findPlacesOfLines, periodOfList } from '../perintah/find-sent.ts'
import { compareOrder, type DueLine, type Outgoing, type Repeat } from '../perintah/place-orders.ts'
import type { Download } from './download-store.ts'
import { sql } from 'kysely'
import { findCorrections, sumDeductions } from '../../../core/kepesertaan/hak/corrections.ts'

type Repeats = ReadonlyMap<DueLine, Repeat>

/** The cell by which a row pays nothing. */
export function priceNothing({ program, periode }: Outgoing): { jumlah: 0 } | { jumlah_tahap: 0 } {
  return listPeriod(program, monthOf(periode)).length === 1 ? { jumlah: 0 } : { jumlah_tahap: 0 }
}

/** What a list says in place of the usual amount: a copy has its order's, any other repeat 0. */
export function priceRepeats(act: Act, list: Outgoing, repeats: Repeats): Overrides {
  const isMonthly = listPeriod(list.program, monthOf(list.periode)).length === 1
  const overrides: Overrides = new Map()
  const copies: (SentOrder & { line: DueLine; nilai_enc: Buffer })[] = []
  for (const [line, { order, kind }] of repeats) {
    if (kind !== 'copy')
      overrides.set(line, {
        ...priceNothing(list),
        ...(kind === 'anotherPayer' && { cara_terima: 'penyalur_lain', isNews: true }),
      })
    else if (order.nilai_enc && !isMonthly) copies.push({ ...order, line, nilai_enc: order.nilai_enc })
  }
  const amounts = copies.length > 0 ? openAmounts(act, copies) : []
  for (const [at, { line }] of copies.entries())
    if (amounts[at] !== line.rupiah) overrides.set(line, { jumlah_tahap: amounts[at] ?? null })
  return overrides
}

/** A row that an outage has held back pays nothing, also to a reader who knows no such `cara_terima`. */
export function markDeferred(list: Outgoing, lines: readonly ListedLine[], overrides: Overrides): Overrides {
  const jumlah_tahap = listPeriod(list.program, monthOf(list.periode)).length === 1 ? null : 0
  for (const line of lines)
    if (list.deferred?.holders.has(line.id))
      overrides.set(line, { jumlah: 0, jumlah_tahap, cara_terima: 'tertunda', isNews: true })
  return overrides
}

/** The lines for which this receiver read another amount in the period before, or that a correction sets apart from it. If it takes only changes, it would go on paying that. */
export async function findRevived(
  act: Act,
  list: Outgoing,
  periode_lalu: string,
  lines: readonly ListedLine[],
): Promise<ListedLine[]> {
  const before = periodOfList({ ...list, periode: periode_lalu })
  if (before.periode === periodOfList(list).periode) return []
  const placeOf = await findPlacesOfLines(act, list, lines)
  const orders = new Map(
    (await findSentOrders(act, before, lines.map(placeOf))).map((one) => [one.tempat_id, one]),
  )
  const isOfBoth = sql`program = ${list.program} and periode in (${before.periode}, ${periodOfList(list).periode})
    and tempat_id = any (${lines.map(placeOf)}::uuid[])`
  const corrections = [...(await findCorrections(act, list.kode_kabkota, isOfBoth)).values()]
  const corrected = new Set(
    corrections.filter((own) => sumDeductions(act, own) !== 0).map((own) => own[0]?.tempat_id),
  )
  return lines.filter((line) => {
    if (corrected.has(placeOf(line))) return true
    const order = orders.get(placeOf(line))
    if (order?.dilaporkan) return true
    // a rate that changes within a period changes the amount only with the next
    if (order?.nilai_enc && worthOf(act, order) !== line.rupiah) return true
    return order !== undefined && compareOrder(list, line, order) !== 'copy'
  })
}

/**
 * The head pays by hand, so her list says where else a line has gone out. An order is no payment: the row stays, with its
 * amount apart. `held` has all downloads of the programme.
 */
export async function markForHead(
  act: Act,
  list: Outgoing & { held: Held },
  lines: readonly ListedLine[],
  repeats: Repeats,
): Promise<Overrides> {
  const { places, downloads } = list.held
  const isOfMonth = (periode: string): boolean => monthOf(periode) === monthOf(list.periode)
  // the same link gives the same file, until the list grows: then it is a second list
  const earlier = downloads.filter(
    ({ berkas_id, isi_daftar, periode, tempat }) =>
      isi_daftar === 'dilindungi' &&
      isOfMonth(periode) &&
      (berkas_id !== list.dispatch.berkas_id || places.some(({ id }) => !tempat.includes(id))),
  )
  const overrides = priceRepeats(act, list, repeats)
  for (const line of lines) {
    const { order, kind } = repeats.get(line) ?? {}
    const carrier = earlier.find(
      ({ tempat, tertunda, wilayah }) =>
        tempat.includes(line.id) && !tertunda?.includes(line.id) && line.kode_desa.startsWith(wilayah),
    )
    const isOut =
      order && order.dispatch.berkas_id !== list.dispatch.berkas_id && isOfMonth(order.dispatch.daftar)
    const sudah_keluar =
      order && (isOut || kind !== 'copy')
        ? formatOrder(order, list, downloads)
        : carrier && formatDownload(carrier)
    if (!sudah_keluar) continue
    const jumlah_tahap = overrides.get(line)?.jumlah_tahap === 0 ? 0 : null
    const amounts =
      isOut || carrier
        ? { jumlah: null, jumlah_sudah_keluar: line.jumlah, jumlah_tahap }
        : overrides.get(line)
    overrides.set(line, { ...amounts, sudah_keluar })
  }
  return overrides
}

function formatOrder(order: SentOrder, list: Outgoing, downloads: readonly Download[]): string {
  const { berkas_id, waktu } = order.dispatch
  const hari = formatTanggal(dateOf(waktu))
  if (originOf(order) !== list.kode_kabkota) return say('sudah_keluar.daerah_lain', { hari })
  const download = downloads.find((one) => one.berkas_id === berkas_id)
  return download ? formatDownload(download) : say('sudah_keluar.terputus', { hari })
}

function formatDownload({ isi_daftar, isWhole, isExact, nama, waktu }: Download): string {
  const said = { nama, hari: formatTanggal(dateOf(waktu)) }
  const whose = isi_daftar === 'dilindungi' ? 'dilindungi' : 'bank'
  return say(`sudah_keluar.${whose}${isWhole && isExact ? '' : '.mungkin'}`, said)
}
