import type { FastifyInstance } from 'fastify'
import type pg from 'pg'
import { pino } from 'pino'
import { type Database, openDatabase } from '../../../src/platform/db/pool.ts'
import { type AppDeps, createApp } from '../../../src/platform/http/app.ts'
import { type SharedCounts } from '../../../src/platform/http/shared-count.ts'
import { createSharedCountsForTest } from './shared-counts.ts'
import type { ActDeps } from '../../../src/platform/audit/act.ts'
import { type Keystore } from '../../../src/platform/keys/keys.ts'
import { createKeystoreForTest } from '../keystore.ts'
import { signInRoutes } from '../../../src/channels/office/sign-in/sign-in-routes.tsx'
import { addAngkaRoutes } from '../../../src/channels/open/angka/angka-routes.tsx'
import type { BulanSummary } from '../../../src/measures/published/bulan/bulan.ts'
import { addBulanRoutes, type BulanDeps } from '../../../src/channels/open/bulan/bulan-routes.tsx'
import { addDaftarRoutes, type DaftarDeps } from '../../../src/channels/open/daftar/daftar-routes.tsx'
import { signsFrom } from '../../../src/core/petugas/video-isyarat.ts'
import { calendarOf } from '../../../src/core/periode/calendar.ts'
import { addCallBackRoutes } from '../../../src/channels/citizen/call-back/call-back-routes.tsx'
import { addCaseRoutes, type CaseDeps } from '../../../src/channels/citizen/case/case-routes.tsx'
import { addWayInRoutes } from '../../../src/channels/citizen/way-in/way-in-routes.tsx'
import { CheckLimits, type CheckLimitOptions } from '../../../src/channels/citizen/check/check-limits.ts'
import { StatusCheck } from '../../../src/channels/citizen/check/check-store.ts'
import { addCheckRoutes } from '../../../src/channels/citizen/check/check-routes.tsx'
import { addPengaduanRoutes } from '../../../src/channels/citizen/complain/complain-routes.ts'
import { addLeaveRoutes } from '../../../src/channels/citizen/leave/leave-routes.ts'
import type { FormLimits } from '../../../src/channels/citizen/form/form-deps.ts'
import { addFrontRoutes } from '../../../src/channels/citizen/front/front-routes.tsx'
import { addOfflineRoutes } from '../../../src/channels/citizen/front/offline-routes.tsx'
import { addHelpRoutes } from '../../../src/channels/citizen/help/help-routes.tsx'
import { addSanggahanRoutes } from '../../../src/channels/citizen/object/object-routes.ts'
import { addPelayananRoutes } from '../../../src/channels/citizen/pelayanan/pelayanan-routes.tsx'
import { addDesaRoutes } from '../../../src/channels/citizen/place/village-routes.ts'
import { addUsulRoutes } from '../../../src/channels/citizen/propose/propose-routes.ts'
import { addRancanganRoutes } from '../../../src/channels/open/rancangan/rancangan-routes.tsx'
import { addSuratRoutes } from '../../../src/channels/open/surat/surat-routes.tsx'
import { CariDesa } from '../../../src/core/wilayah/village-search.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { madeUpCases, KANTOR, KANTOR_DESA } from './sample-cases.ts'
import { addExitRoutes } from '../../../src/channels/citizen/form/exit-routes.ts'

/** For tests: the public pages with an invented month and invented cases, and optionally a real database. */
export interface SampleOptions {
  /** Without a pool the public check answers `gangguan`. */
  publik?: pg.Pool
  batas?: CheckLimitOptions
  /** Without this, limits are counted only in this process. */
  sharedCounts?: SharedCounts
  /** Without this, the keys of `setara`, or new ones. */
  keystore?: Keystore
  /** Without this, proposals can't be sent, and there are no pages for them. */
  setara?: ActDeps
  isian?: FormLimits
  /** Without this, there are three invented cases. */
  cases?: Omit<CaseDeps, 'now'>
  deps?: Partial<AppDeps>
}

export const SAMPLE_NOW = new Date('2026-11-21T03:00:00Z')
export const LOOSE: CheckLimitOptions = {
  perNetworkAnHour: 1e9,
  perVillageADay: 1e9,
  perPersonADay: 1e9,
  perNameADay: 1e9,
  perFirstNameADay: 1e9,
}

