import type { PageContext } from '../../../platform/web/page.tsx'
import { formatTanggalOf, formatTanggal } from '../../../platform/lib/words/format.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { Sentence } from '../../../platform/web/sentence.tsx'
import type { OwnCase } from './own-case.ts'
import { sayAlasanSanggahan } from './reason-words.ts'

const ENDS = ['concludeSanggahan', 'withdrawSanggahan']

/** Somebody objected to the reader's data: why, the deadline for an answer, and the result. Never who objected. */
export function SubjectSection({ context, own }: { context: PageContext; own: OwnCase }) {
  const { kasus: kata } = wordsIn(context.bahasa).sanggah
  if (!own.sanggahan) return null
  const { alasan_sanggahan, jawab_sampai } = own.sanggahan
  const isOpen = own.forms.some(({ tindakan }) => tindakan === 'answerSanggahan')
  const answers = own.steps.filter(({ tindakan }) => tindakan === 'answerSanggahan')
  const isOver = own.steps.some(({ tindakan }) => ENDS.includes(tindakan))
  return (
    <>
      <p class="govuk-body-l">{kata.tidakBerubah}</p>
      <h2 class="govuk-heading-m">{kata.mengapa}</h2>
      <p class="govuk-body">{sayAlasanSanggahan(context.bahasa, alasan_sanggahan)}</p>
      {isOpen && jawab_sampai !== null && (
        <p class="govuk-body">
          <Sentence
            bahasa={context.bahasa}
            text={kata.jawabSampai}
            values={{ tanggal: <strong>{formatTanggal(context.bahasa, jawab_sampai)}</strong> }}
          />{' '}
          {kata.jawabCara}
        </p>
      )}
      {answers.map(({ waktu }) => (
        <p class="govuk-body">{fill(kata.sudahJawab, { tanggal: formatTanggalOf(context.bahasa, waktu) })}</p>
      ))}
      {!isOpen && !isOver && <p class="govuk-body">{kata.sedangDiperiksa}</p>}
      {isOver && (
        <>
          <h2 class="govuk-heading-m">{kata.hasil}</h2>
          <p class="govuk-body">{own.status === 'terbukti' ? kata.hasilTerbukti : kata.hasilLain}</p>
        </>
      )}
    </>
  )
}
