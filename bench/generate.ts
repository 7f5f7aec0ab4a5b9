import { generatePopulation } from '../src/demo/simulasi/population/generate-populasi.ts'
import { loadWilayah } from '../src/core/wilayah/wilayah.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const BUDGET = 20_000

const RUNS = 3

/**
 * People per second that the generator produces, with all their data sources, before encryption and writing; best of
 * three runs.
 */
export async function bench(keluarga = 10_000): Promise<BenchRow[]> {
  loadWilayah()
  const rate = Math.max(...Array.from({ length: RUNS }, (_, run) => measure(keluarga, run)))
  return [
    {
      nama: `Generating ${printCount(keluarga)} families`,
      hasil: `${printCount(rate)} people/s`,
      allowance: printTarget(`≥ ${printCount(BUDGET)} people/s`, rate >= BUDGET),
    },
  ]
}

function measure(keluarga: number, seed: number): number {
  const began = performance.now()
  let people = 0
  for (const { anggota } of generatePopulation({ kode_kabkota: '3201', keluarga, seed }))
    people += anggota.length
  return (people / (performance.now() - began)) * 1000
}
