import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { EmptyState, OfficeCard } from '../../../platform/web/office/card.tsx'
import type { OfficeIconName } from '../../../platform/web/office/office-icon.tsx'
import { FoldRow, ListRow, RowList } from '../../../platform/web/office/row.tsx'
import { Due } from '../../../core/perkara/queue/due-tag.tsx'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { formatItemCount } from '../../../core/work/capped-count.ts'
import type { WorkKind } from '../../../core/work/cost.ts'
import { isLate } from '../../../core/work/read-work.ts'
import {
  countTasks,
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

export const WORK_ICONS: Readonly<Record<WorkKind, OfficeIconName>> = {
  bahaya: 'siren',
  jawab: 'message-circle',
  kunjungan: 'map-pin',
  putusan: 'scale',
  perubahan: 'pencil',
  identitas: 'id-card',
  persetujuan: 'stamp',
  bulan: 'calendar-days',
  pembayaran: 'banknote',
  surat: 'mail',
  berkas: 'file-text',
  kantor: 'building-2',
}

/** So many rows fit the first screen of a laptop. */
const MOST_ROWS = 7

/** An officer's work. While few things wait, each has a row that opens its page; else each kind has one that opens the inbox. */
export function OwnWork({ matters, now, peran }: Props & { peran: string }): VNode {
  const all = listInbox(matters)
  if (all.length === 0)
    return (
      <OfficeCard title={say('menunggu_anda')} id="menunggu">
        <EmptyState icon="check" title={say('tidak_menunggu')}>
          {say(`nanti.${peran}`)}
        </EmptyState>
      </OfficeCard>
    )
  const kinds = listByKind(matters)
  const named = kinds.flatMap(({ tasks }) => groupMatters(tasks.flat(), ({ name }) => name))
  const isNamed = named.length <= MOST_ROWS
  const counted = isNamed ? sumBy(named, countTasks) : sumBy(kinds, ({ tasks }) => tasks.length)
  const total = (
    <>
      <a href={inboxHref()}>{say('kotak_tugas.jumlah', { jumlah: all.length })}</a>{' '}
      <Load tasks={all} query={{}} now={now} />
    </>
  )
  return (
    <OfficeCard title={say('menunggu_anda')} aside={total} id="menunggu">
      <RowList>
        {isNamed
          ? named.map((same) => <NamedRow same={same} now={now} />)
          : kinds.map((one) => <KindRow {...one} now={now} />)}
      </RowList>
      {counted > all.length && <span class="hint">{say('kotak_tugas.sekeluarga')}</span>}
    </OfficeCard>
  )
}

function NamedRow({ same, now }: { same: Task; now: Date }): VNode {
  const [{ text, cost, href, listHref, perkara }] = same
  return (
    <ListRow
      href={perkara ? listHref : href}
      icon={WORK_ICONS[cost.kind]}
      tone={cost.kind === 'bahaya' ? 'bad' : ''}
      title={`${text} · ${countTasks(same)}`}
      hint={say(`golongan.${cost.kind}`)}
      end={<TaskDue matters={same} now={now} />}
    />
  )
}

function KindRow({ kind, tasks, now }: { kind: WorkKind; tasks: readonly Task[]; now: Date }): VNode {
  const matters = tasks.flat()
  // no danger hides behind another
  const named = new Set((kind === 'bahaya' ? matters : matters.slice(0, 1)).map(({ text }) => text))
  return (
    <ListRow
      href={inboxHref({ golongan: kind })}
      icon={WORK_ICONS[kind]}
      tone={kind === 'bahaya' ? 'bad' : ''}
      title={`${say(`golongan.${kind}`)} · ${tasks.length}`}
      hint={say('beranda.berikutnya', { tugas: [...named].join('; ') })}
      end={<TaskDue matters={matters} now={now} />}
    />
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
  const named = groupMatters(largestFirst, ({ name }) => name)
  return (
    <OfficeCard id="peluang">
      <RowList>
        <FoldRow
          title={`${say('kotak_tugas.peluang')} · ${named.length}`}
          hint={say('kotak_tugas.peluang.petunjuk')}
        >
          <RowList>
            {named.map((same) => {
              const [{ text, listHref, kode_desa }] = same
              const most =
                kode_desa &&
                same.length > 1 &&
                say('kotak_tugas.terbanyak', { desa: wilayah.nama(kode_desa) })
              return (
                <ListRow
                  href={listHref}
                  title={text}
                  hint={most && <Marked text={most} />}
                  end={formatItemCount(same)}
                />
              )
            })}
          </RowList>
        </FoldRow>
      </RowList>
    </OfficeCard>
  )
}

/** For a supervisor: what is late or held up, and who is awaited. */
export function LateWork({ rows, now }: { rows: readonly LateRow[]; now: Date }): VNode | null {
  if (rows.length === 0) return null
  return (
    <OfficeCard title={say('beranda.terlambat')} id="terlambat">
      <table class="stack">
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
    </OfficeCard>
  )
}
