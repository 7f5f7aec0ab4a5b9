import type { VNode } from 'preact'
import { langOf, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { EmptyState, OfficeCard } from '../../../platform/web/office/card.tsx'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import type { CaseAct } from '../../../core/perkara/act.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import type { OfficeFrame } from '../frame/frame-store.ts'
import { caseHref, hrefOf, INBOX, keyOf, type QueueQuery } from '../../../core/perkara/queue/queue-address.ts'
import { Saved } from './bundle-parts.tsx'
import type { MarkCounts } from '../../../administration/tugas/queue/queue-marks.ts'
import { ORDER_NAMES } from '../../../administration/tugas/queue/queue-order.ts'
import { Rows, type RowsProps } from './queue-rows.tsx'
import { formatWaiting, type QueueRow, type Waiting } from '../../../core/perkara/queue/queue-store.ts'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'

interface QueuePageProps extends RowsProps {
  title: string
  /** The case that was saved just before. */
  saved: string | undefined
  frame: OfficeFrame
  /** The kinds of case that this officer works on. */
  kinds: readonly string[]
  /** The case after which the next page begins. */
  last: QueueRow | undefined
  /** How many people have which mark; null for officers who may not filter by them. */
  marks: MarkCounts | null
  /** Places within the officer's region, as a filter. */
  places: readonly Choice[]
  /** The forms that begin a case. */
  begin: readonly MenuLink[]
}

/** The waiting families and cases, earliest due date first. */
export function QueuePage(props: QueuePageProps) {
  const { title, jenis, query, bundles, last, bulk, begin } = props
  const [first] = bundles
  const others = props.kinds.filter((one) => one !== jenis).map(linkOfQueue)
  const { wilayah, sesudah: _last, ...kept } = query
  return (
    <div class="inbox">
      <PageHeading title={title} lead={props.saved && <Saved perkara_id={props.saved} />}>
        <MenuButton title={say('kotak_tugas.jenis_lain')} links={others} />
        <MenuButton title={say('sekaligus')} links={bulk.map(({ declared }) => linkOfAct(declared))} />
        <MenuButton title={say('baru')} icon="plus" links={begin} />
        {first && (
          <a class="button" href={caseHref(first.lead.perkara_id, query)}>
            {say('mulai_mendesak')}
          </a>
        )}
      </PageHeading>
      {jenis !== undefined && <Filters {...props} />}
      <div class="filters">
        <People {...props} />
        <PlaceMenu
          name="wilayah"
          label={say('wilayah')}
          places={props.places}
          chosen={wilayah}
          kept={{ jenis, ...kept }}
        />
        <Orders jenis={jenis} query={query} />
      </div>
      {first ? <Rows {...props} /> : <NothingWaits title={say(last ? 'siapa.belum' : 'antrean_kosong')} />}
      {last && (
        <a class="button quiet" href={hrefOf(jenis, { ...query, sesudah: keyOf(last) })}>
          {say('halaman_berikutnya')}
        </a>
      )}
    </div>
  )
}

export function NothingWaits({ title }: { title: string }): VNode {
  return (
    <OfficeCard>
      <EmptyState icon="inbox" title={title} />
    </OfficeCard>
  )
}

export function linkOfQueue(jenis: string): MenuLink {
  return { href: hrefOf(jenis), text: say(`jenis.${jenis}`) }
}

function sumWaiting(waiting: readonly Waiting[]): Pick<Waiting, 'jumlah' | 'orang'> {
  const sum = (key: 'jumlah' | 'orang') => sumBy(waiting, (one) => one[key] ?? 0)
  return { jumlah: sum('jumlah'), orang: sum('orang') || null }
}

/** The order of the list. The button names the chosen one. */
function Orders({ jenis, query }: Pick<QueuePageProps, 'jenis' | 'query'>) {
  const nameOf = (urut: QueueQuery['urut']): string => say(`urut.${urut ?? 'tenggat'}`)
  const links = [undefined, ...ORDER_NAMES]
    .filter((urut) => urut !== query.urut)
    .map((urut) => ({ text: nameOf(urut), href: hrefOf(jenis, { ...query, urut, sesudah: undefined }) }))
  return <MenuButton title={`${say('urut')}: ${nameOf(query.urut)}`} links={links} />
}

export function linkOfAct({ kind, tindakan }: CaseAct): MenuLink {
  return { href: `/petugas/${kind.jenis}/${tindakan}`, text: say(tindakan) }
}

function Filters({ jenis, query, frame }: QueuePageProps) {
  const waiting = frame.waiting.filter((one) => one.jenis === jenis)
  // all open cases of the nation are no list that anybody reads: the ministry chooses a region first
  const mayAll = query.wilayah || !frame.officer.tugas.includes('')
  const links = [
    { text: `${say('menunggu_anda')} ${formatWaiting(sumWaiting(waiting))}`, change: {} },
    ...waiting.map(({ status, jumlah }) => ({
      text: `${say(`status.${status}`)} ${jumlah}`,
      change: { status },
    })),
    ...(mayAll ? [{ text: say('semua_berjalan'), change: { bagian: 'semua' } }] : []),
  ]
  const { wilayah, siapa, urut } = query
  const chips = links.map(({ text, change }) => {
    const { status, bagian }: QueueQuery = change
    const isNow = status === query.status && bagian === query.bagian
    return { text, isNow, href: hrefOf(jenis, { ...change, wilayah, siapa, urut }) }
  })
  return <Chips label={say('saringan')} chips={chips} />
}

/** Filters by person: only marks that somebody in the queue has. */
function People({ jenis, query, marks }: QueuePageProps) {
  if (!marks || (marks.counts.length === 0 && !query.siapa)) return null
  const all = [{ mark: undefined, jumlah: undefined }, ...marks.counts]
  const chips = all.map(({ mark, jumlah }) => ({
    text: [say(`siapa.${mark ?? 'semua'}`), jumlah && `${jumlah}${marks.isAll ? '' : '+'}`]
      .filter(Boolean)
      .join(' '),
    isNow: mark === query.siapa,
    href: hrefOf(jenis, { ...query, siapa: mark, sesudah: undefined }),
  }))
  return <Chips label={say('siapa')} chips={chips} />
}

export function Chips({
  label,
  chips,
}: {
  label: string
  chips: readonly { text: string; href: string; isNow: boolean }[]
}) {
  return (
    <nav aria-label={label}>
      <ul class="chips">
        {chips.map(({ text, href, isNow }) => (
          <li>
            <a href={href} {...(isNow && { 'aria-current': 'page' })}>
              {text}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  )
}

/** Narrows a list to one place, which its button then names. `kept` are the list's other filters. */
export function PlaceMenu(props: {
  name: string
  label: string
  places: readonly Choice[]
  chosen: string | undefined
  kept?: Readonly<Record<string, string | undefined>>
}): VNode | null {
  const { name, label, places, chosen, kept = {} } = props
  if (places.length === 0) return null
  return (
    <MenuButton
      title={<Marked text={places.find(({ value }) => value === chosen)?.text ?? label} />}
      icon="map-pin"
    >
      <form action={INBOX}>
        {Object.entries(kept).map(
          ([key, value]) => value && <input type="hidden" name={key} value={value} />,
        )}
        <select name={name} aria-label={label}>
          <option value="">{say('semua_wilayah')}</option>
          {places.map(({ value, text }) => (
            <option value={value} selected={value === chosen} lang={langOf(text)}>
              {text}
            </option>
          ))}
        </select>
        <button>{say('tampilkan')}</button>
      </form>
    </MenuButton>
  )
}
