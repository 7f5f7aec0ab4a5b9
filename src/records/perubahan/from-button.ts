import type { Wish } from './details.ts'

/** The report of "I did not get this" in her book (`saya.buku.laporan`), with its period. */
export const FROM_BUTTON = /^Saya tidak menerima .+ untuk (.+)\.$/

/** The button names programme and period, so nothing is guessed. */
export function isFromButton({ program, benar }: Pick<Wish, 'program' | 'benar'>): boolean {
  return program !== undefined && FROM_BUTTON.test(benar)
}
