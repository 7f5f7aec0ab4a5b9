import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FORMER_FIELDS, WITHOUT_ID } from '../../src/channels/released/former-fields.ts'
import { root } from '../support/cluster.ts'
import { RELEASES } from '../support/repository/release.ts'
import { nameOf, readSurface } from './read-surface.ts'
import { readSnapshot } from './snapshot.ts'

const routeOf = (route: string) => nameOf(...(route.split(' ') as [string, string]))
const renamed = [...FORMER_FIELDS].flatMap(([route, names]) =>
  Object.entries(names).map(([was, is]) => ({ route: routeOf(route), was, is })),
)
/** Fields that an older request need not have, because they are filled in for it. */
const filled = [
  ...renamed.map(({ route, is }) => `needs ${route}\t${is}`),
  `needs ${routeOf(WITHOUT_ID)}\tperistiwa_id`,
]
const today = [
  ...(await readSurface(root)).filter((line) => !filled.includes(line)),
  ...renamed.map(({ route, was }) => `takes ${route}\t${was}`),
]

/** What a program that was written for `then` misses in `now`. */
function findBreaks(then: readonly string[], now: readonly string[]): string[] {
  const [had, has] = [new Set(then), new Set(now)]
  const wildcards = now.filter((line) => /^route .*\/\*$/.test(line)).map((line) => line.slice(0, -1))
  const isKept = (line: string) => has.has(line) || wildcards.some((start) => line.startsWith(start))
  const gone = then.filter((line) => !line.startsWith('needs ') && !isKept(line))
  const demanded = now.filter((line) => {
    const [, of] = /^needs (.*)\t/.exec(line) ?? []
    return of && !had.has(line) && (had.has(`route ${of}`) || had.has(`command ${of}`))
  })
  return [...gone.map((line) => `gone: ${line}`), ...demanded.map((line) => `new: ${line}`)]
}

for (const { commit, name } of RELEASES)
  test(`every route, field, command, flag and setting of ${name} is still there, and none has become required`, () => {
    assert.deepEqual(findBreaks(readSnapshot(commit), today), [])
  })

test('the comparison notices each kind of loss', () => {
  const then = RELEASES.flatMap(({ commit }) => readSnapshot(commit))
  for (const line of [
    'route GET /panggilan',
    'takes POST /api/v1/penetapan/correctMonth\tkode_kabkota',
    'takes POST /persetujuan/:/cabut\tlewat=surat',
    'gives POST /pengesahan/:/unggah\tdisahkan',
    'command daftar',
    'flag impor usulan\t--uji',
    'setting SETARA_PORT',
  ]) {
    const without = today.filter((one) => one !== line)
    assert.deepEqual([...new Set(findBreaks(then, without))], [`gone: ${line}`])
  }
  const asked = 'needs POST /keberatan\tprogram'
  assert.deepEqual(findBreaks(then, [...today, asked]), [`new: ${asked}`])
})
