import { fork } from 'node:child_process'
import { LIMITS, LimitProblem } from '../limits.ts'
import type { FileRecord } from './csv-file.ts'
import { FormatFault } from './table-fault.ts'
import { putCell, SheetCollector, type TableSheet } from './table-sheet.ts'
import type { XlsAnswer } from './xls-child.ts'

const HEAP_MB = 512

/**
 * Reads Excel's formats from before 2007. SheetJS reads a file whole and has no limits, so it runs in a process of its own, with a
 * limit on memory and time. Throws FormatFault and LimitProblem.
 */
export async function readXlsSheets(bytes: Buffer): Promise<TableSheet[]> {
  if (hasStream(bytes, 'EncryptedPackage')) throw new FormatFault('bersandi', 'Excel')
  if (hasStream(bytes, 'WordDocument') && !hasStream(bytes, 'Workbook'))
    throw new FormatFault('bukan_tabel', 'dokumen Word')
  const answer = await askChild(bytes)
  if (typeof answer === 'string') throw new FormatFault(answer, '.xls')
  const collector = new SheetCollector()
  for (const { nama, isHidden, rows, merges, hiddenColumns } of answer) {
    for (const { baris, isHidden: isRowHidden, cells } of rows) {
      const record: FileRecord = isRowHidden ? { baris, cells: [], isHidden: true } : { baris, cells: [] }
      for (const [column, text, isNumber] of cells) putCell(record, column, text, isNumber)
      collector.add(record)
    }
    for (const merge of merges) collector.merge(merge)
    for (const column of hiddenColumns) collector.hideColumns(column, 1)
    collector.endSheet(nama, isHidden)
  }
  return collector.sheets
}

function hasStream(bytes: Buffer, name: string): boolean {
  return bytes.includes(`${name}\0`, 0, 'utf16le')
}

function askChild(bytes: Buffer): Promise<XlsAnswer> {
  const child = fork(new URL('./xls-child.ts', import.meta.url), {
    execArgv: [`--max-old-space-size=${HEAP_MB}`],
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    timeout: LIMITS.xlsSeconds * 1_000,
    killSignal: 'SIGKILL',
  })
  return new Promise<XlsAnswer>((resolve, reject) => {
    child.once('message', (answer) => resolve(answer as XlsAnswer))
    child.on('error', reject)
    // without an answer, it ran out of time or of memory
    child.once('close', () => (child.killed ? reject(new LimitProblem('xlsSeconds')) : resolve('xls_lama')))
    child.send(bytes, () => {})
  }).finally(() => child.kill('SIGKILL'))
}
