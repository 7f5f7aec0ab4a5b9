import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BatchSender } from './batch-sender.ts'

test('items that arrive while a batch is being sent go into the next batch, in order, up to the maximum', async () => {
  const sendings: number[][] = []
  const pengirim = new BatchSender<number, string>(3, async (items) => {
    sendings.push([...items])
    await Promise.resolve()
    return items.map((item) => `tiket ${item}`)
  })
  const answers = await Promise.all([1, 2, 3, 4, 5, 6].map((item) => pengirim.send(item)))
  assert.deepEqual(
    answers,
    [1, 2, 3, 4, 5, 6].map((item) => `tiket ${item}`),
  )
  assert.deepEqual(sendings, [[1], [2, 3, 4], [5, 6]])
})

test('a failing item does not affect the others and gets its own error', async () => {
  const pengirim = new BatchSender<number, number>(10, async (items) => {
    if (items.includes(3)) throw new Error(items.length === 1 ? 'tiga' : 'semua')
    return items
  })
  const answers = await Promise.allSettled([1, 2, 3, 4].map((item) => pengirim.send(item)))
  assert.deepEqual(
    answers.map((answer) => (answer.status === 'fulfilled' ? answer.value : String(answer.reason))),
    [1, 2, 'Error: tiga', 4],
  )
})
