import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { isPoor, metresOff } from '../../../../platform/lib/fields/position.ts'
import { type Fault, isFaultOf } from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { Blok } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import type { Tugas } from '../../../../fieldwork/kiriman/protocol.ts'
import { askedBlocks, type Draft, findDraftFaults, titleOf } from '../draft.ts'
import type { Store } from '../store.ts'
import { Block } from './block.tsx'
import { Frame } from './frame.tsx'
import { LastScreen } from './last-screen.tsx'
import { Members } from './members.tsx'
import { Needs } from './needs.tsx'
import { type Editor, type SaveState, useDraft } from './use-draft.ts'
import { downloadRescueFile } from './use-work.ts'
import { Who } from './who.tsx'
import { EachMember } from './each-member.tsx'

interface FormProps {
  first: Draft
  store: Store
  counts: ComponentChildren
  onLeave: () => void
  onFinish: () => void
}

const STATES: Readonly<Record<SaveState, readonly [text: string, tone: string]>> = {
  new: ['Belum diisi', ''],
  saving: ['Menyimpan…', 'info'],
  saved: ['Tersimpan', 'good'],
  failed: ['Gagal disimpan', 'bad'],
}

/** One block of the instrument on each screen, whatever the purpose. */
export function Form({ first, store, counts, onLeave, onFinish }: FormProps) {
  const editor = useDraft(store, first)
  const { draft, state, change } = editor
  const [refusals, setRefusals] = useState(0)
  useEffect(() => document.querySelector('main .fault')?.scrollIntoView({ block: 'center' }), [refusals])
  const blocks = askedBlocks(draft)
  const blok = blocks.find(({ nama }) => nama === draft.step)
  const at = blok ? blocks.indexOf(blok) : blocks.length
  const goTo = (step: string, isRefused = false) => {
    setRefusals(isRefused ? refusals + 1 : 0)
    change(() => ({ step }))
  }
  const next = (now: Draft = draft) => {
    if (blok && faultsOf(now, blok).length > 0) setRefusals(refusals + 1)
    else goTo(askedBlocks(now)[at + 1]?.nama ?? '')
  }
  const faults = blok && refusals > 0 ? faultsOf(draft, blok) : []
  const Screen = blok?.tiap_anggota ? screenOfMembers(blok) : Block
  const [text, tone] = STATES[state]
  const bar = (
    <>
      <span role="status" class={`tag ${tone}`}>
        {text}
      </span>
      <button type="button" onClick={onLeave}>
        Ke daftar
      </button>
    </>
  )
  const caption = `${titleOf(draft)} · ${blok ? `langkah ${at + 1}` : 'langkah terakhir'}`
  return (
    <Frame title={blok?.judul ?? 'Periksa dan selesaikan'} caption={caption} bar={bar} counts={counts}>
      {state === 'failed' && <NotSaved editor={editor} />}
      {at === 0 && <Directions tugas={draft.tugas} />}
      {blok && <Screen key={blok.nama} blok={blok} editor={editor} faults={faults} onNext={next} />}
      {!blok && <LastScreen editor={editor} onFault={(step) => goTo(step, true)} onFinish={onFinish} />}
      {at > 0 && (
        <button type="button" onClick={() => goTo(blocks[at - 1]?.nama ?? '')}>
          Kembali
        </button>
      )}
      {at === 0 && state !== 'new' && <Discard editor={editor} onLeave={onLeave} />}
    </Frame>
  )
}

function screenOfMembers({ siapa, isForSome, isDtsen }: Blok): typeof Members {
  return siapa ? Who : isForSome ? Needs : isDtsen ? EachMember : Members
}

function faultsOf(draft: Draft, blok: Blok): Fault[] {
  return findDraftFaults(draft).filter((fault) => isFaultOf(blok, fault))
}

function NotSaved({ editor: { store, change } }: { editor: Editor }) {
  return (
    <div class="note bad" role="alert">
      <p>
        Jawaban terakhir hilang bila aplikasi ditutup. Kosongkan ruang di telepon, tetapi jangan hapus data
        peramban.
      </p>
      <button type="button" onClick={() => change(() => ({}))}>
        Coba simpan lagi
      </button>
      <button type="button" onClick={() => void downloadRescueFile(store)}>
        Unduh berkas penyelamat
      </button>
    </div>
  )
}

function Directions({ tugas }: { tugas: Tugas }) {
  const { alamat, wilayah, telepon, titik, pesan, arahan = [], isWrittenOnly } = tugas
  return (
    <div class="card">
      {arahan.map((one) => (
        <p class="note warn">{one}</p>
      ))}
      <p>{[alamat, wilayah].filter(Boolean).join(', ')}</p>
      {titik && isPoor(titik) && (
        <p class="note warn">{`Letak di peta kurang teliti: ±${metresOff(titik)} m.`}</p>
      )}
      {pesan
        .filter((one) => !arahan.includes(one))
        .map((one) => (
          <p class="dim">{one}</p>
        ))}
      <div class="pair">
        {telepon && (
          <a class="button" href={`${isWrittenOnly ? 'sms' : 'tel'}:${telepon.replace(/[^\d+]/g, '')}`}>
            {isWrittenOnly ? 'Kirim SMS' : 'Telepon'}
          </a>
        )}
        {titik && (
          <a class="button" href={`geo:${titik.lintang},${titik.bujur}`}>
            Buka peta
          </a>
        )}
      </div>
    </div>
  )
}

function Discard({ editor: { store, draft }, onLeave }: { editor: Editor; onLeave: () => void }) {
  const discard = () => {
    if (confirm('Buang semua jawaban di formulir ini?')) void store.dropDraft(draft.kiriman_id).then(onLeave)
  }
  return (
    <button type="button" class="plain" onClick={discard}>
      Buang formulir ini
    </button>
  )
}
