import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import type { Card } from './card.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { CellText } from '../sections.tsx'

/** The one card of everything that needs a second officer. */
export function ApprovalCard({
  id,
  title,
  by,
  rows,
  changes = [],
  warnings,
  unchecked,
  effect,
  page,
  hints = [],
  confirm,
  end,
  ended,
}: Card): VNode {
  const all = [...rows, ...(effect && !ended ? [[say('persetujuan.akibat'), effect]] : [])]
  return (
    <form
      method="post"
      action={(confirm?.fields && confirm.href) || undefined}
      class="card approval"
      enctype="multipart/form-data"
      id={id}
    >
      <h2>
        <Marked text={title} />
      </h2>
      <p class="dim">
        <Marked text={by} />
      </p>
      <Rows rows={all} />
      {!ended && <Warnings warnings={warnings} unchecked={unchecked} />}
      {changes.length > 0 && !ended && (
        <>
          <h3>{say('berubah.judul')}</h3>
          {confirm || changes.length <= UNFOLDED ? (
            <Rows rows={changes} />
          ) : (
            <FoldedChanges changes={changes} />
          )}
        </>
      )}
      {hints.map((hint) => (
        <p class="hint">{hint}</p>
      ))}
      {ended && (
        <p class="note warn">
          {ended.text}
          <Marked text={ended.sebab} />
        </p>
      )}
      <Hidden fields={confirm?.fields ?? {}} />
      <p class="row">
        {confirm?.fields && <button class="send">{confirm.text}</button>}
        {confirm && !confirm.fields && (
          <a class="button" href={confirm.href}>
            {confirm.text}
          </a>
        )}
        {[page, end].map((link) => link && <CellText cell={link} />)}
      </p>
    </form>
  )
}

/** For an officer who has nothing to approve, a long list would only bury the page. */
function FoldedChanges({ changes }: { changes: Card['rows'] }): VNode {
  return (
    <details class="fold">
      <summary>{say('berubah.baris', { jumlah: changes.length })}</summary>
      <Rows rows={changes} />
    </details>
  )
}

function Hidden({ fields }: { fields: Readonly<Record<string, unknown>> }): VNode[] {
  return Object.entries(fields).map(([name, value]) => (
    <input type="hidden" name={name} value={String(value)} />
  ))
}

/** More names than these are folded under their warning. */
const UNFOLDED = 20

function Warnings({ warnings, unchecked }: Pick<Card, 'warnings' | 'unchecked'>): VNode | null {
  if (!warnings) return null
  const clean = unchecked ? 'persetujuan.periksa.bersih_sebagian' : 'persetujuan.periksa.bersih'
  return (
    <>
      <h3>{say('persetujuan.periksa')}</h3>
      <p class="hint">{say(warnings.length > 0 ? 'persetujuan.periksa.ada' : clean)}</p>
      {unchecked && <p class="hint">{unchecked}</p>}
      {warnings.map(({ text, names }) => (
        <details class="warning" open={names.length <= UNFOLDED}>
          <summary class="note warn">{`${text} (${names.length})`}</summary>
          <p lang="id">{names.join('; ')}</p>
        </details>
      ))}
    </>
  )
}

function Rows({ rows }: Pick<Card, 'rows'>): VNode | null {
  if (rows.length === 0) return null
  return (
    <dl>
      {rows.map(([name = '', value = '', after]) => (
        <div>
          <dt>
            <CellText cell={name} />
          </dt>
          <dd>
            <CellText cell={value} />
            {after !== undefined && [' → ', <CellText cell={after} />]}
          </dd>
        </div>
      ))}
    </dl>
  )
}
