import type { Act } from '../../../platform/audit/act.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import { recordDownload } from './download-store.ts'
import { findHeld } from '../held-places.ts'
import type { ListAsk, Split, Written } from '../payees/recipients.ts'
import { findKuasaOrAsked } from '../../../core/kepesertaan/payee/asked-delivery.ts'
import { findRearranged } from '../handover.ts'
import { findPayeesWithNewNik } from '../payees/find-new-nik.ts'
import { findResumed, withhold, findDoubts } from '../withhold.ts'
import { deferMovers, listDeferred } from '../outage/deferred.ts'

/** One regency's part of a list that somebody took. */
export type Part = Written & ListAsk & { berkas_id: string }

/** How a list that is about to be read is divided between the bank and the head. The system asks: it sees who is protected. */
export async function findSplit(act: Act, part: Part): Promise<Split> {
  const isHeads = part.isi_daftar === 'dilindungi'
  const found = await findHeld(act, part, monthOf(part.periode_lalu ?? part.periode))
  const before = found.downloads.filter(({ periode }) => monthOf(periode) < monthOf(part.periode))
  const kuasa = await findKuasaOrAsked(act, part)
  await deferMovers(act, part)
  const doubts = await findDoubts(act, part)
  for (const [id, guardian] of doubts.guardians) if (guardian) kuasa.set(id, guardian)
  // also those on record whose month another list has, or the head would be asked for this list again and again
  const onRecord = isHeads && part.isRecorded ? (await findHeld(act, { ...part, urutan: null })).places : []
  const held = [...new Set([...found.places, ...onRecord].map(({ id }) => id))]
  // not on a correction, whose new rows are paid on top of its month's list
  const same = found.downloads.filter(({ periode }) => periode === part.periode)
  const waited = [...before, ...same].flatMap(({ tertunda }) => tertunda ?? [])
  return {
    held,
    returned: new Set(
      isHeads
        ? []
        : [...before.flatMap(({ tempat }) => tempat), ...waited, ...(await findResumed(act, part))],
    ),
    withheld: await withhold(act, part, doubts),
    kuasa,
    rearranged: new Set([
      ...(await findRearranged(act, part, kuasa)),
      ...(await findPayeesWithNewNik(act, part)),
    ]),
  }
}

/** Remembers how a list was divided, once its rows have gone out. */
export async function recordSplit(act: Act, part: Part, { held }: Split): Promise<void> {
  const known = new Set(held)
  const { places } = await findHeld(act, part)
  const { berkas_id, kode_kabkota } = part
  await recordDownload(act, {
    berkas_id,
    kode_kabkota,
    dilindungi: held,
    tertunda: listDeferred(part.deferred),
    urutan: part.urutan ?? null,
    pasti: places.every(({ id }) => known.has(id)),
  })
}
