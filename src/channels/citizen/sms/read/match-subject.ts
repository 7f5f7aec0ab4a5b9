import { splitWords } from '../../../../platform/lib/text/everyday.ts'
import { compilePhrases } from '../../../../platform/lib/text/phrases.ts'
import { HOLDS_CARD, type Intent, listSuggested, matchIntent } from './intent-rules.ts'
import { respell } from './intent-spellings.ts'
import { isLong, readIntent } from './read-intent.ts'

/** Their words would be read as "receive" and "aid". */
const COURTESIES =
  /\b(?:ber)?te?rima ?kasih|\bmohon (?:informasinya|di ?tindak ?lanjuti)|\b(?:mohon|mhn|atas|minta) bantuan ?(?:nya|dari|untuk|bapak|ibu|(?=[.,]))/gi

/** These three lists read the words as they were typed: "dana" and "kartu" alone may be about anything. */
const PROGRAM = compilePhrases(
  `(?:bansos|pkh|bpnt|blt|blsm|bst|bsm|pip|kip|kjp|kks|kps|kis|pbi|raskin|rastra|sembako|dtks|dtsen|desil|jamkes(?:mas|da))(?:nya|ku|e|na)?
  bantuan (?:sosial|pangan|beras|tunai|langsung)|keluarga (?:harapan|sejahtera)|indonesia (?:pintar|sehat)`,
)
const ABOUT_AID = compilePhrases(
  'ba?ntu?a?n\\w*|bantosan\\w*|beras\\w*|usulan\\w*|mbr|gakin|dinsos|kemensos|dinas sosial|aid|benefits?|assistance',
)
const POVERTY = compilePhrases('mbr|gakin|gamis|sktm|(?:pra)?miskin|permakanan|(?:tidak|kurang) mampu')

/** Other offices' matters, which are told in the same words. */
const ELSEWHERE = compilePhrases(
  `ketenaga ?kerjaan|jht|jamsostek|bpjs ?tk|e?[kc]laim|iuran|tagihan|faskes|pln|subsidi listrik|pdam|pajak|paspor|imigrasi|sim|stnk|imb|cpns|beasiswa
  sertifi\\w+|e ?ktp|akt[ae]|kependudukan|dapodik|banjir|parkir|pupuk|umkm|bpum|bsu|prakerja|bedah rumah|rtlh|rutilahu|kursi roda|proposal (?:dana|bansos)`,
)

/** Goods and fees that no ready answer covers, even where the sender names her aid. */
const OTHER_GOODS = compilePhrases(
  'seragam|ija[sz]ah|ppdb|zonasi|stb|set top box|lamaran|(?:usulan|dapat|daftar) (?:unit )?rusun\\w*',
)

/** Who gives up aid, or thanks for it, uses the words of those who lack it. */
const CONTENT = compilePhrases('ikhlas|tercukupi|alhamdulillah')

/** "I" and "my", except in "my village" and "I report". */
const SELF = compilePhrases(
  '(?<!(?:desa|tempat|tetangga|kampung|daerah|wilayah|menurut|sekitar|lingkungan) )saya(?! (?:mau |hanya )?(?:(?:me)?lapor|(?:ber)?tanya|menanyakan|(?:me)?lihat|minta|harap|orang (?:desa|rt|kel)))',
)

const WISH = compilePhrases(
  `(?<!tidak )(?:cara|mau|minta|bisa|bs|boleh|gimana|prosedur|mekanisme) ~(?:daftar|ikut|masuk|usulan|jadi|menjadi)|^(?:saya )?daftar
  cara ~(?:dapat|bansos)|mau dapat|^(?:saya )?(?:mau )?minta bansos(?: bansos|$)`,
)

/** Kinds of words, which the score can weigh where each word alone is too rare. */
const MARKS = {
  elsewhere: ELSEWHERE,
  goods: OTHER_GOODS,
  content: CONTENT,
  self: SELF,
  wish: WISH,
  health: compilePhrases('bpjs\\w*|(?:indonesia|kartu) sehat'),
  refused: compilePhrases('(?:di ?|ter)tolak|penolakan|tidak lolos'),
  holder: compilePhrases(HOLDS_CARD),
  school: compilePhrases(
    'spp|ija[sz]ah\\w*|seragam\\w*|ppdb|zonasi|afirmasi|bea ?siswa\\w*|ukt|(?:biaya|uang) (?:sekolah|gedung|pendidikan|kuliah)',
  ),
  housing: compilePhrases(
    'rusun\\w*|rumah susun|(?:bedah|renovasi|perbaikan|rehab) rumah|rutilahu|rtlh|layak huni|jamban|atap\\w*',
  ),
}
/** Who begins with a card's number has that card. */
const CARD_NUMBER = /^\W*k(?:ks|ip|ps)\b.{0,20}\d/i

