import { randomUUID } from 'node:crypto'
import { Visitor } from '../../src/demo/simulasi/month/visitor.ts'
import type { Person } from './people.ts'
import { callAct, DESA, KABKOTA, lookUp, type Site } from './site.ts'
import { bukti, type Move, REFUSAL, takeMove } from './take-move.ts'

/** Opens a case, and returns its id. */
type Open = (site: Site, label: string, person: Person & { individu_id: string }) => Promise<string>

/** A case and its steps. */
interface Story {
  name: string
  open: Open
  moves: readonly Move[]
}

const VISIT = 'lapangan recordVerifikasiLapangan'
const DOUBT = 'verifikator verifyUsulan usul_tidak_layak'
const ASK = 'verifikator requestCompletion'
const TWO_VISITS: Move[] = [
  VISIT,
  DOUBT,
  'kepala confirmTidakLayak perlu_verifikasi_ulang',
  'lapangan_lain recordVerifikasiLapangan',
  'verifikator verifyUsulan layak',
]
const DISPUTE: Move[] = [
  'verifikator checkPerubahan menunggu_dukcapil',
  'verifikator answerPerubahan',
  'verifikator checkPerubahan usul_ditolak',
]
const TRACE = 'verifikator tracePerubahan ditelusuri'
const SCREEN = 'verifikator screenSanggahan'

export const STORIES: readonly Story[] = [
  {
    name: 'usulan desa',
    open: propose('desa'),
    moves: ['operator listUsulan', 'operator decideMusyawarah daftar_akhir', ...TWO_VISITS],
  },
  ...['langsung', 'khusus', 'kemensos'].map((jalur) => ({
    name: `usulan ${jalur}`,
    open: propose(jalur),
    moves: TWO_VISITS,
  })),
  { name: 'usulan incomplete', open: propose('desa'), moves: [ASK] },
  { name: 'rujukan', open: refer, moves: ['operator sendRujukan'] },
  {
    name: 'perubahan telepon',
    open: correct('telepon', '081200000001'),
    moves: ['operator settlePerubahan diperiksa'],
  },
  { name: 'perubahan lahir', open: correct('tanggal_lahir', '1949-03-04'), moves: DISPUTE },
  { name: 'perubahan keluarga', open: correct('keluarga', 'Cucu saya tinggal di sini.'), moves: DISPUTE },
  { name: 'perubahan lainnya', open: correct('lainnya', 'Rumah ini bukan milik saya.'), moves: [] },
  {
    name: 'perubahan pembayaran',
    open: correct('pembayaran', 'Belum cair.'),
    moves: [TRACE],
  },
  {
    name: 'perubahan pindah',
    open: correct('pindah', 'RT 09 RW 02'),
    moves: [TRACE],
  },
  {
    name: 'perubahan desil',
    open: correct('desil', 'Saya tidak bekerja lagi.'),
    moves: ['verifikator visitPerubahan'],
  },
  {
    name: 'perubahan hapus',
    open: correct('hapus', 'Hapus data saya.'),
    moves: ['verifikator weighErasure usul_dihapus'],
  },
  {
    name: 'kelayakan',
    open: review('lapangan'),
    moves: ['verifikator assessKelayakan diusulkan_tidak_layak'],
  },
  { name: 'kelayakan sendiri', open: review('keinginan_sendiri'), moves: [] },
  {
    name: 'sanggahan aset',
    open: object('aset'),
    moves: [SCREEN, 'verifikator askAnswer', 'lapangan answerSanggahan', 'lapangan verifySanggahan'],
  },
  { name: 'sanggahan belum_masuk', open: object('belum_masuk'), moves: [SCREEN, 'lapangan verifySanggahan'] },
  { name: 'keberatan', open: contest, moves: ['verifikator_lain reviewKeberatan'] },
  {
    name: 'pengaduan',
    open: complain,
    moves: ['pengawas examinePengaduan', 'pengawas answerPengaduan dijawab'],
  },
  {
    name: 'pbi tambah',
    open: insure,
    moves: [
      'verifikator verifyPbi usul_ditolak',
      'kepala confirmPenolakan calon',
      'verifikator verifyPbi diusulkan',
    ],
  },
  { name: 'pbi hapus', open: endInsurance('waiting'), moves: [] },
  { name: 'pbi hapus confirmed', open: endInsurance('confirmed'), moves: [] },
  {
    name: 'pbi darurat',
    open: reactivate('darurat'),
    moves: ['verifikator decideReaktivasi didaftarkan_bpjs'],
  },
  { name: 'pbi miskin', open: reactivate('miskin'), moves: ['verifikator decideReaktivasi usul_ditolak'] },
  {
    name: 'pelayanan',
    open: askService('alat_bantu'),
    moves: [
      'verifikator sendPelayanan',
      'verifikator answerPelayanan disanggupi',
      'verifikator answerPelayanan ditindaklanjuti',
      'verifikator withdrawPelayanan dicabut',
    ],
  },
  {
    name: 'pelayanan khusus',
    open: askService('tempat_aman'),
    moves: ['verifikator sendPelayanan'],
  },
  { name: 'kejadian', open: declareDisaster, moves: ['pusdatin closePendataan'] },
  {
    name: 'sanggahan diskriminatif',
    open: object('aset'),
    moves: ['verifikator dismissSanggahan'],
  },
  {
    name: 'keberatan catatan',
    open: contestStop,
    moves: ['verifikator_lain reviewKeberatan'],
  },
]

