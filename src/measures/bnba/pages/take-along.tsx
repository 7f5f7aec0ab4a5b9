import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { type Filter, filterQuery } from '../filter.ts'
import {
  BENTUK,
  type Bentuk,
  findObstacle,
  MOST_ROWS,
  TAKERS,
  UNDUHAN_PAGE,
  USUAL_COLUMNS,
} from '../unduhan/unduhan.ts'

/** The files that hold this list, each as a link to the form that takes it. Nothing for a role that takes no file. */
export function TakeAlong({
  filter,
  total,
  peran,
}: {
  filter: Filter
  total: number
  peran: string
}): VNode | null {
  if (total === 0 || !mayTake({ peran })) return null
  const offered = BENTUK.filter((bentuk) => findObstacle(bentuk, filter, total) === null)
  const tooLong = (['xlsx', 'pdf'] as const).find((bentuk) => !offered.includes(bentuk))
  return (
    <section class="card" id="bawa">
      <h2>{say('unduhan.bawa')}</h2>
      <p class="row">
        {offered.map((bentuk) => (
          <a class="button quiet" href={hrefOf(filter, bentuk)}>
            {say(`unduhan.unduh.${bentuk}`)}
          </a>
        ))}
        <a href={UNDUHAN_PAGE}>{say('noun.unduhan')}</a>
      </p>
      {tooLong && (
        <p class="dim">{say(`unduhan.panjang.${tooLong}`, { total, batas: MOST_ROWS[tooLong] })}</p>
      )}
    </section>
  )
}

export function mayTake({ peran }: { peran: string }): boolean {
  return TAKERS.some((one) => one === peran)
}

function hrefOf(filter: Filter, bentuk: Bentuk): string {
  const query = new URLSearchParams({ saringan_bnba: filterQuery(filter), bentuk_bnba: bentuk })
  if (bentuk === 'opensid') query.set('keperluan_bnba', 'ekspor')
  else for (const key of USUAL_COLUMNS[filter.unit]) query.append('kolom_bnba', key)
  return `${UNDUHAN_PAGE}/takeBnba?${query}`
}
