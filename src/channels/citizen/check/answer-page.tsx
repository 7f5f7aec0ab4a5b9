import { render } from 'preact-render-to-string'
import { Button } from '../../../platform/web/components/button/button.tsx'
import {
  BannerHeading,
  NotificationBanner,
} from '../../../platform/web/components/notification-banner/notification-banner.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/web/words/words.ts'
import { Page, type PageContext, renderPage } from '../../../platform/web/page.tsx'
import { KANTOR_DESA } from '../help/kantor-pages.tsx'
import type { CheckAnswer, TypedCheck } from './check.ts'

/** Stands in the page where the question is repeated. */
export const ASKED = '\u{e000}'

/** The page with an answer, without what was asked. */
export function renderAnswer(context: PageContext, jawaban: CheckAnswer): string {
  const { cek, umum } = wordsIn(context.bahasa)
  const kata = cek.jawaban[jawaban]
  const to = (path: string) => addressOf(context.bahasa, path)
  return renderPage(
    <Page context={{ ...context, path: '/cek' }} judul={kata.judul}>
      <NotificationBanner title={umum.hasil} titleLevel={2} isSuccess={jawaban === 'terdaftar'} role="alert">
        <h1 class="govuk-heading-l">{kata.judul}</h1>
        <BannerHeading>{kata.kata}</BannerHeading>
      </NotificationBanner>
      {ASKED}
      <h2 class="govuk-heading-m">{kata.langkahJudul}</h2>
      <ol class="govuk-list langkah">
        {kata.langkah.map((langkah) => (
          <li>{langkah}</li>
        ))}
      </ol>
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={to('/usul')}>
          {cek.usulkan}
        </a>
        <br />
        <a class="govuk-link tautan-besar" href={to('/kasus')}>
          {cek.sudahUsul}
        </a>
      </p>
    </Page>,
  )
}

/** Repeats the question, with a button that opens the form with the same answers to correct them. */
export function renderAsked(
  bahasa: Bahasa,
  isian: TypedCheck,
  tempat: string,
  tanggal_lahir: string,
): string {
  const { cek, bantuan } = wordsIn(bahasa)
  const { judul } = bantuan.kantorDesa
  const lahir = tanggal_lahir.split('-').map(Number).toReversed().join('-')
  return render(
    <>
      <SummaryList
        rows={[
          { key: cek.nama, value: isian.nama_lengkap },
          { key: cek.lahir, value: lahir },
          {
            key: cek.desa,
            value: tempat,
            actions: [{ href: addressOf(bahasa, `${KANTOR_DESA}?wilayah=${isian.kode_desa}`), text: judul }],
          },
        ]}
      />
      <form method="post" action={addressOf(bahasa, '/cek')}>
        {Object.entries(isian).map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
        <input type="hidden" name="ulang" value="ya" />
        <Button classes="tombol-kedua">{cek.ulang}</Button>
      </form>
    </>,
  )
}
