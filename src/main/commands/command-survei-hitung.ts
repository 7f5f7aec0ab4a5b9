import { sum } from '../../platform/lib/sum.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { golonganOf, PAIRS, QUESTIONS } from '../../measures/survei/ciri.ts'
import {
  type Block,
  type Design,
  designOf,
  type Estimate,
  estimate,
  estimateBlock,
  exclusionIn,
  OF_NON_POOR,
  type PROPORTIONS,
} from '../../measures/survei/estimate.ts'
import { type FileRow, readSample, SampleFault } from '../../measures/survei/read-sample.ts'
import type { CommandInput } from './command.ts'

type Name = keyof typeof PROPORTIONS | 'inklusi_tidak_miskin'
type Full = Block & Partial<ReturnType<typeof estimateMore>>

/** Each line says its base, because two of them are called inclusion error. */
const MEANINGS: Readonly<Record<Name, string>> = {
  eksklusi: 'dari keluarga miskin, yang tidak menerima',
  inklusi: 'dari penerima, yang tidak miskin',
  inklusi_tidak_miskin: 'dari keluarga tidak miskin, yang menerima',
  miskin: 'dari semua keluarga',
  penerima: 'dari semua keluarga',
}
const NAME_WIDTH = 22

/** Estimates from a sample's file (docs/reference/survey.md). Opens no database. */
export async function run({ options, switches, arguments: [path = ''] }: CommandInput): Promise<void> {
  const menurut = options['menurut'] ?? null
  const { rows, notes } = await readRows(path, menurut)
  for (const note of notes) console.error(note)
  const design = designOf(rows)
  const sizes = [...design.values()].map(({ psu }) => psu.size)
  const groups = Map.groupBy(menurut === null ? [] : rows, (row) => row.kelompok)
  const isJson = switches.has('json')
  // programs that read the JSON get more keys only when they ask
  const blockOf = (own: readonly FileRow[]) => ({
    ...estimateBlock(design, own),
    ...((!isJson || switches.has('lengkap')) && estimateMore(design, own, rows)),
  })
  const result = {
    strata: design.size,
    psu: sum(sizes),
    strata_tunggal: sizes.filter((size) => size === 1).length,
    menurut,
    semua: blockOf(rows),
    kelompok: [...groups.keys()].sort().map((nama) => ({ nama, ...blockOf(groups.get(nama) ?? []) })),
  }
  if (isJson) return console.log(JSON.stringify(result))
  console.log(`${result.strata} strata, ${result.psu} PSU. Angka ini untuk analis, bukan untuk diterbitkan.`)
  console.log(tellBlock('Semua', result.semua))
  for (const block of result.kelompok)
    console.log(tellBlock(`${menurut} ${JSON.stringify(block.nama)}`, block))
}

async function readRows(path: string, menurut: string | null): ReturnType<typeof readSample> {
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

/** A group is null when no row of the whole file answers its question. */
function estimateMore(design: Design, own: readonly FileRow[], all: readonly FileRow[]) {
  const groups = QUESTIONS.flatMap((question) => {
    const isAsked = all.some(({ ciri }) => golonganOf(question, ciri) !== null)
    return PAIRS[question].map(
      (one) => [one, isAsked ? estimate(design, own, exclusionIn(question, one)) : null] as const,
    )
  })
  return {
    inklusi_tidak_miskin: estimate(design, own, OF_NON_POOR),
    eksklusi_golongan: Object.fromEntries(groups),
  }
}

function tellBlock(title: string, block: Full): string {
  const lines = (Object.keys(MEANINGS) as Name[]).flatMap((name) => {
    const found = block[name]
    return found ? [`  ${name.padEnd(NAME_WIDTH)}${tellEstimate(found)}: ${MEANINGS[name]}`] : []
  })
  const groups = Object.entries(block.eksklusi_golongan ?? {}).map(
    ([name, found]) =>
      `    ${name.padEnd(NAME_WIDTH - 2)}${found ? tellEstimate(found) : 'tidak ditanyakan'}`,
  )
  const head = `${title}: ${block.baris} baris, ${block.kosong} kosong`
  return ['', head, ...lines, '  eksklusi menurut kelompok:', ...groups].join('\n')
}

function tellEstimate({ n, db, nilai, bawah, atas, mutu }: Estimate): string {
  if (mutu === 'tidak_andal') return `sampel terlalu kecil, tidak ada angka (n ${n}, derajat bebas ${db})`
  const [value, low, high] = [nilai, bawah, atas].map((one) =>
    (100 * (one ?? 0)).toFixed(1).replace('.', ','),
  )
  return `${value}% (95%: ${low} sampai ${high}; n ${n}) ${mutu.replace('_', '-')}`
}
