import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { ListRow, RowList } from '../../../platform/web/office/row.tsx'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'
import { PAGE } from '../../../core/perkara/queue/queue-store.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { listByKind, type Task } from '../../../administration/tugas/inbox.ts'
import type { Matter } from '../../../administration/tugas/matters.ts'
import { inboxHref, type InboxQuery } from '../../../administration/tugas/pages/inbox-address.ts'
import { Load, Opportunities } from '../../../administration/tugas/pages/work-cards.tsx'
import { Saved } from '../queue/bundle-parts.tsx'
import { Chips, NothingWaits, PlaceMenu } from '../queue/queue-page.tsx'
import type { InboxRow } from './read-rows.ts'
import type { RoleWork } from './other-roles.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { listRowParts } from './row-parts.tsx'
import { OtherRoleWork } from './role-work.tsx'

interface Props {
  query: InboxQuery
  saved: string | undefined
  matters: readonly Matter[]
  /** The rows of the chosen village, those that pass all filters, and those of this page. */
  here: readonly Task[]
  tasks: readonly Task[]
  rows: readonly InboxRow[]
  page: number
  /** The codes of the villages that have work. */
  villages: readonly string[]
  wilayah: WilayahList
  queues: readonly MenuLink[]
  begin: readonly MenuLink[]
  /** The officer's other roles. */
  roles: readonly RoleWork[]
  now: Date
}

/** The work first, and below it what can wait. */
export function InboxPage(props: Props): VNode {
  const { query, tasks, rows, roles, now } = props
  const first = props.page === 1 && rows[0]
  // a source's own page knows which of its items is gravest
  const start = first && (first.matters[0].key ? first.matters[0].href : first.href)
  const jumlah = tasks.length + sumBy(roles, (one) => one.tasks.length)
  const lead = (
    <>
      <Load tasks={tasks} query={query} now={now} /> <Saved perkara_id={props.saved} />
    </>
  )
  return (
    <div class="inbox">
      <PageHeading
        title={say(query.lewat ? 'kotak_tugas.terlambat' : 'kotak_tugas.jumlah', { jumlah })}
        lead={lead}
      >
        <Villages {...props} />
        <MenuButton title={say('kotak_tugas.per_jenis')} links={props.queues} />
        <MenuButton title={say('baru')} icon="plus" links={props.begin} />
        {start && (
          <a class="button" href={start}>
            {say('mulai_mendesak')}
          </a>
        )}
      </PageHeading>
      <Kinds {...props} />
      {rows.length > 0 && (
        <div class="card queue matters">
          <RowList>
            {rows.map((row) => (
              <ListRow href={row.href} {...listRowParts(row, now)} />
            ))}
          </RowList>
        </div>
      )}
      {jumlah === 0 && <NothingWaits title={say('antrean_kosong')} />}
      <Pages {...props} />
      {roles.map((one) => (
        <OtherRoleWork {...one} now={now} />
      ))}
      <Opportunities matters={props.matters} wilayah={props.wilayah} />
    </div>
  )
}

function Kinds({ here, query: { golongan, lewat, desa } }: Props): VNode | null {
  if (here.length === 0) return null
  const chips = [{ kind: undefined, tasks: here }, ...listByKind(here.flat())].map(({ kind, tasks }) => ({
    text: `${say(`golongan.${kind ?? 'semua'}`)} ${tasks.length}`,
    href: inboxHref({ golongan: kind, desa }),
    isNow: kind === golongan && !lewat,
  }))
  return <Chips label={say('saringan')} chips={chips} />
}

function Pages({ tasks, page, query }: Props): VNode | null {
  const last = Math.ceil(tasks.length / PAGE)
  if (last < 2) return null
  const hrefOf = (other: number): string => inboxHref({ ...query, halaman: String(other) })
  return (
    <p class="row">
      {page > 1 && (
        <a class="button quiet" href={hrefOf(page - 1)}>
          {say('kotak_tugas.sebelumnya')}
        </a>
      )}
      <span class="dim">{say('label.bagian_dari', { jumlah: page, semua: last })}</span>
      {page < last && (
        <a class="button quiet" href={hrefOf(page + 1)}>
          {say('halaman_berikutnya')}
        </a>
      )}
    </p>
  )
}

/** For an officer who is about to go to one village. */
function Villages({ villages, wilayah, query: { desa } }: Props): VNode | null {
  if (villages.length < 2 && !desa) return null
  const places = villages
    .filter((kode) => wilayah.find(kode))
    .map((value) => ({ value, text: wilayah.path(value).slice(-2).join(', ') }))
  return <PlaceMenu name="desa" label={say('kolom.desa')} places={places} chosen={desa} />
}
