import type { ComponentChildren, VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { FoldRow, ListRow, RowList } from '../../../platform/web/office/row.tsx'
import { FigureTile, FigureTiles } from '../../../platform/web/office/tile.tsx'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { CellText, hasContent, SectionCard } from '../../../core/perkara/sections.tsx'
import type { FactTile } from './fact-tiles.ts'
import type { DatedRow, RecordRow } from './history.ts'

/** So many of the history's rows fit the first screen of a laptop. */
const NEWEST = 5

interface Props {
  tiles: readonly FactTile[]
  history: readonly DatedRow[]
  children: ComponentChildren
}

/** A family's or a person's page below its heading: the answers, then the rest beside one history. */
export function RecordSummary({ tiles, history, children }: Props): VNode {
  const rows = history.toSorted((a, b) => b.hari.localeCompare(a.hari))
  // a fold would take the room of the one row that it hides
  const older = rows.length > NEWEST + 1 ? rows.splice(NEWEST) : []
  return (
    <>
      {tiles.length > 0 && (
        <FigureTiles>
          {tiles.map(({ label, value, isWords, notes }) => (
            <FigureTile label={label} value={<Marked text={value} />} isWords={isWords}>
              {notes.filter(Boolean).map((cell) => (
                <span class="hint">
                  <CellText cell={cell} />
                </span>
              ))}
            </FigureTile>
          ))}
        </FigureTiles>
      )}
      <div class="two">
        <div>{children}</div>
        {rows.length > 0 && (
          <OfficeCard title={say('keluarga.riwayat')} id="riwayat">
            <RecordRows rows={rows}>
              {older.length > 0 && (
                <FoldRow title={say('keluarga.riwayat_lama', { jumlah: older.length })}>
                  <RecordRows rows={older} />
                </FoldRow>
              )}
            </RecordRows>
          </OfficeCard>
        )}
      </div>
    </>
  )
}

export function WaitingCard({ rows }: { rows: readonly RecordRow[] }): VNode | null {
  if (rows.length === 0) return null
  return (
    <OfficeCard title={say('keluarga.menunggu')} id="menunggu">
      <RecordRows rows={rows.map((row) => ({ ...row, tone: 'warn' }))} />
    </OfficeCard>
  )
}

/** Sections that warn of nothing, each folded to one line. `children` are further folds. */
export function FoldedSections(props: {
  sections: readonly Section[]
  children?: ComponentChildren
}): VNode | null {
  const sections = props.sections.filter(hasContent)
  if (sections.length === 0 && !props.children) return null
  return (
    <OfficeCard>
      <RowList>
        {sections.map((section) => (
          <FoldRow title={<Marked text={section.title} />}>
            <SectionCard {...section} isFolded />
          </FoldRow>
        ))}
        {props.children}
      </RowList>
    </OfficeCard>
  )
}

function RecordRows(props: { rows: readonly RecordRow[]; children?: ComponentChildren }): VNode {
  return (
    <RowList>
      {props.rows.map(({ icon, tone, text, href, notes, end }) => (
        <ListRow
          icon={icon}
          tone={tone}
          href={href}
          title={<Marked text={text} />}
          hint={<JoinedCells cells={notes} />}
          end={end && <CellText cell={end} />}
        />
      ))}
      {props.children}
    </RowList>
  )
}

/** On one line, without the empty ones. */
export function JoinedCells({ cells }: { cells: readonly Cell[] }): VNode[] {
  return cells.filter(Boolean).map((cell, n) => (
    <>
      {n > 0 && ' · '}
      <CellText cell={cell} />
    </>
  ))
}
