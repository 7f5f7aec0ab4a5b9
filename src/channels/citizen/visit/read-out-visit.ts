import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { PROTECTION_CONTROLS } from '../../../core/form/protection-question.ts'
import { NEEDS } from '../../../core/form/need-question.ts'
import { readOut } from '../form/read-out.ts'
import { ASKED_DANGERS } from './read-visit.ts'

/** What a voice reads of the page with the four questions. */
export function readOutVisit(bahasa: Bahasa): string[] {
  const { kunjungi: kata, usul, lindung, bahaya, akomodasi } = wordsIn(bahasa)
  const { untuk, nama } = usul.pertanyaan
  const { label, petunjuk } = nama.isian.nama_lengkap
  return [
    ...[kata.pembuka, kata.siapa, ...Object.values(untuk.pilihan).map(({ teks }) => teks), label, petunjuk],
    ...[kata.di, kata.desa, kata.desaPetunjuk, kata.alamat, kata.alamatPetunjuk],
    ...[kata.telepon, kata.teleponPetunjuk, kata.akomodasi, akomodasi.petunjuk],
    ...NEEDS.map((need) => akomodasi.pilihan[need].teks),
    ...[kata.cerita, kata.ceritaPetunjuk],
    bahaya.tanya.judul,
    ...ASKED_DANGERS.map((danger) => bahaya.tanya.pilihan[danger]),
    ...readOut({ ...lindung, judul: '', singkat: '' }, PROTECTION_CONTROLS).filter(Boolean),
  ]
}
