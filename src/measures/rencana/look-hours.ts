import type { Cell, Section } from '../../core/perkara/look.ts'
import { minutesOf } from '../../core/work/cost.ts'
import type { CostedWork, OfficeHours } from './compute-hours.ts'
import { termOf } from './formula.ts'
import { formatAmount } from './look-rencana.ts'

const WHO: Readonly<Record<CostedWork['peran'], string>> = {
  verifikator: 'verifikator',
  kepala_opd: 'kepala dinas',
  admin_kabkota: 'admin',
  operator_desa: 'desa',
}

/** The office's hours, and folded below them how they come about. */
export function lookHours({ totals, month, firstImport }: OfficeHours): Section[] {
  return [
    {
      title: 'Jam kerja kantor (asumsi)',
      columns: ['Pekerjaan', 'Perlu'],
      rows: totals.map(({ label, hours }) => [label, formatAmount(hours.value, 'jam')]),
    },
    lookWork('Rincian jam sebulan', month),
    lookWork('Rincian jam impor pertama', firstImport),
  ]
}

function lookWork(title: string, work: readonly CostedWork[]): Section {
  const rows = work.map((one): Cell[] => [
    one.label,
    WHO[one.peran],
    `${formatAmount(termOf(one.count).value, '×')} ${formatAmount(one.cost.minutes, 'menit')}${formatOpening(one)}`,
    formatAmount(one.hours.value, 'jam'),
  ])
  return { title, columns: ['Pekerjaan', 'Oleh', 'Asumsi', 'Perlu'], rows, isFolded: true }
}

function formatOpening({ cost, batches = 1 }: CostedWork): string {
  const minutes = minutesOf(cost, { jumlah: 0 })
  return minutes === 0
    ? ''
    : `, dan ${formatAmount(termOf(batches).value, 'kumpulan')} × ${formatAmount(minutes, 'menit')}`
}
