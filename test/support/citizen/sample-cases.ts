import { Type } from 'typebox'
import { type SharedCounts } from '../../../src/platform/http/shared-count.ts'
import { createKeystoreForTest } from '../keystore.ts'
import { withCheck } from '../../../src/platform/lib/codes/crockford.ts'
import type { CaseDesk } from '../../../src/channels/citizen/case/case-desk.ts'
import { type CaseDeps } from '../../../src/channels/citizen/case/case-routes.tsx'
import type { Holder } from '../../../src/administration/akses/ticket/holder.ts'
import type { AidPart, HolderForm, OwnCase } from '../../../src/channels/citizen/case/own-case.ts'
import { contestForm, PIN, WORDS } from '../../../src/channels/citizen/case/own-case.ts'
import { TICKET_LIMITS, TicketLock } from '../../../src/channels/citizen/case/access/ticket-lock.ts'
import type { Surat } from '../../../src/records/individu/surat/surat-terdaftar.ts'
import type { Payment } from '../../../src/benefits/pembayaran/payment-store.ts'
import { PROGRAMS } from '../../../src/core/aturan/load-programs.ts'
import type { Program } from '../../../src/core/aturan/program.ts'
import { DAY_MS } from '../../../src/platform/lib/duration.ts'
import { audienceOf } from '../../../src/core/perkara/citizen/audience.ts'
import { usulan } from '../../../src/intake/usulan/steps.ts'
import { getAlasan } from '../../../src/core/aturan/alasan.ts'

export const SAMPLE_PIN = '246810'
/** Bu Sariyem's refused case, Pak Made's listed one, and Mama Yohana's incomplete one. */
export const REFUSED_TICKET = withCheck('32017K2M9QA')
export const LISTED_TICKET = withCheck('32013F8N0RT')
export const INCOMPLETE_TICKET = withCheck('32019B4H1ZK')

/** The address of the site in links on paper. */
export const ALAMAT = 'https://setara.example.go.id'

/** Invented cases that accept every form and store nothing. */
export function madeUpCases(sharedCounts: SharedCounts): Omit<CaseDeps, 'now'> {
  const open = async (tiket: string, pin: string): Promise<Holder | null> =>
    pin === SAMPLE_PIN && CASES.has(tiket)
      ? { tiket, perkara_id: '', akar_id: '', sebagai: 'pembuat', pengusul: 'diri', kode_kabkota: '3201' }
      : null
  const desk: CaseDesk = {
    read: async ({ tiket }) => CASES.get(tiket) ?? Promise.reject(new Error('no such case')),
    act: async () => ({}),
    addFoto: async () => 'ada',
    readFoto: async () => Buffer.alloc(0),
    giveSurat: async () => SURAT,
    readRank: async () => ({
      desil: 2,
      desil_sampai: null,
      sumber: 'DTSEN',
      versi: '1',
      tanggal: '2026-10-01',
    }),
    changeNeeds: async () => null,
    report: async () => null,
    listKeyed: async ({ tiket }) => ({ subject: tiket, cases: [] }),
    lockReport: async () => false,
    rate: async () => true,
    passOn: async () => false,
    prove: async () => '',
    revoke: async () => null,
    consent: async () => [],
  }
  const limits = { ...TICKET_LIMITS, triesPerNetwork: 1e9 }
  return {
    lock: new TicketLock(open, limits, sharedCounts),
    desk,
    keystore: createKeystoreForTest(),
    alamat: ALAMAT,
  }
}

/** The office of the invented cases. */
export const KANTOR = {
  ...{
    kode_kabkota: '3201',
    nama: 'Dinas Sosial Kabupaten Bogor',
    alamat_kantor: 'Jalan Contoh 1, Cibinong',
  },
  ...{
    jam_buka: 'Senin sampai Jumat, 08.00 - 15.00',
    nomor_telepon: '0218750000',
    whatsapp: '081200000000',
    sms: null,
    logo_id: null,
  },
}

/** The office of one village. */
export const KANTOR_DESA = {
  ...{ ...KANTOR, kode_desa: '3201011003', nama: 'Kantor Kelurahan Harapanjaya' },
  ...{ alamat_kantor: 'Jalan Balai Desa 1', nomor_telepon: '0218750001', whatsapp: null },
}

const at = (day: number) => new Date(Date.UTC(2026, 10, 1, 3) + (day - 1) * DAY_MS)
const step = (tindakan: string, day: number) => ({ jenis: usulan.jenis, tindakan, waktu: at(day) })

const UNTIL_VERIFIED = [
  step('submitUsulan', 2),
  step('listUsulan', 4),
  step('decideMusyawarah', 6),
  step('recordVerifikasiLapangan', 9),
  step('verifyUsulan', 11),
]

const SURAT: Surat = {
  nama_register: 'DTSEN',
  isi: {
    ...{ surat_id: '01a2a486-6816-7fc2-96fc-1d2d0ebf835b', kode_kabkota: '3201', inisial: 'MS' },
    ...{ tahun_lahir: '1961', terbit: '2026-11-21', sampai: '2027-02-18' },
  },
  ...{ nama_lengkap: 'Made Suardana', tanggal_lahir: '1961-08-17', presisi_tanggal: 'hari' },
  ...{ terdaftar_sejak: '2026-11', kantor: KANTOR, nama_kabkota: 'Kabupaten Bogor', diperiksa: [at(21)] },
}

