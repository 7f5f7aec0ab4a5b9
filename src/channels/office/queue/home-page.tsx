import type { Section } from '../../../core/perkara/look.ts'
import type { CountedSection } from '../../../core/petugas/home.ts'
import { HomeFigures, type OwnFigures } from '../figures/home-figures.tsx'
import { type Frame, type MenuLink, OfficePage, tellCount } from '../frame/frame.tsx'
import { Due } from './queue-rows.tsx'
import type { Waiting } from '../frame/queue-store.ts'
import { Sections } from '../frame/sections.tsx'
import { say } from '../frame/words.ts'

/** A status in which cases wait, with the possible acts. */
export interface WaitingWork extends Waiting {
  acts: readonly string[]
  /** The page where they are taken. */
  href: string
  /** The earliest due date. */
  tenggat: Date
}

interface HomePageProps {
  frame: Frame
  work: readonly WaitingWork[]
  /** The case with the earliest due date of all. */
  first: string | undefined
  /** Pages other than queues, with the number of waiting items. */
  sections: readonly CountedSection[]
  /** Records that wait for this officer's confirmation and stand in no queue. */
  records: readonly MenuLink[]
  /** For the head: cases that no appointed officer may go on with. */
  stuck: readonly Section[]
  /** For those who answer for a place: its five T. */
  figures: OwnFigures | null
  now: Date
}

/** Their work is at people's doors. */
const WALKERS: readonly string[] = ['petugas_lapangan', 'perguruan_tinggi', 'peneliti']

/** The start page: the work that waits for an officer. */
export function HomePage({ frame, work, first, sections, records, stuck, figures, now }: HomePageProps) {
  const usulLinks = [...records, ...findUsulLinks(frame, work)]
  const [waiting = [], others = []] = [true, false].map((isWaiting) =>
    sections.filter(({ jumlah }) => Boolean(jumlah) === isWaiting),
  )
  const isIdle = work.length + usulLinks.length + waiting.length + stuck.length === 0
  return (
    <OfficePage frame={frame} title={say('menunggu_anda')}>
      <div class="row">
        <h1>{say('menunggu_anda')}</h1>
        {first !== undefined && (
          <a class="button last" href={`/petugas/kasus/${first}`}>
            {say('mulai_mendesak')}
          </a>
        )}
      </div>
      {WALKERS.includes(frame.officer.peran) && (
        <p>
          <a class="button" href="/petugas/lapangan/">
            {say('aplikasi_lapangan')}
          </a>
          <span class="hint">{say('aplikasi_lapangan.petunjuk')}</span>
        </p>
      )}
      <Sections sections={stuck} />
      {work.length > 0 && <Work work={work} now={now} />}
      {usulLinks.map(({ href, text, jumlah = 0 }) => (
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
      {figures !== null && <HomeFigures {...figures} />}
      {others.length > 0 && (
        <section class="card">
          <h2>{say('pekerjaan_lain')}</h2>
          <Pages sections={others} />
        </section>
      )}
    </OfficePage>
  )
}

function Pages({ sections }: Pick<HomePageProps, 'sections'>) {
  return sections.map(({ path, nama, jumlah, keterangan }) => (
    <p>
      <a href={path}>{nama}</a>{' '}
      {jumlah !== null && <span class={`tag ${jumlah > 0 ? 'warn' : ''}`}>{tellCount(jumlah)}</span>}{' '}
      <span class="dim">{keterangan}</span>
    </p>
  ))
}

/** Links to acts that a first officer sent and that this officer may confirm. */
function findUsulLinks({ menu }: Frame, work: readonly WaitingWork[]): MenuLink[] {
  const queues = new Set(work.map(({ jenis }) => `/petugas/${jenis}`))
  return menu.flatMap(({ links }) => links).filter(({ href, jumlah = 0 }) => jumlah > 0 && !queues.has(href))
}

function Work({ work, now }: Pick<HomePageProps, 'work' | 'now'>) {
  return (
    <div class="card slide" tabIndex={0} role="region" aria-label={say('menunggu_anda')}>
      <table>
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
          {work.map(({ jenis, status, acts, href, jumlah, tenggat }) => (
            <tr>
              <td>
                <a href={href}>{acts.map((tindakan) => say(tindakan)).join(', ')}</a>
                <span class="hint">{`${say(`jenis.${jenis}`)}: ${say(`status.${status}`)}`}</span>
              </td>
              <td class="n">{tellCount(jumlah)}</td>
              <td class="n">
                <Due tenggat={tenggat} now={now} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
