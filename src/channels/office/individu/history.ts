import type { Act } from '../../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { OfficeIconName } from '../../../platform/web/office/office-icon.tsx'
import { formatPeriode, formatTanggal } from '../../../core/periode/calendar.ts'
import type { Cell, Tone } from '../../../core/perkara/look.ts'
import { formatStatus, KEADAAN, type Payment } from '../../../benefits/pembayaran/public.ts'
import type { Fact } from '../../../benefits/pelayanan/welfare-store.ts'
import { type Aid, formatShortProgram } from '../../../administration/loket/family-aid.ts'

/** Something that waits, or has happened. With `href`, its other parts hold no link. */
export interface RecordRow {
  icon: OfficeIconName
  tone?: Tone | undefined
  text: string
  href?: string | undefined
  notes: readonly Cell[]
  end?: Cell
}

export interface DatedRow extends RecordRow {
  /** YYYY-MM-DD, or YYYY-MM for what holds from the beginning of a month. It only orders the rows: `notes` say the date. */
  hari: string
}

const FACT_ICONS: Readonly<Record<string, OfficeIconName>> = {
  Kunjungan: 'map-pin',
  'Keadaan rumah': 'house',
  Peringkat: 'chart-column',
}

export function formatFactRow({ hari, hal, isi, sumber }: Fact): DatedRow {
  const { text, href } = typeof isi === 'string' ? { text: isi, href: undefined } : isi
  // what a visit saw follows its first sentence
  const [title = '', ...seen] = hal === 'Kunjungan' ? text.split('. ') : [text]
  return {
    hari,
    icon: FACT_ICONS[hal] ?? 'hand-heart',
    text: title,
    href,
    notes: [hari, hal, ...seen, sumber],
  }
}

/** An event of `lookPerson`. */
export function formatEventRow([day = '', what = '', ...rest]: readonly Cell[]): DatedRow {
  const textOf = (cell: Cell): string => (typeof cell === 'string' ? cell : cell.text)
  return { hari: textOf(day), icon: 'user', text: textOf(what), notes: [day, ...rest] }
}

/** Newest first. Neighbours in the village office read only each programme's last payment, in the table of aid. */
export function listPaymentHistory({ actor }: Act, { payments, local }: Aid): Payment[] {
  if (NEIGHBOURS.includes(actor.peran)) return []
  return [...payments, ...local.flatMap((one) => one.payments)].toSorted((a, b) =>
    b.tanggal.localeCompare(a.tanggal),
  )
}

export function formatPaymentRow(payment: Payment): DatedRow {
  const { tanggal, periode, lewat } = payment
  return {
    hari: tanggal,
    icon: 'banknote',
    tone: toneOfPayment(payment),
    text: formatPayment(payment, formatStatus(payment)),
    notes: [
      formatDayOfPayment(payment),
      say('keluarga.untuk_bulan', { bulan: formatPeriode(periode) }),
      lewat ?? '',
    ],
  }
}

/** "PKH: dibayar, Rp600.000", or without a status "PKH, Rp600.000". */
export function formatPayment({ program, local, jumlah }: Payment, status?: string): string {
  const amount = jumlah === null ? '' : `, Rp${formatAngka(bahasaShown(), jumlah)}`
  return `${local?.nama ?? formatShortProgram(program)}${status ? `: ${status}` : ''}${amount}`
}

export function formatDayOfPayment({ isUndated, tanggal }: Payment): string {
  return isUndated ? say('buku.tanpa_tanggal') : formatTanggal(tanggal)
}

/** A payment that is under way neither warns nor reassures. */
export function toneOfPayment({ keadaan }: Payment): Tone {
  if (keadaan === 'dibayar') return 'good'
  return KEADAAN[keadaan].contest === null ? 'info' : 'warn'
}
