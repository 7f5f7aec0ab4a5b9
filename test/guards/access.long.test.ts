import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance, LightMyRequestResponse } from 'fastify'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { createImporDeps } from '../../src/main/assembly/impor-deps.ts'
import { continueImpor } from '../../src/intake/impor/impor-jobs.ts'
import { sealIndividu } from '../../src/core/penduduk/change-individu.ts'
import type { AnyAct, CaseAct, OfficeAct } from '../../src/core/perkara/act.ts'
import { getRow } from '../../src/core/perkara/perkara-store.ts'
import { isOn, stepsOfAct } from '../../src/core/perkara/steps.ts'
import { PERAN_PETUGAS, type PeranPetugas } from '../../src/core/petugas/petugas.ts'
import { createPenugasan, createPetugas } from '../../src/core/petugas/petugas-store.ts'
import { createToken } from '../../src/core/petugas/token-store.ts'
import { addFoto, listFoto } from '../../src/intake/usulan/foto-store.ts'
import { recordRencana } from '../../src/measures/rencana/record-rencana.ts'
import { MOVED } from '../../src/core/perkara/office/moved.ts'
import { INBOX } from '../../src/core/perkara/queue/queue-address.ts'
import { APP_PATH, SHELL } from '../../src/channels/lapangan/app/bundle.ts'
import { WORKED } from '../support/measures/board.ts'
import { createCase, sendOffice } from '../support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { createPasangan } from '../support/records/pasangan.ts'
import {
  act,
  actor,
  createRegency,
  createCitizen,
  DESA,
  programOf,
  type Regency,
} from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

const PUBLIC = 'publik'
type Role = PeranPetugas | typeof PUBLIC
interface Entry {
  open: readonly Role[]
  /** Roles that see the person's name on the page, and roles that see the name of a sealed person. */
  plain?: readonly Role[]
  sealed?: readonly Role[]
}

const ALL: readonly Role[] = PERAN_PETUGAS
const ANYBODY: readonly Role[] = [...ALL, PUBLIC]
const WORKERS: readonly Role[] = ['petugas_lapangan', 'verifikator', 'kepala_opd', 'pusdatin']
const SEARCHERS: readonly Role[] = ['operator_desa', ...WORKERS]
const PAIRS: readonly Role[] = ['verifikator', 'pusdatin']
const MENDERS: readonly Role[] = ['operator_desa', 'verifikator', 'dukcapil']
/** Who answers for a place. */
const ANSWERABLE: readonly Role[] = [
  ...(['operator_desa', 'camat', 'verifikator', 'kepala_opd', 'admin_kabkota'] as const),
  ...(['auditor', 'provinsi', 'pusdatin', 'menteri'] as const),
]
const SENDERS: readonly Role[] = [
  'operator_desa',
  'petugas_lapangan',
  'verifikator',
  'perguruan_tinggi',
  'peneliti',
]
const RESCUERS: readonly Role[] = [
  'petugas_lapangan',
  'verifikator',
  'kepala_opd',
  'perguruan_tinggi',
  'peneliti',
]
const ACCOUNTANTS: readonly Role[] = [
  'verifikator',
  'kepala_opd',
  'penandatangan',
  'admin_kabkota',
  'pengawas',
  'auditor',
  'provinsi',
]
const IMPORTERS: readonly Role[] = ['operator_desa', 'admin_kabkota']

/** The same page in another language, which redirects to the page itself. */
const LANGUAGE = /^\w+ \/(id|en|jv|su)(\/|$)/
/** Pages for everybody. To see personal data there, one needs a ticket and its PIN, or a companion's passkey. */
const CITIZENS =
  /^\w+ \/($|sehat|metrics|log($|\/)|gaya-|huruf-|ponsel-|cari-|kerja-|kantor-|kunci-|peta-|sw\.js|ikon|manifest|luring|tersimpan|bantuan|angka|rancangan|survei|surat|bukti|cek|desa|daftar|keluar$|kunjungi|usul|sanggah(?!an)|aduan|berhenti|pelayanan|penyedia|keliru$|kemudahan$|sms-kertas$|lainnya$|kasus|formulir\.pdf|bulan|pendamping|suara\/|isyarat\/|logo\/)/

/** For other systems, with keys of their own (src/benefits/mitra): officers' tokens open none of them. */
const MITRA = /^POST \/registry\/|^\w+ \/mitra\//

