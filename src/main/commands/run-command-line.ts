import { existsSync } from 'node:fs'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { findCommand, printCommandHelp, printHelp, readInput } from './command.ts'
import { COMMANDS } from './command-list.ts'
import { readConfig } from '../settings/config.ts'
import { explain } from '../adapters/explain.ts'
import { isEnding } from '../adapters/end-program.ts'
import { asTypedHere } from '../settings/own-command.mjs'
import { VERSI } from '../../platform/lib/installation/version.ts'
import { formatText } from '../../platform/lib/words/words.ts'
import { readSettings } from '../settings/settings-file.ts'
import { findBahasa } from '../settings/terminal-language.mjs'
import { wantsAllCommands } from './usual-commands.mjs'

/** These are about a register that is there. Without SETARA_DATA they would make another one, and work on that. */
const ON_REGISTER = /^(impor register|kunci|log (susul|baru|kunci)|lembaga|orang|pendamping|petugas)\b/

/** Runs a command of the command line, and returns its exit code. */
export async function runCommandLine(argv: string[], env: NodeJS.ProcessEnv): Promise<number> {
  if (argv[0] === '--version') {
    console.log(VERSI)
    return 0
  }
  const wantsHelp = argv.includes('--help') || argv.includes('-h')
  const bahasa = findBahasa(env)
  const found = findCommand(COMMANDS, argv)
  if (!found) {
    // `klaster` and `petugas` are only the first word of their commands
    const begun = COMMANDS.filter(({ nama }) => nama.startsWith(`${argv[0]} `))
    const isAll = begun.length > 0 || wantsAllCommands(argv)
    const list = asTypedHere(printHelp(begun.length > 0 ? begun : COMMANDS, bahasa, isAll))
    if (wantsHelp || argv.length === 0) console.log(list)
    else
      console.error(
        `${formatText(bahasa, 'terminal.galat.perintahAsing', { nama: argv[0] ?? '' })}\n\n${list}`,
      )
    return wantsHelp || argv.length === 0 ? 0 : 2
  }
  const [command, rest] = found
  if (wantsHelp) {
    console.log(asTypedHere(printCommandHelp(command, bahasa)))
    return 0
  }
  try {
    const input = readInput(command, rest, readConfig(readSettings(env)))
    if (ON_REGISTER.test(command.nama) && !existsSync(input.config.data))
      throw new LaunchProblem(
        `Di ${input.config.data} tidak ada register.`,
        'Sebutkan foldernya di depan perintah, misalnya: SETARA_DATA=/var/lib/setara/register. Belum ada yang diubah.',
      )
    const { run } = await command.load()
    const { otlp } = input.config
    const traces = otlp === '' ? null : (await import('../adapters/traces.ts')).startTraces(otlp)
    try {
      return (await run(input)) ?? 0
    } finally {
      await traces?.stop()
    }
  } catch (error) {
    if (!isEnding()) console.error(explain(error, bahasa))
    return 1
  }
}
