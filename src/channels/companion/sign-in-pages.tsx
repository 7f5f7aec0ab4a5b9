import { Button } from '../../platform/web/components/button/button.tsx'
import { Input } from '../../platform/web/components/input/input.tsx'
import { InsetText } from '../../platform/web/components/inset-text/inset-text.tsx'
import { addressOf, wordsIn } from '../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../platform/web/page.tsx'

/** Sign-in needs a script, because passkeys don't work without one; the page says what to do without it. */
export function SignInPage({ context, scriptPath }: { context: PageContext; scriptPath: string }) {
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <Page context={{ ...context, path: '/pendamping/masuk' }} judul={kata.masuk.judul}>
      <h1 class="govuk-heading-l">{kata.masuk.judul}</h1>
      <p class="govuk-body">{kata.pembuka}</p>
      <p class="govuk-body">{kata.masuk.kata}</p>
      <NotYetDone context={context} />
      <form method="post" action={addressOf(context.bahasa, '/pendamping/masuk')} data-kunci="masuk">
        <Button>{kata.masuk.tombol}</Button>
      </form>
      <p class="govuk-body">
        <a class="govuk-link" href={addressOf(context.bahasa, '/pendamping/daftar')}>
          {kata.masuk.pertama}
        </a>
      </p>
      <h2 class="govuk-heading-m">{kata.masuk.akreditasi}</h2>
      <p class="govuk-body">{kata.masuk.akreditasiKata}</p>
      <p class="govuk-body">
        <a class="govuk-link" href={addressOf(context.bahasa, '/bantuan/kantor')}>
          {kata.masuk.hubungi}
        </a>
      </p>
      <script src={scriptPath} type="module" />
    </Page>
  )
}

/** `kode`: the code that the invitation's link has brought, or ''. */
export function DaftarPage(props: { context: PageContext; scriptPath: string; kode: string }) {
  const { context, scriptPath, kode } = props
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <Page
      context={{ ...context, path: `/pendamping/daftar${kode && `?kode=${kode}`}` }}
      judul={kata.daftar.judul}
      kembali={addressOf(context.bahasa, '/pendamping/masuk')}
    >
      <h1 class="govuk-heading-l">{kata.daftar.judul}</h1>
      <p class="govuk-body">{kata.daftar.kata}</p>
      <NotYetDone context={context} />
      <form method="post" action={addressOf(context.bahasa, '/pendamping/daftar')} data-kunci="daftar">
        <Input
          name="kode"
          label={{ children: kata.daftar.kode, classes: 'govuk-label--s' }}
          hint={{ text: kata.daftar.kodePetunjuk }}
          value={kode || undefined}
          autocomplete="off"
          spellcheck={false}
        />
        <Button>{kata.daftar.tombol}</Button>
      </form>
      <script src={scriptPath} type="module" />
    </Page>
  )
}

function NotYetDone({ context }: { context: PageContext }) {
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <>
      <noscript>
        <InsetText>{kata.tanpaSkrip}</InsetText>
      </noscript>
      <div id="belum-berhasil" role="alert" tabindex={-1} hidden>
        <InsetText>
          {kata.belumBerhasil} <span lang="id" data-kata="" />
        </InsetText>
      </div>
    </>
  )
}

/** Shown when the button was pressed in a browser without scripts: explains what to do. */
export function NoScriptPage({ context }: { context: PageContext }) {
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <Page context={{ ...context, path: '/pendamping/masuk' }} judul={kata.masuk.judul}>
      <h1 class="govuk-heading-l">{kata.masuk.judul}</h1>
      <p class="govuk-body">{kata.tanpaSkrip}</p>
    </Page>
  )
}
