import { sum } from '../../platform/lib/sum.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import {
  type Block,
  designOf,
  type Estimate,
  estimateBlock,
  PROPORTIONS,
} from '../../measures/survei/estimate.ts'
import { type FileRow, readSample, SampleFault } from '../../measures/survei/read-sample.ts'
import type { CommandInput } from './command.ts'

/** Estimates from a sample's file (docs/reference/survey.md). Opens no database. */
export async function run({ options, switches, arguments: [path = ''] }: CommandInput): Promise<void> {
  const menurut = options['menurut'] ?? null
  const rows = await readRows(path, menurut)
  const design = designOf(rows)
  const sizes = [...design.values()].map(({ psu }) => psu.size)
  const groups = Map.groupBy(menurut === null ? [] : rows, (row) => row.kelompok)
  const result = {
    strata: design.size,
    psu: sum(sizes),
    strata_tunggal: sizes.filter((size) => size === 1).length,
    menurut,
    semua: estimateBlock(design, rows),
    kelompok: [...groups.keys()]
      .sort()
      .map((nama) => ({ nama, ...estimateBlock(design, groups.get(nama) ?? []) })),
  }
  if (switches.has('json')) return console.log(JSON.stringify(result))
  console.log(`${result.strata} strata, ${result.psu} PSU. Angka ini untuk analis, bukan untuk diterbitkan.`)
  console.log(tellBlock('Semua', result.semua))
  for (const block of result.kelompok)
    console.log(tellBlock(`${menurut} ${JSON.stringify(block.nama)}`, block))
}

async function readRows(path: string, menurut: string | null): Promise<FileRow[]> {
  try {
    return await readSample(path, menurut)
  } catch (error) {
    if (error instanceof SampleFault)
      throw new LaunchProblem(error.message, 'Perbaiki berkasnya, lalu ulangi: docs/reference/survey.md.')
    if (error instanceof Error && 'syscall' in error)
      throw new LaunchProblem(`Berkas ${path} tidak bisa dibaca.`, 'Periksa namanya, lalu ulangi.', error)
    throw error
  }
}

function tellBlock(title: string, block: Block): string {
  const names = Object.keys(PROPORTIONS) as (keyof typeof PROPORTIONS)[]
  const lines = names.map((name) => `  ${name.padEnd(10)}${tellEstimate(block[name])}`)
  return ['', `${title}: ${block.baris} baris, ${block.kosong} kosong`, ...lines].join('\n')
}

function tellEstimate({ n, db, nilai, bawah, atas, mutu }: Estimate): string {
  if (mutu === 'tidak_andal') return `sampel terlalu kecil, tidak ada angka (n ${n}, derajat bebas ${db})`
  const [value, low, high] = [nilai, bawah, atas].map((one) =>
    (100 * (one ?? 0)).toFixed(1).replace('.', ','),
  )
  return `${value}% (95%: ${low} sampai ${high}; n ${n}) ${mutu.replace('_', '-')}`
}
