import { recordLayanan } from '../../../src/platform/db/installation/layanan.ts'
import { requestReaktivasi } from '../../../src/benefits/pbi/reaktivasi/request-reaktivasi.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { askKuota } from '../../../src/administration/permintaan/permintaan-acts.ts'
import { submitKeberatan } from '../../../src/oversight/keberatan/submit-keberatan.ts'
import { createToken } from '../../../src/core/petugas/token-store.ts'
import { recordTemuanBukaan } from '../../../src/administration/bukaan/temuan-acts.ts'
import { nomorSementara } from '../../../src/core/penduduk/individu.ts'
import { createCase, holderOf, sendOffice } from '../cases.ts'
import { invitePetugas } from '../../../src/core/petugas/petugas-command.ts'
import { useLink } from '../accounts.ts'
import { createOfficeApp } from '../office-client.ts'
import { askForHelp, listRequests } from '../citizen/pertolongan.ts'
import { offer } from '../aid/pelayanan.ts'
import { appointElsewhere, act, createCitizen, DESA } from '../regency.ts'
import { failJob, fillBudget, officerOf, type Prepare } from './occasion.ts'
import { geojsonOf } from '../measures/batas.ts'
import { getFileStore } from '../../../src/platform/audit/act.ts'
import { recordVideoIsyarat } from '../../../src/administration/kantor/video-acts.ts'
import { readNote } from '../citizen/notes.ts'
import { markOf } from '../../../src/intake/pertolongan/daily-reading.ts'

const BOGOR = { kode_kabkota: '3201' }

