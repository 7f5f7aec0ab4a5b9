import { spawnSync } from 'node:child_process'
import {
  copyFileSync,
  lstatSync,
  mkdirSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { VERSI } from '../../platform/lib/version.ts'
import { listPrograms, ownPrograms, SHIPPED } from '../../benefits/program/own-programs.ts'
import type { CommandInput } from './command.ts'
import { formatRollbackLimits } from './rollback-limits.ts'
import type { Config } from '../settings/config.ts'
import { root } from '../assembly/setara.ts'

/** With the start of the old version, people wait less than a minute for one that is broken. */
const LIMIT_MS = 45_000

/**
 * Replaces the running version by the one in this folder: backup, migrations, switch, check; and back to the old one
 * when the new one does not serve. With an archive, unpacks it beside this folder and goes on there. The old version
 * serves until the switch, and after going back: migrations only add (docs/decisions/0018-perbarui.md).
 */
export async function run({ config, options, arguments: [archive] }: CommandInput): Promise<void> {
  if (archive !== undefined) return continueIn(unpack(resolve(archive)), options)
  const link = resolve(options['tautan'] ?? join(dirname(root), 'setara'))
  const before = readProgramLink(link)
  if (before === root) {
    console.log(`Yang berjalan sudah versi di folder ini (${VERSI}).`)
    return
  }
  const limits = formatRollbackLimits(before)
  if (limits !== '') console.log(`${limits}\nBelum siap? Tekan Ctrl+C sebelum langkah 2.`)
  moveOwnPrograms(join(before, 'program'), ownPrograms(config.data))
  const start = () => runShell(options['mulai-ulang'] ?? '')
  console.log('1. Mencadangkan ...')
  runSetara(root, ['cadangkan'])
  console.log('2. Menyesuaikan basis data, selagi versi lama melayani ...')
  runSetara(root, ['migrasi'])
  console.log(`3. Beralih ke versi ${VERSI} ...`)
  pointTo(link, root)
  start()
  if (await isServing(config, VERSI)) {
    console.log(`Selesai: situs berjalan dengan versi ${VERSI}. Versi lama masih ada di ${before}.`)
    return
  }
  pointTo(link, before)
  start()
  const isBack = await isServing(config)
  if (limits !== '') console.log(limits)
  throw new LaunchProblem(
    `Versi ${VERSI} tidak mau melayani, jadi dikembalikan ke versi lama${isBack ? ', yang melayani lagi' : ''}. Tidak ada data yang hilang.`,
    isBack
      ? 'Baca catatan program (journalctl -u setara), lalu kirim kepada pembuat program. Coba lagi dengan versi berikutnya.'
      : 'Versi lama juga belum menjawab. Ikuti "Situs tidak terbuka" di docs/operasi/gangguan.md.',
  )
}

/**
 * Up to version 0.9.1, an office put the programmes that it wrote itself beside those that come with the version. After a
 * way back to such a version, the later one of two texts counts.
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
    return resolve(dirname(link), readlinkSync(link))
  throw new LaunchProblem(
    `${link} bukan tautan ke folder sebuah versi, jadi tidak bisa dialihkan.`,
    'Lihat "Sekali saja: folder per versi" di docs/operasi/perbarui.md. Belum ada yang diubah.',
  )
}

/** Renaming is one step: at any moment the link leads to one of the two versions. */
function pointTo(link: string, folder: string): void {
  rmSync(`${link}.baru`, { force: true })
  symlinkSync(folder, `${link}.baru`)
  renameSync(`${link}.baru`, link)
}

/** Unpacks a release beside this version and installs its packages. Returns its folder. */
function unpack(archive: string): string {
  const place = dirname(root)
  const folder = join(place, basename(archive).replace(/\.tar\.gz$/, ''))
  console.log(`Menyiapkan versi baru di ${folder} (beberapa menit) ...`)
  const tar = spawnSync('tar', ['-xzf', archive, '-C', place], { stdio: 'inherit' })
  const npm =
    tar.status === 0 &&
    spawnSync(
      'npm',
      ['ci', '--omit=dev', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'],
      {
        ...{ cwd: folder, stdio: 'inherit' },
      },
    )
  if (npm && npm.status === 0) return folder
  throw new LaunchProblem(
    `Versi baru tidak bisa disiapkan di ${folder}.`,
    'Periksa berkasnya, hak tulis di folder itu, dan sambungan internet, lalu ulangi. Versi lama tetap berjalan.',
  )
}

function continueIn(folder: string, options: CommandInput['options']): void {
  const given = Object.entries(options).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, value],
  )
  runSetara(folder, ['perbarui', ...given])
}

/** Runs a command of the version in `folder`. Data are touched only there, as the user who owns them (bin/setara.mjs). */
function runSetara(folder: string, command: readonly string[]): void {
  const { status } = spawnSync(process.execPath, [join(folder, 'bin', 'setara.mjs'), ...command], {
    ...{ cwd: folder, stdio: 'inherit' },
  })
  if (status === 0) return
  throw new LaunchProblem(
    `Langkah "${command[0]}" gagal; sebabnya tertulis di atas.`,
    'Versi lama tetap berjalan dan tidak ada yang hilang. Setelah sebabnya diatasi, ulangi.',
  )
}

function runShell(command: string): void {
  if (spawnSync(command, { shell: true, stdio: 'inherit' }).status !== 0)
    console.error(`Perintah ini gagal: ${command}`)
}

/** Does the site answer that all is well, in this version? */
async function isServing({ host, port }: Config, versi?: string): Promise<boolean> {
  const address = `http://${host === '0.0.0.0' ? '127.0.0.1' : host}:${port}/sehat`
  for (const end = Date.now() + LIMIT_MS; Date.now() < end; await sleep(500)) {
    const answer = await fetch(address, { signal: AbortSignal.timeout(5_000) }).catch(() => null)
    const said: unknown = answer?.ok ? await answer.json() : null
    if (said !== null && (versi === undefined || Object(said).versi === versi)) return true
  }
  return false
}
