import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import { after, test } from 'node:test'
import { pino } from 'pino'
import { createTestDatabase } from '../../../test/support/database.ts'
import { findClockJump } from '../../platform/db/installation/laptop-clock.ts'
import { setClock } from '../../platform/db/schema/clock.ts'
import { startLaptopWorker } from './laptop-worker.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const moveTo = (span: string) => setClock(testDb.owner, `timestamptz '2027-01-12' + interval '${span}'`)

test('a laptop’s jobs rest from a jump of 45 days forward, or of one back, until the clock is mended', async (t) => {
  const queue = new EventEmitter()
  let beforeJob = async () => {}
  await moveTo('0')
  const worker = await startLaptopWorker(
    { db: testDb.db, log: pino({ level: 'silent' }) },
    async (requireDate) => {
      beforeJob = requireDate
      queue.emit('start')
      return { stop: async () => void queue.emit('stop') }
    },
  )
  t.after(() => worker.stop())
  await Promise.all([once(queue, 'stop'), moveTo('45 days')])
  await assert.rejects(beforeJob(), /jumped/)
  await Promise.all([once(queue, 'start'), moveTo('44 days 23:59')])
  await moveTo('44 days')
  await beforeJob()
  await moveTo('43 days 23:59')
  assert.ok(await findClockJump(testDb.db.pools.pekerja))
})
