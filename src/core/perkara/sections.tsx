import { bahasaShown, langOf, say } from '../../platform/lib/language.ts'
import { contentIn, Marked } from '../../platform/web/in-language.tsx'
import type { Cell, PetaView, Section } from './look.ts'
import { formatTanggal } from '../../platform/lib/words/format.ts'
import { PETA_FILES } from '../../platform/web/client/peta.ts'

interface SectionsProps {
  sections: readonly Section[]
  /** The page has nothing else, so it says when they are all empty. */
  isAlone?: boolean
}

/** The content of a kind of case or a noun: each section is a table. An empty table is left out. */
export function Sections({ sections, isAlone = false }: SectionsProps) {
  const shown = sections.filter(hasContent)
  if (isAlone && shown.length === 0) return <p class="dim">{say('halaman_kosong')}</p>
  return shown.map((section) =>
    section.isFolded ? (
      <details class="folded">
        <summary lang={langOf(section.title)}>{section.title}</summary>
        <SectionCard {...section} />
      </details>
    ) : (
      <SectionCard {...section} />
    ),
  )
}

/** Without columns and rows, the title is what a section says. */
export function hasContent({ columns, rows, next, peta }: Section): boolean {
  return columns === undefined || rows.length > 0 || Boolean(next ?? peta)
}

/** On an English page, a section whose title has no English is Indonesian throughout. */
export function SectionCard(section: Section) {
  const own = { class: 'card slide', tabIndex: 0, 'aria-label': section.title }
  const content = <Content {...section} />
  return langOf(section.title) ? (
    <section {...own} {...contentIn('id', content)} />
  ) : (
    <section {...own}>{content}</section>
  )
}

function Content({ title, columns, rows, next, peta, isFolded, isWordy }: Section) {
  const isStacked = isWordy ?? isWide(columns)
  return (
    <>
      {!isFolded && <h2>{title}</h2>}
      {peta && <Peta view={peta} />}
      {columns && rows.length === 0 && <p class="dim">{say('belum_ada')}</p>}
      {rows.length > 0 && (
        <table class={isStacked ? 'stack' : classOf(columns, rows)}>
          {columns && (
            <thead>
              <tr>
                {columns.map((name) => (
                  <th scope="col" lang={langOf(name)}>
                    {name}
                  </th>
                ))}
              </tr>
            </thead>
          )}
          <tbody>
            {rows.map((row) => (
              <Row row={row} columns={columns} isStacked={isStacked} />
            ))}
          </tbody>
        </table>
      )}
      {next && (
        <a href={next.href} lang={langOf(next.text)} {...(next.atOnce && { 'data-load': '' })}>
          {next.text}
        </a>
      )}
    </>
  )
}

/** A script draws it; without one it stays hidden. */
function Peta({ view }: { view: PetaView }) {
  return (
    <>
      <link rel="stylesheet" href={PETA_FILES.style.path} />
      <div class="peta" role="application" aria-label={say('peta')} data-peta={JSON.stringify(view)} hidden />
      <script type="module" src={PETA_FILES.script.path} />
    </>
  )
}

/** So many columns fit on a telephone; the cells of wider tables stand below each other there. */
const NARROW = 3

function isWide(columns: Section['columns'] = []): boolean {
  return columns.length > NARROW
}

function classOf(columns: Section['columns'], rows: Section['rows']): string | undefined {
  return !columns && hasShortHeads(rows) ? 'tight' : undefined
}

/** A heading of so many letters stays on one line, and the column is no wider than that. */
const SHORT = 16

function hasShortHeads(rows: Section['rows']): boolean {
  return rows.every(([first = '']) => typeof first === 'string' && first.length <= SHORT)
}

/** Formats a cell that contains a date. */
function tellDate(text: string) {
  return /^\d{4}-\d\d-\d\d$/.test(text) ? formatTanggal(bahasaShown(), text) : <Marked text={text} />
}

/** Without column names, the first cell is the heading of the row. */
function Row({
  row,
  columns,
  isStacked,
}: {
  row: readonly Cell[]
  columns: Section['columns']
  isStacked: boolean
}) {
  const [first = '', ...rest] = row
  return (
    <tr>
      {columns ? (
        <td>
          <CellText cell={first} />
        </td>
      ) : (
        <th scope="row">
          <CellText cell={first} />
        </th>
      )}
      {rest.map((cell, n) => (
        <td data-kolom={(isStacked && columns?.[n + 1]) || undefined}>
          <CellText cell={cell} />
        </td>
      ))}
    </tr>
  )
}

/** One cell: text, a link, a highlighted word. */
export function CellText({ cell }: { cell: Cell }) {
  if (typeof cell === 'string') return tellDate(cell)
  const { text, tag, tone = '', href, image, hiddenText, player: Player } = cell
  const shown = image ? <img src={image} alt={text} loading="lazy" width="120" height="90" /> : text
  return (
    <>
      {Player && <Player class="player" controls preload="none" src={href} aria-label={text} />}
      {href === undefined ? (
        tellDate(text)
      ) : (
        <a href={href} lang={langOf(text)}>
          {shown}
          {hiddenText && (
            <span class="govuk-visually-hidden">
              : <Marked text={hiddenText} />
            </span>
          )}
        </a>
      )}
      {tag !== undefined && (
        <span class={`tag ${tone}`} lang={langOf(tag)}>
          {tag}
        </span>
      )}
    </>
  )
}
