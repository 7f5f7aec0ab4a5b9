import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runAct } from '../src/platform/audit/act.ts'
import { sumBy } from '../src/platform/lib/sum.ts'
import type { ColumnKey } from '../src/measures/bnba/columns.ts'
import { readFilter } from '../src/measures/bnba/filter.ts'
import { listBnba } from '../src/measures/bnba/rows.ts'
import { countBnba, listLevels } from '../src/measures/bnba/totals.ts'
import { createTestDatabase } from '../test/support/database.ts'
import { measureFile } from './bnba-file.ts'
import { QUESTIONS, type Question } from './bnba-questions.ts'
import { type Loaded, loadRegister, writeFiles } from './bnba-register.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const FEW = 10_000
const PAGE = 50
const RUNS = 3
const COLUMNS: readonly ColumnKey[] = ['nama', 'nik', 'umur', 'alamat', 'desa', 'desil', 'bantuan']
const MOST_TIMES_PLAIN = 3
const SHARE_OF_DECISION = 5
/** Two registers can't be told apart within the spread of runs. */
const SAME = 1.25

/**
 * Totals and the first page of lists, as the head of a regency of `jumlah` imported people asks them. Beside it stands a register
 * with only some of its villages, in which one village's list must cost the same.
 */
export async function bench(jumlah = 1_000_000): Promise<BenchRow[]> {
  const dir = await mkdtemp(join(tmpdir(), 'setara-bench-'))
  const [large, small] = [await createTestDatabase(), await createTestDatabase()]
  try {
    const village = await writeFiles(dir, jumlah, Math.min(FEW, jumlah / 3))
    const few = await loadRegister(small, dir, 'few')
    const all = await loadRegister(large, dir, 'all')
    const rows: BenchRow[] = []
    for (const question of QUESTIONS) rows.push(await measure(all, question))
    rows.push(await compareVillage(all, few, village))
    rows.push(...(await measureFile(dir, all, few)))
    return rows.map((row) => ({ ...row, nama: `Lists, ${printCount(jumlah)} people: ${row.nama}` }))
  } finally {
    await large.close()
    await small.close()
    await rm(dir, { recursive: true })
  }
}

interface Timed {
  ms: number
  total: number
}

async function measure(loaded: Loaded, question: Question): Promise<BenchRow> {
  const { nama, plain } = question
  const own = await bestOf(RUNS, () => askProgram(loaded, question))
  const hasil = `${printCount(own.ms)} ms for ${printCount(own.total)}`
  if (!plain) {
    const ratio = own.ms / (loaded.decided * 1_000)
    const allowance = printTarget(`ratio ≤ ${1 / SHARE_OF_DECISION}`, ratio <= 1 / SHARE_OF_DECISION)
    return { nama, hasil, lantai: `monthly decision: ${loaded.decided.toFixed(1)} s`, ratio, allowance }
  }
  const floor = await bestOf(RUNS, () => askOwner(loaded, plain))
  if (floor.total !== own.total) throw new Error(`${nama}: ${own.total} here, ${floor.total} in plain SQL`)
  const ratio = own.ms / floor.ms
  const allowance = printTarget(`ratio ≤ ${MOST_TIMES_PLAIN}`, ratio <= MOST_TIMES_PLAIN)
  return { nama, hasil, lantai: `plain SQL: ${printCount(floor.ms)} ms`, ratio, allowance }
}

async function compareVillage(all: Loaded, few: Loaded, wilayah: string): Promise<BenchRow> {
  const question: Question = {
    nama: "one village's families",
    query: { unit: 'keluarga', wilayah },
    and: 'menerima',
  }
  const small = await bestOf(3 * RUNS, () => askProgram(few, question))
  const large = await bestOf(3 * RUNS, () => askProgram(all, question))
  const ratio = large.ms / small.ms
  return {
    nama: question.nama,
    hasil: `${printCount(large.ms)} ms for ${printCount(large.total)}`,
    lantai: `among ${printCount(few.imported.people)} people: ${printCount(small.ms)} ms for ${printCount(small.total)}`,
    ratio,
    allowance: printTarget(`ratio ≤ ${SAME}`, ratio <= SAME),
  }
}

async function bestOf(runs: number, ask: () => Promise<number>): Promise<Timed> {
  const best = { ms: Infinity, total: 0 }
  for (let run = 0; run < runs; run += 1) {
    const start = performance.now()
    best.total = await ask()
    best.ms = Math.min(best.ms, performance.now() - start)
  }
  return best
}

function askProgram({ setara, head }: Loaded, { query, and }: Question): Promise<number> {
  const filter = readFilter(query, head)
  return runAct(setara, head, async (act) => {
    const { total } = await countBnba(act, filter, { by: listLevels(filter)[0], and })
    await listBnba(act, filter, { columns: COLUMNS, limit: PAGE })
    return total
  })
}

/** Its page has only what is stored in plaintext beside the name. */
async function askOwner(
  { testDb: { owner } }: Loaded,
  { rows, and }: NonNullable<Question['plain']>,
): Promise<number> {
  // at a million people the planner expects few families, and would compare each with every line
  await owner.query(`set work_mem = '64MB'; set enable_nestloop = off`)
  const counted = await owner.query<{ n: number }>(
    `select left(i.kode_desa, 6), ${and}, count(*)::int as n ${rows} group by 1, 2`,
  )
  await owner.query(`select i.individu_id, i.nama_lengkap, i.tanggal_lahir, i.kode_desa ${rows}
    order by i.kode_desa, i.nama_norm collate "C" limit ${PAGE}`)
  return sumBy(counted.rows, ({ n }) => n)
}
