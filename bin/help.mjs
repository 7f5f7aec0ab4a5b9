// `--help` and `--version` on a machine where the program can't run yet. Asking for them installs nothing.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ENGLISH, translateValues } from '../src/main/commands/english.mjs'
import { IS_ENGLISH, root } from './setup.mjs'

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
  const shown = asked.length > 0 ? asked : rows
  if (IS_ENGLISH)
    return [
      'Usage: npm run setara -- COMMAND [options]',
      '',
      ...shown.map(
        ([, usage, purpose]) => `  ${translateValues(usage)}\n      ${summarise(usage) ?? purpose}`,
      ),
      '',
      'All options are shown once Setara is installed. Begin with: npm start',
    ].join('\n')
  return [
    'Cara pakai: npm run setara -- PERINTAH [opsi]',
    '',
    ...shown.map(([, usage, purpose]) => `  ${usage}\n      ${purpose}`),
    '',
    'Semua opsi tampil sesudah Setara terpasang. Mulailah dengan: npm start',
    'In English: SETARA_BAHASA=en',
  ].join('\n')
}

/** The English summary of the command that a usage begins with: its name is the one or two words in small letters. */
function summarise(usage) {
  return ENGLISH.commands[/^[a-z-]+( [a-z][a-z-]*)?/.exec(usage)?.[0]]?.ringkas
}
