import { useState } from 'preact/hooks'
import { metresBetween, type Position } from '../../../../platform/lib/fields/position.ts'
import type { Tujuan } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import type { Tugas } from '../../../../fieldwork/kiriman/protocol.ts'
import { guessToday, isWithin, tellDay } from '../days.ts'
import { type Draft, isOpenEnded, titleOf } from '../draft.ts'
import { formatWay } from '../format-way.ts'
import type { Note, Overview, Store, WorkList } from '../store.ts'
import { MishapNote } from './frame.tsx'
import { Receipt } from './receipts.tsx'
import { Safety, SafetyNote, useSafety } from './safety.tsx'
import type { Desk } from './use-work.ts'
import { useHere, WaySwitch } from './way.tsx'

interface HomeProps {
  desk: Desk
  overview: Overview
  store: Store
  /** The form that was finished just now. */
  finished: string
  onTask: (tugas: Tugas) => void
  onOpen: (view: Draft | 'receipts') => void
}

const HEADINGS: readonly (readonly [Tujuan, string])[] = [
  ['bencana', 'Pendataan bencana'],
  ['cacah', 'Pencacahan'],
  ['wawancara', 'Wawancara ulang'],
  ['kunjungan', 'Kunjungan'],
  ['tawaran', 'Tawaran usulan'],
]
/** A longer list gets a search field. */
const SHORT_LIST = 8

export function Home({ desk, overview, store, finished, onTask, onOpen }: HomeProps) {
  const { list, drafts, notes, unsent } = overview
  const safety = useSafety()
  const hasWork = unsent.length + drafts.length > 0
  const last = notes.find(({ kiriman_id }) => kiriman_id === finished)
  const returned = notes.filter(
    (note) =>
      note.receipt?.status === 'dikembalikan' && !notes.some((one) => one.mengganti === note.kiriman_id),
  )
  return (
    <>
      {last && (
        <div class="card" role="status">
          <Receipt note={last} overview={overview} />
        </div>
      )}
      {desk.mishap && !desk.isBusy && <MishapNote mishap={desk.mishap} />}
      {returned.length > 0 && (
        <p class="note bad">{`${returned.length} kiriman dikembalikan. Buka Kiriman.`}</p>
      )}
      {(unsent.length > 0 || desk.isBusy) && (
        <button type="button" class="main" disabled={desk.isBusy} onClick={() => desk.exchange()}>
          {desk.isBusy ? 'Menghubungi kantor…' : `Kirim sekarang (${unsent.length})`}
        </button>
      )}
      <div class="pair">
        <button type="button" disabled={desk.isBusy} onClick={() => desk.exchange(true)}>
          Ambil daftar
        </button>
        <button type="button" onClick={() => onOpen('receipts')}>
          Kiriman
        </button>
      </div>
      {hasWork && <SafetyNote {...safety} />}
      {drafts.length > 0 && <h2>Belum selesai</h2>}
      {drafts.map((draft) => (
        <button type="button" class="entry" key={draft.kiriman_id} onClick={() => onOpen(draft)}>
          <strong>{titleOf(draft)}</strong>
          {store.unsaved.has(draft.kiriman_id) ? (
            <span class="tag bad">Gagal disimpan</span>
          ) : (
            <span class="tag warn">Tersimpan, lanjutkan</span>
          )}
        </button>
      ))}
      {list ? (
        <Tasks list={list} overview={overview} onTask={onTask} />
      ) : (
        <p>Belum ada daftar, atau masa berlakunya habis menurut jam telepon. Ambil daftar saat ada sinyal.</p>
      )}
      <Safety {...safety} store={store} hasWork={hasWork} />
    </>
  )
}