/** What the acts about officers, their office and its jobs need (office-inputs.ts). */
export const PETUGAS_INPUTS: Readonly<Record<string, Prepare>> = {
  async extendBukaan({ regency }) {
    await fillBudget(regency, 'rina')
    return { sebab_bukaan: 'pelayanan' }
  },
  async checkBukaan({ regency }) {
    return { bukaan_id: await fillBudget(regency, 'budi'), hasil_bukaan: 'wajar' }
  },
  async findBukaan({ regency, periode }) {
    const { individu_id } = await createCitizen(regency, `Dicari ${periode}`)
    return { nomor_dicari: nomorSementara(individu_id), sebab_dicari: 'diminta' }
  },
  recordTemuanBukaan: ({ regency, hari }) => ({ tentang_id: regency.petugas.budi, hari_bukaan: hari }),
  async closeTemuanBukaan({ regency, periode, hari }) {
    const peristiwa_id = uuidFrom('temuan', periode)
    const found = { tentang_id: regency.petugas.budi, hari_bukaan: hari, temuan_bukaan: 'tanpa_tugas' }
    await sendOffice(regency, 'intan', recordTemuanBukaan, { ...found, peristiwa_id })
    return { temuan_bukaan_id: peristiwa_id, hasil_temuan: 'ditegur', dasar_temuan: 'BA 4/2026' }
  },
  appointPetugas: ({ periode, hari }) => ({
    ...{ nama: `Petugas ${periode}`, peran: 'verifikator', kode_wilayah: '3201', mulai: hari },
  }),
  invitePetugas: ({ periode, hari }) => ({
    ...{ nama: `Petugas baru ${periode}`, peran: 'verifikator', kode_wilayah: '3201', mulai: hari },
  }),
  invitePetugasBulk: ({ periode, hari }) => ({
    ...{ daftar_petugas: `Nama\tDesa\nOperator ${periode}\tPondok Rajeg`, mulai: hari },
  }),
  async answerLuar({ regency, periode }) {
    const perkara_id = uuidFrom('luar', periode)
    await appointElsewhere(regency, `deden ${periode}`, '3276')
    const { individu_id, kode_desa } = await createCitizen(regency, `Warga Depok ${periode}`, '3276011006')
    const ids = { perkara_id, peristiwa_id: perkara_id, individu_id, kode_desa }
    await act(regency, { ...holderOf(perkara_id), kabkota: '3276' }, (own) =>
      requestReaktivasi.take(own, [
        {
          ...ids,
          ke: 'reaktivasi_diusulkan',
          keperluan_reaktivasi: 'darurat',
          pengusul: 'diri',
          bukti: 'Di IGD.',
        },
      ]),
    )
    await recordLayanan(regency.testDb.owner, ['3201'])
    return { kasus_luar_id: perkara_id }
  },
  async appointAdmin(at) {
    const { petugas_id } = await officerOf(at)
    await useLink(at.regency, createOfficeApp(), await invitePetugas(at.regency.setara, petugas_id))
    return { admin_id: petugas_id }
  },
  renewUndangan: async (at) => ({ petugas_id: (await officerOf(at)).petugas_id }),
  async confirmPetugas(at) {
    const { petugas_id } = await officerOf(at)
    await act(at.regency, 'agus', (own) => createToken(own, { petugas_id, hari: 14 }))
    return { akun_diakui: [petugas_id] }
  },
  async invitePenelaah({ regency, periode }) {
    const { perkara_id: akar_id } = await createCase(regency, `Pelawan ${periode}`, 'tidak_layak', 'langsung')
    const perkara_id = uuidFrom('keberatan', periode)
    const said = { akar_id, kanal: 'web', isi: 'Saya keberatan.', ke: 'diajukan' } as const
    await act(regency, holderOf(akar_id), (own) =>
      submitKeberatan.take(own, [{ ...said, perkara_id, peristiwa_id: perkara_id }]),
    )
    await regency.testDb.owner.query(
      `insert into pelaku select $1, petugas_id, 'lapangan', '3201' from penugasan where peran = 'verifikator'
       on conflict do nothing`,
      [akar_id],
    )
    return { perkara_id }
  },
  recoverPetugas: async (at) => ({ petugas_id: (await officerOf(at)).petugas_id }),
  handOverWork: async (at) => ({
    ...{ petugas_id: (await officerOf(at)).petugas_id, penerus_id: at.regency.petugas.asep },
  }),
  recordAbsence: async (at) => ({
    petugas_id: (await officerOf(at)).petugas_id,
    mulai: at.hari,
    hari_terakhir: at.hari,
  }),
  endAbsence: async (at) => ({ petugas_id: (await officerOf(at)).petugas_id }),
  recordKantorDesa: () => ({ kode_desa: DESA }),
  addHoliday: () => ({ nama_libur: 'Cuti bersama Natal', tanggal: '2026-12-24', dasar: 'SKB 2/2025' }),
  removeHoliday: () => ({ tanggal: '2027-03-09', dasar: 'SKB 2/2026' }),
  addPenyedia: () => ({ nama_pelayanan: 'Kursi roda' }),
  changePenyedia: async ({ regency }) => ({ layanan_id: await offer(regency, 'modal') }),
  endPenyedia: async ({ regency }) => ({ layanan_id: await offer(regency, 'pelatihan') }),
  answerPertolongan: async ({ regency, periode }) => ({
    pertolongan_id: await askForHelp(regency, `Minta ditelepon ${periode}`),
  }),
  replyPertolongan: async ({ regency, periode }) => ({
    pertolongan_id: await askForHelp(regency, `Minta dibalas ${periode}`),
  }),
  raisePertolongan: async ({ regency, periode }) => ({
    pertolongan_id: await askForHelp(regency, `Saya pamit ${periode}`, {
      telepon: '62800000906',
      awaits: 'reading',
    }),
  }),
  async recordBacaan({ regency, periode }) {
    await askForHelp(regency, `Mau tanya ${periode}`, { telepon: '62800000907', awaits: 'reading' })
    return {
      daftar_bacaan: (await listRequests(regency))
        .filter((one) => one.bacaan)
        .map(markOf)
        .join(),
    }
  },
  fileUsulan: async ({ regency, periode }) => ({
    pertolongan_id: await askForHelp(regency, `Minta diusulkan ${periode}`),
    kode_desa: DESA,
  }),
  filePengaduan: async ({ regency, periode }) => ({
    pertolongan_id: await askForHelp(regency, `Mengadu ${periode}`),
    kode_desa: DESA,
  }),
  filePerubahan: async ({ regency, periode }) => ({
    pertolongan_id: await askForHelp(regency, `Data keliru ${periode}`),
    kode_desa: DESA,
  }),
  async passPertolongan({ regency, periode }) {
    return {
      pertolongan_id: await askForHelp(regency, `Salah daerah ${periode}`),
      kode_kabkota_tujuan: '3201',
    }
  },
  async endSenyap({ regency }) {
    const hidden = { kanal: 'whatsapp', telepon: null, user_id: 'ID.905', bahaya: ['silence'] } as const
    return {
      pertolongan_id: await askForHelp(regency, 'jangan balas', hidden),
      catatan: 'Ia datang sendiri ke kantor.',
    }
  },
  recordSenyap: () => ({ telepon: '0812 0000 0905' }),
  recordPenjangkauan: ({ hari }) => ({ kode_desa: DESA, tanggal: hari }),
  recordPenduduk: () => ({ ...BOGOR, tahun: 2025, tabel_penduduk: 'kode_wilayah,jumlah\n32.01.01,380.000' }),
  loadBatas: async ({ regency }) => ({
    berkas_batas: await getFileStore(regency.setara).put(geojsonOf([DESA]), 'expires'),
  }),
  recordKantor: () => ({ ...BOGOR, nomor_telepon: '(021) 875-0000', whatsapp: '+62 812 0000 0000' }),
  recordVideoIsyarat: async ({ regency }) => ({
    berkas_video: await getFileStore(regency.setara).put(readNote('video.mp4'), 'expires'),
  }),
  async removeVideoIsyarat({ regency, periode }) {
    const berkas_video = await getFileStore(regency.setara).put(readNote('video.mp4'), 'expires')
    const video = { halaman_panduan: 'hak', berkas_video, nama_pengisyarat: 'Wulan', transkrip: 'Hak Anda.' }
    await sendOffice(regency, 'agus', recordVideoIsyarat, {
      ...video,
      peristiwa_id: uuidFrom('video', periode),
    })
    return { halaman_panduan: 'hak' }
  },
  askKuota: ({ periode }) => ({ ...BOGOR, periode }),
  askPerpanjangan: ({ periode, hari }) => ({
    ...{ ...BOGOR, periode, hari_pertama: hari, hari_terakhir: hari },
  }),
  async refusePermintaan({ regency, periode }) {
    const permintaan_id = uuidFrom('permintaan', periode)
    await act(regency, 'agus', async (a) => {
      const asked = { ...BOGOR, program: 'BPNT' as const, periode, jumlah: 5, sebab_permintaan: 'Banjir' }
      await askKuota.run(a, { peristiwa_id: permintaan_id, ...asked }, null)
    })
    return { permintaan_id }
  },
  testSambungan: () => ({ sambungan: 'surel' }),
  retryKerja: async ({ regency }) => ({ kerja_id: await failJob(regency) }),
  discardKerja: async ({ regency }) => ({ kerja_id: await failJob(regency) }),
  endPenugasan: async (at) => ({ penugasan_id: (await officerOf(at)).penugasan_id, sampai: at.hari }),
  createToken: async (at) => ({ petugas_id: (await officerOf(at)).petugas_id }),
  revokeToken: async (at) => ({ petugas_id: (await officerOf(at)).petugas_id }),
}
