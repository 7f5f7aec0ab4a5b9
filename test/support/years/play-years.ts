import assert from 'node:assert/strict'
import { FINDING_KINDS } from '../../../src/benefits/pembayaran/reconcile/line.ts'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import { Random } from '../../../src/demo/simulasi/random.ts'
import { admitPartners, decideMonth, decideNotes, recordKuota } from './authorities.ts'
import { Bank } from './bank.ts'
import { formatGrowth, listGrown, listUnexplained, type Sizes } from './growth.ts'
import { judgeArrears, oweRises, oweSplits } from './judge-arrears.ts'
import { type Judged, judgePlaces } from './judge-places.ts'
import { createPageJudge, judgeLists } from './judge-readers.ts'
import { LIFE_EVENTS, sceneOf } from './life-events.ts'
import { MISHAPS, signEndings } from './mishaps.ts'
import { Office, officersOf } from './office.ts'
import { createStory, populate } from './populate.ts'
import { type Partner, readMonth, splitMonth } from './read-month.ts'
import { listCasts, type Script } from './scripts.ts'
import {
  copyPeople,
  familiesOf,
  livingIn,
  monthAt,
  noteFault,
  type Place,
  PROGRAMS,
  REGENCIES,
  regencyOf,
  resetPeople,
  type Story,
} from './story.ts'
import { formatReport } from './report.ts'
import { analyzeChanged } from '../analyze.ts'
import { COMPARE_JOB } from '../../../src/core/penduduk/ubahan/ubahan.ts'
import { assertDerivedTrue, fillDerived } from '../bnba/derived.ts'

export interface Plan {
  hasMinistry: boolean
  months: number
  scripts: readonly Script[]
  /** The scripts have enough families, and a death, for the bank to plant every kind of finding. */
  plantsAll?: boolean
  /** Hears of each month as it ends, and of the stories that went wrong in it; then of the disk's growth. */
  log?: (text: string) => void
}

interface Run {
  office: Office
  stories: readonly Story[]
  /** By regency and programme. */
  kuota: Map<string, number>
  partners: readonly Partner[]
  judgePages: ReturnType<typeof createPageJudge>
  bank: Bank
  /** Kept until the end, so that one wrong finding does not hide the later months. */
  accountFaults: string[]
}

const EVENTS = { ...LIFE_EVENTS, ...MISHAPS }
const UNDECIDED_MONTH = 4
/** In these months the quotas have room for all, which shows who is ranked or excluded wrongly. In all others they are full. */
const ROOMY_MONTHS: readonly number[] = [5, 15]
const ROOM = 10_000
/** Of the families to whom nothing has happened, this share opens its pages in a month. */
const SAMPLE = 0.02
/** `playPaying` has the first, and the others are a local programme's. */
const UNPLANTED: readonly string[] = [
  'tanpa_perintah',
  'ditahan',
  'rekening_lain',
  'dicatat_meninggal',
  'sebelum_dibuka',
]

/** Plays the scripts in one new register. Returns their stories, each with the invariants that broke in it. */
export async function playYears({ hasMinistry, months, scripts, plantsAll, log }: Plan): Promise<Story[]> {
  const cast = new Map(
    scripts.map((script, at) => [createStory(script.title, listCasts(script), at), script]),
  )
  const stories = [...cast.keys()]
  const office = await Office.open(hasMinistry)
  const run: Run = {
    office,
    stories,
    kuota: new Map(),
    partners: [],
    judgePages: createPageJudge(office),
    bank: new Bank(office),
    accountFaults: [],
  }
  try {
    await populate(office, stories)
    let first: Sizes = new Map()
    for (let at = 0; at < months; at += 1) {
      const sound = stories.filter(({ faults }) => faults.length === 0)
      await playEvents(office, cast, at)
      await closeMonth(run, at)
      if (at === 0) first = await office.readSizes()
      log?.([`${office.periode}: ${formatReport(sound)}`, ...run.accountFaults.slice(-1)].join('\n'))
    }
    assert.deepEqual(run.accountFaults, [])
    if (plantsAll)
      assert.deepEqual(run.bank.kinds, new Set(FINDING_KINDS.filter((jenis) => !UNPLANTED.includes(jenis))))
    await judgeGrowth(office, first, log)
  } finally {
    await office.close()
  }
  return stories
}

async function judgeGrowth(office: Office, first: Sizes, log: Plan['log']): Promise<void> {
  await office.setDay(22)
  await office.passNight()
  const last = await office.readSizes()
  log?.(formatGrowth(first, last))
  await office.setDay(23)
  await office.passNight()
  assert.deepEqual(
    { unexplained: listUnexplained(first, last), onIdleDay: listGrown(last, await office.readSizes()) },
    { unexplained: [], onIdleDay: [] },
  )
  assert.deepEqual(
    await office.query('select from pratinjau where periode < $1', addPeriode(office.periode, -2)),
    [],
  )
}

/** Every family's first event is on the first of the month, its second on the second. */
async function playEvents(office: Office, cast: ReadonlyMap<Story, Script>, at: number): Promise<void> {
  for (const [story, { verdicts }] of cast) story.verdict = verdicts?.[at] ?? 'confirm'
  const days = Math.max(...[...cast.values()].map(({ events }) => events[at]?.length ?? 0))
  for (let day = 1; day <= days; day += 1) {
    await office.setDay(day, monthAt(at))
    if (day === 1) await fillDerived(office.regency)
    for (const [story, { events }] of cast) {
      const name = events[at]?.[day - 1]
      const scene = sceneOf(office, story)
      // after a fault the story and the register have parted
      if (!name || story.faults.length > 0 || (scene.she.isDead && name in LIFE_EVENTS)) continue
      if (story.leftIn === office.periode) await finishMove(office, story, scene.she.individu_id)
      const played = EVENTS[name](scene)
      if (!played) continue
      story.diary.push(`${office.today} ${name}`)
      story.changedIn = office.periode
      await played.catch((error: unknown) => noteFault(story, String(error)))
    }
    await office.work()
    await assertDerivedTrue(office.regency, `the events of ${office.today}`)
  }
}

