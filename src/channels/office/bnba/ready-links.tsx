import { say } from '../../../platform/lib/language.ts'
import type { ReadyList } from '../../../measures/bnba/ready-lists.ts'
import { BNBA, hrefOf } from './address.ts'

/** The roles whose home page has the ready lists. */
export const HOME_READERS: readonly string[] = ['kepala_opd', 'operator_desa']

/** Links only: a list is counted when it is opened. `hasOwn`: with the way to any other list. */
export function ReadyLinks({ lists, hasOwn = false }: { lists: readonly ReadyList[]; hasOwn?: boolean }) {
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
            {hasOwn && group === 'lain' && (
              <li>
                <a href={BNBA}>{say('bnba.saring')}</a>
              </li>
            )}
          </ul>
        </section>
      ))}
    </div>
  )
}
