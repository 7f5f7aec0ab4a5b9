import type { ComponentChildren, VNode } from 'preact'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { Helplines } from '../danger/danger-notice.tsx'
import { ASKED_DANGERS } from '../visit/read-visit.ts'

interface Props {
  context: PageContext
  isi: 'luring' | 'antre' | 'penuh' | 'ditolak' | 'kosong'
}

/** What the service worker shows without a connection. It puts the unsent answers into the hidden form. */
export function OfflinePage({ context, isi }: Props): VNode {
  const { bahasa } = context
  const { ponsel, bantuan, kunjungi } = wordsIn(bahasa)
  const { judul, kata } = ponsel[isi]
  const isUnsent = isi === 'antre' || isi === 'penuh'
  return (
    <Page context={{ ...context, hasExit: isUnsent, isOnce: isi === 'penuh' }} judul={judul}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body" data-menunggu={isi === 'antre' ? '' : undefined}>
        {kata}
      </p>
      {isi === 'antre' && <p class="govuk-body">{ponsel.keluar}</p>}
      {isi === 'penuh' && (
        <form method="post" hidden>
          <button class="govuk-button">{ponsel.ditolak.kirim}</button>
        </form>
      )}
      {isUnsent ? (
        <>
          <h2 class="govuk-heading-m">{ponsel.gawat}</h2>
          <Helplines bahasa={bahasa} dangers={ASKED_DANGERS} />
        </>
      ) : (
        <>
          <SavedLink bahasa={bahasa} />
          <LinkList
            context={context}
            links={[
              ['/kunjungi', kunjungi.judul],
              ['/bantuan', bantuan.judul],
            ]}
          />
        </>
      )}
      {isi === 'ditolak' && <Notices bahasa={bahasa} />}
    </Page>
  )
}

/** offline.js shows it on a telephone that keeps a page. */
export function SavedLink({ bahasa }: { bahasa: Bahasa }): VNode {
  return (
    <p class="govuk-body" id="salinan" hidden>
      <a class="govuk-link tautan-besar" href={addressOf(bahasa, '/tersimpan')}>
        {wordsIn(bahasa).ponsel.buka}
      </a>
    </p>
  )
}

/** offline.js fills one of these in for each form that this telephone has kept. That of an earlier release takes the first. */
function Notices({ bahasa }: { bahasa: Bahasa }): VNode {
  const { ponsel, usul } = wordsIn(bahasa)
  const { antre, ditolak } = ponsel
  const remove = (
    <button type="button" class="govuk-button tombol-kedua">
      {ponsel.hapus}
    </button>
  )
  const link = (text: string): VNode => (
    <p class="govuk-body">
      <a class="govuk-link tautan-besar" href={addressOf(bahasa, '/usul')}>
        {text}
      </a>
    </p>
  )
  return (
    <>
      <Notice kind="ditolak" title={ditolak.judul}>
        <p class="govuk-body">
          {ditolak.kata} {ditolak.keluar}
        </p>
        <details class="tindakan">
          <summary>{ditolak.tulisan}</summary>
          <p class="govuk-body" data-isi="tulisan" />
        </details>
        <button class="govuk-button">{ditolak.kirim}</button> {remove}
      </Notice>
      <Notice kind="diteruskan" title={ponsel.diteruskan.judul}>
        <p class="govuk-body">{ponsel.diteruskan.kata}</p>
        <button class="govuk-button">{ditolak.kirim}</button> {remove}
      </Notice>
      <Notice kind="antre" title={antre.judul}>
        <p class="govuk-body" data-menunggu>
          {antre.kata}
        </p>
      </Notice>
      <Notice kind="tiket" title={ponsel.sampai}>
        <Ticket bahasa={bahasa}>{remove}</Ticket>
      </Notice>
      <Notice kind="sampai" title={ponsel.sampai}>
        {remove}
      </Notice>
      <Notice kind="selesai" title={ponsel.sampai}>
        {link(ponsel.tiket)}
        {remove}
      </Notice>
      <Notice kind="separuh" title={ponsel.separuh}>
        {link(usul.lanjutkan)}
        {remove}
      </Notice>
    </>
  )
}

function Ticket({ bahasa, children }: { bahasa: Bahasa; children: ComponentChildren }): VNode {
  const { ponsel, usul } = wordsIn(bahasa)
  return (
    <details class="tindakan">
      <summary>{ponsel.tiket}</summary>
      <div class="tindakan__isi">
        <p class="govuk-body" data-isi="nama" />
        <p class="govuk-body">
          {usul.terimaTiket} <strong class="kode" data-isi="tiket" />
        </p>
        <p class="govuk-body">
          {usul.terimaPin} <strong class="kode" data-isi="pin" />
        </p>
        <p class="govuk-body">
          {usul.terimaKata} {usul.terimaJaga}
        </p>
        {children}
      </div>
    </details>
  )
}

function Notice({
  kind,
  title,
  children,
}: {
  kind: string
  title: string
  children: ComponentChildren
}): VNode {
  return (
    <template id={kind}>
      <form method="post" class="govuk-inset-text" data-kiriman={kind}>
        <h2 class="govuk-heading-m">{title}</h2>
        {children}
      </form>
    </template>
  )
}
