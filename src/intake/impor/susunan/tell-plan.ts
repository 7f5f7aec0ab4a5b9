import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { Account } from '../account/account.ts'
import { type Family, tellFamily } from '../account/preview-families.ts'
import { tellImpor } from '../account/tell-account.ts'
import { isReadable } from '../read/column-names.ts'
import type { Waiting } from './arrange-impor.ts'
import { lacksVillage } from './propose-susunan.ts'

/** For the command line: how a file would be read, and what must be said before it is. */
export function tellQuestion(waiting: Waiting, told: { tujuan: string; wilayah: WilayahList }): string[] {
  const { layout, guess, susunan, account, families } = waiting
  const rivals = layout.headings.filter((_, n) => guess.clues[n] === 'dua')
  return [
    'Berkas ini memakai nama kolom sendiri. Begini kolomnya dikenali:',
    ...layout.headings.map((judul, n) => `  ${judul} = ${susunan.kolom[n] || '(tidak dipakai)'}`),
    ...(rivals.length > 0
      ? [`Kolom ini bisa berarti sama, tetapi isinya berbeda: ${rivals.join(', ')}.`]
      : []),
    ...tellImpor(account, { ...told, susunan }),
    ...tellFamilies(families),
    ...tellWays(account),
    tellNext(waiting, told.tujuan),
  ]
}

function tellNext(waiting: Waiting, tujuan: string): string {
  if (!isReadable(waiting.susunan.kolom))
    return 'Tidak ada kolom nama atau NIK yang dikenali. Beri nama pada kolomnya, atau kirim berkasnya lewat halaman Impor dan pilih di sana.'
  if (tujuan === 'register' && lacksVillage(waiting))
    return 'Berkas ini tidak menyebut desanya. Ulangi perintahnya dengan --desa KODE, dan dengan --kolom-benar bila kolomnya benar.'
  return 'Bila benar, ulangi perintahnya dengan --kolom-benar. Bila keliru, kirim berkasnya lewat halaman Impor dan ubah di sana.'
}

export function tellFamilies(families: readonly Family[]): string[] {
  return families.flatMap((family, n) => [
    `${tellFamily(family, n)}:`,
    ...family.people.map(({ nama, facts }) => `  ${nama}: ${facts.join('; ')}`),
  ])
}

/** The options that change what the account names. */
export function tellWays({ rows, words: [word], places: [place], villages }: Account): string[] {
  return [
    word && `Beri tahu arti kata itu dengan --kata "${word.kolom}:${word.kata}=ARTI".`,
    place && `Beri tahu desanya dengan --kata "desa:${place.kata}=KODE".`,
    rows.tersembunyi && 'Dengan --tersembunyi, baris yang tersembunyi ikut dibaca.',
    rows.lembar_lain && 'Dengan --lembar "NAMA;NAMA", Anda memilih lembar yang dibaca.',
    rows.isi && !place && villages.length === 0 && 'Dengan --desa, Anda menyebut desa orang-orang ini.',
  ].filter((line) => typeof line === 'string')
}
