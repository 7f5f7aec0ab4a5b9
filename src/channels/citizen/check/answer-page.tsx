import {
  BannerHeading,
  NotificationBanner,
} from '../../../platform/web/components/notification-banner/notification-banner.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext, renderPage } from '../../../platform/web/page.tsx'
import type { CheckAnswer } from './check.ts'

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
