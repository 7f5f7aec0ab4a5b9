import { useEffect } from 'preact/hooks'
import { listSkippedByAge } from '../../../../core/penduduk/dtsen-codes.ts'
import { isAsked, keepAsked, yearsOf } from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { Jawaban } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { withAnswer } from '../draft.ts'
import type { BlockProps } from './block.tsx'
import { Question } from './question.tsx'

/** The same questions for each member who lives there. What is known stands filled in, and going on confirms it. */
export function EachMember({ blok, editor: { draft, change }, faults, onNext }: BlockProps) {
  const knownOf = (own: Jawaban) =>
    draft.tugas.anggota.find(({ individu_id }) => individu_id === own.individu_id)
  const fill = (own: Jawaban): Jawaban =>
    blok.soal.some(({ nama }) => nama in own) ? own : { ...knownOf(own)?.dtsen, ...own }
  useEffect(() => void change(({ anggota }) => ({ anggota: anggota.map(fill) })), [])
  const cards = keepAsked(draft.blocks, draft).anggota.map((own, n) => {
    const known = knownOf(own)
    const skipped = known?.lewati ?? listSkippedByAge(yearsOf(own, draft.tanggal))
    const asked = blok.soal.filter((soal) => isAsked(soal, own) && !skipped.includes(soal.nama))
    if (asked.length === 0) return null
    return (
      <section class="card" key={n}>
        <h2>{known?.nama ?? own.nama_lengkap}</h2>
        {asked.map((soal) => (
          <Question
            key={soal.nama}
            id={`anggota.${n}.${soal.nama}`}
            soal={soal}
            nilai={own[soal.nama]}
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
  })
  return (
    <>
      <p class="dim">Boleh tidak dijawab. Jawaban ini tidak menahan bantuan.</p>
      {cards}
      <button type="button" class="main" onClick={() => onNext()}>
        Lanjut
      </button>
    </>
  )
}
