import { NOT, splitWords, wordSet } from '../../../../platform/lib/text/everyday.ts'

/** Words of talk that no name has. Short words that are also names (Abdi, Mau, Sapa, Dana, Kasar) are left out. */
const TALK =
  wordSet(`saya sy sya aku kami kula kulo anda kamu ini itu iki ieu yg yang dong donk sih kah deh aja
  saja wae atau atw dulu dlu nanti ntar sebentar bentar tunggu sudah sdh udah belum blm tidak tdk gak gk nggak ngga
  enggak mboten henteu teu gatau gtw tahu ngerti paham lupa hilap poho bisa boleh harus hrs pakai pake sesuai
  nama namanya lengkap panggilan ktp kk nik bansos bantuan pkh bpnt blt bpjs sembako dtks tolong tlg mohon ingin pengen
  daftar terdaftar salah maaf batal alm almh almarhum almarhumah buat untuk utk kanggo kagem kangge tetangga tatangga
  tatanggi tonggo tanggi suami istri mertua orang keluarga sepupu keponakan ponakan ipar saudara sodara teman tadi
  sendiri bukan my your for the
  apa apakah apkh opo nopo menapa punapa naon naha gimana gmn gmna gmana bagaimana bgmn bgmna bagaimna piye pye kepiye
  pripun kepripun kumaha kmh kumha kenapa knp knpa mengapa ngopo kunaon kapan kpn iraha siapa sopo sinten berapa brp
  piro pinten sabaraha dimana dmn dmna pundi artinya bingung tanya nanya tny takon taros naros bisakah bolehkah what how
  why which whose`)
/** Alone, these are no name and no village. */
const SMALL_TALK = wordSet(`ya iya iy y yes ok oke okay okey siap baik nggih inggih injih muhun sumuhun mangga
  pak bu bapak ibu min admin mas mbak kak halo hallo hai hello tes test assalamualaikum selamat pagi siang sore malam
  terima kasih makasih trims nuhun hatur matur nuwun suwun lanjut mau hah lho loh hmm ga ora no udh terus trus ulang
  ulangi kembali wkwk wkwkwk haha hehe sapa saha mana endi napa ap kok`)

/** Is this a question, or a sentence, where a name or a village was asked for? */
export function isTalk(text: string): boolean {
  // "Sy." before a name is Syarifah
  const words = splitWords(text.replace(/^\s*Sy\.\s*(?=\p{Lu})/u, ''))
  if (text.includes('?')) return true
  const isSmall = words.length > 0 && words.every((word) => SMALL_TALK.has(word))
  return isSmall || words.some((word) => TALK.has(word) || /^ma?ksu?[dt](?:ny|n|e|$)/.test(word))
}

/** A reply that steers the dialogue instead of answering its question. */
export type Aside = 'yes' | 'wrong' | 'cancel' | 'wait'

const FILLER =
  wordSet(`pak bu bapak ibu min admin mas mbak kak kang teh ya yah deh dong sih kok ada juga jg aja saja wae we mawon
  atuh lah itu ini iku niku eta gitu begitu maaf eh oh saya sy aku kulo kula abdi mau nya tadi yg yang sudah sdh udah
  udh wis sampun tos semua please it is that thats s maksud maksudnya mksd`)
const YES =
  wordSet(`ya y iya iy iyah yo iyo yes ok oke okay betul btl benar bener bnr leres nggih inggih injih muhun
  sumuhun enya siap setuju kirim lanjut sudah sdh udah sampun cocok pas right correct sip`)
const WRONG =
  wordSet(`bukan bkn bukanlah salah slh keliru kliru klentu lepat sanes dudu ubah rubah ganti gantos gentos
  ralat koreksi ulang ulangi kembali wrong change no`)
const NEVER = '(?:tidak|tdk|gak?|gk|g|nggak?|ngga|engga|enggak|ndak|ora|ra|mboten|boten|teu|moal) ?'
const CANCEL = new RegExp(
  `\\b(?:${NEVER}(?:jadi|jd|sido|sida|sios|estu|janten|tulus|cios)|batal(?:kan|in|ke|keun)?|dibatalkan|cancel|never mind|lain kali)\\b` +
    `|^(?:\\S+ )?(?:${NEVER}(?:usah|sah|kedah)|gausah|rasah|stop)(?: \\S+)?$`,
)
const WAIT =
  /\b(?:se?be?nta?r|bentar|bntr|tunggu|nanti|ntar|sekedap|sakedap|sakedapan|sedelok|sik|antosan|keheula|mangke|engke|wait|moment|(?:tanya|nanya|cari|cariin|ambil|lihat|liat)(?: \S+){0,2} (?:dulu|dlu|dl))\b/
/** A longer message says more than that. */
const MOST_WORDS = 8

export function readAside(text: string): Aside | null {
  const words = splitWords(text)
  const plain = words.join(' ')
  if (words.length > MOST_WORDS || /\d\d/.test(plain) || text.includes('?')) return null
  const bare = words.filter((word) => !FILLER.has(word)).join(' ')
  if (CANCEL.test(plain) || CANCEL.test(bare)) return 'cancel'
  if (WAIT.test(plain)) return 'wait'
  if (hasOnly(words, WRONG)) return 'wrong'
  const affirmed = words.filter((word) => !NOT.has(word))
  if (!hasOnly(affirmed, YES)) return null
  if (affirmed.length === words.length) return 'yes'
  // "tidak benar", but not "tidak ya"
  return affirmed.every((word) => FILLER.has(word)) ? null : 'wrong'
}

/** Is the message only "no"? */
export function isDenial(text: string): boolean {
  return hasOnly(splitWords(text), NOT)
}

function hasOnly(words: readonly string[], meant: ReadonlySet<string>): boolean {
  return words.some((word) => meant.has(word)) && words.every((word) => meant.has(word) || FILLER.has(word))
}
