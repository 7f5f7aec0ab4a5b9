import { findLembaga } from '../../../src/fieldwork/pendamping/pendamping-store.ts'
import { createPendampingForTest } from '../citizen/pendamping.ts'
import { DESA } from '../regency.ts'
import type { Prepare } from './occasion.ts'

/** An organisation of this month with one companion, and a day on which either may end. */
const accredited: Prepare = async ({ regency, periode, hari }) => {
  const { pendamping_id, lembaga } = await createPendampingForTest(
    regency,
    'Bu Ningsih',
    `Yayasan ${periode}`,
  )
  const [found] = await findLembaga(regency.setara.db, lembaga)
  return { lembaga_id: found?.lembaga_id, pendamping_id, tanggal_kode_etik: hari, sampai: `${periode}-20` }
}

/** What the acts about organisations and their companions need (office-inputs.ts). */
export const LEMBAGA_INPUTS: Readonly<Record<string, Prepare>> = {
  accreditLembaga: ({ periode }) => ({
    nama_lembaga: `Yayasan ${periode}`,
    kecamatan_lembaga: [DESA.slice(0, 6)],
  }),
  changeLembaga: accredited,
  suspendLembaga: accredited,
  restoreLembaga: accredited,
  endLembaga: accredited,
  invitePendamping: accredited,
  renewPendamping: accredited,
  suspendPendamping: accredited,
  restorePendamping: accredited,
  endPendamping: accredited,
  appointCoordinator: accredited,
  relieveCoordinator: accredited,
}
