import type { ComponentChildren } from 'preact'
import { describeProblem, type Problem } from '../../../platform/lib/problem.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import type { Typed } from '../../../core/petugas/sign-in.ts'
import { PASSKEY_SCRIPT } from '../../../platform/web/client/offline.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { addressOf } from '../../../platform/lib/words/words.ts'

/** Officers' pages before sign-in: in the public layout. */
export function DoorPage(props: {
  context: PageContext
  judul: string
  problem?: Problem | undefined
  kembali?: string
  children?: ComponentChildren
}) {
  const { judul, problem, kembali = '/petugas/masuk', children } = props
  // the switch of languages opens this page again, which signing out has no address for
  const context = {
    ...props.context,
    bahasa: bahasaShown(),
    path: props.context.path.replace(/keluar$/, 'masuk'),
  }
  const href = problem?.data.isian === undefined ? '#isi' : `#${problem.data.isian}`
  return (
    <Page
      context={context}
      judul={judul}
      hasError={problem !== undefined}
      kembali={addressOf(context.bahasa, kembali)}
    >
      {problem && (
        <ErrorSummary
          title={describeProblem(problem).pesan}
          list={[{ text: describeProblem(problem).langkah, href }]}
        />
      )}
      <h1 class="govuk-heading-l">{judul}</h1>
      {children}
    </Page>
  )
}

/** A button that asks the browser for a passkey: to sign in, or to create one. */
export function PasskeyForm(props: { action: string; kunci: 'masuk' | 'daftar'; tombol: string }) {
  const { action, kunci, tombol } = props
  return (
    <>
      <div id="belum-berhasil" role="alert" tabindex={-1} hidden>
        <InsetText>
          {say('masuk.belum_berhasil')} <span data-kata="" />
        </InsetText>
      </div>
      <form method="post" action={action} data-kunci={kunci}>
        <Button>{tombol}</Button>
      </form>
      <script src={PASSKEY_SCRIPT.path} type="module" />
    </>
  )
}

/** A button that leads to the sign-in page of the officer's agency. */
function InstansiForm({ action, instansi }: { action: string; instansi: string | undefined }) {
  if (instansi === undefined) return null
  return (
    <form method="post" action={action}>
      <Button classes="tombol-kedua">{say('masuk.instansi', { nama: instansi })}</Button>
    </form>
  )
}

/** On the way to the agency and back. Browsers go on by themselves (see instansi-routes.tsx). */
export function OnwardPage(props: { context: PageContext; judul: string; href: string }) {
  return (
    <DoorPage context={props.context} judul={props.judul}>
      <Button href={props.href}>{say('lanjut')}</Button>
    </DoorPage>
  )
}

/** Signing in: with a passkey or at the agency, or on another page with a password. */
export function SignInPage(props: {
  context: PageContext
  hasLeft?: boolean
  elsewhere: string | null
  instansi: string | undefined
}) {
  const { context, hasLeft = false, elsewhere, instansi } = props
  return (
    <DoorPage context={context} judul={say(hasLeft ? 'masuk.sudah_keluar' : 'masuk.judul')} kembali="/">
      <p class="govuk-body">{say('masuk.kunci_kata')}</p>
      {elsewhere === null ? (
        <PasskeyForm action="/petugas/masuk/kunci" kunci="masuk" tombol={say('masuk.kunci')} />
      ) : (
        <Button href={elsewhere}>{say('masuk.kunci')}</Button>
      )}
      <InstansiForm action="/petugas/masuk/instansi" instansi={instansi} />
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href="/petugas/masuk/sandi">
          {say('masuk.sandi')}
        </a>
      </p>
      <p class="govuk-body">{say('masuk.belum_punya')}</p>
    </DoorPage>
  )
}

interface FieldsProps {
  problem?: Problem | undefined
  typed?: Partial<Typed> | undefined
}

/** Signing in with a password and the code of an app. */
export function PasswordPage(props: FieldsProps & { context: PageContext }) {
  const { context, ...fields } = props
  return (
    <DoorPage context={context} judul={say('masuk.sandi')} problem={fields.problem}>
      <form method="post" action="/petugas/masuk/sandi" novalidate>
        <PasswordFields {...fields} autocomplete="current-password" />
        <Button>{say('masuk.tombol')}</Button>
      </form>
    </DoorPage>
  )
}

