import type { VNode } from 'preact'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { EmptyState, OfficeCard } from '../../../platform/web/office/card.tsx'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import { StepMeter } from '../../../platform/web/office/meter.tsx'
import { OfficeIcon } from '../../../platform/web/office/office-icon.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { FigureTile, FigureTiles } from '../../../platform/web/office/tile.tsx'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { TypedClient } from '../../../fieldwork/pendamping/client/client-store.ts'
import {
  type ClientFilter,
  countDays,
  findMedian,
  keepClients,
  listDaysToListing,
  type ListedClient,
} from './filters.ts'
import {
  formatConsentEnd,
  formatDueTag,
  formatNextStep,
  formatRefusal,
  formatClientStanding,
  listStageMarks,
} from './standing-words.ts'

export const CLIENTS_A_PAGE = 50

export interface ListChoice {
  saring: ClientFilter
  /** Only the clients of this companion. */
  oleh: string
  /** The first row, from 0. */
  dari: number
}

export interface ClientListProps {
  bahasa: Bahasa
  wilayah: WilayahList
  today: string
  choice: ListChoice
  /** What was searched for; '' on the whole list. */
  cari: string
  /** What the totals count. */
  all: readonly ListedClient[]
  rows: readonly (ListedClient & TypedClient)[]
  /** How many rows there are on all pages. */
  found: number
  /** Empty unless she is the coordinator. */
  colleagues: ReadonlyMap<string, string>
  /** The organisation's cases that the coordinator may not open. */
  closed: number
  /** This browser has a form that was not sent. */
  hasDraft: boolean
}

function hrefOf(
  { bahasa, choice }: ClientListProps,
  change: Partial<ListChoice>,
  path = '/pendamping',
): string {
  const { saring, oleh, dari } = { ...choice, dari: 0, ...change }
  const query = new URLSearchParams({
    ...(saring !== 'semua' && { saring }),
    ...(oleh !== '' && { oleh }),
    ...(dari > 0 && { dari: String(dari) }),
  })
  return addressOf(bahasa, path) + (query.size > 0 ? `?${query}` : '')
}

/** The companion's home. */
export function ClientListPage(props: ClientListProps): VNode {
  const { bahasa, all, cari, closed } = props
  const { warga, gratis } = wordsIn(bahasa).pendamping
  const to = (path: string): string => addressOf(bahasa, `/pendamping/${path}`)
  return (
    <>
      <PageHeading
        title={fill(warga.judul, { jumlah: all.length })}
        lead={closed > 0 && fill(warga.tertutup, { jumlah: closed })}
      >
        <a class="button quiet" href={to('unggah')}>
          <OfficeIcon name="upload" />
          {warga.unggah}
        </a>
        <a class="button" href={to('usulan')}>
          <OfficeIcon name="plus" />
          {warga.baru}
        </a>
      </PageHeading>
      {props.hasDraft && (
        <p class="note warn">
          <a href={to('usulan/periksa')}>{warga.belumTerkirim}</a>
        </p>
      )}
      {all.length > 0 && cari === '' && <Totals {...props} />}
      <OfficeCard>
        {all.length === 0 ? (
          <EmptyState icon="users" title={warga.kosong}>
            {warga.kosongKata}
          </EmptyState>
        ) : (
          <>
            <Filters {...props} />
            {props.rows.length > 0 ? (
              <ClientTable {...props} />
            ) : (
              <EmptyState icon="search" title={warga.tidakAda} />
            )}
          </>
        )}
      </OfficeCard>
      <Pager {...props} />
      <p class="hint">{gratis}</p>
    </>
  )
}

function Totals(props: ClientListProps): VNode {
  const { bahasa, all, today } = props
  const { saring, angka } = wordsIn(bahasa).pendamping.warga
  const of = (filter: ClientFilter): ListedClient[] => keepClients(all, filter, today)
  const tell = (text: string, jumlah: number | null): string => (jumlah ? fill(text, { jumlah }) : '')
  const oldest = of('terlambat')[0]?.turn?.until
  const hints = {
    kami: tell(angka.keberatan, of('kami').filter(({ turn }) => turn?.task === 'keberatan').length),
    terlambat: tell(angka.terlama, oldest ? countDays(oldest, today) : null),
    terdaftar: tell(angka.biasanya, findMedian(listDaysToListing(all))),
    menerima: tell(
      angka.nik,
      all.filter(({ isHeard, bantuan }) => isHeard && bantuan?.keadaan === 'menunggu_nik').length,
    ),
  }
  return (
    <FigureTiles>
      {(['kami', 'terlambat', 'terdaftar', 'menerima'] as const).map((one) => (
        <FigureTile
          label={saring[one]}
          value={formatAngka(bahasa, of(one).length)}
          hint={hints[one]}
          href={hrefOf(props, { saring: one })}
        />
      ))}
    </FigureTiles>
  )
}

