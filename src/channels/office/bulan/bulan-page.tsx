import { say } from '../../../platform/lib/language.ts'
import { dateOf, lastOf } from '../../../core/periode/wib.ts'
import type { Cell, Section, Tone } from '../../../core/perkara/look.ts'
import { Sections } from '../frame/sections.tsx'
import type { Keadaan, MonthStep } from './bulan.ts'

interface MonthStepsProps {
  regencies: readonly { nama: string; steps: readonly MonthStep[] }[]
  now: Date
}

const TONES: { readonly [K in Keadaan]?: Tone } = {
  selesai: 'good',
  giliran: 'warn',
  ditunggu: 'info',
  lewat: 'bad',
}

/** What is next, then every step: how far it is, who does it, and by when. */
export function MonthSteps({ regencies, now }: MonthStepsProps) {
  return regencies.map(({ nama, steps }) => (
    <>
      <Next steps={steps} />
      <Sections sections={[tellSteps(nama, steps, now)]} />
    </>
  ))
}

/** The first step that the office can take, and the head's own most urgent one: some proposal is always on its way. */
function Next({ steps }: { steps: readonly MonthStep[] }) {
  const open = steps.filter(({ keadaan }) => keadaan === 'giliran')
  const [first] = open
  if (!first) return <p class="note info">{say('bulan.tenang')}</p>
  const dueOf = ({ tenggat }: MonthStep) => tenggat?.getTime() ?? Number.MAX_SAFE_INTEGER
  const [own = first] = open.filter(({ isForHead }) => isForHead).toSorted((a, b) => dueOf(a) - dueOf(b))
  return [...new Set([first, own])].map((step) => (
    <p class="note info">
      {`${say(step === first ? 'bulan.berikutnya' : 'bulan.giliran_anda')}: `}
      <a href={step.href}>{step.nama}</a>
      {`. ${step.kata}`}
    </p>
  ))
}

function tellSteps(title: string, steps: readonly MonthStep[], now: Date): Section {
  const rows = steps.map(({ nama, href, keadaan, kata, oleh, tenggat }, n): Cell[] => {
    const tone = TONES[keadaan]
    return [
      { text: `${n + 1}. ${nama}`, href },
      { text: '', tag: say(`bulan.keadaan.${keadaan}`), ...(tone && { tone }) },
      kata,
      oleh,
      tellDue(tenggat, now),
    ]
  })
  const columns = ['kolom.langkah', 'kolom.keadaan', 'bulan.rincian', 'bulan.siapa', 'bulan.kapan']
  return { title, columns: columns.map((key) => say(key)), rows }
}

function tellDue(tenggat: Date | null, now: Date): Cell {
  if (tenggat === null) return ''
  const text = dateOf(lastOf(tenggat))
  return tenggat <= now ? { text, tag: say('bulan.terlambat'), tone: 'bad' } : text
}
