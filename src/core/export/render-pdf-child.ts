import { json } from 'node:stream/consumers'
import { type PdfInputs, renderPdf } from '../../platform/lib/formats/render-pdf.ts'

/** The process of `renderLongPdf` and `renderPdfApart`: reads a template and its inputs, and prints the PDF. */
const [template, inputs, at] = (await json(process.stdin)) as [string, PdfInputs, string?]
process.stdout.write(renderPdf(template, inputs, at ? new Date(at) : undefined))
