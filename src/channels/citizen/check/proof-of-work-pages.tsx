import { Button } from '../../../platform/web/components/button/button.tsx'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { OFFLINE } from '../../../platform/web/client/offline.ts'
import type { TypedCheck } from './check.ts'

interface WorkProps {
  context: PageContext
  isian: TypedCheck
  tugas: string
}

/**
 * Shown when too many questions come in: the browser does the proof of work by itself and then sends the question.
 * The page is the same for every person asked about. Without a script it explains the other ways, and the form keeps
 * what was typed.
 */
export function WorkPage({ context, isian, tugas }: WorkProps) {
  const { cek } = wordsIn(context.bahasa)
  const nomor = context.service?.nomorSms ?? ''
  return (
    <Page
      context={{ ...context, path: '/cek' }}
      judul={cek.kerjaJudul}
      kembali={addressOf(context.bahasa, '/cek')}
    >
      <h1 class="govuk-heading-l">{cek.kerjaJudul}</h1>
      <p class="govuk-body">{cek.kerjaKata}</p>
      <p class="govuk-body" role="status" />
      <form
        method="post"
        action={addressOf(context.bahasa, '/cek')}
        novalidate
        data-tugas={tugas}
        data-sebentar={cek.kerjaSebentar}
      >
        {Object.entries(isian).map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
        <input type="hidden" name="tugas" value={tugas} />
        <input type="hidden" name="jawaban" value="" />
        <script type="module" src={OFFLINE.kerjaPath} />
        <h2 class="govuk-heading-m">{cek.kerjaLainJudul}</h2>
        <ul class="govuk-list govuk-list--bullet">
          {cek.kerjaLain
            .filter((cara) => nomor !== '' || !cara.includes('{nomor}'))
            .map((cara) => (
              <li>{fill(cara, { nomor })}</li>
            ))}
        </ul>
        <Button classes="tombol-kedua">{cek.kerjaLagi}</Button>
      </form>
    </Page>
  )
}
