import { parseArgs } from 'node:util'
import { LaunchProblem, type Message } from '../../platform/db/launch-problem.ts'
import { findText, formatText, hasText } from '../../platform/lib/words/words.ts'
import type { Config } from '../settings/config.ts'
import { USUAL_COMMANDS } from './usual-commands.mjs'

/**
 * An option with a value (`nilai` is the value's name in the help) or, without `nilai`, a switch. `wajib` means
 * required.
 */
export interface CommandOption {
  nilai?: string
  fallback?: string
  wajib?: true
  /** Its value is a list with semicolons, so giving it again adds to it. */
  isList?: true
}

/** The input of a command: options as strings, switches as a set, positional arguments in order. */
export interface CommandInput {
  config: Config
  options: Readonly<Record<string, string | undefined>>
  switches: ReadonlySet<string>
  arguments: readonly string[]
}

/** Resolves to the exit code; no value means 0. */
export type RunCommand = (input: CommandInput) => Promise<number | void>

/** Its texts are in the catalogue: `perintah.impor_usulan.ringkas`, and `perintah.impor_usulan.opsi.uji` for an option. */
export interface Command {
  /** The words that call it: `impor usulan`. */
  nama: string
  /** Positional arguments: `NAMA` one, `[NAMA]` one or none, `NAMA...` one or more, `[NAMA...]` any number. */
  argumen?: readonly string[]
  opsi?: Readonly<Record<string, CommandOption>>
  /** Imports the command's file only when needed, so that `--help` and short commands start fast. */
  load(): Promise<{ run: RunCommand }>
}

/** Finds the command at the start of the arguments (the longest name wins); returns it with the remaining arguments. */
export function findCommand(
  commands: readonly Command[],
  argv: readonly string[],
): [Command, string[]] | null {
  for (const count of [2, 1]) {
    const nama = argv.slice(0, count).join(' ')
    const command = commands.find((candidate) => candidate.nama === nama)
    if (command) return [command, argv.slice(count)]
  }
  return null
}

/** Parses a command's options. Throws LaunchProblem for an unknown option or a missing argument. */
export function readInput(command: Command, argv: string[], config: Config): CommandInput {
  const opsi = Object.entries(command.opsi ?? {})
  const parsed = parseStrictly(command, argv, config.bahasa)
  const options = opsi.map(([name, option]): [string, string | undefined] => {
    const given = parsed.values[name]
    const value = Array.isArray(given) ? given.join(';') : given
    return [name, typeof value === 'string' ? value : option.fallback]
  })
  const switches = opsi.filter(([name]) => parsed.values[name] === true).map(([name]) => name)
  return {
    config,
    options: Object.fromEntries(options),
    switches: new Set(switches),
    arguments: parsed.positionals,
  }
}

function parseStrictly(command: Command, argv: string[], bahasa: Config['bahasa']) {
  const bantuan: Message = ['terminal.galat.lihatBantuan', { nama: command.nama }]
  const entries = Object.entries(command.opsi ?? {}).map(
    ([name, option]) =>
      [
        name,
        { type: option.nilai === undefined ? 'boolean' : 'string', multiple: option.isList ?? false },
      ] as const,
  )
  try {
    const parsed = parseArgs({ args: argv, allowPositionals: true, options: Object.fromEntries(entries) })
    const missing = requiredOptions(command).filter((name) => String(parsed.values[name] ?? '').trim() === '')
    if (missing.length === 0 && fits(command.argumen ?? [], parsed.positionals.length)) return parsed
  } catch (error) {
    const key = isUnknownOption(error) ? 'terminal.galat.opsiAsing' : 'terminal.galat.isiOpsi'
    throw new LaunchProblem([key], bantuan, error)
  }
  throw new LaunchProblem(
    ['terminal.galat.caraPakai', { usage: translateValues(bahasa, usage(command)) }],
    bantuan,
  )
}

function isUnknownOption(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION'
}

