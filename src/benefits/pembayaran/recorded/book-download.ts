import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { findRounds } from '../../../core/kepesertaan/hak/rounds.ts'
import { holdLists } from '../../../core/kepesertaan/lock-lists.ts'
import { previousPeriode } from '../../../core/periode/wib.ts'
import type { ListAsk, Written } from '../payees/recipients.ts'
import { type Sent, findSent, findReceiver, recordSent } from './sent-rounds.ts'
import { bookMonth } from './book-month.ts'
import { oweLate } from './owe-late.ts'
import { passAid } from './pass-aid.ts'
import { findStale } from './stale-copies.ts'
import { createDeferred } from '../outage/deferred.ts'

type Taken = ListAsk & { berkas_id: string }

/** Books a recorded list that is about to be read, and returns it with its rounds. As the system, at read committed. */
export function bookDownload(act: Act, taken: Taken, regency: Written): Promise<Written> {
  const { kode_kabkota, deferred = createDeferred() } = regency
  const { berkas_id, program, periode } = taken
  const list = { kode_kabkota, program, periode }
  return withPlan(act, 'bulk', async () => {
    await holdLists(act, kode_kabkota)
    await passAid(act, kode_kabkota)
    const sent = await findSent(act, list)
    const receiver = await findReceiver(act, { berkas_id, kode_kabkota })
    const own = sent.filter(
      (one) =>
        one.receiver === receiver &&
        (one.isi_daftar === 'dilindungi') === (taken.isi_daftar === 'dilindungi'),
    )
    const urutan_lalu = await openMonthBefore(act, { ...taken, kode_kabkota }, own)
    const round = await bookMonth(act, { ...list, deferred })
    await oweLate(act, round, sent, deferred)
    await recordSent(act, { berkas_id, kode_kabkota }, [urutan_lalu, round.urutan])
    const booked = { ...regency, deferred, urutan: round.urutan, urutan_lalu }
    if (taken.isi_daftar !== 'perubahan') return booked
    return { ...booked, stale: await findStale(act, round, urutan_lalu, own) }
  })
}

/** The round against which changes are told: the one that this receiver has of the month before, or else that month's last. */
async function openMonthBefore(
  act: Act,
  taken: Taken & Pick<Written, 'kode_kabkota'>,
  own: readonly Sent[],
): Promise<number> {
  const { kode_kabkota, program } = taken
  const before = { kode_kabkota, program, periode: previousPeriode(taken.periode) }
  const wilayah = taken.wilayah.startsWith(kode_kabkota) ? taken.wilayah : kode_kabkota
  const known = [...(await findRounds(act, before)), ...own.filter((one) => wilayah.startsWith(one.wilayah))]
  return (known.findLast(({ periode }) => periode === before.periode) ?? (await bookMonth(act, before)))
    .urutan
}
