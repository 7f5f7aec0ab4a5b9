import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import type { Question } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { checkLetter } from '../../../core/table/checks/check-letter.ts'
import { CHECK } from '../../../core/table/checks/row-checks.ts'
import type { Account } from '../account/account.ts'
import type { Susunan } from '../read/layout/susunan.ts'

type Read = { account: Account; susunan: Susunan }

/** The covering letter's count, for a list that gives aid or is said to. */
export function checkCount({
  account: { granted, isWhole, held = {} },
  susunan: { jawaban = {} },
}: Read): SheetCheck[] {
  if (granted === undefined && !jawaban[CHECK.count]) return []
  const check = checkLetter('count', isWhole && granted !== null ? (granted ?? 0) : null, jawaban)
  // otherwise one held row would stop the file
  const note = Object.keys(held).length > 0 ? ` ${say('periksa_lembar.surat.ditahan')}` : ''
  return [{ ...check, text: check.text + note }]
}

/** An open question while the count differs. Its only choice is the right count, so the wrong one is no answer. */
export function askCount(read: Read): Question[] {
  const nilai = String(read.account.granted ?? 0)
  return checkCount(read)
    .filter(({ state }) => state === 'gagal')
    .map(({ text }) => ({
      tentang: 'baris',
      parameter: CHECK.count,
      teks: text,
      pilihan: [{ nilai, label: nilai }],
      bawaan: null,
    }))
}
