import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addExactly, floorPair } from './add-shares.ts'

/** What is published of the total of these exact pairs, written as "19/30 3/3". */
function totalOf(pairs: string) {
  const all = pairs.split(' ').map((one) => {
    const [bagian = 0, dari = 0] = one.split('/').map(Number)
    return floorPair({ bagian, dari })
  })
  const { bagian, dari, batas } = addExactly(all)
  return { bagian, dari, batas }
}

test('a total has the tens that its summands lost', () => {
  const { bagian, dari } = totalOf('25/56 26/57 20/50 0/0')
  assert.deepEqual([bagian, dari], [70, 160])
})

test('a summand of nine without a line is published like an empty one', () => {
  assert.deepEqual(totalOf('29/59 29/59 9/9'), totalOf('29/59 29/59 0/0'))
})

test('a part of seven that shows 0 is published like none, also beside a summand without a line', () => {
  assert.deepEqual(totalOf('19/69 19/59 7/31 0/0'), totalOf('19/69 19/59 0/31 0/0'))
})

test('a rest of one is published like one of ten', () => {
  assert.deepEqual(totalOf('19/20 15/15 10/10'), totalOf('10/20 15/15 10/10'))
})

test('three people in summands without a line are published like thirteen', () => {
  assert.deepEqual(totalOf('19/30 3/3 0/0'), totalOf('10/30 9/9 4/4'))
})
