import { AsyncLocalStorage } from 'node:async_hooks'
import { Readable } from 'node:stream'
import type { ZipEntry } from './spreadsheet/zip-write.ts'

// A file of a demo or a practice register names real regencies, and travels without the site's banner. So it says what it is. The
// writers of PDF, XLSX and Parquet mark a file as they make it, before anybody signs or hashes it.

/** The name of the column, member or property that holds the note. */
export const DEMO_KEY = 'contoh'
/** In two languages, whatever the file's own is. It needs no escaping in any format. */
export const DEMO_NOTE = 'CONTOH: data buatan dan bukan keadaan sebenarnya. DEMO: generated data.'

const demo = new AsyncLocalStorage<true>()

/** Files that are made inside `make` are marked. */
export function inDemo<T>(make: () => T): T {
  return demo.run(true, make)
}

export function isDemoFile(): boolean {
  return demo.getStore() === true
}

export function markName(name: string): string {
  return isDemoFile() && !name.startsWith(`${DEMO_KEY}-`) ? `${DEMO_KEY}-${name}` : name
}

/** A Typst template whose every page has the note at its upper edge. */
export function markTemplate(template: string): string {
  if (!isDemoFile()) return template
  const note = `text(size: 8pt, weight: "bold", fill: rgb("#b10e1e"), "${DEMO_NOTE}")`
  return `#set page(foreground: pdf.artifact(place(top + center, dy: 4mm, ${note})))\n${template}`
}

/** The files of an archive, and one more with the note. */
export function markEntries(entries: readonly ZipEntry[]): readonly ZipEntry[] {
  return isDemoFile() ? [...entries, { name: 'CONTOH.txt', pieces: [`${DEMO_NOTE}\n`] }] : entries
}

/** A table with the note as its last column. */
export function markTable<T extends { columns: readonly string[]; rows: readonly object[] }>(table: T): T {
  if (!isDemoFile()) return table
  const rows = table.rows.map((row) => ({ ...row, [DEMO_KEY]: DEMO_NOTE }))
  return { ...table, columns: [...table.columns, DEMO_KEY], rows }
}

type Body = string | Uint8Array | Readable

/** A CSV gets a last column, and a JSON object a first member. Any other type stays as it is. */
export function markText(type: string, body: Body): Body {
  if (type.startsWith('text/csv')) return Readable.from(markLines(body), { objectMode: false })
  if (typeof body !== 'string') return body
  return /json\b/.test(type)
    ? JSON.stringify({ [DEMO_KEY]: DEMO_NOTE, ...markFeatures(JSON.parse(body)) })
    : body
}

/** `csvLine` writes no line break inside a cell, so each one ends a row. */
async function* markLines(body: Body): AsyncGenerator<Buffer> {
  let cell = DEMO_KEY
  for await (const piece of body instanceof Readable ? body : [body]) {
    // as single bytes, because a piece may end inside a character
    const marked = Buffer.from(piece)
      .toString('latin1')
      .replaceAll('\n', () => {
        const end = `,"${cell}"\n`
        cell = DEMO_NOTE
        return end
      })
    yield Buffer.from(marked, 'latin1')
  }
}

/** A map program shows only the properties of a GeoJSON's features. */
function markFeatures(json: { features?: readonly { properties: object }[] }): object {
  const features = json.features?.map((one) => ({
    ...one,
    properties: { ...one.properties, [DEMO_KEY]: DEMO_NOTE },
  }))
  return { ...json, features }
}
