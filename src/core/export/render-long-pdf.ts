import { buffer } from 'node:stream/consumers'
import { markTemplate } from '../../platform/lib/formats/demo-mark.ts'
import type { PdfInputs } from '../../platform/lib/formats/render-pdf.ts'
import { runProcess, startProcess } from '../../platform/lib/installation/start-child.ts'

const CHILD = new URL('./render-pdf-child.ts', import.meta.url)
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

/** As `renderPdf`, in a process of its own, for which this one waits. */
export function renderPdfApart(template: string, inputs: PdfInputs, at?: Date): Buffer {
  return runProcess(CHILD, JSON.stringify([markTemplate(template), inputs, at]), LONGEST_MS)
}

async function runChild(input: string): Promise<Buffer> {
  const { child, ended } = startProcess(CHILD, [], { silent: true, timeout: LONGEST_MS })
  // a child that ends early is noticed by its exit code
  child.stdin?.on('error', () => {}).end(input)
  const [pdf, failure] = await Promise.all([child.stdout && buffer(child.stdout), ended])
  if (failure || !pdf) throw failure
  return pdf
}
