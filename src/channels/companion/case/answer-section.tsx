import { Button } from '../../../platform/web/components/button/button.tsx'
import { Textarea } from '../../../platform/web/components/textarea/textarea.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'

/** What a companion typed as the client's answer, and why it could not be sent. */
export interface TypedAnswer {
  id: string
  jawaban: string
  galat?: 'kosong' | 'peka'
}

/** The same question as on the client's own page. */
export function AnswerSection(props: { context: PageContext; tiket: string; answer: TypedAnswer }) {
  const { context, tiket, answer } = props
  const words = wordsIn(context.bahasa)
  const { completeUsulan: kata } = words.kasus.tindakan.aksi
  const text = sayFault(context, answer)
  return (
    <form method="post" action={addressOf(context.bahasa, `/pendamping/kasus/${tiket}/jawaban`)} novalidate>
      <input type="hidden" name="id" value={answer.id} />
      <Textarea
        name="jawaban"
        label={{ children: kata.judul, classes: 'govuk-label--m' }}
        hint={{ text: kata.petunjuk }}
        value={answer.jawaban}
        {...(text !== undefined && { error: { text, prefix: words.umum.galat } })}
      />
      <Button>{kata.tombol}</Button>
    </form>
  )
}

export function sayFault({ bahasa }: PageContext, { galat }: Pick<TypedAnswer, 'galat'>): string | undefined {
  const { kasus, pendamping } = wordsIn(bahasa)
  if (galat === undefined) return undefined
  return galat === 'peka' ? pendamping.baru.catatanGalat : kasus.tindakan.aksi.completeUsulan.galat
}
