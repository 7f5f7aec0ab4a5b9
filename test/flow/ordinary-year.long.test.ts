import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Line } from '../../src/benefits/pembayaran/reconcile/line.ts'
import type { Totals } from '../../src/benefits/pembayaran/reconcile/totals.ts'
import { sumBy } from '../../src/platform/lib/sum.ts'
import type { YearWorld } from '../support/ordinary-year/happen.ts'
import { getYearFamily } from '../support/ordinary-year/year-families.ts'
import { SHORT_BY } from '../support/ordinary-year/list-bank.ts'
import { playOrdinaryYear } from '../support/ordinary-year/play-ordinary-year.ts'
import { playVillageYear } from '../support/ordinary-year/village-year.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { readAccount } from '../support/years/bank.ts'
import { Office, officersOf } from '../support/years/office.ts'
import { HOME, type Program, PROGRAMS, REGENCIES } from '../support/years/story.ts'

// A year with only what a regency meets every month, and three planted faults. The rates are estimates (rates.ts).
// The usual run is denser than life: 48 families meet the events of 200. With --full, 400 families meet their own.
// Two quiet months follow the year, in which its last arrears are paid.
// At either size a kind that would round to nothing happens once.
const SIZE = IS_FULL ? { families: 400, eventsOf: 400 } : { families: 48, eventsOf: 200 }
const seed = Number.parseInt(process.env['SETARA_UJI_BENIH'] ?? '1', 10)
const FINDING_OF = { paidTwice: 'dua_kali', paidToDead: 'meninggal', paidShort: 'kurang' } as Record<
  string,
  string
>

/** A family's period in the end. */
interface Outcome {
  banked: number
  paid: number
  excess: number
  outstanding: number
  open: string[]
}

const createOutcome = (): Outcome => ({ banked: 0, paid: 0, excess: 0, outstanding: 0, open: [] })

/** From the families' lives and the planted faults alone, by surname, programme and period. */
function expectOutcomes({ yearFamilies, planted }: YearWorld): Map<string, Outcome> {
  const outcomes = new Map<string, Outcome>()
  for (const family of yearFamilies)
    for (const [key, owed] of family.expected) {
      const fault = planted.find((one) => one.family === family && one.key === key)?.kind ?? ''
      const excess = fault === 'paidTwice' ? owed : 0
      const outstanding = fault === 'paidShort' ? SHORT_BY : 0
      const paid = owed + excess - outstanding
      const open = fault ? [FINDING_OF[fault] ?? fault] : []
      outcomes.set(`${family.story.surname} ${key}`, { banked: paid, paid, excess, outstanding, open })
    }
  return outcomes
}

/** From the banks' book and Setara's lines in both regencies. */
async function readOutcomes({
  office,
  yearFamilies,
  programs,
  book,
}: YearWorld): Promise<Map<string, Outcome>> {
  const outcomes = new Map([...book].map(([key, banked]) => [key, { ...createOutcome(), banked }]))
  const people = await office.query<{ id: string; nama_lengkap: string }>(
    `select unnest(array[individu_id, keluarga_id]) as id, nama_lengkap from individu join anggota_keluarga using (individu_id)`,
  )
  const names = new Map(people.map(({ id, nama_lengkap }) => [id, nama_lengkap]))
  const add = (program: Program, line: Line): void => {
    const { surname } = getYearFamily(yearFamilies, names.get(line.holder_id) ?? line.holder_id).story
    const key = `${surname} ${program} ${line.periode}`
    const outcome = outcomes.get(key) ?? createOutcome()
    for (const name of ['paid', 'excess', 'outstanding'] as const) outcome[name] += line[name]
    outcome.open.push(...line.findings.flatMap(({ jenis, putusan }) => (putusan ? [] : jenis)))
    // a debt of an unknown amount is in no sum
    if (line.isUnknown && !['dibayar', 'gugur'].includes(line.state)) outcome.open.push(`state ${line.state}`)
    outcomes.set(key, outcome)
  }
  for (const kode of REGENCIES)
    for (const program of programs)
      for (const line of (await readAccount(office, kode, program)).lines) add(program, line)
  return outcomes
}

