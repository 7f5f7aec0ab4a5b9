import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { PartMeter } from '../../../platform/web/office/meter.tsx'
import { FoldRow, RowList } from '../../../platform/web/office/row.tsx'
import { CellText } from '../../../core/perkara/sections.tsx'
import {
  addSums,
  findPaidShare,
  formatRupiah,
  hasReport,
  type PeriodSums,
  tellOutstanding,
  tellPaid,
} from '../../../benefits/pembayaran/public.ts'
import type { YearRow } from './year-rows.ts'

/** A table for each year, and the ended programmes folded. A year with a next step leads, then one with reports. */
export function YearTables({ rows }: { rows: readonly YearRow[] }): VNode {
  const { ended = [], running = [] } = Object.groupBy(rows, ({ isEnded }) => (isEnded ? 'ended' : 'running'))
  const rankOf = (own: readonly YearRow[]): number =>
    own.some(({ next }) => next) ? 2 : Number(own.some(({ periods }) => periods?.some(hasReport)))
  const years = [...Map.groupBy(running, ({ tahun }) => tahun)].toSorted(
    ([a, ofA], [b, ofB]) => rankOf(ofB) - rankOf(ofA) || b.localeCompare(a),
  )
  return (
    <>
      {years.map(([tahun, own]) => (
        <OfficeCard title={say('buku.tahun', { tahun })}>
          <YearTable rows={own} />
        </OfficeCard>
      ))}
      {ended.length > 0 && (
        <OfficeCard>
          <RowList>
            <FoldRow title={say('buku.berakhir', { jumlah: ended.length })}>
              <YearTable rows={ended} />
            </FoldRow>
          </RowList>
        </OfficeCard>
      )}
    </>
  )
}

function YearTable({ rows }: { rows: readonly YearRow[] }): VNode {
  const hasSums = rows.some(({ periods }) => periods)
  return (
    <table class="stack programs">
      <thead>
        <tr>
          <th scope="col">{say('program')}</th>
          {hasSums && <th scope="col">{say('buku.tersalur')}</th>}
          {hasSums && <th scope="col">{say('buku.belum_keduanya')}</th>}
          <th scope="col">{say('buku.keterangan')}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, periods, terms = '', ...row }) => (
          <tr>
            <td>
              <a href={name.href}>
                <Marked text={name.text} />
              </a>
            </td>
            {periods ? (
              <SumCells {...row} periods={periods} />
            ) : (
              <td class="dim" colSpan={hasSums ? 3 : 1}>
                <CellText cell={terms} />
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function SumCells(props: Omit<YearRow, 'name'> & { periods: readonly PeriodSums[] }): VNode {
  const { periods, tasks, next, isExpected } = props
  const sums = addSums(periods)
  const jumlah = sumBy(periods, ({ open }) => sumBy(open, ({ count }) => count))
  const share = findPaidShare(sums)
  return (
    <>
      <td data-kolom={say('buku.tersalur')}>
        {tellPaid(sums, undefined, formatRupiah).value}{' '}
        {share !== undefined && (
          <>
            <span class="dim">{say('buku.dari_hak', { rupiah: formatRupiah(sums.owed) })}</span>{' '}
            {(isExpected || sums.expected > 0) && <span class="tag">{say('buku.perkiraan_singkat')}</span>}
            <PartMeter value={share} max={1} />
          </>
        )}
      </td>
      <td data-kolom={say('buku.belum_keduanya')}>{tellOutstanding(sums, formatRupiah).value}</td>
      <td>
        {jumlah > 0 && <span class="tag">{say('buku.langkah.temuan', { jumlah })}</span>}
        {tasks > 0 && <span class="tag warn">{say('buku.untuk_anda', { jumlah: tasks })}</span>}
        {next && (
          <a class="button quiet" href={next.href}>
            {next.text}
          </a>
        )}
      </td>
    </>
  )
}
