import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { markTemplate } from '../../platform/lib/formats/demo-mark.ts'
import type { PdfInputs } from '../../platform/lib/formats/render-pdf.ts'

const CHILD = join(import.meta.dirname, 'render-pdf-child.ts')
const LONGEST_MS = 120_000

let last: Promise<unknown> = Promise.resolve()

/**
 * As `renderPdf`, in a process of its own, one document at a time. A table of a hundred pages takes seconds, in which the server
 * must answer others, and some hundred megabytes, which the compiler would keep.
 */
export function renderLongPdf(template: string, inputs: PdfInputs): Promise<Buffer> {
  const input = JSON.stringify([markTemplate(template), inputs])
  const pdf = last.then(() => runChild(input))
  // its caller gets the failure
  last = pdf.catch(() => {})
  return pdf
}

async function runChild(input: string): Promise<Buffer> {
  // the compiler's messages may quote a name, so they reach no log
  const child = spawn(process.execPath, [CHILD], { stdio: ['pipe', 'pipe', 'ignore'], timeout: LONGEST_MS })
  // a child that ends early is noticed by its exit code
  child.stdin.on('error', () => {}).end(input)
  const [pdf, [code]] = await Promise.all([buffer(child.stdout), once(child, 'close')])
  if (code !== 0) throw new Error('the PDF could not be set')
  return pdf
}
