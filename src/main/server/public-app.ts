import type { FastifyInstance } from 'fastify'
import type pg from 'pg'
import { listLayanan, WHOLE_NATION } from '../../platform/db/layanan.ts'
import { type AppDeps, createApp } from '../../platform/http/app.ts'
import type { SignedIn } from '../../platform/http/session.ts'
import type { SharedCounts } from '../../platform/http/shared-count.ts'
import { PracticeDoor } from '../../demo/latihan/latihan-pages.tsx'
import { latihanRoutes } from '../../demo/latihan/latihan-routes.tsx'
import type { Practice } from '../../demo/latihan/practice.ts'
import { imporRoutes } from '../../intake/impor/pages/impor-routes.tsx'
import { openFileStore } from '../../platform/keys/file-store.ts'
import { cariRoutes } from '../../records/ganda/search/search-routes.tsx'
import type { PadanDeps } from '../../records/padan/match-usulan.ts'
import { openRegistryDoor } from '../../records/padan/registry-door.ts'
import { dukcapilRoutes } from '../../records/padan/dukcapil-routes.ts'
import { lintasRoutes } from '../../records/ganda/lintas-routes.tsx'
import { telaahRoutes } from '../../records/ganda/telaah-routes.tsx'
import { panggilanPetugasRoutes } from '../../channels/pendamping/callback-page-routes.tsx'
import { pendampingRoutes } from '../../channels/pendamping/pendamping-routes.tsx'
import { COST_A_MINUTE, openMitraDoor } from '../../benefits/mitra/find-mitra.ts'
import { addDciRoutes } from '../../benefits/mitra/dci/dci-routes.ts'
import { addMitraRoutes } from '../../benefits/mitra/mitra-routes.ts'
import { kejadianRoutes } from '../../intake/kejadian/kejadian-routes.ts'
import { pengesahanRoutes } from '../../benefits/pengesahan/pengesahan-routes.ts'
import { inBench } from '../../channels/office/forms/bench.tsx'
import { instansiRoutes } from '../../channels/office/sign-in/instansi-routes.tsx'
import { invitationRoutes } from '../../channels/office/sign-in/invitation-routes.tsx'
import { officeRoutes } from '../../channels/office/office-routes.ts'
import { signInRoutes } from '../../channels/office/sign-in/sign-in-routes.tsx'
import { musyawarahRoutes } from '../../benefits/verifikasi/musyawarah-routes.ts'
import { addMitraListRoutes } from '../../benefits/pembayaran/mitra-list-routes.ts'
import { findHome, kantorFrom, listKantor } from '../../core/petugas/kantor-store.ts'
import { tokenRoutes } from '../../channels/office/sign-in/token-routes.tsx'
import { findSignedIn } from '../../core/petugas/session-store.ts'
import { addAngkaRoutes } from '../../channels/open/angka/angka-routes.tsx'
import { addRancanganRoutes } from '../../channels/open/rancangan/rancangan-routes.tsx'
import { addSuratRoutes } from '../../channels/open/surat/surat-routes.tsx'
import { addHelpRoutes } from '../../channels/citizen/help/help-routes.tsx'
import { addBulanRoutes } from '../../channels/open/bulan/bulan-routes.tsx'
import { findBulan, findKabkotaList, findCurrentPeriode } from '../../channels/open/bulan/bulan-store.ts'
import { addCheckRoutes } from '../../channels/citizen/check/check-routes.tsx'
import { addDaftarRoutes } from '../../channels/open/daftar/daftar-routes.tsx'
import { findDasar, listRecipients } from '../../channels/open/daftar/daftar-store.ts'
import { addFrontRoutes } from '../../channels/citizen/front/front-routes.tsx'
import { addDesaRoutes } from '../../channels/citizen/place/village-routes.ts'
import { addEntryRoutes } from '../../channels/citizen/paper/entry-routes.tsx'
import { addFormulirRoutes } from '../../channels/citizen/paper/form-routes.ts'
import { addCaseRoutes } from '../../channels/citizen/case/case-routes.tsx'
import { addPengaduanRoutes } from '../../channels/citizen/complain/complain-routes.ts'
import { addLeaveRoutes } from '../../channels/citizen/leave/leave-routes.ts'
import { addOfflineRoutes } from '../../channels/citizen/front/offline-routes.tsx'
import { addSanggahanRoutes } from '../../channels/citizen/object/object-routes.ts'
import { addUsulRoutes } from '../../channels/citizen/propose/propose-routes.ts'
import { openFotoHunian } from '../../records/individu/foto-hunian.ts'
import { suratRoutes } from '../../records/individu/surat-routes.ts'
import { fotoRoutes } from '../../intake/usulan/foto-routes.ts'
import { readOrigin } from '../settings/origin.ts'
import { createImporDeps } from '../assembly/impor-deps.ts'
import { openModelIndividu } from '../assembly/model-individu.ts'
import { createPublicParts, type PublicParts } from '../assembly/citizen.ts'
import { type DemoState, demoDoorRoutes, TryAs } from '../demo/demo-door.tsx'
import { openScanner } from '../adapters/clamd.ts'
import { createHealthCheck } from './health.ts'
import { metricsRoute } from './metrics.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { createPadanDeps } from '../adapters/padan-deps.ts'
import { readInstansi } from '../adapters/read-instansi.ts'
import { readRoots } from '../assembly/read-roots.ts'
import { sistemOf } from '../assembly/job-list.ts'
import { type KnownOffices, ServiceWatch } from './service-watch.ts'
import { createOfficeDeps } from '../assembly/office.ts'
import type { Setara } from '../assembly/setara.ts'
import { createSmsDesk, findSmsNumber } from '../assembly/sms.ts'
import { DEMO_SMS, smsSimulatorRoutes } from '../demo/sms-simulator.tsx'

