import type { Act } from '../../platform/audit/act.ts'
import { hasReachedBpjs, isAwaitingList } from '../pbi/details.ts'
import { BATCH_KINDS } from './batch/batch-kinds.ts'
import { findWithheld } from './izin-store.ts'
import { findDeliveries } from './hand-over-state.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'

/** What the person reads about the way of their case to a party that is not on this installation. */
interface Shown {
  /** The status of the case, or one of `kasus.penyerahan` in the catalogues. */
  status: string
  /** False while the next step is not this office's to promise. */
  hasDue: boolean
  /** Steps of the system that say "sent" although nothing left. */
  untrue: readonly string[]
}

/** Statuses whose own words say, or take for granted, that the ministry has the case. */
const ON_ITS_WAY: readonly string[] = ['disahkan', 'dikirim', 'padan', 'qa', 'lolos']

/** Nobody reads that the ministry or BPJS has their case before two officers have recorded it. `steps` are the case's own, in order. */
export async function findShown(
  act: Act,
  perkara: Pick<PerkaraRow, 'perkara_id' | 'jenis' | 'status' | 'kode_kabkota' | 'tenggat'> & {
    rinci?: unknown
  },
  steps: readonly { tindakan: string }[],
): Promise<Shown> {
  const { jenis, status, kode_kabkota, tenggat } = perkara
  const took = (...names: readonly string[]) => steps.some(({ tindakan }) => names.includes(tindakan))
  const isUntrue = (pihak: 'kementerian' | 'bpjs') => act.luar.includes(pihak) && tenggat !== null
  const untrue = [
    ...(isUntrue('kementerian') || took('holdBatch', 'recordPenyerahan') ? ['sendBatch'] : []),
    ...(isUntrue('bpjs') || took('deliverBpjs') ? ['sendBpjs'] : []),
  ]
  const shown = (said: string, hasDue: boolean) => ({ status: said, hasDue, untrue })
  if (isAwaitingList(perkara)) return shown('daftar_bpjs', false)
  if (jenis === 'pbi' && ['ditetapkan', 'didaftarkan_bpjs'].includes(status) && act.luar.includes('bpjs'))
    return shown((await hasReachedBpjs(act, perkara)) ? status : 'belum_ke_bpjs', true)
  const onItsWay = (await findOnTheirWay(act, kode_kabkota, [perkara])).get(perkara.perkara_id)
  return { status, hasDue: true, ...onItsWay, untrue }
}

/** What is shown for those of these cases that go to an absent ministry next, or have gone there. */
export async function findOnTheirWay(
  act: Act,
  kode_kabkota: string,
  cases: readonly Pick<PerkaraRow, 'perkara_id' | 'jenis' | 'status'>[],
): Promise<ReadonlyMap<string, Omit<Shown, 'untrue'>>> {
  if (!act.luar.includes('kementerian')) return new Map()
  const batches = Object.values(BATCH_KINDS)
  const leaving = cases.filter(({ jenis, status }) => {
    const batch = batches.find((one) => one.jenis === jenis)
    return batch && (ON_ITS_WAY.includes(status) || status === batch.siap)
  })
  const endorsed = leaving.filter(({ status }) => ON_ITS_WAY.includes(status))
  const deliveries = await findDeliveries(act, kode_kabkota, endorsed)
  const here = leaving.filter(({ perkara_id }) => deliveries.get(perkara_id) !== 'diserahkan')
  const withheld = await findWithheld(act, kode_kabkota, here)
  return new Map(
    leaving.map(({ perkara_id, status }): [string, Omit<Shown, 'untrue'>] => {
      const [delivery, held] = [deliveries.get(perkara_id), withheld.get(perkara_id)]
      if (delivery === 'diserahkan')
        return [perkara_id, { status: status === 'disahkan' ? delivery : status, hasDue: false }]
      return [perkara_id, { status: held ?? delivery ?? status, hasDue: !held }]
    }),
  )
}
