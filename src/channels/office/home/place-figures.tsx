import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { FigureTiles } from '../../../platform/web/office/tile.tsx'
import { hrefOf as hrefOfQueue } from '../../../core/perkara/queue/queue-address.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { hrefOf } from '../../../measures/bnba/pages/address.ts'
import {
  countWaitingFamilies,
  type DistrictTotals,
  PLACE_FIGURES,
  readDistrictTotals,
  WAITING_TOTAL,
} from '../../../measures/bnba/place-figures.ts'
import type { StoredTotals } from '../../../measures/bnba/stored-totals.ts'
import { sayUnknownTotal, TotalsBasis, TotalTile } from './totals-cards.tsx'

export interface PlaceFigures extends StoredTotals {
  /** Families with an open proposal. */
  waiting: number
  /** Only for the regent, who reads no names. */
  districts: readonly DistrictTotals[] | null
}

const DISTRICTS = 'kecamatan'

/** Null for other roles than the regent and a village's operator. */
export async function readPlaceFigures(act: Act, totals: StoredTotals): Promise<PlaceFigures | null> {
  const { peran, tugas } = act.actor
  if (peran === 'operator_desa') {
    const waiting = sumBy(await countWaitingFamilies(act, tugas), ([, jumlah]) => jumlah)
    return { ...totals, waiting, districts: null }
  }
  if (peran !== 'penandatangan') return null
  const districts = await readDistrictTotals(act)
  if (districts.length === 0) return null
  return { ...totals, waiting: sumBy(districts, (one) => one.totals[WAITING_TOTAL] ?? 0), districts }
}

/** Who receives, who is poor and gets nothing, who waits, and who was not paid. */
export function PlaceTiles({ totals, waiting, districts }: PlaceFigures): VNode {
  return (
    <FigureTiles>
      {PLACE_FIGURES.map((key) => {
        const count = totals.get(key)
        const list = count ? hrefOf(count.filter) : hrefOfQueue('usulan', { bagian: 'semua' })
        return (
          <TotalTile
            name={key}
            href={districts ? `#${DISTRICTS}` : list}
            count={count ?? { total: waiting, isUnrecorded: false, lacksAidLists: false }}
          />
        )
      })}
    </FigureTiles>
  )
}

export function DistrictTable(props: PlaceFigures & { wilayah: WilayahList }): VNode | null {
  const { totals, districts, wilayah } = props
  if (!districts) return null
  const title = say('beranda.per_kecamatan')
  const byName = districts.toSorted((a, b) => wilayah.nama(a.kode).localeCompare(wilayah.nama(b.kode)))
  const sayTotal = (key: string, total = 0): string => {
    const count = totals.get(key)
    return (count && sayUnknownTotal(count)) ?? formatAngka(bahasaShown(), total)
  }
  return (
    <section class="card districts" id={DISTRICTS}>
      <h2>{title}</h2>
      <div class="slide" tabIndex={0} role="region" aria-label={title}>
        <table>
          <thead>
            <tr>
              <th scope="col">{say('beranda.kecamatan')}</th>
              {PLACE_FIGURES.map((key) => (
                <th scope="col" class="n">
                  {say(`beranda.${key}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {byName.map((one) => (
              <tr>
                <th scope="row">{wilayah.nama(one.kode)}</th>
                {PLACE_FIGURES.map((key) => (
                  <td class="n">{sayTotal(key, one.totals[key])}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <TotalsBasis {...props} />
    </section>
  )
}
