import assert from 'node:assert/strict'
import { API, type Daftar, type Ponsel } from '../../../src/fieldwork/kiriman/protocol.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { DESA } from '../regency.ts'
import type { Twins } from './twins.ts'

/** A list's id begins with the time of its download. This one is the same in both registers. */
const DAFTAR = '01a00000-0000-8000-8000-000000000000'

/** Signs a phone in and takes its work list. If a disaster is on it, lists the protected people there by name. */
export async function usePhone(twins: Twins, role: string): Promise<void> {
  const post = (url: string, payload: object) => twins.ask(role, { method: 'POST', url, payload })
  const { ponsel_id } = (await post(`${API}/ponsel`, { perangkat_id: uuidFrom(role) })).json<Ponsel>()
  const at = `${API}/ponsel/${ponsel_id}`
  const { hari, tugas } = (await post(`${at}/daftar`, {})).json<Daftar>()
  for (const { sasaran } of tugas.filter((one) => one.sasaran.tujuan === 'bencana')) {
    const kiriman_id = uuidFrom('kiriman', role)
    const kiriman = {
      kiriman_id,
      nomor: 1,
      versi: 2,
      daftar_id: DAFTAR,
      sasaran,
      tanggal: hari,
      jawaban: { kode_desa: DESA },
      anggota: twins.hidden.slice(0, 2).map(({ nama_lengkap }) => ({ nama_lengkap })),
      foto: [],
    }
    const headers = { 'content-type': 'application/octet-stream' }
    const receipt = await twins.ask(role, {
      method: 'POST',
      url: `${at}/kiriman/${kiriman_id}`,
      payload: JSON.stringify(kiriman),
      headers,
    })
    assert.equal(receipt.json().status, 'diterapkan')
  }
  await post(`${at}/keadaan`, { belum_terkirim: 0 })
}
