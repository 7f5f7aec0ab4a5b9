import type { Paragraph } from '../../../../core/perkara/citizen/citizen.ts'
import { type Bahasa, textOf } from '../../../../platform/lib/words/words.ts'
import { InsetText } from '../../../../platform/web/components/inset-text/inset-text.tsx'
import type { SummaryRow } from '../../../../platform/web/components/summary-list/summary-list.tsx'
import { Sentence } from '../../../../platform/web/sentence.tsx'
import type { OwnCase } from '../own-case.ts'

/** The rows that the kind of the case adds below its status. */
export function listOwnRows(bahasa: Bahasa, { part }: OwnCase): SummaryRow[] {
  return (part.rows?.(bahasa) ?? []).map(({ key, value, isRecorded }) => ({
    key: textOf(bahasa, key),
    value: isRecorded ? <strong lang="id">{value}</strong> : value,
  }))
}

/** The paragraphs that only the kind of the case has. */
export function OwnParagraphs({ bahasa, own }: { bahasa: Bahasa; own: OwnCase }) {
  return <>{own.part.paragraphs?.(bahasa, own).map((one) => renderParagraph(bahasa, one))}</>
}

function renderParagraph(bahasa: Bahasa, { style, texts, values, strong = {}, link }: Paragraph) {
  const bold = Object.entries(strong).map(([name, value]) => [name, <strong>{value}</strong>] as const)
  const sentences = texts.map((key, n) => (
    <>
      {n > 0 && ' '}
      <Sentence
        bahasa={bahasa}
        text={textOf(bahasa, key)}
        values={{ ...values, ...Object.fromEntries(bold) }}
      />
    </>
  ))
  if (link)
    return (
      <p class="govuk-body">
        <a class="govuk-link" href={link} rel="noreferrer">
          {sentences}
        </a>
      </p>
    )
  if (style === 'heading') return <h2 class="govuk-heading-m">{sentences}</h2>
  if (style === 'inset') return <InsetText>{sentences}</InsetText>
  return <p class={style === 'lead' ? 'govuk-body-l' : 'govuk-body'}>{sentences}</p>
}
