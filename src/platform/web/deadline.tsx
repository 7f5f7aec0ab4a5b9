import { formatTanggalOf } from '../lib/words/format.ts'
import { type Bahasa, wordsIn } from '../lib/words/words.ts'
import { Sentence } from './sentence.tsx'

/** By when the next step is due. Once that day is over, only that the step is late, and whom to ask. */
export function Deadline(props: {
  bahasa: Bahasa
  of: { due: Date | null; isLate: boolean }
  label?: string | undefined
  late?: string
}) {
  const { perkara } = wordsIn(props.bahasa).kasus
  const { bahasa, of, label = perkara.tenggat, late = perkara.terlambat } = props
  if (of.isLate) return <p class="govuk-body">{late}</p>
  if (of.due === null) return null
  const tanggal = <strong>{formatTanggalOf(bahasa, of.due)}</strong>
  return (
    <p class="govuk-body">
      <Sentence bahasa={bahasa} text={label} values={{ tanggal }} />
    </p>
  )
}
