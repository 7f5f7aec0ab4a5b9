import { mkdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { KeyObject } from 'node:crypto'
import { formatAngka, formatPukul } from '../../../platform/lib/words/format.ts'
import { publicHalf, readRecoveryKey } from '../../../platform/cadangan/recovery-key.ts'
import { openPair, restoreCadangan } from '../../../platform/cadangan/restore-cadangan.ts'
import { SETTINGS_FILE } from '../../../platform/cadangan/keterangan.ts'
import { recordOutcome } from '../../../platform/cadangan/record-outcome.ts'
import { writeRecipient } from '../../../platform/cadangan/run-cadangan.ts'
import { readText } from '../../../platform/cadangan/sealed-file.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { prepareEmpty } from '../../../platform/db/prepare-database.ts'
import type { CommandInput } from '../command.ts'
import { type Config, keyDir, planCadangan } from '../../settings/config.ts'
import { readNamedFile } from '../option.ts'
import { openServer, openSetara, readOwnMigrations } from '../../assembly/setara.ts'
import { adoptSettings, readSettings } from '../../settings/settings-file.ts'
import { openTerminal } from '../../adapters/terminal.ts'
import { writeCommand } from '../write-command.ts'
import { fetchCadangan } from '../../../platform/cadangan/fetch-cadangan.ts'
import { isLocalDestination } from '../../../platform/cadangan/rclone.ts'

/** Fills an empty installation from the two files of a backup, or the two destinations of its copies, in any order. */
export async function run({ config, options, arguments: named }: CommandInput): Promise<void> {
  const [one = '', other = ''] = named
  const identity = await readIdentity(options['kunci'])
  if (!named.every(isDestination)) return restore(config, [one, other], identity)
  // not in /tmp, which may be memory
  const dir = join(config.data, 'unduhan-cadangan')
  mkdirSync(dir, { recursive: true, mode: 0o755 })
  try {
    console.log('Mengambil cadangan terbaru ...')
    await restore(config, await fetchCadangan(config.data, named, identity, dir), identity)
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}

function isDestination(named: string): boolean {
  return statSync(named, { throwIfNoEntry: false })?.isDirectory() ?? !isLocalDestination(named)
}

async function restore(config: Config, files: readonly [string, string], identity: KeyObject): Promise<void> {
  const pair = await openPair(files, identity)
  const { per, jumlah, basis_data } = pair.data.about
  const moment = formatPukul('id', new Date(per))
  console.log(`Memulihkan keadaan ${moment} ...`)
  const server = await openServer(config)
  try {
    if (server.database !== basis_data)
      throw new LaunchProblem(
        `Basis data dalam cadangan bernama ${basis_data}, sedangkan yang dituju ${server.database}.`,
        `Tulis nama yang sama pada akhir DATABASE_URL: .../${basis_data}. Belum ada yang diubah.`,
      )
    const urls = await prepareEmpty({ ...server, keyDir: keyDir(config) })
    await restoreCadangan(pair, {
      ...planCadangan(config, urls.setara_migrasi),
      adminUrl: server.adminUrl,
      migrations: readOwnMigrations(),
    })
    // opens it as the site does: newer migrations are applied, and the keys must fit
    const setara = await openSetara(config)
    await setara.close()
    await recordOutcome(urls.setara_migrasi, { jenis: 'dipulihkan', per })
    writeRecipient(config.data, publicHalf(identity))
  } finally {
    await server.close()
  }
  const alamat = adoptSettings(config.data, config.database_url, await readText(pair.kunci, SETTINGS_FILE))
  const count = (table: string) => formatAngka('id', jumlah[table] ?? 0)
  console.log(
    [
      `Pulih: ${count('individu')} orang, ${count('perkara')} kasus, ${count('petugas')} petugas. Semua tabel sama jumlahnya dengan cadangan.`,
      'Hanya berlatih? Berhenti di sini: jangan jalankan salinan ini, dan hapus folder serta basis datanya.',
      'Langkah berikut:',
      '1. Pastikan mesin lama mati, supaya tidak ada dua register.',
      `2. Jalankan situsnya: ${writeCommand('server --pekerja', config.data)}${alamat ? `, dan arahkan ${alamat} ke mesin ini` : ''}`,
      `3. Yang dikirim sesudah ${moment} tidak ada di sini. Umumkan, supaya dikirim lagi.`,
      '   Petugas mengulang pekerjaannya sejak itu. Dahulukan pelindungan orang, penghapusan data, dan pencabutan akun.',
      `4. ${sayLog(config, (jumlah['log_checkpoint'] ?? 0) > 0)}`,
      'Cadangan tiap malam berjalan lagi, dengan kunci pemulihan yang sama.',
      `Tempat cadangan tidak ikut dipulihkan: isi SETARA_CADANGAN dan SETARA_CADANGAN_KUNCI di mesin ini, bila dipakai.`,
      `Buat cadangan baru, yang juga memeriksa salinan ke luar mesin: ${writeCommand('cadangkan', config.data)}`,
    ].join('\n'),
  )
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
  if (path !== undefined) return readKey(readNamedFile(path))
  const terminal = openTerminal()
  try {
    return await terminal.ask('Kunci pemulihan (AGE-SECRET-KEY-1...):', readKey)
  } finally {
    terminal.close()
  }
}

function readKey(text: string): KeyObject {
  const identity = readRecoveryKey(text)
  if (identity) return identity
  throw new LaunchProblem(
    'Ada huruf yang salah atau kurang dalam kunci pemulihan.',
    'Salin lagi seluruhnya, huruf besar atau kecil, dengan atau tanpa spasi.',
  )
}
