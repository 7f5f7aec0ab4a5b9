import { startImpor } from '../../../src/intake/impor/run-impor.ts'
import { getFileStore } from '../../../src/platform/audit/act.ts'
import { insertRows } from '../../../src/platform/db/insert-rows.ts'
import { recordSekolah } from '../../../src/records/individu/events/life-events.ts'
import { sendPindah } from '../../../src/records/individu/pindah/move-regency.ts'
import { enterKelompok } from '../../../src/records/kelompok/acts.ts'
import { sealIndividu } from '../../../src/records/individu/protection/seal-individu.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { takeDaftarPadan } from '../../../src/records/padan/berkas/daftar-padan.ts'
import { appointPenandatangan, BUPATI, print, scan } from '../aid/pengesahan.ts'
import { nomorSementara } from '../../../src/core/penduduk/individu.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { recordMusyawarah } from '../../../src/benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { kejadian } from '../../../src/intake/kejadian/steps.ts'
import type { Step } from '../../../src/core/perkara/steps.ts'
import { createCase, meeting, sendOffice } from '../cases.ts'
import { beginCase } from './first-case.ts'
import { digestOf, readCertain } from '../../../src/records/ganda/triage/certain-batch.ts'
import { createBlocked } from '../records/blocked.ts'
import { initialDifference } from '../records/differences.ts'
import { createCertain, mergePasangan, triageAll } from '../records/pasangan.ts'
import { askAgain, createInsured } from '../aid/pbi.ts'
import { orang } from '../people.ts'
import { ANGGARAN_INPUTS } from '../aid/anggaran.ts'
import { PROGRAM_INPUTS } from './program-inputs.ts'
import { PENYERAHAN_INPUTS } from '../aid/penyerahan.ts'
import { JAWABAN_INPUTS } from './jawaban-inputs.ts'
import { LEMBAGA_INPUTS } from './lembaga-inputs.ts'
import { LAYOUT_INPUTS } from './layout-inputs.ts'
import { BOARD_INPUTS } from '../measures/board.ts'
import { LAPANGAN_INPUTS } from '../field/lapangan.ts'
import { SURVEI_INPUTS } from '../measures/survei.ts'
import { PETUGAS_INPUTS } from './petugas-inputs.ts'
import { createFamily } from '../aid/jawaban.ts'
import { act, appointElsewhere, createCitizen, DESA, DESA_LAIN, listCitizen, runWithout } from '../regency.ts'
import { nextNik } from '../aid/jawaban.ts'
import {
  askRegency,
  batchOf,
  clientOf,
  imporOf,
  deliveryOf,
  letterOf,
  printOf,
  lived,
  pairOf,
  patientOf,
  type Prepare,
  shelterOf,
  storeRegister,
  visitOf,
  inventName,
} from './occasion.ts'
import { CARE_INPUTS } from '../records/care.ts'
import { createBeda, createGroup } from './second-file.ts'
import { recordPeserta } from '../../../src/benefits/pbi/peserta/record-peserta.ts'
import { recordDesil } from '../../../src/benefits/penetapan/desil/record-desil.ts'
import { recordBerkasPadan } from '../../../src/records/padan/berkas/record-berkas-padan.ts'
import { uploadPenerima } from '../../../src/benefits/anggaran/upload-penerima.ts'
import { reportDeath } from '../records/kematian.ts'
import { announceJadwal } from '../../../src/benefits/pembayaran/jadwal/announce-jadwal.ts'

const BOGOR = { kode_kabkota: '3201' }

const withoutQuorum: Prepare = async ({ regency, periode, hari }) => {
  const said = { ...meeting(`tanpa kuorum ${periode}`), tanggal: hari, hadir_perempuan: 1 }
  await sendOffice(regency, 'rina', recordMusyawarah, said)
  return { musyawarah_id: said.peristiwa_id }
}

/** For an act without an entry in `OFFICE_INPUTS`: the regency, a village, a person, the month and the day. */
export const usualInputs: Prepare = async ({ regency, periode, hari }) => {
  const { individu_id } = await createCitizen(regency, `Warga ${periode}`)
  return { ...BOGOR, kode_desa: DESA, individu_id, periode, tanggal: hari }
}

