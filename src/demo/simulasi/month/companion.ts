import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { COOKIE } from '../../../fieldwork/pendamping/session/request-session.ts'
import { MonthBroken } from './client.ts'
import type { Resident, Saga } from './stage.ts'

/** So many women in each of her two rounds. Most of them are still waiting for somebody to come. */
const A_ROUND = 3

/** The companion goes to women whom the villages have passed over, and proposes them with their consent. */
export function accompanyWomen(round: number): (saga: Saga) => Promise<void> {
  return async (saga) => {
    const session = await saga.signInPendamping()
    const women = saga.passedOver.filter(({ nik }) => nik !== null)
    for (const one of women.slice(round * A_ROUND, (round + 1) * A_ROUND)) {
      const response = await fetch(`${saga.address}/pendamping/usulan`, {
        method: 'POST',
        redirect: 'manual',
        headers: { accept: 'text/html', origin: saga.address, cookie: `${COOKIE}=${session}` },
        body: fillUsulan(one),
      })
      await response.arrayBuffer()
      if (response.status >= 400) throw new MonthBroken(`/pendamping/usulan: ${response.status}`)
    }
  }
}

function fillUsulan({ nama_lengkap, tanggal_lahir, kode_desa, nik }: Resident): FormData {
  const [tahun = '', bulan = '', hari = ''] = tanggal_lahir.split('-')
  const fields = {
    id: uuidFrom('month', 'pendamping', nik ?? ''),
    kode_desa,
    nama_lengkap,
    hari,
    bulan,
    tahun,
    nik: nik ?? '',
    alamat: 'RT 03 RW 01',
    kepala: 'sendiri',
    tersegel: 'tidak',
    keperluan: 'semua',
    bahasa: 'su',
    lama: '365',
    cara: 'dua_saksi',
    saksi_satu: 'Euis Rohaeti',
    saksi_dua: 'Tuti Alawiyah',
  }
  const form = new FormData()
  for (const [name, value] of Object.entries(fields)) form.set(name, value)
  return form
}
