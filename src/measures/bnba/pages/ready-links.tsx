import { say } from '../../../platform/lib/language.ts'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { ListRow, RowList } from '../../../platform/web/office/row.tsx'
import type { ReadyList } from '../ready-lists.ts'
import { hrefOf } from './address.ts'

/** Links only: a list is counted when it is opened. */
export function ReadyLinks({ lists }: { lists: readonly ReadyList[] }) {
  return (
    <div class="split">
      {[...Map.groupBy(lists, ({ group }) => group)].map(([group, own]) => (
        <OfficeCard title={say(`bnba.kelompok.${group}`)}>
          <RowList>
            {own.map(({ key, filter }) => (
              <ListRow href={hrefOf(filter)} title={say(`bnba.siap.${key}`)} />
            ))}
          </RowList>
        </OfficeCard>
      ))}
    </div>
  )
}
