import { useEffect, useState } from 'preact/hooks'
import { isAsked, keepAsked } from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { Jawaban } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { withAnswer } from '../draft.ts'
import type { BlockProps } from './block.tsx'
import { Question } from './question.tsx'

/** The question about needs. It is open, with what was asked, for whoever has asked; any other member opens with a tap. */
export function Needs({ blok, editor, faults, onNext }: BlockProps) {
  const { draft, change } = editor
  const withAsked = (own: Jawaban): Jawaban => {
    const { akomodasi } = draft.tugas.anggota.find(({ individu_id }) => individu_id === own.individu_id) ?? {}
    return akomodasi ? { akomodasi, ...own } : own
  }
  useEffect(() => void change(({ anggota }) => ({ anggota: anggota.map(withAsked) })), [])
  return (
    <>
      {draft.anggota.map((_, n) => (
        <Member key={n} n={n} blok={blok} editor={editor} faults={faults} />
      ))}
      <button type="button" class="main" onClick={() => onNext()}>
        Lanjut
      </button>
    </>
  )
}

function Member({ n, blok, editor: { draft, change }, faults }: Omit<BlockProps, 'onNext'> & { n: number }) {
  const own = keepAsked(draft.blocks, draft).anggota[n] ?? {}
  const known = draft.tugas.anggota.find(({ individu_id }) => individu_id === own.individu_id)
  const [isOpened, setOpened] = useState(known?.akomodasi !== undefined || 'akomodasi' in own)
  const asked = blok.soal.filter((soal) => isAsked(soal, own))
  if (!known || asked.length === 0) return null
  if (!isOpened)
    return (
      <button type="button" onClick={() => setOpened(true)}>
        {`Tanyakan untuk ${known.nama}`}
      </button>
    )
  return (
    <section class="card">
      <h2>{known.nama}</h2>
      {asked.map((soal) => (
        <Question
          key={soal.nama}
          id={`anggota.${n}.${soal.nama}`}
          soal={soal}
          nilai={draft.anggota[n]?.[soal.nama]}
          faults={faults}
          onAnswer={(nilai) =>
            change(({ anggota }) => ({
              anggota: anggota.map((one, at) => (at === n ? withAnswer(one, soal.nama, nilai) : one)),
            }))
          }
        />
      ))}
    </section>
  )
}
