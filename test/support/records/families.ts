import { recordPerkawinan, reportKelahiran } from '../../../src/records/individu/events/family-events.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { nomorSementara } from '../../../src/core/penduduk/individu.ts'
import { findFakta } from '../../../src/core/penduduk/open-individu.ts'
import { sendOffice } from '../cases.ts'
import { act, createCitizen, type Regency } from '../regency.ts'

const bukti = 'Kutipan akta, dilihat di loket.'

/** Families that come about as the village office records them. */
export function createFamilies(regency: Regency) {
  let sent = 0
  const newId = () => uuidFrom('peristiwa', String((sent += 1)))
  return {
    bukti,
    newId,
    faktaOf: (individu_id: string) => act(regency, 'budi', (a) => findFakta(a, individu_id)),

    /** "Joko 1, Siti 3": the members of today with their relation to the head. */
    async familyOf(individu_id: string): Promise<string> {
      const { rows } = await regency.testDb.owner.query<{ text: string }>(
        `select i.nama_lengkap || ' ' || coalesce(a.hubungan_keluarga::text, '?') as text
         from anggota_keluarga a join individu i using (individu_id, kode_kabkota)
         where a.sampai is null and a.keluarga_id =
           (select keluarga_id from anggota_keluarga where individu_id = $1 and sampai is null)
         order by a.hubungan_keluarga, i.nama_lengkap`,
        [individu_id],
      )
      return rows.map((row) => row.text).join(', ')
    },

    /** A couple in a family of its own: he is the head, she his wife. */
    async marry(his: string, hers: string) {
      const husband = (await createCitizen(regency, his)).individu_id
      const wife = (await createCitizen(regency, hers)).individu_id
      const peristiwa_penting_id = newId()
      await sendOffice(regency, 'rina', recordPerkawinan, {
        ...{ peristiwa_id: peristiwa_penting_id, individu_id: husband, nomor_pasangan: nomorSementara(wife) },
        ...{ tinggal: 'keluarga_baru', mulai: '2026-11-02', bukti },
      })
      return { husband, wife, peristiwa_penting_id }
    },

    /** Returns the child. */
    async bear(individu_id: string, nama_lengkap: string, mulai = '2026-11-05'): Promise<string> {
      const peristiwa_id = newId()
      const born = { nama_lengkap, jenis_kelamin: 'L', mulai, kembar: true }
      await sendOffice(regency, 'rina', reportKelahiran, { ...born, peristiwa_id, individu_id, bukti })
      return uuidFrom('kelahiran', peristiwa_id)
    },
  }
}
