import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'

/** What a voice reads of the page with the four questions. */
export function readOutVisit(bahasa: Bahasa): string[] {
  const { kunjungi: kata, usul } = wordsIn(bahasa)
  const { untuk, nama, cara } = usul.pertanyaan
  const { label, petunjuk } = nama.isian.nama_lengkap
  return [
    ...[kata.pembuka, kata.siapa, ...Object.values(untuk.pilihan).map(({ teks }) => teks), label, petunjuk],
    ...[kata.di, kata.desa, kata.desaPetunjuk, kata.alamat, kata.alamatPetunjuk],
    ...[kata.telepon, kata.teleponPetunjuk, kata.cerita, kata.ceritaPetunjuk],
    ...[cara.isian.tersegel.label, cara.pilihan.ya.teks, cara.pilihan.ya.petunjuk],
  ]
}
