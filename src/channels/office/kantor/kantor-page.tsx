import type { Section } from '../../../core/perkara/look.ts'
import { type Frame, OfficePage } from '../frame/frame.tsx'
import { Sections } from '../frame/sections.tsx'
import { say } from '../frame/words.ts'
import type { Todo } from './look-kantor.ts'

/** One part of the administration: what there is, and what can be done. */
interface Part {
  noun: string
  sections: readonly Section[]
  acts: readonly string[]
  /** What stands in the forms of its acts already. */
  known?: Readonly<Record<string, string>>
}

/** The administrator's page: what needs attention first, then all parts of the office. */
export function KantorPage(props: { frame: Frame; todos: readonly Todo[]; parts: readonly Part[] }) {
  const { frame, todos, parts } = props
  return (
    <OfficePage frame={frame} title={say('kantor.judul')}>
      <div class="row">
        <h1>{`${say('kantor.judul')}: ${frame.place}`}</h1>
      </div>
      {todos.length > 0 && (
        <section class="card problem" aria-label={say('kantor.perlu')}>
          <h2>{say('kantor.perlu')}</h2>
          <ul>
            {todos.map(({ text, href }) => (
              <li>
                <a href={href}>{text}</a>
              </li>
            ))}
          </ul>
        </section>
      )}
      <div class="facts">
        {parts.map(({ noun, sections, acts, known }) => (
          <div id={noun}>
            <Sections sections={sections} />
            {acts.length > 0 && (
              <p class="row">
                {acts.map((tindakan) => (
                  <a
                    class="button"
                    href={`/petugas/${noun}/${tindakan}${known ? `?${new URLSearchParams(known)}` : ''}`}
                  >
                    {say(tindakan)}
                  </a>
                ))}
                {noun === 'petugas' && <a href="/petugas/petugas">{say('kantor.semua_petugas')}</a>}
              </p>
            )}
          </div>
        ))}
      </div>
    </OfficePage>
  )
}
