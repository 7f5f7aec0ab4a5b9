import { useState } from 'preact/hooks'
import type { Slip, StatusKiriman } from '../../../../fieldwork/kiriman/protocol.ts'
import { isDay, tellDay } from '../days.ts'
import type { Trouble } from '../sender.ts'
import type { Note, Overview } from '../store.ts'
import { MishapNote } from './frame.tsx'

type Told = readonly [text: string, tone: 'good' | 'warn' | 'bad' | 'info']

const FATES: Readonly<Record<StatusKiriman, Told>> = {
  diterima: ['Diterima kantor', 'good'],
  diterapkan: ['Diterima dan dicatat', 'good'],
  ditahan: ['Diterima, menunggu diperiksa', 'info'],
  dilampirkan: ['Diterima, dijadikan bukti', 'good'],
  dikembalikan: ['Dikembalikan kepada Anda', 'bad'],
  disisihkan: ['Diterima, tidak dipakai', 'info'],
  diganti: ['Diganti dengan pembetulan', 'info'],
}

/** Above every screen. A form counts as received when its last photo is. */
export function Counts({ overview: { notes, unsent } }: { overview: Overview }) {
  const tried = new Set(notes.filter(({ isSent }) => isSent).map(({ kiriman_id }) => kiriman_id))
  const sent = unsent.filter(({ kiriman_id, hasAnswers }) => !hasAnswers || tried.has(kiriman_id)).length
  const waiting = new Set(unsent.map(({ kiriman_id }) => kiriman_id))
  const counts = [
    [unsent.length - sent, 'siap kirim', 'warn'],
    [sent, 'dikirim', 'info'],
    [notes.filter(({ kiriman_id }) => !waiting.has(kiriman_id)).length, 'diterima', 'good'],
  ] as const
  return (
    <ul class="counts" aria-label="Kiriman">
      {counts.map(([jumlah, text, tone]) => (
        <li class={jumlah > 0 ? tone : ''}>{`${jumlah} ${text}`}</li>
      ))}
    </ul>
  )
}

type Unopened = Trouble | 'gone' | null

interface ReceiptsProps {
  overview: Overview
  /** Resolves to why the form did not open. */
  onCorrect: (note: Note) => Promise<Unopened>
}

export function Receipts({ overview, onCorrect }: ReceiptsProps) {
  const { notes, list } = overview
  const [[failed, why], setFailed] = useState<[string, Unopened]>(['', null])
  if (notes.length === 0) return <p>Belum ada formulir yang selesai.</p>
  const mayCorrect = ({ kiriman_id, tugas_id, receipt }: Note) =>
    list !== null &&
    (receipt !== undefined || list.tugas.some((one) => one.tugas_id === tugas_id)) &&
    !notes.some((one) => one.mengganti === kiriman_id)
  const correct = (note: Note) => void onCorrect(note).then((found) => setFailed([note.kiriman_id, found]))
  return (
    <ul>
      {notes.map((note) => (
        <li class="card" key={note.kiriman_id}>
          <Receipt note={note} overview={overview} />
          {failed === note.kiriman_id && why === 'gone' && (
            <p class="note warn" role="alert">
              Kantor tidak lagi menyimpan jawabannya. Sampaikan pembetulannya kepada verifikator.
            </p>
          )}
          {failed === note.kiriman_id && why && why !== 'gone' && <MishapNote mishap={why} />}
          {mayCorrect(note) && (
            <button type="button" onClick={() => correct(note)}>
              Betulkan
            </button>
          )}
        </li>
      ))}
    </ul>
  )
}

/** Where a finished form is now. */
export function Receipt({ note, overview }: { note: Note; overview: Overview }) {
  const { kiriman_id, judul, tanggal, foto, rusak = 0, receipt } = note
  const unsent = overview.unsent.find((one) => one.kiriman_id === kiriman_id)
  const [text, tone] = tellFate(note, unsent?.hasAnswers === true)
  const arrived = foto - (unsent?.foto.length ?? 0) - rusak
  const about = [
    isDay(tanggal) && tellDay(tanggal),
    note.isAttempt && 'belum ditemui',
    note.mengganti && 'pembetulan',
  ]
  return (
    <>
      <p>
        <strong class="block">{judul}</strong>
        <span class="dim block">{about.filter(Boolean).join(', ')}</span>
        <span class="dim block">{`Kode ${slipOf(kiriman_id)}`}</span>
        <span class={`tag ${tone}`}>{text}</span>
      </p>
      {note.slip !== undefined && <SlipText slip={note.slip} />}
      {foto > 0 && (
        <p>{`Foto diterima: ${arrived} dari ${foto}${rusak > 0 ? `; ${rusak} tidak terbaca` : ''}`}</p>
      )}
      {receipt?.pesan.map((pesan) => (
        <p class="dim">{pesan}</p>
      ))}
      {receipt?.tiket.map(({ nama_lengkap, tiket, pin }) => (
        <p>
          {receipt.ikut?.includes(tiket)
            ? `${nama_lengkap}: ikut tiket keluarganya`
            : `${nama_lengkap}: tiket ${tiket}${pin === null ? '' : `, PIN ${pin}`}`}
        </p>
      ))}
    </>
  )
}

/** What the officer copies by hand. */
function SlipText({ slip }: { slip: Slip | null }) {
  if (!slip)
    return <p class="note warn">Slip habis. Tiket keluarga ini tampil di sini sesudah dicatat kantor.</p>
  return (
    <div class="note info">
      <p>Salin ke kertas, dan berikan hanya kepada orangnya:</p>
      <p class="slip">
        <span class="block">{`Tiket ${slip.tiket.replace(/(.{4})(?=.)/g, '$1-')}`}</span>
        <span class="block">{`PIN ${slip.pin}`}</span>
        <span class="block">{`${location.host}/kasus`}</span>
      </p>
      <p>Slip ini membuka usulannya sesudah dicatat kantor.</p>
    </div>
  )
}

/** The code on the paper slip that a family gets before it has tickets. */
export function slipOf(kiriman_id: string): string {
  return kiriman_id.slice(-6).toUpperCase()
}

function tellFate({ isSent, receipt }: Note, isOnPhone: boolean): Told {
  if (!isOnPhone) return FATES[receipt?.status ?? 'diterima'] ?? FATES.diterima
  return isSent
    ? ['Dikirim, belum ada tanda terima', 'info']
    : ['Tersimpan di telepon, belum dikirim', 'warn']
}