/** A move waits until the head has seen the family's unconfirmed changes, however old and harmless. */
async function finishMove(office: Office, story: Story, individu_id: string): Promise<void> {
  const arrived = await office.query('select from individu where individu_id = $1', individu_id)
  if (arrived.length === 0) await decideNotes(office, [story], 'wait')
}

async function closeMonth(run: Run, at: number): Promise<void> {
  const { office, stories } = run
  await office.setDay(17, monthAt(at))
  if (at % 12 === 0) run.partners = await admitPartners(office)
  if (office.hasMinistry) await setKuota(run, at)
  // the night's job finds the changes that a new quota or a death has made matter
  await office.work(COMPARE_JOB)
  await decideNotes(office, stories)
  await assertDerivedTrue(office.regency, `the notes of ${office.periode}`)
  if (office.hasMinistry && at === UNDECIDED_MONTH) {
    for (const story of stories) skipMonth(story, office.periode)
    return
  }
  if (office.hasMinistry) {
    await signEndings(office, stories)
    await decideMonth(office)
  }
  await office.setDay(21)
  await assertDerivedTrue(office.regency, `the decision of ${office.periode}`)
  await judgeMonth(run)
  await run.bank.judge(stories).catch((error: unknown) => run.accountFaults.push(String(error)))
  await assertDerivedTrue(office.regency, `the payments of ${office.periode}`)
}

function skipMonth(story: Story, periode: string): void {
  if (story.faults.length > 0) return
  story.diary.push(`${periode} is not decided`)
  story.debts.push(...story.places.map((place) => ({ place, periode })))
}

async function setKuota({ office, stories, kuota }: Run, at: number): Promise<void> {
  if (at > 0 && !ROOMY_MONTHS.includes(at) && !ROOMY_MONTHS.includes(at - 1)) return
  const places = stories.flatMap((story) => story.places)
  for (const kode_kabkota of REGENCIES)
    for (const program of PROGRAMS) {
      const held = places.filter((one) => one.program === program && regencyOf(one.family) === kode_kabkota)
      const jumlah = ROOMY_MONTHS.includes(at) ? ROOM : held.length
      await recordKuota(office, kode_kabkota, program, jumlah)
      kuota.set(kode_kabkota + program, jumlah)
    }
}

async function judgeMonth({ office, stories, kuota, partners, judgePages, bank }: Run): Promise<void> {
  const { periode, hasMinistry } = office
  const isKuotaCut = ROOMY_MONTHS.some((at) => monthAt(at + 1) === periode)
  const month = await readMonth(office, partners, stories)
  await analyzeChanged(office.regency.testDb.owner)
  const partOf = splitMonth(month)
  const taken = Map.groupBy(month.ledger, (one) => one.kode_kabkota + one.program)
  const countFree = (kode: string, program: string): number =>
    (kuota.get(kode + program) ?? 0) - (taken.get(kode + program)?.length ?? 0)
  for (const story of stories.filter(({ faults }) => faults.length === 0)) {
    const before = story.places.map(formatPlace)
    judgeStory({ ...partOf(story.surname), story, periode, hasMinistry, isKuotaCut, countFree })
    const random = new Random(story.title, periode)
    for (const family of familiesOf(story)) {
      const hasEvent = story.changedIn === periode && family === livingIn(story)[0]?.family
      const hasChanged =
        periode > monthAt(0) &&
        story.places.some((one) => one.family === family && !before.includes(formatPlace(one)))
      if (hasEvent || hasChanged || random.chance(SAMPLE))
        await judgePages(story, family).catch((error: unknown) => noteFault(story, String(error)))
    }
  }
  for (const { perkara_id, kode_kabkota } of month.reviews)
    await office.post(officersOf(kode_kabkota).verifier, `perkara/${perkara_id}/assessKelayakan`, {
      ke: 'layak',
    })
  await bank.pay(month, stories)
}

function formatPlace({ program, payee, jumlah }: Place): string {
  return `${program} ${payee?.nama} ${jumlah}`
}

/** The lists are judged by the families as the head last confirmed them, the other readers by those of today. */
function judgeStory(judged: Judged): void {
  const { story, periode, rows, arrears, reviews } = judged
  const said = [
    ...rows.map(({ program, nama, jumlah }) => `${program} ${nama}${jumlah === null ? '' : ` Rp${jumlah}`}`),
    ...arrears.map((one) => `arrear of ${one.periode} ${one.program} ${one.nama}`),
    ...reviews.map(({ program, nama }) => `review of ${program} ${nama}`),
  ]
  const line = `lists: ${said.toSorted().join('; ') || 'nothing'}`
  const isSame = story.diary.at(-1)?.endsWith(line)
  story.diary.push(`${periode} ${line}`)
  const today = copyPeople(story)
  resetPeople(story, story.confirmed.people)
  const before = story.places
  story.places = judgePlaces(judged)
  oweSplits(judged, before)
  judgeArrears(judged)
  for (const family of familiesOf(story)) {
    const held = story.places.flatMap((one) => (one.family === family ? one.program : []))
    family.isNew = false
    family.claims = new Set([...held, ...(story.verdict === 'confirm' ? [] : family.claims)])
  }
  resetPeople(story, today)
  if (story.verdict !== 'confirm') oweRises(story, periode, before)
  judgeLists(judged)
  if (isSame && story.faults.length === 0) story.diary.pop()
}
