import { createSampleApp } from '../test/support/citizen/citizen-app.ts'
import {
  CHECK_KEYSTORE,
  form,
  insertChecked,
  MELATI,
  NOBODY,
  SARIYEM,
} from '../test/support/citizen/check-people.ts'
import { createTestDatabase } from '../test/support/database.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const WARM_UP = 100
/** Above this value of Welch's t-test, the response times of two groups differ (the limit used against timing attacks). */
const MOST_T = 4.5

/** Whether the response time of the public check reveals who is in the register: `jumlah` questions about each person. */
export async function bench(jumlah = 2_000): Promise<BenchRow[]> {
  const testDb = await createTestDatabase()
  await insertChecked(testDb)
  const app = createSampleApp({ publik: testDb.db.publik, keystore: CHECK_KEYSTORE })
  try {
    const people = [NOBODY, SARIYEM, { ...SARIYEM, lahir: '1961-03-08' }, MELATI]
    const samples = people.map(() => new Array<number>())
    for (let round = -WARM_UP; round < jumlah; round++)
      for (let turn = 0; turn < people.length; turn++) {
        // everybody is asked about in every place of the round
        const at = (turn + round + WARM_UP) % people.length
        const payload = form(people[at] ?? NOBODY)
        const start = performance.now()
        await app.inject({
          ...{ method: 'POST', url: '/cek', payload },
          headers: { 'content-type': 'application/x-www-form-urlencoded' },
        })
        if (round >= 0) samples[at]?.push(performance.now() - start)
      }
    const [unknown = [], ...others] = samples.map(trim)
    const t = Math.max(...others.map((other) => Math.abs(welch(other, unknown))))
    return [
      {
        nama: `Timing of the public check, ${printCount(jumlah)} rounds`,
        hasil: `largest Welch's t ${t.toFixed(2)}`,
        allowance: printTarget(`< ${MOST_T}`, t < MOST_T),
      },
    ]
  } finally {
    await app.close()
    await testDb.close()
  }
}

function trim(samples: readonly number[]): number[] {
  return samples.toSorted((a, b) => a - b).slice(0, Math.floor(samples.length * 0.9))
}

function welch(a: readonly number[], b: readonly number[]): number {
  const mean = (list: readonly number[]) => list.reduce((sum, value) => sum + value, 0) / list.length
  const variance = (list: readonly number[], m: number) =>
    list.reduce((sum, value) => sum + (value - m) ** 2, 0) / (list.length - 1)
  const [ma, mb] = [mean(a), mean(b)]
  return (ma - mb) / Math.sqrt(variance(a, ma) / a.length + variance(b, mb) / b.length)
}
