import type { TableAnswers, TableQuestion } from '../../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../../platform/lib/language.ts'
import { fitsNama } from '../../../../platform/lib/text/shortened-name.ts'
import type { RowPlace } from '../../../../core/table/table-gather.ts'
import type { Replaced } from '../../../../core/table/table-replace.ts'
import { isWellFormed } from '../../../../platform/lib/fields/nik.ts'
import { isAcuan } from '../../receivers.ts'
import { tellPlaces } from '../../../../core/perkara/tell-table.ts'
import { PASSED_ON } from '../../keadaan.ts'
import type { PaymentRow, Named } from '../payment-row.ts'
import { askReplacement, CONTRADICTION, REPLACEMENT } from '../ask-rows.ts'
import { readNamed, type Remark } from './read-remarks.ts'
import { meansFailed } from '../../meaning/meaning.ts'

interface Said {
  remark: Remark
  /** From the columns for them. */
  replacement: Named | null
  /** The first recipient, where the sender has had the replacement read in their place. */
  replaced: Replaced | undefined
  collector: Named | null
  /** What else contradicts a payment. */
  doubts: readonly string[]
}

type Quoted = RowPlace & { text: string }

const LONGEST_QUOTE = 200
/** A NIK or an account may be somebody else's, whose erasure would not find it here. */
const LONG_NUMBER = /\d(?:[ .-]?\d){9,}/g

/** The rows of a file that the sender has had stored as failed, and those whose money went to somebody else. */
export interface Remarked {
  failed: RowPlace[]
  replaced: Quoted[]
}

/**
 * A row's stated status stands, unless the sender has answered otherwise. What contradicts a payment becomes its `keterangan`, and so
 * one finding. Adds the row to the file's `Remarked`.
 */
export function applyRemark(
  row: PaymentRow,
  said: Said,
  speaker: { answers: TableAnswers; byNik: boolean },
  { failed, replaced }: Remarked,
): void {
  if (row.keadaan !== 'dibayar' && !meansFailed(row)) return
  const { answers, byNik } = speaker
  const { remark, collector, replaced: first } = said
  const { baris, lembar } = row
  const quotes = [...said.doubts]
  if (collector) row.pengambil = collector
  const isNamed = first?.isOther && (isAcuan(first.nik) || (byNik && isWellFormed(first.nik)))
  if (isNamed && !row.masked) row.asal = first.nik
  const replacement = said.replacement ?? readNamed(remark.replacement)
  if (replacement && !isSame(row, replacement)) {
    // mere words name nobody to whom the payment could be moved
    if (!said.replacement && !replacement.nik && !answers[REPLACEMENT]) row.pengambil = replacement
    else {
      replaced.push({ baris, lembar, text: `${replacement.nama} ${replacement.nik}`.trim() })
      if (answers[REPLACEMENT] === 'tidak') row.pengambil = replacement
      else Object.assign(row, { asal: row.nik, nik: byNik ? replacement.nik : '', nama: replacement.nama })
    }
  }
  if (row.keadaan !== 'dibayar') return
  if (remark.failure && answers[CONTRADICTION] === 'ya') {
    failed.push({ baris, lembar })
    // a remark is no report of a failure, on which the head could pay again
    return void Object.assign(row, { keadaan: 'tidak_transaksi', jumlah: null })
  }
  if (remark.failure && answers[CONTRADICTION] !== 'tidak') quotes.unshift(remark.failure)
  if (quotes.length > 0) row.keterangan = quotes.join('; ').replace(LONG_NUMBER, '…').slice(0, LONGEST_QUOTE)
}

/** Returns the question about replacements, and adds to `notes` what was done with these rows. */
export function askAboutRemarks(
  { failed, replaced }: Remarked,
  answers: TableAnswers,
  notes: string[],
): TableQuestion[] {
  if (answers[REPLACEMENT] !== 'tidak' && replaced.length > 0)
    notes.push(say('tabel.pembayaran.pengganti.dicatat', { baris: tellPlaces(replaced) }))
  if (failed.length > 0) notes.push(say('tabel.pembayaran.keterangan.dicatat', { baris: tellPlaces(failed) }))
  return askReplacement(replaced, answers)
}

/** For each row that paid a replacement: that the first recipient did not get the money. */
export function listImplied(rows: readonly PaymentRow[]): PaymentRow[] {
  return rows
    .filter(({ asal, keadaan }) => asal !== undefined && keadaan === 'dibayar')
    .map(({ asal = '', nama: _nama, pengambil: _pengambil, ...row }) => ({
      ...row,
      nik: asal,
      keadaan: 'lain',
      arti: 'tak_dikenal',
      kata_pengirim: PASSED_ON,
      jumlah: null,
      isImplied: true,
    }))
}

/** Some lists repeat the recipient where nobody replaced them. */
function isSame(row: PaymentRow, { nik, nama }: Named): boolean {
  return nik === '' ? fitsNama(nama, row.nama ?? '') : nik === row.nik
}
