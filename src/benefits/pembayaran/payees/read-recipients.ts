import type { Mark } from '../list/mark.ts'
import type { ListAsk, ListedLine, Overrides, Recipient, Split, Written } from './recipients.ts'
import type { RunAct } from '../../../platform/audit/act.ts'
import { walkVillages } from './walk-villages.ts'
import { type Wanted, isShown } from './find-listed.ts'
import { priceLines } from './price-lines.ts'
import { nameLines } from './name-lines.ts'

interface Reading {
  mark: Mark
  split: Split
  /** Ended rows that the session can't read. They take their places among the others. */
  removals: readonly Recipient[]
  /** Gets each batch once its rows can be made, and before they leave. */
  order: (lines: readonly ListedLine[]) => Promise<Overrides>
}

/**
 * The list in batches, village by village; memory use does not grow with it. Within a village the rows stand in the order of their
 * references, so that a list without them still says whose it was. Protected people have a list of their own.
 */
export async function* readRecipients(
  run: RunAct,
  ask: ListAsk,
  written: readonly Written[],
  reading: Reading,
): AsyncGenerator<Recipient[]> {
  let { removals } = reading
  for await (const { wanted, villages } of walkVillages(run, ask, written, reading.split)) {
    const rows = await readVillages(run, wanted, villages, reading)
    const { due = [], later = [] } = Object.groupBy(removals, ({ kode_desa }) =>
      kode_desa <= (villages.at(-1) ?? '') ? 'due' : 'later',
    )
    removals = later
    yield sortRows([...rows, ...due])
  }
  if (removals.length > 0) yield sortRows(removals)
}

function sortRows(rows: readonly Recipient[]): Recipient[] {
  return rows.toSorted((a, b) => order(a.kode_desa, b.kode_desa) || order(a.acuan, b.acuan))
}

const order = (a: string, b: string) => (a < b ? -1 : Number(a > b))

/** A list of changes also orders its unchanged lines: its receiver goes on paying them. */
async function readVillages(
  run: RunAct,
  wanted: Wanted,
  villages: readonly string[],
  { mark, order: handOver }: Reading,
): Promise<Recipient[]> {
  const { ask } = wanted
  const { lines, rows } = await run(async (act) => {
    const priced = await priceLines(act, wanted, villages)
    const shown = priced.filter((line) => isShown(ask, line))
    return { lines: priced, rows: await nameLines(act, wanted, shown, mark) }
  })
  const overrides = await handOver(
    lines.filter((line) => !line.isEnded && (rows.has(line) || !isShown(ask, line))),
  )
  const news = lines.filter((line) => !rows.has(line) && overrides.get(line)?.isNews)
  for (const [line, row] of news.length > 0 ? await run((act) => nameLines(act, wanted, news, mark)) : [])
    rows.set(line, { ...row, perubahan: 'berubah' })
  return [...rows].map(([line, row]) => Object.assign(row, overrides.get(line)))
}
