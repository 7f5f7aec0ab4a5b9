import { join } from 'node:path'
import { runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { GANDA_JOB } from '../../records/ganda/ganda-jobs.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { createPadanDeps, type PadanDeps } from '../../records/padan/public.ts'
import { RECOUNT_JOB } from '../../core/kepesertaan/enqueue-recount.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import { handTiket } from '../../core/perkara/citizen/tiket.ts'
import { addPetugas, confirmAccount, tokenPetugas } from '../../core/petugas/petugas-command.ts'
import { recordPenilaian } from '../../measures/indikator/penilaian.ts'
import { chooseCast } from '../../demo/simulasi/cast.ts'
import { createDemoRegister, DEMO_REGISTER, type Example } from '../../demo/simulasi/contoh.ts'
import { loadPopulation } from '../../demo/simulasi/load.ts'
import type { SyntheticKeluarga } from '../../demo/simulasi/population/make-family.ts'
import { recordAdat } from '../../demo/simulasi/record-adat.ts'
import { pickTryOuts } from '../../demo/simulasi/month/citizens.ts'
import { firstMonthOf, scenesUntil } from '../../demo/simulasi/month/last-months.ts'
import { type Day, playScenes, scenesOfMonth } from '../../demo/simulasi/month/month.ts'
import {
  appointOtherTeam,
  appointTeam,
  FIRST,
  LOCAL_OFFICERS,
  nameIn,
  OFFICERS,
  SECOND_PUSDATIN,
  signIn,
} from '../../demo/simulasi/month/officers.ts'
import type { Saga, Stage } from '../../demo/simulasi/month/stage.ts'
import type { Receipt } from '../../demo/simulasi/month/visitor.ts'
import { createOtherRegencies, HOME_HABITS, type OtherRegency } from '../../demo/simulasi/other-regencies.ts'
import { spawnDukcapil } from '../../demo/simulasi/dukcapil/spawn-dukcapil.ts'
import type { Config } from '../settings/config.ts'
import { type Backstage, forEachCase } from '../../demo/simulasi/month/client.ts'
import { openBackstage } from './backstage.ts'
import { openPendamping } from './demo-pendamping.ts'
import { TourGuests } from './tour-guests.ts'
import { openDemoClock, runJobs, startClock } from './demo-clock.ts'
import { type DemoNotes, findFirstMonth, readNotes, writeNotes } from './demo-notes.ts'
import { createTourHelpers, type TourHelpers } from './pass-month.ts'
import { startDemoWitness } from './demo-witness.ts'
import type { Setara } from '../assembly/setara.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { startWorker, type Worker } from '../worker/worker.ts'
import { insertBatas } from '../../measures/peta/batas-store.ts'
import { GENERATED, generateBatas } from '../../demo/simulasi/generate-batas.ts'
import { findPetugas } from '../../core/petugas/petugas-store.ts'

export interface DemoPlan {
  kode_kabkota: string
  periode: string
  keluarga: number
  seed: number
  /** Files of proposals to use instead of generated ones. */
  files?: readonly string[]
  /** Goes on until this day, YYYY-MM-DD, in the third month, and tells the stories of some people. */
  today?: string
}

/** Three months until today; a demo that was begun earlier keeps its months. */
export function planLastMonths(config: Pick<Config, 'data'>, today: string): DemoPlan {
  return { ...DEMO_REGISTER, today, periode: findFirstMonth(config) ?? firstMonthOf(today) }
}

/** Prevents that generated people, visits and decisions are written into a real register. */
export function requireDemo({ purpose }: Pick<Setara, 'purpose'>): void {
  if (purpose !== 'nyata') return
  throw new LaunchProblem(['terminal.galat.bukanContoh'], ['terminal.galat.bukanContohLangkah'])
}

/** The background part of the demo: the fake civil registry, a worker, and the months that are played. */
export interface Demo {
  /** Resolves when the people are stored and the worker runs. When that fails, `played` fails too. */
  started: Promise<void>
  /** Resolves when everything is played, with tickets and tokens to try. */
  played: Promise<DemoNotes>
  /** The fake civil registry. */
  registry: PadanDeps | null
  /** For the tour. A month can pass once everything is played. */
  helpers: TourHelpers
  guests: TourGuests
  stop(): Promise<void>
}

/**
 * Fills a demo register with the people of a generated regency, and plays its months through the site at `address`:
 * officers sign in and use the API, or work backstage on many cases at once, and citizens fill in the public forms.
 * After a stop it continues where it was.
 */
export async function startDemo(
  setara: Setara,
  address: string,
  plan: DemoPlan,
  onDay: (day: Day) => void | Promise<void>,
): Promise<Demo> {
  requireDemo(setara)
  const dir = join(setara.config.data, 'contoh', `${plan.kode_kabkota}-${plan.periode}`)
  const notes = await readNotes(dir)
  const contoh = await createDemoRegister(plan, dir)
  const others = plan.today === undefined ? [] : await createOtherRegencies(plan, dir, contoh.dukcapilFile)
  const dukcapil = await spawnDukcapil(contoh.dukcapilFile)
  const witness = await startDemoWitness(address, join(dir, 'saksi'))
  const saksi = `${setara.config.saksi} ${witness.setting}`
  // in so small a regency the usual sample would often be empty: half of the cases never are
  const config = { ...setara.config, dukcapil_url: dukcapil.url, sampel_per_10000: 5_000, saksi }
  const withRegistry = { ...setara, config }
  let worker: Worker | null = null
  const start = async (): Promise<void> => {
    if (!notes) {
      // whoever asks for an earlier day finds the people who were there when the first month began
      await startClock(setara, `${plan.periode}-01 00:00`)
      await populate(setara, plan.kode_kabkota, contoh.terdaftar)
      await analyzePeople(setara)
    } else if (!notes.tryOuts) await startClock(setara, stoppedAt(notes, plan.periode))
    worker = await startWorker(withRegistry)
  }
  const started = start()
  const guests = new TourGuests()
  return {
    guests,
    started,
    played: started.then(() =>
      notes?.tryOuts
        ? notes
        : playOn(withRegistry, { address, plan, contoh, others, dir, notes, onDay, guests }),
    ),
    registry: createPadanDeps(withRegistry),
    helpers: createTourHelpers({ setara: withRegistry, address, dukcapil }),
    async stop() {
      await worker?.stop()
      witness.stop()
      await dukcapil.stop()
    },
  }
}

async function populate(
  setara: Setara,
  kabkota: string,
  families: readonly SyntheticKeluarga[],
): Promise<void> {
  await loadPopulation(setara, { ...SISTEM, kabkota }, families)
  await runAct(setara, { ...SISTEM, kabkota }, (act) => recordAdat(act, families))
}

/** The server would do this within a minute. Until then it plans for empty tables, and days of the demo pass. */
async function analyzePeople({ urls }: Setara): Promise<void> {
  await withClient(urls.setara_migrasi, (owner) =>
    owner.query('analyze individu, keluarga, anggota_keluarga'),
  )
}

/** When the last finished scene was. A worker that started at the real time would count months that are not played yet. */
function stoppedAt({ today, done }: DemoNotes, periode: string): string {
  const scenes = today === undefined ? scenesOfMonth(periode) : scenesUntil(today)
  const [hari = `${periode}-01`, hour = '09:00'] = scenes[done - 1] ?? []
  return `${hari} ${hour}`
}

const DASAR = 'SK Contoh 1/2026'
const SISTEM = { ...{ petugas_id: null, peran: 'sistem', tugas: [], desa: '' }, dasar: DASAR }

interface Scene {
  address: string
  plan: DemoPlan
  contoh: Example
  others: readonly OtherRegency[]
  dir: string
  notes: DemoNotes | null
  guests: TourGuests
  onDay(day: Day): void | Promise<void>
}

async function playOn(
  setara: Setara,
  { address, plan, contoh, others, dir, onDay, guests, ...begun }: Scene,
): Promise<DemoNotes> {
  const { kode_kabkota, periode, files = contoh.fileList } = plan
  const clock = await openDemoClock(setara, guests)
  const backstage = openBackstage(setara, (perkara_id) => guests.cases.has(perkara_id))
  try {
    const notes = begun.notes ?? (await beginNotes(setara, clock, address, plan))
    const stage: Stage = {
      ...{ address, kode_kabkota, periode, hari: '', files, team: signIn(address, notes.tokens, backstage) },
      ...{ residents: contoh.warga, truth: contoh.kebenaran },
      ...{ fates: new Map(notes.fates), receipts: notes.receipts },
      habits: HOME_HABITS,
      waitForJobs: () => runJobs(setara, []),
      families: contoh.terdaftar,
    }
    if (!begun.notes) await drawRegions(setara, [kode_kabkota, ...others.map((one) => one.kode_kabkota)])
    const keep = (done: number) => writeNotes(dir, { ...notes, done, fates: [...stage.fates] })
    const progress = { done: notes.done, onDay, onDone: keep }
    if (notes.today === undefined) await playScenes(stage, scenesOfMonth(periode), clock, progress)
    else {
      const { kemudian, terdaftar, newcomers, passedOver, clients } = contoh
      const readLetter = (perkara_id: string) => openLetter(setara, perkara_id)
      const people = { cast: chooseCast(terdaftar), newcomers, passedOver, clients, stories: notes.stories }
      await appointLocal(setara, people.cast.villagers[0]?.kode_desa, periode)
      notes.others ??= await joinOthers(setara, stage, others, notes.tokens)
      const saga: Saga = {
        ...stage,
        ...people,
        kemudian,
        readLetter,
        signInPendamping: openPendamping(setara),
        rate: rateIn(setara),
        others: stagesOf(stage, others, notes.others, backstage),
      }
      await playScenes(saga, scenesUntil(notes.today), clock, progress)
    }
    await clock.keepHouse()
    await runJobs(setara, [RECOUNT_JOB])
    if (notes.today) await findTwice(setara, { kode_kabkota, malam: `${notes.today.slice(0, 7)}-01` })
    const played = { ...notes, tryOuts: await pickTryOuts(stage) }
    await writeNotes(dir, played)
    return played
  } finally {
    await clock.stop()
  }
}

async function appointLocal(setara: Setara, kode_desa: string | undefined, periode: string): Promise<void> {
  for (const { nama, peran, digits } of [...LOCAL_OFFICERS, SECOND_PUSDATIN])
    if (kode_desa && (await findPetugas(setara.db, nama)).length === 0)
      await addPetugas(setara, {
        nama,
        peran,
        wilayah: kode_desa.slice(0, digits),
        dasar: DASAR,
        mulai: `${periode}-01`,
      })
}

function drawRegions(setara: Setara, regencies: readonly string[]): Promise<void> {
  return runAct(setara, { ...SISTEM, kabkota: '*' }, (act) =>
    insertBatas(act, generateBatas(regencies), GENERATED),
  )
}

/** Fills the other regencies and appoints their officers, when visitors can already come in as those of the first one. */
async function joinOthers(
  setara: Setara,
  { address, periode }: Stage,
  others: readonly OtherRegency[],
  home: DemoNotes['tokens'],
): Promise<NonNullable<DemoNotes['others']>> {
  const teams: Record<string, DemoNotes['tokens']> = {}
  await forEachCase(others, async ({ kode_kabkota, terdaftar }) => {
    await populate(setara, kode_kabkota, terdaftar)
    const nama = nameIn(kode_kabkota, 'admin')
    const { peran } = OFFICERS.admin
    await addPetugas(setara, { nama, peran, wilayah: kode_kabkota, dasar: DASAR, mulai: `${periode}-01` })
    const admin = await tokenPetugas(setara, nama, TOKEN_DAYS)
    teams[kode_kabkota] = await appointOtherTeam(address, { kode_kabkota, periode }, home, admin, (id) =>
      confirmAccount(setara, id),
    )
    await signIn(address, home).pusdatin.act('jumlah_penduduk', 'recordPenduduk', kode_kabkota, {
      kode_kabkota,
      tahun: Number(periode.slice(0, 4)) - 1,
      jumlah_penduduk: terdaftar.length * FAMILY_SIZE,
      sumber_penduduk: 'perkiraan untuk contoh ini',
    })
  })
  await analyzePeople(setara)
  return teams
}

function stagesOf(
  home: Stage,
  others: readonly OtherRegency[],
  teams: NonNullable<DemoNotes['others']>,
  backstage: Backstage,
): Stage[] {
  return others.flatMap(({ kode_kabkota, habits, files, kebenaran: truth, terdaftar: families }) => {
    const tokens = teams[kode_kabkota]
    if (!tokens) return []
    const team = signIn(home.address, tokens, backstage)
    return [{ ...home, kode_kabkota, team, habits, files, truth, families, residents: [], receipts: [] }]
  })
}

/** The demo skips the nights' searches. The one of the first night of a month compares everybody, here in the background. */
async function findTwice(setara: Setara, isi: { kode_kabkota: string; malam: string }): Promise<void> {
  await runAct(setara, { ...SISTEM, kabkota: '*' }, (act) =>
    enqueue(act.tx, { nama: GANDA_JOB, isi, key: isi.kode_kabkota }),
  )
}

/** Each policy reads all tickets of a session, so a session has few. */
const RATINGS_AT_ONCE = 15

/** Stores answers as the case page does, in a session of their tickets: hundreds of whole pages would take a minute. */
function rateIn(setara: Setara): Saga['rate'] {
  return async (kabkota, ratings) => {
    for (let at = 0; at < ratings.length; at += RATINGS_AT_ONCE) {
      const some = ratings.slice(at, at + RATINGS_AT_ONCE)
      const perkara = some.map(({ perkara_id }) => perkara_id)
      const holders = { petugas_id: null, peran: 'subjek', tugas: [], kabkota, desa: '', perkara }
      await runAct(setara, holders, async (act) => {
        for (const said of some) await recordPenilaian(act, await getRow(act, said.perkara_id), said)
      })
    }
  }
}

/** Ticket and PIN on the letter that proposes the end of somebody's aid. */
async function openLetter(setara: Setara, perkara_id: string): Promise<Receipt> {
  const sistem = { ...SISTEM, kabkota: '*' }
  const [found] = await runAct(setara, sistem, async (act) => {
    const { kode_kabkota } = await getRow(act, perkara_id)
    const kiriman_id = uuidFrom(perkara_id, 'subjek')
    return handTiket(act, [{ perkara_id, kode_kabkota, kiriman_id, sebagai: 'subjek' }])
  })
  return { tiket: found?.tiket ?? '', pin: found?.pin ?? '' }
}

/** Creates the first two officers, as the command line does in a new installation; they appoint the others. */
async function beginNotes(
  setara: Setara,
  clock: { turnTo(at: string): Promise<void> },
  address: string,
  { kode_kabkota, periode, keluarga, today }: DemoPlan,
): Promise<DemoNotes> {
  await clock.turnTo(`${periode}-01 09:00`)
  const first = new Map<string, string>()
  for (const name of FIRST) {
    const { nama, peran } = OFFICERS[name]
    const wilayah = peran === 'pusdatin' ? '' : kode_kabkota
    await addPetugas(setara, { nama, peran, wilayah, dasar: DASAR, mulai: `${periode}-01` })
    first.set(name, await tokenPetugas(setara, nama, TOKEN_DAYS))
  }
  const tokens = await appointTeam(address, kode_kabkota, periode, first, (id) => confirmAccount(setara, id))
  const jumlah_penduduk = keluarga * FAMILY_SIZE
  const places = loadWilayah().children(kode_kabkota)
  const rows = places.map(({ kode }) => `${kode},${Math.round(jumlah_penduduk / places.length)}`)
  await signIn(address, tokens).admin.act('jumlah_penduduk', 'recordPenduduk', kode_kabkota, {
    ...{ kode_kabkota, tahun: Number(periode.slice(0, 4)) - 1, jumlah_penduduk },
    sumber_penduduk: 'perkiraan untuk contoh ini',
    tabel_penduduk: ['kode_wilayah,jumlah', ...rows].join('\n'),
  })
  return { tokens, done: 0, fates: [], receipts: [], stories: {}, ...(today && { today }) }
}

const TOKEN_DAYS = 366
/** About how many people a made-up family has. */
const FAMILY_SIZE = 4
