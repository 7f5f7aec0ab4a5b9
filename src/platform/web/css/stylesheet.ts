import { createHash, hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { minify } from '../bundler.ts'

export interface Style {
  css: string
  /** Ends with the first 16 hex digits of the SHA-256: a changed style sheet gets a new URL. */
  path: string
  /** Source expression for the CSP's style-src: allows this inline style sheet and no other. */
  csp: string
}

const FONT = '@fontsource-variable/plus-jakarta-sans/files/plus-jakarta-sans-latin-wght-normal.woff2'
const font = readFileSync(new URL(import.meta.resolve(FONT)))
/** The workbench's font (OFL), with all its weights. */
export const OFFICE_FONT = { body: font, path: `/huruf-${hash('sha256', font).slice(0, 16)}.woff2` }
const FONT_FACE = `@font-face { font-family: "Plus Jakarta Sans"; font-weight: 200 800; font-display: swap;
  src: url(${OFFICE_FONT.path}) format("woff2") }`

/** The files of office/. A later one wins over an earlier one, so components stand before the pages that use them. */
// biome-ignore format: components, then pages
const OFFICE_PARTS = [
  'base', 'table', 'heading', 'card', 'row', 'tile', 'tag', 'meter', 'button', 'field', 'choice', 'menu', 'data-table', 'frame',
  'home', 'inbox', 'case', 'family', 'month', 'program', 'lists', 'guide', 'paper', 'plain-page', 'preview', 'tour',
  'companion',
].map((name) => `office/${name}.css`)

/** The style sheet of our pages, as built by build.ts. */
export const STYLE: Style = readStyle(['govuk.css'])
/** The style sheet of the officers' workbench: dense, for people who use it eight hours a day. */
export const OFFICE_STYLE: Style = readStyle([...OFFICE_PARTS, 'sheet.css'], FONT_FACE)
/** The style sheet of figures and their charts, for both kinds of pages. */
export const FIGURES_STYLE: Style = readStyle(['figures.css'])

function readStyle(files: readonly string[], first = ''): Style {
  const css = minifyCss(
    first + files.map((file) => readFileSync(new URL(file, import.meta.url), 'utf8')).join(''),
  )
  const digest = createHash('sha256').update(css).digest()
  const nama = digest.toString('hex').slice(0, 16)
  return { css, path: `/gaya-${nama}.css`, csp: `'sha256-${digest.toString('base64')}'` }
}

export function minifyCss(css: string): string {
  // the browsers of old office computers do not read nested rules
  return minify(css, { loader: 'css', supported: { nesting: false } }).trim()
}
