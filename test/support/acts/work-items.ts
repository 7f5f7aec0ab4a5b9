import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { clientOf } from '../office-client.ts'
import { type Occasion, type Prepare, officerOf, giveAid, imporOf, storeRegister } from './occasion.ts'
import { OFFICE_INPUTS, usualInputs } from './office-inputs.ts'
import { createAbsence } from './second-file.ts'
import { playerOf } from './walk.ts'
import { officeActsOf } from '../../../src/core/perkara/office/declared.ts'
import { ACTS } from '../../../src/main/assembly/features.ts'
import { sampleOf } from './forms.ts'
import { listCitizen, createCitizen, actor, act, runWithout, DESA } from '../regency.ts'
import { runUnranked } from '../../../src/records/individu/ranking/unranked-store.ts'
import type { Step } from '../../../src/core/perkara/steps.ts'
import { UNDOABLE, reachStart } from './take-back.ts'
import { samplesFor } from './first-case.ts'
import { askForHelp } from '../citizen/pertolongan.ts'
import { createByNik } from '../aid/pbi.ts'
import { createSigner } from '../field/lapangan.ts'
import { createCase } from '../cases.ts'
import { seal } from '../aid/penyerahan.ts'
import { insertRows } from '../../../src/platform/db/insert-rows.ts'
import { anomaliOf } from '../../../src/intake/usulan/record-nik-elsewhere.ts'
import { nextPeriode } from '../../../src/core/periode/wib.ts'
import { createFamily } from '../aid/jawaban.ts'
import { createMitra } from '../aid/mitra.ts'
import { leaveUnreported, payStranger, sayCut } from './finding-inputs.ts'
import {
  drawPaid,
  dropSealed,
  listAlike,
  listEvacuee,
  listTwice,
  openForDead,
  prepareAnggaran,
  recordForVillage,
} from '../aid/anggaran.ts'
import { reportDeath } from '../records/kematian.ts'
import { askFor, offer } from '../aid/pelayanan.ts'
import { answerByLink } from '../../../src/benefits/pelayanan/penyedia-link.ts'
import { DOKUMEN_SAMPLE } from './without.ts'
import { handOverSealed } from '../records/care.ts'
import { appointSecondAdmin, noteChanges } from '../aid/catatan-bantuan.ts'
import { usulan } from '../../../src/intake/usulan/steps.ts'
import { verifyUsulan } from '../../../src/benefits/verifikasi/verify-usulan.ts'
import { readPaymentList } from '../aid/payment-list.ts'
import { oweArrears } from '../../../src/core/kepesertaan/hak/arrears.ts'
import { recordNeeds } from '../../../src/core/penduduk/akomodasi/akomodasi-store.ts'
import { replaceRamalan } from '../../../src/benefits/penetapan/nilai/ramalan-store.ts'

type Ask = ReturnType<typeof clientOf>
type Make = (at: Occasion, ask: Ask) => unknown

const BOGOR = { kode_kabkota: '3201' }

/** What must exist before the act that ends the work. */
function before(tindakan: string): Prepare {
  return OFFICE_INPUTS[tindakan] ?? usualInputs
}

async function post(ask: Ask, peran: string, path: string, input: object): Promise<void> {
  const answer = await ask(playerOf(peran), 'POST', `/api/v1/${path}`, {
    peristiwa_id: randomUUID(),
    ...input,
  })
  assert.equal(answer.statusCode, 200, answer.body)
}

/** What waits once this role has sent an act. */
function after(peran: string, tindakan: string): Make {
  return async (at, ask) => {
    const { noun, fields } =
      officeActsOf(ACTS).find((one) => one.tindakan === tindakan) ?? assert.fail(tindakan)
    const samples = { dasar: 'SK 9/2026', ...(await before(tindakan)(at)) }
    await post(ask, peran, `${noun}/${tindakan}`, sampleOf(fields, samples))
  }
}

