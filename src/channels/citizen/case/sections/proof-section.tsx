import { addressOf, wordsIn } from '../../../../platform/lib/words/words.ts'
import { Button } from '../../../../platform/web/components/button/button.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import type { Shown } from '../../../../benefits/log/receipt/prove-own.ts'
import type { OwnCase } from '../own-case.ts'

/** The button for the file that proves the steps and places on this page. */
export function ProofSection({
  context,
  session,
  own,
}: {
  context: PageContext
  session: string
  own: OwnCase
}) {
  if (own.steps.length === 0) return null
  const { bukti: kata } = wordsIn(context.bahasa)
  return (
    <details class="tindakan tak-cetak">
      <summary>{kata.langkahJudul}</summary>
      <form method="post" action={addressOf(context.bahasa, '/kasus/catatan')}>
        <p class="govuk-body">{kata.langkah}</p>
        <input type="hidden" name="sesi" value={session} />
        <Button classes="tombol-kedua">{kata.simpanLangkah}</Button>
      </form>
    </details>
  )
}

/** A proof says nothing that the page does not. */
export function shownOf({ steps, audience, reason, bantuan, isBrief }: OwnCase, kode_kabkota: string): Shown {
  return {
    kode_kabkota,
    steps: steps.flatMap(({ perkara_id, urutan }) => (perkara_id && urutan ? [{ perkara_id, urutan }] : [])),
    showsResult: ({ alasan }) =>
      audience.isPerson && !isBrief && (alasan === null || alasan === reason?.kode),
    places: (bantuan?.list ?? []).flatMap(({ decided, program: { isPersonal }, isReceiving, whose }) =>
      decided ? [{ ...decided, isPersonal, isReceiving, whose }] : [],
    ),
  }
}
