import { splitWords, wordSet } from '../../../../platform/lib/text/everyday.ts'
import { type Bahasa, wordsIn } from '../../../../platform/lib/words/words.ts'

/** The menu's entries, in the order of their numbers. */
export const CHOICES = [
  'cair',
  'usul',
  'status',
  'aduan',
  'jaminan',
  'data',
  'kantor',
  'petugas',
  'sekolah',
] as const
export type Choice = (typeof CHOICES)[number]

/** Further names of the entries, for which one SMS has no room. */
const LONG_LABELS: Readonly<Record<Choice, readonly string[]>> = {
  cair: ['Belum cair, dicoret', 'Aid late, ended', 'Dèrèng cair, dicorèt', 'Tacan cair, dicorét'],
  usul: ['Cara daftar, syarat', 'How to apply', 'Ndhaftar, sarat', 'Cara daptar, sarat'],
  status: ['My case'],
  aduan: ['Aduan, salah sasaran', 'Complain, unfair aid'],
  jaminan: ['KIS/BPJS', 'Health insurance'],
  data: ['Kartu, ubah data', 'Card, wrong data', 'Kertu, gantos data', 'Kartu, gentos data', 'Desil, decile'],
  kantor: ['Info, kantor', 'Info, office'],
  petugas: [],
  sekolah: ['Sekolah, rumah', 'School, home', 'Sekolah, griya', 'Sakola, bumi'],
}

const NUMBERS = [
  '1 01 l satu pertama kesatu siji setunggal hiji kahiji one first',
  '2 02 dua kedua loro kalih kadua two second',
  '3 03 tiga ketiga telu tigo tilu katilu three third',
  '4 04 empat keempat papat sekawan opat kaopat four',
  '5 05 lima kelima limo gangsal kalima five',
  '6 06 enam keenam enem nem genep kagenep six',
  '7 07 tujuh ketujuh pitu katujuh seven',
  '8 08 delapan lapan kedelapan wolu dalapan eight',
  '9 09 sembilan kesembilan sanga songo salapan nine',
].map(wordSet)
const MARKERS = 'no nmr nomor nomer number angka pilih pilihan milih opsi option menu'
const FILLER =
  wordSet(`${MARKERS} ketik balas jawab yg yang sing nu ke saya sy aku kulo kula abdi i mau pak bu bapak ibu
  min admin mas mbak kak kang teh ya iya ok oke aja saja wae mawon dong deh nggih muhun please tolong mohon maaf eh
  terima kasih makasih trims nuhun thanks dan sama lan sareng and`)
/** "No 4 beras kurang" and "4. beras kurang" choose; "4 bulan belum cair" and "4.000" do not. */
const LEADING = new RegExp(
  `^\\W*(?:(?:(?:${MARKERS.replaceAll(' ', '|')})\\W*){1,2}(\\d)\\W+|(\\d)(?:\\s*[.,:)-]|[^\\S\\n]*\\n)\\s*)(\\p{L}.*)$`,
  'isu',
)

/** The entry that a reply names by its number or its words, and what else it says. Of several numbers, the first. */
export function readChoice(text: string, bahasa: Bahasa): { choice: Choice; rest: string } | null {
  // an emoji's keycap is a digit with marks
  const plain = text.normalize('NFKC').replace(/\p{M}/gu, '')
  const words = splitWords(plain.replace(/\d+/g, ' $& ')).filter((word) => !FILLER.has(word))
  const [numbered] = words.flatMap((word) => findNumbered(word) ?? [])
  const others = words.filter((word) => !findNumbered(word))
  const labelsOf = (one: Choice): string[] => [wordsIn(bahasa).sms.menu.pilihan[one], ...LONG_LABELS[one]]
  if (
    numbered &&
    others.every((word) =>
      labelsOf(numbered)
        .flatMap((label) => splitWords(label))
        .includes(word),
    )
  )
    return { choice: numbered, rest: '' }
  const named = CHOICES.find((one) =>
    labelsOf(one)
      .flatMap((label) => [label, ...label.split(/[,/]/)])
      .some((part) => splitWords(part).join() === words.join()),
  )
  if (named) return { choice: named, rest: '' }
  const [, marked, punctuated, rest = ''] = LEADING.exec(plain) ?? []
  const choice = findNumbered(marked ?? punctuated ?? '')
  return choice ? { choice, rest } : null
}

function findNumbered(word: string): Choice | undefined {
  return CHOICES.find((_, at) => NUMBERS[at]?.has(word))
}
