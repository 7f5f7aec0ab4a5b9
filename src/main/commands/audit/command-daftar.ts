import { runAct } from '../../../platform/audit/act.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { closeDaftar } from '../../../measures/published/daftar/close-daftar.ts'
import { findDasar } from '../../../measures/published/daftar/daftar-store.ts'
import { sistemOf } from '../../assembly/job-list.ts'
import { openSetara } from '../../assembly/setara.ts'
import type { CommandInput } from '../command.ts'
import { readChoice, readKabkota } from '../option.ts'

/** Closes the public lists. Only two officers publish names, so `buka` succeeds if they have, and otherwise says where they can. */
export async function run({ config, options }: CommandInput): Promise<void> {
  const kode_kabkota = readKabkota(options, 'kabkota')
  const isOpening = readChoice(options, 'keadaan', ['buka', 'tutup']) === 'buka'
  const given = options['dasar']?.trim()
  const setara = await openSetara(config)
  let dasar: string | null
  try {
    dasar = await findDasar(setara.db.publik, kode_kabkota)
    if (!isOpening && dasar !== null) {
      if (!given) throw new LaunchProblem('--dasar kosong.', 'Tulis dasar hukum untuk menutup daftar itu.')
      const actor = { ...sistemOf(config), kabkota: kode_kabkota }
      await runAct(setara, actor, (act) => closeDaftar(act, kode_kabkota, given))
    }
  } finally {
    await setara.close()
  }
  const lists = `Daftar penerima di desa-desa ${loadWilayah().nama(kode_kabkota)}`
  if (!isOpening) return console.log(`${lists} kini tertutup.`)
  if (dasar !== null) return console.log(`${lists} kini terbuka untuk umum, menurut ${dasar}.`)
  throw new LaunchProblem(
    `${lists} masih tertutup. Yang membukanya kini dua petugas, bukan perintah ini.`,
    `Pusdatin mengusulkan dan menteri memutuskan di ${config.alamat}/petugas/daftar; tanpa kementerian, verifikator dan kepala dinas. Dasarnya: ${given}.`,
  )
}
