import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readKeptSurface, readSurface } from './surface.ts'

const [released, today] = [readKeptSurface(), await readSurface()]

/** What a program that was written for `then` misses in `now`. */
function findBreaks(then: readonly string[], now: readonly string[]): string[] {
  const [had, has] = [new Set(then), new Set(now)]
  const gone = then.filter((line) => !line.startsWith('needs ') && !has.has(line))
  const demanded = now.filter((line) => {
    const [, of] = /^needs (.*)\t/.exec(line) ?? []
    return of && !had.has(line) && (had.has(`route ${of}`) || had.has(`command ${of}`))
  })
  return [...gone.map((line) => `gone: ${line}`), ...demanded.map((line) => `new: ${line}`)]
}

test('every documented route, field, command, flag and setting is still there, and none has become required', () => {
  assert.deepEqual(findBreaks(released, today), [])
})

test('the comparison notices each kind of loss', () => {
  for (const line of [
    'route GET /mitra/izin',
    'takes POST /api/v1/penetapan/correctMonth\tkabkota_daftar',
    'takes POST /api/v1/anggaran/createAnggaran\tdisalurkan=tunai',
    'gives GET /impor/:\ttahap',
    'command daftar',
    'flag impor usulan\t--uji',
    'setting SETARA_PORT',
  ]) {
    const without = today.filter((one) => one !== line)
    assert.deepEqual(findBreaks(released, without), [`gone: ${line}`])
  }
  const asked = 'needs POST /api/v1/penetapan/correctMonth\tprogram'
  assert.deepEqual(findBreaks(released, [...today, asked]), [`new: ${asked}`])
})
