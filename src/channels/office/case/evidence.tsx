import type { ComponentChildren, VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { Cell, Lead, Section } from '../../../core/perkara/look.ts'
import { CellText, Sections } from '../../../core/perkara/sections.tsx'

type Parts = { sections: readonly Section[] }

/** What is known about a case: the matter, photographs and findings, then `children`, then who the person is and the rest. */
export function Evidence({ sections, children }: Parts & { children: ComponentChildren }): VNode {
  const tables = sections.flatMap(withoutFoto)
  const at = (lead?: Lead): Section[] => tables.filter((one) => one.lead === lead)
  const photos = sections.filter(({ rows }) => rows.some(isFoto))
  if (at('criteria').length + at('finding').length + photos.length === 0)
    return (
      <>
        {children}
        <div class="facts">
          <Sections sections={[...at('matter'), ...at()]} />
        </div>
      </>
    )
  return (
    <>
      <Warnings sections={at()} />
      <div class="facts">
        <Sections sections={at('matter')} />
        {photos.length > 0 && <FotoStrip sections={photos} />}
        <div class="criteria">
          <Sections sections={at('criteria')} />
        </div>
        <Sections sections={at('finding')} />
      </div>
      {children}
      <div class="facts">
        <Sections sections={at()} />
      </div>
    </>
  )
}

function withoutFoto(section: Section): Section[] {
  const rows = section.rows.filter((row) => !isFoto(row))
  return rows.length === 0 && section.rows.length > 0 ? [] : [{ ...section, rows }]
}

/** A label and its picture. */
function isFoto([, cell]: readonly Cell[]): boolean {
  return typeof cell === 'object' && cell.image !== undefined
}

/** An officer can decide without scrolling, so the parts below that mark something are named on top. */
function Warnings({ sections }: Parts): VNode | null {
  const isMarked = (cell: Cell): boolean =>
    typeof cell === 'object' && (cell.tone === 'warn' || cell.tone === 'bad')
  const marked = sections.filter(({ rows }) => rows.flat().some(isMarked))
  if (marked.length === 0) return null
  return (
    <p class="note warn">
      {say('lihat_di_bawah')}
      {marked.map(({ title }, n) => (
        <>
          {n === 0 ? ' ' : '; '}
          <Marked text={title} />
        </>
      ))}
    </p>
  )
}

/** One strip, however many there are. Each says where it comes from. */
function FotoStrip({ sections }: Parts): VNode {
  return (
    <section class="card slide photos" tabIndex={0} aria-label={say('lihat_verifikasi.foto')}>
      {sections.flatMap(({ title, rows }) =>
        rows.filter(isFoto).map(([label = '', picture = '']) => (
          <figure>
            <CellText cell={picture} />
            <figcaption class="hint">
              <Marked text={title} />: <CellText cell={label} />
            </figcaption>
          </figure>
        )),
      )}
    </section>
  )
}
