import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import type { WorkRow } from '../../../administration/tugas/own-work.ts'
import type { LateRow } from '../../../administration/tugas/late-work.ts'
import { formatWaiting } from '../../../core/perkara/queue/queue-store.ts'
import { isLate } from '../../../core/work/read-work.ts'
import { Due } from '../../../core/perkara/queue/due-tag.tsx'

interface Props<Row> {
  rows: readonly Row[]
  now: Date
}

/** The one table of all that waits for an officer. */
export function OwnWork({ rows, now, peran }: Props<WorkRow> & { peran: string }): VNode {
  return (
    <section class="card work" id="menunggu">
      <h2>{say('menunggu_anda')}</h2>
      {rows.length === 0 ? (
        <p>{`${say('tidak_menunggu')} ${say(`nanti.${peran}`)}`}</p>
      ) : (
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
            {rows.map((row) => (
              <tr>
                <td>
                  <a href={row.href}>{row.text}</a>
                </td>
                <td class="n">{formatWaiting(row)}</td>
                <td class="n">
                  {row.urgency === 'danger' || row.urgency === 'emergency' ? (
                    <span class="tag bad">
                      {say(isLate(row, now) ? 'pertolongan.terlambat' : 'beranda.sekarang')}
                    </span>
                  ) : (
                    row.due && <Due tenggat={row.due} now={now} />
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  )
}

/** For a supervisor: what is late or held up, and who is awaited. */
export function LateWork({ rows, now }: Props<LateRow>): VNode | null {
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
