import { readFileSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { readModel, writeModel } from '../../../records/linkage/model.ts'
import { padankan } from '../../../records/linkage/link.ts'
import { readSetPadan, SetFault } from '../../../records/linkage/data-set.ts'
import { measurePadan, type UkuranPadan } from '../../../records/linkage/measure.ts'
import type { CommandInput } from '../command.ts'

/** Matches a described set without using its true answers, then measures the result with them. */
export async function run({ options, switches }: CommandInput): Promise<void> {
  const isJson = switches.has('json')
  const set = readSet(options['set'] ?? '')
  const memakai = options['memakai']
  const began = performance.now()
  const hasil = await padankan(set, {
    withTruth: set.kebenaran !== null,
    ...(memakai === undefined ? {} : { model: readModel(readFileSync(resolve(memakai), 'utf8')) }),
    ...(isJson ? {} : { tell: (text: string) => console.log(text) }),
  })
  const seconds = (performance.now() - began) / 1000
  if (options['model'] !== undefined) writeFileSync(resolve(options['model']), writeModel(hasil.model))
  const peak_mb = process.resourceUsage().maxRSS / 1024
  const pairs_per_cpu_s = hasil.jumlah / hasil.detik_banding
  const records = hasil.data.n
  const measured = { ...measurePadan(hasil), records, pairs_per_cpu_s, seconds, peak_mb }
  console.log(isJson ? JSON.stringify(measured) : print(measured))
}

function readSet(path: string) {
  try {
    return readSetPadan(resolve(path))
  } catch (error) {
    if (error instanceof SetFault || (error instanceof Error && 'code' in error))
      throw new LaunchProblem(
        'Set itu tidak bisa dibaca.',
        'Periksa nama berkas dan isinya: data/README.md.',
        error,
      )
    throw error
  }
}

type Measured = UkuranPadan & Record<'records' | 'pairs_per_cpu_s' | 'seconds' | 'peak_mb', number>

const LABELS: Readonly<Record<keyof Measured, string>> = {
  records: 'baris',
  pairs_compared: 'pasangan dibandingkan',
  blocking_recall: 'bagian pasangan benar yang dibandingkan',
  threshold: 'ambang (bit)',
  precision: 'presisi',
  recall: 'cakupan (recall)',
  f1: 'F1',
  best_f1: 'F1 terbaik',
  cluster_f1: 'F1 gugus',
  pairs_per_cpu_s: 'pasangan per detik prosesor',
  seconds: 'detik',
  peak_mb: 'memori puncak (MB)',
}

function print(measured: Measured): string {
  return Object.entries(LABELS)
    .map(([key, label]) => {
      const value = measured[key as keyof Measured]
      const text =
        Number.isInteger(value) || value > 100 ? formatAngka('id', Math.round(value)) : value.toFixed(4)
      return `${label.padEnd(42)}${text.padStart(12)}`
    })
    .join('\n')
}
