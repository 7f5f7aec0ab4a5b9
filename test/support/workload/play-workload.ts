import { addPeriode } from '../../../src/core/periode/wib.ts'
import { Random } from '../../../src/demo/simulasi/random.ts'
import { MONTHLY } from '../../../src/measures/rencana/office-rates.ts'
import { PIHAK } from '../../../src/platform/db/installation/pihak.ts'
import { runWithout } from '../regency.ts'
import { decideMonth } from '../years/authorities.ts'
import { Office } from '../years/office.ts'
import { feedProposals, feedRequests, feedVisits } from './feed-citizens.ts'
import { feedEvents } from './feed-events.ts'
import { decideFirstMonth, feedAnswer, feedListing, feedReviews } from './feed-ministry.ts'
import { feedInsurer, feedPayments } from './feed-outside.ts'
import { createFamilies, formatRegister, plantSlips } from './register.ts'
import { Officers } from './officers.ts'
import { type Period, REGENCY_FAMILIES } from './tally.ts'
import { type Plant, recognise, type World } from './world.ts'

export interface Plan {
  families: number
  months: number
  seed: number
  /** The ministry decides the lists on this installation. All other parties are absent either way. */
  hasMinistry: boolean
  onMonth?: (periode: string, month: Period) => void
}

/** All figures are those of a regency of REGENCY_FAMILIES. */
export interface Workload {
  imports: Record<'first' | 'repeated' | 'withRtRw', Period>
  /** The rest of the import's month, with the first list and its payment. */
  firstList: Period
  months: readonly Period[]
  plants: readonly Plant[]
}

type Feed = (world: World, month: number) => Promise<void>

interface Week {
  day: number
  always: readonly Feed[]
  alone?: Feed
  withMinistry?: Feed
}

/** The day that stands for each week, and what arrives on it. */
const WEEKS: readonly Week[] = [
  { day: 3, always: [feedProposals, feedVisits] },
  { day: 10, always: [feedEvents], withMinistry: feedReviews },
  { day: 17, always: [feedRequests, feedInsurer], alone: feedListing },
  { day: 24, always: [feedPayments], alone: feedAnswer },
]
const IMPORT_MONTH = '2026-12'
/** A month, per 1,000 families. */
const DESK_HOURS = 8
const WEEK_MINUTES = (DESK_HOURS * 60 * REGENCY_FAMILIES) / 1000 / WEEKS.length
/** They only count or search ahead, and no source of dated work needs them. */
const COUNTING_JOBS = [
  'angka.hitung',
  'indikator.hitung',
  'bulan.hitung',
  'bnba.hitung',
  'rencana.hitung',
  'perbaikan.terhalang',
]
/** They read the whole register, so they run once a month. */
const SLOW_JOBS = [
  'bnba.banding',
  'pemadanan.ganda',
  'pemadanan.lintas',
  'log.bandingkan',
  'penetapan.ramalan',
]

/** Imports a register, and lets a regency's officers work for some months. */
export function playWorkload(plan: Plan): Promise<Workload> {
  return withWorld(plan, async (world, officers) => {
    const imports = await playFiles(world, officers)
    await recognise(world, world.listed)
    const firstList = await playFirstList(world, officers)
    const months: Period[] = []
    for (let month = 0; month < plan.months; month += 1) {
      const played = await playMonth(world, officers, month)
      months.push(played)
      plan.onMonth?.(world.office.periode, played)
    }
    return { imports, firstList, months, plants: world.plants }
  })
}

/** Only the imports with which that plan begins. */
export function playImports(plan: Plan): Promise<Workload['imports']> {
  return withWorld(plan, playFiles)
}

async function withWorld<T>(plan: Plan, play: (world: World, officers: Officers) => Promise<T>): Promise<T> {
  const office = await Office.open(plan.hasMinistry)
  try {
    if (plan.hasMinistry)
      await runWithout(
        office.regency,
        PIHAK.filter((pihak) => pihak !== 'kementerian'),
      )
    const world = createWorld(office, plan)
    return await play(world, new Officers(world))
  } finally {
    await office.close()
  }
}

function createWorld(office: Office, { families, months, seed }: Plan): World {
  const random = new Random('workload', seed)
  const more = Math.ceil((families * months * MONTHLY.proposals) / 1000)
  const applicants = createFamilies(random, families + more, families)
  const listed = applicants.splice(0, families)
  plantSlips(random, listed)
  return {
    office,
    random,
    listed,
    applicants,
    untouched: new Set(listed),
    residents: new Map(),
    plants: [],
    paid: new Set(),
  }
}

async function playFiles(world: World, officers: Officers): Promise<Workload['imports']> {
  return {
    first: await playImport(world, officers, 14, formatRegister(world.listed)),
    // in another order, or the program would know the file by its hash
    repeated: await playImport(world, officers, 15, formatRegister(world.listed.toReversed())),
    withRtRw: await playImport(world, officers, 16, formatRegister(world.listed, true)),
  }
}

/** The officers only approve the file and confirm its aid. All else that it raises waits. */
async function playImport({ office }: World, officers: Officers, day: number, file: string): Promise<Period> {
  await office.setDay(day, IMPORT_MONTH)
  await office.sendRegister(file)
  await officers.work(WEEK_MINUTES, ({ source }) => source === 'impor_dibaca')
  await analyze(office)
  await officers.work(WEEK_MINUTES, ({ source }) => source.startsWith('catatan_'))
  await office.passNight(COUNTING_JOBS)
  await officers.look()
  return officers.tally.close()
}

async function playFirstList(world: World, officers: Officers): Promise<Period> {
  const { office } = world
  if (office.hasMinistry) await decideFirstMonth(world)
  await office.setDay(21)
  await feedPayments(world, 0)
  await office.passNight([...COUNTING_JOBS, ...SLOW_JOBS])
  await officers.work(WEEK_MINUTES)
  return officers.tally.close()
}

async function playMonth(world: World, officers: Officers, month: number): Promise<Period> {
  const { office } = world
  await analyze(office)
  for (const [week, { day, always, alone, withMinistry }] of WEEKS.entries()) {
    if (office.hasMinistry && week === WEEKS.length - 1) await decideMonth(office)
    const feeds = always.concat((office.hasMinistry ? withMinistry : alone) ?? [])
    await office.setDay(day, addPeriode(IMPORT_MONTH, month + 1))
    for (const feed of feeds) await feed(world, month)
    await office.passNight(week === 0 ? COUNTING_JOBS : [...COUNTING_JOBS, ...SLOW_JOBS])
    await officers.work(WEEK_MINUTES)
  }
  await officers.look()
  return officers.tally.close()
}

/** Months pass faster than autovacuum comes. */
async function analyze(office: Office): Promise<void> {
  const tables = await office.query<{ relname: string }>(
    `select relname from pg_stat_user_tables where schemaname = 'public' and relname <> 'wilayah' and pg_relation_size(relid) > 0`,
  )
  await office.query(`analyze ${tables.map(({ relname }) => relname).join()}`)
}
