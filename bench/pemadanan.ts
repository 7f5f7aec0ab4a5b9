import { spawn } from 'node:child_process'
import { existsSync, globSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { type LinkResult, padankan } from '../src/records/linkage/link.ts'
import { readSetPadan } from '../src/records/linkage/data-set.ts'
import type { UkuranPadan } from '../src/records/linkage/measure.ts'
import { writeSyntheticSet, writeSyntheticLinks } from './penduduk-padan.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

type Ukuran = UkuranPadan & Record<'records' | 'pairs_per_cpu_s' | 'seconds' | 'peak_mb', number>

/** The minimum quality for each public set. Their descriptions are in bench/sets. */
const SETS: readonly { set: string; key: keyof Ukuran; floor: number }[] = [
  { set: 'febrl4', key: 'f1', floor: 0.9998 },
  { set: 'febrl3', key: 'cluster_f1', floor: 0.999 },
  { set: 'historical', key: 'f1', floor: 0.82 },
  { set: 'fake1000', key: 'best_f1', floor: 0.911 },
  { set: 'fake20000', key: 'best_f1', floor: 0.862 },
]
const SYN_ID = join(import.meta.dirname, '../data/pemadanan/syn-id.set.json')
const LEAST_PRECISION = 0.9995
/** Numbers of records, with the maximum seconds and megabytes on two idle cores. */
const MANY = [
  { records: 300_000 },
  { records: 1_000_000, seconds: 60, mb: 3_000 },
  { records: 3_000_000 },
] as const satisfies readonly { records: number; seconds?: number; mb?: number }[]
const MAX_EXPONENT = 1.15
const LINK = { records: 1_000_000, seconds: 120 }
const GROUPED = 100_000
const MAX_BEHIND = 0.02
const GROUP_NAMES: Readonly<Record<string, string>> = {
  semua: 'all',
  'tanpa NIK': 'without a NIK',
  'satu kata': 'single names',
  patronim: 'patronyms',
  'ejaan lama': 'old spelling',
  perempuan: 'women',
  'lanjut usia': '60 and older',
}

/**
 * Quality of linkage on generated people, also by group; then time and memory for increasing numbers of records. With
 * a folder of sets, only the quality on those.
 */
export async function bench(_jumlah?: number, sets?: string): Promise<BenchRow[]> {
  if (sets !== undefined) return measureSets(sets)
  const synId = await measure(SYN_ID)
  const folder = mkdtempSync(join(tmpdir(), 'setara-padan-'))
  try {
    return [
      {
        nama: 'Linkage, syn-id',
        hasil: print(synId),
        allowance: printTarget(`precision ≥ ${LEAST_PRECISION}`, synId.precision >= LEAST_PRECISION),
      },
      ...(await measureGroups(folder)),
      ...(await measureMany(folder)),
      await measureLink(folder),
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** One row for each set of the folder; and one for the public sets together, if all of them are there. */
async function measureSets(folder: string): Promise<BenchRow[]> {
  const measured = new Map<string, Ukuran>()
  for (const file of globSync('*.set.json', { cwd: folder }).toSorted()) {
    const path = join(folder, file)
    const missing = readSetPadan(path).berkas.find((berkas) => !existsSync(berkas))
    if (missing) console.log(`${file}: skipped, because ${missing} is missing`)
    else measured.set(basename(file, '.set.json'), await measure(path))
  }
  const rows: BenchRow[] = [...measured].map(([set, ukuran]) => ({
    nama: `Linkage, set ${set}`,
    hasil: print(ukuran),
  }))
  if (!SETS.every(({ set }) => measured.has(set))) return rows
  const valueOf = (set: string, key: keyof Ukuran): number => measured.get(set)?.[key] ?? Number.NaN
  const isMet = SETS.every(({ set, key, floor }) => valueOf(set, key) >= floor)
  const figures = SETS.map(
    ({ set }) => `${set} ${valueOf(set, 'f1').toFixed(4)} (${valueOf(set, 'best_f1').toFixed(4)})`,
  )
  return [
    ...rows,
    {
      nama: 'Linkage, public sets',
      hasil: `F1 (best F1): ${figures.join(', ')}`,
      allowance: printTarget('a minimum for each set', isMet),
    },
  ]
}

/** Runs in its own process, to measure its memory alone. */
async function measure(set: string): Promise<Ukuran> {
  const cli = join(import.meta.dirname, '../src/main/cli.ts')
  const args = [...process.execArgv, cli, 'pemadanan', 'ukur', '--set', set, '--json']
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  const lines = (await text(child.stdout)).trim().split('\n')
  return JSON.parse(lines.at(-1) ?? '') as Ukuran
}

function print(ukuran: Ukuran): string {
  const share = (key: keyof Ukuran) => ukuran[key].toFixed(4)
  return [
    `precision ${share('precision')}, recall ${share('recall')}, F1 ${share('f1')} at ${ukuran.threshold.toFixed(2)} bits`,
    `${printCount(ukuran.pairs_compared)} pairs, blocking recall ${share('blocking_recall')}`,
    `best F1 ${share('best_f1')}, cluster F1 ${share('cluster_f1')}`,
    `${ukuran.seconds.toFixed(1)} s, ${printCount(ukuran.peak_mb)} MB`,
  ].join('; ')
}

/**
 * Time and memory for increasing numbers of records, and whether the number of pairs grows about as fast as the
 * records.
 */
async function measureMany(folder: string): Promise<BenchRow[]> {
  const rows: BenchRow[] = []
  const measured: Ukuran[] = []
  for (const { records, ...limit } of MANY) {
    const ukuran = await measure(writeSyntheticSet(folder, records, 8).set)
    measured.push(ukuran)
    rows.push({
      nama: `Linkage, ${printCount(records)} records`,
      hasil: `${print(ukuran)}; ${printCount(ukuran.pairs_per_cpu_s)} pairs per CPU second`,
      ...('seconds' in limit && {
        allowance: printTarget(
          `≤ ${limit.seconds} s, ≤ ${printCount(limit.mb)} MB`,
          ukuran.seconds <= limit.seconds && ukuran.peak_mb <= limit.mb,
        ),
      }),
    })
  }
  const exponent = exponentOf(measured.at(0), measured.at(-1))
  return [
    ...rows,
    {
      nama: 'Linkage, growth of the pairs with the records',
      hasil: `exponent ${exponent.toFixed(2)}`,
      allowance: printTarget(`≤ ${MAX_EXPONENT}`, exponent <= MAX_EXPONENT),
    },
  ]
}

/** The exponent x, when the number of pairs grows like the number of records to the power of x. */
function exponentOf(few: Ukuran | undefined, many: Ukuran | undefined): number {
  if (!few || !many) return Number.NaN
  return Math.log(many.pairs_compared / few.pairs_compared) / Math.log(many.records / few.records)
}

async function measureLink(folder: string): Promise<BenchRow> {
  const ukuran = await measure(writeSyntheticLinks(folder, LINK.records, 8))
  return {
    nama: `Linkage, two files of ${printCount(LINK.records)} records`,
    hasil: `${print(ukuran)}; ${printCount(ukuran.pairs_per_cpu_s)} pairs per CPU second`,
    allowance: printTarget(`≤ ${LINK.seconds} s`, ukuran.seconds <= LINK.seconds),
  }
}

/** Recall at the chosen threshold, by group; no group may be far below the total. */
async function measureGroups(folder: string): Promise<BenchRow[]> {
  const { set, kelompok } = writeSyntheticSet(folder, GROUPED, 21)
  const recall = recallByGroup(await padankan(readSetPadan(set), { withTruth: true }), kelompok)
  const whole = recall.get('semua')?.recall ?? 0
  const isMet = [...recall.values()].every((one) => one.recall >= whole - MAX_BEHIND)
  const figures = ['semua', 'tanpa NIK', 'satu kata'].map(
    (nama) => `${GROUP_NAMES[nama]} ${recall.get(nama)?.recall.toFixed(4)}`,
  )
  return [
    ...[...recall].map(([nama, one]) => ({
      nama: `Linkage, group ${GROUP_NAMES[nama] ?? nama}`,
      hasil: `recall ${one.recall.toFixed(4)} (${printCount(one.pairs)} pairs)`,
    })),
    {
      nama: `Linkage by group, ${printCount(GROUPED)} records`,
      hasil: `recall: ${figures.join(', ')}`,
      allowance: printTarget(`no group more than ${MAX_BEHIND} below all`, isMet),
    },
  ]
}

/** Share of the true pairs that were found, by group; a pair belongs to the groups of both records. */
export function recallByGroup(
  { a, b, score, kebenaran, model }: LinkResult,
  kelompok: readonly (readonly string[])[],
): Map<string, { recall: number; pairs: number }> {
  const pairs = new Map<string, number>()
  const found = new Map<string, number>()
  const count = (table: Map<string, number>, x: number, y: number) => {
    for (const nama of new Set([...(kelompok[x] ?? []), ...(kelompok[y] ?? [])]))
      table.set(nama, (table.get(nama) ?? 0) + 1)
  }
  for (const records of Map.groupBy(kelompok.keys(), (record) => kebenaran?.[record]).values()) {
    for (const [i, x] of records.entries()) for (const y of records.slice(i + 1)) count(pairs, x, y)
  }
  for (const [i, bits] of score.entries()) {
    const [x, y] = [a[i] ?? 0, b[i] ?? 0]
    if (bits >= model.ambang && kebenaran?.[x] === kebenaran?.[y]) count(found, x, y)
  }
  return new Map(
    [...pairs].map(([nama, all]) => [nama, { pairs: all, recall: (found.get(nama) ?? 0) / all }]),
  )
}
