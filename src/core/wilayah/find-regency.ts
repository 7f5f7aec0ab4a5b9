import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { readKode, type WilayahList } from './wilayah.ts'

const MOST_SHOWN = 8

/** The code of the regency or city that somebody names or numbers: "Bogor", "kota bogor", "32.01". */
export function findRegency(wilayah: WilayahList, typed: string): string {
  const kode = readKode(typed)
  if (kode !== null && wilayah.find(kode)?.tingkat === 2) return kode
  const regencies = wilayah.children(null).flatMap((province) => wilayah.children(province.kode))
  const wanted = fold(typed)
  const exact = regencies.filter(({ nama }) => fold(nama) === wanted)
  const found = exact.length > 0 ? exact : regencies.filter(({ nama }) => fold(nama).includes(wanted))
  const [first] = found
  if (first && found.length === 1) return first.kode
  throw new LaunchProblem(
    found.length === 0 || wanted === '' ? 'Belum ditemukan.' : 'Ada beberapa.',
    wanted !== '' && found.length > 0 && found.length <= MOST_SHOWN
      ? `Pilih: ${found.map(({ kode: one, nama }) => `${one} ${nama}`).join('; ')}.`
      : 'Tulis namanya atau kodenya, misalnya Kabupaten Bogor atau 3201.',
  )
}

function fold(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z]+/g, ' ')
    .replace(/^kab /, 'kabupaten ')
    .trim()
}
