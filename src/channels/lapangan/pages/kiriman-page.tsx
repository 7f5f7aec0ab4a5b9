import { say } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { textOf } from '../../../platform/lib/words/words.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import type { Frame } from '../../office/frame/frame.tsx'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { Correctable } from '../../../fieldwork/kiriman/correct-held.ts'
import type { Pilihan } from '../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { listYesNo } from './sheet.tsx'
import { FOTO_SOAL } from '../../../fieldwork/kiriman/kiriman-foto.ts'
import { INBOX } from '../../../fieldwork/kiriman/look-kiriman.ts'
import { WALKERS } from '../../../fieldwork/kiriman/roles.ts'
import type { KirimanView } from '../../../fieldwork/kiriman/view-kiriman.ts'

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
          {view.mayCorrect && (
            <p>
              <a class="button" href={`/petugas/rute/${row.terima_id}?koreksi=ya`}>
                Betulkan dan kirim lagi
              </a>
            </p>
          )}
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
  const whose = ['kunjungan', 'usulan'].includes(view.row.tujuan ?? '') ? '' : ' atas nama saya'
  return (
    <form method="post" action={`${INBOX}/settleKiriman`} class="card">
      <input type="hidden" name="peristiwa_id" value={peristiwa_id} />
      <input type="hidden" name="terima_id" value={view.row.terima_id} />
      <fieldset>
        <legend>{say('putusan_kiriman')}</legend>
        {view.putusan.map((one) => (
          <label class="pilih">
            <input type="radio" name="putusan_kiriman" value={one} required />{' '}
            {say(`putusan_kiriman.${one}`) + (one === 'diterapkan' ? whose : '')}
          </label>
        ))}
      </fieldset>
      {view.putusan.includes('diterapkan') && <Corrections {...view.correctable} />}
      <div class="field">
        <label for="kata">{say('settleKiriman.kata')}</label>
        <span class="hint">{say('settleKiriman.kata.petunjuk')}</span>
        <textarea id="kata" name="kata" rows={3} required />
      </div>
      <button class="send">{say('settleKiriman')}</button>
    </form>
  )
}

function Corrections({ tanggal, answers }: KirimanView['correctable']) {
  if (tanggal === null && answers.length === 0) return null
  return (
    <fieldset>
      <legend>Bila diterapkan: betulkan dahulu</legend>
      {tanggal !== null && (
        <div class="field">
          <label for="tanggal">Tanggal yang benar</label>
          <input id="tanggal" name="tanggal" type="date" value={tanggal} />
        </div>
      )}
      {answers.length > 0 && (
        <p class="hint">Tanyakan kepada petugasnya. Jawaban yang dikosongkan dibuang.</p>
      )}
      {answers.map((one, n) => (
        <Correction one={one} at={`betulan.${n}.`} />
      ))}
    </fieldset>
  )
}

function Correction({ one, at }: { one: Correctable; at: string }) {
  const { tempat, soal, member, nilai } = one
  const name = `${at}jawaban_benar`
  const typed = typeof nilai === 'object' ? '' : String(nilai ?? '')
  const options = optionsOf(one)
  return (
    <div class="field">
      <input type="hidden" name={`${at}tempat_jawaban`} value={tempat} />
      <label for={name}>{member === undefined ? soal.teks : `Orang ke-${member + 1}: ${soal.teks}`}</label>
      {options ? (
        <select id={name} name={name}>
          <option value="">—</option>
          {options.map(([value, teks]) => (
            <option value={value} selected={soal.jenis === 'banyak' || String(value) === typed}>
              {teks}
            </option>
          ))}
        </select>
      ) : soal.jenis === 'tanggal' ? (
        <input id={name} name={name} type="date" value={typed} />
      ) : (
        <input id={name} name={name} type="text" value={typed} />
      )}
    </div>
  )
}

/** Of a list, the items that are options can be kept. */
function optionsOf({ soal, nilai }: Correctable): readonly Pilihan[] | undefined {
  const { jenis, pilihan = [] } = soal
  if (jenis === 'ya_tidak') return listYesNo(soal)
  if (jenis !== 'banyak') return jenis === 'pilihan' ? pilihan : undefined
  const kept = pilihan.filter(([value]) => [nilai].flat().includes(value))
  return kept.length === 0
    ? []
    : [[kept.map(([value]) => value).join(), kept.map(([, teks]) => teks).join(', ')]]
}
