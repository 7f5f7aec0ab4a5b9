import type { Act } from '../../platform/audit/act.ts'
import { hasReachedBpjs, isAwaitingList } from '../pbi/details.ts'
import { BATCH_KINDS } from './batch/batch-kinds.ts'
import { findWithheld } from './izin-store.ts'
import { findDelivery } from './hand-over-state.ts'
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
  const batch = Object.values(BATCH_KINDS).find((one) => one.jenis === jenis)
  if (!batch || !act.luar.includes('kementerian')) return shown(status, true)
  const isEndorsed = ON_ITS_WAY.includes(status)
  if (!isEndorsed && status !== batch.siap) return shown(status, true)
  const delivery = isEndorsed ? await findDelivery(act, perkara) : null
  if (delivery === 'diserahkan') return shown(status === 'disahkan' ? delivery : status, false)
  const withheld = (await findWithheld(act, kode_kabkota, [perkara])).get(perkara.perkara_id)
  return withheld ? shown(withheld, false) : shown(delivery ?? status, true)
}
