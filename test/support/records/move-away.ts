import { runPindah } from '../../../src/benefits/pbi/move-insured.ts'
import { arrivedIdOf } from '../../../src/core/penduduk/leavers.ts'
import { dateOf } from '../../../src/core/periode/wib.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { answerPindah, sendPindah } from '../../../src/records/individu/pindah/move-regency.ts'
import { sendOffice } from '../cases.ts'
import { act, actor, appointElsewhere, type Regency } from '../regency.ts'

/** The family moves today. Returns this person's new record. */
export async function moveToCilacap(regency: Regency, individu_id: string): Promise<string> {
  const pindah_id = uuidFrom('pindah', individu_id)
  const bukti = 'Surat pindah.'
  await sendOffice(regency, 'budi', sendPindah, {
    peristiwa_id: pindah_id,
    individu_id,
    kode_kabkota_tujuan: '3301',
    sekeluarga: true,
    mulai: await act(regency, 'sistem', async ({ now }) => dateOf(now)),
    bukti,
  })
  const welcome = {
    peristiwa_id: uuidFrom(pindah_id),
    pindah_id,
    setuju: true,
    kode_desa: '3301012001',
    bukti,
  }
  await sendOffice(regency, await appointElsewhere(regency, 'tarno', '3301'), answerPindah, welcome)
  await runPindah(regency.setara, actor('sistem'))
  return arrivedIdOf(pindah_id, individu_id)
}
