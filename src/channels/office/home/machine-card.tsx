import { say } from '../../../platform/lib/language.ts'
import type { MachineLine } from '../frame/office.ts'
import { KANTOR } from '../../../administration/kantor/kantor.ts'

/** The machine's faults, which stand above an administrator's work, or its other checks, which stand below. */
export function MachineCard({
  lines,
  isFaults = false,
  href = `${KANTOR}#cadangan`,
}: {
  lines: readonly MachineLine[]
  isFaults?: boolean
  /** Where to read more. */
  href?: string
}) {
  const shown = lines.filter(({ tone }) => (tone === 'bad') === isFaults)
  if (shown.length === 0) return null
  return (
    <section class="card">
      <h2>{say(isFaults ? 'mesin.gangguan' : 'mesin.judul')}</h2>
      {shown.map(({ title, tag, tone, text }) => (
        <p>
          <b>{title}</b> <span class={`tag ${tone}`}>{tag}</span> {text}
        </p>
      ))}
      <a href={href}>{say('mesin.rinci')}</a>
    </section>
  )
}
