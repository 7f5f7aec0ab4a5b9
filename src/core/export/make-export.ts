import { buffer } from 'node:stream/consumers'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { Export, ExportFile, Run } from './define-export.ts'
import type { Named } from './record-named.ts'
import { describeExport, recordPeople, takeExport, type Written, writeExport } from './take-export.ts'
import { type Content, type Row, writeFile } from './write-file.ts'

/** One officer's request for a file. */
interface Asked {
  peristiwa_id: string
  alamat: string
  open(act: Act): Promise<ExportFile>
  run: Run
  /** The officer's browser no longer waits for the answer. */
  isAbandoned(): boolean
}

type TableFile = Extract<ExportFile, Content>

interface Made {
  body: Buffer
  named: Named[]
  /** Of the file that it was made from. */
  key: string
}

const MOST_PRINTS = 3

/**
 * Opens a file, makes it and records it. What `open` and `takeExport` write is committed only once the file exists. The
 * exception is a sheet that is read while it is sent: its first names leave before its last are known.
 *
 * A PDF may take minutes, in which no transaction may wait. So the first one is rolled back, the PDF is set, and a second one
 * records it, provided that `open` still gives the same lines. Throws the problems of both, and gangguan.
 */
export async function makeExport(declared: Export, asked: Asked): Promise<Written> {
  let printed: Made | undefined
  for (let prints = 0; ; prints += 1) {
    try {
      const { file, body } = await asked.run((act) => takeMade(act, declared, asked, printed))
      return body ? { ...describeExport(file), body } : await writeExport(declared, file, asked.run)
    } catch (error) {
      if (!(error instanceof Unprinted)) throw error
      if (prints === MOST_PRINTS) throw new Problem('gangguan')
      printed = await makeWhole(error.file, asked.run)
    }
  }
}

async function takeMade(
  act: Act,
  declared: Export,
  asked: Asked,
  printed: Made | undefined,
): Promise<{ file: ExportFile; body?: Buffer }> {
  const file = await asked.open(act)
  await takeExport(act, declared, file, asked)
  if (!('tables' in file)) return { file }
  const isPdf = file.bentuk === 'pdf'
  if (!isPdf && file.tables.some(({ rows }) => typeof rows === 'function')) return { file }
  const made = isPdf ? printed : await makeWhole(file, (step) => step(act))
  if (made === undefined || (isPdf && made.key !== keyOf(file))) throw new Unprinted(file)
  await recordPeople(act, declared, file, made.named)
  if (asked.isAbandoned()) throw new Problem('gangguan')
  return { file, body: made.body }
}

async function makeWhole(file: TableFile, run: Run): Promise<Made> {
  const batches: Named[][] = []
  const pieces = await writeFile(file.bentuk ?? 'csv', file, run, async (rows) => {
    batches.push(rows.flatMap(({ people }) => people))
  })
  const body = Buffer.isBuffer(pieces) ? pieces : await buffer(pieces)
  return { body, named: batches.flat(), key: keyOf(file) }
}

/** The lines about people that `open` has decided on. Others may hold the time of day. */
function keyOf({ name, tables }: TableFile): string {
  const lines = tables.map(({ rows }) => (typeof rows === 'function' ? [] : rows.filter(isNaming)))
  return JSON.stringify([name, lines])
}

function isNaming({ people }: Row): boolean {
  return people.length > 0
}

/** Rolls back the transaction that opened a PDF which is not set yet. */
class Unprinted extends Error {
  readonly file: TableFile

  constructor(file: TableFile) {
    super('the PDF is not set yet')
    this.file = file
  }
}
