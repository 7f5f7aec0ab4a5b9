import { rmdirSync } from 'node:fs'
import { join, resolve, sep } from 'node:path'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { openSetara } from '../assembly/setara.ts'
import type { CommandInput } from '../commands/command.ts'
import { writeCommand } from '../commands/write-command.ts'
import { type Config, readConfig } from '../settings/config.ts'
import { writeSettings } from '../settings/settings-file.ts'
import { convertRegister, type Report } from './convert.ts'
import { withOldRegister } from './open-old.ts'

/** The settings name the old register, as they did for its own version. The argument is the folder of the new one. */
export async function run({ config, options, arguments: [folder = ''] }: CommandInput): Promise<void> {
  const next = {
    ...config,
    data: readFolder(config, folder),
    database_url: chooseDatabase(config, options['basis-data']),
  }
  const report = await withOldRegister(config, join(next.data, 'salinan-lama'), async (old) => {
    const setara = await openSetara(next)
    try {
      const done = await convertRegister(old, setara, (nama) => console.error(`... ${nama}`))
      if (next.database_url !== '') writeSettings(next.data, { DATABASE_URL: next.database_url })
      return done
    } finally {
      await setara.close()
    }
  }).catch((error: unknown) => {
    removeIfEmpty(next.data)
    throw error
  })
  console.log([...tellReport(report), ...tellNext(config, next)].join('\n'))
}

function readFolder({ data }: Config, typed: string): string {
  const folder = resolve(typed)
  if (!`${folder}${sep}`.startsWith(`${resolve(data)}${sep}`)) return folder
  throw new LaunchProblem(
    `Register baru tidak bisa dibuat di dalam yang lama, ${data}.`,
    `Sebutkan folder di sebelahnya, misalnya ${data}-baru. SETARA_DATA tetap menunjuk register lama.`,
  )
}

/** Beside the old one, unless the operator names another. */
function chooseDatabase({ database_url }: Config, named: string | undefined): string {
  const chosen = named === undefined ? undefined : readConfig({ DATABASE_URL: named }).database_url
  if (database_url === '') return chosen ?? ''
  const old = new URL(database_url)
  const url = new URL(chosen || database_url)
  if (!chosen) url.pathname = `${old.pathname.length > 1 ? old.pathname : '/setara'}_baru`
  // A database of this name has the roles that format 1 used under any name, and would give them new passwords.
  if (url.host === old.host && ['', '/', '/setara', old.pathname].includes(url.pathname))
    throw new LaunchProblem(
      'Di server yang sama, basis data baru tidak boleh bernama setara atau sama dengan yang lama.',
      'Tulis nama lain pada akhir --basis-data, misalnya .../setara_baru.',
    )
  return url.href
}

function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder)
  } catch {
    // it was never made, or it holds the register that the next run fills
  }
}

function tellReport({ sama, berubah, tertinggal }: Report): string[] {
  const section = (title: string, counts: Report['sama']) =>
    counts.length === 0
      ? []
      : [title, ...counts.map(([text, count]) => `${formatAngka('id', count).padStart(11)}  ${text}`), '']
  return [
    ...section('Sama jumlahnya di register lama dan baru:', sama),
    ...section('Ikut, tetapi berubah:', berubah),
    ...section('Tidak punya tempat di format sekarang, dan tetap ada di register lama:', tertinggal),
  ]
}

function tellNext(old: Config, { data }: Config): string[] {
  return [
    `Register baru ada di ${data}. Yang lama tidak diubah; jangan jalankan lagi.`,
    'Tiket dan PIN warga tetap berlaku. Token lama petugas hanya berlaku untuk API.',
    'Langkah berikut:',
    ...(old.database_url === ''
      ? []
      : ['0. Hapus DATABASE_URL lama dari lingkungan: alamat yang baru sudah disimpan di folder itu.']),
    `1. Tunjuk admin dan buat kunci pemulihan: ${writeCommand('pasang', data)}`,
    `2. Jalankan situsnya: ${writeCommand('server --pekerja', data)}`,
    `3. Undang tiap petugas untuk masuk: ${writeCommand('petugas undang "NAMA"', data)}`,
  ]
}
