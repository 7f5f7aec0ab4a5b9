import { langOf } from '../../../platform/lib/language.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { type Frame, OfficePage, tellCount } from '../frame/frame.tsx'
import { caseHref, hrefOf, keyOf, type QueueQuery } from './queue-address.ts'
import type { MarkCounts } from './queue-marks.ts'
import { ORDER_NAMES } from './queue-order.ts'
import { Rows, type RowsProps } from './queue-rows.tsx'
import type { QueueRow, Waiting } from '../frame/queue-store.ts'
import { say } from '../frame/words.ts'

interface QueuePageProps extends RowsProps {
  frame: Frame
  /** The case after which the next page begins. */
  last: QueueRow | undefined
  /** How many people have which mark; null for officers who may not filter by them. */
  marks: MarkCounts | null
  waiting: readonly Waiting[]
  /** Places within the officer's region, as a filter. */
  places: readonly Choice[]
  /** Acts that begin a case. */
  begin: readonly CaseAct[]
}

/** The waiting cases of a kind, earliest due date first. */
export function QueuePage(props: QueuePageProps) {
  const { frame, jenis, query, rows, last, waiting, bulk, begin } = props
  const title = say(`jenis.${jenis}`)
  const [first] = rows
  return (
    <OfficePage frame={frame} title={title}>
      <div class="row">
        <h1>{title}</h1>
        {first && (
          <a class="button last" href={caseHref(first.perkara_id, query)}>
            {say('mulai_mendesak')}
          </a>
        )}
      </div>
      <div class="filters">
        <Filters {...{ jenis, query, waiting, frame }} />
        <People {...props} />
      </div>
      <div class="filters">
        <Places {...props} />
        <Orders jenis={jenis} query={query} />
        <Acts jenis={jenis} title={say('sekaligus')} acts={bulk} />
        <Acts jenis={jenis} title={say('baru')} acts={begin} />
      </div>
      {rows.length === 0 ? <p>{say(last ? 'siapa.belum' : 'antrean_kosong')}</p> : <Rows {...props} />}
      {last && (
        <p>
          <a href={hrefOf(jenis, { ...query, sesudah: keyOf(last) })}>{say('halaman_berikutnya')}</a>
        </p>
      )}
    </OfficePage>
  )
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

function Acts({ jenis, title, acts }: { jenis: string; title: string; acts: readonly CaseAct[] }) {
  if (acts.length === 0) return null
  return (
    <p>
      {`${title}: `}
      {acts.map(({ tindakan }, n) => (
        <>
          {n > 0 && ', '}
          <a href={`/petugas/${jenis}/${tindakan}`}>{say(tindakan)}</a>
        </>
      ))}
    </p>
  )
}

function Filters({
  jenis,
  query,
  waiting,
  frame,
}: Pick<QueuePageProps, 'jenis' | 'query' | 'waiting' | 'frame'>) {
  // all open cases of the nation are no list that anybody reads: the ministry chooses a region first
  const mayAll = query.wilayah || !frame.officer.tugas.includes('')
  const all = waiting.reduce((sum, { jumlah }) => sum + jumlah, 0)
  const links = [
    { text: `${say('menunggu_anda')} ${tellCount(all)}`, change: {} },
    ...waiting.map(({ status, jumlah }) => ({
      text: `${say(`status.${status}`)} ${tellCount(jumlah)}`,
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

function Chips({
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
    <form class="row" action={`/petugas/${jenis}`}>
      {Object.entries(others).map(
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
