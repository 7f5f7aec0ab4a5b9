import {
  isAsked,
  keepAsked,
  listAsked,
  tellAnswer,
  yearsOf,
} from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { Jawaban } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { withAnswer } from '../draft.ts'
import type { BlockProps } from './block.tsx'
import { Question } from './question.tsx'

const CHILD_YEARS = 10

/** The list says this of known members; a new one has only the answers. */
function isChild(own: Jawaban, tanggal: string): boolean {
  return own.hamil_bulan === undefined && (yearsOf(own, tanggal) ?? CHILD_YEARS) < CHILD_YEARS
}

/** Each thing that the family named, with the members who may have it. */
export function Who({ blok, editor: { draft, change }, faults, onNext }: BlockProps) {
  const kept = keepAsked(draft.blocks, draft)
  const cards = blok.soal.map((soal) => {
    if (!isAsked(soal, kept.jawaban)) return null
    const fault = faults.find(({ tempat }) => tempat === soal.nama)
    return (
      <section class="card" key={soal.nama}>
        <h2>{soal.teks}</h2>
        <p class="dim">Isi hanya yang mengalaminya. {soal.petunjuk}</p>
        {fault && <p class="note bad fault">{fault.pesan}</p>}
        {listAsked(soal, kept).map((n) => {
          const own = draft.anggota[n] ?? {}
          const known = draft.tugas.anggota.find(({ individu_id }) => individu_id === own.individu_id)
          if (known?.lewati?.includes(soal.nama)) return null
          if (soal.nama === 'hamil_bulan' && isChild(own, draft.tanggal)) return null
          return (
            <Question
              key={n}
              id={`anggota.${n}.${soal.nama}`}
              soal={{ ...soal, teks: known?.nama ?? tellAnswer(soal, own.nama_lengkap ?? ''), petunjuk: '' }}
              nilai={own[soal.nama]}
              faults={faults}
              onAnswer={(nilai) =>
                change(({ anggota }) => ({
                  anggota: anggota.map((one, at) => (at === n ? withAnswer(one, soal.nama, nilai) : one)),
                }))
              }
            />
          )
        })}
      </section>
    )
  })
  return (
    <>
      {cards}
      <button type="button" class="main" onClick={() => onNext()}>
        Lanjut
      </button>
    </>
  )
}
