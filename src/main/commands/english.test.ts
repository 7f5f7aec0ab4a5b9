import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { root } from '../../../test/support/cluster.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import ID from '../../platform/lib/words/id.json' with { type: 'json' }
import { formatText, hasText } from '../../platform/lib/words/words.ts'
import { explain } from '../adapters/explain.ts'
import { readConfig } from '../settings/config.ts'
import { writeSettings } from '../settings/settings-file.ts'
import { findBahasa } from '../settings/terminal-language.mjs'
import { printCommandHelp, printHelp } from './command.ts'
import { COMMANDS } from './command-list.ts'
import { runCommandLine } from './run-command-line.ts'
import { tellReady } from './operate/start-messages.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-bahasa-'))
after(() => rmSync(home, { recursive: true }))

const listBelow = (start: string) =>
  Object.keys(ID).flatMap((key) => (key.startsWith(start) ? key.slice(start.length) : []))

test('every command, option and name of a value has its text in the catalogue, and nothing else is there', () => {
  const keys = COMMANDS.flatMap(({ nama, opsi = {} }) =>
    ['ringkas', ...Object.keys(opsi).map((one) => `opsi.${one}`)].map(
      (part) => `${nama.replace(' ', '_')}.${part}`,
    ),
  )
  assert.deepEqual(listBelow('perintah.').toSorted(), keys.toSorted())
  const values = COMMANDS.flatMap(({ argumen = [], opsi = {} }) => [
    ...argumen,
    ...Object.values(opsi).map(({ nilai }) => nilai),
  ])
  assert.deepEqual(new Set(listBelow('terminal.nilai.')), new Set(values.join(' ').match(/[A-Z]+/g)))
  const all = [
    printHelp(COMMANDS, 'en', true),
    printHelp(COMMANDS, 'en', false),
    ...COMMANDS.map((one) => printCommandHelp(one, 'en')),
  ].join('\n')
  assert.doesNotMatch(all, /\b(yang|dan|dengan|tanpa|bawaan|wajib|opsi|BERKAS|TTTT)\b/)
})

test('the first locale variable that is set decides, only an English one chooses English, and the setting stands over it', () => {
  for (const [env, bahasa] of [
    [{}, 'id'],
    [{ LANG: 'en_US.UTF-8' }, 'en'],
    [{ LANG: 'en' }, 'en'],
    [{ LANG: 'id_ID.UTF-8' }, 'id'],
    [{ LANG: 'de_DE.UTF-8' }, 'id'],
    [{ LANG: 'C.UTF-8' }, 'id'],
    [{ LANG: 'POSIX' }, 'id'],
    [{ LANG: 'id_ID', LC_MESSAGES: 'en_GB' }, 'en'],
    [{ LC_MESSAGES: 'en_GB', LC_ALL: 'id_ID' }, 'id'],
    [{ LANG: 'en_US', LC_ALL: 'C' }, 'id'],
    [{ LANG: 'en_US', LC_ALL: '' }, 'en'],
    [{ LC_ALL: 'en_US', SETARA_BAHASA: 'id' }, 'id'],
    [{ LC_ALL: 'C', SETARA_BAHASA: 'en' }, 'en'],
    [{ LANG: 'en_AU', SETARA_BAHASA: 'lokal' }, 'en'],
  ] as const) {
    assert.equal(readConfig(env).bahasa, bahasa, JSON.stringify(env))
    assert.equal(findBahasa({ ...env, SETARA_DATA: home }), bahasa, JSON.stringify(env))
  }
  assert.throws(() => readConfig({ SETARA_BAHASA: 'english' }), LaunchProblem)
})

test('the setting also counts for the help when it is stored with the register', () => {
  const SETARA_DATA = join(home, 'tersimpan')
  writeSettings(SETARA_DATA, { SETARA_BAHASA: 'en' })
  assert.equal(findBahasa({ SETARA_DATA }), 'en')
  assert.equal(findBahasa({ SETARA_DATA, SETARA_BAHASA: 'id' }), 'id')
})