function Tasks({ list, overview, onTask }: Pick<HomeProps, 'overview' | 'onTask'> & { list: WorkList }) {
  const [typed, setTyped] = useState('')
  const here = useHere()
  const open = list.tugas.filter((tugas) => tugas.sasaran.tujuan !== 'usulan' && isOpen(tugas, overview))
  const sought = open.length > SHORT_LIST ? typed.trim().toLowerCase() : ''
  const found = open.filter(({ judul, alamat, wilayah, anggota }) =>
    [judul, alamat, wilayah, ...anggota.map(({ nama }) => nama)].join(' ').toLowerCase().includes(sought),
  )
  return (
    <>
      <Days list={list} />
      <Proposing list={list} onTask={onTask} />
      {open.length > SHORT_LIST && (
        <div class="question">
          <label for="cari">Cari nama atau alamat</label>
          <input
            id="cari"
            type="search"
            value={typed}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </div>
      )}
      {(here.isOn || open.some(({ titik }) => titik)) && <WaySwitch here={here} />}
      {found.length === 0 && (
        <p>{sought === '' ? 'Tidak ada lagi yang menunggu di daftar ini.' : 'Tidak ada yang cocok.'}</p>
      )}
      {HEADINGS.map(([tujuan, heading]) => {
        const own = found.filter(({ sasaran }) => sasaran.tujuan === tujuan)
        return own.length === 0 ? null : (
          <section key={tujuan}>
            <h2>{`${heading} (${own.length})`}</h2>
            {sortByDistance(own, here.position).map((tugas) => (
              <Task
                key={tugas.tugas_id}
                tugas={tugas}
                notes={overview.notes}
                here={here.position}
                onTask={onTask}
              />
            ))}
          </section>
        )
      })}
    </>
  )
}

function Proposing({ list, onTask }: Pick<HomeProps, 'onTask'> & { list: WorkList }) {
  const tasks = list.tugas.filter(({ sasaran }) => sasaran.tujuan === 'usulan')
  return (
    <>
      {tasks.map((tugas) => (
        <button type="button" key={tugas.tugas_id} onClick={() => onTask(tugas)}>
          {`Usulkan keluarga yang belum terdaftar${tasks.length > 1 ? ` (${tugas.wilayah})` : ''}`}
        </button>
      ))}
    </>
  )
}

function Days({ list }: { list: WorkList }) {
  const today = guessToday(list.days, new Date())
  return (
    <>
      {!isWithin(list.days, today) && (
        <p class="note warn">Jam telepon ini mundur. Betulkan, dan periksa tanggal di setiap formulir.</p>
      )}
      <p class="dim">
        {`Daftar berlaku sampai ${tellDay(list.days.berlaku_sampai)}. `}
        {today <= list.tutup && `Masa usulan ditutup ${tellDay(list.tutup)}: kirim sebelum itu.`}
      </p>
    </>
  )
}

/** Houses without a position follow, in the order of the route. */
function sortByDistance(tasks: Tugas[], here: Position | null): Tugas[] {
  const metresTo = ({ titik }: Tugas): number =>
    here && titik ? metresBetween(here, titik) : Number.MAX_VALUE
  return tasks.sort((a, b) => metresTo(a) - metresTo(b))
}

interface TaskProps extends Pick<HomeProps, 'onTask'> {
  tugas: Tugas
  notes: readonly Note[]
  here: Position | null
}

function Task({ tugas, notes, here, onTask }: TaskProps) {
  const [last] = notes.filter(({ tugas_id }) => tugas_id === tugas.tugas_id)
  const people = tugas.anggota.length > 1 && `${tugas.anggota.length} orang`
  return (
    <button type="button" class="entry" onClick={() => onTask(tugas)}>
      <strong>{tugas.judul}</strong>
      {tugas.arahan?.map((one) => (
        <span class="note warn">{one}</span>
      ))}
      <span class="dim">{[tugas.alamat, tugas.wilayah, people].filter(Boolean).join(' · ')}</span>
      {here && tugas.titik && <span>{formatWay(here, tugas.titik)}</span>}
      {last?.isAttempt && <span class="tag info">{`Belum ditemui ${tellDay(last.tanggal)}`}</span>}
      {last && isOpenEnded(tugas) && <span class="tag info">{`Terakhir: ${last.judul}`}</span>}
    </button>
  )
}

/** A family leaves the list with its form, and returns when the office sends that back or asks for a new visit. */
function isOpen(tugas: Tugas, { list, drafts, notes }: Overview): boolean {
  if (isOpenEnded(tugas)) return true
  if (drafts.some((draft) => draft.tugas.tugas_id === tugas.tugas_id)) return false
  const last = notes.find(({ tugas_id }) => tugas_id === tugas.tugas_id)
  if (!last || last.isAttempt) return true
  return last.receipt?.status === 'dikembalikan' || list?.judged.includes(last.kiriman_id) === true
}
