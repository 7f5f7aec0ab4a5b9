import { say } from '../../../platform/lib/language.ts'
import type { ReadyList } from '../ready-lists.ts'
import { hrefOf } from './address.ts'

/** Links only: a list is counted when it is opened. */
export function ReadyLinks({ lists }: { lists: readonly ReadyList[] }) {
  return (
    <div class="card ready">
      {[...Map.groupBy(lists, ({ group }) => group)].map(([group, own]) => (
        <section>
          <h2>{say(`bnba.kelompok.${group}`)}</h2>
          <ul>
            {own.map(({ key, filter }) => (
              <li>
                <a href={hrefOf(filter)}>{say(`bnba.siap.${key}`)}</a>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  )
}