/** Which roles may use the other routes. Without `open`, as the acts of the route's noun say. */
const ROUTES: Readonly<Record<string, Partial<Entry>>> = {
  'GET /petugas/masuk': { open: [PUBLIC] },
  'POST /petugas/masuk/kunci/mulai': { open: ANYBODY },
  'POST /petugas/masuk/kunci': { open: ANYBODY },
  'GET /petugas/masuk/sandi': { open: ANYBODY },
  'POST /petugas/masuk/sandi': { open: ANYBODY },
  'GET /petugas/masuk/lagi': { open: ANYBODY },
  // the field app's own files, which hold no data
  ...Object.fromEntries([...SHELL, 'sw.js'].map((name) => [`GET ${APP_PATH}${name}`, { open: ANYBODY }])),
  // opens with the code of an invitation
  'GET /petugas/undangan/:kode': { open: [] },
  'POST /petugas/undangan/:kode/mulai': { open: ANYBODY },
  'POST /petugas/undangan/:kode': { open: ANYBODY },
  'GET /petugas/undangan/:kode/sandi': { open: [] },
  'POST /petugas/undangan/:kode/sandi': { open: ANYBODY },
  'GET /petugas/akun': { open: ALL },
  'POST /petugas/akun': { open: ALL },
  'GET /petugas/petugas/tim': { open: ['admin_kabkota', 'pusdatin'] },
  'POST /petugas/petugas/tim': { open: ['admin_kabkota', 'pusdatin'] },
  'GET /petugas/kantor': { open: ['kepala_opd', 'admin_kabkota'] },
  'GET /petugas/bulan': {
    open: ['operator_desa', 'verifikator', 'kepala_opd', 'penandatangan', 'pusdatin', 'menteri'],
  },
  'GET /petugas/pengakuan': { open: ['kepala_opd', 'dpo', 'auditor', 'pusdatin'] },
  'GET /petugas/peran': { open: ALL },
  'POST /petugas/peran': { open: ANYBODY },
  'POST /petugas/keluar': { open: ANYBODY },
  'GET /petugas': { open: ALL },
  'GET /petugas/kasus/:perkara_id': { open: SEARCHERS, plain: SEARCHERS, sealed: WORKERS },
  'POST /petugas/kasus/:perkara_id': {
    // Kemendagri is told that there is no such case (papan.long.test.ts)
    open: [...SEARCHERS, 'kemendagri', 'perguruan_tinggi', 'dukcapil', 'petugas_faskes'],
    plain: SEARCHERS,
  },
  // no step of these cases was recorded
  'GET /petugas/kasus/:perkara_id/dokumen/:pencatatan_id': { open: [] },
  'GET /petugas/kasus/:perkara_id/lembar': { open: [] },
  'GET /petugas/dokumen/:pencatatan_id': { open: [] },
  'GET /petugas/individu/:individu_id/pindah.pdf': { open: [] },
  // no request has a note here (whatsapp.long.test.ts)
  'GET /petugas/rekaman/:rekaman_id': { open: [] },
  'GET /petugas/foto/:foto_id': { open: WORKERS },
  // these two people's home has no photo
  'GET /petugas/foto-hunian/:foto_id': { open: [] },
  // those whom the officer has opened lately, and who were proposed last
  'GET /petugas/individu': { plain: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'] },
  // these ask for the purpose before they show a name
  'GET /petugas/keluarga/:keluarga_id': { open: SEARCHERS },
  'GET /petugas/keluarga/:keluarga_id/dtsen': { open: SEARCHERS },
  'GET /petugas/individu/:individu_id': { open: SEARCHERS },
  // these two people are not in the register
  'GET /petugas/individu/:individu_id/surat.pdf': { open: [] },
  // these two cases are no reactivations
  'GET /petugas/kasus/:perkara_id/reaktivasi.pdf': { open: [] },
  'POST /petugas/kasus/:perkara_id/foto': { open: ['petugas_lapangan', 'verifikator'] },
  'POST /petugas/individu/:individu_id/foto': { open: ['petugas_lapangan', 'verifikator'] },
  'GET /petugas/panduan/:panduan': { open: [] },
  'GET /petugas/panduan/:panduan/cetak.pdf': { open: [] },
  'GET /petugas/panduan/gambar/:panduan': { open: [] },
  'GET /petugas/bnba/cocokkan': { open: SEARCHERS },
  'POST /petugas/bnba/cocokkan': { open: SEARCHERS },
  // no act is chosen, so nobody is named
  'GET /petugas/bnba/tindak': { open: SEARCHERS },
  'POST /petugas/bnba/tindak': { open: SEARCHERS },
  'GET /petugas/perbaiki': { open: MENDERS },
  // nothing is wrong about these two people, so nobody may open them from here
  'GET /petugas/perbaiki/:individu_id': { open: [] },
  'POST /petugas/perbaiki/:individu_id': { open: MENDERS },
  'GET /petugas/rencana/lampiran.xlsx': { open: ['kepala_opd', 'admin_kabkota'] },
  'GET /petugas/rencana/medan.xlsx': { open: ['kepala_opd', 'admin_kabkota'] },
  'GET /petugas/rencana/keputusan.pdf': { open: ['kepala_opd', 'admin_kabkota'] },
  'GET /petugas/papan': {
    open: ['kepala_opd', 'admin_kabkota', 'provinsi', 'kemendagri', 'pusdatin', 'menteri'],
  },
  'GET /petugas/papan/laporan.json': { open: ['kepala_opd', 'admin_kabkota'] },
  'GET /petugas/kemajuan': { open: ANSWERABLE },
  'GET /petugas/kemajuan.csv': { open: ANSWERABLE },
  'GET /petugas/kemajuan.xlsx': { open: ANSWERABLE },
  // rules are no secret; only who proposes and publishes new numbers tries them
  // there is no event to look at
  'GET /petugas/pendataan/:kejadian_id.pdf': { open: [] },
  'GET /petugas/pendataan/:kejadian_id/kebutuhan.:bentuk': { open: [] },
  'POST /petugas/pendataan/:kejadian_id/kebutuhan.:bentuk': { open: ALL },
  'GET /petugas/musyawarah/:musyawarah_id/disepakati.xlsx': { open: [] },
  'POST /petugas/musyawarah/:musyawarah_id/disepakati.xlsx': { open: ALL },
  'GET /petugas/musyawarah/belum-diketik.xlsx': { open: [] },
  'POST /petugas/musyawarah/belum-diketik.xlsx': { open: ALL },
  'GET /petugas/keluarga/:keluarga_id/desil.pdf': { open: [] },
  'POST /petugas/keluarga/:keluarga_id/desil.pdf': { open: ALL },
  'GET /petugas/program': { open: ALL },
  'GET /petugas/program/:program': { open: ALL },
  'GET /petugas/program/:program/aturan': { open: ALL },
  // the village's offices read only a village's own programme
  'GET /petugas/program/:program/temuan': {
    open: ['verifikator', 'kepala_opd', 'pusdatin', 'pengawas', 'auditor'],
  },
  // an officer of the whole nation first chooses a regency
  'GET /petugas/program/:program/laporan': {
    open: [...ACCOUNTANTS, 'pemilik_program', 'pusdatin', 'menteri'],
  },
  'GET /petugas/program/:program/laporan.pdf': { open: [...ACCOUNTANTS, 'pemilik_program'] },
  'GET /petugas/program/:program/laporan.xlsx': { open: [...ACCOUNTANTS, 'pemilik_program'] },
  'GET /petugas/program/:program/laporan-nama.xlsx': {
    open: ['verifikator', 'kepala_opd', 'pengawas', 'auditor'],
  },
  'POST /petugas/program/:program/laporan-nama.xlsx': { open: ALL },
  'GET /petugas/program/:program/coba': { open: ['pusdatin', 'menteri'] },
  // only for a programme made by form: src/benefits/anggaran/anggaran.long.test.ts
  'GET /petugas/program/:program/penerima': { open: [] },
  'POST /petugas/program/:program': { open: ALL },
  'POST /petugas/program/:program/penerima/:aksi': { open: ALL },
  'GET /petugas/program/:program/pemantauan.xlsx': { open: [] },
  'POST /petugas/program/:program/pemantauan.xlsx': { open: ALL },
  'GET /petugas/program/:program/penerima.:bentuk': { open: [] },
  'POST /petugas/program/:program/penerima.:bentuk': { open: ALL },
  'GET /petugas/program/:program/calon': { open: [] },
  'POST /petugas/program/:program/calon': { open: ALL },
  'GET /petugas/program/:program/tahap/:periode/tunai': { open: [] },
  'POST /petugas/program/:program/tahap/:periode/tunai': { open: ALL },
  'GET /petugas/program/:program/tahap/:periode/bank.:bentuk': { open: [] },
  'POST /petugas/program/:program/tahap/:periode/bank.:bentuk': { open: ALL },
  'GET /petugas/program/:program/tahap/:periode/tanda-terima.pdf': { open: [] },
  'POST /petugas/program/:program/tahap/:periode/tanda-terima.pdf': { open: ALL },
  'GET /petugas/program/:program/tahap/:periode/undangan': { open: [] },
  'GET /petugas/program/:program/tahap/:periode/undangan.pdf': { open: [] },
  'POST /petugas/program/:program/tahap/:periode/undangan.pdf': { open: ALL },
  'GET /petugas/program/:program/tahap/:periode/pengumuman.pdf': { open: [] },
  'GET /petugas/program/:program/tahap/:periode/foto': { open: [] },
  'GET /petugas/program/:program/tahap/:periode/foto/:nomor': { open: [] },
  'GET /petugas/program/sampel': { open: ['verifikator', 'kepala_opd'] },
  'POST /petugas/program/sampel': { open: ['verifikator', 'kepala_opd'] },
  'GET /petugas/program/:program/sk/:sk_id': { open: [] },
  'POST /petugas/program/:program/sk/:sk_id': { open: ALL },
  'GET /petugas/program/:program/sk/:sk_id/lampiran.pdf': { open: [] },
  'POST /petugas/program/:program/sk/:sk_id/lampiran.pdf': { open: ALL },
  'GET /petugas/program/:program/sk/:sk_id/keputusan.docx': { open: [] },
  'GET /petugas/program/:program/sk/:sk_id/berita-acara.docx': { open: [] },
  'GET /api/v1/indikator': { open: ALL },
  'GET /petugas/indikator/:indikator': { open: ['kepala_opd', 'provinsi', 'pusdatin', 'menteri'] },
  'GET /petugas/mutu': { open: ['kepala_opd', 'perguruan_tinggi', 'auditor', 'pusdatin'] },
  // there is no survey
  'GET /petugas/survei/:survei_id/berkas/:nama': { open: [] },
  'GET /petugas/survei/:survei_id/telaah': { open: [] },
  'POST /petugas/survei/:survei_id/telaah': { open: ['perguruan_tinggi', 'peneliti'] },
  // who only reads comes from the list of sections
  'GET /petugas/bukaan': {
    open: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd', 'dpo', 'auditor', 'pusdatin'],
  },
  'GET /petugas/temuan_bukaan': {
    open: ['kepala_opd', 'admin_kabkota', 'pengawas', 'dpo', 'auditor', 'pusdatin'],
  },
  // nobody was looked up
  'GET /petugas/bukaan/orang/:lihat_id': { open: [] },
  'GET /petugas/pengesahan': { open: ['verifikator', 'kepala_opd', 'penandatangan'] },
  'GET /petugas/daerah': { open: ['verifikator', 'kepala_opd', 'penandatangan'] },
  'GET /petugas/daftar': { open: ['pemilik_program', 'pusdatin', 'menteri'] },
  'GET /petugas/peserta/:berkas_id.csv': { open: [] },
  'POST /petugas/peserta/:berkas_id.csv': { open: ALL },
  // only who took a list downloads it
  'GET /petugas/penerima/:berkas_id/daftar.:bentuk': { open: [] },
  'GET /petugas/penerima/:berkas_id/sidik': { open: [] },
  'GET /petugas/unduhan': { open: ['operator_desa', 'verifikator', 'kepala_opd', 'pusdatin'] },
  'GET /petugas/unduhan/:unduhan_id/berkas': { open: [] },
  'GET /petugas/salinan/:salinan_id/berkas': { open: [] },
  'GET /petugas/pemadanan/:daftar_id/daftar.:bentuk': { open: [] },
  'GET /petugas/kematian': { open: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'] },
  'GET /petugas/angka': { open: ['kepala_opd', 'provinsi', 'pusdatin', 'menteri'] },
  'GET /petugas/rute': { open: ['petugas_lapangan', 'perguruan_tinggi', 'peneliti'] },
  'GET /petugas/peta/:kode_desa': { open: ['petugas_lapangan', 'verifikator', 'kepala_opd', 'pusdatin'] },
  'GET /petugas/peta/ubin.json': { open: ALL },
  // no such task, submission or photo exists
  'GET /petugas/rute/:tugas_id': { open: [] },
  'POST /petugas/rute/:tugas_id': { open: SENDERS },
  'GET /petugas/kiriman': { open: [...SENDERS, 'kepala_opd'] },
  'GET /petugas/kiriman/lihat/:terima_id': { open: [] },
  'POST /petugas/kiriman/lihat/:terima_id/foto': { open: ['petugas_lapangan', 'perguruan_tinggi'] },
  'GET /petugas/kiriman/foto/:foto_id': { open: [] },
  'GET /petugas/kiriman/temuan': { open: [] },
  'POST /petugas/kiriman/temuan': { open: ['verifikator'] },
  'POST /petugas/lapangan/api/ponsel/:ponsel_id/kiriman/:kiriman_id/buka': { open: SENDERS },
  'GET /petugas/kiriman/berkas': { open: RESCUERS },
  'POST /petugas/kiriman/berkas': { open: RESCUERS },
  'POST /petugas/lapangan/api/ponsel': { open: SENDERS },
  'POST /petugas/lapangan/api/ponsel/:ponsel_id/daftar': { open: SENDERS },
  'POST /petugas/lapangan/api/ponsel/:ponsel_id/keadaan': { open: SENDERS },
  'POST /petugas/lapangan/api/ponsel/:ponsel_id/kiriman/:kiriman_id': { open: SENDERS },
  'POST /petugas/lapangan/api/ponsel/:ponsel_id/kiriman/:kiriman_id/foto/:sidik': { open: SENDERS },
  // the last two are led to the rounded figures; names need a purpose (bnba.long.test.ts)
  'GET /petugas/bnba': { open: [...SEARCHERS, 'provinsi', 'kemendagri'] },
  'GET /petugas/cakupan': { open: SEARCHERS },
  'GET /api/v1/bnba': { open: SEARCHERS },
  'GET /api/v1/bnba/nama': { open: [] },
  'GET /petugas/desa': { open: ['operator_desa'], plain: ['operator_desa'] },
  'GET /petugas/kartu': { open: ['operator_desa', 'verifikator'] },
  'POST /petugas/kartu/kartu.pdf': { open: ALL },
  'GET /petugas/kabar/surat.pdf': {
    open: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'],
  },
  'GET /petugas/musyawarah/agenda.pdf': { open: [] },
  'GET /petugas/musyawarah/:musyawarah_id/berita-acara.pdf': { open: [] },
  'GET /petugas/musyawarah/:musyawarah_id/pindaian': { open: [] },
  'GET /petugas/formulir': { open: ['operator_desa', 'verifikator'] },
  'POST /petugas/formulir': { open: ['operator_desa', 'verifikator'] },
  'GET /petugas/formulir/sanggahan': { open: ['operator_desa', 'verifikator'] },
  'POST /petugas/formulir/sanggahan': { open: ['operator_desa', 'verifikator'] },
  'GET /petugas/formulir/keberatan': { open: ['operator_desa', 'verifikator'] },
  'POST /petugas/formulir/keberatan': { open: ['operator_desa', 'verifikator'] },
  'POST /petugas/formulir/pin': { open: ALL },
  'GET /petugas/cari': { open: SEARCHERS },
  'POST /petugas/cari': { open: ALL },
  'GET /petugas/telaah': { open: PAIRS },
  'GET /petugas/telaah/ukuran': { open: PAIRS },
  'GET /petugas/telaah/:pasangan_id': { open: PAIRS, plain: PAIRS, sealed: PAIRS },
  'POST /petugas/telaah/:pasangan_id': { open: ALL },
  'POST /petugas/telaah/:pasangan_id/lepas': { open: ALL },
  'GET /petugas/lintas': { open: ['operator_desa', 'verifikator'] },
  'GET /petugas/lintas/:pasangan_id': { open: [] },
  'POST /petugas/lintas/:pasangan_id': { open: ALL },
  'GET /petugas/panggilan': { open: ['verifikator'] },
  'GET /petugas/panggilan/:perkara_id': { open: [] },
  'POST /petugas/panggilan/:perkara_id': { open: ['verifikator'] },
  'POST /petugas/panggilan/:perkara_id/cabut': { open: ['verifikator'] },
  'GET /petugas/jawaban/:jawaban_id': { open: [] },
  'GET /petugas/pengesahan/:pengesahan_id': { open: [] },
  'GET /petugas/pengesahan/:pengesahan_id/surat.pdf': { open: [] },
  'GET /petugas/pengesahan/:id/lampiran.pdf': { open: [] },
  'POST /petugas/pengesahan/:id/lampiran.pdf': { open: ALL },
  'GET /petugas/daerah/:id/keputusan.docx': { open: [] },
  'GET /petugas/daerah/:id/lampiran.pdf': { open: [] },
  'POST /petugas/daerah/:id/lampiran.pdf': { open: ALL },
  'GET /petugas/pengesahan/:pengesahan_id/bertanda-tangan': { open: [] },
  'GET /petugas/penyerahan/:penyerahan_id': { open: [] },
  'GET /petugas/penyerahan/:penyerahan_id/berkas/:nama': { open: [] },
  'POST /petugas/penyerahan/:penyerahan_id/berkas/:nama': { open: ALL },
  'GET /petugas/penyerahan/:penyerahan_id/keluarga/:nomor': { open: [] },
  'POST /petugas/penyerahan/:penyerahan_id/keluarga/:nomor': { open: ALL },
  'POST /dukcapil/perubahan': { open: ['dukcapil'] },
  'POST /impor/usulan': { open: ALL },
  'POST /petugas/impor': { open: ALL },
  'GET /petugas/impor': { open: [...IMPORTERS, 'verifikator', 'pusdatin'] },
  'GET /petugas/impor/susunan': {
    open: [...IMPORTERS, 'verifikator', 'kepala_opd', 'pusdatin', 'pemilik_program'],
  },
  'GET /petugas/impor/susunan/:susunan_id/susunan.json': { open: [] },
  'GET /petugas/impor/contoh.xlsx': { open: ALL },
  'GET /petugas/impor/register': { open: ['admin_kabkota', 'pusdatin'] },
  'GET /petugas/impor/register/ekspor.csv': { open: [] },
  'POST /petugas/impor/register/ekspor.csv': { open: ALL },
  'GET /petugas/impor/:impor_id/tanda/:nama': { open: [] },
  'POST /petugas/impor/:impor_id/tanda/:nama': { open: ALL },
  // only its sender can change a file's reading
  'GET /petugas/impor/:impor_id/kolom': { open: ['operator_desa'] },
  'POST /petugas/impor/:impor_id/kolom': { open: ALL },
  'POST /petugas/impor/:impor_id/teruskan': { open: ALL },
  'GET /petugas/beda': { open: ['verifikator', 'kepala_opd'] },
  'GET /petugas/giliran': { open: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'] },
  'GET /petugas/impor/:impor_id/baris/:baris': { open: [] },
  'POST /petugas/impor/:impor_id/baris/:baris': { open: ALL },
  'GET /impor/:impor_id': { open: IMPORTERS },
  'GET /petugas/impor/:impor_id': { open: IMPORTERS },
  'GET /impor/:impor_id/beda': { open: IMPORTERS },
  'GET /petugas/impor/:impor_id/beda': { open: IMPORTERS },
  'GET /impor/:impor_id/hasil.csv': { open: IMPORTERS },
  'GET /impor/:impor_id/hasil.xlsx': { open: IMPORTERS },
  'GET /petugas/impor/:impor_id/hasil.csv': { open: IMPORTERS },
  'GET /petugas/impor/:impor_id/hasil.xlsx': { open: IMPORTERS },
  'GET /.well-known/jwks.json': { open: ANYBODY },
  'GET /api': { open: ANYBODY },
  'GET /api/openapi.json': { open: ANYBODY },
  'GET /api/rujukan': { open: ANYBODY },
  'GET /api/rujukan/rapidoc.js': { open: ANYBODY },
  'GET /api/v1/perkara/:perkara_id': { open: SEARCHERS, plain: SEARCHERS, sealed: WORKERS },
  'POST /api/v1/berkas': {
    open: [
      'provinsi',
      'kemendagri',
      'operator_desa',
      'camat',
      'verifikator',
      'kepala_opd',
      'admin_kabkota',
      'pemilik_program',
      'pusdatin',
    ],
  },
  // show the names of waiting cases, except for sealed people
  'GET /petugas/tugas': { open: ALL, plain: ['verifikator', 'pusdatin'] },
  'GET /petugas/usulan': { plain: ['verifikator'] },
  'GET /petugas/usulan/verifyUsulan': { open: ['verifikator'], plain: ['verifikator'] },
  'POST /petugas/usulan/verifyUsulan': { open: ['verifikator'], plain: ['verifikator'] },
}

/** Roles that may use a route: from the list above, or from the step tables and the declarations of acts. */
function rolesOf(route: string): Entry | undefined {
  const written = MITRA.test(route) ? { open: [] } : ROUTES[route]
  const [noun = '', tindakan] = (/^\w+ \/(?:petugas|api\/v1)\/(.+)$/.exec(route)?.[1] ?? '').split(
    /\/(?:.*\/)?/,
  )
  // these only lead to another page
  if (noun in MOVED && route === `GET /petugas/${noun}`) return { open: [] }
  const acts = ACTS.filter((act) => !('through' in act && act.through))
  const own = acts.filter((act) => nounOf(act) === noun || noun === 'perkara')
  const named = own.filter((act) => tindakan === undefined || act.tindakan === tindakan)
  // every party is on this installation: what stands in for one has no page, and its officers are told why
  const open = named.filter((act) => !('pihak' in act && route.startsWith('GET'))).flatMap(humansOf)
  return written || named.length > 0 ? { open, ...written } : undefined
}

function nounOf(act: AnyAct): string {
  return 'kind' in act ? (act as CaseAct).kind.jenis : act.noun
}

function humansOf(act: AnyAct): Role[] {
  const steps = 'kind' in act ? stepsOfAct(act as CaseAct).filter((step) => isOn(step, [])) : []
  const { oleh = [], kedua = '', pairs = [] } = act as Partial<OfficeAct>
  const roles: string[] = [...steps.flatMap((step) => [step.peran, step.peran_kedua]), ...oleh, kedua]
  roles.push(...pairs.flatMap((pair) => [...pair.oleh, pair.kedua]))
  return ALL.filter((role) => roles.includes(role))
}

/** Two people whose names occur nowhere else. The second is sealed. */
const PEOPLE = { plain: 'Zulaikha Penanda', sealed: 'Qomariyah Rahasia' } as const
type Subject = keyof typeof PEOPLE
type Params = Readonly<Record<string, string>>

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
let routes: readonly string[]
const params = {} as Record<Subject, Params>
const tokens = new Map<string, string>()

before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  const made = createWholeApp(regency)
  ;({ app, routes } = made)
  await app.ready()
  for (const peran of PERAN_PETUGAS) await appoint(peran)
  await sendOffice(regency, 'hendra', recordRencana, { peristiwa_id: uuidFrom('rencana'), ...WORKED })
  for (const subject of ['plain', 'sealed'] as const) params[subject] = await tellAbout(subject, made.whole)
})
after(async () => {
  await app?.close()
  await testDb?.close()
})

const NATION: readonly string[] = ['pusdatin', 'menteri', 'kemendagri']
const OFFICE: Readonly<Record<string, string>> = { operator_desa: DESA, camat: DESA.slice(0, 6) }

/** Creates an officer for each role in this region, and one for the same role in another region. */
async function appoint(peran: PeranPetugas): Promise<void> {
  const kode = OFFICE[peran] ?? DESA.slice(0, 4)
  const places = NATION.includes(peran)
    ? { inside: '' }
    : { inside: kode, outside: kode.replace('3201', '3301') }
  await act(regency, 'sistem', async (a) => {
    for (const [place, kode_wilayah] of Object.entries(places)) {
      const petugas_id = uuidFrom('petugas', peran, place)
      await createPetugas(a, { petugas_id, nama: `${peran} ${place}` })
      const term = { mulai: '2022-01-01', sampai: null, dasar: 'SK 1/2022' }
      await createPenugasan(a, { petugas_id, peran, kode_wilayah, ...term, ...programOf(peran) })
      tokens.set(`${peran} ${place}`, await createToken(a, { petugas_id, hari: 30 }))
    }
  })
}

/** Creates a case with a photo, a pair of records, and an import that contains the person's name. */
async function tellAbout(
  subject: Subject,
  whole: ReturnType<typeof createWholeApp>['whole'],
): Promise<Params> {
  const nama = PEOPLE[subject]
  const { perkara_id, warga } = await createCase(regency, nama, 'terverifikasi_lapangan')
  const other = await createCitizen(regency, `${nama.split(' ')[0]} Lain`)
  const pasangan_id = await createPasangan(regency, warga.individu_id, other.individu_id)
  const foto_id = await act(regency, 'sistem', async (a) => {
    await addFoto(a, await getRow(a, perkara_id), { jpeg: Buffer.from('gambar'), kecil: null })
    if (subject === 'sealed')
      await sealIndividu(a, {
        individu_id: warga.individu_id,
        sumber: 'petugas',
        tanggal_sumber: '2026-11-10',
      })
    return (await listFoto(a, perkara_id))[0]?.foto_id ?? ''
  })
  const headers = {
    authorization: `Bearer ${tokens.get('operator_desa inside')}`,
    'content-type': 'text/csv',
  }
  const payload = `nik,nama_lengkap,kode_desa,nama_ibu_kandung\n12,Orang Impor,${DESA},Nur Hasanah\n`
  const sent = await app.inject({
    method: 'POST',
    url: `/impor/usulan?nama_berkas=${subject}.csv`,
    headers,
    payload,
  })
  const { impor_id } = sent.json()
  await continueImpor(createImporDeps(whole), actor('sistem'), { impor_id, peran: 'operator_desa' })
  return {
    perkara_id,
    pasangan_id,
    foto_id,
    impor_id,
    individu_id: warga.individu_id,
    keluarga_id: warga.keluarga_id,
    program: 'PKH',
    kode_desa: DESA,
    indikator: 'mutakhir',
  }
}

function fillPath(path: string, subject: Subject): string {
  return path.replaceAll(/:(\w+)/g, (_, name: string) => params[subject][name] ?? uuidFrom(name))
}

let asked = 0
/**
 * Sends a request as an officer ('' is anonymous). Each request comes from another network, so that no rate limit
 * applies. The address of a kind's queue is followed to the inbox.
 */
async function ask(route: string, who: string, subject: Subject): Promise<LightMyRequestResponse> {
  const [method = '', path = ''] = route.split(' ')
  const token = tokens.get(who)
  asked += 1
  const answer = await app.inject({
    method: method as 'GET' | 'POST',
    url: fillPath(path, subject),
    headers: {
      accept: 'text/html',
      origin: 'http://localhost:80',
      ...(token && { authorization: `Bearer ${token}` }),
    },
    remoteAddress: `10.${asked >> 8}.${asked & 255}.1`,
    ...(method === 'POST' && { payload: {} }),
  })
  const { location = '' } = answer.headers
  return method === 'GET' && location.startsWith(INBOX) ? ask(`GET ${location}`, who, subject) : answer
}

/** Whether the sender is allowed: an empty form is then refused because of its fields, not because of the sender. */
function isOpen(route: string, status: number): boolean {
  return route.startsWith('GET') ? status === 200 : status !== 401 && status !== 403
}

test('every route is listed: its roles are written down here or follow from the declaration of an act', () => {
  const unknown = routes.filter((route) => !LANGUAGE.test(route) && !CITIZENS.test(route) && !rolesOf(route))
  assert.deepEqual(unknown, [])
  const gone = Object.keys(ROUTES).filter((route) => !routes.includes(route))
  assert.deepEqual(gone, [], 'no such route')
})

const ACT_NAMES = new Set(ACTS.map(({ tindakan }) => tindakan))
const TURNS = 6

/** One check refuses the other roles at the doors of all acts, so they take turns there. Any other route is tried by all. */
function listTrying(route: string, at: number): readonly Role[] {
  if (IS_FULL || route in ROUTES || !ACT_NAMES.has(route.split('/').at(-1) ?? '')) return ANYBODY
  const { open = [] } = rolesOf(route) ?? {}
  return ANYBODY.filter((role, n) => role === PUBLIC || open.includes(role) || (at + n) % TURNS === 0)
}

test('each route is open only to its roles and in their region, and shows sealed people only to officers who work with them', async () => {
  const found: string[] = []
  const guarded = routes.filter((one) => !LANGUAGE.test(one) && !CITIZENS.test(one))
  // forms first: once an officer has opened the home page, each form makes the next page read all their work again
  const isPage = (route: string) => Number(route.startsWith('GET'))
  for (const [at, route] of guarded.toSorted((a, b) => isPage(a) - isPage(b)).entries()) {
    const trying = listTrying(route, at)
    const seen = await Promise.all(trying.map(async (role) => ({ role, ...(await tryAs(route, role)) })))
    for (const { role, silent } of seen)
      if (silent) found.push(`${route} shows a name to ${role}, and the person can't read that`)
    const { open = [], plain = [], sealed = [] } = rolesOf(route) ?? {}
    const wanted = { open, plain, sealed, outside: [] }
    for (const what of ['open', 'plain', 'sealed', 'outside'] as const) {
      const is = seen.filter((one) => one[what]).map(({ role }) => role)
      const should = ANYBODY.filter((role) => (wanted[what] as readonly Role[]).includes(role))
      if (is.join() !== should.join())
        found.push(`${route} ${what}: ${is.join() || 'nobody'}, not ${should.join() || 'nobody'}`)
    }
  }
  assert.deepEqual(found, [])
})

/**
 * The result of a route for a role: whether it is allowed, whose names it shows, and whether an officer of another
 * region is allowed.
 */
async function tryAs(route: string, role: Role) {
  const one = await ask(route, `${role} inside`, 'plain')
  assert.ok(one.statusCode < 500, `${route} ${role}: ${one.statusCode}`)
  // a role is refused before any person or region is looked at
  const hasSubject = /^GET .*:\w+_id/.test(route) && (IS_FULL || one.statusCode !== 403)
  const hasTwo = hasSubject && fillPath(route, 'plain') !== fillPath(route, 'sealed')
  const other = hasTwo ? await ask(route, `${role} inside`, 'sealed') : one
  const subjects: Subject[] = hasTwo ? ['plain', 'sealed'] : ['plain']
  const strangers = hasSubject && tokens.has(`${role} outside`) ? subjects : []
  const answers = await Promise.all(strangers.map((subject) => ask(route, `${role} outside`, subject)))
  return {
    open: isOpen(route, one.statusCode),
    plain: one.body.includes(PEOPLE.plain),
    silent: one.body.includes(PEOPLE.plain) && (await isSilent(route, role)),
    sealed: other.body.includes(PEOPLE.sealed),
    outside: answers.some(({ statusCode }) => isOpen(route, statusCode)),
  }
}

/** Does the route show the person again without an entry that they can read? A list of cases leaves one a day. */
async function isSilent(route: string, role: Role): Promise<boolean> {
  const isList = /^GET \/petugas\/\w+$/.test(route)
  const before = isList ? 0 : await countOpenings(role)
  await ask(route, `${role} inside`, 'plain')
  return (await countOpenings(role)) === before
}

/** How often the person could read that this officer saw their name, and why. */
async function countOpenings(role: Role): Promise<number> {
  const { rows } = await testDb.owner.query<{ jumlah: number }>({
    // named, because thousands of equal questions would each be planned for all years of the audit
    name: 'count_openings',
    text: `select count(*)::int as jumlah from audit where petugas_id = $1 and subject_id = $2 and jenis ~ '[.](open|find|list)'`,
    values: [uuidFrom('petugas', role, 'inside'), params.plain['individu_id']],
  })
  return rows[0]?.jumlah ?? 0
}

test('pages for everybody contain no names', async () => {
  for (const route of routes.filter(
    (one) => one.startsWith('GET') && CITIZENS.test(one) && !LANGUAGE.test(one),
  )) {
    const { body, statusCode } = await ask(route, '', 'plain')
    // on a busy machine the health check rightly answers 503
    assert.ok(statusCode < 500 || route === 'GET /sehat', route)
    for (const nama of Object.values(PEOPLE)) assert.ok(!body.includes(nama), route)
  }
})
