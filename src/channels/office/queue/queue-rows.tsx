import { kodeOf } from '../../../platform/lib/uuid.ts'
import { langOf } from '../../../platform/lib/language.ts'
import { Marked } from '../frame/in-language.tsx'
import type { CaseAct } from '../../../core/perkara/act.ts'
import type { Lines } from '../../../core/perkara/look.ts'
import { daysUntil, formatDay } from '../frame/clock.ts'
import { lastOf } from '../../../core/periode/wib.ts'
import { caseHref, type QueueQuery } from './queue-address.ts'
import type { QueueRow } from '../frame/queue-store.ts'
import { CellText } from '../frame/sections.tsx'
import { say } from '../frame/words.ts'

export interface RowsProps {
  jenis: string
  query: QueueQuery
  rows: readonly QueueRow[]
  /** Acts that can be taken on many cases at once, and the statuses in which cases wait for them. */
  bulk: readonly CaseAct[]
  choosable: ReadonlySet<string>
  now: Date
  /** Village and district. */
  villageOf: (kode: string) => readonly string[]
  /** What this officer may know about the cases before opening them. */
  lines: Lines
}

/** The cases of a page, each with a box to choose it for an act on many. */
export function Rows(props: RowsProps) {
  const { jenis, rows, query, now, bulk, choosable, villageOf, lines: own } = props
  const { columns, lines } = own
  // otherwise each row would say the same
  const hasStatus = new Set(rows.map(({ status }) => status)).size > 1
  const hasBoxes = rows.some(({ status }) => choosable.has(status))
  const titleOf = (id: string) => lines.get(id)?.title ?? say('buka', { kode: kodeOf(id) })
  return (
    <form class="queue">
      <div class="slide" tabIndex={0} role="region" aria-label={say('daftar')}>
        <table class="stack">
          <Head columns={columns} hasStatus={hasStatus} hasBoxes={hasBoxes} />
          <tbody>
            {rows.map(({ perkara_id, status, kode_desa, created_at, tenggat }) => (
              <tr>
                {hasBoxes && (
                  <td>
                    {choosable.has(status) && <Box perkara_id={perkara_id} title={titleOf(perkara_id)} />}
                  </td>
                )}
                <td>
                  <a href={caseHref(perkara_id, query)}>
                    <Marked text={titleOf(perkara_id)} />
                  </a>
                  <Note text={lines.get(perkara_id)?.note} />
                </td>
                <td>
                  <Marked text={villageOf(kode_desa)[0] ?? ''} />
                  <Note text={villageOf(kode_desa)[1]} />
                </td>
                {columns.map((name, n) => (
                  <td data-kolom={name}>
                    {lines.get(perkara_id)?.cells[n]?.map((cell) => (
                      <>
                        <CellText cell={cell} />{' '}
                      </>
                    ))}
                  </td>
                ))}
                {hasStatus && <td>{say(`status.${status}`)}</td>}
                <td class="n" data-kolom={say('kolom.tenggat')}>
                  <Due tenggat={tenggat} now={now} />
                  <Note text={say('masuk_pada', { kapan: formatDay(created_at) })} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {(hasBoxes ? bulk : []).map(({ tindakan }) => (
        <button class="plain" formaction={`/petugas/${jenis}/${tindakan}`}>
          {say('untuk_yang_dipilih', { tindakan: say(tindakan) })}
        </button>
      ))}
    </form>
  )
}

function Head(props: { columns: readonly string[]; hasStatus: boolean; hasBoxes: boolean }) {
  const { columns, hasStatus, hasBoxes } = props
  return (
    <thead>
      <tr>
        {hasBoxes && (
          <th scope="col">
            <span class="govuk-visually-hidden">{say('kolom.pilih')}</span>
          </th>
        )}
        {['kasus', 'desa'].map((key) => (
          <th scope="col">{say(`kolom.${key}`)}</th>
        ))}
        {columns.map((name) => (
          <th scope="col" lang={langOf(name)}>
            {name}
          </th>
        ))}
        {hasStatus && <th scope="col">{say('kolom.keadaan')}</th>}
        <th scope="col" class="n">
          {say('kolom.tenggat')}
        </th>
      </tr>
    </thead>
  )
}

function Box({ perkara_id, title }: { perkara_id: string; title: string }) {
  return (
    <input
      {...{ type: 'checkbox', name: 'pilih', value: perkara_id }}
      aria-label={say('pilih', { nama: title })}
    />
  )
}

function Note({ text }: { text: string | undefined }) {
  return text ? (
    <span class="hint" lang={langOf(text)}>
      {text}
    </span>
  ) : null
}

/** The remaining days, or how late the case is. */
export function Due({ tenggat, now }: { tenggat: Date; now: Date }) {
  const hari = daysUntil(now, lastOf(tenggat))
  if (hari < 0) return <span class="tag bad">{say('terlambat', { hari: -hari })}</span>
  return hari === 0 ? <span class="tag warn">{say('hari_ini')}</span> : say('hari_lagi', { hari })
}
