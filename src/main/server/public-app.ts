import type { FastifyInstance } from 'fastify'
import { listGaps } from '../../platform/cadangan/list-gaps.ts'
import { PracticeDoor } from '../../demo/latihan/latihan-pages.tsx'
import { latihanRoutes } from '../../demo/latihan/latihan-routes.tsx'
import type { Practice } from '../../demo/latihan/practice.ts'
import type { Act } from '../../platform/audit/act.ts'
import { listLayanan, UNSTAFFED_SQL, WHOLE_NATION } from '../../platform/db/installation/layanan.ts'
import { type AppDeps, createApp } from '../../platform/http/app.ts'
import { addDemoMark } from '../../platform/http/download.ts'
import type { SignedIn } from '../../platform/http/session.ts'
import type { SharedCounts } from '../../platform/http/shared-count.ts'
import { openFileStore } from '../../platform/keys/file-store.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { listStaffed, listKantor } from '../../core/petugas/kantor-store.ts'
import { findSignedIn } from '../../core/petugas/session-store.ts'
import { createPadanDeps, openRegistryDoor, type PadanDeps } from '../../records/padan/public.ts'
import { COST_A_MINUTE, openMitraDoor } from '../../benefits/mitra/find-mitra.ts'
import { findTasks } from '../../channels/office/tasks/find-tasks.ts'
import { inBench } from '../../channels/office/forms/bench.tsx'
import { tokenRoutes } from '../../channels/office/sign-in/token-routes.tsx'
import { addFrontRoutes } from '../../channels/citizen/front/front-routes.tsx'
import { openScanner } from '../adapters/clamd.ts'
import { readInstansi } from '../adapters/read-instansi.ts'
import { createPublicParts, type PublicParts } from '../assembly/citizen.ts'
import { CASE_ACTS, FEATURES } from '../assembly/features.ts'
import { createImporDeps } from '../assembly/impor-deps.ts'
import { sistemOf } from '../assembly/job-list.ts'
import { openModelIndividu } from '../../records/linkage/model-individu.ts'
import { createOfficeDeps } from '../assembly/office.ts'
import { makeBackupDownload } from '../assembly/make-download.ts'
import { readRoots } from '../assembly/read-roots.ts'
import type { Setara } from '../assembly/setara.ts'
import { demoDoorRoutes, type DemoState } from '../demo/demo-door.ts'
import { demoPageRoutes } from '../demo/demo-page.tsx'
import { tourRoutes } from '../demo/tour-routes.tsx'
import { DEMO_SMS, smsSimulatorRoutes } from '../demo/sms-simulator.tsx'
import { findSmsNumber, hasSms } from '../settings/carriers.ts'
import { readOrigin } from '../settings/origin.ts'
import { lookStatus } from '../status/look-status.ts'
import { createHealthCheck, isDataDiskFull } from './health.ts'
import { messageRoutes } from './message-routes.ts'
import { metricsRoute } from './metrics.ts'
import { type KnownOffices, ServiceWatch } from './service-watch.ts'
import { findExpiry } from '../../core/petugas/token-store.ts'
import { tileRoutes } from '../../platform/http/tiles.ts'
import { nullIfWorkerLost } from '../../platform/db/outage.ts'
import { showEnteredDanger } from '../../channels/citizen/danger/show-entered.tsx'
import { findHome } from '../../platform/db/installation/installation-store.ts'
import { formatVillageName } from '../../core/export/letterhead.ts'
import { villageFrontRoutes } from '../../channels/citizen/desa/village-pages.tsx'
import { villageGate } from './village-gate.ts'

const PROXIES = { tidak: 0, ya: 1, dua: 2 } as const

// Loaded here and nowhere else, so a worker has no pages in its memory.
const ROUTES = await Promise.all(FEATURES.map(async ({ routes }) => routes?.()))
const OFFICE_PAGES = await Promise.all(FEATURES.map(async ({ officePages }) => officePages?.()))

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
  const { wilayah, sharedCounts } = publik
  const nomorSms = findSmsNumber(config) || (setara.purpose === 'contoh' ? DEMO_SMS : '')
  const service = new ServiceWatch(
    async () => ({ ...(await findOffices(setara, wilayah)), gaps: await listGaps(db.pools.pekerja) }),
    nomorSms,
    (err) => log.warn({ err }, 'kantor'),
  )
  const carriers = {
    hasSms: hasSms(config),
    nomorWhatsapp: config.whatsapp && config.whatsapp_nomor.replace(/[^\d]/g, '').replace(/^62/, '0'),
  }
  const { kode_desa } = setara
  const desa = kode_desa && { kode_desa, nama: formatVillageName(kode_desa) }
  return createApp({
    logger: log,
    findActor: (text, peran) => findActor(setara, text, peran),
    findExpiry: (token) => findExpiry(db, token),
    checkHealth: createHealthCheck(setara),
    hasFullDisk: () => isDataDiskFull(config),
    isDemo: setara.purpose !== 'nyata',
    isPractice: practice !== null,
    demoDay: () => demo.day()?.hari ?? null,
    service: () => ({
      ...service.now(),
      ...carriers,
      ...(desa && { desa }),
      ...(setara.purpose === 'contoh' && { demo: {} }),
    }),
    // in a demo all requests come from this machine, so the rate limit must be high
    ...(setara.purpose !== 'nyata' && { perMinute: 1e6 }),
    proxies: PROXIES[config.proxy],
    routes: [
      ...(desa ? [villageGate(setara, desa.kode_desa)] : []),
      ...(setara.purpose === 'nyata' ? [] : [addDemoMark]),
      metricsRoute(setara),
      service.addTo,
      showEnteredDanger,
      ...messageRoutes(setara, publik),
      tileRoutes({ alamat: config.ubin, sumber: config.ubin_sumber }),
      ...frontRoutes(setara, publik, demo, practice),
      ...(setara.purpose === 'nyata' ? [] : [tokenRoutes(setara)]),
      ...featureRoutes(setara, publik, practice, demo.registry ?? (() => createPadanDeps(setara))),
      (app) => shareCounts(app, sharedCounts),
    ],
  })
}

