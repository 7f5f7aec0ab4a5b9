import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { minify } from '../bundler.ts'

export interface Style {
  css: string
  /** Ends with the first 16 hex digits of the SHA-256: a changed style sheet gets a new URL. */
  path: string
  /** Source expression for the CSP's style-src: allows this inline style sheet and no other. */
  csp: string
}

/** The style sheet of our pages, as built by build.ts. */
export const STYLE: Style = readStyle('govuk.css')
/** The style sheet of the officers' workbench: dense, for people who use it eight hours a day. */
export const OFFICE_STYLE: Style = readStyle('office.css', 'sheet.css')
/** The style sheet of figures and their charts, for both kinds of pages. */
export const FIGURES_STYLE: Style = readStyle('figures.css')

function readStyle(...files: string[]): Style {
  const css = minifyCss(files.map((file) => readFileSync(new URL(file, import.meta.url), 'utf8')).join(''))
  const digest = createHash('sha256').update(css).digest()
  const nama = digest.toString('hex').slice(0, 16)
  return { css, path: `/gaya-${nama}.css`, csp: `'sha256-${digest.toString('base64')}'` }
}

export function minifyCss(css: string): string {
  return minify(css, { loader: 'css' }).trim()
}
