import { json } from 'node:stream/consumers'
import { renderPdf } from '../../platform/lib/formats/render-pdf.ts'

/** The process of `renderLongPdf`: reads a template and its inputs, and prints the PDF. */
const [template, inputs] = (await json(process.stdin)) as Parameters<typeof renderPdf>
process.stdout.write(renderPdf(template, inputs))