export async function begin(
  site: Site,
  label: string,
  who: string,
  tindakan: string,
  input: object,
): Promise<string> {
  const perkara_id = randomUUID()
  await callAct(site, label, who, `perkara/${perkara_id}/${tindakan}`, input)
  return perkara_id
}

async function findByTicket(site: Site, tiket: string | undefined): Promise<string> {
  const [perkara_id = ''] = await lookUp(site, 'select perkara_id from tiket where tiket = $1', tiket)
  return perkara_id
}

export function propose(jalur: string): Open {
  const who = { kemensos: 'pusdatin', khusus: 'verifikator_lain' }[jalur] ?? 'operator'
  const sumber_usulan = { kemensos: 'kemensos', desa: 'musdes' }[jalur] ?? 'warga'
  const input = { jalur, sumber_usulan, jenis_usulan: 'masuk_dtks', kanal: 'loket', kode_desa: DESA }
  return (site, label, { individu_id }) => begin(site, label, who, 'submitUsulan', { ...input, individu_id })
}

/** For a namesake without a NIK. */
async function refer(...[site, label, { nama_lengkap }]: Parameters<Open>): Promise<string> {
  const input = { kode_desa: DESA, nama_lengkap, tanggal_lahir: '1941-08-17', jenis_kelamin: 'P' }
  const { hasil } = await callAct(site, label, 'operator', 'desa/startUsulan', input)
  const akar_id = await findByTicket(site, hasil?.['tiket'])
  const [opened] = await lookUp(site, 'select perkara_id from rujukan where akar_id = $1', akar_id)
  const [individu_id] = await lookUp(site, 'select individu_id from perkara where perkara_id = $1', akar_id)
  return opened ?? begin(site, label, 'operator', 'openRujukan', { individu_id })
}

function correct(kolom: string, benar: string): Open {
  return async (site, label, { individu_id }) => {
    const input = { individu_id, kanal: 'loket', kolom, benar }
    const { hasil } = await callAct(site, label, 'operator', 'individu/startPerubahan', input)
    return findByTicket(site, hasil?.['tiket'])
  }
}

/** Of somebody whom the demo has listed. */
function review(sumber_kelayakan: string): Open {
  return async (site, label) => {
    const [individu_id] = await lookUp(
      site,
      `select individu_id from individu i where terdaftar_sejak is not null and status_hidup = 'hidup'
       and not exists (select from perkara p where p.individu_id = i.individu_id) order by individu_id limit 1`,
    )
    return begin(site, label, 'operator', 'openKelayakan', {
      individu_id,
      program: 'DTKS',
      sumber_kelayakan,
      bukti,
    })
  }
}

function object(alasan_sanggahan: string): Open {
  return (site, label, { nik, nama_lengkap, tanggal_lahir }) =>
    begin(site, label, 'operator', 'submitSanggahan', {
      alasan_sanggahan,
      kanal: 'loket',
      cerita: bukti,
      pembuat: { nama_lengkap: 'Karto Wiryo', telepon: `+6281200000${nik.slice(-3)}` },
      sasaran: { kode_desa: DESA, nama_lengkap, tanggal_lahir },
    })
}

