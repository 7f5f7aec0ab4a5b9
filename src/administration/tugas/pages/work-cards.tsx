import type { VNode } from 'preact'
import { langOf, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { Due } from '../../../core/perkara/queue/due-tag.tsx'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { formatItemCount } from '../../../core/work/capped-count.ts'
import { isLate } from '../../../core/work/read-work.ts'
import {
  groupMatters,
  isOpportunity,
  listByKind,
  listInbox,
  listLate,
  sumMinutes,
  type Task,
} from '../inbox.ts'
import type { LateRow } from '../late-work.ts'
import type { Matter } from '../matters.ts'
import { inboxHref, type InboxQuery } from './inbox-address.ts'

interface Props {
  matters: readonly Matter[]
  now: Date
}

/** An officer's work by kind. Each count opens its rows in the inbox, and each reason the page where it is done. */
export function OwnWork({ matters, now, peran }: Props & { peran: string }): VNode {
  const all = listInbox(matters)
  const kinds = listByKind(matters)
  return (
    <section class="card work" id="menunggu">
      <h2>{say('menunggu_anda')}</h2>
      {all.length === 0 ? (
        <p>{`${say('tidak_menunggu')} ${say(`nanti.${peran}`)}`}</p>
      ) : (
        <>
          <p class="row">
            <a href={inboxHref()}>{say('kotak_tugas.jumlah', { jumlah: all.length })}</a>
            <Load tasks={all} query={{}} now={now} />
          </p>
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
              {kinds.map(({ kind, tasks }) => (
                <tr>
                  <td>
                    <a href={inboxHref({ golongan: kind })}>{say(`golongan.${kind}`)}</a>{' '}
                    <Reasons matters={tasks.flat()} />
                  </td>
                  <td class="n">{tasks.length}</td>
                  <td class="n">
                    <TaskDue matters={tasks.flat()} now={now} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </>
      )}
      {sumBy(kinds, ({ tasks }) => tasks.length) > all.length && (
        <span class="hint">{say('kotak_tugas.sekeluarga')}</span>
      )}
    </section>
  )
}

function Reasons({ matters }: Pick<Props, 'matters'>): VNode {
  return (
    <span class="hint reasons">
      {groupMatters(matters, ({ name }) => name).map(([{ text, href, listHref, perkara }], at) => (
        <>
          {at > 0 && ' '}
          <a href={perkara ? listHref : href}>{text}</a>
        </>
      ))}
    </span>
  )
}

/** From here on an estimate is given in hours. */
const MOST_MINUTES = 90

/** How long these rows may take, and a link to the late ones among them. */
export function Load({
  tasks,
  query,
  now,
}: {
  tasks: readonly Task[]
  query: InboxQuery
  now: Date
}): VNode | null {
  if (tasks.length === 0) return null
  const minutes = sumMinutes(tasks)
  const hours = tasks.flat().some(({ isCapped }) => isCapped) ? 'kotak_tugas.lebih_jam' : 'kotak_tugas.jam'
  const late = query.lewat ? [] : listLate(tasks, now)
  return (
    <>
      <span class="dim">
        {minutes < MOST_MINUTES
          ? say('kotak_tugas.menit', { jumlah: Math.ceil(minutes / 5) * 5 })
          : say(hours, { jumlah: Math.round(minutes / 60) })}
      </span>
      {late.length > 0 && (
        <a href={inboxHref({ ...query, lewat: 'ya' })}>
          {say('kotak_tugas.terlambat', { jumlah: late.length })}
        </a>
      )}
    </>
  )
}

/** When the first of these matters is due. */
export function TaskDue({ matters, now }: Props): VNode | null {
  const [first] = matters
  if (!first?.isUrgent) return first?.due ? <Due tenggat={first.due} now={now} /> : null
  return (
    <span class="tag bad">
      {say(matters.some((one) => isLate(one, now)) ? 'pertolongan.terlambat' : 'beranda.sekarang')}
    </span>
  )
}

/** What blocks nobody's aid and has no deadline, with the village that has most of it. */
export function Opportunities({
  matters,
  wilayah,
}: Pick<Props, 'matters'> & { wilayah: WilayahList }): VNode | null {
  const largestFirst = matters.filter(isOpportunity).sort((a, b) => (b.jumlah ?? 1) - (a.jumlah ?? 1))
  if (largestFirst.length === 0) return null
  return (
    <section class="card" id="peluang">
      <h2>{say('kotak_tugas.peluang')}</h2>
      <span class="hint">{say('kotak_tugas.peluang.petunjuk')}</span>
      <table>
        <tbody>
          {groupMatters(largestFirst, ({ name }) => name).map((same) => {
            const [{ text, listHref, kode_desa }] = same
            const most =
              kode_desa && same.length > 1 && say('kotak_tugas.terbanyak', { desa: wilayah.nama(kode_desa) })
            return (
              <tr>
                <td>
                  <a href={listHref}>{text}</a>
                  {most && (
                    <span class="hint" lang={langOf(most)}>
                      {most}
                    </span>
                  )}
                </td>
                <td class="n">{formatItemCount(same)}</td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </section>
  )
}

/** For a supervisor: what is late or held up, and who is awaited. */
export function LateWork({ rows, now }: { rows: readonly LateRow[]; now: Date }): VNode | null {
  if (rows.length === 0) return null
  return (
    <section class="card work" id="terlambat">
      <h2>{say('beranda.terlambat')}</h2>
      <table>
        <tbody>
          {rows.map(({ text, href, jumlah, due, awaited, remedy }) => (
            <tr>
              <td>
                {href ? <a href={href}>{text}</a> : text}{' '}
                <span class="hint">
                  {awaited}
                  {remedy && ' · '}
                  {remedy?.href ? <a href={remedy.href}>{remedy.text}</a> : remedy?.text}
                </span>
              </td>
              <td class="n">{jumlah}</td>
              <td class="n">{due && <Due tenggat={due} now={now} />}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
