import { mkdir, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { sql } from 'kysely'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { runAct } from '../../platform/audit/act.ts'
import { createUsulanFile } from '../../demo/simulasi/proposals/proposal-file.ts'
import {
  generatePopulation,
  type PopulationOptions,
} from '../../demo/simulasi/population/generate-populasi.ts'
import { loadPopulation } from '../../demo/simulasi/load.ts'
import { writePopulation } from '../../demo/simulasi/population/write-population.ts'
import type { CommandInput } from './command.ts'
import { requireDemo } from '../demo/demo.ts'
import { readPopulation } from './option.ts'
import { openSetara } from '../assembly/setara.ts'

/**
 * Writes generated people into a folder, or into a register for practice or the demo, for a regency that has no people
 * yet. A register of real people is refused.
 */
export async function run(input: CommandInput): Promise<void> {
  const populasi = readPopulation(input.options)
  const began = performance.now()
  const orang = await (input.options['ke'] === undefined
    ? storeInRegister(input, populasi)
    : writeFolder(resolve(input.options['ke']), populasi))
  const seconds = (performance.now() - began) / 1000
  const rate = formatAngka('id', Math.round(orang / seconds))
  console.log(`${formatAngka('id', orang)} orang buatan dalam ${seconds.toFixed(1)} s (${rate} orang/s).`)
}

async function writeFolder(dir: string, populasi: PopulationOptions): Promise<number> {
  try {
    await mkdir(dir, { recursive: true })
    const { individu, ...others } = await writePopulation(populasi, dir)
    const usulan = createUsulanFile(generatePopulation(populasi), {
      seed: populasi.seed,
      bagian: 0.5,
      onlyNew: true,
    })
    await writeFile(join(dir, 'usulan.csv'), usulan)
    for (const [nama, jumlah] of Object.entries(others))
      console.log(`  ${nama.padEnd(20)} ${formatAngka('id', jumlah)}`)
    return individu
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error
    throw new LaunchProblem(
      `Folder ${dir} tidak bisa ditulisi (${String(error.code)}).`,
      'Periksa hak tulis dan sisa ruang, atau pilih folder lain dengan --ke.',
      error,
    )
  }
}

async function storeInRegister({ config }: CommandInput, populasi: PopulationOptions): Promise<number> {
  const { kode_kabkota } = populasi
  const sistem: Actor = {
    petugas_id: null,
    peran: 'sistem',
    tugas: [],
    kabkota: kode_kabkota,
    desa: '',
    dasar: 'generate',
  }
  const setara = await openSetara(config, 'latihan')
  try {
    requireDemo(setara)
    const isTaken = await runAct(setara, sistem, async ({ tx }) => {
      const { rows } = await sql<{ ada: boolean }>`
        select exists (select from individu where kode_kabkota = ${kode_kabkota}) as ada`.execute(tx)
      return rows[0]?.ada === true
    })
    if (isTaken)
      throw new LaunchProblem(
        `Di register ini sudah ada orang dari ${kode_kabkota}. Tidak ada yang diubah.`,
        'Pilih wilayah lain dengan --kabkota, folder dengan --ke, atau folder data lain dengan SETARA_DATA.',
      )
    return (await loadPopulation(setara, sistem, generatePopulation(populasi))).individu
  } finally {
    await setara.close()
  }
}
