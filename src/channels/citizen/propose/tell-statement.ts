import { bahasaShown, noteEnglish, say } from '../../../platform/lib/language.ts'
import { RANAH } from '../../../core/penduduk/disabilitas.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga/keluarga.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { needsOnSheet, type SHEET_FIELDS, type TypedSheet, YA } from '../paper/entry.ts'
import { wordsOfQuestion } from '../form/question-words.ts'
import { type Answers, walkQuestions } from '../../../core/form/journey.ts'
import { sayAnswer } from '../form/say-answer.ts'
import { optionsOf, USUL, FOR_WHOM } from './questions.ts'
import { ELSEWHERE, FORMER_WAYS } from './meeting-ways.ts'
import { readStatement } from './read-statement.ts'
import { sayWishes } from './say-usul.ts'
import { readProtection } from '../../../core/form/protection-question.ts'

/** The question, and the answer. */
export interface StatementLine {
  tanya: string
  jawab: string
}

/**
 * A form as it was sent, for an officer to read, in the page's language, without empty answers. `isi` is the text of the
 * catatan. A form of an unknown kind or version is returned unchanged, so that nothing is lost.
 */
export function tellStatement(isi: string, wilayah: WilayahList): StatementLine[] {
  const indonesian = tellIn('id', isi, wilayah)
  if (bahasaShown() === 'id') return indonesian
  return tellIn('en', isi, wilayah).map(({ tanya, jawab }, n) => ({
    tanya: noteEnglish(tanya),
    // what is the same in both languages are the person's own words
    jawab: jawab === indonesian[n]?.jawab ? jawab : noteEnglish(jawab),
  }))
}

function tellIn(bahasa: Bahasa, isi: string, wilayah: WilayahList): StatementLine[] {
  const read = readStatement(isi)
  if (read && 'usul' in read) return tellUsul(bahasa, read.usul, wilayah)
  return read ? tellPaper(bahasa, read.kertas, wilayah) : [{ tanya: say('label.isi'), jawab: isi }]
}

function tellUsul(bahasa: Bahasa, jawaban: Answers, wilayah: WilayahList): StatementLine[] {
  const usul = sayWishes(bahasa)
  return walkQuestions(USUL, jawaban).jalan.flatMap((pertanyaan) => {
    const tanya = wordsOfQuestion(usul, pertanyaan.nama)
    const jawab = sayAnswer({
      bahasa,
      tanya,
      pertanyaan,
      jawaban: jawaban[pertanyaan.nama] ?? {},
      sayDesa: (kode) => sayDesa(kode, wilayah),
    })
    return jawab === '' ? [] : [{ tanya: tanya.singkat, jawab }]
  })
}

function tellPaper(bahasa: Bahasa, jawaban: Partial<TypedSheet>, wilayah: WilayahList): StatementLine[] {
  const { akomodasi, formulir, lindung } = wordsIn(bahasa)
  const { tersegel, nama_pilihan = '' } = readProtection(jawaban)
  const said = (isian: (typeof SHEET_FIELDS)[number]) => jawaban[isian] ?? ''
  const untuk = FOR_WHOM.find((kode) => kode === jawaban.untuk)
  const rows: StatementLine[] = [
    { tanya: formulir.untuk, jawab: untuk ? formulir.untukKata[untuk] : '' },
    { tanya: formulir.desa, jawab: jawaban.kode_desa ? sayDesa(jawaban.kode_desa, wilayah) : '' },
    { tanya: formulir.alamat, jawab: said('alamat') },
    { tanya: formulir.nama, jawab: said('nama_lengkap') },
    { tanya: formulir.lahir, jawab: sayLahir(bahasa, jawaban) },
    { tanya: formulir.nik, jawab: said('nik') },
    { tanya: formulir.ibu, jawab: said('nama_ibu_kandung') },
    { tanya: formulir.keadaan, jawab: tickedOf(KRITERIA_262, jawaban, formulir.keadaanKata) },
    { tanya: formulir.kesulitan, jawab: tickedOf(RANAH, jawaban, optionsOf(bahasa, 'kesulitan', RANAH)) },
    { tanya: formulir.hamil, jawab: said('hamil_bulan') },
    {
      tanya: akomodasi.singkat,
      jawab: needsOnSheet(jawaban)
        .map((need) => akomodasi.pilihan[need].teks)
        .join('; '),
    },
    {
      tanya: formulir.caraLain,
      jawab: tickedOf([ELSEWHERE, ...FORMER_WAYS], jawaban, formulir.caraLainKata),
    },
    { tanya: lindung.isian.tersegel.label, jawab: tersegel ? lindung.pilihan[tersegel].teks : '' },
    { tanya: lindung.isian.nama_pilihan.label, jawab: nama_pilihan },
    { tanya: formulir.telepon, jawab: said('telepon') },
  ]
  return rows.filter(({ jawab }) => jawab !== '')
}

function sayLahir(
  bahasa: Bahasa,
  { hari = '', bulan = '', tahun = '', lahir_tidak_tahu }: Partial<TypedSheet>,
): string {
  if (lahir_tidak_tahu === YA) return wordsIn(bahasa).formulir.lahirTidakTahu
  return [hari, bulan, tahun].filter(Boolean).join('-')
}

function tickedOf<K extends (typeof SHEET_FIELDS)[number]>(
  list: readonly K[],
  jawaban: Partial<TypedSheet>,
  words: Readonly<Record<K, string>>,
): string {
  return list
    .filter((kode) => jawaban[kode] === YA)
    .map((kode) => words[kode])
    .join('; ')
}

function sayDesa(kode: string, wilayah: WilayahList): string {
  return wilayah.path(kode).toReversed().join(', ') || kode
}
