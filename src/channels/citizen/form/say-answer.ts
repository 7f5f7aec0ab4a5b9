import { formatPeriode, formatTanggal } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { remarkOf } from '../../../core/form/read-fields.ts'
import type { QuestionWords } from './question-words.ts'
import type { GivenAnswer, FieldControl, Question } from '../../../core/form/journey.ts'

interface SayInput {
  bahasa: Bahasa
  tanya: QuestionWords
  pertanyaan: Question
  jawaban: GivenAnswer
  sayDesa(kode: string): string
  /** With it, a text is told as it was understood on that day, not as it was typed. */
  today?: string
}

/** An answer as text, for the list of answers; '' when it is empty. */
export function sayAnswer(input: SayInput): string {
  const { pertanyaan, jawaban, sayDesa } = input
  const desa = jawaban['kode_desa'] ? [sayDesa(jawaban['kode_desa'])] : []
  // two texts beside each other say nothing without their labels
  const hasLabels = pertanyaan.kendali.filter((one) => one.kendali === 'teks' && !one.angka).length > 1
  const parts = pertanyaan.kendali.map((kendali) => {
    const said = sayControl(input, kendali)
    const label = hasLabels && said ? input.tanya.isian?.[kendali.isian]?.label : undefined
    return label === undefined ? said : `${label.replace(/([^?])$/, '$1:')} ${said}`
  })
  return [...desa, ...parts].filter(Boolean).join('. ').replaceAll('.. ', '. ')
}

function sayControl({ bahasa, tanya, jawaban, today }: SayInput, kendali: FieldControl): string {
  const value = jawaban[kendali.isian] ?? ''
  const remark = jawaban[remarkOf(kendali.isian)]
  switch (kendali.kendali) {
    case 'pilih':
    case 'centang':
      return value
        .split(',')
        .map((satu) => tanya.pilihan?.[satu]?.teks ?? '')
        .filter(Boolean)
        .join('; ')
    case 'tanggal':
      return sayTanggal(bahasa, jawaban)
    case 'teks':
      return sayNumber(bahasa, kendali.isian, value) + (remark ? ` (${remark})` : '')
    case 'panjang':
      return today && kendali.explain ? kendali.explain(value, bahasa, today) : value
  }
}

/** A number or a name that says nothing alone. */
function sayNumber(bahasa: Bahasa, isian: string, value: string): string {
  const { kiraUmur, kira, hamilBulan } = wordsIn(bahasa).usul
  if (value === '') return ''
  if (isian === 'nama_pilihan') return `${wordsIn(bahasa).lindung.isian.nama_pilihan.label}: ${value}`
  const [umur = '', unit = ''] = value.split(' ')
  const finer: Readonly<Record<string, string>> = kira
  if (isian === 'umur') return fill(finer[unit] ?? kiraUmur, { umur: Number(umur) })
  return isian === 'hamil_bulan' ? fill(hamilBulan, { bulan: Number(value) }) : value
}

function sayTanggal(bahasa: Bahasa, { hari = '', bulan = '', tahun = '' }: GivenAnswer): string {
  const month = `${tahun}-${bulan.padStart(2, '0')}`
  if (hari) return formatTanggal(bahasa, `${month}-${hari.padStart(2, '0')}`)
  return bulan ? formatPeriode(bahasa, month) : tahun
}
