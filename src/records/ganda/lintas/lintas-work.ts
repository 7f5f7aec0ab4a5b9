import type { Act } from '../../../platform/audit/act.ts'
import { hasOutage } from '../../../platform/db/outage.ts'
import { endOfDate } from '../../../core/periode/wib.ts'
import { defineWork, type Work } from '../../../core/work/work.ts'
import { type ListedLintas, PERAN_LINTAS, readTugasLintas } from './lintas-tasks.ts'

/** The ministry has the same pairs in its own work. */
export const LINTAS_WORK: readonly Work[] = [
  defineWork('lintas', {
    cost: { kind: 'identitas', class: 'task', unit: 'family', minutes: 5 },
    owners: PERAN_LINTAS,
    whenLate: [],
    href: '/petugas/lintas',
    async waiting(act) {
      const due = (await findWaiting(act)).filter(({ isDue }) => isDue)
      return due.map(({ batas, individu_id, pasangan_id }) => ({
        due: endOfDate(batas),
        individu_id,
        href: `/petugas/lintas/${pasangan_id}`,
      }))
    },
  }),
  defineWork('lintas_luang', {
    cost: { kind: 'identitas', class: 'opportunity', unit: 'village', minutes: 5 },
    owners: PERAN_LINTAS,
    whenLate: [],
    href: '/petugas/lintas',
    undated: 'No aid and no proposal of this regency depends on these records.',
    async waiting(act) {
      const spare = (await findWaiting(act)).filter(({ isDue }) => !isDue)
      return [...Map.groupBy(spare, (one) => one.kode_desa)].map(([kode_desa, own]) => ({
        due: null,
        jumlah: own.length,
        kode_desa,
        href: `/petugas/lintas?luang=${kode_desa}`,
      }))
    },
  }),
]

/** Both sources share one reading. */
const known = new WeakMap<Act, readonly ListedLintas[]>()

async function findWaiting(act: Act): Promise<ListedLintas[]> {
  // Each task needs the other regency's worker too, and the home page must open without it.
  if (hasOutage(act.tx)) return []
  const all = known.get(act) ?? (await readTugasLintas(act))
  known.set(act, all)
  return all.filter(({ menunggu }) => menunggu)
}
