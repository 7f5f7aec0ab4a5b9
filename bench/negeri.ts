import type { ActDeps } from '../src/platform/audit/act.ts'
import { runAngka } from '../src/measures/published/angka/angka-jobs.ts'
import { createTestDatabase } from '../test/support/database.ts'
import { createKeystoreForTest } from '../test/support/keystore.ts'
import { appoint, countIndikator, decideMonth, payAll, sealFor, SISTEM } from './bulan-massal.ts'
import { measureMenteri, type PageTimes } from './menteri.ts'
import { measureSize, spreadPeople, writeNation } from './negeri-massal.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const PERIODE = '2026-10'
const IS_CITUS = (process.env['SETARA_CITUS_URL'] ?? '') !== ''
/** Each programme has places for one family of three in five. */
const PEOPLE_PER_PLACE = 15

/** What one size of the nation cost. Times are in seconds, those of pages in milliseconds. */
interface Costs {
  people: number
  regencies: number
  decision: number
  figures: number
  registerBytes: number
  monthBytes: number
  pages: PageTimes
}

/**
 * All regencies through a month's decision, its 5T figures and the minister's pages: with a tenth of `jumlah` people,
 * then with all. `file`: the population of each regency. Runs on the cluster of SETARA_CITUS_URL, when that is set.
 */
export async function bench(jumlah = 10_000_000, file?: string): Promise<BenchRow[]> {
  const small = await playMonth(Math.ceil(jumlah / 10), file)
  const large = await playMonth(jumlah, file)
  const where = `${IS_CITUS ? 'Citus' : 'PostgreSQL'}, ${printCount(jumlah)} people${file ? '' : ' spread by villages'}`
  const timeRow = (what: string, key: 'decision' | 'figures'): BenchRow => ({
    nama: `The nation on ${where}: ${what}`,
    hasil: `${large[key].toFixed(0)} s (${printCount(large.people / large[key])} people/s, ${large.regencies} regencies)`,
    lantai: `at a tenth: ${small[key].toFixed(0)} s`,
    ratio: large[key] / small[key],
  })
  const added = (key: 'registerBytes' | 'monthBytes') =>
    printCount((large[key] - small[key]) / (large.people - small.people))
  return [
    timeRow('decision', 'decision'),
    timeRow('5T figures', 'figures'),
    {
      nama: `The nation on ${where}: disk`,
      hasil: `for one more person: ${added('registerBytes')} B in the register, ${added('monthBytes')} B for the first month`,
    },
    ...pageRows(`The nation on ${where}: the minister's pages`, small.pages, large.pages),
  ]
}

async function playMonth(jumlah: number, file: string | undefined): Promise<Costs> {
  const testDb = await createTestDatabase()
  const say = (what: string) =>
    console.log(`${new Date().toISOString().slice(11, 19)} ${printCount(jumlah)} people: ${what}`)
  try {
    const setara = { db: testDb.db, keystore: createKeystoreForTest() }
    const people = await spreadPeople(testDb.owner, jumlah, file)
    const month = { setara, testDb, kabkota: [...people.keys()] }
    for (const peran of ['pusdatin', 'menteri']) await appoint(testDb, peran)
    await testDb.setJam(`${PERIODE}-01T09:00:00+07:00`)
    say('writing')
    await writeNation(testDb, people, PERIODE, sealFor(setara))
    const registerBytes = await measureSize(testDb.owner, IS_CITUS)
    say('deciding')
    const decision = await decideMonth(month, PERIODE, (kode) =>
      Math.ceil((people.get(kode) ?? 0) / PEOPLE_PER_PLACE),
    )
    say(`decided in ${decision.toFixed(0)} s; counting`)
    await payAll(testDb, PERIODE)
    const figures = (await countIndikator(month, PERIODE)) + (await countPlaces(setara))
    say(`counted in ${figures.toFixed(0)} s; opening pages`)
    await testDb.owner.query('vacuum analyze')
    return {
      people: [...people.values()].reduce((sum, count) => sum + count, 0),
      regencies: people.size,
      decision,
      figures,
      registerBytes,
      monthBytes: (await measureSize(testDb.owner, IS_CITUS)) - registerBytes,
      pages: await measureMenteri(testDb, setara),
    }
  } finally {
    await testDb.close()
  }
}

/** The time of the job that counts the month's public numbers by village. */
async function countPlaces(setara: ActDeps): Promise<number> {
  const start = performance.now()
  await runAngka(setara, SISTEM)
  return (performance.now() - start) / 1000
}

/** A row for each page, and one for the page that slowed down most. */
function pageRows(nama: string, small: PageTimes, large: PageTimes): BenchRow[] {
  const rows = [...large.times].map(([page, p95]) => {
    const before = small.times.get(page) ?? Number.NaN
    const ratio = p95 / before
    return {
      nama: `${nama}, ${page}`,
      hasil: `${page}: p95 ${p95.toFixed(0)} ms`,
      lantai: `at a tenth: ${before.toFixed(0)} ms`,
      ratio,
      allowance: printTarget('≤ 2', ratio <= 2),
    }
  })
  const worst = rows.reduce((most, row) => (row.ratio <= most.ratio ? most : row))
  const slowest = Math.max(...large.times.values()).toFixed(0)
  const refused = [...new Set([...small.refused, ...large.refused])]
  const hasil = `${rows.length} pages, p95 up to ${slowest} ms; slowed most ${worst.hasil}`
  if (refused.length === 0) return [...rows, { ...worst, nama, hasil }]
  return [
    ...rows,
    { nama, hasil: `${hasil}; failed: ${refused.join(', ')}`, allowance: printTarget('≤ 2', false) },
  ]
}