function Filters(props: ClientListProps): VNode {
  const { bahasa, all, today, choice, cari, colleagues } = props
  const { warga } = wordsIn(bahasa).pendamping
  const holders = [['', warga.semuaPendamping] as const, ...colleagues]
  const chips = new Set(['semua', 'kami', 'terlambat', 'ditolak', choice.saring] as const)
  return (
    <div class="filters">
      <ul class="chips">
        {[...chips].map((one) => (
          <li>
            <a
              href={hrefOf(props, { saring: one })}
              aria-current={one === choice.saring && cari === '' ? 'true' : undefined}
            >
              {warga.saring[one]} {formatAngka(bahasa, keepClients(all, one, today).length)}
            </a>
          </li>
        ))}
      </ul>
      {cari !== '' && <p role="status">{fill(warga.ditemukan, { jumlah: props.found, cari })}</p>}
      {colleagues.size > 1 && (
        <MenuButton
          title={colleagues.get(choice.oleh) ?? warga.semuaPendamping}
          links={holders.map(([oleh, text]) => ({ href: hrefOf(props, { oleh }), text }))}
        />
      )}
    </div>
  )
}

function ClientTable(props: ClientListProps): VNode {
  const { kolom } = wordsIn(props.bahasa).pendamping.warga
  return (
    <table class="clients stack">
      <thead>
        <tr>
          {[kolom.warga, kolom.tahap, kolom.berikutnya, kolom.batas].map((text) => (
            <th scope="col">{text}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {props.rows.map((one) => (
          <ClientRow {...props} one={one} />
        ))}
      </tbody>
    </table>
  )
}

function ClientRow({
  bahasa,
  wilayah,
  today,
  colleagues,
  one,
}: ClientListProps & { one: ListedClient & TypedClient }): VNode {
  const due = one.turn?.until && formatDueTag(bahasa, one.turn.until, today)
  const next = formatNextStep(bahasa, one)
  const notes = [formatRefusal(bahasa, one), formatConsentEnd(bahasa, one, today)].filter(Boolean)
  return (
    <tr>
      <td>
        <a href={addressOf(bahasa, `/pendamping/kasus/${one.tiket}`)}>{one.nama}</a>
        <span class="hint">
          {[wilayah.nama(one.kode_desa), colleagues.get(one.pemegang_id)].filter(Boolean).join(' · ')}
        </span>
      </td>
      <td>
        <StepMeter steps={listStageMarks(one)} />
        {formatClientStanding(bahasa, one)}
      </td>
      <td>
        {one.turn?.task ? <b>{next}</b> : next}
        {notes.map((text) => (
          <span class="hint">{text}</span>
        ))}
      </td>
      <td>{due && <span class={`tag ${due.tone}`}>{due.text}</span>}</td>
    </tr>
  )
}

function Pager(props: ClientListProps): VNode | null {
  const { bahasa, choice, found, cari, rows } = props
  const { warga } = wordsIn(bahasa).pendamping
  const [before, after] = [Math.max(0, choice.dari - CLIENTS_A_PAGE), choice.dari + CLIENTS_A_PAGE]
  if (found === 0) return null
  return (
    <p class="row">
      <span class="dim">
        {fill(warga.halaman, { dari: choice.dari + 1, sampai: choice.dari + rows.length, jumlah: found })}
      </span>
      {cari === '' && choice.dari > 0 && <a href={hrefOf(props, { dari: before })}>{warga.sebelumnya}</a>}
      {cari === '' && after < found && <a href={hrefOf(props, { dari: after })}>{warga.berikutnya}</a>}
      {cari === '' && <a href={hrefOf(props, {}, '/pendamping/warga.xlsx')}>{warga.unduh}</a>}
    </p>
  )
}
