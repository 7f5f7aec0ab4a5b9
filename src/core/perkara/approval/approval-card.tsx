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
      {changes.length > 0 && !ended && (
        <>
          <h3>{say('berubah.judul')}</h3>
          <Rows rows={changes} />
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
      {Object.entries(confirm?.fields ?? {}).map(([name, value]) => (
        <input type="hidden" name={name} value={String(value)} />
      ))}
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
