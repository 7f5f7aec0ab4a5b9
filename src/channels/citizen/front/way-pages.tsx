import type { ComponentChildren, VNode } from 'preact'
import { VERSI } from '../../../platform/lib/installation/version.ts'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { type RowLink, RowLinks } from '../../../platform/web/row-links.tsx'
import { type ReadOut, Voice } from '../help/voice.tsx'
import { MessageWay } from './front-pages.tsx'
import { listEasierWays, listPaperWays, listWrongWays, readOutWays } from './ways.ts'

interface Props {
  context: PageContext
}

/** The pages that the front page and the footer lead to for a further choice, by their path. */
export const WAY_PAGES: Readonly<Record<string, (props: Props) => VNode>> = {
  '/keliru': WrongPage,
  '/kemudahan': EasierPage,
  '/sms-kertas': PaperPage,
  '/lainnya': OtherPages,
}

function WrongPage({ context }: Props): VNode {
  const { depan } = wordsIn(context.bahasa)
  return (
    <WaysPage context={context} judul={depan.keliru.judul} list={listWrongWays} read={readOutWays.keliru} />
  )
}

function EasierPage({ context }: Props): VNode {
  const { judul, kata } = wordsIn(context.bahasa).depan.kemudahan
  return (
    <WaysPage context={context} judul={judul} list={listEasierWays} read={readOutWays.kemudahan}>
      <p class="govuk-body">{kata}</p>
      <MessageWay context={context} way="sms" />
    </WaysPage>
  )
}

function PaperPage({ context }: Props): VNode {
  const { depan } = wordsIn(context.bahasa)
  return (
    <WaysPage context={context} judul={depan.ponsel} list={listPaperWays} read={readOutWays.kertas}>
      <MessageWay context={context} way="sms" />
      <MessageWay context={context} way="whatsapp" />
      <p class="govuk-body">{depan.ponselKata}</p>
    </WaysPage>
  )
}

interface WaysProps extends Props {
  judul: string
  list: (bahasa: Bahasa) => RowLink[]
  read: ReadOut
  children?: ComponentChildren
}

function WaysPage({ context, judul, list, read, children }: WaysProps): VNode {
  return (
    <Page context={context} judul={judul} kembali={addressOf(context.bahasa, '/')}>
      <Voice context={context} read={read} />
      <h1 class="govuk-heading-l">{judul}</h1>
      {children}
      <RowLinks context={context} links={list(context.bahasa)} />
    </Page>
  )
}

/** What has no place of its own on the front page. */
function OtherPages({ context }: Props): VNode {
  const { umum, bantuan, daftar, depan, pelayanan, pendamping, selisih } = wordsIn(context.bahasa)
  const links = [
    ['/', umum.depan],
    ['/kasus', umum.kasus],
    ['/pelayanan', pelayanan.tautan],
    ['/berhenti', umum.berhentiKaki],
    ['/pendamping', pendamping.kaki],
    ['/bulan', depan.bulan],
    ['/daftar', daftar.judul],
    ['/log', selisih.judul],
    ['/bantuan/data', bantuan.topik.data.judul],
    ['/bantuan/aksesibilitas', umum.aksesibilitasKaki],
  ] as const
  return (
    <Page context={context} judul={umum.menuKaki} kembali={addressOf(context.bahasa, '/')}>
      <h1 class="govuk-heading-l">{umum.menuKaki}</h1>
      <LinkList context={context} links={links} />
      <p class="govuk-body-s">
        {umum.sumberWilayah} {`Setara ${VERSI}.`}
      </p>
    </Page>
  )
}