const unranked: Make = async ({ regency, periode }) => {
  await listCitizen(regency, (await createCitizen(regency, `Tanpa desil ${periode}`)).individu_id, periode)
  await runUnranked(regency.setara, actor('sistem'), BOGOR)
}

/** A verifier asks to take back a step of two officers. */
function takenBack(isChosen: (step: Step) => boolean, more: object = {}): Make {
  return async ({ regency, periode }, ask) => {
    const { declared, step } = UNDOABLE.find((one) => isChosen(one.step)) ?? assert.fail('no such step')
    const nama = `Ditarik ${periode}`
    const path = `perkara/${await reachStart(regency, { declared, step, nama })}`
    const input = sampleOf(
      { ...declared.fields, ...declared.ke[step.ke] },
      await samplesFor(regency, declared, nama),
    )
    const sent = { ...input, ...more, ke: step.ke, peristiwa_id: randomUUID() }
    for (const peran of ['verifikator', 'kepala_opd'])
      await post(ask, peran, `${path}/${step.tindakan}`, sent)
    await post(ask, 'verifikator', `${path}/takeBackStep`, {
      ...more,
      ke: step.dari,
      sebab_ditarik: 'Salah klik.',
    })
  }
}

function fileTakenBack(peran: string): Make {
  return async (at, ask) => {
    if (peran === 'admin_kabkota') await appointSecondAdmin(at.regency, 'nani')
    const impor_id = await imporOf(
      at,
      playerOf(peran),
      { tujuan: 'register', asal: 'SIKS-NG' },
      storeRegister,
    )
    if (peran === 'admin_kabkota') await giveAid(at.regency, impor_id)
    else
      for (const statement of [
        `insert into impor_setuju (impor_id, petugas_id, kode_kabkota) values ($1, $2, '0000')`,
        `update impor set terdaftar_sejak = '2026-01', disetujui_oleh = $2 where impor_id = $1`,
      ])
        await at.regency.testDb.owner.query(statement, [impor_id, at.regency.petugas.joko])
    await post(ask, peran, 'impor/takeBackRegister', { impor_id, sebab_ditarik: 'Berkas keliru.' })
  }
}