function fits(argumen: readonly string[], count: number): boolean {
  const least = argumen.filter((name) => !name.startsWith('[')).length
  const most = argumen.some((name) => /\.\.\.\]?$/.test(name)) ? Infinity : argumen.length
  return count >= least && count <= most
}

function requiredOptions(command: Command): string[] {
  return Object.entries(command.opsi ?? {}).flatMap(([name, option]) => (option.wajib ? name : []))
}

/** The list of commands: the usual ones in groups, or all. */
export function printHelp(commands: readonly Command[], bahasa: Config['bahasa'], isAll: boolean): string {
  const nameOf = ({ nama, argumen = [] }: Command): string =>
    translateValues(bahasa, [nama, ...argumen].join(' '))
  const groups = isAll
    ? [{ title: [], own: commands }]
    : Object.entries(USUAL_COMMANDS).map(([group, names]) => ({
        title: findText(bahasa, `terminal.bantuan.kelompok.${group}`) ?? [],
        own: names.flatMap((name) => commands.filter(({ nama }) => nama === name)),
      }))
  const width = Math.max(...groups.flatMap(({ own }) => own.map((one) => nameOf(one).length)))
  const printLine = (command: Command): string =>
    `  ${nameOf(command).padEnd(width)}  ${describe(bahasa, command)}`
  return [
    formatText(bahasa, 'terminal.bantuan.tentang'),
    formatText(bahasa, 'terminal.bantuan.umum'),
    ...groups.map(({ title, own }) => [title, own.map(printLine)].flat().join('\n')),
    [isAll ? [] : formatText(bahasa, 'terminal.bantuan.semua'), formatText(bahasa, 'terminal.bantuan.lanjut')]
      .flat()
      .join('\n'),
  ].join('\n\n')
}

/** All commands as a table for the documentation. */
export function printCommandTable(commands: readonly Command[]): string {
  const rows = commands.map((command) => `| \`${usage(command)}\` | ${describe('id', command)} |`)
  return [
    '## Perintah',
    '',
    'Di dalam klon: `npm run setara -- PERINTAH`. Opsinya: `npm run setara -- PERINTAH --help`.',
    '',
    '| perintah | guna |',
    '|---|---|',
    ...rows,
    '',
  ].join('\n')
}

/** Help for one command. */
export function printCommandHelp(command: Command, bahasa: Config['bahasa']): string {
  const names = Object.entries(command.opsi ?? {}).map(
    ([name, { nilai, fallback, wajib }]): [string, string] => [
      `--${name}${nilai === undefined ? '' : ` ${translateValues(bahasa, nilai)}`}`,
      [
        describe(bahasa, command, `opsi.${name}`),
        ...(fallback === undefined
          ? []
          : [formatText(bahasa, 'terminal.bantuan.bawaan', { nilai: fallback })]),
        ...(wajib ? [formatText(bahasa, 'terminal.bantuan.wajib')] : []),
      ].join(' '),
    ],
  )
  const width = Math.max(0, ...names.map(([name]) => name.length))
  const lines = names.map(([name, arti]) => `  ${name.padEnd(width)}  ${arti}`)
  const head = formatText(bahasa, 'terminal.bantuan.perintah', {
    usage: translateValues(bahasa, usage(command)),
  })
  return [head, '', describe(bahasa, command), '', ...lines].join('\n').trimEnd()
}

function describe(bahasa: Config['bahasa'], { nama }: Command, part = 'ringkas'): string {
  const key = `perintah.${nama.replace(' ', '_')}.${part}`
  return hasText('id', key) ? formatText(bahasa, key) : key
}

/** `BERKAS --periode TTTT-BB` as `FILE --periode YYYY-MM`. What has to be typed as it stands is in small letters. */
function translateValues(bahasa: Config['bahasa'], text: string): string {
  return text.replace(/[A-Z]+/g, (word) => findText(bahasa, `terminal.nilai.${word}`) ?? word)
}

function usage(command: Command): string {
  const required = requiredOptions(command).map((name) => `--${name} ${command.opsi?.[name]?.nilai ?? ''}`)
  return [command.nama, ...(command.argumen ?? []), ...required].join(' ')
}
