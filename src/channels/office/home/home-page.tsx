import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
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
import { HomeTiles, LeftBehind } from './totals-cards.tsx'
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
  return (
    <div class="home">
      <PageHeading title={props.title} lead={formatDay(now)}>
        {WALKERS.includes(peran) && (
          <a class={urgent ? 'button quiet' : 'button'} href="/petugas/lapangan/">
            {say('aplikasi_lapangan')}
          </a>
        )}
        <MenuButton title={say('mulai_baru')} icon="plus" links={starts} />
        {urgent && (
          <a class="button most-urgent" href={urgent.href}>
            {say('mulai_mendesak')}
          </a>
        )}
      </PageHeading>
      {setup && <SetupCard {...setup} />}
      <MachineCard lines={machine} isFaults />
      {place && <PlaceTiles {...place} />}
      {totals && !place && <HomeTiles {...totals} paid={props.paid} />}
      <div class="two">
        <div>
          {(props.roles.length === 0 || listInbox(work).length > 0) && (
            <OwnWork matters={work} now={now} peran={peran} />
          )}
          {props.roles.map((one) => (
            <OtherRoleWork {...one} now={now} />
          ))}
          <LateWork rows={late} now={now} />
          <MachineCard lines={machine} />
          {place && <DistrictTable {...place} wilayah={props.wilayah} />}
        </div>
        <div>
          {month && !setup && <MonthCard {...month} />}
          {totals && <LeftBehind {...totals} />}
          <Opportunities matters={work} wilayah={props.wilayah} />
        </div>
      </div>
      {figures && <HomeFigures {...figures} isBrief />}
    </div>
  )
}
