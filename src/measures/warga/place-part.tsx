import type { VNode } from 'preact'
import { say } from '../../platform/lib/language.ts'
import { describeProblem, type Problem } from '../../platform/lib/problem.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { Marked } from '../../platform/web/in-language.tsx'
import type { TableView } from '../../platform/web/table-view.ts'
import { formatMinute } from '../../core/periode/clock.ts'
import { withQuery } from '../../core/perkara/queue/queue-address.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import type { Reader } from '../bnba/conditions.ts'
import { BNBA } from '../bnba/pages/address.ts'
import { listAbove, sayPlace } from '../bnba/pages/places.ts'
import type { PeoplePage } from './read-people.ts'
import { CARI } from './search-pages.tsx'
import { PeopleTable } from './people-table.tsx'
import type { CountedPlace } from '../bnba/count-places.ts'

export interface PlaceView {
  reader: Reader
  wilayah: string
  /** Names are listed for one regency at a time. */
  isListable: boolean
  places: readonly CountedPlace[]
  view: TableView
  names?: PeoplePage
  /** Why the names that were asked for are missing. */
  refusal?: Problem
}

/** A place's people: their numbers, and once the officer has given the purpose, their names. */
export function PlacePart(props: PlaceView): VNode {
  const { reader, wilayah, isListable, view, names, refusal } = props
  const refused = refusal && describeProblem(refusal)
  return (
    <>
      <div class="row">
        <h2>
          <Marked text={sayPlace(wilayah, reader)} />
        </h2>
        <span class="last links">
          {listAbove(wilayah, reader).map((kode) => (
            <a href={withQuery(CARI, { wilayah: kode })}>
              <Marked text={sayPlace(kode, reader)} />
            </a>
          ))}
          <a href={BNBA}>{say('pencarian.saring')}</a>
          {names && <a href={withQuery(CARI, { wilayah, keperluan: 'selesai' })}>{say('pencarian.tutup')}</a>}
        </span>
      </div>
      {refused && <p class="note warn">{`${refused.pesan} ${refused.langkah}`}</p>}
      {!isListable && <p>{say('pencarian.pilih_daerah')}</p>}
      {isListable && !names && !refused && (
        <div class="row">
          <a class="button quiet" href={view.address}>
            {say('pencarian.buka')}
          </a>
          <span class="hint">{say('pencarian.buka.petunjuk')}</span>
        </div>
      )}
      <Counts {...props} />
      {names && <PeopleTable {...names} view={view} />}
    </>
  )
}

function Counts({ wilayah, places, names }: PlaceView): VNode | null {
  const [oldest] = places.toSorted((a, b) => a.dihitung.getTime() - b.dihitung.getTime())
  if (!oldest) return null
  const total = say('pencarian.jumlah', {
    jumlah: sumBy(places, ({ jumlah }) => jumlah),
    kapan: formatMinute(oldest.dihitung),
  })
  if (oldest.kode === wilayah) return <p class="dim">{total}</p>
  return (
    <details class="places" open={!names}>
      <summary>{`${total} ${say('pencarian.pilih_wilayah')}`}</summary>
      <ul class="chips">
        {places.map(({ kode, jumlah }) => (
          <li>
            <a href={withQuery(CARI, { wilayah: kode })}>
              <Marked text={loadWilayah().nama(kode)} /> {say('buku.angka', { jumlah })}
            </a>
          </li>
        ))}
      </ul>
    </details>
  )
}
