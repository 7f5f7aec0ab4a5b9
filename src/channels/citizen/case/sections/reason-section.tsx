import { SummaryList } from '../../../../platform/web/components/summary-list/summary-list.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { formatTanggal } from '../../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import type { OwnCase } from '../own-case.ts'
import { sayAlasan, saySyarat } from '../words/reason-words.ts'

/**
 * The reason in the language of the page, from its code, and the officer's own text for this person, in Indonesian.
 * On an Indonesian page the officer's text replaces the standard text. A refusal also says how to appeal.
 */
export function ReasonSection({ context, own }: { context: PageContext; own: OwnCase }) {
  const { kasus: kata } = wordsIn(context.bahasa)
  const words = own.reason && sayAlasan(context.bahasa, own.reason)
  const officer = own.status === 'perlu_dilengkapi' ? null : own.words
  if (!words && officer === null && !own.isReasonClosed) return null
  // the text is the ministry's own, and no officer's explanation
  const isQuoted = own.reason?.kode === 'kementerian.beralasan'
  const isTooLate = own.isPastContest && own.reason && /keberatan/.test(sayAlasan('id', own.reason).ubah)
  return (
    <>
      <section>
        <h2 class="govuk-heading-m">{kata.alasan}</h2>
        {own.isReasonClosed && <p class="govuk-body">{kata.alasanTertutup}</p>}
        {words && (officer === null || isQuoted || context.bahasa !== 'id') && (
          <p class="govuk-body" lang={words.lang}>
            {words.kata}
          </p>
        )}
        {officer !== null && (
          <p class="govuk-body">
            {!isQuoted && <strong>{kata.perkara.penjelasan}:</strong>} <span lang="id">{officer}</span>
          </p>
        )}
        {own.criterion && <CriterionPart context={context} criterion={own.criterion} />}
        {own.reason && words && (
          <SummaryList
            rows={[
              ...(isTooLate ? [] : [{ key: kata.ubah, value: <span lang={words.lang}>{words.ubah}</span> }]),
              { key: kata.dasar, value: <span lang="id">{own.reason.dasar}</span> },
            ]}
          />
        )}
      </section>
      {own.forms.some(({ tindakan }) => tindakan === 'submitKeberatan') && (
        <KeberatanSection context={context} own={own} />
      )}
    </>
  )
}

/** Without a visit's findings the text lists every criterion of poverty, which would double the page: it is folded. */
function CriterionPart({
  context,
  criterion,
}: {
  context: PageContext
  criterion: NonNullable<OwnCase['criterion']>
}) {
  const text = saySyarat(context.bahasa, criterion)
  if (!('kriteria' in criterion) || criterion.isVisited) return <p class="govuk-body">{text}</p>
  const [lead, ...list] = text.split(': ')
  return (
    <details class="tindakan">
      <summary>{lead}</summary>
      <p class="govuk-body">{list.join(': ')}</p>
    </details>
  )
}

/** Which of the ways to appeal says who decides. */
const WHO_DECIDES = 2

function KeberatanSection({ context, own }: { context: PageContext; own: OwnCase }) {
  const { kasus: kata } = wordsIn(context.bahasa)
  const until = own.contestUntil ?? ''
  const ways = own.isMinistrys
    ? kata.keberatanCara.with(WHO_DECIDES, kata.perkara.kementerian.diajukan)
    : kata.keberatanCara
  return (
    <section class="kartu">
      <h2 class="govuk-heading-m">{kata.keberatan}</h2>
      <p class="govuk-body">{fill(kata.keberatanKata, { tanggal: formatTanggal(context.bahasa, until) })}</p>
      <ol class="govuk-list langkah">
        {ways.map((one) => (
          <li>{one}</li>
        ))}
      </ol>
      <p class="govuk-body">
        <a class="govuk-link" href={addressOf(context.bahasa, '/formulir.pdf?jenis=keberatan')}>
          {wordsIn(context.bahasa).kertas.keberatan.unduh}
        </a>
      </p>
    </section>
  )
}
