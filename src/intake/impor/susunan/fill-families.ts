import type { Question } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { FIRST } from '../../../core/table/table-replace.ts'
import { GUARD } from '../read/guard-answers.ts'
import { WAITS } from '../read/doubt-rows.ts'
import { askGuards, FILLER_CHOICES } from './ask-guards.ts'
import type { Asking } from './ask-impor.ts'
import { askWhose } from './ask-unread.ts'

/** What the guards doubt about families and about rows with two people, with the sheet's guesses as the defaults. */
export function fillFamilies(asking: Asking): Question[] {
  const doubts = askGuards(asking).filter(({ tentang }) => tentang === 'keluarga')
  // a filler that is read as none raises no doubt any more
  const answered = Object.keys(asking.susunan.jawaban ?? {})
    .filter((one) => /^pengisi\.\d+$/.test(one) && doubts.every(({ parameter }) => parameter !== one))
    .map((parameter): Question => {
      const teks = say('isi_lembar.pengisi')
      return { tentang: 'keluarga', parameter, teks, pilihan: FILLER_CHOICES, bawaan: 'tidak' }
    })
  return [
    ...doubts.map((one) => ({ ...one, bawaan: one.bawaan ?? GUESSES[one.parameter] ?? 'ya' })),
    ...answered,
    ...askWhose(asking).map((one) => fillOwner(one, asking)),
  ]
}

const GUESSES: Readonly<Record<string, string>> = { [GUARD.alone]: 'ikut', [GUARD.husbands]: 'kosong' }

/** A replacement inherits nothing. Which of the two has died is never guessed. */
function fillOwner(doubt: Question, { susunan }: Asking): Question {
  const kolom = susunan.kolom[Number(doubt.parameter.split('.')[1])] ?? ''
  if (!['', 'alasan', 'status_dasar', 'tanggal_meninggal'].includes(kolom)) return { ...doubt, bawaan: FIRST }
  const waiting = { nilai: WAITS, label: say('isi_lembar.belum') }
  return { ...doubt, pilihan: [waiting, ...doubt.pilihan], bawaan: WAITS }
}
