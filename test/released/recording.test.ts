import assert from 'node:assert/strict'
import { test } from 'node:test'
import { RELEASES } from '../support/repository/release.ts'
import { ALONE } from './kept-file.ts'
import { describeAnswer, describeOutput, findLosses, readRecording } from './recording.ts'

const compare = (then: string[], now: string[]) =>
  findLosses(new Map([['call', then]]), new Map([['call', now]]))
const ofJson = (json: Record<string, unknown>, status = 200) =>
  describeAnswer({ status, type: 'application/json', bytes: Buffer.of(), json })
const ofCsv = (text: string) =>
  describeAnswer({ status: 200, type: 'text/csv', bytes: Buffer.from(text), json: {} })

test('every release has a recorded client, and so has a regency on its own', () => {
  assert.ok(ALONE.length > 0)
  for (const kept of [...RELEASES, ...ALONE]) assert.ok(readRecording(kept).size > 50, kept.name)
})

test('another status, code or type, and a field that is gone, are losses; a new field is none', () => {
  const then = { tahap: 'selesai', pin: '123456', tenggat: null }
  const lost = (now: Record<string, unknown>, status?: number) => compare(ofJson(then), ofJson(now, status))
  assert.deepEqual(lost({ ...then, pin: '654321', tenggat: '2026-12-03', baru: 1 }), [])
  assert.deepEqual(lost(then, 400), ['call -> HTTP 200, now HTTP 400'])
  assert.deepEqual(lost({ tahap: 'ditinjau', pin: null, tenggat_baru: null }), [
    'call -> pin:string',
    'call -> tahap="selesai"',
    'call -> tenggat',
  ])
})

test('a column that is blank or has moved is a loss, and so is a line of output', () => {
  const then = ofCsv('baris,tiket\n2,AB\n')
  assert.deepEqual(compare(then, ofCsv('baris,tiket,baru\n2,CD,x\n')), [])
  for (const now of ['baris,tiket\n2,\n', 'baris,baru,tiket\n2,x,AB\n'])
    assert.deepEqual(compare(then, ofCsv(now)), ['call -> 2 tiket:filled'])
  assert.deepEqual(compare(describeOutput(0, '2 baris\nSiap'), describeOutput(0, '2 baris')), [
    'call -> Siap',
  ])
})

test('another count, amount or person on a list is a loss; another order is none', () => {
  assert.deepEqual(compare(ofJson({ jumlah: 1, perkara: [] }), ofJson({ jumlah: 1.5, perkara: [{}] })), [
    'call -> jumlah=1',
    'call -> perkara[]=0',
  ])
  const lost = (rows: string) => compare(ofCsv('nik,jumlah\n1,200\n2,300\n'), ofCsv(`nik,jumlah\n${rows}`))
  assert.deepEqual(lost('2,300\n1,200\n'), [])
  for (const rows of ['1,200\n2,3000\n', '1,200\n3,300\n'])
    assert.deepEqual(lost(rows), ['call -> row=2,300'])
  assert.deepEqual(lost('1,200\n2,300\n3,300\n'), ['call -> rows=2'])
  assert.deepEqual(compare(describeOutput(0, '2 baris'), describeOutput(0, '0 baris')), ['call -> 2 baris'])
})
