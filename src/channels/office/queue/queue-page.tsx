import { langOf, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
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
  return (
    <>
      <div class="row">
        <h1>{title}</h1>
        <Saved perkara_id={props.saved} />
        {first && (
          <a class="button last" href={caseHref(first.lead.perkara_id, query)}>
            {say('mulai_mendesak')}
          </a>
        )}
      </div>
      <div class="inbox">
        <div class="filters">
          {jenis !== undefined && <Filters {...props} />}
          <People {...props} />
        </div>
        {first ? <Rows {...props} /> : <p>{say(last ? 'siapa.belum' : 'antrean_kosong')}</p>}
        {last && (
          <p>
            <a href={hrefOf(jenis, { ...query, sesudah: keyOf(last) })}>{say('halaman_berikutnya')}</a>
          </p>
        )}
      </div>
      <div class="filters">
        <Places {...props} />
        <Orders jenis={jenis} query={query} />
        <Acts title={say('sekaligus')} acts={bulk.map(({ declared }) => linkOfAct(declared))} />
        <Acts title={say('baru')} acts={begin} />
        <Acts
          title={say('kotak_tugas.jenis_lain')}
          acts={props.kinds.filter((one) => one !== jenis).map(linkOfQueue)}
        />
      </div>
    </>
  )
}

export function linkOfQueue(jenis: string): MenuLink {
  return { href: hrefOf(jenis), text: say(`jenis.${jenis}`) }
}

function sumWaiting(waiting: readonly Waiting[]): Pick<Waiting, 'jumlah' | 'orang'> {
  const sum = (key: 'jumlah' | 'orang') => sumBy(waiting, (one) => one[key] ?? 0)
  return { jumlah: sum('jumlah'), orang: sum('orang') || null }
}

/** The order of the list; the chosen one is no link. */
function Orders({ jenis, query }: Pick<QueuePageProps, 'jenis' | 'query'>) {
  return (
    <p>
      {`${say('urut')}: `}
      {[undefined, ...ORDER_NAMES].map((urut, n) => {
        const text = say(`urut.${urut ?? 'tenggat'}`)
        const href = hrefOf(jenis, { ...query, urut, sesudah: undefined })
        return (
          <>
            {n > 0 && ', '}
            {urut === query.urut ? <strong>{text}</strong> : <a href={href}>{text}</a>}
          </>
        )
      })}
    </p>
  )
}

export function linkOfAct({ kind, tindakan }: CaseAct): MenuLink {
  return { href: `/petugas/${kind.jenis}/${tindakan}`, text: say(tindakan) }
}

export function Acts({ title, acts }: { title: string; acts: readonly MenuLink[] }) {
  if (acts.length === 0) return null
  return (
    <p>
      {`${title}: `}
      {acts.map(({ href, text }, n) => (
        <>
          {n > 0 && ', '}
          <a href={href}>{text}</a>
        </>
      ))}
    </p>
  )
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

/** A list of places, if there is one. */
function Places({ jenis, query, places }: QueuePageProps) {
  const { wilayah = '', sesudah: _last, ...others } = query
  if (places.length === 0) return null
  return (
    <form class="row" action={INBOX}>
      {Object.entries({ jenis, ...others }).map(
        ([name, value]) => value && <input type="hidden" name={name} value={value} />,
      )}
      <label for="wilayah">{say('wilayah')}</label>
      <div>
        <select name="wilayah" id="wilayah">
          <option value="">{say('semua_wilayah')}</option>
          {places.map(({ value, text }) => (
            <option value={value} selected={value === wilayah} lang={langOf(text)}>
              {text}
            </option>
          ))}
        </select>
      </div>
      <button class="plain">{say('tampilkan')}</button>
    </form>
  )
}
