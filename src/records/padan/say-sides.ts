import { bahasaShown, findWords, noteEnglish, say } from '../../platform/lib/language.ts'
import type { DukcapilAnswer } from './pemadanan.ts'
import { formatTanggal } from '../../platform/lib/words/format.ts'

/** The NIK in the register and in the civil registry, which may say something else about it than a number. */
export function nikSide(nik: string | null, keadaan: DukcapilAnswer['keadaan']) {
  const isActive = keadaan === 'aktif' || keadaan === 'dibandingkan'
  return {
    kolom: 'nik' as const,
    ours: nik,
    theirs: isActive ? nik : (findWords(`padan.${keadaan}`) ?? null),
    isSame: nik === null || keadaan === 'gangguan' || keadaan === 'tidak_terbaca' ? null : isActive,
  }
}

/** A value of a side in words. */
export function tellValue(kolom: string, value: string): string {
  if (kolom === 'tanggal_lahir')
    return value.length === 4 ? value : noteEnglish(formatTanggal(bahasaShown(), value))
  return kolom === 'jenis_kelamin' ? say(`jenis_kelamin.${value}`) : value
}
