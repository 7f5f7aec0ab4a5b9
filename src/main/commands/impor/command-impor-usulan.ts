import { access, constants, lstat, stat } from 'node:fs/promises'
import { userInfo } from 'node:os'
import { basename, dirname, resolve } from 'node:path'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import {
  ACCEPTS,
  checkUsulan,
  imporUsulan,
  type ImporUsulanInput,
  type ImporUsulanReport,
} from '../../../intake/impor/public.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { getPetugasId } from '../../../core/petugas/petugas-command.ts'
import { findActor } from '../../../core/petugas/petugas-store.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import type { CommandInput } from '../command.ts'
import { createImporDeps } from '../../assembly/impor-deps.ts'
import { readAnswers, readSaid, withVillage } from './impor-options.ts'
import { readChoice, readDay, wrong } from '../option.ts'
import { openSetara } from '../../assembly/setara.ts'

/**
 * `--uji` only checks the file: it starts no database and needs no officer. Exit code 0, also when rows have codes; 2
 * when the whole file is refused.
 */
export async function run(input: CommandInput): Promise<number> {
  const usulan = await readUsulanInput(input)
  const { petugas } = input.options
  if (petugas === undefined && !input.switches.has('uji')) {
    throw new LaunchProblem(
      'Belum disebut siapa yang mengimpor.',
      'Tambahkan --petugas NAMA, atau --uji untuk memeriksa saja. Belum ada yang disimpan.',
    )
  }
  const report =
    petugas === undefined
      ? await checkUsulan(withVillage(usulan, input.options, null))
      : await runWithRegister(input, petugas, usulan)
  return printReport(report, input)
}

/** Returns the exit code. With `--json` the whole answer is one line on standard output. */
export function printReport(
  { kode_keluar, laporan, asked }: ImporUsulanReport,
  { switches }: CommandInput,
): number {
  if (switches.has('json')) console.log(JSON.stringify({ kode_keluar, laporan, pertanyaan: [], ...asked }))
  else for (const line of laporan) (kode_keluar === 0 ? console.log : console.error)(line)
  return kode_keluar
}

/** Runs as this officer: limited to their region, and compared with the register. */
async function runWithRegister(
  { config, options, switches }: CommandInput,
  petugas: string,
  usulan: ImporUsulanInput,
): Promise<ImporUsulanReport> {
  const setara = await openSetara(config)
  try {
    const actor = await findActor(setara.db, await getPetugasId(setara.db, petugas), options['peran'])
    const register = { deps: createImporDeps(setara, usulan.wilayah), actor }
    return await (switches.has('uji') ? checkUsulan : imporUsulan)(
      withVillage(usulan, options, actor),
      register,
    )
  } finally {
    endProgress()
    await setara.close()
  }
}

export async function readUsulanInput({
  options,
  switches,
  arguments: [file = ''],
}: CommandInput): Promise<ImporUsulanInput> {
  const path = resolve(file)
  try {
    await access(path, constants.R_OK)
    if (!(await stat(path)).isFile()) throw new Error('not a file')
  } catch (error) {
    throw new LaunchProblem(
      `Berkas ${file} tidak bisa dibaca.`,
      `Periksa namanya, dan apakah pengguna ${userInfo().username} boleh membacanya, lalu ulangi.`,
      error,
    )
  }
  const hasil = options['hasil'] === undefined ? undefined : resolve(options['hasil'])
  if (hasil === path) throw wrong('hasil', 'nama berkas lain: berkas yang diperiksa tidak boleh tertimpa')
  if (hasil !== undefined) await checkResultPath(hasil)
  return {
    path,
    nama_berkas: basename(path),
    tanggal: readDay(options, 'tanggal') ?? dateOf(new Date()),
    kamus: options['kamus'] === undefined ? 'siak' : readChoice(options, 'kamus', ['siak', 'dtks']),
    wilayah: loadWilayah(),
    acceptsColumns: switches.has('kolom-benar') || readAnswers(options)[ACCEPTS] === 'ya',
    // a report goes to one stream or the other
    isTerminal: process.stdout.isTTY && process.stderr.isTTY,
    said: await readSaid(path, options, switches),
    onProgress: showProgress,
    ...(hasil === undefined ? {} : { hasil }),
  }
}

/**
 * Checked before the long work starts: the folder for the result must exist, and the path must not be a folder or a
 * device.
 */
async function checkResultPath(hasil: string): Promise<void> {
  try {
    const folder = dirname(hasil)
    await access(folder, constants.W_OK)
    if (!(await stat(folder)).isDirectory()) throw new Error('not a folder')
    const there = await lstat(hasil).catch(() => undefined)
    if (there && !there.isFile()) throw new Error('not a file')
  } catch (error) {
    throw new LaunchProblem(
      `Hasil tidak bisa ditulis ke ${hasil}.`,
      `Isi --hasil dengan nama berkas di folder yang boleh ditulisi pengguna ${userInfo().username}, lalu ulangi. Belum ada yang diubah.`,
      error,
    )
  }
}

let shown = false

function showProgress(kursor: number, jumlah: number, isStalled = false): void {
  if (isStalled) {
    endProgress()
    console.error(
      `Impor tertahan sesudah baris ${formatAngka('id', kursor)}: datanya sedang dipakai pekerjaan lain. Dicoba lagi dari sana.`,
    )
  }
  if (!process.stderr.isTTY) return
  shown = true
  process.stderr.write(`\r${formatAngka('id', kursor)} dari ${formatAngka('id', jumlah)} baris`)
}

export function endProgress(): void {
  if (shown) process.stderr.write('\n')
}
