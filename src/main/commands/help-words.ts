import type { Config } from '../settings/config.ts'
import type { Command, CommandOption } from './command.ts'
import { ENGLISH, translateValues } from './english.mjs'

const ID = {
  about: 'Setara: daftar sosial inklusif, dari usulan desa sampai penetapan bulanan.',
  usage: 'Cara pakai',
  command: 'PERINTAH',
  options: 'opsi',
  fallback: 'bawaan',
  required: 'wajib',
  see: 'Lihat',
  unknownCommand: 'Perintah tidak dikenal',
  unknownOption: 'Ada opsi yang tidak dikenal perintah ini.',
  wrongValue: 'Ada opsi yang isinya hilang, atau yang tidak memerlukan isi.',
  more: [
    'PERINTAH --help menjelaskan opsinya; --version menulis versi program. Pengaturan: docs/operasi/konfigurasi.md.',
    'In English: SETARA_BAHASA=en',
  ],
}

const EN: typeof ID = {
  about: 'Setara: an inclusive social registry, from the village’s proposal to the monthly decision.',
  usage: 'Usage',
  command: 'COMMAND',
  options: 'options',
  fallback: 'default',
  required: 'required',
  see: 'See',
  unknownCommand: 'Unknown command',
  unknownOption: 'This command does not know one of these options.',
  wrongValue: 'An option lacks its value, or has one that it does not take.',
  more: [
    'COMMAND --help explains its options; --version prints the version. Settings: docs/operasi/konfigurasi.md.',
    'Questions and reports of commands are in Indonesian. Semua dalam bahasa Indonesia: SETARA_BAHASA=id',
  ],
}

/** What --help and a wrong command line say around the commands. */
export const HELP_WORDS: Readonly<Record<Config['bahasa'], typeof ID>> = { id: ID, en: EN }

/** A command as its help shows it. The names of command and options are typed, and stay. */
export function translateCommand(command: Command, bahasa: Config['bahasa']): Command {
  const english = ENGLISH.commands[command.nama]
  if (bahasa === 'id' || !english) return command
  const opsi = Object.entries(command.opsi ?? {}).map(([name, option]): [string, CommandOption] => [
    name,
    {
      ...option,
      ...(option.nilai !== undefined && { nilai: translateValues(option.nilai) }),
      arti: english.opsi?.[name] ?? option.arti,
    },
  ])
  return {
    ...command,
    ringkas: english.ringkas,
    argumen: (command.argumen ?? []).map(translateValues),
    opsi: Object.fromEntries(opsi),
  }
}
