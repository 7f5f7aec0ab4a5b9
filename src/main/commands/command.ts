import { parseArgs } from 'node:util'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import type { Config } from '../settings/config.ts'
import { HELP_WORDS, translateCommand } from './help-words.ts'

/**
 * An option with a value (`nilai` is the value's name in the help) or, without `nilai`, a switch. `wajib` means
 * required.
 */
export interface CommandOption {
  nilai?: string
  fallback?: string
  wajib?: true
  arti: string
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

export interface Command {
  /** The words that call it: `impor usulan`. */
  nama: string
  ringkas: string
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
    const value = parsed.values[name]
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
  const words = HELP_WORDS[bahasa]
  const bantuan = `${words.see}: npm run setara -- ${command.nama} --help`
  const entries = Object.entries(command.opsi ?? {}).map(
    ([name, option]) => [name, { type: option.nilai === undefined ? 'boolean' : 'string' }] as const,
  )
  try {
    const parsed = parseArgs({ args: argv, allowPositionals: true, options: Object.fromEntries(entries) })
    const missing = requiredOptions(command).filter((name) => !parsed.values[name])
    if (missing.length === 0 && fits(command.argumen ?? [], parsed.positionals.length)) return parsed
  } catch (error) {
    throw new LaunchProblem(isUnknownOption(error) ? words.unknownOption : words.wrongValue, bantuan, error)
  }
  const right = usage(translateCommand(command, bahasa))
  throw new LaunchProblem(`${words.usage}: npm run setara -- ${right}`, bantuan)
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

/** Help for all commands. */
export function printHelp(declared: readonly Command[], bahasa: Config['bahasa']): string {
  const words = HELP_WORDS[bahasa]
  const commands = declared.map((command) => translateCommand(command, bahasa))
  const names = commands.map((command) => [command.nama, ...(command.argumen ?? [])].join(' '))
  const width = Math.max(...names.map((name) => name.length))
  const lines = commands.map((command, at) => `  ${names[at]?.padEnd(width)}  ${command.ringkas}`)
  return [
    words.about,
    '',
    `${words.usage}: npm run setara -- ${words.command} [${words.options}]`,
    '',
    ...lines,
    '',
    ...words.more,
  ].join('\n')
}

/** All commands as a table for the documentation. */
export function printCommandTable(commands: readonly Command[]): string {
  const rows = commands.map((command) => `| \`${usage(command)}\` | ${command.ringkas} |`)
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
export function printCommandHelp(declared: Command, bahasa: Config['bahasa']): string {
  const words = HELP_WORDS[bahasa]
  const command = translateCommand(declared, bahasa)
  const names = Object.entries(command.opsi ?? {}).map(([name, option]): [string, string] => [
    `--${name}${option.nilai === undefined ? '' : ` ${option.nilai}`}`,
    `${option.arti}${option.fallback === undefined ? '' : ` (${words.fallback}: ${option.fallback})`}${option.wajib ? ` (${words.required})` : ''}`,
  ])
  const width = Math.max(0, ...names.map(([name]) => name.length))
  const lines = names.map(([name, arti]) => `  ${name.padEnd(width)}  ${arti}`)
  return [`npm run setara -- ${usage(command)} [${words.options}]`, '', command.ringkas, '', ...lines]
    .join('\n')
    .trimEnd()
}

function usage(command: Command): string {
  const required = requiredOptions(command).map((name) => `--${name} ${command.opsi?.[name]?.nilai ?? ''}`)
  return [command.nama, ...(command.argumen ?? []), ...required].join(' ')
}
