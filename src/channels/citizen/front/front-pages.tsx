import type { VNode } from 'preact'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { DIAL } from '../../../platform/web/dial.ts'
import { findOfficeName } from '../../../platform/web/page-header.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { SavedLink } from './offline-pages.tsx'
import { Sentence } from '../../../platform/web/sentence.tsx'
import { RowLinks } from '../../../platform/web/row-links.tsx'
import { Voice } from '../help/voice.tsx'
import { listFrontWays, readOutFront } from './ways.ts'

/** The front page: every way in, on the first screen of a telephone. */
export function FrontPage({ context, more }: { context: PageContext; more: VNode | null }) {
  const { depan, umum } = wordsIn(context.bahasa)
  const hasSms = Boolean(context.service?.nomorSms)
  const { tiles, visit, rows } = listFrontWays(context.bahasa, hasSms)
  const runBy = findOfficeName(context)
  return (
    <Page context={context} judul={depan.judul}>
      <div class="depan">
        <h1 class="govuk-heading-l">{depan.judul}</h1>
        {runBy && (
          <p class="depan__kantor" lang="id">
            {runBy}
          </p>
        )}
        <p class="depan__gratis">{depan.pembuka}</p>
        <Voice context={context} read={(bahasa) => readOutFront(bahasa, hasSms)} />
      </div>
      <SavedLink bahasa={context.bahasa} />
      <RowLinks context={context} links={tiles} look="ubin" />
      <RowLinks context={context} links={visit} look="utama" />
      <RowLinks context={context} links={rows} />
      <p class="govuk-body-s">
        {umum.gratis} {depan.data}{' '}
        <a class="govuk-link" href={addressOf(context.bahasa, '/bantuan/data')}>
          {depan.dataSiapa}
        </a>
      </p>
      {more}
    </Page>
  )
}

/** Which word to send to which number. */
export function MessageWay({ context, way }: { context: PageContext; way: 'sms' | 'whatsapp' }) {
  const { depan, whatsapp } = wordsIn(context.bahasa)
  const nomor = way === 'sms' ? context.service?.nomorSms : context.service?.nomorWhatsapp
  if (!nomor) return null
  const link = (
    <a class="govuk-link" href={DIAL[way](nomor)}>
      {nomor}
    </a>
  )
  return (
    <p class="govuk-body">
      <Sentence
        bahasa={context.bahasa}
        text={way === 'sms' ? depan.sms : whatsapp.depan}
        values={{ nomor: link }}
      />
    </p>
  )
}