const form = (tindakan: string, fields: HolderForm['fields'] = {}): HolderForm => ({
  ...{ tindakan, fields, perkara_id: '00000000-0000-4000-8000-000000000000' },
})
const PLAIN = {
  audience: audienceOf(usulan.jenis, { sebagai: 'pembuat', pengusul: 'diri' }),
  part: {},
  access: {
    reach: 'case' as const,
    isCard: false,
    mayRate: true,
    mayContest: true,
    isPrivate: true,
    isOwn: false,
    isGone: false,
    hidesSecrets: false,
    hidesReason: false,
  },
  jenis: usulan.jenis,
  isBrief: false,
  periode: '2026-11',
  created_at: at(2),
  due: null,
  isLate: false,
  notes: [],
  reason: null,
  words: null,
  related: null,
  kantor: KANTOR,
  kantorDesa: KANTOR_DESA,
  hasSurat: false,
  bantuan: null,
  contestUntil: null,
  openings: [
    { hari: '2026-11-11', peran: 'verifikator', keperluan: 'usulan' },
    { hari: '2026-11-09', peran: 'petugas_lapangan', keperluan: 'kunjungan' },
  ],
} as const satisfies Partial<OwnCase>
const USULAN = {
  jenis_usulan: 'masuk_dtks',
  program: null,
  rujukan: null,
  pendamping: null,
  isOwnToConsent: true,
  fotoList: [],
} as const

const said = (keadaan: Payment['keadaan'], tanggal: string, jumlah: number | null = null): Payment => ({
  ...{ program: 'PKH', periode: '2026-10', keadaan, tanggal, jumlah, lewat: jumlah === null ? null : 'bank' },
  ...{ individu_id: null, keluarga_id: '' },
  arti: null,
  kata_pengirim: null,
  jatuh_tempo: null,
})
const aidOf = (kode: string, jumlah: number | null, alasan: string, payments: readonly Payment[] = []) => ({
  ...{
    program: programOf(kode),
    isReceiving: jumlah !== null,
    nasihat: [],
    jumlah,
    alasan,
    decided: { program: kode, periode: '2026-11', waktu: at(20) },
    whose: [],
    payments,
    isAsked: false,
    isProposed: false,
  },
})
const AID: AidPart = {
  periode: '2026-11',
  isRecorded: false,
  contestUntil: '2027-01-01',
  list: [
    aidOf('BPNT', 200_000, 'program.masuk_kuota'),
    aidOf('PKH', 5_400_000, 'program.masuk_kuota', [
      said('gagal_omspan', '2026-11-19'),
      said('dibayar', '2026-10-21', 1_350_000),
    ]),
    aidOf('PIP', null, 'program.menunggu_sekolah'),
    aidOf('BLT_DESA', 0, 'program.masuk_kuota'),
  ],
}

function programOf(kode: string): Program {
  const found = PROGRAMS.find(({ program }) => program === kode)
  if (!found) throw new Error(`no programme ${kode}`)
  return found
}

const CASES: ReadonlyMap<string, OwnCase> = new Map<string, OwnCase>([
  [
    REFUSED_TICKET,
    {
      ...PLAIN,
      status: 'tidak_layak',
      steps: [...UNTIL_VERIFIED, step('confirmTidakLayak', 12)],
      reason: getAlasan('mampu'),
      contestUntil: '2026-12-23',
      forms: [form('submitKeberatan', WORDS), form('sayUnfinished', WORDS), form('changePin', PIN)],
      usulan: USULAN,
    },
  ],
  [
    LISTED_TICKET,
    {
      ...PLAIN,
      ...{ status: 'ditetapkan', hasSurat: true },
      steps: [...UNTIL_VERIFIED, step('determine', 20)],
      forms: [
        ...[form('sayUnfinished', WORDS), form('changePin', PIN)],
        ...contestForm('00000000-0000-4000-8000-000000000000', ['BLT_DESA']),
      ],
      usulan: USULAN,
      bantuan: AID,
      saya: {
        reach: 'person',
        isProtected: false,
        today: '2026-11-21',
        payments: AID.list.flatMap(({ payments }) => payments),
        stops: [],
        turns: [],
      },
      mayReport: true,
      peringkat: {
        rank: { desil_sampai: null, desil: 2, sumber: 'dtsen', versi: '1', tanggal: '2026-10-01' },
        hunian: null,
      },
    },
  ],
  [
    INCOMPLETE_TICKET,
    {
      ...PLAIN,
      status: 'perlu_dilengkapi',
      steps: [step('submitUsulan', 2)],
      due: at(26),
      words: 'Nama ibu kandung belum terbaca. Datang atau titip pesan di kantor desa.',
      notes: [{ jenis: 'bukti', waktu: at(5) }],
      forms: [
        form('completeUsulan', { jawaban: Type.Optional(Type.String({ maxLength: 8000 })) }),
        ...[form('withdrawUsulan'), form('addBukti', WORDS), form('changePin', PIN)],
      ],
      usulan: {
        ...{ ...USULAN, rujukan: { status: 'dibuka', kurang: null } },
        pendamping: {
          ...{ nama: 'Bu Ningsih', lembaga: 'Rumah Singgah Melati', waktu: at(2), sampai: '2027-05-02' },
          ...{ keperluan: ['mengusulkan', 'melengkapi'], cara: 'dua_saksi' },
          pemegang_id: '',
          isShared: false,
          isUnproven: false,
          readings: [],
        },
      },
    },
  ],
])