const PROXIES = { tidak: 0, ya: 1, dua: 2 } as const

/**
 * The complete web server, with a list of all routes. `demo`: the progress of the demo. `practice`: the exercises of a
 * practice register.
 */
export function createSetaraApp(
  setara: Setara,
  publik: PublicParts = createPublicParts(setara),
  demo: DemoState = { day: () => null, tryOuts: () => [] },
  practice: Practice | null = null,
): FastifyInstance {
  const { db, config, log } = setara
  const { wilayah, status, batas, lock, desk, sharedCounts } = publik
  const now = () => new Date()
  const nomorSms = findSmsNumber(config) || (setara.purpose === 'contoh' ? DEMO_SMS : '')
  const service = new ServiceWatch(
    () => findOffices(db.publik, wilayah),
    nomorSms,
    (err) => log.warn({ err }, 'kantor'),
  )
  return createApp({
    logger: log,
    findActor: (text, peran) => findActor(setara, text, peran),
    checkHealth: createHealthCheck(setara),
    isDemo: setara.purpose !== 'nyata',
    isPractice: practice !== null,
    demoDay: demo.day,
    service: service.now,
    // in a demo all requests come from this machine, so the rate limit must be high
    ...(setara.purpose !== 'nyata' && { perMinute: 1e6 }),
    proxies: PROXIES[config.proxy],
    routes: [
      ...[metricsRoute(setara), service.addTo, mitraRoutes(setara, sharedCounts)],
      ...frontRoutes(setara, publik, demo, practice),
      addOfflineRoutes,
      ...openRoutes(setara, publik),
      (app) => addHelpRoutes(app, { now, wilayah, ...kantorFrom(db.publik) }),
      (app) => addCheckRoutes(app, { wilayah, now, status, batas, keystore: setara.keystore, sharedCounts }),
      (app) => addDesaRoutes(app, publik.desa),
      (app) => addUsulRoutes(app, { setara, wilayah, now, sharedCounts }),
      (app) => addSanggahanRoutes(app, { setara, wilayah, now, sharedCounts }),
      (app) => addPengaduanRoutes(app, { setara, wilayah, now, sharedCounts }),
      (app) => addLeaveRoutes(app, { setara, wilayah, now, sharedCounts }),
      (app) => addCaseRoutes(app, { lock, desk, keystore: setara.keystore, alamat: config.alamat, now }),
      (app) => addFormulirRoutes(app, publik.desa, sharedCounts),
      ...petugasRoutes(setara, publik, practice, demo.registry ?? (() => createPadanDeps(setara))),
      (app) => shareCounts(app, sharedCounts),
    ],
  })
}

/** Those with contact data, and whose installation this is: the only one of them, or the one that was named when it was set up. */
async function findOffices(publik: pg.Pool, wilayah: WilayahList): Promise<KnownOffices> {
  const list = await listKantor(publik)
  const kode_kabkota = list[0]?.kode_kabkota ?? (await findHome(publik))
  const served = await listLayanan(publik)
  const name = (kode: string) => ({ kode_kabkota: kode, nama: wilayah.nama(kode) })
  const layanan = served.includes(WHOLE_NATION) ? undefined : served.map(name)
  return { list, home: kode_kabkota === null ? null : name(kode_kabkota), layanan }
}

