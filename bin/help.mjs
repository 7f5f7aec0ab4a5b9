// `--help` and `--version` on a machine where the program can't run yet. Asking for them installs nothing.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { asTypedHere } from '../src/main/settings/own-command.mjs'
import { USUAL_COMMANDS, wantsAllCommands } from '../src/main/commands/usual-commands.mjs'
import { root, say } from './setup.mjs'

/** Does this command line only ask what the program is? */
export function asksHelp(argv) {
  return argv.length === 0 || argv[0] === '--version' || argv.includes('--help') || argv.includes('-h')
}

/** The commands as the manual lists them: its table is written from their declarations. */
export function printShortHelp(argv) {
  if (argv[0] === '--version') return JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version
  const manual = readFileSync(join(root, 'docs', 'operasi', 'konfigurasi.md'), 'utf8')
  const rows = [...manual.slice(manual.indexOf('## Perintah')).matchAll(/^\| `(.+?)` \| (.+) \|$/gm)]
  const asked = rows.filter(([, usage]) => usage.split(' ')[0] === argv[0])
  const print = ([, usage = '']) => `  ${translateValues(usage)}\n      ${summarise(usage)}`
  const usual = Object.entries(USUAL_COMMANDS).flatMap(([group, names]) => [
    say(`terminal.bantuan.kelompok.${group}`),
    ...names.flatMap((name) => rows.filter(([, usage]) => `${usage} `.startsWith(`${name} `)).map(print)),
  ])
  const shown = asked.length > 0 ? asked : rows
  const lines =
    asked.length > 0 || wantsAllCommands(argv) ? shown.map(print) : [...usual, say('terminal.bantuan.semua')]
  return asTypedHere(
    [say('terminal.bantuan.umum'), '', ...lines, '', say('terminal.bantuan.belumTerpasang')].join('\n'),
  )
}

/**
 * `BERKAS` as `FILE`. What has to be typed as it stands is in small letters.
 * @param {string} usage
 */
function translateValues(usage) {
  return usage.replace(/[A-Z]+/g, (word) => say(`terminal.nilai.${word}`) ?? word)
}

/**
 * The summary of the command that a usage begins with: its name is the one or two words in small letters.
 * @param {string} usage
 */
function summarise(usage) {
  return say(`perintah.${/^[a-z-]+( [a-z][a-z-]*)?/.exec(usage)?.[0].replace(' ', '_')}.ringkas`)
}
