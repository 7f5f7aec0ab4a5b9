import { say } from '../../../platform/lib/language.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { Todo } from '../../../administration/kantor/look-kantor.ts'
import { SetupCard, type SetupProps } from './setup-card.tsx'

/** One topic of the administration: what there is, and what can be done. */
export interface Topic {
  noun: string
  /** Its anchor, where the noun's is taken. */
  id?: string
  sections: readonly Section[]
  acts: readonly string[]
  /** What stands in the forms of its acts already. */
  known?: Readonly<Record<string, string>>
}

/** What needs attention first, then all topics of the office. */
export function KantorTopics(props: {
  todos: readonly Todo[]
  topics: readonly Topic[]
  setup: SetupProps | null
}) {
  const { todos, topics, setup } = props
  return (
    <>
      {setup && <SetupCard {...setup} />}
      {todos.length > 0 && (
        <section class={setup ? 'card' : 'card problem'} aria-label={say('kantor.perlu')}>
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
        {topics.map(({ noun, id = noun, sections, acts, known }) => (
          <div id={id}>
            <Sections sections={sections} />
            {acts.length > 0 && (
              <p class="row">
                {acts.map((tindakan) => (
                  <a
                    class="button quiet"
                    href={`/petugas/${noun}/${tindakan}${known ? `?${new URLSearchParams(known)}` : ''}`}
                  >
                    {say(tindakan)}
                  </a>
                ))}
              </p>
            )}
          </div>
        ))}
      </div>
    </>
  )
}
