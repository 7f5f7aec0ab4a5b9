import type { Act } from '../../../platform/audit/act.ts'
import { findHeld } from '../held-places.ts'
import type { ListedLine, Overrides, Split } from '../payees/recipients.ts'
import { findAbsent, findMovers } from '../perintah/find-sent.ts'
import { placeOrders } from '../perintah/place-orders.ts'
import { findPayingReceiver } from '../perintah/paying-receiver.ts'
import { requireNoneOwedSince } from '../withhold.ts'
import { noteOrdered, requireNotWithdrawn } from './download-store.ts'
import { findRevived, markDeferred, markForHead, priceNothing, priceRepeats } from './mark-repeats.ts'
import type { Part } from './split-list.ts'
import { findCountedSplits } from '../recorded/counted-splits.ts'
import { findVoidHolders, findWrittenOffLines } from './void-lines.ts'
import { markDecidedLines, priceDecidedLines } from './decided-lines.ts'
import { dateReportedLines, markReportedLines } from './reported-lines.ts'

/** Orders a batch of lines before any of them leaves, and returns what differs for those that were ordered before. */
type HandOver = (act: Act, lines: readonly ListedLine[]) => Promise<Overrides>

/** Both this and its result run as the system, at read committed. */
export async function beginHandOver(opening: Act, part: Part, { withheld }: Split): Promise<HandOver> {
  await noteOrdered(opening, part)
  const payer = await findPayingReceiver(opening, part)
  const dispatch = {
    berkas_id: part.berkas_id,
    daftar: part.periode,
    penyalur_id: payer?.mitra_id ?? null,
    dilindungi: part.isi_daftar === 'dilindungi',
    waktu: opening.now,
  }
  const absent = await findAbsent(opening, part.kode_kabkota)
  const list = { ...part, dispatch, absent, movers: await findMovers(opening, part) }
  const held = dispatch.dilindungi ? await findHeld(opening, part, '') : null
  const counted = part.isRecorded ? await findCountedSplits(opening, part) : null
  const voided = await findVoidHolders(opening, part)
  return async (act, listed) => {
    const { decided, changed } = await priceDecidedLines(act, list, part.periode_lalu, listed)
    const writtenOff = await findWrittenOffLines(act, part, listed)
    // without an order, the period can still go out if its correction or write-off is taken back
    const unowed = listed.filter(
      (line) => writtenOff.has(line) || (voided.has(line.id) && line.rupiah !== 0 && !decided.has(line)),
    )
    const lines = listed.filter((line) => !unowed.includes(line))
    await requireNoneOwedSince(act, part, withheld)
    await requireNotWithdrawn(act, part)
    const emptied = lines.filter((line) => counted?.has(line.keluarga_id) && !decided.has(line))
    for (const line of emptied) line.rupiah = 0
    await dateReportedLines(act, list, lines)
    const repeats = await placeOrders(act, list, lines)
    const overrides = held
      ? await markForHead(act, { ...list, held }, lines, repeats)
      : priceRepeats(act, list, repeats)
    for (const line of emptied) overrides.set(line, { ...overrides.get(line), jumlah_tahap: 0 })
    markDecidedLines(act, list, decided, repeats, overrides)
    await markReportedLines(act, list, lines, repeats, overrides)
    if (part.isi_daftar === 'perubahan' && part.periode_lalu !== null) {
      const revived = await findRevived(act, list, part.periode_lalu, lines)
      const owedAgain = await findWrittenOffLines(act, { ...part, periode: part.periode_lalu }, lines)
      for (const line of [...changed, ...revived, ...owedAgain])
        overrides.set(line, { ...overrides.get(line), isNews: true })
    }
    for (const line of unowed) overrides.set(line, { ...priceNothing(list), isNews: true })
    return markDeferred(list, lines, overrides)
  }
}
