import { say } from '../../platform/lib/language.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import type { Shown } from '../office/frame/add-page.tsx'
import type { Frame } from '../office/frame/frame.tsx'
import { Sections } from '../office/frame/sections.tsx'
import { FOTO_SOAL } from './kiriman-foto.ts'
import { INBOX } from './look-kiriman.ts'
import { WALKERS } from './roles.ts'
import type { KirimanView } from './view-kiriman.ts'

interface KirimanPageProps {
  frame: Frame
  view: KirimanView
  /** What came of the photo that was just sent. */
  foto: string | undefined
  peristiwa_id: string
}

export function showKiriman({ frame, view, foto, peristiwa_id }: KirimanPageProps): Shown {
  const { row, sections, putusan, mayAddFoto } = view
  const title = `${row.tujuan ? textOf('id', `kantor.tujuan_kiriman.${row.tujuan}`) : 'Kiriman'} ${kodeOf(row.kiriman_id)}`
  const body = (
    <>
      <div class="row">
        {WALKERS.includes(frame.officer.peran) && <a href="/petugas/rute">{`‹ ${say('rute')}`}</a>}
        <a href={INBOX}>‹ Kiriman dari lapangan</a>
      </div>
      <div class="row">
        <h1>{title}</h1>
      </div>
      <div class="two">
        <div>
          <Sections sections={sections} />
        </div>
        <div>
          {mayAddFoto && <FotoForm terima_id={row.terima_id} result={foto} />}
          {putusan.length > 0 && <SettleForm view={view} peristiwa_id={peristiwa_id} />}
        </div>
      </div>
    </>
  )
  return { title, body }
}

function FotoForm({ terima_id, result }: { terima_id: string; result: string | undefined }) {
  return (
    <form
      method="post"
      action={`${INBOX}/lihat/${terima_id}/foto`}
      enctype="multipart/form-data"
      class="card"
    >
      <h2>Jawaban sudah tersimpan. Tambahkan foto?</h2>
      {result && (
        <strong class={result === 'ada' ? 'tag good' : 'galat'} role="status">
          {say(`foto.${result}`)}
        </strong>
      )}
      <div class="field">
        <label for="label">Yang difoto</label>
        <select id="label" name="label">
          {FOTO_SOAL.map(({ nama, teks }) => (
            <option value={nama}>{teks}</option>
          ))}
        </select>
      </div>
      <div class="field">
        <label for="foto">{say('foto')}</label>
        <input id="foto" name="foto" type="file" accept="image/jpeg,image/png,image/webp" required />
      </div>
      <button class="send">{say('foto.tambah')}</button>
    </form>
  )
}

/** It is sent to the act's own page, which shows it again when something is wrong. */
function SettleForm({ view, peristiwa_id }: Pick<KirimanPageProps, 'view' | 'peristiwa_id'>) {
  return (
    <form method="post" action={`${INBOX}/settleKiriman`} class="card">
      <input type="hidden" name="peristiwa_id" value={peristiwa_id} />
      <input type="hidden" name="terima_id" value={view.row.terima_id} />
      <fieldset>
        <legend>{say('putusan_kiriman')}</legend>
        {view.putusan.map((one) => (
          <label class="pilih">
            <input type="radio" name="putusan_kiriman" value={one} required /> {say(`putusan_kiriman.${one}`)}
          </label>
        ))}
      </fieldset>
      <div class="field">
        <label for="kata">{say('settleKiriman.kata')}</label>
        <span class="hint">{say('settleKiriman.kata.petunjuk')}</span>
        <textarea id="kata" name="kata" rows={3} required />
      </div>
      <button class="send">{say('settleKiriman')}</button>
    </form>
  )
}
