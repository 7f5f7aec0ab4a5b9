import { useRef, useState } from 'preact/hooks'
import {
  type Fault,
  isAsked,
  keepAsked,
  tellAnswer,
} from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { Blok, Jawaban, Nilai, Soal } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { type Draft, withAnswer } from '../draft.ts'
import { FotoQuestion } from './foto-question.tsx'
import { Question } from './question.tsx'
import type { Editor } from './use-draft.ts'

export interface BlockProps {
  blok: Blok
  editor: Editor
  faults: readonly Fault[]
  onNext: (now?: Draft) => void
}

/** Never copied from an earlier visit: each house gets its own. */
const ALWAYS_FRESH: readonly Soal['jenis'][] = ['titik', 'foto']

/** A block about the family. What the register has is offered first, and becomes an answer only when it is confirmed. */
export function Block({ blok, editor, faults, onNext }: BlockProps) {
  const { draft, change } = editor
  const known = pickAnswers(blok, draft.tugas.awal)
  const hasAnswers = (jawaban: Jawaban) => Object.keys(jawaban).length > 0
  const [isAsking, setAsking] = useState(!hasAnswers(known) || hasAnswers(pickAnswers(blok, draft.jawaban)))
  const copy = () => change(({ jawaban }) => ({ jawaban: { ...jawaban, ...known } }))
  if (!isAsking) {
    const choose = (then: () => unknown) => () => {
      setAsking(true)
      then()
    }
    return (
      <>
        <div class="card">
          <h2>Catatan terakhir</h2>
          <Answers blok={blok} jawaban={known} />
        </div>
        <button type="button" class="main" onClick={choose(() => onNext(copy()))}>
          Masih sama
        </button>
        <button type="button" onClick={choose(copy)}>
          Ada yang berubah
        </button>
        <button type="button" onClick={() => setAsking(true)}>
          Isi dari kosong
        </button>
      </>
    )
  }
  return <Questions blok={blok} editor={editor} faults={faults} onNext={onNext} />
}

function Questions({ blok, editor, faults, onNext }: BlockProps) {
  const { draft, change } = editor
  const [busy, setBusy] = useState(0)
  const asked = keepAsked(draft.blocks, draft).jawaban
  const answer = (nama: string, nilai: Nilai | undefined) =>
    change(({ jawaban }) => ({ jawaban: withAnswer(jawaban, nama, nilai) }))
  // a contradicted answer of an earlier screen is asked again here, and stays while it is mended
  const again = useRef(new Map<string, Soal>()).current
  const earlier = draft.blocks.flatMap((one) => (one.nama === blok.nama ? [] : one.soal))
  for (const { tempat, lawan } of faults) {
    const soal = earlier.find(({ nama }) => nama === lawan)
    if (soal && ![...again.values()].includes(soal)) again.set(tempat, soal)
  }
  const questions = blok.soal
    .filter((soal) => isAsked(soal, asked))
    .flatMap((soal) => [soal, again.get(soal.nama) ?? []].flat())
  const none = questions.find(({ nama, isMostlyNone }) => isMostlyNone && !(nama in asked))
  return (
    <>
      {questions.map((soal) =>
        soal.jenis === 'foto' ? (
          <FotoQuestion
            key={soal.nama}
            soal={soal}
            editor={editor}
            onBusy={(step) => setBusy((n) => n + step)}
          />
        ) : (
          <Question
            key={soal.nama}
            id={soal.nama}
            soal={soal.jenis === 'desa' ? { ...soal, pilihan: draft.tugas.desa } : soal}
            nilai={draft.jawaban[soal.nama]}
            faults={faults}
            onAnswer={(nilai) => answer(soal.nama, nilai)}
          />
        ),
      )}
      {none && (
        <button type="button" class="main" onClick={() => onNext(answer(none.nama, []))}>
          Tidak ada satu pun
        </button>
      )}
      <button type="button" class={none ? '' : 'main'} disabled={busy > 0} onClick={() => onNext()}>
        {none ? 'Lewati, tidak ditanyakan' : 'Lanjut'}
      </button>
    </>
  )
}

export function Answers({ blok, jawaban }: { blok: Blok; jawaban: Jawaban }) {
  const rows = blok.soal.flatMap((soal) => {
    const nilai = jawaban[soal.nama]
    return nilai === undefined ? [] : [[soal.teks, tellAnswer(soal, nilai)]]
  })
  return rows.length === 0 ? null : (
    <dl>
      {rows.map(([question, answer]) => (
        <div>
          <dt>{question}</dt>
          <dd>{answer}</dd>
        </div>
      ))}
    </dl>
  )
}

function pickAnswers({ soal }: Blok, jawaban: Jawaban): Jawaban {
  const names = soal.filter(({ jenis }) => !ALWAYS_FRESH.includes(jenis)).map(({ nama }) => nama)
  return Object.fromEntries(Object.entries(jawaban).filter(([nama]) => names.includes(nama)))
}
