import { mkdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { KeyObject } from 'node:crypto'
import type { CommandInput } from '../command.ts'
import type { Config } from '../../settings/config.ts'
import { readNamedFile } from '../option.ts'
import { readSettings } from '../../settings/settings-file.ts'
import { openTerminal } from '../../adapters/terminal.ts'
import { writeCommand } from '../write-command.ts'
import { fetchCadangan } from '../../../platform/cadangan/fetch-cadangan.ts'
import { isLocalDestination } from '../../../platform/cadangan/rclone.ts'
import {
  readPaperKey,
  type Restored,
  restorePair,
  restoreSingleFile,
} from '../../install/restore-register.ts'

/**
 * Fills an empty installation from a village's downloaded file, the two files of a backup, or the two destinations of
 * its copies, in any order.
 */
export async function run({ config, options, arguments: named }: CommandInput): Promise<void> {
  const identity = await readIdentity(options['kunci'])
  console.log(formatNextSteps(config, await restore(config, named, identity)))
}

async function restore(config: Config, named: readonly string[], identity: KeyObject): Promise<Restored> {
  const [one = '', other] = named
  if (other === undefined) return restoreSingleFile(config, one, identity)
  if (!named.every(isDestination)) return restorePair(config, [one, other], identity)
  // not in /tmp, which may be memory
  const dir = join(config.data, 'unduhan-cadangan')
  mkdirSync(dir, { recursive: true, mode: 0o755 })
  try {
    console.log('Mengambil cadangan terbaru ...')
    return await restorePair(config, await fetchCadangan(config.data, named, identity, dir), identity)
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}

function isDestination(named: string): boolean {
  return statSync(named, { throwIfNoEntry: false })?.isDirectory() ?? !isLocalDestination(named)
}

function formatNextSteps(config: Config, { summary, moment, alamat, hasLog }: Restored): string {
  return [
    summary,
    'Hanya berlatih? Berhenti di sini: jangan jalankan salinan ini, dan hapus folder serta basis datanya.',
    'Langkah berikut:',
    '1. Pastikan mesin lama mati, supaya tidak ada dua register.',
    `2. Jalankan situsnya: ${writeCommand('server --pekerja', config.data)}${alamat ? `, dan arahkan ${alamat} ke mesin ini` : ''}`,
    `3. Yang dikirim sesudah ${moment} tidak ada di sini. Umumkan, supaya dikirim lagi.`,
    '   Petugas mengulang pekerjaannya sejak itu. Dahulukan pelindungan orang, penghapusan data, dan pencabutan akun.',
    `4. ${sayLog(config, hasLog)}`,
    'Cadangan tiap malam berjalan lagi, dengan kunci pemulihan yang sama.',
    `Tempat cadangan tidak ikut dipulihkan: isi SETARA_CADANGAN dan SETARA_CADANGAN_KUNCI di mesin ini, bila dipakai.`,
    `Buat cadangan baru, yang juga memeriksa salinan ke luar mesin: ${writeCommand('cadangkan', config.data)}`,
  ].join('\n')
}

/** What the worker will do with the public log, by the settings that came with the backup. */
function sayLog({ data, saksi }: Config, hasBegun: boolean): string {
  if (!hasBegun) return 'Log publik belum dimulai dalam cadangan ini. Log dimulai saat situs berjalan.'
  if (!saksi && !readSettings({ SETARA_DATA: data })['SETARA_SAKSI']?.trim())
    return [
      'Log publik dimulai lagi dengan nama dan kunci baru saat situs berjalan. Isinya sampai waktu cadangan tetap ada;',
      '   yang terbit sesudahnya tidak. Beri tahu auditor dan siapa pun yang menyimpan kunci log yang lama.',
    ].join('\n')
  return [
    'Log publik ditahan, karena saksinya mungkin menyimpan yang tidak ada dalam cadangan. Pilih salah satu:',
    `   saksi mengikuti log sampai mesin lama mati: ${writeCommand('log susul ALAMAT-SAKSI', data)}`,
    `   tidak, atau ragu: ${writeCommand('log baru', data)}`,
  ].join('\n')
}

/** The recovery key: from a file, or typed. */
export async function readIdentity(path: string | undefined): Promise<KeyObject> {
  if (path !== undefined) return readPaperKey(readNamedFile(path))
  const terminal = openTerminal()
  try {
    return await terminal.ask('Kunci pemulihan (AGE-SECRET-KEY-1...):', readPaperKey)
  } finally {
    terminal.close()
  }
}