/** Those with contact data, and whose installation this is: the only one of them, or the one that was named when it was set up. */
async function findOffices({ db, purpose }: Setara, wilayah: WilayahList): Promise<KnownOffices> {
  const { publik } = db
  const list = await listKantor(publik).catch(nullIfWorkerLost)
  const kode_kabkota = list?.[0]?.kode_kabkota ?? (await findHome(publik))
  const served = await listLayanan(publik)
  const name = (kode: string) => ({ kode_kabkota: kode, nama: wilayah.nama(kode) })
  const layanan = served.includes(WHOLE_NATION) ? undefined : served.map(name)
  const unstaffed = (await publik.query<{ kode: string }>(UNSTAFFED_SQL)).rows.map(({ kode }) => kode)
  // A demo is one regency's site: its others only give figures to compare.
  const staffed = purpose === 'nyata' ? await listStaffed(db) : []
  return { list, home: kode_kabkota === null ? null : name(kode_kabkota), layanan, unstaffed, staffed }
}

async function findActor({ db, keystore }: Setara, text: string, peran?: string): Promise<SignedIn | null> {
  const found = await findSignedIn(db, text, peran)
  if (!found?.petugas_id) return found
  return { ...found, samaran: keystore.petugasPseudonym(found.petugas_id, new Date().getUTCFullYear()) }
}

/** The front page, and how people get into a demo or a practice register. */
function frontRoutes(
  setara: Setara,
  publik: PublicParts,
  demo: DemoState,
  practice: Practice | null,
): AppDeps['routes'] {
  if (setara.kode_desa) return [villageFrontRoutes(setara.db.publik)]
  if (practice) return [(app) => addFrontRoutes(app, () => PracticeDoor(practice))]
  if (setara.purpose !== 'contoh') return [(app) => addFrontRoutes(app)]
  return [
    (app) => addFrontRoutes(app),
    demoPageRoutes(demo),
    demoDoorRoutes(setara),
    tourRoutes(setara, demo),
    smsSimulatorRoutes(publik.smsDesk),
  ]
}

/** Shares the counts of rate limits with other processes while this server is running. */
function shareCounts(app: FastifyInstance, sharedCounts: SharedCounts): void {
  app.addHook('onReady', () => sharedCounts.start())
  app.addHook('onClose', () => sharedCounts.stop())
}

/** The routes of all features, with what they need of the settings. */
function featureRoutes(
  setara: Setara,
  publik: PublicParts,
  practice: Practice | null,
  findRegistry: () => PadanDeps | null,
): AppDeps['routes'] {
  const { db, config, keystore } = setara
  const { wilayah, sharedCounts } = publik
  const berkas = openFileStore(db, keystore, openScanner(config.clamd))
  const registry = openRegistryDoor(findRegistry, sistemOf(config))
  const asal = readOrigin(config)
  const acts = { db, keystore, berkas, roots: readRoots(setara), registry, asal }
  const office = createOfficeDeps(acts, wilayah, { practice, latihan: config.latihan })
  office.lookMachine = () => lookStatus(setara)
  if (setara.kode_desa) office.makeBackup = () => makeBackupDownload(setara)
  const limit = sharedCounts.createLimit('mitra', { most: COST_A_MINUTE, window_ms: 60_000 })
  const deps = {
    ...publik,
    db,
    keystore,
    berkas,
    asal,
    caseActs: CASE_ACTS,
    office,
    findTasks: (act: Act, typed: string) => findTasks(act, office, typed),
    alamat: config.alamat,
    sms: findSmsNumber(config),
    signIn: { db, keystore, asal, sharedCounts, instansi: readInstansi(config, keystore) },
    impor: createImporDeps(acts, wilayah),
    openModel: openModelIndividu,
    findMitra: openMitraDoor({ db, limit }),
  }
  return [
    ...ROUTES.flatMap((create) => create?.(deps) ?? []),
    inBench(
      office,
      OFFICE_PAGES.flatMap((create) => create?.(deps) ?? []),
    ),
    ...(practice ? [latihanRoutes(practice, office)] : []),
  ]
}
