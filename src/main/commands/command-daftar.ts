import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { findDasar } from '../../channels/open/daftar/daftar-store.ts'
import { openSetara } from '../assembly/setara.ts'
import type { CommandInput } from './command.ts'
import { readChoice, readKabkota } from './option.ts'

/**
 * Version 0.1.0 let whoever had a shell publish the names of recipients. Today two officers decide that, so the command
 * succeeds when the lists are as it asks, and otherwise says where they decide it.
 */
export async function run({ config, options }: CommandInput): Promise<void> {
  const kode_kabkota = readKabkota(options, 'kabkota')
  const isOpening = readChoice(options, 'keadaan', ['buka', 'tutup']) === 'buka'
  const setara = await openSetara(config)
  let dasar: string | null
  try {
    dasar = await findDasar(setara.db.publik, kode_kabkota)
  } finally {
    await setara.close()
  }
  const lists = `Daftar penerima di desa-desa ${loadWilayah().nama(kode_kabkota)}`
  const state = dasar === null ? 'tertutup' : `terbuka untuk umum, menurut ${dasar}`
  if (isOpening === (dasar !== null)) return console.log(`${lists} kini ${state}.`)
  throw new LaunchProblem(
    `${lists} masih ${state}. Yang ${isOpening ? 'membukanya' : 'menutupnya'} kini dua petugas, bukan perintah ini.`,
    `Pusdatin mengusulkan dan menteri memutuskan di ${config.alamat}/petugas/daftar; tanpa kementerian, verifikator dan kepala dinas. Dasarnya: ${options['dasar']}.`,
  )
}
