import { useState } from 'preact/hooks'
import { isAsked, MOST_MEMBERS } from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import { type Jawaban, MEMBER_NIK, type Soal } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { PERSONAL_QUESTIONS } from '../../../../fieldwork/kiriman/instrumen/instrumen-anggota.ts'
import { withAnswer } from '../draft.ts'
import { Answers, type BlockProps } from './block.tsx'
import { Question } from './question.tsx'

/** A block that is asked for each member. One tap confirms a member whom the register knows. */
export function Members({ blok, editor, faults, onNext }: BlockProps) {
  const { draft, change } = editor
  const general = faults.find(({ tempat }) => tempat === 'anggota')
  return (
    <>
      {general && <p class="note bad fault">{general.pesan}</p>}
      {draft.anggota.map((_, n) => (
        <Member key={n} n={n} blok={blok} editor={editor} faults={faults} />
      ))}
      {draft.anggota.length < MOST_MEMBERS && (
        <button type="button" onClick={() => change(({ anggota }) => ({ anggota: [...anggota, {}] }))}>
          Tambah orang
        </button>
      )}
      <button type="button" class="main" onClick={() => onNext()}>
        Lanjut
      </button>
    </>
  )
}

/** The register has no answer to these, so they are asked also of a member who is the same as before. */
function isUnrecorded(soal: Soal): boolean {
  return [MEMBER_NIK, ...PERSONAL_QUESTIONS].some(({ nama }) => nama === soal.nama)
}

function Member({ n, blok, editor: { draft, change }, faults }: Omit<BlockProps, 'onNext'> & { n: number }) {
  const own = draft.anggota[n] ?? {}
  const known = draft.tugas.anggota.find(({ individu_id }) => individu_id === own.individu_id)
  const same: Jawaban = known ? { individu_id: known.individu_id, keberadaan: 'tinggal', ...known.awal } : {}
  const isAnswered = Object.keys(own).length > 1
  const isSame =
    isAnswered && blok.soal.every((soal) => isUnrecorded(soal) || own[soal.nama] === same[soal.nama])
  const [isEditing, setEditing] = useState(isAnswered && !isSame)
  const set = (how: (one: Jawaban) => Jawaban) =>
    change(({ anggota }) => ({ anggota: anggota.map((one, at) => (at === n ? how(one) : one)) }))
  const edit = () => {
    if (!isAnswered) set(() => same)
    setEditing(true)
  }
  const remove = () => {
    if (Object.keys(own).length === 0 || confirm('Hapus orang ini dari formulir?'))
      change(({ anggota }) => ({ anggota: anggota.filter((_, at) => at !== n) }))
  }
  const place = `anggota.${n}.`
  const hasFault = faults.some(({ tempat }) => tempat.startsWith(place))
  const asked = blok.soal.filter((soal) => isAsked(soal, own) && !known?.lewati?.includes(soal.nama))
  const ask = (soal: Soal) => (
    <Question
      key={soal.nama}
      id={place + soal.nama}
      soal={soal}
      nilai={own[soal.nama]}
      faults={faults}
      onAnswer={(nilai) => set((one) => withAnswer(one, soal.nama, nilai))}
    />
  )
  return (
    <section class="card">
      <h2>{known?.nama ?? `Orang ke-${n + 1}`}</h2>
      {known && <p class="dim">{known.keterangan}</p>}
      {known && !isEditing && !(hasFault && isAnswered) ? (
        <>
          <Answers blok={blok} jawaban={same} />
          {hasFault && <p class="note bad fault">Belum dijawab.</p>}
          <div class="pair">
            <button type="button" aria-pressed={isSame} onClick={() => isSame || set(() => same)}>
              Masih sama
            </button>
            <button type="button" onClick={edit}>
              Ubah
            </button>
          </div>
          {asked.filter(isUnrecorded).map(ask)}
        </>
      ) : (
        asked.map(ask)
      )}
      {own.individu_id === undefined && (
        <button type="button" class="plain" onClick={remove}>
          Hapus orang ini
        </button>
      )}
    </section>
  )
}
