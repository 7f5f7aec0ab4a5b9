// `--help` and `--version` on a machine where the program can't run yet. Asking for them installs nothing.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './setup.mjs'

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
  return [
    'Cara pakai / usage: npm run setara -- PERINTAH [opsi]',
    '',
    ...(asked.length > 0 ? asked : rows).map(([, usage, purpose]) => `  ${usage}\n      ${purpose}`),
    '',
    'Semua opsi tampil sesudah Setara terpasang. Mulailah dengan: npm start',
    'All options are shown once Setara is installed. Begin with: npm start',
  ].join('\n')
}
