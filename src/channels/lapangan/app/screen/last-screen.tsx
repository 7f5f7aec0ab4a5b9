import { useState } from 'preact/hooks'
import { isFaultOf, isTitik } from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import { guessToday, isDay, isWithin, tellDay } from '../days.ts'
import { askedBlocks, type Draft, findDraftFaults, toKiriman } from '../draft.ts'
import { MishapNote } from './frame.tsx'
import { slipOf } from './receipts.tsx'
import type { Editor } from './use-draft.ts'

interface LastScreenProps {
  editor: Editor
  /** Opens the block in which something is missing. */
  onFault: (step: string) => void
  onFinish: () => void
}

/** What the form holds, and the day, which the officer confirms by finishing. */
export function LastScreen({ editor: { draft, store, change }, onFault, onFinish }: LastScreenProps) {
  const [hasFailed, setFailed] = useState(false)
  const { tanggal, days } = draft
  const finish = () => {
    const [fault] = findDraftFaults(draft)
    if (!fault) return void store.finish(change(() => ({}))).then(onFinish, () => setFailed(true))
    onFault(askedBlocks(draft).find((blok) => isFaultOf(blok, fault))?.nama ?? '')
  }
  const today = guessToday(days, new Date())
  const latest = isWithin(days, today) ? today : days.berlaku_sampai
  const isEarly = tanggal < (draft.since ?? days.hari)
  const isOdd = isDay(tanggal) && (isEarly || tanggal > latest)
  return (
    <>
      <Summary draft={draft} />
      {draft.tugas.sasaran.tujuan === 'bencana' && (
        <p class="note info">
          Tulis kode <strong>{slipOf(draft.kiriman_id)}</strong> di kertas untuk keluarga ini. Tiketnya tampil
          di Kiriman sesudah dicatat kantor.
        </p>
      )}
      <div class="question">
        <label for="tanggal">Tanggal kunjungan</label>
        {!isDay(tanggal) && <p class="note warn">Pilih tanggalnya sendiri; jam telepon mungkin keliru.</p>}
        {isOdd && (
          <p class="note warn">
            {`Daftar ini diambil ${tellDay(draft.since ?? days.hari)}. Tanggal sebelum itu, atau yang belum tiba, diperiksa kantor dahulu.`}
          </p>
        )}
        <input
          id="tanggal"
          type="date"
          value={tanggal}
          onInput={({ currentTarget: { value } }) => change(() => ({ tanggal: value }))}
        />
      </div>
      {hasFailed && <MishapNote mishap="full" />}
      <button type="button" class="main" disabled={!isDay(tanggal)} onClick={finish}>
        {isDay(tanggal) ? `Selesai: ${tellDay(tanggal)}` : 'Selesai'}
      </button>
    </>
  )
}

function Summary({ draft }: { draft: Draft }) {
  const { jawaban, anggota, foto } = toKiriman(draft, 0)
  const rows = askedBlocks(draft).map(({ judul, soal, tiap_anggota }) => {
    const answered = anggota.filter((one) => soal.some(({ nama }) => one[nama]))
    if (tiap_anggota) return [judul, `${answered.length} orang`]
    if (soal.some(({ jenis }) => jenis === 'foto')) return [judul, `${foto.length} foto`]
    if (soal.some(({ jenis }) => jenis === 'titik'))
      return [judul, isTitik(jawaban.titik) ? 'Ada' : 'Tidak ada']
    return [judul, `${soal.filter(({ nama }) => nama in jawaban).length} jawaban`]
  })
  return (
    <div class="card">
      <dl>
        {rows.map(([judul, told]) => (
          <div>
            <dt>{judul}</dt>
            <dd>{told}</dd>
          </div>
        ))}
      </dl>
    </div>
  )
}
