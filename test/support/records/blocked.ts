import { digestOf, findReferable } from '../../../src/administration/perbaikan/refer-blocked.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { storeEarlier } from '../aid/catatan-bantuan.ts'
import { act, createCitizen, type Regency } from '../regency.ts'

/** Two aided people who have no NIK. Returns the fields that refer all such people. */
export async function createBlocked(
  regency: Regency,
  nama: string,
): Promise<Record<'kode_kabkota' | 'daftar_rujukan', string>> {
  for (const own of [`Bu ${nama}`, `Pak ${nama}`]) {
    const { keluarga_id } = await createCitizen(regency, own)
    // it has ended, so no list that another test decides speaks against this word
    const aid = { program: 'BST', status: 'ikut', sumber: 'impor', tanggal_sumber: '2026-11-01' }
    await storeEarlier(regency, [
      { ...aid, kepesertaan_id: uuidFrom('bantuan', own), keluarga_id, kode_kabkota: '3201' },
    ])
  }
  const people = await act(regency, 'budi', (own) => findReferable(own, '3201'))
  return { kode_kabkota: '3201', daftar_rujukan: digestOf(people) }
}
