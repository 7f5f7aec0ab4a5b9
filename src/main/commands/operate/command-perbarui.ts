import { spawnSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { listStored } from '../../../platform/cadangan/stored-files.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { findCommandLink, quotePath } from '../../settings/own-command.mjs'
import { IS_PACKAGE } from '../../../platform/lib/installation/package-install.ts'
import { VERSI } from '../../../platform/lib/installation/version.ts'
import { listPrograms, ownPrograms, SHIPPED } from '../../../core/aturan/file/own-programs.ts'
import { healthUrlOf } from '../../settings/health-url.ts'
import type { CommandInput } from '../command.ts'
import { type Config, planCadangan } from '../../settings/config.ts'
import { root } from '../../assembly/setara.ts'
import { findPackagePlace, prepareVersion } from '../../install/prepare-version.ts'

/** With the start of the old version, people wait less than a minute for one that is broken. */
const LIMIT_MS = 45_000
/** Where deploy/setara.service expects the link. */
const SERVICE_PLACE = '/opt'

/**
 * Replaces the running version by the one in this folder: backup, migrations, switch, check; and back to the old one
 * when the new one does not serve. With a file, installs it in a folder of its own and goes on there. The old version
 * serves until the switch, and after going back: migrations only add (docs/decisions/0018-perbarui.md).
 */
export async function run({ config, options, arguments: [file] }: CommandInput): Promise<number> {
  const usualPlace = IS_PACKAGE ? (findPackagePlace(root) ?? SERVICE_PLACE) : dirname(root)
  const link = resolve(options['tautan'] ?? join(usualPlace, 'setara'))
  const before = readProgramLink(link)
  if (IS_PACKAGE) requireNamedRegister(config)
  if (file !== undefined) {
    const place = IS_PACKAGE ? realpathSync(dirname(link)) : usualPlace
    return continueIn(prepareVersion(resolve(file), place, before), { ...options, tautan: link })
  }
  if (before === root) {
    console.log(`Yang berjalan sudah versi di folder ini (${VERSI}).`)
    return 0
  }
  moveOwnPrograms(join(before, 'program'), ownPrograms(config.data))
  const start = () => runShell(options['mulai-ulang'] ?? '')
  console.log('1. Mencadangkan ...')
  runStep('cadangkan')
  const backup = listStored(planCadangan(config, '').folders.data, 'data').at(-1)
  console.log('2. Menyesuaikan basis data, selagi versi lama melayani ...')
  runStep('migrasi')
  console.log(`3. Beralih ke versi ${VERSI} ...`)
  pointTo(link, root)
  start()
  if (await isServing(config, VERSI)) {
    redirectCommand(link, before)
    console.log(`Selesai: situs berjalan dengan versi ${VERSI}. Versi lama masih ada di ${before}.`)
    if (backup) console.log(`Catat cadangan ini, satu-satunya jalan kembali ke versi lama: ${backup.path}`)
    console.log(`Yang berubah: ${join(link, 'CHANGELOG.md')}`)
    return 0
  }
  pointTo(link, before)
  start()
  const isBack = await isServing(config)
  throw new LaunchProblem(
    `Versi ${VERSI} tidak mau melayani, jadi dikembalikan ke versi lama${isBack ? ', yang melayani lagi' : ''}. Tidak ada data yang hilang.`,
    isBack
      ? 'Baca catatan program (journalctl -u setara), lalu kirim kepada pembuat program. Coba lagi dengan versi berikutnya.'
      : 'Versi lama juga belum menjawab. Ikuti "Situs tidak terbuka" di docs/operasi/gangguan.md.',
  )
}

/** A package is run from any folder, and a `.setara` there need not be the register of the service. */
function requireNamedRegister({ data }: Config): void {
  if (!process.env['SETARA_DATA']?.trim())
    throw new LaunchProblem(
      'Folder register milik layanan belum disebut.',
      'Awali perintahnya dengan folder itu, misalnya: sudo SETARA_DATA=/var/lib/setara/register. Belum ada yang diubah.',
    )
  // The steps run in other folders, so they need the whole path.
  process.env['SETARA_DATA'] = data
}

/**
 * Up to version 0.9.1, an office put the programmes that it wrote itself beside those that come with the version. After a
 * failed upgrade they may have been changed there, so the later one of two texts counts.
 */
function moveOwnPrograms(from: string, to: string): void {
  const shipped = listPrograms(SHIPPED)
  for (const name of listPrograms(from).filter((one) => !shipped.includes(one))) {
    const [old, kept] = [join(from, name), join(to, name)]
    const written = statSync(kept, { throwIfNoEntry: false })?.mtimeMs ?? 0
    if (written > statSync(old).mtimeMs) continue
    mkdirSync(to, { recursive: true })
    copyFileSync(old, kept)
  }
}

/** Where the link that the service follows leads. */
function readProgramLink(link: string): string {
  if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink())
    return existsSync(link) ? realpathSync(link) : resolve(dirname(link), readlinkSync(link))
  throw new LaunchProblem(
    `${link} bukan tautan ke folder sebuah versi, jadi tidak bisa dialihkan.`,
    'Lihat "Sekali saja: folder per versi" atau "Tanpa layanan" di docs/operasi/perbarui.md. Belum ada yang diubah.',
  )
}