async function contest(...[site, label, person]: Parameters<Open>): Promise<string> {
  const akar_id = await propose('langsung')(site, label, person)
  for (const move of [VISIT, DOUBT, 'kepala confirmTidakLayak tidak_layak'] as const)
    await takeMove(site, label, akar_id, move)
  return begin(site, label, 'operator', 'submitKeberatan', {
    akar_id,
    kanal: 'loket',
    isi: 'Motor itu milik majikan.',
  })
}

/** A confirmed note that takes a family off a list opens a case, from which it can appeal. */
async function contestStop(...[site, label, { individu_id }]: Parameters<Open>): Promise<string> {
  const family = 'select keluarga_id from anggota_keluarga where individu_id = $1'
  const catatan_dipilih = await lookUp(site, family, individu_id)
  for (const [status_kepesertaan, mulai] of Object.entries({ ikut: '2026-12-01', berhenti: site.hari })) {
    // a note changes no list that the ministry decides here
    const note = { individu_id, program_bantuan: 'BST', status_kepesertaan, mulai, bukti }
    await callAct(site, `${label} ${status_kepesertaan}`, 'verifikator', 'individu/recordKepesertaan', note)
    await callAct(site, `${label} ${status_kepesertaan}`, 'kepala', 'catatan_bantuan/confirmCatatan', {
      catatan_dipilih,
    })
  }
  const stop = `select perkara_id from perkara where individu_id = $1 and status = 'dicatat_berhenti'`
  const [akar_id] = await lookUp(site, stop, individu_id)
  return begin(site, label, 'operator', 'submitKeberatan', {
    akar_id,
    kanal: 'loket',
    isi: 'Kami masih memerlukan bantuan itu.',
  })
}

async function complain(site: Site): Promise<string> {
  const { tiket } = await new Visitor(site.address).fill('/aduan', {
    jenis: { jenis: 'potongan' },
    tempat: { kode_desa: DESA },
    cerita: { cerita: 'Bantuan dipotong Rp20.000.' },
  })
  return findByTicket(site, tiket)
}

function insure(...[site, label, { individu_id }]: Parameters<Open>): Promise<string> {
  return begin(site, label, 'operator', 'startPbi', { individu_id, sumber_pbi: 'phk' })
}

/** Of somebody on a list from BPJS, which the head has confirmed or not. */
function endInsurance(state: 'waiting' | 'confirmed'): Open {
  return async (site, label, { individu_id, nik }) => {
    const peristiwa_id = randomUUID()
    const list = { peristiwa_id, kode_kabkota: KABKOTA, tanggal: site.hari, peserta_bpjs: `nik\n${nik}\n` }
    await callAct(site, label, 'verifikator', 'peserta/recordPeserta', list)
    if (state === 'confirmed')
      await callAct(site, label, 'kepala', 'catatan_bantuan/confirmCatatan', {
        catatan_dipilih: [peristiwa_id],
      })
    return begin(site, label, 'verifikator', 'proposePenghapusan', { individu_id, ...REFUSAL })
  }
}

export function reactivate(keperluan_reaktivasi: string): Open {
  return (site, label, { nik }) =>
    begin(site, label, 'faskes', 'startReaktivasi', { nik, keperluan_reaktivasi, bukti })
}

function askService(jenis_pelayanan: string): Open {
  const input = { jenis_pelayanan, kebutuhan: bukti, cara_setuju: 'lisan', boleh_dibagi: ['alamat'] }
  return (site, label, { individu_id }) =>
    begin(site, label, 'lapangan', 'askPelayanan', { ...input, individu_id })
}

function declareDisaster(...[site, label, { nik }]: Parameters<Open>): Promise<string> {
  return begin(site, label, 'pusdatin', 'openKejadian', {
    jenis_kejadian: 'bencana',
    nama: 'Banjir Cibinong',
    nomor_kejadian: `360/${nik.slice(-3)}`,
    dasar: 'SK Contoh 8/2026',
    kode_kabkota: KABKOTA,
    berlaku_sampai: '2027-03-01',
  })
}
