import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { OfficeIconName } from '../../../platform/web/office/office-icon.tsx'
import { FoldRow } from '../../../platform/web/office/row.tsx'
import { type Cell, isWarningCell, type Lead, type Look, type Section } from '../../../core/perkara/look.ts'
import { CellText, hasContent, Sections } from '../../../core/perkara/sections.tsx'

type Parts = { sections: readonly Section[] }

const USUAL_NEEDS: readonly Lead[] = ['finding', 'criteria', 'said', 'change', 'identity', 'person']

/** What is open on a case's page: the matter, what warns, photographs, what the task needs, and sections without a lead. */
export function Evidence({ look }: { look: Look }): VNode {
  const { needs = USUAL_NEEDS } = look
  const open = look.sections.filter((section) => !isFolded(section, look))
  const tables = open.flatMap(withoutFoto)
  const at = (lead?: Lead): Section[] => tables.filter((one) => one.lead === lead)
  const warnings = tables.filter(({ lead }) => lead && lead !== 'matter' && !needs.includes(lead))
  const photos = open.filter(({ rows }) => rows.some(isFoto))
  return (
    <div class="evidence">
      <Sections sections={[...at('matter'), ...warnings]} />
      {photos.length > 0 && <FotoStrip sections={photos} />}
      {needs.map((lead) =>
        lead === 'criteria' ? (
          <div class="criteria">
            <Sections sections={at(lead)} />
          </div>
        ) : (
          <Sections sections={at(lead)} />
        ),
      )}
      <Sections sections={at()} />
    </div>
  )
}

function isFolded({ lead, rows }: Section, { needs = USUAL_NEEDS }: Look): boolean {
  return lead !== undefined && lead !== 'matter' && !needs.includes(lead) && !rows.flat().some(isWarningCell)
}

function withoutFoto(section: Section): Section[] {
  const rows = section.rows.filter((row) => !isFoto(row))
  return rows.length === 0 && section.rows.length > 0 ? [] : [{ ...section, rows }]
}

/** A label and its picture. */
function isFoto([, cell]: readonly Cell[]): boolean {
  return typeof cell === 'object' && cell.image !== undefined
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

const ICON_OF: Readonly<Partial<Record<Lead, OfficeIconName>>> = {
  identity: 'id-card',
  person: 'map-pin',
  said: 'message-circle',
  criteria: 'house',
  finding: 'stamp',
  change: 'pencil',
  family: 'users',
}

/** The sections that `Evidence` leaves out, as one row each. */
export function FoldedEvidence({ look }: { look: Look }): VNode[] {
  const folded = look.sections.filter((section) => hasContent(section) && isFolded(section, look))
  return folded.map((section) => (
    <FoldRow
      icon={(section.lead && ICON_OF[section.lead]) ?? 'file-text'}
      title={<Marked text={section.title} />}
      hint={section.gist ? <Marked text={section.gist} /> : <FirstRows {...section} />}
    >
      <Sections sections={[section]} />
    </FoldRow>
  ))
}

const GIST_ROWS = 2

/** Of a table with columns, what names each row. Of any other, its first facts. */
function FirstRows({ columns, rows }: Section): VNode[] {
  const shown = columns ? rows : rows.slice(0, GIST_ROWS)
  const facts = shown.map((row) => (columns || isFoto(row) ? row.slice(0, 1) : row))
  return facts.map((cells, n) => (
    <>
      {n > 0 && ' · '}
      {cells.map((cell, at) => (
        <>
          {at > 0 && ': '}
          <CellText cell={formatPlain(cell)} />
        </>
      ))}
    </>
  ))
}

/** A folded row is one control, so it holds no link. */
function formatPlain(cell: Cell): string {
  return typeof cell === 'string' ? cell.replaceAll('\n', ', ') : cell.text || (cell.tag ?? '')
}