/** Words that make a subject doubtful, because they belong to another. */
const DOUBTS: Partial<Record<Intent, RegExp>> = {
  usul: compilePhrases(
    `${HOLDS_CARD}|undangan|cair|tahap|saldo\\w*|semenjak|biasanya|dipungut|(?<!tidak )sudah (?:pernah )?(?:daftar|terdaftar|disurv\\w+)
    sasaran|(?<!(?:tidak|kurang) )mampu (?:\\w+ )?dapat|(?:dia|padahal) mampu|veri[fv]ikasi\\w*|bpjs mandiri|dicabut|non (?:dtks|miskin)|(?:aktif|bansos) atau tidak
    (?:sudah|telah|setelah) ~daftar (?!.*tidak pernah)\\w+|(?<!tidak ~)dapat ~~(?:sekarang|selanjut\\w+|tahun ini) ~tidak dapat
    ^(?!.*(?:bansos|(?:mau|cara|minta|bisa|bs|supaya) ~(?:daftar|dapat|masuk) ~dtks))(?!daftar).*\\bdtks
    (?:daftar|usulan) ~~~tidak (?:ada\\w* )?(?:kelanjutan\\w*|tanggapan|respon)
    ditolak|hilang|diambil|^apakah saya tidak|^(?!.*(?:daftar|tidak pernah)).*\\bbpjs|^(?!.*tidak pernah).*\\b(?:di)?surve[iy]
    ^(?!.*(?:tidak pernah|saya ~tidak dapat)).*\\b(?:sedangkan|malah|justru)
    berhasil|kuliah|coret|pembangunan|membangun|^(?!.*tidak pernah).*\\b(?:since|sejak bulan|(?:bulan|periode) (?:ini|lalu|kemarin)|(?:dulu|sebelumnya|pernah) dapat)`,
  ),
  cek: compilePhrases(
    'cara ~~~dapat|bpjs|cair|saldo\\w*|di cek bansos|kenapa|padahal|tapi|tetapi|tp|(?:saya|sudah|setelah) cek|tidak (?:bisa|bs|terdaftar|masuk|termasuk)',
  ),
  statusCara: compilePhrases('ktp|bpjs|dicabut|coret|non|cara|yang dapat'),
  keData: compilePhrases('tidak (?:bisa )?(?:masuk|terdaftar) ~dtks|usulan|dicabut|penyalahgunaan|pindah 2'),
  keAduan: compilePhrases('kelanjutan\\w*|bansos desa|pohon'),
  keSanggah: compilePhrases(
    'tanggungan ~pns|jadi pns|cara daftar|apakah ~tidak berhak|minta (?:keluarga )?saya',
  ),
  keKartu: compilePhrases('bpjs|askes|bukan pin'),
  keJaminan: compilePhrases('(?:tidak|untuk) (?:pernah )?dapat (?:kartu|bansos)|perusahaan|alhamdulillah'),
  keTerhenti: compilePhrases(
    '(?:minta|agar|supaya|sebaiknya|mending\\w*|lebih baik) (?:\\w+ ){0,2}dicabut|mesin|\\w*blokir\\w*|dibekukan|asi|ikhlas|bakal|diancam|dicabut (?:jadi|jd) penerima|dtks (?:saya )?tidak cair',
  ),
  keKeberatan: compilePhrases(
    'akun\\w*|user\\w*|rumah sakit|rs\\w*|puskesmas|bank|saya menolak ~(?:bansos|bea ?siswa)',
  ),
}

const SITE = compilePhrases(
  'a?pl?ikasi\\w*|apk\\w*|app|situs\\w*|web\\w*|akun\\w*|log ?in|server\\w*|username|pas+word|ja?son',
)
const TROUBLE = compilePhrases(
  'er+or+\\w*|gagal|lemot|bug|(?:tidak (?:bisa|bs)|gabisa|susah|sulit) (?:di |buat |untuk )?(?:\\w*buka|log ?in|masuk|daftar|registrasi|\\w*akses|\\w*gunakan|(?:bikin |membuat )?akun)',
)
const SOLVED = compilePhrases('alhamdulillah|akhirnya|sudah bisa|bpjs|alasan')

/** A longer message must say that it is about aid. */
export const SENTENCE_WORDS = 22
/** In a longer one, words that merely suggest a matter meet by chance. */
const PARAGRAPH_WORDS = 60
/** These subjects' phrases say so themselves. */
const UNMISTAKABLE: readonly Intent[] = ['keJaminan', 'keSanggah', 'lupa']

export function dropCourtesies(text: string): string {
  return isLong(text) ? text.replace(COURTESIES, ' ') : text
}

/** Does the text name a programme, a list of the poor or poverty? */
export function namesAid(text: string): boolean {
  const typed = splitWords(text).join(' ')
  return PROGRAM.test(typed) || POVERTY.test(typed)
}

export function wishesToApply(text: string): boolean {
  return WISH.test(respell(text))
}

export function listMarks(text: string): string[] {
  const plain = respell(text)
  return [
    namesAid(text) ? 'aid' : 'no-aid',
    ...(CARD_NUMBER.test(text) ? ['number'] : []),
    ...Object.entries(MARKS).flatMap(([mark, phrases]) => (phrases.test(plain) ? mark : [])),
  ]
}

/** The subject that a text's phrases name, unless other words speak against it. */
export function matchSubject(whole: string): Intent | null {
  const first = readIntent(whole)
  if (first === 'petugas' || first === 'keTipu' || first === 'terimaKasih' || first === 'bantuan')
    return first
  const text = dropCourtesies(whole)
  const plain = respell(text)
  const typed = splitWords(text).join(' ')
  const isNamed = PROGRAM.test(typed)
  if (!isNamed && ELSEWHERE.test(plain)) return null
  const matched = matchIntent(text)
  const intent = matched ?? listSuggested(text)[0]
  if (intent === undefined)
    return SITE.test(plain) && TROUBLE.test(plain) && !SOLVED.test(plain) ? 'keSitus' : null
  if (DOUBTS[intent]?.test(plain) || (OTHER_GOODS.test(plain) && !(matched && isNamed))) return null
  const { length } = splitWords(text)
  // a long story mentions a move, a death or a card in passing
  if ((intent === 'keData' || intent === 'keKartu') && length > SENTENCE_WORDS) return null
  if (isNamed || length <= SENTENCE_WORDS) return intent
  const isAboutAid = ABOUT_AID.test(typed) || (matched !== null && UNMISTAKABLE.includes(matched))
  return isAboutAid && (matched !== null || length <= PARAGRAPH_WORDS) ? intent : null
}
