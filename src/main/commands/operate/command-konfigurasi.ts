import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { asTypedHere } from '../../settings/own-command.mjs'
import { type CommandInput, printCommandTable } from '../command.ts'
import { COMMANDS } from '../command-list.ts'
import { printConfig } from '../../settings/config.ts'
import { root } from '../../assembly/setara.ts'

export async function run({ switches }: CommandInput): Promise<void> {
  if (switches.has('tulis')) writeFileSync(join(root, 'docs', 'operasi', 'konfigurasi.md'), printDocument())
  else console.log(asTypedHere(printDocument()))
}

/** The text of docs/operasi/konfigurasi.md: every setting, every command. */
export function printDocument(): string {
  return `${printConfig()}\n${printCommandTable(COMMANDS)}`
}
