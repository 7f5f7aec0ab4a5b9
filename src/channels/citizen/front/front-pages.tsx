import type { ComponentChildren, VNode } from 'preact'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { DIAL } from '../../../platform/web/dial.ts'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { SavedLink } from './offline-pages.tsx'
import { Sentence } from '../../../platform/web/sentence.tsx'
import { WAY_IN } from '../../../records/individu/akses.ts'

/** What people do here, with the drawing beside it: lines on a field of 40 by 40. */
const CHOICES = [
  ['cek', 'M17 6a11 11 0 100 22 11 11 0 000-22M25 25l10 10M12 17l4 4 7-8'],
  ['kasus', 'M8 5h18l6 6v24H8zM14 17h12M14 23h12M14 29h7'],
  ['kunjungi', 'M6 19L20 7l14 12M10 16v18h20V16M20 20v9M15.5 24.5h9'],
  ['usul', 'M14 7a6 6 0 100 12 6 6 0 000-12M4 33c0-8 4-12 10-12s10 4 10 12M31 12v12M25 18h12'],
] as const
const WRONG = 'M6 7h28v20H18l-8 7v-7H6zM20 12v7M20 22.5v.2'

/** The front page: what the service is, that it is free, and the things that people can do here. */
export function FrontPage({ context, more }: { context: PageContext; more: VNode | null }) {
  const { depan, jalan, umum, usul } = wordsIn(context.bahasa)
  const to = (path: string) => addressOf(context.bahasa, path)
  const wrong = [
    ['/usul?untuk=diri&minta=perubahan&keliru=pembayaran', usul.pertanyaan.keliru.pilihan.pembayaran.teks],
    ['/usul?untuk=diri&minta=perubahan', depan.keliru.data],
    ['/sanggah', depan.sanggah.judul],
    ['/aduan', depan.keliru.pungutan],
  ] as const
  return (
    <Page context={context} judul={depan.judul}>
      <h1 class="govuk-heading-xl">{depan.judul}</h1>
      <SavedLink bahasa={context.bahasa} />
      <p class="govuk-body-l">{depan.pembuka}</p>
      <p class="govuk-body">
        <strong>{umum.gratis}</strong>
      </p>
      <ul class="pilihan">
        {CHOICES.map(([pilihan, lines]) => (
          <Choice lines={lines} isWide={pilihan === 'kunjungi'}>
            <a class="pilihan__tautan" href={to(pilihan === 'kasus' ? WAY_IN : `/${pilihan}`)}>
              {pilihan === 'kasus' ? jalan.judul : depan[pilihan].judul}
            </a>
            <p class="govuk-body">{depan[pilihan].kata}</p>
            {pilihan === 'usul' && (
              <a class="govuk-link tautan-besar" href={to('/pelayanan')}>
                {wordsIn(context.bahasa).pelayanan.tautan}
              </a>
            )}
          </Choice>
        ))}
        <Choice lines={WRONG}>
          <h2 class="govuk-heading-m">{depan.keliru.judul}</h2>
          {wrong.map(([path, text]) => (
            <a class="govuk-link tautan-besar" href={to(path)}>
              {text}
            </a>
          ))}
        </Choice>
      </ul>
      <p class="govuk-body">
        {depan.data}{' '}
        <a class="govuk-link" href={to('/bantuan/data')}>
          {depan.dataSiapa}
        </a>
      </p>
      {more}
      <OtherWays context={context} />
    </Page>
  )
}

function Choice(props: { lines: string; isWide?: boolean; children: ComponentChildren }) {
  return (
    <li class={props.isWide ? 'pilihan__lebar' : undefined}>
      <svg viewBox="0 0 40 40" aria-hidden="true">
        <path d={props.lines} />
      </svg>
      <div>{props.children}</div>
    </li>
  )
}

/** On paper, by SMS, and what everybody may read. */
function OtherWays({ context }: { context: PageContext }) {
  const { bantuan, daftar, depan, formulir, kertas } = wordsIn(context.bahasa)
  const links = [
    ['/formulir.pdf', formulir.unduh],
    ['/formulir.pdf?besar=ya', formulir.unduhBesar],
    ['/formulir.pdf?jenis=sanggahan', kertas.sanggahan.unduh],
    ['/formulir.pdf?jenis=keberatan', kertas.keberatan.unduh],
    ['/bantuan', bantuan.judul],
    ['/bulan', depan.bulan],
    ['/daftar', daftar.judul],
    ['/log', wordsIn(context.bahasa).selisih.judul],
  ] as const
  return (
    <>
      <h2 class="govuk-heading-m">{depan.ponsel}</h2>
      <p class="govuk-body">{depan.ponselKata}</p>
      <MessageWay context={context} way="sms" />
      <MessageWay context={context} way="whatsapp" />
      <LinkList context={context} links={links} />
    </>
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
