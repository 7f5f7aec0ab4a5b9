import type { VNode } from 'preact'
import { say, bahasaShown } from '../../../platform/lib/language.ts'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { CaveatTag } from '../../../platform/web/office/caveat.tsx'
import { ListRow, RowList } from '../../../platform/web/office/row.tsx'
import { FigureTile, FigureTiles } from '../../../platform/web/office/tile.tsx'
import { formatAidBasis, formatAidGapTag, hasAidGaps } from '../../../core/kepesertaan/say-aid-lists.ts'
import type { StoredCount, StoredTotals } from '../../../measures/bnba/stored-totals.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { PaidTile } from '../../../benefits/pembayaran/public.ts'
import { hrefOf } from '../../../measures/bnba/pages/address.ts'
import { formatMinute } from '../../../core/periode/clock.ts'

const TILES: readonly string[] = ['terdaftar', 'penerima', 'gagal_bayar', 'termiskin']
const PEOPLE: readonly string[] = ['orang', 'penduduk']

/** How many families are listed, helped, and not helped. Each number leads to its list. */
export function HomeTiles({ totals, paid }: StoredTotals & { paid: PaidTile | null }): VNode {
  const people = Object.fromEntries(
    PEOPLE.map((key) => [key, formatAngka(bahasaShown(), totals.get(key)?.total ?? 0)]),
  )
  return (
    <FigureTiles>
      {TILES.map((key) => {
        const count = totals.get(key)
        return count && <TotalTile name={key} href={hrefOf(count.filter)} count={count} people={people} />
      })}
      {paid && (
        <FigureTile
          href={paid.href}
          label={paid.title}
          value={paid.value}
          hint={say('buku.menurut_laporan')}
        />
      )}
    </FigureTiles>
  )
}

type Counted = Omit<StoredCount, 'filter'>

export function TotalTile(props: {
  name: string
  href: string
  count: Counted
  people?: Readonly<Record<string, string>>
}): VNode {
  const { name, href, count, people } = props
  const unknown = sayUnknownTotal(count)
  return (
    <FigureTile
      href={href}
      label={say(`beranda.${name}`)}
      value={unknown ?? say('beranda.keluarga', { jumlah: count.total })}
      isWords={unknown !== null}
      hint={say(`beranda.${name}.petunjuk`, people)}
    />
  )
}

export function LeftBehind({ totals, dihitung, aid }: StoredTotals): VNode {
  const lists = [...totals].filter(([key]) => !TILES.includes(key) && !PEOPLE.includes(key))
  return (
    <OfficeCard title={say('bnba.kelompok.tertinggal')} id="tertinggal">
      <RowList>
        {lists.map(([key, count]) => (
          <ListRow
            href={hrefOf(count.filter)}
            title={say(`bnba.siap.${key}`)}
            end={sayUnknownTotal(count) ?? <b>{formatAngka(bahasaShown(), count.total)}</b>}
          />
        ))}
      </RowList>
      <TotalsBasis dihitung={dihitung} aid={aid} />
    </OfficeCard>
  )
}

/** When the totals were counted. Where a list of recipients is missing or old, a tag says so and opens the details. */
export function TotalsBasis({ dihitung, aid }: Pick<StoredTotals, 'dihitung' | 'aid'>): VNode {
  const counted = say('beranda.dihitung', { kapan: formatMinute(dihitung) })
  if (!hasAidGaps(aid, dihitung)) return <span class="hint">{counted}</span>
  return <CaveatTag tag={formatAidGapTag(aid)} tone="warn">{`${formatAidBasis(aid)} ${counted}`}</CaveatTag>
}

export function sayUnknownTotal({ isUnrecorded, lacksAidLists }: Counted): string | null {
  if (isUnrecorded) return say('bnba.belum_tercatat')
  return lacksAidLists ? say('daftar_bantuan.belum') : null
}
