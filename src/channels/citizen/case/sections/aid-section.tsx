import type { VNode } from 'preact'
import { formatPeriode } from '../../../../platform/lib/words/format.ts'
import { fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { listAccounts } from '../summary.ts'
import { AidCard } from './aid-card.tsx'
import { BookPart, hasBook, isInOrder } from './book-part.tsx'
import { Fold } from './fold.tsx'
import { PenilaianSection } from './penilaian-section.tsx'
import { type AidProps, isMistyped } from './wrong-form.tsx'

/** Below the cards: all payments with the scorecard, the programmes that are meant for others, and where the page has its facts from. */
export function AidSection(props: AidProps): VNode | null {
  const { context, own, outcome } = props
  const { kasus, saya } = wordsIn(context.bahasa)
  const { bantuan } = own
  const [theirs, others] = listAccounts(own)
  const books = theirs.filter(hasBook)
  const scorecard = <PenilaianSection {...props} outcome={outcome.penilaian} />
  if (!bantuan && books.length === 0) return scorecard
  return (
    <section id="bantuan">
      {books.length > 0 && (
        <Fold
          title={saya.lipat.buku}
          icon="book"
          isOpen={
            outcome.penilaian?.isDone === false ||
            books.some((one) => isInOrder(one) && isMistyped(outcome, one))
          }
        >
          {books.map((account) => (
            <BookPart {...props} account={account} />
          ))}
          {scorecard}
        </Fold>
      )}
      {books.length === 0 && scorecard}
      {others.length > 0 && (
        <Fold
          title={saya.lipat.program}
          icon="wallet"
          isOpen={others.some((one) => isMistyped(outcome, one))}
        >
          {others.map((account) => (
            <AidCard {...props} account={account} next={null} above={[]} />
          ))}
        </Fold>
      )}
      {bantuan && (
        <p class="govuk-body-s">
          {bantuan.isRecorded
            ? kasus.bantuan.tercatat
            : fill(kasus.bantuan.kata, { bulan: formatPeriode(context.bahasa, bantuan.periode) })}{' '}
          {own.access?.isCard && saya.kartu}
        </p>
      )}
    </section>
  )
}
