import { addDays } from '../../platform/lib/date.ts'
import { bahasaShown, say } from '../../platform/lib/language.ts'
import { formatMoment } from '../../platform/lib/words/format.ts'
import type { Finding, Level } from './check.ts'

export const AHEAD_DAYS = 31
const AFTER_DAYS = 7

/** The level of each kind from its end until it is renewed. Null: the end may be meant, and is dropped after a week. */
const KINDS = {
  token: null,
  mitra: null,
  penugasan: null,
  pendamping: null,
  penandatangan: null,
  program: null,
  anggaran: null,
  psre: null,
  dukcapil: 'warn',
  libur: 'warn',
  situs: 'bad',
  kalender: 'bad',
} as const satisfies Record<string, Level | null>

export interface Ending {
  kind: keyof typeof KINDS
  nama: string
  /** YYYY-MM-DD: the day on which it stops working. */
  sampai: string
}

export interface Endings {
  today: string
  list: readonly Ending[]
  /** Some kinds could not be read. */
  isPartial: boolean
}

/**
 * One finding for each kind that ends within a month, the earliest first, with the next step. Names are for the
 * machine's operator: the administrators of all regencies read the same page.
 */
export function judgeEndings({ today, list, isPartial }: Endings, hasNames: boolean): Finding[] {
  const [oldest, latest] = [addDays(today, -AFTER_DAYS), addDays(today, AHEAD_DAYS)]
  const due = list
    .filter(({ kind, sampai }) => sampai <= latest && (KINDS[kind] !== null || sampai >= oldest))
    .toSorted((a, b) => a.sampai.localeCompare(b.sampai))
  if (due.length === 0) return [['good', isPartial ? say('mesin.habis.sebagian') : say('mesin.habis.kosong')]]
  const findings = [...Map.groupBy(due, ({ kind }) => kind)].flatMap(([kind, all]): Finding[] => {
    const first = all[0]?.sampai ?? today
    const level = (first < today && KINDS[kind]) || 'warn'
    const hari = formatMoment(bahasaShown(), new Date(first), { dateStyle: 'long' })
    const names = hasNames ? all.map(({ nama, sampai }): Finding => [level, `  ${sampai} ${nama}`]) : []
    return [[level, say(`mesin.habis.${kind}`, { jumlah: all.length, hari })], ...names]
  })
  return hasNames ? findings : [...findings, ['warn', say('mesin.habis.nama')]]
}
