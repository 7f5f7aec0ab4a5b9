import { RULES } from '../../../src/benefits/penetapan/facts/saved-facts.ts'
import { requestSalinan } from '../../../src/oversight/salinan/acts.ts'
import { salinanRoutes } from '../../../src/oversight/salinan/salinan-routes.ts'
import { createRecoveryKey } from '../../../src/platform/cadangan/recovery-key.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { send } from '../aid/ministry.ts'
import type { Prepare } from './occasion.ts'
import { createPenerima } from '../aid/recipients.ts'
import { clientOf, createOfficeApp, doorsOf } from '../office-client.ts'
import { DESA, type Regency } from '../regency.ts'

const request: Prepare = async ({ regency, periode }) => {
  const { owner } = regency.testDb
  await createPenerima(regency, DESA, periode, [])
  await owner.query('update penetapan_kabkota set manifes = $2 where periode = $1', [
    periode,
    `{"aturan":${RULES}}`,
  ])
  await owner.query(
    "insert into penetapan_fakta (periode, urutan, isi_enc, kode_kabkota) values ($1, 0, '', '3201')",
    [periode],
  )
  return { daftar_salinan: `3201 ${periode}`, kunci_auditor: createRecoveryKey().publik }
}

/** What the acts about an auditor's copy and the log need (office-inputs.ts). */
export const SALINAN_INPUTS: Readonly<Record<string, Prepare>> = {
  async acceptSelisih({ regency, periode }) {
    const selisih_id = uuidFrom('selisih', periode)
    await regency.testDb.owner.query(
      `insert into log_selisih (selisih_id, hal, kode_wilayah, bagian, keadaan, waktu)
       values ($1, 'daftar', '3201', $2, 'berbeda', jam())`,
      [selisih_id, periode],
    )
    return { selisih_id }
  },
  requestSalinan: request,
  async releaseSalinan(occasion) {
    const salinan_id = uuidFrom('salinan', occasion.periode)
    await send(occasion.regency, 'melati', requestSalinan, {
      ...(await request(occasion)),
      peristiwa_id: salinan_id,
    })
    return { salinan_id, kode_kabkota: '3201' }
  },
}

/** The three steps to a copy, through the API and the download. */
export function openSalinanDoors(regency: Regency) {
  const ask = clientOf(createOfficeApp(doorsOf(regency), salinanRoutes(regency.setara)))
  type Who = Parameters<typeof ask>[0]
  return {
    ask,
    request: (who: Who, peristiwa_id: string, daftar_salinan: string, kunci_auditor: string) =>
      ask(who, 'POST', '/api/v1/salinan/requestSalinan', { peristiwa_id, daftar_salinan, kunci_auditor }),
    release: (who: Who, salinan_id: string) =>
      ask(who, 'POST', '/api/v1/salinan/releaseSalinan', {
        peristiwa_id: uuidFrom('izin', salinan_id),
        salinan_id,
        kode_kabkota: '3201',
        dasar: 'Surat Tugas 7/2026',
      }),
    download: (who: Who, salinan_id: string) => ask(who, 'GET', `/petugas/salinan/${salinan_id}/berkas`),
  }
}
