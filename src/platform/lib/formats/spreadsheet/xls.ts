import { startThread } from '../../installation/start-child.ts'
import { LIMITS, LimitProblem } from '../../limits.ts'
import type { FileRecord } from '../csv/csv-file.ts'
import { FormatFault } from '../table/table-fault.ts'
import { putCell, SheetCollector, strikeCell, type TableSheet } from '../table/table-sheet.ts'
import type { XlsAnswer } from './xls-child.ts'

const HEAP_MB = 512

/**
 * Reads Excel's binary format from before 2007. SheetJS reads a file whole and has no limits, so it runs in a thread of its own, with a
 * limit on memory and time. Throws FormatFault and LimitProblem.
 */
export async function readXlsSheets(bytes: Buffer): Promise<TableSheet[]> {
  if (hasStream(bytes, 'EncryptedPackage')) throw new FormatFault('bersandi', 'Excel')
  if (hasStream(bytes, 'WordDocument') && !hasStream(bytes, 'Workbook'))
    throw new FormatFault('bukan_tabel', 'dokumen Word')
  // SheetJS would read any other format that is packed inside, with rows and columns beyond those of an .xls
  if (!hasStream(bytes, 'Workbook') && !hasStream(bytes, 'Book')) throw new FormatFault('xls_lama', '.xls')
  const answer = await askChild(bytes)
  if (typeof answer === 'string') throw new FormatFault(answer, '.xls')
  const collector = new SheetCollector()
  for (const { nama, isHidden, rows, merges, hiddenColumns, struck } of answer) {
    for (const { baris, isHidden: isRowHidden, cells } of rows) {
      const record: FileRecord = isRowHidden ? { baris, cells: [], isHidden: true } : { baris, cells: [] }
      for (const [column, text, isNumber] of cells) putCell(record, column, text, isNumber)
      if (struck.size > 0)
        for (const [column] of cells) if (struck.has(`${baris - 1},${column}`)) strikeCell(record, column)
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

async function askChild(bytes: Buffer): Promise<XlsAnswer> {
  const worker = startThread(new URL('./xls-child.ts', import.meta.url), {
    workerData: bytes,
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MB },
    // SheetJS prints what it does not understand
    stdout: true,
    stderr: true,
  })
  let timer: NodeJS.Timeout | undefined
  try {
    return await new Promise<XlsAnswer>((resolve, reject) => {
      timer = setTimeout(() => reject(new LimitProblem('xlsSeconds')), LIMITS.xlsSeconds * 1_000)
      worker.once('message', resolve)
      worker.on('error', (error: NodeJS.ErrnoException) =>
        error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? resolve('xls_lama') : reject(error),
      )
    })
  } finally {
    clearTimeout(timer)
    await worker.terminate()
  }
}
