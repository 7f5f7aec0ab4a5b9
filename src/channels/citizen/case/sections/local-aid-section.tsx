import type { PageContext } from '../../../../platform/web/page.tsx'
import { formatPeriode } from '../../../../platform/lib/words/format.ts'
import { fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { anchorOfAid } from './aid-section.tsx'
import type { OwnCase } from '../own-case.ts'
import { openLocalAccount } from '../aid/account.ts'
import { BookPart, StateTag } from './book-part.tsx'
import type { ShownLocal } from '../aid/read-local-aid.ts'
import { AidReportForm, type ReportOutcome } from './report-section.tsx'
import { sayLocalName } from '../words/summary-words.ts'
import { sayPayDays } from '../../../../benefits/pembayaran/jadwal/say-pay-day.ts'

interface Props {
  context: PageContext
  own: OwnCase
  session: string
  newId(): string
  outcome: ReportOutcome | undefined
}

/** A card for each programme whose decree names the reader or her family. */
export function LocalAidSection(props: Props) {
  const local = props.own.saya?.local ?? []
  if (local.length === 0) return null
  return (
    <section id="bantuan-setempat">
      <h2 class="govuk-visually-hidden">{wordsIn(props.context.bahasa).saya.setempat.judul}</h2>
      {local.map((aid) => (
        <LocalCard {...props} aid={aid} />
      ))}
    </section>
  )
}

function LocalCard({ own, aid, ...form }: Props & { aid: ShownLocal }) {
  const { bahasa } = form.context
  const { saya } = wordsIn(bahasa)
  const { program, isReceiving, isCash } = aid
  const account = openLocalAccount(aid)
  return (
    <div class="kartu kartu--bantuan" id={anchorOfAid(program)}>
      <h3 class="govuk-heading-s">
        {sayLocalName(bahasa, aid)} {isReceiving && <StateTag bahasa={bahasa} account={account} />}
      </h3>
      <p class="govuk-body">{fill(saya.setempat.sampai, { bulan: formatPeriode(bahasa, aid.until) })}</p>
      {!isReceiving && account.payDays.length > 0 && (
        <p class="govuk-body">{sayPayDays(bahasa, account.payDays)}</p>
      )}
      <BookPart {...form} own={own} account={account} />
      {own.mayReport && (
        <AidReportForm {...form} program={program} kolom={isCash ? 'pembayaran' : 'lainnya'} />
      )}
    </div>
  )
}
