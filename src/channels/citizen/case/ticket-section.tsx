import type { PageContext } from '../../../platform/web/page.tsx'
import { formatTanggalOf } from '../../../platform/web/words/format.ts'
import { type Bahasa, wordsIn } from '../../../platform/web/words/words.ts'
import type { TicketUse } from './ticket-use.ts'

const CLOCK = new Intl.DateTimeFormat('id', { timeStyle: 'short', timeZone: 'Asia/Jakarta' })

/** When the ticket was opened before. Whoever handed the PIN over could have opened it too. */
export function TicketOpenings({ context, ticket }: { context: PageContext; ticket: TicketUse }) {
  const { kasus } = wordsIn(context.bahasa)
  if (ticket.opened.length === 0) return <p class="govuk-body">{kasus.tiketBaru}</p>
  return (
    <>
      <p class="govuk-body">{kasus.tiketDibuka}</p>
      <ul class="govuk-list govuk-list--bullet">
        {ticket.opened.map((waktu) => (
          <li>{formatMoment(context.bahasa, waktu)}</li>
        ))}
      </ul>
      <p class="govuk-body">{kasus.tiketBukan}</p>
    </>
  )
}

function formatMoment(bahasa: Bahasa, waktu: Date): string {
  return `${formatTanggalOf(bahasa, waktu)}, ${CLOCK.format(waktu)} WIB`
}
