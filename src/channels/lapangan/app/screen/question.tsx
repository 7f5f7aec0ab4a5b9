import { type Fault, tellAnswer } from '../../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { Nilai, Soal } from '../../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { Place } from './place.tsx'
import { NO_ANSWERS } from '../../../../core/penduduk/dtsen-codes.ts'

interface InputProps {
  /** The answer's place, as a fault names it. */
  id: string
  soal: Soal
  nilai: Nilai | undefined
  onAnswer: (nilai: Nilai | undefined) => void
}

/** More options than these stand in the phone's own list. */
const FEW = 5
const ONE_LINE = 200

export function Question({ faults, ...props }: InputProps & { faults: readonly Fault[] }) {
  const { id, soal } = props
  const fault = faults.find(({ tempat }) => tempat === id)
  const notes = (
    <>
      {soal.petunjuk && <p class="dim">{soal.petunjuk}</p>}
      {fault && (
        <p class="note bad fault" role="alert">
          {fault.pesan}
        </p>
      )}
    </>
  )
  const isTyped = ['teks', 'angka', 'tanggal'].includes(soal.jenis)
  if (isTyped || (soal.jenis !== 'banyak' && (soal.pilihan?.length ?? 0) > FEW))
    return (
      <div class="question">
        <label for={id}>{soal.teks}</label>
        {notes}
        {isTyped ? <Typed {...props} /> : <Select {...props} />}
        {soal.mayBeUnknown && <NoAnswer {...props} />}
      </div>
    )
  const Input = soal.jenis === 'titik' ? Place : soal.jenis === 'banyak' ? Many : One
  return (
    <fieldset id={id}>
      <legend>{soal.teks}</legend>
      {notes}
      <Input {...props} />
    </fieldset>
  )
}

function NoAnswer({ soal, nilai, onAnswer }: InputProps) {
  return (
    <div class="pair">
      {Object.entries(NO_ANSWERS).map(([value, text]) => (
        <button
          type="button"
          aria-label={`${text}: ${soal.teks}`}
          aria-pressed={value === nilai}
          onClick={() => onAnswer(value === nilai ? undefined : value)}
        >
          {text}
        </button>
      ))}
    </div>
  )
}

function One({ id, soal, nilai, onAnswer }: InputProps) {
  const isShort = soal.jenis === 'ya_tidak'
  const yesNo = [true, false].map((value) => [value, tellAnswer(soal, value)] as const)
  return (
    <div class={isShort ? 'choices short' : 'choices'}>
      {(isShort ? yesNo : (soal.pilihan ?? [])).map(([value, text]) => (
        <label class={value === nilai ? 'chosen' : ''}>
          <input type="radio" name={id} checked={value === nilai} onChange={() => onAnswer(value)} />
          {text}
        </label>
      ))}
      {soal.wajib !== true && (
        <button
          type="button"
          aria-label={`Kosongkan: ${soal.teks}`}
          disabled={nilai === undefined}
          onClick={() => onAnswer(undefined)}
        >
          {isShort ? '×' : 'Kosongkan'}
        </button>
      )}
    </div>
  )
}

function Many({ soal, nilai, onAnswer }: InputProps) {
  const chosen: readonly string[] = Array.isArray(nilai) ? nilai : []
  const isNone = nilai !== undefined && chosen.length === 0
  const toggle = (value: string) => {
    const next = chosen.includes(value) ? chosen.filter((one) => one !== value) : [...chosen, value]
    onAnswer(next.length > 0 ? next : undefined)
  }
  return (
    <div class="choices">
      {(isNone || !soal.isMostlyNone) && (
        <label class={isNone ? 'chosen' : ''}>
          <input type="checkbox" checked={isNone} onChange={() => onAnswer(isNone ? undefined : [])} />
          Tidak ada satu pun
        </label>
      )}
      {soal.pilihan?.map(([value, text]) => (
        <label class={chosen.includes(String(value)) ? 'chosen' : ''}>
          <input
            type="checkbox"
            checked={chosen.includes(String(value))}
            onChange={() => toggle(String(value))}
          />
          {text}
        </label>
      ))}
    </div>
  )
}

function Select({ id, soal: { pilihan = [] }, nilai, onAnswer }: InputProps) {
  return (
    <select id={id} onChange={(event) => onAnswer(pilihan[event.currentTarget.selectedIndex - 1]?.[0])}>
      <option selected={nilai === undefined}>Belum dijawab</option>
      {pilihan.map(([value, text]) => (
        <option selected={value === nilai}>{text}</option>
      ))}
    </select>
  )
}

/** Saved at each letter. What is no whole number stays text, so that the check names it. */
function Typed({ id, soal, nilai, onAnswer }: InputProps) {
  const isNumber = soal.jenis === 'angka'
  const shared = {
    id,
    autocomplete: 'off',
    value: typeof nilai === 'string' || typeof nilai === 'number' ? String(nilai) : '',
    onInput: ({ currentTarget: { value } }: { currentTarget: { value: string } }) =>
      onAnswer(value === '' ? undefined : isNumber && /^\s*\d{1,9}\s*$/.test(value) ? Number(value) : value),
  }
  if (!isNumber && (soal.batas?.[1] ?? 0) > ONE_LINE) return <textarea rows={3} {...shared} />
  if (soal.jenis === 'tanggal') return <input type="date" {...shared} />
  return (
    <input
      type="text"
      inputMode={isNumber || /^(nik|meteran)/.test(soal.nama) ? 'numeric' : 'text'}
      {...shared}
    />
  )
}
