import type { KodeAlasanSanggahan } from '../../../src/oversight/sanggahan/alasan.ts'
import { submitSanggahan } from '../../../src/oversight/sanggahan/submit-sanggahan.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { holderOf } from '../cases.ts'
import { act, createCitizen, DESA, type Regency, type Citizen } from '../regency.ts'

export interface SanggahanTest {
  perkara_id: string
  alasan?: KodeAlasanSanggahan
  cerita?: string
  /** The person who objects. By default another one for each case. */
  penyanggah?: string
  kanal?: 'web' | 'sms' | 'loket'
}

/** Submits an objection about a person of Pondok Rajeg, without help. Returns ticket and PIN. */
export async function objectTo(regency: Regency, nama: string, options: SanggahanTest) {
  const { perkara_id, alasan = 'aset', cerita = 'Ia punya dua mobil.', kanal = 'web' } = options
  const penyanggah = options.penyanggah ?? `Penyanggah ${perkara_id}`
  // the comparison of names ignores digits, that of telephone numbers does not
  const telepon = uuidFrom(penyanggah).slice(0, 18)
  const [made] = await act(regency, holderOf(perkara_id), (a) =>
    submitSanggahan.take(a, [
      {
        ...{ perkara_id, peristiwa_id: uuidFrom(perkara_id, 'submit'), ke: 'diajukan', kanal, cerita },
        ...{ alasan_sanggahan: alasan, pembuat: { nama_lengkap: penyanggah, telepon } },
        sasaran: { nama_lengkap: nama, kode_desa: DESA },
      },
    ]),
  )
  if (!made?.hasil) throw new Error('an objection without a receipt')
  return { id: perkara_id, tiket: made.hasil.tiket, pin: made.hasil.pin }
}

/** Creates two people with the same name in one village. */
export async function createNamesakes(regency: Regency, nama: string): Promise<[Citizen, Citizen]> {
  const [one, twin] = [await createCitizen(regency, nama), await createCitizen(regency, `${nama} Lain`)]
  await regency.testDb.owner.query(
    `update individu i set nama_lengkap = j.nama_lengkap, nama_norm = j.nama_norm from individu j
     where i.individu_id = $1 and j.individu_id = $2 and i.kode_kabkota = j.kode_kabkota`,
    [twin.individu_id, one.individu_id],
  )
  return [one, twin]
}
