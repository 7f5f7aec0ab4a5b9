import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { HomeFigures, type OwnFigures } from '../../../measures/indikator/pages/home-figures.tsx'
import type { Frame } from '../frame/frame.tsx'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'
import type { MachineLine } from '../frame/office.ts'
import { WALKERS } from '../tasks/list-tasks.ts'
import { MachineCard } from './machine-card.tsx'
import { findMostUrgent, listInbox } from '../../../administration/tugas/inbox.ts'
import type { Matter } from '../../../administration/tugas/matters.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { LateRow } from '../../../administration/tugas/late-work.ts'
import type { StoredTotals } from '../../../measures/bnba/stored-totals.ts'
import { formatDay } from '../../../core/periode/clock.ts'
import type { PaidTile } from '../../../benefits/pembayaran/public.ts'
import { Tiles, LeftBehind } from './totals-cards.tsx'
import { OwnWork, LateWork, Opportunities } from '../../../administration/tugas/pages/work-cards.tsx'
import { SetupCard } from '../kantor/setup-card.tsx'
import type { SetupProps } from '../../../administration/kantor/read-setup.ts'
import { MonthCard, type MonthCardProps } from '../bulan/month-card.tsx'
import type { RoleWork } from '../inbox/other-roles.ts'
import { OtherRoleWork } from '../inbox/role-work.tsx'
import { DistrictTable, type PlaceFigures, PlaceTiles } from './place-figures.tsx'

interface HomePageProps {
  frame: Frame
  title: string
  /** Only on an empty register. Its step is then the main button. */
  setup: SetupProps | null
  work: readonly Matter[]
  /** The officer's other roles that have work. */
  roles: readonly RoleWork[]
  wilayah: WilayahList
  late: readonly LateRow[]
  month: MonthCardProps | null
  totals: StoredTotals | null
  /** For the regent and a village's operator, in place of the others' tiles. */
  place: PlaceFigures | null
  paid: PaidTile | null
  /** What this officer often begins. */
  starts: readonly MenuLink[]
  /** For those who answer for a place and read no lists: its five T. */
  figures: OwnFigures | null
  /** Only for an administrator. */
  machine: readonly MachineLine[]
  now: Date
}

/** The start page: how things stand, and the work that waits for an officer. */
export function HomePage(props: HomePageProps): VNode {
  const { frame, setup, work, late, month, totals, place, starts, figures, machine, now } = props
  const { peran } = frame.officer
  const urgent = setup ? undefined : findMostUrgent(work)
  const buttons = [
    ...(urgent ? [{ href: urgent.href, text: say('mulai_mendesak') }] : []),
    ...(WALKERS.includes(peran) ? [{ href: '/petugas/lapangan/', text: say('aplikasi_lapangan') }] : []),
  ]
  return (
    <>
      <div class="row">
        <h1>{props.title}</h1>
        <span class="dim">{formatDay(now)}</span>
        {buttons.map(({ href, text }, n) => (
          <a class={n === 0 ? 'button last' : 'button quiet'} href={href}>
            {text}
          </a>
        ))}
      </div>
      {setup && <SetupCard {...setup} />}
      <MachineCard lines={machine} isFaults />
      {place && <PlaceTiles {...place} />}
      {totals && !place && <Tiles {...totals} paid={props.paid} />}
      <div class="two">
        <div>
          {(props.roles.length === 0 || listInbox(work).length > 0) && (
            <OwnWork matters={work} now={now} peran={peran} />
          )}
          {props.roles.map((one) => (
            <OtherRoleWork {...one} now={now} />
          ))}
          <LateWork rows={late} now={now} />
          <Opportunities matters={work} wilayah={props.wilayah} />
          <MachineCard lines={machine} />
        </div>
        <div>
          {month && !setup && <MonthCard {...month} />}
          {totals && <LeftBehind {...totals} />}
          {starts.length > 0 && <Starts starts={starts} />}
        </div>
      </div>
      {place && <DistrictTable {...place} wilayah={props.wilayah} />}
      {figures && <HomeFigures {...figures} />}
    </>
  )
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
