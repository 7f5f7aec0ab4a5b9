import assert from 'node:assert/strict'
import { test } from 'node:test'
import { officeActsOf } from '../../src/core/perkara/office/declared.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { nextVillage } from '../support/aid/jawaban.ts'
import { analyzeChanged } from '../support/analyze.ts'
import { createTestDatabase } from '../support/database.ts'
import { openCallCounter } from '../support/growth/count-calls.ts'
import { inventRows, registerRows, type Row, type Shape, SHAPES } from '../support/growth/crowd.ts'
import { createOffice, type Office } from '../support/growth/office.ts'
import { type Door, DOORS } from '../support/growth/row-doors.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { runWithout } from '../support/regency.ts'

/** Rows of each shape. Both are a crowd, since fewer take other paths. */
const FEW = 55
const MANY = IS_FULL ? 165 : 110
/** Twice the rows are four times the pairs, and three times the rows nine times. */
const MOST_GROWTH = IS_FULL ? 6 : 3
const PAIRS = (MANY * (MANY - 1)) / 2
/** Processor time of the main thread, which other work on the machine does not lengthen. */
const LONGEST_STALL_MS = 3_000

interface Crowd {
  rows: Row[]
  kode_desa: string
}

async function createCrowd(office: Office, door: Pick<Door, 'isImport'>, rows: Row[]): Promise<Crowd> {
  const kode_desa = nextVillage()
  if (!door.isImport) await registerRows(office.regency, rows, kode_desa)
  await office.work()
  return { rows, kode_desa }
}

async function send(office: Office, door: Door, crowd: Crowd, isAgain: boolean): Promise<number> {
  await runWithout(office.regency)
  return door.send({ ...office, ...crowd, isAgain })
}

test('every act that takes a table is among the doors', () => {
  const tables = officeActsOf(ACTS).filter(({ fields }) =>
    Object.values(fields).some((field) => JSON.stringify(field).includes('"contentMediaType":"text/csv')),
  )
  assert.ok(tables.length > 10)
  assert.deepEqual(
    tables.map(({ noun, tindakan }) => `${noun}/${tindakan}`).filter((path) => !DOORS[path]),
    [],
  )
})

test('rows that are alike', async (t) => {
  const testDb = await createTestDatabase({ hasRealPlans: true })
  const office = await createOffice(testDb)
  const invent = (door: Pick<Door, 'isImport'>, count: number) =>
    createCrowd(office, door, inventRows(Object.keys(SHAPES) as Shape[], count))
  const registered = { few: await invent({}, FEW), many: await invent({}, MANY) }
  const counter = await openCallCounter()
  t.after(() => counter.close().then(() => testDb.close()))
  async function countCalls(door: Door, size: keyof typeof registered) {
    await analyzeChanged(testDb.owner)
    const crowd = door.isImport ? await invent(door, size === 'few' ? FEW : MANY) : registered[size]
    const status = await send(office, door, crowd, false)
    assert.ok(door.refuses ? status >= 400 && status < 500 : status === 200, `status ${status}`)
    if (door.readsEarlier) assert.equal(await send(office, door, crowd, true), 200)
    return counter.take()
  }
  for (const [name, door] of Object.entries(DOORS).filter(([, one]) => IS_FULL || !one.isFullOnly))
    await t.test(`${name}: no function is called for each pair of rows`, async () => {
      const [few, many] = [await countCalls(door, 'few'), await countCalls(door, 'many')]
      const quadratic = [...many].filter(
        ([place, calls]) => calls >= PAIRS && calls > MOST_GROWTH * (few.get(place) ?? 0),
      )
      assert.deepEqual(
        quadratic.map(([place, calls]) => `${place}: ${few.get(place)}, then ${calls}`),
        [],
      )
    })
})

const FULL_SIZES = [
  ['equal', 50_000],
  ['family', 5_000],
] as const

for (const [name, door] of IS_FULL ? Object.entries(DOORS) : [])
  for (const [shape, count] of FULL_SIZES)
    test(`${name}: ${count} rows (${shape}) are taken or refused twice, and the server answers meanwhile`, async (t) => {
      const testDb = await createTestDatabase({ hasRealPlans: true })
      t.after(() => testDb.close())
      const office = await createOffice(testDb)
      const crowd = await createCrowd(office, door, inventRows([shape], count))
      let [since, stall_ms] = [process.threadCpuUsage(), 0]
      const timer = setInterval(() => {
        const { user, system } = process.threadCpuUsage(since)
        stall_ms = Math.max(stall_ms, (user + system) / 1_000)
        since = process.threadCpuUsage()
      }, 10)
      t.after(() => clearInterval(timer))
      for (const isAgain of [false, true]) assert.ok((await send(office, door, crowd, isAgain)) < 500)
      assert.ok(stall_ms < LONGEST_STALL_MS, `${stall_ms} ms`)
    })