/** For each source of work with a deadline: makes one item, while every party is on the installation. */
export const WORK_ITEMS: Readonly<Record<string, Make>> = {
  daerah_catat: before('recordDaerah'),
  persetujuan_penandatangan: before('decideDaerah'),
  async daerah_usul(at) {
    await before('proposeDaerah')(at)
    await runWithout(at.regency, ['kementerian'])
  },
  bahaya: ({ regency }) =>
    askForHelp(regency, 'saya dipukul', { bahaya: ['violence'], telepon: '62800000901' }),
  pesan: before('replyPertolongan'),
  bacaan: before('recordBacaan'),
  beda: before('decideBeda'),
  beda_kolom: before('decideKolom'),
  beda_absen: ({ regency }) => createAbsence(regency),
  impor_ragu: before('answerImpor'),
  async impor_ditahan(at) {
    const held = `update impor set susunan = susunan || '{"ditahan": "tanya"}' where impor_id = $1`
    for (const sender of ['rina', playerOf('pusdatin')] as const)
      await at.regency.testDb.owner.query(held, [await imporOf(at, sender)])
  },
  impor_dibaca: before('approveImpor'),
  async impor_ditinggal(at) {
    const { impor_id } = await before('handOverImpor')(at)
    const left = [impor_id, (await officerOf(at)).petugas_id]
    await at.regency.testDb.owner.query('update impor set petugas_id = $2 where impor_id = $1', left)
  },
  telaah: before('judgePasangan'),
  mingguan: before('acceptDifferences'),
  mingguan_pusat: before('acceptDifferences'),
  telaah_pasti: before('judgePasanganPasti'),
  async lintas(at, ask) {
    const { pasangan_id } = await before('tellLintas')(at)
    const asked = 'select individu_id from tugas_lintas where pasangan_id = $1'
    const { rows } = await at.regency.testDb.owner.query(asked, [pasangan_id])
    await post(ask, 'operator_desa', 'individu/proposePerson', rows[0])
  },
  pindah: before('answerPindah'),
  async nik_dilindungi({ regency }) {
    const { owner } = regency.testDb
    const her = await createByNik(regency, 'Lestari Lupa', '3201015708800042')
    const { perkara_id, warga } = await createCase(regency, 'Lestari Lagi')
    await seal(regency, her)
    await owner.query(
      'update individu set nik_bi = (select nik_bi from nik_indeks where individu_id = $2) where individu_id = $1',
      [warga.individu_id, her],
    )
    await act(regency, 'sistem', ({ tx }) =>
      insertRows(tx, 'anomali', [{ ...anomaliOf({ perkara_id, ...BOGOR }), segel: 2 }]),
    )
  },
  kematian: after('operator_desa', 'tellKematian'),
  desil: unranked,
  tanya_desil: unranked,
  kuorum: before('allowMusyawarah'),
  surat_camat: before('recordIzinMusyawarah'),
  // only a disaster's list can be late: the system freezes the others
  async bekukan({ regency }) {
    const step = usulan.find('freezeBatch', 'kemensos', 'layak')[0] ?? assert.fail('no such step')
    await reachStart(regency, { declared: verifyUsulan, step, nama: 'Korban Banjir' })
  },
  cetak_surat: before('printSurat'),
  tanda_tangan: before('recordPengesahan'),
  unggah_surat: before('recordPengesahan'),
  siapkan_berkas: before('preparePenyerahan'),
  serahkan_berkas: before('recordPenyerahan'),
  tanda_terima: before('recordPenyerahan'),
  izin: async ({ regency }) =>
    seal(regency, (await createCase(regency, 'Ditanya', 'layak')).warga.individu_id),
  mutasi_bpjs: before('reportMutasi'),
  bpjs: before('deliverBerkasBpjs'),
  async penetapan(at, ask) {
    const sent = { ...(await before('recordPengesahan')(at)), peristiwa_id: randomUUID() }
    for (const peran of ['verifikator', 'kepala_opd'])
      await post(ask, peran, 'pengesahan/recordPengesahan', sent)
    await at.regency.testDb.setJam(`${nextPeriode(at.periode)}-01T09:00:00+07:00`)
  },
  async penahanan({ regency, periode }, ask) {
    await runWithout(regency)
    await createFamily(regency, 'Dik Dini', DESA, { program: 'PKH', head: { tanggal_lahir: '2024-04-01' } })
    await readPaymentList(ask, 'PKH', periode)
  },
  async belum_diambil({ regency }) {
    await runWithout(regency)
    await seal(regency, (await createFamily(regency, 'Kak Sinta', DESA, { program: 'BPNT' })).individu_id)
  },
  async daftar_tertunda({ regency, periode }) {
    await regency.testDb.owner.query(
      `with taken as (
         insert into penerima_berkas (berkas_id, kode, program, periode, wilayah, isi_daftar, bentuk, pengambil_id, peran, tercatat, kode_kabkota)
         values ($1, 'TERTUNDA', 'BPNT', $2, '3201', 'susulan', 'csv', $3, 'kepala_opd', true, '3201') returning *)
       insert into penerima_unduhan (unduhan_id, berkas_id, tempat, dilindungi, tertunda, pasti, waktu, kode_kabkota)
       select berkas_id, berkas_id, '{}', '{}', '{}', true, waktu, kode_kabkota from taken`,
      [randomUUID(), periode, regency.petugas.hendra],
    )
  },
  async susulan({ regency, periode }) {
    const { individu_id, keluarga_id } = await createCitizen(regency, 'Bu Terlewat')
    const place = { tempat_id: keluarga_id, keluarga_id, individu_id, kode_desa: DESA, ...BOGOR }
    const month = {
      program: 'BPNT',
      periode,
      sebab: 'terlewat',
      nilai: null,
      dasar_id: randomUUID(),
    } as const
    await act(regency, 'sistem', (own) => oweArrears(own, [{ ...place, ...month }]))
  },
  temuan_bayar: payStranger,
  tanya_penyalur: leaveUnreported,
  penerima_mirip: (at) => listAlike(at),
  penerima_ganda: listTwice,
  penerima_pergi: async (at) => reportDeath(at.regency, (await prepareAnggaran(at, 'sah')).individu_id),
  temuan_desa: openForDead,
  penerima_dilindungi: dropSealed,
  temuan_warga: sayCut,
  catatan_kepala_opd: before('confirmCatatan'),
  catatan_verifikator: after('kepala_opd', 'recordPeserta'),
  catat_jawaban: before('recordJawaban'),
  sisa_jawaban: before('closeTugasJawaban'),
  async jawaban_penyedia({ regency }, ask) {
    const perkara_id = randomUUID()
    await askFor(regency, perkara_id, await createCitizen(regency, 'Pak Rebo'), 'alat_bantu')
    const penyedia_id = await offer(regency, 'alat_bantu')
    await post(ask, 'verifikator', `perkara/${perkara_id}/sendPelayanan`, {
      penyedia_id,
      dipastikan: 'Ia setuju.',
    })
    await answerByLink(regency.setara, { perkara_id, urutan: 2, ...BOGOR }, { jawaban: 'diberikan', isi: '' })
  },
  tawaran: before('recordTawaran'),
  kebijakan: before('reportKebijakan'),
  panggilan: before('recordPanggilan'),
  pengakuan: before('confirmPetugas'),
  async terhalang({ regency }) {
    const { individu_id } = (await createCase(regency, 'Made Asih', 'perlu_perbaikan')).warga
    await regency.testDb.owner.query(
      `insert into anomali_individu (individu_id, kode, tenggat, kode_desa, kode_kabkota)
       values ($1, '{A15}', jam() + interval '30 days', $2, '3201')`,
      [individu_id, DESA],
    )
  },
  terhalang_rujuk: before('referTerhalang'),
  bukaan: before('checkBukaan'),
  temuan_bukaan: before('closeTemuanBukaan'),
  permintaan: before('refusePermintaan'),
  luar: before('answerLuar'),
  kabar: before('handKabar'),
  surat_keputusan: before('undoHandKabar'),
  janji: ({ regency, periode }) => createSigner(regency, `Berisyarat ${periode}`, 'diajukan'),
  belum_terpenuhi: before('recordPertemuan'),
  temuan: before('settleTindakLanjut'),
  kiriman: before('settleKiriman'),
  ponsel: ({ regency }) =>
    regency.testDb.owner.query(
      `insert into ponsel (ponsel_id, petugas_id, penelitian, kunci_enc, terhubung_pada, belum_terkirim, kode_kabkota)
       values (gen_random_uuid(), $1, false, '', jam() - interval '30 days', 2, '3201')`,
      [regency.petugas.asep],
    ),
  persetujuan_kepala_opd: after('verifikator', 'recordPengesahan'),
  persetujuan_verifikator: recordForVillage,
  persetujuan_tahap: after('kepala_opd', 'decideSusulanBulk'),
  persetujuan_camat: recordForVillage,
  persetujuan_admin_kabkota: fileTakenBack('admin_kabkota'),
  persetujuan_pusdatin: fileTakenBack('pusdatin'),
  persetujuan_menteri: after('pusdatin', 'publishProgram'),
  rancangan: before('answerRancangan'),
  rancangan_dini: before('explainRancangan'),
  paraf_penarikan: takenBack(({ tindakan }) => tindakan === 'mergeUsulan'),
  pencatatan: takenBack(({ peran }) => peran === 'luar', DOKUMEN_SAMPLE),
  pengasuhan: before('recordPengasuhan'),
  penanggung: before('acceptProtected'),
  tanpa_penanggung: ({ regency }) => handOverSealed(regency, 'Tanpa petugas', null),
  segel_kotak: before('recordKerahasiaan'),
  tanya_dilindungi: before('recordJawabanPenerima'),
  arti_keadaan: before('explainKeadaan'),
  desa_lama: before('assignVillage'),
  // by now some data are two years old
  dibagikan: before('recordKunjungan'),
  async ubahan_ditolak({ regency, periode, hari }, ask) {
    const { owner } = regency.testDb
    const { individu_id, keluarga_id } = await createCitizen(regency, 'Bu Darsih')
    await listCitizen(regency, individu_id, periode)
    await owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', $2, 1, '3201')`,
      [keluarga_id, hari],
    )
    await post(ask, 'pusdatin', 'kuota/recordKuota', {
      ...BOGOR,
      program: 'BPNT',
      periode,
      jumlah: 10,
      dasar: 'SK 9/2026',
    })
    const said = { individu_id, menurut: 'dokumen', mulai: hari, bukti: 'KTP dilihat.' }
    await post(ask, 'verifikator', 'individu/correctIndividu', { ...said, nik: '3201015708610077' })
    await noteChanges(regency)
    await post(ask, 'kepala_opd', 'catatan_bantuan/refuseCatatan', { catatan_dipilih: [keluarga_id] })
  },
  async ubahan_sampel({ regency, periode, hari }, ask) {
    const { individu_id } = await createCitizen(regency, 'Bu Terundi')
    await listCitizen(regency, individu_id, periode)
    const kuota = { ...BOGOR, program: 'BPNT', periode, jumlah: 10, dasar: 'SK 9/2026' }
    await post(ask, 'pusdatin', 'kuota/recordKuota', kuota)
    const said = { individu_id, menurut: 'dokumen', mulai: hari, bukti: 'KTP dilihat.' }
    await post(ask, 'verifikator', 'individu/correctIndividu', { ...said, pekerjaan: 9 })
    await regency.testDb.setJam(`${nextPeriode(periode)}-01T09:00:00+07:00`)
    await noteChanges(regency)
  },
  async ditanya({ regency, periode }) {
    const { individu_id, keluarga_id } = await createCitizen(regency, 'Dik Adit')
    const list = { ...BOGOR, program: 'PKH', periode }
    const fall = {
      keluarga_id,
      individu_id,
      mulai: periode,
      jumlah: 0,
      ditanya: [individu_id],
      tersegel_id: null,
    }
    await act(regency, 'sistem', (own) => replaceRamalan(own, list, [], [{ ...fall, sebab: 'waktu' }]))
  },
  buka_tahap: (at) => prepareAnggaran(at, 'sah'),
  buka_tahap_desa: (at) => prepareAnggaran(at, 'sah', 'rina'),
  sampel_tunai: drawPaid,
  async bantuan_darurat(at) {
    await listEvacuee(at)
  },
  async kuasa({ regency }) {
    await runWithout(regency)
    const { individu_id } = await createFamily(regency, 'Mbah Terbaring', DESA, { program: 'BPNT' })
    const entry = { akomodasi_id: randomUUID(), individu_id, perkara_id: null, ...BOGOR }
    await act(regency, 'budi', (own) => recordNeeds(own, [{ ...entry, taraf: 'tetap', needs: ['di_rumah'] }]))
  },
  // last, because a difference from the log holds up other acts
  selisih: before('acceptSelisih'),
  selisih_pusat: before('acceptSelisih'),
  selisih_daerah: before('acceptSelisih'),
  selisih_dpo: before('acceptSelisih'),
  async siapa_membayar({ regency, periode }) {
    for (const kode_mitra of ['inspektorat', 'bank-diam'])
      await createMitra(regency, { kode_mitra, hari_terakhir: `${nextPeriode(periode)}-28` }, true)
    // as an earlier release stored them
    await regency.testDb.owner.query(`update mitra_izin set membayar = null
      where mitra_id in (select mitra_id from mitra where kode in ('inspektorat', 'bank-diam'))`)
  },
}