/** Renaming is one step: at any moment the link leads to one of the two versions. */
function pointTo(link: string, folder: string): void {
  rmSync(`${link}.baru`, { force: true })
  symlinkSync(folder, `${link}.baru`)
  renameSync(`${link}.baru`, link)
}

/** npm has tied the command `setara` to the version that it installed. From now on it follows the link, as the service does. */
function redirectCommand(link: string, before: string): void {
  const command = findCommandLink(before)
  if (command === undefined) return
  const launcher = join(link, 'bin', 'setara.mjs')
  try {
    pointTo(command, launcher)
  } catch {
    console.error(
      `Perintah setara masih membuka versi lama. Jalankan: sudo ln -sf ${quotePath(launcher)} ${quotePath(command)}`,
    )
  }
}

/** Returns the exit code. Only the version in `folder` knows which one serves in the end, so nothing is added to its words. */
function continueIn(folder: string, options: CommandInput['options']): number {
  const given = Object.entries(options).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, value],
  )
  return runSetara(folder, ['perbarui', ...given])
}

/** Runs a command of the version in `folder`. Data are touched only there, as the user who owns them (bin/setara.mjs). */
function runSetara(folder: string, command: readonly string[]): number {
  const { status } = spawnSync(process.execPath, [join(folder, 'bin', 'setara.mjs'), ...command], {
    ...{ cwd: folder, stdio: 'inherit' },
  })
  return status ?? 1
}

function runStep(command: string): void {
  if (runSetara(root, [command]) === 0) return
  throw new LaunchProblem(
    `Langkah "${command}" gagal; sebabnya tertulis di atas.`,
    'Versi lama tetap berjalan dan tidak ada yang hilang. Setelah sebabnya diatasi, ulangi.',
  )
}

function runShell(command: string): void {
  if (spawnSync(command, { shell: true, stdio: 'inherit' }).status !== 0)
    console.error(`Perintah ini gagal: ${command}`)
}

/** Does the site answer that all is well, in this version? */
async function isServing({ host, port }: Config, versi?: string): Promise<boolean> {
  const address = healthUrlOf({ host, port })
  for (const end = Date.now() + LIMIT_MS; Date.now() < end; await sleep(500)) {
    const answer = await fetch(address, { signal: AbortSignal.timeout(5_000) }).catch(() => null)
    const said: unknown = answer?.ok ? await answer.json() : null
    if (said !== null && (versi === undefined || Object(said).versi === versi)) return true
  }
  return false
}
