import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { checkLetter } from '../../../core/table/checks/check-letter.ts'
import { offerDismissal } from '../../../core/table/checks/list-row-checks.ts'
import { CHECK } from '../../../core/table/checks/row-checks.ts'
import type { Account } from '../account/account.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { isAid } from '../../../core/table/vocabulary/mark-words.ts'

type Read = { account: Account; susunan: Susunan }

/** The covering letter's count, for a list that gives aid or is said to. */
export function checkCount(read: Read): SheetCheck[] {
  const { granted, unaided, isWhole, held = {} } = read.account
  const { jawaban = {} } = read.susunan
  if (granted === undefined && !jawaban[CHECK.count]) return []
  const result = isWhole && granted !== null ? (granted ?? 0) : null
  const check = checkLetter(unaided ? 'recipients' : 'count', result, jawaban)
  // otherwise one held row would stop the file
  const note = Object.keys(held).length > 0 ? ` ${say('periksa_lembar.surat.ditahan')}` : ''
  const isEmpty = check.state === 'lulus' && result === 0 && formatUnaided(read) !== ''
  return [{ ...check, text: check.text + note, ...(isEmpty && { state: 'catatan' }) }]
}

/** The rows to which a list of recipients gives nothing. It holds none: they are stored as residents either way. */
export function checkUnaided(read: Read): SheetCheck[] {
  const { account, susunan } = read
  const text = formatUnaided(read)
  if (!text || !account.unaided) return []
  const field = offerDismissal(CHECK.unaided, say('periksa_lembar.penerima.bukan'), susunan.jawaban ?? {})
  const line = { text, row: account.unaided.row, fields: [field], isAbove: true }
  if (field.jawaban) return [{ ...line, state: 'lulus' }]
  return [{ ...line, state: 'perhatikan', text: `${text} ${say('periksa_lembar.penerima.langkah')}` }]
}

/** '' unless its sender has called it a list of recipients. */
export function formatUnaided({ account: { granted, unaided, isWhole, rows }, susunan }: Read): string {
  if (!unaided || !(susunan.jenis === 'penerima' || isAid(susunan.jawaban?.[DAFTAR] ?? ''))) return ''
  const hal = granted === 0 && isWhole ? 'semua' : 'sebagian'
  const sample = isWhole ? '' : ` ${say('tabel.sebagian', { jumlah: rows.isi ?? 0 })}`
  return say('periksa_lembar.penerima', { hal, jumlah: unaided.jumlah }) + sample
}

/** Does the covering letter give another count? */
export function isMiscounted(read: Read): boolean {
  return checkCount(read).some(({ state }) => state === 'gagal')
}
