/** Reads the table file at the given path to its end, and prints its refusal and the processor time that it took. */
import { explainFault } from '../../../src/platform/lib/formats/table/table-fault.ts'
import { openTableFile } from '../../../src/platform/lib/formats/table/table-file.ts'

const before = process.cpuUsage()
let rows = 0
let refusal = null
try {
  for (const sheet of (await openTableFile(process.argv[2] ?? '', () => 0)).sheets)
    for await (const batch of sheet.read()) rows += batch.length
} catch (error) {
  refusal = explainFault(error)
  if (!refusal) throw error
}
process.stdout.write(JSON.stringify({ ...refusal, rows, cpu_ms: process.cpuUsage(before).user / 1_000 }))
