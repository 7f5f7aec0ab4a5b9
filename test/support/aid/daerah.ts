import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { runDaerah } from '../../../src/benefits/penetapan/daerah/daerah-jobs.ts'
import { decideDaerah } from '../../../src/benefits/penetapan/daerah/decide-daerah.ts'
import { proposeDaerah } from '../../../src/benefits/penetapan/daerah/propose-daerah.ts'
import { send } from './ministry.ts'
import type { Prepare } from '../acts/occasion.ts'
import { actor, type Regency } from '../regency.ts'

/** Runs the job that counts and writes Bogor's own lists. */
export function writeOwnLists(regency: Regency): Promise<void> {
  return runDaerah(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
}

interface List {
  kode_program: string
  periode: string
  sebab_perbaikan?: string
}

/** The head proposes a list. Returns its id. */
export async function proposeList(regency: Regency, list: List): Promise<string> {
  const peristiwa_id = uuidFrom('daerah', JSON.stringify(list))
  await send(regency, 'hendra', proposeDaerah, { ...list, peristiwa_id })
  return peristiwa_id
}

/** The head proposes a list, the regent signs in and decides it, and it is written. Returns its id. */
export async function playList(regency: Regency, list: List): Promise<string> {
  const usul_daerah_id = await proposeList(regency, list)
  await send(regency, 'surya', decideDaerah, { usul_daerah_id, dasar: `SK Bupati ${list.periode}` })
  await writeOwnLists(regency)
  return usul_daerah_id
}

/** For each register, because files that share a process would use up each other's months. */
const months = new WeakMap<Regency, number>()

/** The one such programme that comes with Setara ends in 2026: each call takes the next month of that year. */
async function nextList(regency: Regency): Promise<List> {
  await writeOwnLists(regency)
  const month = (months.get(regency) ?? 0) + 1
  months.set(regency, month)
  const periode = `2026-${String(month).padStart(2, '0')}`
  await regency.testDb.setJam(`${periode}-10T09:00:00+07:00`)
  return { kode_program: 'BLT_DESA', periode }
}

const proposed: Prepare = async ({ regency }) => {
  const list = await nextList(regency)
  return { usul_daerah_id: await proposeList(regency, list), tanggal_dokumen: `${list.periode}-09` }
}
const changed: Prepare = async ({ regency, periode }) => {
  await regency.testDb.setJam('2026-11-10T09:00:00+07:00')
  return { kode_program: 'BLT_DESA', periode: '2026-12', angka_baru: `jumlah: ${periode.replace('-', '')}` }
}

/** What the acts about a regency's own programmes need (office-inputs.ts). */
export const DAERAH_INPUTS: Readonly<Record<string, Prepare>> = {
  proposeDaerah: async ({ regency }) => ({ ...(await nextList(regency)) }),
  previewDaerah: proposed,
  async decideDaerah(occasion) {
    return { usul_daerah_id: (await proposed(occasion))['usul_daerah_id'] }
  },
  recordDaerah: proposed,
  repeatDaerah: async ({ regency }) => ({ usul_daerah_id: await playList(regency, await nextList(regency)) }),
  publishDaerah: changed,
  recordAngkaDaerah: changed,
}
