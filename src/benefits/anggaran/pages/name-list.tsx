import type { VNode } from 'preact'
import type { ShownName } from './read-names.ts'

export function NameList({ title, names }: { title: string; names: readonly ShownName[] }): VNode | null {
  if (names.length === 0) return null
  return (
    <section class="card">
      <h2>{title}</h2>
      <ul class="named">
        {names.map((one) => (
          <li>
            <NameText {...one} />
            <span class="row">
              {one.links.map(({ href, text }) => (
                <a href={href} aria-label={`${text}: ${one.nama}`}>
                  {text}
                </a>
              ))}
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}

export function NameText({ nama, facts, doubts, gaps }: ShownName): VNode {
  return (
    <span>
      <strong lang="id">{nama}</strong> <span class="hint">{[...facts, ...gaps].join(' · ')}</span>
      {doubts.map((doubt) => (
        <span class="tag warn">{doubt}</span>
      ))}
    </span>
  )
}