export function createSampleApp(options: SampleOptions = {}): FastifyInstance {
  const wilayah = loadWilayah()
  const now = () => SAMPLE_NOW
  const sharedCounts = options.sharedCounts ?? createSharedCountsForTest()
  const cases = options.cases ?? madeUpCases(sharedCounts)
  const nowhere = NOWHERE.db
  const publik = options.publik ?? nowhere.publik
  const { db = nowhere, keystore = options.keystore ?? createKeystoreForTest() } = options.setara ?? {}
  const asal = { origin: 'http://localhost', rpID: 'localhost' }
  return createApp({
    logger: pino({ level: 'silent' }),
    findActor: async () => null,
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    isDemo: true,
    proxies: 0,
    perMinute: 1e9,
    service: () => ({
      kantor: KANTOR,
      home: { kode_kabkota: '3201', nama: 'Kabupaten Bogor' },
      nomorSms: '081100000000',
    }),
    ...options.deps,
    routes: [
      addFrontRoutes,
      signInRoutes({ db, keystore, asal, sharedCounts }),
      addOfflineRoutes,
      addExitRoutes,
      (app) =>
        addHelpRoutes(app, {
          now,
          wilayah,
          signs: options.publik ? signsFrom(publik) : NO_SIGNS,
          ...OFFICES,
        }),
      (app) => addAngkaRoutes(app, { publik, wilayah }),
      (app) => addSuratRoutes(app, { publik, keystore, now }),
      (app) =>
        addCheckRoutes(app, {
          wilayah,
          now,
          status: new StatusCheck(publik, keystore),
          batas: new CheckLimits(options.batas ?? LOOSE, sharedCounts),
          keystore,
          sharedCounts,
        }),
      (app) => addDesaRoutes(app, new CariDesa(wilayah)),
      (app) => {
        const { setara, isian: batas } = options
        if (!setara) return
        const deps = { setara, wilayah, now, sharedCounts, ...(batas && { batas }) }
        addRancanganRoutes(app, { setara, publik, sharedCounts })
        addCallBackRoutes(app, { ...deps, ...OFFICES })
        addUsulRoutes(app, deps)
        addSanggahanRoutes(app, deps)
        addPengaduanRoutes(app, deps)
        addLeaveRoutes(app, deps)
        addPelayananRoutes(app, { ...deps, ...cases })
        addWayInRoutes(app, { ...deps, ...cases })
      },
      (app) => addCaseRoutes(app, { ...cases, now }),
      (app) => addDaftarRoutes(app, { wilayah, sharedCounts, ...DAFTAR }),
      (app) => addBulanRoutes(app, { wilayah, ...BULAN }),
      ...(options.deps?.routes ?? []),
    ],
  })
}

const NO_SIGNS = {
  listRegencies: async () => [],
  findVideo: async () => undefined,
  findVideoById: async () => undefined,
  async *readBytes() {},
  hasInterpreter: async () => false,
}

const OFFICES = {
  listKantor: async (wilayah = KANTOR.kode_kabkota) =>
    wilayah.startsWith(KANTOR.kode_kabkota) ? [KANTOR] : [],
  findKantorDesa: async (kode_desa: string) => (kode_desa === KANTOR_DESA.kode_desa ? KANTOR_DESA : null),
  findLogo: async () => null,
}

/** For pages that only show a form: their database does not answer. */
export const NOWHERE: ActDeps = { db: openNowhere(), keystore: createKeystoreForTest() }

/** A database URL where no server answers. */
function openNowhere(): Database {
  const url = 'postgres://nobody@127.0.0.1:1/nowhere'
  const urls = { setara_migrasi: url, setara_petugas: url, setara_nasional: url, setara_pekerja: url }
  return openDatabase({ ...urls, setara_publik: url }, { petugas: 1, pekerja: 1, publik: 1 })
}

/** One month of one regency. */
const BULAN: Omit<BulanDeps, 'wilayah'> = {
  findCurrentPeriode: async () => '2026-11',
  findBulan: async (periode, kode_kabkota) => createBulan(periode, kode_kabkota),
  findKabkotaList: async (periode) => (periode === '2026-11' ? ['3201'] : []),
}

/** Lists that are open in one regency and closed in the others. */
const DAFTAR: Omit<DaftarDeps, 'wilayah' | 'sharedCounts'> = {
  perHour: 1e9,
  findDasar: async (kode_kabkota) => (kode_kabkota === '3202' ? 'Peraturan Bupati 12/2026' : null),
  listRecipients: async () => ({
    penerima: ['Bu Sariyem', 'Oma Ruth', 'Pak Slamet Riyadi'].map((nama_lengkap) => ({
      nama_lengkap,
      program: 'Program Sembako',
    })),
    semua: 70,
  }),
}

function createBulan(periode: string, kode_kabkota: string): BulanSummary {
  return {
    periode,
    kode_kabkota,
    nama_kabkota: loadWilayah().nama(kode_kabkota),
    per_status: [
      { status: 'tidak_disepakati', jumlah: 10 },
      { status: 'tidak_layak', jumlah: 20 },
      { status: 'layak', jumlah: 30 },
      { status: 'lolos', jumlah: 30 },
      { status: 'ditetapkan_daerah', jumlah: 10 },
      { status: 'ditetapkan', jumlah: 310 },
    ],
    jendela: calendarOf(periode, SAMPLE_NOW, { kode_kabkota, perpanjangan: [] }),
    tindakan: [
      { tanggal: '2026-11-20', tindakan: 'determine', jumlah: 360 },
      { tanggal: '2026-11-18', tindakan: 'rollOver', jumlah: 30 },
      { tanggal: '2026-11-18', tindakan: 'recordPemadanan', jumlah: 370 },
      { tanggal: '2026-11-17', tindakan: 'recordPengesahan', jumlah: 370 },
    ],
    anomali: [
      { kode: 'A01', jumlah: 10 },
      { kode: 'A10', jumlah: 10 },
    ],
    pemadanan: [
      { kelompok: 'padan', jumlah: 4810 },
      { kelompok: 'sebagian', jumlah: 390 },
      { kelompok: 'tidak_padan', jumlah: 70 },
      { kelompok: 'meninggal', jumlah: 50 },
    ],
  }
}
