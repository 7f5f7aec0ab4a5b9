import { sealIndividu } from '../../../src/records/individu/protection/seal-individu.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { decideReaktivasi } from '../../../src/benefits/pbi/judge-pbi.ts'
import { runBpjs } from '../../../src/benefits/pbi/bpjs/send-bpjs.ts'
import { preparePenyerahan } from '../../../src/benefits/penyerahan/prepare-penyerahan.ts'
import { createCase, sendOffice } from '../cases.ts'
import type { Prepare } from '../acts/occasion.ts'
import { askAgain, step } from './pbi.ts'
import { upload } from './pengesahan.ts'
import { act, actor, createCitizen, DESA, type Regency, runWithout } from '../regency.ts'

export async function seal(regency: Regency, individu_id: string): Promise<void> {
  const peristiwa_id = uuidFrom('segel', individu_id)
  await sendOffice(regency, 'budi', sealIndividu, { peristiwa_id, individu_id, diminta_oleh: 'diri' })
}

/** A verifikator grants an emergency, and the system writes it into a file for BPJS. */
export async function grantEmergency(regency: Regency, nama: string) {
  const perkara_id = await askAgain(regency, await createCitizen(regency, nama))
  await act(regency, 'budi', (a) =>
    decideReaktivasi.take(a, [{ ...step(perkara_id), ke: 'didaftarkan_bpjs' }]),
  )
  await runBpjs(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  const { rows } = await regency.testDb.owner.query<{ berkas_id: string; urutan: number }>(
    'select berkas_id, urutan from bpjs_butir where perkara_id = $1',
    [perkara_id],
  )
  return { perkara_id, berkas_id: rows[0]?.berkas_id ?? '', acuan: `${perkara_id}-${rows[0]?.urutan}` }
}

const BOGOR = { kode_kabkota: '3201' }

/** What the acts of a regency without the ministry and BPJS need: see OFFICE_INPUTS. */
export const PENYERAHAN_INPUTS: Readonly<Record<string, Prepare>> = {
  async recordIzin({ regency, periode }) {
    const { perkara_id } = await createCase(regency, `Ditanya ${periode}`, 'diajukan', 'khusus')
    return { perkara_id, alamat_pilihan: 'Kantor Dinas Sosial', kode_desa: DESA }
  },
  async preparePenyerahan({ regency, periode }) {
    await createCase(regency, `Disiapkan ${periode}`, 'disahkan')
    return BOGOR
  },
  async recordPenyerahan({ regency, periode, hari }) {
    await createCase(regency, `Diserahkan ${periode}`, 'disahkan')
    await runWithout(regency)
    const sent = { ...BOGOR, peristiwa_id: uuidFrom('penyerahan', periode), kegiatan: 'usulan' }
    return { ...(await sendOffice(regency, 'hendra', preparePenyerahan, sent)), tanggal_dokumen: hari }
  },
  assignPenyerahan: ({ regency }) => ({ ...BOGOR, penyerah_id: regency.petugas.sri }),
  uploadTemplat: async ({ regency }) => ({
    ...BOGOR,
    berkas_templat: await upload(regency, Buffer.from('NIK,NAMA\n')),
  }),
  mapTemplat: () => ({ ...BOGOR, kolom_templat: [{ judul_kolom: 'NIK', isi_kolom: 'nik' }] }),
  deliverBerkasBpjs: async ({ regency, periode }) => ({
    berkas_bpjs_id: (await grantEmergency(regency, `Gawat ${periode}`)).berkas_id,
  }),
  recordSuratBpjs: async ({ regency, periode }) => ({
    berkas_dijawab_id: (await grantEmergency(regency, `Disurati ${periode}`)).berkas_id,
  }),
  async recordDaftarBpjs({ regency, periode }) {
    const { acuan } = await grantEmergency(regency, `Dijawab ${periode}`)
    const file = Buffer.from(`acuan,nik,status,keterangan\n${acuan},,AKTIF,`)
    return { ...BOGOR, berkas_jawaban_bpjs: await upload(regency, file) }
  },
  recordKuotaDecree: ({ periode }) => ({ ...BOGOR, periode }),
  recordWindowDecree: ({ periode }) => ({
    ...BOGOR,
    periode,
    hari_pertama: `${periode}-27`,
    hari_terakhir: `${periode}-28`,
  }),
}
