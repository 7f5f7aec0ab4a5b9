import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { PASSKEY_SCRIPT } from '../../../platform/web/client/offline.ts'
import type { Asked } from '../../../core/petugas/tanda-kunci.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import type { Frame } from '../frame/frame.tsx'
import type { Section } from '../../../core/perkara/look.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { FormBody } from '../../../core/perkara/office/form-state.ts'
import { SIGNING_PASSWORD } from '../sign-in/record-signature.ts'

/** A form in words: its fields, and the rows of its list. */
export interface Told {
  rows: readonly (readonly [name: string, value: string])[]
  list: readonly Section[]
}

interface SignProps {
  frame: Frame
  body: FormBody
  /** The form in words, so that officers see what they sign. */
  rows: Section['rows']
  /** The rows of a list that the form sends. */
  list?: readonly Section[]
  asked: Asked
  /** For a file that is taken: where its link was. */
  file?: { from: string }
  /** A password was sent, and did not sign. */
  wasRefused?: boolean
}

/** Asks for the officer's passkey before an act that reaches far. The form is sent again with the signature. */
export function showSign(props: SignProps): Shown {
  const { body, rows, list = [], asked, file } = props
  const title = say(file ? 'ekspor.judul' : 'tanda')
  const content = (
    <>
      <div class="row">
        <h1>{title}</h1>
      </div>
      {rows.length > 0 && <Sections sections={[{ title: say(file ? 'ekspor.isi' : 'tanda.isi'), rows }]} />}
      <Sections sections={list} />
      {(asked.hasPasskey || !asked.takesPassword) && <PasskeyForm {...props} />}
      {asked.takesPassword && <PasswordForm {...props} />}
      {'bacaan' in body && (
        <form method="post" enctype="multipart/form-data">
          <SentAgain body={body} />
          <button class="button quiet" name="baca_lagi" value="ya">
            {say('tabel.ubah')}
          </button>
        </form>
      )}
      {!asked.takesPassword && (
        <p class="dim">
          {say('tanda.belum_punya')} <a href="/petugas/akun">{say('akun')}</a>
        </p>
      )}
      <script src={PASSKEY_SCRIPT.path} type="module" />
    </>
  )
  return { title, body: content }
}

function PasskeyForm({ frame, body, asked, file }: SignProps): VNode {
  return (
    <form
      method="post"
      enctype="multipart/form-data"
      class="card"
      data-kunci="tanda"
      data-pilihan={asked.pilihan}
    >
      <p>{say(file ? 'ekspor.kata' : 'tanda.kata')}</p>
      {!asked.hasPasskey && <p class="problem card">{say('tanda.tanpa_kunci')}</p>}
      <div id="belum-berhasil" class="problem card" role="alert" tabIndex={-1} hidden>
        {say(file ? 'ekspor.gagal' : 'tanda.gagal')} <span data-kata="" />
      </div>
      <noscript>
        <p>{say('tanda.tanpa_skrip')}</p>
      </noscript>
      <SentAgain body={body} />
      <input type="hidden" name="isi_tanda" value={asked.isi_tanda} />
      <input type="hidden" name="tanda" />
      <button class="send">{say(file ? 'ekspor.tombol' : 'tanda.tombol')}</button>{' '}
      <a href={file?.from ?? frame.path}>{say(file ? 'ekspor.kembali' : 'tanda.batal')}</a>
    </form>
  )
}

function PasswordForm({ frame, body, asked, file, wasRefused }: SignProps): VNode {
  return (
    <form method="post" enctype="multipart/form-data" class="card">
      <p>{say('tanda.sandi.kata')}</p>
      {wasRefused && (
        <p class="problem card" role="alert">
          {say('tanda.sandi.salah')}
        </p>
      )}
      <SentAgain body={body} />
      <input type="hidden" name="isi_tanda" value={asked.isi_tanda} />
      <div class="field">
        <label for={SIGNING_PASSWORD}>{say('masuk.sandi_isian')}</label>
        <input
          id={SIGNING_PASSWORD}
          name={SIGNING_PASSWORD}
          type="password"
          autocomplete="current-password"
          required
        />
      </div>
      <div class="field">
        <label for="tanda_angka">{say('masuk.angka')}</label>
        <input id="tanda_angka" name="tanda" inputMode="numeric" autocomplete="one-time-code" required />
      </div>
      <button class="send">{say(file ? 'tanda.sandi.unduh' : 'tanda.sandi.tombol')}</button>{' '}
      <a href={file?.from ?? frame.path}>{say(file ? 'ekspor.kembali' : 'tanda.batal')}</a>
    </form>
  )
}

/** Shows a list as it was understood, before anything is done; for officers who don't sign. */
export function showPreview(
  props: Told & { frame: Frame; tindakan: string; body: FormBody; digest: string; button: string },
): Shown {
  const { frame, tindakan, digest, body, rows, list, button } = props
  const content = (
    <>
      <div class="row">
        <h1>{say('periksa_dulu')}</h1>
      </div>
      <Sections sections={[{ title: say(tindakan), rows }, ...list]} />
      <form method="post" enctype="multipart/form-data" class="card">
        <SentAgain body={body} />
        <input type="hidden" name="dilihat" value={digest} />
        <button class="send">{button}</button> <a href={frame.path}>{say('tidak_jadi')}</a>
      </form>
    </>
  )
  return { title: say(tindakan), body: content }
}

export function SentAgain({ body }: { body: FormBody }) {
  const { [SIGNING_PASSWORD]: _password, ...fields } = body
  return Object.entries(fields).flatMap(([name, value]) =>
    [value].flat().map((one) => <input type="hidden" name={name} value={one} />),
  )
}