/** What anybody may read and check: figures, lists, letters, and rules that may change. */
function openRoutes(setara: Setara, { wilayah, sharedCounts }: PublicParts): AppDeps['routes'] {
  const { db } = setara
  return [
    (app) => addAngkaRoutes(app, { publik: db.publik, wilayah }),
    (app) => addSuratRoutes(app, { publik: db.publik, keystore: setara.keystore }),
    (app) => addRancanganRoutes(app, { setara, publik: db.publik, sharedCounts }),
    (app) =>
      addDaftarRoutes(app, {
        wilayah,
        sharedCounts,
        findDasar: (kode_kabkota) => findDasar(db.publik, kode_kabkota),
        listRecipients: (kode_desa, halaman) => listRecipients(db.publik, kode_desa, halaman),
      }),
    (app) =>
      addBulanRoutes(app, {
        wilayah,
        findBulan: (periode, kode_kabkota) => findBulan(db.publik, wilayah, periode, kode_kabkota),
        findKabkotaList: (periode) => findKabkotaList(db.publik, periode),
        findCurrentPeriode: () => findCurrentPeriode(db.publik),
      }),
  ]
}

async function findActor({ db, keystore }: Setara, text: string, peran?: string): Promise<SignedIn | null> {
  const found = await findSignedIn(db, text, peran)
  if (!found?.petugas_id) return found
  return { ...found, samaran: keystore.petugasPseudonym(found.petugas_id, new Date().getUTCFullYear()) }
}

/** The front page; in a demo and in a practice register people get in from there. */
function frontRoutes(
  setara: Setara,
  publik: PublicParts,
  demo: DemoState,
  practice: Practice | null,
): AppDeps['routes'] {
  if (practice) return [(app) => addFrontRoutes(app, PracticeDoor)]
  if (setara.purpose !== 'contoh') return [(app) => addFrontRoutes(app)]
  return [
    (app) => addFrontRoutes(app, () => TryAs(demo)),
    demoDoorRoutes(setara),
    smsSimulatorRoutes(createSmsDesk(setara, publik)),
  ]
}

/** The routes for other systems. */
function mitraRoutes(
  { db, keystore, config }: Setara,
  sharedCounts: SharedCounts,
): AppDeps['routes'][number] {
  const berkas = openFileStore(db, keystore, openScanner(config.clamd))
  const limit = sharedCounts.createLimit('mitra', { most: COST_A_MINUTE, window_ms: 60_000 })
  const findMitra = openMitraDoor({ db, limit })
  return (app) => {
    addMitraRoutes(app, { findMitra })
    addDciRoutes(app, { db, keystore, findMitra })
    addMitraListRoutes(app, { db, keystore, berkas, findMitra })
  }
}

/** Shares the counts of rate limits with other processes while this server is running. */
function shareCounts(app: FastifyInstance, sharedCounts: SharedCounts): void {
  app.addHook('onReady', () => sharedCounts.start())
  app.addHook('onClose', () => sharedCounts.stop())
}

/** The routes for officers, companions and the civil registry. */
function petugasRoutes(
  setara: Setara,
  { wilayah, sharedCounts }: PublicParts,
  practice: Practice | null,
  findRegistry: () => PadanDeps | null,
): AppDeps['routes'] {
  const { db, config, keystore } = setara
  const berkas = openFileStore(db, keystore, openScanner(config.clamd))
  const registry = openRegistryDoor(findRegistry, sistemOf(config))
  const asal = readOrigin(config)
  const acts = { db, keystore, berkas, roots: readRoots(setara), registry, asal }
  const office = createOfficeDeps(acts, wilayah, { practice, latihan: config.latihan })
  const signIn = { db, keystore, asal, sharedCounts, instansi: readInstansi(config, keystore) }
  return [
    signInRoutes(signIn),
    invitationRoutes(signIn),
    instansiRoutes(signIn),
    ...(setara.purpose === 'nyata' ? [] : [tokenRoutes(setara)]),
    dukcapilRoutes(setara),
    inBench(office, [
      cariRoutes({ db, keystore, wilayah, padan: openModelIndividu }),
      telaahRoutes({ db, keystore, wilayah, padan: openModelIndividu }),
      lintasRoutes({ db, keystore, wilayah }),
      imporRoutes(createImporDeps(setara, wilayah)),
      panggilanPetugasRoutes({ db, keystore, wilayah }),
      (app) =>
        addEntryRoutes(app, { db, keystore, wilayah, sms: findSmsNumber(config), padan: openModelIndividu }),
    ]),
    pendampingRoutes({
      db,
      keystore,
      wilayah,
      asal,
      berkas,
      sharedCounts,
    }),
    fotoRoutes(setara),
    fotoRoutes(setara, '/petugas/foto-hunian', openFotoHunian),
    suratRoutes({ db, keystore, alamat: config.alamat }),
    officeRoutes(office),
    ...(practice ? [latihanRoutes(practice, office)] : []),
    pengesahanRoutes({ db, keystore, berkas }),
    kejadianRoutes({ db, keystore }),
    musyawarahRoutes({ db, keystore, berkas, wilayah }),
  ]
}
