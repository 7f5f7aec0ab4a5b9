import type { VNode } from 'preact'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { RoundField } from '../../../platform/web/exit-this-page.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { TiketPin } from '../../../platform/web/ticket-pin.tsx'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { WAY_IN } from '../../../records/individu/public.ts'
import { CODE_MINUTES, type CodeRequest, MOST_CODES } from '../../../administration/akses/code/code.ts'
import { CODE_PATH } from './offer.tsx'
import { Voice } from '../help/voice.tsx'
import { readOutTicket } from '../case/read/read-out-case.ts'
import { SendAgain } from '../../../platform/web/send-again.tsx'
import { LinkList } from '../../../platform/web/link-list.tsx'

export interface TicketFault {
  tiket?: boolean
  pin?: boolean
  /** The format is valid, but they open nothing. The page does not say which of the two is wrong. */
  isUnknown?: boolean
  /** The page was open for too long. */
  isOver?: boolean
}

interface WayInProps {
  context: PageContext
  /** As it was typed, or from the QR code of a card. */
  tiket?: string | undefined
  fault?: TicketFault | undefined
}

/** The one way in, for every ticket, card and code. The PIN is never shown again. */
export function WayInPage({ context, tiket, fault = {} }: WayInProps): VNode {
  const { umum, kasus, pendamping, jalan } = wordsIn(context.bahasa)
  const list = [
    ...(fault.isOver ? [{ text: kasus.tindakan.habis, href: '#tiket' }] : []),
    ...(fault.isUnknown ? [{ text: kasus.tidakCocok, href: '#tiket' }] : []),
    ...(fault.tiket ? [{ text: kasus.tiketGalat, href: '#tiket' }] : []),
    ...(fault.pin ? [{ text: kasus.pinGalat, href: '#pin' }] : []),
  ]
  return (
    <Page
      context={context}
      judul={kasus.judul}
      hasError={list.length > 0}
      kembali={addressOf(context.bahasa, '/')}
    >
      {list.length > 0 && (
        <ErrorSummary
          title={fault.isUnknown ? kasus.tidakCocok : umum.galatJudul}
          description={fault.isUnknown && `${kasus.tidakCocokKata} ${kasus.tidakCocokLangkah}`}
          list={list}
        />
      )}
      <Voice context={context} read={readOutTicket} />
      <h1 class="govuk-heading-l">{kasus.judul}</h1>
      {fault.isUnknown && !context.service?.desa && <SendAgain context={context} />}
      <p class="govuk-body">{tiket && list.length === 0 ? jalan.isiPin : jalan.isi}</p>
      <form method="post" action={addressOf(context.bahasa, '/kasus')} novalidate>
        <TiketPin context={context} tiket={tiket} galat={fault} />
        <Button>{jalan.buka}</Button>
      </form>
      {context.service?.hasSms && !context.service.desa && (
        <LinkList context={context} links={[['/cek', jalan.tanpaKartu]]} />
      )}
      <p class="govuk-body">{jalan.mintaKartu}</p>
      {!context.service?.desa && (
        <>
          <LostWays context={context} isTold={fault.isUnknown === true} />
          <LinkList context={context} links={[['/kasus/cabut', pendamping.cabut.judul]]} />
        </>
      )}
    </Page>
  )
}

/** How to get a new ticket or PIN. It is the same for everybody, whether they have a case or not. */
function LostWays({ context, isTold }: { context: PageContext; isTold: boolean }) {
  const { lupa } = wordsIn(context.bahasa).kasus
  const nomor = context.service?.nomorSms ?? ''
  return (
    <details class="tindakan">
      <summary>{lupa.judul}</summary>
      <div class="tindakan__isi">
        <p class="govuk-body">{lupa.kata}</p>
        <ul class="govuk-list govuk-list--bullet">
          {nomor !== '' && <li>{fill(lupa.sms, { nomor })}</li>}
          <li>{lupa.desa}</li>
          <li>{lupa.orang}</li>
        </ul>
        {!isTold && <SendAgain context={context} />}
      </div>
    </details>
  )
}

interface CodeProps {
  context: PageContext
  asked: CodeRequest
  fault?: 'bentuk' | 'keliru'
}

/** The same for everybody, whether a code is on its way or not. */
export function CodePage({ context, asked, fault }: CodeProps): VNode {
  const { umum, jalan } = wordsIn(context.bahasa)
  const { kode } = jalan
  const error = fault && kode[fault]
  return (
    <Page context={{ ...context, isOnce: true }} judul={kode.judul} hasError={error !== undefined}>
      {error && <ErrorSummary title={umum.galatJudul} list={[{ text: error, href: '#kode' }]} />}
      <h1 class="govuk-heading-l">{kode.judul}</h1>
      <p class="govuk-body">{context.isDemo ? kode.contoh : kode.jika}</p>
      <form method="post" action={addressOf(context.bahasa, `${CODE_PATH}/buka`)} novalidate>
        <RoundField context={context} />
        <input type="hidden" name="kode_masuk_id" value={asked.kode_masuk_id} />
        <input type="hidden" name="kode_kabkota" value={asked.kode_kabkota} />
        <Input
          name="kode"
          label={{ children: kode.nama, classes: 'govuk-label--s' }}
          hint={{ text: fill(kode.petunjuk, { menit: CODE_MINUTES }) }}
          inputmode="numeric"
          autocomplete="one-time-code"
          error={error ? { text: error, prefix: umum.galat } : undefined}
        />
        <Button>{jalan.buka}</Button>
      </form>
      <p class="govuk-body">{fill(kode.tidakDatang, { jumlah: MOST_CODES.day })}</p>
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, WAY_IN)}>
          {kode.lain}
        </a>
      </p>
    </Page>
  )
}
