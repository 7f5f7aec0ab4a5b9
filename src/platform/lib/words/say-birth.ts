import { type Birth, boxesOf, type DateBoxes, readBirthBoxes } from '../text/typed-birth.ts'
import { formatPeriode, formatTanggal } from './format.ts'
import { type Bahasa, fill, wordsIn } from './words.ts'

/** A birth date in words, no more exact than it was given: "17 Agustus 1960", "1950", "kira-kira 8 bulan". */
export function sayBirth(bahasa: Bahasa, { tanggal_lahir, presisi_tanggal, age }: Birth): string {
  const { kiraUmur, kira } = wordsIn(bahasa).usul
  if (age) return fill(age.unit === 'tahun' ? kiraUmur : kira[age.unit], { umur: age.count })
  if (presisi_tanggal === 'hari') return formatTanggal(bahasa, tanggal_lahir)
  return presisi_tanggal === 'bulan' ? formatPeriode(bahasa, tanggal_lahir) : tanggal_lahir.slice(0, 4)
}

/**
 * For a form without a page to check the answers: the form with its date in plain numbers, and the sentence that
 * asks whether it is right. Null when it was typed so.
 */
export function showBirthBack<T extends DateBoxes>(
  bahasa: Bahasa,
  typed: T,
  today: string,
): { isian: T; dibaca: string } | null {
  const birth = readBirthBoxes(typed, today)
  if (typeof birth === 'string' || !birth.isRewritten) return null
  const dibaca = fill(wordsIn(bahasa).cek.lahirDibaca, { lahir: sayBirth(bahasa, birth) })
  return { isian: { ...typed, ...boxesOf(birth) }, dibaca }
}
