import { say } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { CountedSection } from '../../../core/petugas/home.ts'
import type { Waiting as WaitingRequests } from '../../../intake/pertolongan/look-pertolongan.ts'
import type { ReadyList } from '../../../measures/bnba/ready-lists.ts'
import { ReadyLinks } from '../bnba/ready-links.tsx'
import { MonthCard, type MonthCardProps } from '../bulan/month-card.tsx'
import { HomeFigures, type OwnFigures } from '../figures/home-figures.tsx'
import { type Frame, type MenuLink, tellCount } from '../frame/frame.tsx'
import type { MachineLine } from '../frame/office.ts'
import { Due } from '../queue/queue-rows.tsx'
import { formatWaiting, type Waiting } from '../frame/queue-store.ts'
import { Sections } from '../frame/sections.tsx'
import { WALKERS } from '../tasks/list-tasks.ts'
import { MachineCard } from './machine-card.tsx'

/** A status in which cases wait, with the name of the work. */
export interface WaitingWork extends Waiting {
  nama: string
  /** The page where they are taken. */
  href: string
  /** The earliest due date. */
  tenggat: Date
}

interface HomePageProps {
  frame: Frame
  /** Citizens' requests for help. Null for a role that reads none. */
  requests: WaitingRequests | null
  work: readonly WaitingWork[]
  /** The case with the earliest due date of all. */
  first: string | undefined
  month: MonthCardProps | null
  /** Pages other than queues, with the number of waiting items. */
  sections: readonly CountedSection[]
  /** Acts and records that wait for this officer's confirmation and stand in no queue. */
  records: readonly MenuLink[]
  /** What this officer often begins. */
  starts: readonly MenuLink[]
  ready: readonly ReadyList[]
  /** For the head: cases that no appointed officer may go on with. */
  stuck: readonly Section[]
  /** For those who answer for a place: its five T. */
  figures: OwnFigures | null
  /** Only for an administrator. */
  machine: readonly MachineLine[]
  now: Date
}

/** The start page: the work that waits for an officer. */
export function HomePage({
  frame,
  requests,
  work,
  first,
  month,
  sections,
  records,
  starts,
  ready,
  stuck,
  figures,
  machine,
  now,
}: HomePageProps) {
  const waiting = sections.filter(({ jumlah }) => jumlah)
  const faults = machine.filter(({ tone }) => tone === 'bad')
  const isIdle = [work, records, waiting, stuck, faults].every((list) => list.length === 0)
  return (
    <>
      <div class="row">
        <h1>{say('menunggu_anda')}</h1>
        {first !== undefined && !requests?.urgent && (
          <a class="button last" href={`/petugas/kasus/${first}`}>
            {say('mulai_mendesak')}
          </a>
        )}
      </div>
      {requests !== null && <UrgentRequests {...requests} now={now} />}
      {WALKERS.includes(frame.officer.peran) && (
        <p>
          <a class="button" href="/petugas/lapangan/">
            {say('aplikasi_lapangan')}
          </a>
          <span class="hint">{say('aplikasi_lapangan.petunjuk')}</span>
        </p>
      )}
      <MachineCard lines={machine} isFaults />
      <Sections sections={stuck} />
      {month && <MonthCard {...month} />}
      {work.length > 0 && <Work work={work} now={now} />}
      {records.map(({ href, text, jumlah = 0 }) => (
        <p>
          <a href={href}>{text}</a> <span class="tag warn">{say('menunggu_kedua_anda', { jumlah })}</span>
        </p>
      ))}
      {waiting.length > 0 && (
        <div class="card">
          <Pages sections={waiting} />
        </div>
      )}
      {isIdle && <p>{`${say('tidak_menunggu')} ${say(`nanti.${frame.officer.peran}`)}`}</p>}
      {starts.length > 0 && <Starts starts={starts} />}
      {ready.length > 0 && <ReadyLinks lists={ready} hasOwn />}
      {figures !== null && <HomeFigures {...figures} />}
      <MachineCard lines={machine} />
    </>
  )
}

/** Messages about danger stand above all other work. */
function UrgentRequests({ urgent, tenggat, now }: WaitingRequests & { now: Date }) {
  if (urgent === 0) return null
  return (
    <section class="card">
      <h2>
        {say('pertolongan.mendesak', { jumlah: urgent })}{' '}
        {tenggat !== null && tenggat <= now && <span class="tag bad">{say('pertolongan.terlambat')}</span>}
      </h2>
      <a class="button" href="/petugas/pertolongan">
        {say('pertolongan.buka')}
      </a>
    </section>
  )
}

function Pages({ sections }: Pick<HomePageProps, 'sections'>) {
  return sections.map(({ path, nama, jumlah, keterangan, due }) => (
    <p>
      <a href={path}>{say(nama)}</a> <span class="tag warn">{tellCount(jumlah ?? 0)}</span>{' '}
      <span class="dim">{say(keterangan)}</span>{' '}
      {due && (
        <span class={due.isLate ? 'tag bad' : 'dim'}>
          {say(due.isLate ? 'tenggat_lewat' : 'tenggat_pertama', { hari: formatTanggal(due.hari) })}
        </span>
      )}
    </p>
  ))
}

function Starts({ starts }: Pick<HomePageProps, 'starts'>) {
  return (
    <section class="card">
      <h2>{say('mulai_baru')}</h2>
      <ul class="chips">
        {starts.map(({ href, text }) => (
          <li>
            <a href={href}>{text}</a>
          </li>
        ))}
      </ul>
    </section>
  )
}

function Work({ work, now }: Pick<HomePageProps, 'work' | 'now'>) {
  return (
    <div class="card slide" tabIndex={0} role="region" aria-label={say('menunggu_anda')}>
      <table class="stack">
        <thead>
          <tr>
            <th scope="col">{say('kolom.langkah')}</th>
            <th scope="col" class="n">
              {say('kolom.jumlah')}
            </th>
            <th scope="col" class="n">
              {say('kolom.tenggat')}
            </th>
          </tr>
        </thead>
        <tbody>
          {work.map(({ jenis, status, nama, href, tenggat, ...count }) => (
            <tr>
              <td>
                <a href={href}>{nama}</a>
                <span class="hint">{`${say(`jenis.${jenis}`)}: ${say(`status.${status}`)}`}</span>
              </td>
              <td class="n" data-kolom={say('kolom.jumlah')}>
                {formatWaiting(count)}
              </td>
              <td class="n" data-kolom={say('kolom.tenggat')}>
                <Due tenggat={tenggat} now={now} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