async function assertFamilies(world: YearWorld): Promise<void> {
  const [expected, found] = [expectOutcomes(world), await readOutcomes(world)]
  const wrong = [...new Set([...expected.keys(), ...found.keys()])].flatMap((key) => {
    const [want, got] = [expected, found].map((all) => JSON.stringify(all.get(key) ?? createOutcome()))
    const { shape, diary } = getYearFamily(world.yearFamilies, ` ${key.split(' ')[0]}`)
    return want === got
      ? []
      : [`${key}, ${shape}`, `expected ${want}`, `found    ${got}`, ...diary].join('\n  ')
  })
  assert.ok(wrong.length === 0, `seed ${seed}, ${wrong.length} wrong:\n${wrong.slice(0, 10).join('\n')}`)
}

/** The stored totals agree with the banks' book, and only a planted fault keeps a period from closing. */
async function assertTotalsAndClose({ office, book, planted }: YearWorld, program: Program): Promise<void> {
  const own = planted.filter(({ key }) => key.startsWith(program))
  const all: Totals[] = []
  for (const kode of REGENCIES)
    for (const totals of (await readAccount(office, kode, program)).totals) {
      const { periode, places, open, owed, excess, paid, outstanding, cancelled } = totals
      all.push(totals)
      const faults = own.filter(({ key }) => kode === HOME && key.endsWith(periode))
      assert.equal(
        sumBy(open, ({ count }) => count),
        faults.length,
        `${kode} ${program} ${periode}`,
      )
      assert.equal(owed + excess, paid + outstanding + cancelled)
      if (places === 0) continue
      const closing = office.post(officersOf(kode).head, 'pembayaran/closeTahap', { program, periode })
      await (faults.length > 0 ? assert.rejects(closing, /temuan_terbuka/) : closing)
    }
  const banked = sumBy([...book], ([key, jumlah]) => (key.includes(` ${program} `) ? jumlah : 0))
  const short = own.filter(({ kind }) => kind === 'paidShort').length * SHORT_BY
  assert.deepEqual([sumBy(all, (one) => one.paid), sumBy(all, (one) => one.outstanding)], [banked, short])
}

// years.long.test.ts pays recorded aid in every run
for (const hasMinistry of IS_FULL ? [true, false] : [true]) {
  const way = hasMinistry ? 'decided here' : 'recorded'
  const programs = IS_FULL ? PROGRAMS : (['PKH'] as const)
  test(`${programs.join(' and ')}, ${way}: an ordinary year leaves only its planted faults open`, async (t) => {
    const office = await Office.open(hasMinistry)
    t.after(() => office.close())
    const world = await playOrdinaryYear(office, { seed, programs, ...SIZE })
    await office.work('pembayaran.rekonsiliasi')
    assert.equal(world.planted.length, 3)
    await assertFamilies(world)
    for (const program of programs) await assertTotalsAndClose(world, program)
  })
}

test('a village’s cash: an ordinary year leaves only its planted fault open', async (t) => {
  const office = await Office.open(false)
  t.after(() => office.close())
  const { program, signatures } = await playVillageYear(office)
  const { totals, lines } = await readAccount(office, HOME, program as Program)
  const open = totals.flatMap(({ periode, open: all }) =>
    all.map((one) => `${periode} ${one.jenis} ${one.count}`),
  )
  assert.deepEqual(open, ['2027-12 meninggal 1'])
  // four families for twelve rounds, and the lone woman for four; her fifth is cancelled
  const sums = (['paid', 'outstanding', 'cancelled'] as const).map((name) =>
    sumBy(totals, (one) => one[name]),
  )
  assert.deepEqual(sums, [52 * 300_000, 0, 300_000])
  const people = await office.query<Record<string, string>>('select individu_id, nama_lengkap from individu')
  const names = new Map(people.map((one) => [one['individu_id'], one['nama_lengkap'] ?? '']))
  const paid = lines.flatMap((line) => (line.paid === 300_000 && names.get(line.individu_id ?? '')) || [])
  assert.deepEqual(paid.toSorted(), signatures.toSorted())
  for (const { periode } of totals) {
    const closing = office.post('rina', 'pembayaran/closeTahap', { program, periode })
    await (periode === '2027-12' ? assert.rejects(closing, /temuan_terbuka/) : closing)
  }
})
