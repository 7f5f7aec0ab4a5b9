import { type Bahasa, formatText } from '../../../platform/lib/words/words.ts'
import { formatMonths, formatTanggal } from '../../../platform/lib/words/format.ts'
import type { PayDay } from './pay-days.ts'

/** For a page or a letter, below the programme's name. */
export function sayPayDays(bahasa: Bahasa, days: readonly PayDay[]): string {
  return days
    .map((day) =>
      formatText(bahasa, 'saya.bayar.jadwal', {
        ...valuesOf(bahasa, day),
        bulan: formatMonths(bahasa, day.months),
      }),
    )
    .join(' ')
}

/** For an SMS. It names no programme, because others may read the telephone. */
export function sayPayDayBriefly(
  bahasa: Bahasa,
  day: PayDay,
  text: 'jadwal' | 'jadwalBaru' | 'jadwalUbah',
): string {
  return formatText(bahasa, `saya.sms.${text}`, valuesOf(bahasa, day))
}

function valuesOf(bahasa: Bahasa, { tanggal, tempat }: PayDay): { tanggal: string; tempat: string } {
  return { tanggal: formatTanggal(bahasa, tanggal), tempat }
}
