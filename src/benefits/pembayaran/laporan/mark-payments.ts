import type { ResultKind } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { markMisnamed, markWrong } from '../../../core/perkara/unggahan/mark-rows.ts'
import type { SheetResults } from '../../../core/table/sheet-results.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { tellPlaces } from '../../../core/perkara/tell-table.ts'
import { quoteWords } from '../../../core/table/table-choose.ts'
import { HELD, isAmong } from '../reconcile/line.ts'
import { formatReport } from './ask-rows.ts'
import { type Programs, tellProgram } from './programs.ts'
import type { PaymentFate } from './row-fates.ts'
import type { StoredFile } from './store-file.ts'
import { FAILED_MEANINGS, meansCalledPaid } from '../meaning/meaning.ts'
import { wordParameter } from '../../../core/table/table-words.ts'

const KINDS: Readonly<Record<PaymentFate, ResultKind>> = {
  baru: 'baru',
  sama: 'sama',
  diralat: 'berubah',
  dilengkapi: 'berubah',
  dibatalkan: 'keluar',
  tanpa_orang: 'dilihat',
}

/** Puts beside each row what the trial has made of it. */
export function markPayments(sheet: SheetResults, tried: StoredFile, programs: Programs): void {
  const { fates, summary, unknown } = tried
  const findings = tried.findings.map(({ jenis, baris }) => ({ jenis, rows: new Set(baris) }))
  sheet.set(sheet.places, (place) => {
    const row = fates.find(place)
    if (!row) return undefined
    const { fate, unlisted } = row
    // a finding knows its rows' numbers, but not their sheets
    const own = fates.isOnOneSheet(place.baris) ? findings.filter(({ rows }) => rows.has(place.baris)) : []
    const read = [
      summary.programs.size > 1 && tellProgram(programs, row.program),
      summary.periods.size > 1 && formatPeriode(row.periode),
      (row.jumlah_bulan ?? 1) > 1 && say('hasil_baris.bulan', { jumlah: row.jumlah_bulan ?? 1 }),
      formatReport(row),
    ]
    const texts = [
      fate !== 'baru' && fate !== 'sama' && say(`hasil_baris.${fate}`),
      read.filter(Boolean).join(', '),
      ...own.map(({ jenis }) => say(`jenis_temuan.${jenis}`)),
      unlisted && fate !== 'dibatalkan' && say('hasil_baris.bukan_penerima', { hal: unlisted }),
    ]
    const isHeld = own.some(({ jenis }) => isAmong(HELD, jenis))
    const isLacking = fate !== 'dibatalkan' && meansCalledPaid(row)
    return { kind: isHeld || isLacking ? 'dilihat' : KINDS[fate], text: texts.filter(Boolean).join('. ') }
  })
  markWrong(sheet, tried.wrong)
  markMisnamed(
    sheet,
    tried.misnamed,
    unknown.length < summary.count && summary.first.some(({ nama }) => nama),
  )
  for (const [what, { jumlah, first }] of Object.entries(summary.lacking))
    if (jumlah > 0)
      sheet.addCheck(
        () => ({
          state: what === 'jumlah' ? 'gagal' : 'perhatikan',
          text: say('hasil_baris.bayar_tanpa', { what, jumlah }),
        }),
        first,
      )
  noteReadings(sheet, tried)
  sheet.addLetter(tried.counted, 'dibayar')
}

/** What was made of days that are none, and of statuses in their sender's words. */
function noteReadings(sheet: SheetResults, { summary: { fillers, words } }: StoredFile): void {
  if (fillers.length > 0)
    sheet.addCheck(
      () => ({
        state: 'perhatikan',
        text: say('tabel.pembayaran.bukan_tanggal', { baris: tellPlaces(fillers) }),
      }),
      fillers[0],
    )
  const worded = [...words].map(([text, { arti, rows }]) => ({ text, arti, rows }))
  for (const [hal, meanings] of [
    ['gagal', FAILED_MEANINGS],
    ['tertahan', ['tertahan']],
  ] as const) {
    const own = worded.filter(({ arti }) => meanings.some((one) => one === arti))
    const text = (): string => say(`tabel.pembayaran.dianggap_${hal}`, { kata: quoteWords(own) })
    if (own.length > 0) sheet.addCheck(() => ({ state: 'perhatikan', text: text() }))
  }
  for (const word of worded.filter(({ arti }) => arti === 'disebut_dibayar')) {
    const kata = quoteWords([word])
    const sets = { [wordParameter('keadaan', word.text)]: 'dibayar' }
    sheet.addCheck(() => ({
      state: 'perhatikan',
      isAbove: true,
      text: say('tabel.pembayaran.tanpa_daftar', { kata }),
      buttons: [{ label: say('tabel.pembayaran.tanpa_daftar.dibayar', { kata }), sets }],
    }))
  }
}
