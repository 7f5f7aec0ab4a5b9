import { langOf, say } from '../../../platform/lib/language.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import { CellText } from '../../../core/perkara/sections.tsx'
import type { BundleLine } from './bundle-lines.ts'

/** Below the first name of a row: a few words about that person, and who else belongs to it, `most` of them by name. */
export function Who({
  line: { note, family, others },
  most = others.length,
}: {
  line: BundleLine
  most?: number
}) {
  const named = others.slice(0, most).join(', ')
  const nama = others.length > most ? say('dan_lain', { nama: named, jumlah: others.length - most }) : named
  const rest = others.length > 0 ? say('keluarga.bersama', { nama }) : family
  return <Note text={[note, rest].filter(Boolean).join(', ')} />
}

export function Note({ text }: { text: string | undefined }) {
  return text ? (
    <span class="hint" lang={langOf(text)}>
      {text}
    </span>
  ) : null
}

export function Cells({ cells }: { cells: readonly Cell[] }) {
  return cells.map((cell) => (
    <>
      <CellText cell={cell} />{' '}
    </>
  ))
}

/** Why a case needs a look: the short word first, then what somebody wrote. */
export function Doubts({ doubts }: { doubts: readonly Cell[] }) {
  return doubts.map((cell) => (
    <span class="doubt">
      <CellText cell={typeof cell === 'string' ? cell : tagOf(cell)} />{' '}
      {typeof cell !== 'string' && <Note text={cell.text} />}
    </span>
  ))
}

/** Without its link, because the whole row is one. */
function tagOf({ href: _href, ...cell }: Exclude<Cell, string>): Cell {
  return { ...cell, text: '' }
}

/** On the page after a decision: that it was saved, and the way back to its case, where a wrong one is taken back. */
export function Saved({ perkara_id }: { perkara_id: string | undefined }) {
  if (!isUuidText(perkara_id)) return null
  return (
    <span role="status">
      <span class="tag good">{say('tersimpan_tadi')}</span>{' '}
      <a href={`/petugas/kasus/${perkara_id}`}>{say('tersimpan.keliru')}</a>
    </span>
  )
}
