import type { VNode } from 'preact'
import { langOf, say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'
import { INBOX } from '../../../core/perkara/queue/queue-address.ts'
import { PAGE } from '../../../core/perkara/queue/queue-store.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { listByKind, type Task } from '../../../administration/tugas/inbox.ts'
import type { Matter } from '../../../administration/tugas/matters.ts'
import { inboxHref, type InboxQuery } from '../../../administration/tugas/pages/inbox-address.ts'
import { Load, Opportunities, TaskDue } from '../../../administration/tugas/pages/work-cards.tsx'
import { Doubts, Note, Saved } from '../queue/bundle-parts.tsx'
import { Acts, Chips } from '../queue/queue-page.tsx'
import type { InboxRow, Reason } from './read-rows.ts'
import type { RoleWork } from './other-roles.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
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

/** The work first, and beside or below it what can wait. */
export function InboxPage(props: Props): VNode {
  const { query, tasks, rows, roles, now } = props
  const first = props.page === 1 && rows[0]?.reasons[0]
  const jumlah = tasks.length + sumBy(roles, (one) => one.tasks.length)
  return (
    <>
      <div class="row">
        <h1>{say(query.lewat ? 'kotak_tugas.terlambat' : 'kotak_tugas.jumlah', { jumlah })}</h1>
        <Load tasks={tasks} query={query} now={now} />
        <Saved perkara_id={props.saved} />
        {first && (
          <a class="button last" href={first.href}>
            {say('mulai_mendesak')}
          </a>
        )}
      </div>
      <div class="two">
        <div class="inbox">
          <Kinds {...props} />
          {rows.length > 0 && <Rows rows={rows} now={now} />}
          {jumlah === 0 && <p>{say('antrean_kosong')}</p>}
          <Pages {...props} />
          {roles.map((one) => (
            <OtherRoleWork {...one} now={now} />
          ))}
        </div>
        <div>
          <Opportunities matters={props.matters} wilayah={props.wilayah} />
          <Villages {...props} />
          <Acts title={say('kotak_tugas.per_jenis')} acts={props.queues} />
          <Acts title={say('baru')} acts={props.begin} />
        </div>
      </div>
    </>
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

function Rows({ rows, now }: Pick<Props, 'rows' | 'now'>): VNode {
  return (
    <div class="slide queue" tabIndex={0} role="region" aria-label={say('daftar')}>
      <table class="stack">
        <thead>
          <tr>
            <th scope="col">{say('kotak_tugas.siapa')}</th>
            <th scope="col">{say('kotak_tugas.apa')}</th>
            <th scope="col" class="n">
              {say('kolom.tenggat')}
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ task, title, href, notes, reasons, instructions }) => (
            <tr>
              <td>
                <a href={href}>
                  <Marked text={title} />
                </a>
                <Note text={notes.join(' · ')} />
              </td>
              <td>
                {reasons.map((reason) => (
                  <ReasonLine {...reason} isLink={reasons.length > 1} />
                ))}
                {instructions.map((text) => (
                  <span class="tag info" lang={langOf(text)}>
                    {text}
                  </span>
                ))}
              </td>
              <td class="n">
                <TaskDue matters={task} now={now} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function ReasonLine({ text, href, names, doubts, isLink }: Reason & { isLink: boolean }): VNode {
  const [nama] = names
  return (
    <div>
      {isLink ? <a href={href}>{text}</a> : text}
      <Note
        text={
          nama && names.length > 2 ? say('dan_lain', { nama, jumlah: names.length - 1 }) : names.join(', ')
        }
      />
      <Doubts doubts={doubts} />
    </div>
  )
}

function Pages({ tasks, page, query }: Props): VNode | null {
  const last = Math.ceil(tasks.length / PAGE)
  if (last < 2) return null
  const hrefOf = (other: number): string => inboxHref({ ...query, halaman: String(other) })
  return (
    <p class="row">
      {page > 1 && <a href={hrefOf(page - 1)}>{say('kotak_tugas.sebelumnya')}</a>}
      <span class="dim">{say('label.bagian_dari', { jumlah: page, semua: last })}</span>
      {page < last && <a href={hrefOf(page + 1)}>{say('halaman_berikutnya')}</a>}
    </p>
  )
}

/** For an officer who is about to go to one village. */
function Villages({ villages, wilayah, query: { desa } }: Props): VNode | null {
  if (villages.length < 2 && !desa) return null
  return (
    <form class="row filters" action={INBOX}>
      <select name="desa" aria-label={say('kolom.desa')}>
        <option value="">{say('semua_wilayah')}</option>
        {villages
          .filter((kode) => wilayah.find(kode))
          .map((kode) => {
            const text = wilayah.path(kode).slice(-2).join(', ')
            return (
              <option value={kode} selected={kode === desa} lang={langOf(text)}>
                {text}
              </option>
            )
          })}
      </select>
      <button class="plain">{say('tampilkan')}</button>
    </form>
  )
}