/** The three things that an officer without a passkey types. */
export function PasswordFields(props: FieldsProps & { autocomplete: 'current-password' | 'new-password' }) {
  const { problem, typed = {}, autocomplete } = props
  const errorOf = (name: string) =>
    problem?.data.isian === name
      ? { text: describeProblem(problem).pesan, prefix: say('masuk.galat') }
      : undefined
  const isNew = autocomplete === 'new-password'
  return (
    <>
      <Input
        name="nama_masuk"
        label={{ children: say('masuk.nama'), classes: 'govuk-label--s' }}
        {...(isNew && { hint: { text: say('masuk.nama_petunjuk') } })}
        value={typed.nama_masuk}
        autocomplete="username"
        autocapitalize="none"
        spellcheck={false}
        error={errorOf('nama_masuk')}
      />
      <Input
        name="sandi"
        label={{ children: say('masuk.sandi_isian'), classes: 'govuk-label--s' }}
        {...(isNew && { hint: { text: say('masuk.sandi_petunjuk') } })}
        autocomplete={autocomplete}
        attributes={{ type: 'password' }}
        error={errorOf('sandi')}
      />
      <Input
        name="angka"
        label={{ children: say('masuk.angka'), classes: 'govuk-label--s' }}
        hint={{ text: say('masuk.angka_petunjuk') }}
        inputmode="numeric"
        autocomplete="one-time-code"
        error={errorOf('angka')}
      />
    </>
  )
}

/** Opening a program's token in a browser. */
export function TokenPage(props: { context: PageContext; isWrong: boolean; expiry?: Problem | null }) {
  const { context, isWrong, expiry } = props
  const said = expiry && describeProblem(expiry)
  const galat = said ? `${said.pesan} ${said.langkah}` : say('masuk.token_salah')
  return (
    <DoorPage context={context} judul={say('masuk.token')}>
      {isWrong && <ErrorSummary title={say('masuk.galat')} list={[{ text: galat, href: '#token' }]} />}
      <p class="govuk-body">{say('masuk.token_kata')}</p>
      <form method="post" action="/petugas/masuk/token" novalidate>
        <Input
          name="token"
          label={{ children: say('masuk.token_isian'), classes: 'govuk-label--m' }}
          autocomplete="off"
          spellcheck={false}
          error={isWrong ? { text: galat, prefix: say('masuk.galat') } : undefined}
        />
        <Button>{say('masuk.tombol')}</Button>
      </form>
    </DoorPage>
  )
}

/** Officers with several roles must choose one, because it decides what they can see and do. */
export function RolePage({ context, roles }: { context: PageContext; roles: readonly string[] }) {
  return (
    <DoorPage context={context} judul={say('pilih_peran')} kembali="/petugas">
      <p class="govuk-body">{say('pilih_peran.petunjuk')}</p>
      <form method="post" action="/petugas/peran">
        {roles.map((peran) => (
          <p>
            <Button name="peran" value={peran}>
              {say(`peran.${peran}`)}
            </Button>
          </p>
        ))}
      </form>
    </DoorPage>
  )
}

/** An invitation: who is invited, and the ways to sign in from now on. */
export function InvitationPage(props: {
  context: PageContext
  nama: string
  path: string
  instansi: string | undefined
}) {
  const { context, nama, path, instansi } = props
  return (
    <DoorPage context={context} judul={say('undangan.judul', { nama })} kembali="/">
      <p class="govuk-body">{say('undangan.kata')}</p>
      <PasskeyForm action={path} kunci="daftar" tombol={say('undangan.kunci')} />
      <InstansiForm action={`${path}/instansi`} instansi={instansi} />
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={`${path}/sandi`}>
          {say('undangan.sandi')}
        </a>
      </p>
      <InsetText>{say('undangan.jaga')}</InsetText>
    </DoorPage>
  )
}

/** Setting a password: first the app, which shows codes from then on, then name and password. */
export function NewPasswordPage(
  props: FieldsProps & { context: PageContext; path: string; picture: string; kunci: string },
) {
  const { context, path, picture, kunci, ...fields } = props
  return (
    <DoorPage context={context} judul={say('undangan.sandi')} problem={fields.problem} kembali={path}>
      <p class="govuk-body">{say('undangan.aplikasi')}</p>
      <p>
        <img src={picture} alt={say('undangan.gambar')} width="200" height="200" />
      </p>
      <p class="govuk-body">
        {say('undangan.ketik')} <strong class="kode">{kunci.match(/.{1,4}/g)?.join(' ')}</strong>
      </p>
      <form method="post" action={`${path}/sandi`} novalidate>
        <PasswordFields {...fields} autocomplete="new-password" />
        <Button>{say('undangan.simpan')}</Button>
      </form>
    </DoorPage>
  )
}
