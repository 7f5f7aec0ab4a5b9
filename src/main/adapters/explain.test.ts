import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { constants } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { getSystemErrorName } from 'node:util'
import pg from 'pg'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findText } from '../../platform/lib/words/words.ts'
import { explain, findSection } from './explain.ts'
import { createLog } from './log.ts'

test('a known error has a text; an unknown one has its place but none of its content', () => {
  assert.equal(explain(new LaunchProblem('Ada apa.', 'Lakukan ini.')), 'Ada apa.\nLakukan ini.')
  assert.match(explain(new Problem('perkara.jendela_tutup')), /sedang tutup.*\n.*periode berikutnya/)
  const bug = explain(Object.assign(new TypeError('Kenari 1'), { detail: 'Kenari 2' }))
  assert.match(bug, /TypeError/)
  assert.match(bug, /explain\.test\.ts/)
  assert.ok(!bug.includes('Kenari'))
})

test('what stops the program or a backup leads to a section for operators that explains it', () => {
  const files = globSync('src/platform/{db,cadangan}/**/*.ts').concat(
    ['settings/setting', 'server/server', 'demo/demo'].map((name) => `src/main/${name}.ts`),
    ['perbarui', 'cadangkan', 'pulihkan'].map((name) => `src/main/commands/operate/command-${name}.ts`),
  )
  const messages = files
    .filter((file) => !file.endsWith('.test.ts'))
    .flatMap((file) => [
      ...readFileSync(file, 'utf8').matchAll(
        /new LaunchProblem\(\s*(?:'([^']+)'|`((?:[^`$]|\$\{[^}]*\})+)`|\['([\w.]+)')/g,
      ),
    ])
    .map(([, plain, filled, key = '']) => plain ?? filled ?? findText('id', key) ?? key)
    .map((text) => text.replace(/\$?\{[^}]*\}/g, 'x'))
  assert.ok(messages.length > 40)
  // asked again at once; and two whose words differ too much, below
  const own = [/^Belum sama/, /^x berhenti/, /^Porta x/]
  const lost = messages.filter((text) => !own.some((one) => one.test(text)) && findSection(text) === null)
  assert.deepEqual(lost, [])
  assert.ok(findSection('pg_dump berhenti: no space left'))
  assert.ok(findSection('Porta 8080 di 127.0.0.1 sedang dipakai program lain.'))
  assert.match(
    explain(new LaunchProblem('Porta 80 di ::1 tidak boleh dipakai pengguna ini.', 'Ganti.')),
    /\nGanti\.\nPenjelasannya: docs\/operasi\/gangguan\.md, bagian "Porta sedang dipakai"$/,
  )
})

test('a full disk, and a folder of another user, are no faults of the program', () => {
  const refused = (code: string) => Object.assign(new Error('Kenari'), { code, path: '/srv/register' })
  assert.match(explain(refused('ENOSPC')), /^Disk .* penuh\.\n.*tetap utuh\.\nPenjelasannya: .*gangguan\.md/)
  const errno = -constants.errno.EDQUOT
  assert.match(explain(Object.assign(refused(getSystemErrorName(errno)), { errno })), /^Disk .* penuh/)
  assert.match(explain(refused('EACCES')), /tidak boleh membuka \/srv\/register\.\n.*sudo.*\nPenjelasannya: /)
})

test('a database without room says so in the log and the terminal, whatever its code', () => {
  const tell = (code: string, message: string, hint?: string) => {
    const err = Object.assign(new pg.DatabaseError(message, 0, 'error'), { code, hint, routine: 'mdextend' })
    let line = ''
    createLog('info', { write: (text) => void (line = text) }).error({ err }, 'tugas.gagal')
    assert.doesNotMatch(line, /Kenari/)
    return { ...JSON.parse(line).err, text: explain(err) }
  }
  for (const { petunjuk, text } of [
    tell('53100', 'Kenari'),
    tell('XX000', 'could not extend file "Kenari": Disk quota exceeded'),
    tell('XX000', 'could not write to file "Kenari": File too large'),
    tell('XX000', 'could not write to file "Kenari": No space left on device'),
    tell('XX000', 'Kenari', 'Check free disk space.'),
  ]) {
    assert.equal(petunjuk, 'disk_penuh')
    assert.match(text, /^Disk .* penuh/)
  }
  const other = tell('XX000', 'Kenari')
  assert.deepEqual([other.petunjuk, other.rutin], [undefined, 'mdextend'])
  assert.equal(tell('22P02', 'invalid input: "File too large"').petunjuk, undefined, 'what somebody typed')
})

test('an uncaught error ends the program without printing its content', () => {
  const script = `
    await import(${JSON.stringify(join(import.meta.dirname, 'catch-all.ts'))})
    setTimeout(() => { throw Object.assign(new Error('Kenari 1'), { detail: 'Kenari 2' }) })
    setTimeout(() => console.log('still here'), 1000)`
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    encoding: 'utf8',
  })
  assert.equal(status, 1)
  assert.match(stderr, /kesalahan program/)
  assert.ok(!`${stdout}${stderr}`.includes('Kenari'))
  assert.ok(!stdout.includes('still here'))
})