test('help, a wrong command line and a wrong setting answer in English, with the same exit codes', async (t) => {
  const said: string[] = []
  for (const method of ['log', 'error'] as const)
    t.mock.method(console, method, (text: string) => said.push(text))
  for (const [argv, more, code, english] of [
    [['--help'], {}, 0, /^Backups\n {2}cadangkan[^]*^Every command: --help --all$/m],
    [['klaster', '--help'], {}, 0, /options\]\n\n {2}klaster tambah/],
    [['--help', '--all'], {}, 0, /^Usage: .* COMMAND \[options\]$[^]* {2}impor usulan FILE +Check a file/m],
    [['bulan', '--help'], {}, 0, /--periode YYYY-MM +The month to play \(required\)[^]*\(default: 3201\)/],
    [['start'], {}, 2, /^Unknown command: start/],
    [['server', '--worker'], {}, 1, /^This command does not know.*\nSee: .* server --help$/],
    [['bulan'], {}, 1, /^Usage: .* bulan \[FILE\.\.\.\] --periode YYYY-MM/],
    [
      ['server'],
      { SETARA_PORT: 'x' },
      1,
      /^The value of SETARA_PORT is not valid\.\nSet it to a whole number from 0 to 65535.*\nExplained in/,
    ],
  ] as const) {
    const env = { ...more, SETARA_DATA: home }
    assert.equal(await runCommandLine([...argv], env), code)
    assert.doesNotMatch(said.pop() ?? '', english)
    assert.equal(await runCommandLine([...argv], { ...env, LANG: 'en_US.UTF-8' }), code)
    assert.match(said.pop() ?? '', english)
  }
})

test('a ready line stays as it is, and comes first', (t) => {
  const log = t.mock.method(console, 'log', () => {})
  const line = 'Register ini belum dipasang. Buka /awal, dan ketik kode ini: K7'
  for (const bahasa of ['id', 'en'] as const)
    tellReady({ bahasa }, 'terminal.server.belumDipasang', { address: '/awal' }, 'K7')
  assert.deepEqual(
    log.mock.calls.flatMap((call) => call.arguments),
    [line, `${line}\nThis register is not set up yet. Open /awal, and type the code above.`],
  )
})

test('the help that needs nothing installed has every command in English too', () => {
  const script =
    "import { printShortHelp } from './bin/help.mjs'; console.log(printShortHelp(['--help', '--all']))"
  const print = (LANG: string) =>
    spawnSync(process.execPath, ['--input-type=module', '--eval', script], {
      cwd: root,
      env: { LANG, SETARA_DATA: home },
      encoding: 'utf8',
    }).stdout
  const [english, indonesian] = [print('en_GB.UTF-8'), print('C')]
  for (const { nama } of COMMANDS) {
    const key = `perintah.${nama.replace(' ', '_')}.ringkas`
    assert.ok(hasText('en', key), nama)
    // formatted, so a text that needs the formatter fails
    assert.ok(english.includes(`\n      ${formatText('en', key)}\n`), nama)
    assert.ok(indonesian.includes(formatText('id', key)), nama)
  }
  assert.match(english, /^ {2}bulan \[FILE\.\.\.\] --periode YYYY-MM$/m)
})

test('what stops a start is told in English with its values, and each such sentence is still one of the program', () => {
  const taken = new LaunchProblem(
    ['terminal.galat.portaDipakai', { port: 8080, host: '::1' }],
    'Belum diterjemahkan.',
  )
  assert.match(
    explain(taken, 'en'),
    /^Port 8080 on ::1 is in use by another program\.\nBelum diterjemahkan\.\n/,
  )
  const source = globSync('src/{main,platform/db,demo}/**/*.ts', { cwd: root })
    .filter((file) => !file.endsWith('.test.ts'))
    .map((file) => readFileSync(join(root, file), 'utf8'))
    .join('\n')
  const keys = Object.keys(ID).filter((key) => key.startsWith('terminal.galat.'))
  assert.deepEqual(
    keys.filter((key) => !source.includes(`'${key}'`)),
    [],
  )
})
