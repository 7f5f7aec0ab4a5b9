import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { findBulan } from '../../measures/published/bulan/bulan-store.ts'
import { rezimOf } from '../../core/periode/periode.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { createPublicParts } from '../assembly/citizen.ts'
import type { CommandInput } from './command.ts'
import { type DemoPlan, requireDemo, startDemo } from '../demo/demo.ts'
import { formatTryOuts } from '../demo/format-try-outs.ts'
import { createSetaraApp } from '../server/public-app.ts'
import { listen } from '../server/server.ts'
import { openSetara, type Setara } from '../assembly/setara.ts'

/**
 * `setara bulan`: plays a month with the given files or with generated ones, on its own site, and prints the result.
 */
export async function run({ config, options, arguments: files }: CommandInput): Promise<void> {
  const plan = { ...readOptions(options), ...(files.length > 0 && { files }) }
  const setara = await openSetara({ ...config, port: 0 }, 'latihan')
  try {
    requireDemo(setara)
    await play(setara, plan)
  } finally {
    await setara.close()
  }
}

async function play(setara: Setara, plan: DemoPlan): Promise<void> {
  const app = createSetaraApp(setara, createPublicParts(setara))
  const address = await listen(setara, app)
  const demo = await startDemo(setara, address, plan, ({ hari, nama }) =>
    console.log(`  ${hari}  ${textOf('id', nama)}`),
  ).catch(async (error: unknown) => {
    await app.close()
    throw error
  })
  try {
    const notes = await demo.played
    const { per_status } = await findBulan(setara.db.publik, loadWilayah(), plan.periode, plan.kode_kabkota)
    const counts = per_status.map(({ status, jumlah }) => `${String(jumlah).padStart(8)}  ${status}`)
    console.log([`\nUsulan bulan ${plan.periode} menurut status`, ...counts, ''].join('\n'))
    console.log(formatTryOuts(setara.config.alamat, notes, loadWilayah(), setara.purpose))
  } finally {
    await demo.stop()
    await app.close()
  }
}

function readOptions(options: CommandInput['options']): DemoPlan {
  const { periode = '', kabkota = '', keluarga = '', seed = '' } = options
  const wrong =
    (!/^\d{4}-(0[1-9]|1[0-2])$/.test(periode) && '--periode perlu bentuk TTTT-BB, misalnya 2026-11.') ||
    (rezimOf(periode) === null && `Jendela untuk ${periode} tidak dikenal. Yang paling awal: 2022-04.`) ||
    (loadWilayah().find(kabkota)?.tingkat !== 2 && '--kabkota perlu kode kabupaten atau kota, 4 angka.') ||
    (!/^[1-9]\d{0,6}$/.test(keluarga) && '--keluarga perlu angka, misalnya 2000.') ||
    (!/^\d{1,9}$/.test(seed) && '--seed perlu angka.')
  if (wrong) throw new LaunchProblem(wrong, 'Lihat: npm run setara -- bulan --help')
  return { kode_kabkota: kabkota, keluarga: Number(keluarga), seed: Number(seed), periode }
}