/**
 * For an act that is not about a case and needs more than `usualInputs`: creates what must exist before, and returns
 * the field values that the schema doesn't describe.
 */
export const OFFICE_INPUTS: Readonly<Record<string, Prepare>> = {
  ...PROGRAM_INPUTS,
  ...ANGGARAN_INPUTS,
  ...PENYERAHAN_INPUTS,
  ...BOARD_INPUTS,
  ...CARE_INPUTS,
  ...LAYOUT_INPUTS,
  ...LEMBAGA_INPUTS,
  ...JAWABAN_INPUTS,
  takeBackBpjs: afterFile(recordPeserta, ['budi']),
  takeBackDesil: afterFile(recordDesil, ['agus']),
  takeBackPadan: afterFile(recordBerkasPadan, ['budi', 'hendra']),
  takeBackPenerima: afterFile(uploadPenerima, ['budi']),
  ...SURVEI_INPUTS,
  ...LAPANGAN_INPUTS,
  ...PETUGAS_INPUTS,
  recordInterview: async ({ regency, periode }) => ({
    individu_id: (await createFamily(regency, `Diwawancarai ${periode}`, DESA)).individu_id,
    rumah_lantai: 1,
  }),
  requestDesil: async ({ regency, periode }) => ({
    individu_id: (await createFamily(regency, `Minta desil ${periode}`, DESA)).individu_id,
  }),
  async requestBpjs({ regency, periode }) {
    const { individu_id } = await createFamily(regency, `Minta jaminan ${periode}`, DESA)
    return { individu_id, anggota_bpjs: [individu_id], perlu_berobat: 'ya' }
  },
  tellKematian: async ({ regency, periode }) => ({
    individu_id: (await createCitizen(regency, `Almarhum ${periode}`)).individu_id,
  }),
  async takeDaftarPadan({ regency, periode }) {
    await patientOf(regency, periode)
    return { isi_padan: 'semua' }
  },
  async recordBerkasPadan({ regency, periode, hari }) {
    const nik = await patientOf(regency, periode)
    await runWithout(regency)
    const list = { peristiwa_id: uuidFrom('daftar padan', periode), isi_padan: 'semua' }
    await sendOffice(regency, 'budi', takeDaftarPadan, list)
    const berkas_padan = await getFileStore(regency.setara).put(
      Buffer.from(`NIK,Hasil\n${nik},Sesuai\n`),
      'expires',
    )
    return { berkas_padan, tanggal_dokumen: hari }
  },
  startPerubahan: async ({ regency, periode }) => ({
    individu_id: (await createCitizen(regency, `Salah catat ${periode}`)).individu_id,
  }),
  referTerhalang: ({ regency, periode }) => createBlocked(regency, `Terhalang ${periode}`),
  async mendIndividu({ regency, periode }) {
    const { warga } = await createCase(regency, `Beda ${periode}`, 'perlu_perbaikan')
    return { individu_id: warga.individu_id, nama_lengkap: 'Bu Sariyem' }
  },
  correctIndividu: async (at) => ({ ...(await lived('Salah tulis')(at)), alamat: 'RT 2 RW 5' }),
  recordKepesertaan: async (at) => ({ ...(await lived('Penerima')(at)), program_bantuan: 'PKH' }),
  async joinKeluarga({ regency, periode, hari }) {
    const other = await createCitizen(regency, `Suami ${periode}`)
    const { individu_id } = await createCitizen(regency, `Istri ${periode}`)
    return { individu_id, nomor_anggota: nomorSementara(other.individu_id), mulai: hari }
  },
  addAnggota: async ({ regency, periode }) => ({
    individu_id: (await createCitizen(regency, `Menampung ${periode}`)).individu_id,
    nama_lengkap: `Nenek Baru ${periode}`,
    orang_lain: true,
  }),
  async shareHunian({ regency, periode }) {
    const other = await createCitizen(regency, `Serumah ${periode}`)
    const { individu_id } = await createCitizen(regency, `Serumah juga ${periode}`)
    return { individu_id, nomor_anggota: nomorSementara(other.individu_id) }
  },
  async createSuratTerdaftar({ regency, periode }) {
    const { individu_id } = await createCitizen(regency, `Perlu surat ${periode}`)
    await listCitizen(regency, individu_id, periode)
    return { individu_id }
  },
  assignFamilies: ({ regency }) => ({ kode_desa: DESA, pengunjung_id: regency.petugas.asep }),
  recordKunjungan: async (at) => ({ kunjungan_id: await visitOf(at), mulai: at.hari }),
  reportKelahiran: lived('Ibu baru'),
  async recordPerkawinan(at) {
    const spouse = await createCitizen(at.regency, `Pengantin ${at.periode}`)
    return { ...(await lived('Pengantin lain')(at)), nomor_pasangan: nomorSementara(spouse.individu_id) }
  },
  recordPerceraian: lived('Bercerai'),
  recordKepergian: lived('Merantau jauh'),
  recordKepulangan: lived('Pulang'),
  recordSekolah: lived('Murid'),
  recordKehamilan: async (at) => ({ ...(await lived('Calon ibu')(at)), perkiraan_lahir: at.hari }),
  recordDisabilitas: async (at) => ({ ...(await lived('Sulit berjalan')(at)), berjalan: 'sulit_sekali' }),
  recordAkomodasi: async ({ regency, periode }) => ({
    individu_id: (await createCitizen(regency, `Berisyarat ${periode}`)).individu_id,
  }),
  async undoPeristiwa(at) {
    const { individu_id, mulai } = await lived('Keliru')(at)
    const peristiwa_penting_id = uuidFrom('keliru', at.periode)
    const said = { peristiwa_id: peristiwa_penting_id, individu_id, mulai, bukti: 'Salah orang.' }
    await sendOffice(at.regency, 'rina', recordSekolah, { ...said, kelas_sekolah: 3 })
    return { individu_id, peristiwa_penting_id }
  },
  leaveKeluarga: async ({ regency, periode, hari }) => ({
    individu_id: (await createCitizen(regency, `Pisah ${periode}`)).individu_id,
    mulai: hari,
  }),
  moveIndividu: async ({ regency, periode, hari }) => ({
    individu_id: (await createCitizen(regency, `Pindah desa ${periode}`)).individu_id,
    ...{ mulai: hari, kode_desa: DESA_LAIN },
  }),
  sendPindah: async ({ regency, periode, hari }) => ({
    individu_id: (await createCitizen(regency, `Merantau ${periode}`)).individu_id,
    ...{ mulai: hari, kode_kabkota_tujuan: '3301' },
  }),
  recordPindahKeluar: async ({ regency, periode, hari }) => ({
    individu_id: (await createCitizen(regency, `Keluar daerah ${periode}`)).individu_id,
    mulai: hari,
    kode_kabkota_tujuan: '3471',
  }),
  recordPindahMasuk: async ({ regency, periode, hari }) => ({
    individu_id: (await createCitizen(regency, `Dari luar daerah ${periode}`)).individu_id,
    mulai: hari,
    kode_kabkota_asal: '3471',
  }),
  async askPindah({ regency, periode, hari }) {
    const nik = `3301015708${periode.replace('-', '')}`
    const arrival = { nik, kode_desa: '3301012001' }
    await act(regency, 'sistem', (a) => createIndividuBulk(a, [orang(`Pendatang ${periode}`, arrival)]))
    return { nik, mulai: hari, kode_desa: DESA }
  },
  async answerPindah(at) {
    const pindah_id = uuidFrom('pindah', at.periode)
    const { individu_id } = await createCitizen(at.regency, `Datang ${at.periode}`, '3301012001')
    const move = { individu_id, kode_kabkota_tujuan: '3201', sekeluarga: true, mulai: at.hari }
    const said = { ...move, peristiwa_id: pindah_id, bukti: 'Surat pindah.' }
    await sendOffice(at.regency, await appointElsewhere(at.regency, at.periode, '3301'), sendPindah, said)
    return { pindah_id, kode_desa: DESA }
  },
  async withdrawPindah(at) {
    const pindah_id = uuidFrom('batal pindah', at.periode)
    const { individu_id } = await createCitizen(at.regency, `Batal pindah ${at.periode}`)
    const move = { individu_id, kode_kabkota_tujuan: '3301', sekeluarga: false, mulai: at.hari }
    await sendOffice(at.regency, 'budi', sendPindah, {
      ...move,
      peristiwa_id: pindah_id,
      bukti: 'Surat pindah.',
    })
    return { pindah_id }
  },
  startKeluarga: ({ periode }) => ({
    kode_desa: DESA,
    anggota_keluarga: [
      {
        nama_lengkap: `Bu Loket ${periode}`,
        tanggal_lahir: `${Number(periode.slice(0, 4)) - 60}${periode.slice(4)}-01`,
      },
    ],
    program_keluarga: ['PKH'],
  }),
  async proposeKeluarga({ regency, periode }) {
    const { individu_id } = await createCitizen(regency, `Sekeluarga ${periode}`)
    return { individu_id, anggota_usul: [individu_id], program_keluarga: ['BPNT'] }
  },
  async proposePbi({ regency, periode }) {
    const { individu_id } = await createCitizen(regency, `Dijaminkan ${periode}`)
    return { individu_id, anggota_pbi: [individu_id], sumber_pbi: 'phk' }
  },
  sealIndividu: async ({ regency, periode }) => ({
    individu_id: (await createCitizen(regency, `Dilindungi ${periode}`)).individu_id,
  }),
  async unsealIndividu({ regency, periode }) {
    const { individu_id } = await createCitizen(regency, `Tidak lagi dilindungi ${periode}`)
    const sealed = { peristiwa_id: uuidFrom('segel', periode), individu_id, diminta_oleh: 'diri' }
    await sendOffice(regency, 'budi', sealIndividu, sealed)
    return { individu_id }
  },
  async openDarurat({ regency, periode }) {
    const { individu_id } = await createCitizen(regency, `Darurat ${periode}`)
    const sealed = { peristiwa_id: uuidFrom('segel darurat', periode), individu_id, diminta_oleh: 'diri' }
    await sendOffice(regency, 'budi', sealIndividu, sealed)
    return { individu_id }
  },
  recordKuasa: async ({ regency, periode }) => ({
    individu_id: (await createCitizen(regency, `Terbaring ${periode}`)).individu_id,
    cara_terima: 'diantar',
  }),
  judgePasangan: async (at) => ({ pasangan_id: await pairOf(at) }),
  async acceptDifferences({ regency, periode }) {
    const { individu_id } = await createCitizen(regency, `Beda ejaan ${periode}`)
    return { perbedaan_dipilih: [await initialDifference(regency, individu_id)] }
  },
  async compareHolder({ regency, periode }) {
    const nik = nextNik()
    const holder = orang(`Pemilik NIK ${periode}`, { nik, kode_desa: DESA })
    await act(regency, 'sistem', (own) => createIndividuBulk(own, [holder]))
    return { individu_id: (await createCitizen(regency, `Tanpa NIK ${periode}`)).individu_id, nik }
  },
  async judgePasanganPasti({ regency, periode }) {
    await createCertain(regency, `Pasti ${periode}`, nextNik())
    await triageAll(regency)
    const pairs = await act(regency, 'budi', (own) => readCertain(own, '3201'))
    return { kode_kabkota: '3201', daftar_pasangan: digestOf(pairs) }
  },
  async unmergeIndividu(at) {
    const pasangan_id = await pairOf(at)
    await mergePasangan(at.regency, pasangan_id)
    return { pasangan_id }
  },
  tellLintas: async (at) => ({ pasangan_id: await askRegency(at) }),
  extendWindow: ({ periode }) => ({
    periode,
    hari_pertama: `${periode}-27`,
    hari_terakhir: `${periode}-28`,
  }),
  recordMusyawarah({ periode, hari }) {
    const { peristiwa_id: _ofTheDoor, ...said } = meeting(`pintu ${periode}`)
    return { ...said, tanggal: hari }
  },
  allowMusyawarah: withoutQuorum,
  recordIzinMusyawarah: withoutQuorum,
  async recordBeritaAcara({ regency, periode, hari }) {
    const said = { ...meeting(`bertanda tangan ${periode}`), tanggal: hari }
    await sendOffice(regency, 'rina', recordMusyawarah, said)
    const berkas = await getFileStore(regency.setara).put(scan(`berita acara ${periode}`), 'expires')
    return { musyawarah_id: said.peristiwa_id, berkas }
  },
  assignVisits: ({ regency }) => ({ pengunjung_id: regency.petugas.asep, desa_kunjungan: [DESA] }),
  startUsulan: ({ periode }) => ({ kode_desa: DESA, nama_lengkap: `Bu Warsih ${periode}` }),
  addPeople: async ({ regency, periode }) => ({
    kejadian_id: await beginCase(regency, kejadian, kejadian.steps[0] as Step, `Banjir ${periode}`),
    kode_desa: DESA,
  }),
  uploadPeople: async ({ regency, periode }) => ({
    kejadian_id: await beginCase(regency, kejadian, kejadian.steps[0] as Step, `Longsor ${periode}`),
    kode_desa: DESA,
    tabel_pengungsi: await regency.setara.berkas.put(Buffer.from('nama,umur\nMak Iyah,71\n'), 'expires'),
  }),
  enterKelompok: async (at) => ({
    kelompok_id: await shelterOf(at),
    nomor_anggota: nomorSementara((await createCitizen(at.regency, `Singgah ${at.periode}`)).individu_id),
    mulai: at.hari,
  }),
  listAnggota: async (at) => ({
    kelompok_id: await shelterOf(at),
    mulai: at.hari,
    tanggal_lahir: '1980-02-03',
  }),
  async proposeAnggota(at) {
    const kelompok_id = await shelterOf(at)
    const { individu_id } = await createCitizen(at.regency, `Penghuni ${at.periode}`)
    const nomor_anggota = nomorSementara(individu_id)
    const entry = { peristiwa_id: uuidFrom('huni', at.periode), kelompok_id, nomor_anggota, mulai: at.hari }
    await sendOffice(at.regency, 'budi', enterKelompok, entry)
    return { kelompok_id }
  },
  leaveKelompok: async ({ regency, periode, hari }) => ({
    individu_id: (await createCitizen(regency, `Keluar panti ${periode}`)).individu_id,
    mulai: hari,
  }),
  approveImpor: async (at) => ({
    impor_id: await imporOf(at, 'agus', { tujuan: 'register', asal: 'SIKS-NG' }),
  }),
  async confirmImpor(at) {
    const impor_id = await imporOf({ ...at, periode: `${at.periode} dilihat` })
    await at.regency.testDb.owner.query("update impor set tahap = 'ditinjau' where impor_id = $1", [impor_id])
    return { impor_id }
  },
  async answerImpor({ regency }) {
    const { impor_id, beda_id } = await createBeda(regency, 'ragu')
    return { impor_id, baris_ragu: [beda_id] }
  },
  decideBeda: async ({ regency }) => ({ beda_dipilih: [(await createBeda(regency, 'data')).beda_id] }),
  decideKolom: ({ regency }) => createGroup(regency),
  takeBackImpor: async (at) => ({ impor_id: await imporOf(at) }),
  async takeBackRegister(at) {
    const impor_id = await imporOf(
      { ...at, periode: `${at.periode} keliru` },
      'agus',
      { tujuan: 'register', asal: 'SIKS-NG' },
      storeRegister,
    )
    return { impor_id }
  },
  handOverImpor: async (at) => ({
    impor_id: await imporOf(at, 'rina', {}, startImpor),
    penerus_id: at.regency.petugas.rina,
  }),
  handKabar: async (at) => ({ kabar_id: [await letterOf(at)] }),
  handCetakan: async (at) => ({ cetakan_id: await printOf(at) }),
  undoHandKabar: async (at) => ({ salah_catat: [await deliveryOf(at)] }),
  async freezeBatch(at) {
    await createCase(at.regency, inventName(`Layak ${at.periode}`), 'layak')
    return { ...BOGOR, periode: at.periode, kegiatan: 'usulan' }
  },
  dissolveBatch: async (at) => ({ pengesahan_id: (await batchOf(at)).pengesahan_id }),
  async printSurat(at) {
    const { pengesahan_id } = await batchOf(at)
    return {
      pengesahan_id,
      penandatangan_id: BUPATI,
      tanggal_surat: at.hari,
      nomor_surat: `460/${at.periode}`,
    }
  },
  async recordPengesahan(at) {
    const { regency, periode, hari } = at
    const { pengesahan_id, kode_cek } = await batchOf(at)
    await print(regency, pengesahan_id, { tanggal_surat: hari })
    const berkas = await getFileStore(regency.setara).put(scan(`surat ${periode}`), 'expires')
    return { pengesahan_id, tanda_tangan: 'basah', berkas, kode_cek }
  },
  recordPenandatangan: ({ periode, hari }) => ({ ...BOGOR, nama: `Bupati ${periode}`, mulai: hari }),
  async endPenandatangan({ regency, hari }) {
    await appointPenandatangan(regency)
    return { penandatangan_id: BUPATI, sampai: hari }
  },
  revokeConsent: async (at) => ({ perkara_id: await clientOf(at) }),
  async recordPanggilan(at) {
    const perkara_id = await clientOf(at)
    await act(at.regency, 'sistem', (a) =>
      insertRows(a.tx, 'panggilan_balik', [{ perkara_id, sebab: ['cepat'], ...BOGOR }]),
    )
    return { perkara_id, cara: 'kunjungan' }
  },
  givePin: async ({ regency, periode }) => ({
    tiket: (await createCase(regency, `Lupa PIN ${periode}`)).tiket,
  }),
  rankKeluarga: async ({ regency, periode }) => ({
    individu_id: (await createCitizen(regency, `Tanpa desil ${periode}`)).individu_id,
    sumber_desil: 'DTSEN',
  }),
  recordDesil: ({ hari }) => ({
    ...{ ...BOGOR, tanggal: hari, sumber_desil: 'DTSEN', versi: hari },
    tabel: 'no_kk,desil\n3201011203150007,3',
  }),
  recordPerawatan: async ({ regency, periode, hari }) => ({
    nik: await patientOf(regency, periode),
    dirawat_sampai: hari,
  }),
  announceJadwal: jadwalOf,
  async withdrawJadwal(at) {
    const { program, periode, wilayah } = jadwalOf(at)
    await sendOffice(at.regency, 'rina', announceJadwal, {
      ...jadwalOf(at),
      peristiwa_id: uuidFrom('jadwal', at.periode),
    })
    return { program, periode, wilayah }
  },
  async reportMutasi({ regency, periode }) {
    await reportDeath(regency, (await createInsured(regency, `Mendiang ${periode}`)).individu_id)
    return BOGOR
  },
  async recordBerkasBpjs({ regency, periode }) {
    const acuan = await askAgain(regency, await createCitizen(regency, `Pasien ${periode}`))
    return { ...BOGOR, jawaban_bpjs: `acuan,nik,status,keterangan\n${acuan}-1,,AKTIF,` }
  },
  recordPeserta: async ({ regency, periode, hari }) => ({
    ...{ ...BOGOR, tanggal: hari },
    peserta_bpjs: `nik\n${await patientOf(regency, periode)}`,
  }),
}

/** These officers have stored a file by this act. */
function afterFile(
  declared: Parameters<typeof sendOffice>[2] & { tindakan: string; fields: object },
  officers: readonly Parameters<typeof sendOffice>[1][],
): Prepare {
  return async (at) => {
    const unggahan_id = uuidFrom('unggahan', declared.tindakan, at.periode)
    const all = { nomor_dokumen: '470/1', ...(await OFFICE_INPUTS[declared.tindakan]?.(at)) }
    const sent = Object.fromEntries(Object.entries(all).filter(([name]) => name in declared.fields))
    for (const who of officers)
      await sendOffice(at.regency, who, declared, { ...sent, peristiwa_id: unggahan_id })
    return { ...sent, unggahan_id }
  }
}

function jadwalOf({ periode, hari }: { periode: string; hari: string }): Record<string, string> {
  return { program: 'BPNT', periode, wilayah: DESA, hari_salur: hari, tempat_salur: 'Balai Desa' }
}
