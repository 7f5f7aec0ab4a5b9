import type { VNode } from 'preact'
import { say, bahasaShown } from '../../../platform/lib/language.ts'
import { formatAidBasis, hasAidGaps } from '../../../core/kepesertaan/say-aid-lists.ts'
import type { StoredCount, StoredTotals } from '../../../measures/bnba/stored-totals.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { PaidTile } from '../../../benefits/pembayaran/public.ts'
import { hrefOf } from '../../../measures/bnba/pages/address.ts'
import { formatMinute } from '../../../core/periode/clock.ts'

const TILES: readonly string[] = ['terdaftar', 'penerima', 'gagal_bayar', 'termiskin']
const PEOPLE: readonly string[] = ['orang', 'penduduk']

/** How many families are listed, helped, and not helped. Each number leads to its list. */
export function Tiles({ totals, paid }: StoredTotals & { paid: PaidTile | null }): VNode {
  const people = Object.fromEntries(
    PEOPLE.map((key) => [key, formatAngka(bahasaShown(), totals.get(key)?.total ?? 0)]),
  )
  return (
    <div class="tiles">
      {TILES.map((key) => {
        const count = totals.get(key)
        return count && <TotalTile name={key} href={hrefOf(count.filter)} count={count} people={people} />
      })}
      {paid && (
        <div class="card">
          <a href={paid.href}>{paid.title}</a>
          <b>{paid.value}</b>
          <span class="hint">{say('buku.menurut_laporan')}</span>
        </div>
      )}
    </div>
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
  return (
    <div class="card">
      <a href={href}>{say(`beranda.${name}`)}</a>
      <b>
        {sayUnknownTotal(count) ??
          say('beranda.keluarga', { jumlah: formatAngka(bahasaShown(), count.total) })}
      </b>
      <span class="hint">{say(`beranda.${name}.petunjuk`, people)}</span>
    </div>
  )
}

export function LeftBehind({ totals, dihitung, aid }: StoredTotals): VNode {
  const lists = [...totals].filter(([key]) => !TILES.includes(key) && !PEOPLE.includes(key))
  return (
    <section class="card">
      <h2>{say('bnba.kelompok.tertinggal')}</h2>
      <table>
        <tbody>
          {lists.map(([key, count]) => (
            <tr>
              <td>
                <a href={hrefOf(count.filter)}>{say(`bnba.siap.${key}`)}</a>
              </td>
              <td class="n">{sayUnknownTotal(count) ?? formatAngka(bahasaShown(), count.total)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {hasAidGaps(aid, dihitung) && <p class="hint">{formatAidBasis(aid)}</p>}
      <span class="hint">{say('beranda.dihitung', { kapan: formatMinute(dihitung) })}</span>
    </section>
  )
}

export function sayUnknownTotal({ isUnrecorded, lacksAidLists }: Counted): string | null {
  if (isUnrecorded) return say('bnba.belum_tercatat')
  return lacksAidLists ? say('daftar_bantuan.belum') : null
}
