import { Tag } from '../../../platform/web/components/tag/tag.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { anchorOfAid } from './aid-section.tsx'
import type { OwnCase } from './own-case.ts'
import { PaymentPart } from './payment-part.tsx'
import type { ShownLocal } from './read-local-aid.ts'
import { AidReportForm, type ReportOutcome } from './report-section.tsx'
import { sayLocalName, sayLocalWorth } from './summary-words.ts'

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
      <h2 class="govuk-heading-m">{wordsIn(props.context.bahasa).saya.setempat.judul}</h2>
      {local.map((aid) => (
        <LocalCard {...props} aid={aid} />
      ))}
    </section>
  )
}

function LocalCard({ own, aid, ...form }: Props & { aid: ShownLocal }) {
  const { bahasa } = form.context
  const { kasus, saya } = wordsIn(bahasa)
  const { program, isReceiving, isCash, payments, writtenOff } = aid
  const worth = sayLocalWorth(bahasa, aid)
  const months = writtenOff.map((month) => formatPeriode(bahasa, month)).join(', ')
  return (
    <div class="kartu kartu--bantuan" id={anchorOfAid(program)}>
      <h3 class="govuk-heading-s">
        {sayLocalName(bahasa, aid)} {isReceiving && <Tag classes="tanda--baik">{kasus.bantuan.terima}</Tag>}
      </h3>
      <p class="govuk-body">
        {worth && <strong>{worth}.</strong>}{' '}
        {fill(saya.setempat.sampai, { bulan: formatPeriode(bahasa, aid.until) })}
      </p>
      <PaymentPart bahasa={bahasa} program={program} payments={payments} isMoney={isCash} />
      {months && <p class="govuk-body">{fill(saya.setempat.gugur, { bulan: months })}</p>}
      {own.mayReport && (
        <AidReportForm {...form} program={program} kolom={isCash ? 'pembayaran' : 'lainnya'} />
      )}
    </div>
  )
}
