import { compilePhrases } from '../../../../platform/lib/text/phrases.ts'
import { respell } from './intent-spellings.ts'

/** "Mohon bantuannya" asks for help of any kind. */
const AID = '(?:bansos|(?<!(?:minta|atas) )bantuannya)'
const OFFICIAL =
  '(?:pendamping|rt|rw|kades|lurah|kadus|dukuh|perangkat|pamong|aparat|oknum|agen|ketua|kuwu|pengurus)\\w*'
export const HOLDS_CARD = `^kartu(?!.*(?:bukan penerima|tidak mampu))|(?<!(?:tidak|bukan) )(?:pemegang|punya|mempunyai?|memiliki|penerima|penerimaan) kartu
  |(?:saya|sudah) dapat kartu|kartu yang saya (?:punya|miliki)|(?<!tidak )terdaftar (?:sebagai |sbg )?penerima`
const ON_LIST = '(?:terdaftar|masuk|termasuk|tergolong|aktif|dtks)'
const ADDRESS = 'pak|bu|bapak|ibu|min|admin|mas|mbak|kak|ya|yah|dong|semua'
const GREETING = `h[ae]l+o|hai|hi|as+alam\\w*|alaikum|wr|wb|warah\\w+|wabar\\w+|permisi|punten|sampurasun|shalom|salam|selamat|sugeng
  |wilujeng|good|morning|pagi|siang|sore|malam|enjing|tes|test|ping|p`
const THANKS =
  'dapat ?kasih|te?rimakasih|makasih?|mksh|trims|tks|thx|thanks?|nuhun|nuwun|suwun|maturnuwun|ok|oke|siap|sip'
const WITH_THANKS = `${THANKS}|${ADDRESS}|matur|hatur|banyak|sanget|pisan|you|baik|alhamdulillah|atas|info\\w*|bantuannya|bansos|sudah|cair|dapat
  |semoga|sehat|selalu|berkah|amin|nggih|muhun|sangat|membantu|jawabannya|paham|mengerti|saya`
const CODE = '(?:pin|otp|kode|code)(?:nya|ku|ne|na|e)?(?! pos| wilayah| desa| baru)'
const TELL =
  '(?:di|dipun)?(?:kasi|ngasi|beri(?!ta)|memberi|kirim|ngirim|sebut|nyebut|baca|serah|paring|maring|weneh|pasih|masih(?=keun|an)|bere|give|share|tell|send|read)\\w*'
const STRANGER = `orang|penele?pon|petugas|patugas|${OFFICIAL}|[tn]ele?po?n|someone|somebody|stranger|man|woman|caller|officer`
const DESIL = '(?:desil|decile)\\w*'
const SHOP = '(?:e?war[ou]ng|toko|kios|agen|shop|stall|store)\\w*'
const BUY = '(?:di|mem)?(?:b[ae]?lanja|blonjo|beli|tumbas|tuku|meser|meuli)\\w*|shop|buy|spend'
/** A longer story mentions a code, a decile or a shop in passing. */
const SHORT_STORY = '^(?!(?:\\w+ ){35})'

/** About a website or an account. Words such as "daftar" and "data salah" then mean something else. */
const TECHNICAL = compilePhrases(
  'a?pl?ikasi\\w*|apk\\w*|app|situs\\w*|web\\w*|akun\\w*|log ?in|er+or+|server\\w*|e?mail\\w*|user\\w*|pas+word|json|ribet|gagal|(?:susah|sulit) (?:banget|bgt|amat|daftar)|daftar ~(?:susah|sulit)',
)

/** A text means `intent` when it has a phrase of each list. */
function rule<T extends string>(intent: T, ...lists: string[]): { intent: T; patterns: RegExp[] } {
  return { intent, patterns: lists.map(compilePhrases) }
}

/** The first rule that fits decides. */
const RULES = [
  rule(
    'keTipu',
    '(?:meng|ng)aku\\w*|penipu\\w*|nipu|tipu|ho[a]?(?:x|ks)|asli|palsu|scam|fraud|ada ~(?:[tn]ele?po?n|telp|wa|sms|chat)|ditele?po?n|called|caller',
    `(?:minta|meminta|dimintai?|nanya\\w*|tanya|menanyakan|di?suruh|sebut\\w*|dijaluki|menta|ask\\w*|wants?) ~~(?:kode\\w*|otp|pin|code|6 angka|transfer)
    (?:link|tautan) ~${AID}|klik (?:link|tautan)`,
  ),
  rule(
    'keTipu',
    `(?:orang|penele?pon|petugas|${OFFICIAL}|someone) ~(?:minta|meminta|asked) ~(?:kode|otp|pin|code)
    (?:terlanjur|telanjur|sudah|boleh) ~(?:kasih|ngasih|berikan|sebut\\w*) (?:kode|otp|pin)\\w* ke`,
  ),
  rule(
    'petugas',
    `(?:bicara|berbicara|ngomong|ngobrol|nyarios|matur|ngendikan|sambungkan|sambungin|disambungkan|speak|talk) ~(?:petugas\\w*|orang\\w*|manusia|admin|operator|cs|person|human|officer|someone)
    minta (?:saya )?dihubungi|minta (?:petugas\\w* )?hubungi saya|(?:admin|petugas|cs) manusia|(?<!tidak )ada (?:orangnya|manusia\\w*) tidak`,
  ),
  rule(
    'keSurat',
    '(?:minta|mau|cara|buat|bikin) ~(?:surat keterangan|suket|surat bukti) (?:desil|dtks|terdaftar)',
  ),
  rule('keWakil', 'diwakil\\w+|mewakil\\w+|surat kuasa|diambilkan', `${AID}|kartu|bank`),
  rule(
    'keMundur',
    `(?<!tidak ~)(?:mundur|(?:meng)?undur\\w* diri|graduasi|withdraw) ~(?:${AID}|dtks|penerima)
    (?<!tidak ~)mau (?:mundur|mengundurkan|graduasi|dicabut dapat|cair (?:dari|dr) ${AID})`,
  ),
  rule('keAduan', '^(?:mau )?(?:lapor|ngadu|mengadu|wadul)$|^ada pungli'),
  rule(
    'keAduan',
    `(?<!(?:tidak|tanpa) (?:ada )?)(?:dipotong|di potong|pungli|pungutan|dipungut)|(?:di|pe)(?:s|ny)eleweng\\w+|penyimpangan|digelapkan|dikorupsi|ditil[ae]p
    dijaluki|(?:dimintai?n?|ditarik|dipenta|nebus|setor|di?suruh bayar) ~(?:\\d+|uang|duit|biaya)|${OFFICIAL} pilih kasih|potong ~rp
    kartu ~(?:dipegang|ditahan|dibawa|dicekel|dicepeng|diambil) ~${OFFICIAL}|${AID} ~(?:kurang \\d+|cuma dikasih|busuk|bau|apek|berkutu|kutuan)`,
    `${AID}|kartu|cair|${OFFICIAL}`,
  ),
  rule(
    'keTipu',
    `(?:${TELL} ~${CODE} ~|${CODE} ~${TELL} )~(?:ke|ka|kepada|pada|sama|teng|dhateng|marang|to|with) (?!saya|sini|mana|siapa|nomor (?:ini|saya|baru|hp saya))\\w+
    (?:${STRANGER}) ~~(?<!saya mau )(?:minta|meminta|menta|njaluk|nanya\\w*|tanya|naros\\w*|asks?|asking|wants) ~${CODE}|${CODE} ~(?:diminta|ditanya)\\w* ~(?:${STRANGER})|otp\\w* ~${TELL}|${TELL} ~otp\\w*`,
    `boleh\\w*|aman|harus\\w*|apakah|bene?a?r|pareng|kedah|kudu|should|safe|ok|(?:tidak|jangan)(?: (?:${ADDRESS}))*$`,
    `^(?!.*\\b(?:lupa|hilang|\\w*blokir|tiket|tidak (?:masuk|dapat|${TELL}))\\b)`,
    SHORT_STORY,
  ),
  rule(
    'keKeberatan',
    `(?:usulan|${AID}) ~(?:ditolak|di tolak|rejected)|(?:saya|mau|daftar) (?:keberatan|banding)|tidak (?:setuju|dapat) ~keputusan`,
  ),
  rule(
    'keSanggah',
    `(?:salah|(?:tidak|kurang) (?:tepat|sesuai)) sasaran|(?<!saya )tidak (?:layak|pantas|berhak) ~dapat(?! bintang)|(?:mau|daftar|cara) (?:sanggah|menyanggah)$
    (?:(?:orang|yang|tetangga) (?:2 |saya |sudah |lebih )?(?:kaya|mampu)|(?<!tidak )(?:punya|duwe|boga) mobil|pns) (?:(?!tidak)\\w+ ){0,5}dapat(?! kasih| sms)`,
  ),
  rule(
    'keJaminan',
    `bpjs ~~(?:mati|pareum|dicabut|inactive|(?:di)?non ?akti\\w+|(?:tidak|ra) ~(?:aktif|berlaku|dipak[ae]i?|digunakan|dinggo|ditanggung))
    (?:(?:meng|ng)?akti[fp](?:kan|in|keun)|reaktivasi) ~bpjs|^cek bpjs$|tidak aktif ~~bpjs`,
  ),
  rule(
    'keKartu',
    `kartu (?:(?:saya|ibu|bansos|nya|bank|is|was) ){0,3}(?:hilang|rusak|patah|(?:ke|ter)tel[ae]n|kateleg|(?:ke|ter|di)blokir|blocked)
    (?:hilang|kehilangan|pe(?:r|ng)gantian) kartu(?! keluarga| bpjs)|lupa pin ~kartu|kartu ~lupa pin|pin kartu ~lupa`,
  ),
  rule('keData', 'meninggal', `ubah data|lapor|di data|atas nama|diteruskan|dialihkan|ahli waris\\w*`),
  rule(
    'keTerhenti',
    `(?:${AID}|kartu|uang\\w*) ~~(?<!jangan |bisa ~)(?:dicabut|di (?:cabut|hapus|coret|putus)|tidak ~cair|segera cair|telat|terlambat)
    ${AID} ~~tidak (?:juga )?(?:masuk|sampai|datang|come)(?! dtks)|(?:tidak|kapan) (?:ada |pernah )?cair ~${AID}|${AID} ~kapan ~cair|cair kapan|kapan ~dapat ${AID} lagi
    ^dicabut ${AID}|^(?:saya |nama saya )?dicabut (?:katanya|karena|dari|kenapa)|saldo\\w* ~(?:kosong|nol|0|zonk)|tidak cair (?:2|cair)
    ^(?:kenapa |saya )*(?:tidak|kapan) cair|tidak (?:pernah )?dapat (?:${AID} ){0,2}lagi|(?:bulan|tahun|tahap) (?:ini |\\d )?(?:saya )?tidak dapat ${AID}
    (?:biasanya|dulu|dulunya|tadinya|sebelumnya) ~(?:dapat|penerima) ~~(?:sekarang|skrg|skrng|kini) ~(?:tidak|bukan|hilang)`,
  ),
  rule('keTerhenti', HOLDS_CARD, `tidak ~dapat ~(?:${AID}|manfaat\\w*)`),
  rule(
    'keTerhenti',
    `tidak pernah ~${AID} ~(?:meskipun|walaupun|padahal|pdhl) (?:saya |sudah )*(?:punya|memiliki) kartu`,
  ),
  rule(
    'keTerhenti',
    AID,
    `(?:biasanya|dulunya|tadinya|sebelumnya|awalnya|(?:tahun|bulan|tahap) (?:lalu|kemarin)) (?:saya |masih |selalu |rutin )*dapat ~~~tidak (?:dapat|ada|cair)
    (?:saya|sebagai) penerima ${AID} ~~~tidak (?:pernah |juga )?(?:dapat|cair)|tidak (?:lagi dapat|dapat undangan)`,
  ),
  rule(
    'keTerhenti',
    'dtks',
    `dtks ~(?:dicabut|di (?:cabut|hapus|coret)|hilang)|(?:dicabut|di (?:cabut|hapus|coret)) ~dtks|tidak (?:lagi ${ON_LIST}|${ON_LIST} (?:\\w+ ){0,2}lagi)
    (?:dulu|dulunya|tadinya|sebelumnya|awalnya) (?:saya |sudah |masih )*${ON_LIST} ~~(?:sekarang|skrg|skrng|kini|tiba) ~(?:tidak|bukan|non)`,
  ),
  rule(
    'statusCara',
    `${AID}|dtks`,
    `(?:usulan|daftar) ~~~(?:masih (?:dalam |proses )*(?:veri[fv]ikasi|proses)|tidak (?:juga |ada )*(?:di ?)?(?:veri[fv]ikasi|surve\\w*|tindak ?lanjut\\w*)|veri[fv]ikasi\\w* tidak)
    sudah daftar ~~~tidak (?:ada |di ?)(?:kabar\\w*|respon)|progres\\w* usulan|kapan (?:akan )?di ?surve[iy]|sampai sekarang tidak (?:ada |di ?)surve[iy]|(?:proses|berstatus) veri[fv]ikasi`,
    '^(?!.*tidak pernah)',
  ),
  rule('usul', `tidak pernah ~dapat ~${AID}|never ~${AID}`),
]

/** These count only in a text that is not `TECHNICAL`. */
const PLAIN_RULES = [
  rule(
    'lupa',
    '(?:lupa|hilang) ~(?:pin|tiket|ticket)\\w*|(?:pin|tiket|ticket)(?:nya|ku|e|na)? ~(?:lupa|hilang)',
    '^(?!.*(?:kartu|bank))',
  ),
  rule(
    'statusCara',
    `(?:usulan|keberatan|banding) ~~(?:(?:sampai|sampe|smp|tekan|dugi) (?:di ?|ka )?(?:mana|endi|pundi)|gimana|disetujui|diproses|acc)
    (?:usulan|keberatan|banding) saya (?:sudah )?dapat|(?:status|kabar|hasil|perkembangan|kelanjutan|cek) ~usulan|daftar ~statusnya`,
  ),
  rule(
    'keData',
    `(?:nama|nik|alamat|lahir|data) (?:(?:saya|anak|ibu|istri|suami|di|kartu|dtks|is) ){0,3}salah|salah (?:tulis |ketik )?(?:nama|nik|alamat)
    ubah (?:data|nama|nik|alamat|desil|nomor)|saya (?:sudah |mau )?pindah(?! faskes| kelas)|pindah (?:alamat|rumah|domisili)
    desil ~~(?:cair|turunkan|ketinggian|terlalu tinggi)|tambah anggota`,
  ),
  rule(
    'cek',
    `cek ~(?:${AID}|nama|nik|desil|penerima|dtks|terdaftar)|apakah ~(?:terdaftar|(?<!bi?sa? )(?:masuk|termasuk) (?:penerima|dtks|daftar))
    (?:terdaftar|dapat ${AID}|(?:aya|ada) ~daftar ${AID}) (?:apakah |atau )?tidak(?: (?:${ADDRESS}))*$|desil ~(?:berapa|brp)|apakah saya dapat ${AID}`,
  ),
  rule(
    'usul',
    `(?<!(?:sudah|dari|di|dalam) )daftar ~(?:${AID}|dtks|bpjs gratis)|(?:minta|mau|cara) daftar(?:$| (?:ibu|bapak|nenek|saya|tetangga|keluarga))
    (?:cara|mau|(?<!tidak )(?:bisa|bs)|agar|supaya) ~(?:dapat|ikut|masuk) (?:program )?(?:${AID}|dtks)|minta bansos bansos|^(?:saya )?(?:mau )?minta bansos$
    saya (?:orang |keluarga )?(?:(?:tidak|kurang) mampu|miskin)|${AID} (?:untuk|buat) (?:janda|lansia|disabilitas)|saya tidak dapat ${AID}`,
  ),
  rule(
    'usul',
    `(?:cara|mekanisme|prosedur) (?:\\w+ )?(?:jadi |menjadi )?penerima ${AID}|${AID} (?:itu )?cara (?:nya )?apakah|^(?:apakah )?(?:saja )?cara ${AID}`,
  ),
  rule('usul', '(?:cara|mekanisme|prosedur|tentang) daftar ~bpjs (?:apbd|apbn|(?:dari )?pemerintah)'),
  rule('usul', `mau (?:melakukan )?usulan ${AID}`),
  rule('terimaKasih', THANKS, `^(?:(?:${WITH_THANKS})\\b ?){1,10}$`),
  rule('bantuan', `^(?:(?:${GREETING}|${ADDRESS})\\b ?){1,8}$`, GREETING),
  rule('bantuan', '^(?:(?:minta )?info bansos|ini (?:nomor|layanan) apakah|maksudnya gimana)$'),
]

/** Words that only suggest a matter. They count only where nothing speaks against it (match-subject.ts). */
const LOOSE_RULES = [
  rule('keTipu', '(?:kode|otp|pin) ~diminta|(?:harus|di?suruh) transfer dulu'),
  rule(
    'keMundur',
    AID,
    '(?:sudah|suami) ~(?:mampu|cukup|mandiri|kerja tetap)',
    'cabut|lepas\\w*|dilepas|yang lebih|orang lain|gantian|mundur',
  ),
  rule(
    'keAduan',
    `${AID}|kartu|cair|undangan|tabungan|duit\\w*`,
    `(?:di)?potong\\w*|sunat|korupsi|curang|menyetor|(?:wajib|diwajibk\\w+|harus|kudu|dipaksa) ~(?:(?:mem)?bayar|(?:me)?nyumbang|be?lanja|beli)
    dibagi rata|di ?(?:tahan|pegang|jual|timbang)|minta jatah|tidak sesuai ~(?:ketentuan|aturan)|(?:hanya|cuma|cm) (?:di ?kasih|diberi|dapat) (?:rp )?\\d+`,
  ),
  rule(
    'keData',
    '(?:data|nama|nik|alamat|penerima) ~~(?:tidak sesuai|salah|seharusnya)|ketulis|ejaan|nurunin desil',
    `${AID}|bpjs|dtks|desil|di? data`,
  ),
  rule(
    'keJaminan',
    'bpjs|jaminan kesehatan',
    '(?:di|ke)?(?:non)?aktif\\w*|mati|pejah|maot|(?:di)?cabut|ditolak|gratis|(?:tidak|kurang) (?:mampu|kuat|sanggup)',
    '^(?!.*(?:bansos|ketenagakerjaan|jht))',
  ),
  rule(
    'keKartu',
    'kartu(?! keluarga| bpjs)',
    'rusak|patah|\\w*blokir|\\w*tel[ae]n|pin|kartu ~hilang|kad?aluw?arsa|expired|dorman|mesin|pengganti',
  ),
  rule(
    'keKeberatan',
    'k[ae]beratan|banding|ditolak|penolakan|menolak|tinjau ulang|tidak (?:lolos|setuju)|protes',
    `${AID}|usulan|desil|keputusan|layak|mampu`,
  ),
  rule(
    'keSanggah',
    `${AID}|penerima`,
    `tidak (?:merata|adil)|pilih kasih|(?:orang|yang|sudah|tetangga|padahal) ~kaya|juragan|pns|pensiunan|umroh|sanggah|(?<!tidak )(?:punya|gaduh|duwe) ~(?:mobil|sawah|toko|ruko)
    (?:tergolong|padahal|pdhl|yang) mampu|(?:saudara|keluarga|kerabat)\\w* (?:pak )?${OFFICIAL}`,
  ),
  rule(
    'statusCara',
    'usulan|sudah ~daftar|disurv[ea][iy]',
    'tidak ~(?:kabar\\w*|wartos|(?:di)?respon|hasil\\w*|(?:di)?proses|dicek)|status\\w*|progres|nyangkut|(?:sampai|sampe|nyampe) mana',
  ),
  rule(
    'keTerhenti',
    `${AID}|kartu|penerima`,
    `saldo\\w* ~~kosong|(?:kapan|jadwal) ~(?:cair|penarikan|pembagian|dibagi\\w*)|tidak ~(?:cair|realisasi\\w*|panggilan|undangan|dipanggil)
    nama ~hilang|dibekukan|dicabut|(?:cara|gimana|dimana|mana) ~~(?:mencairkan|(?:meng|ng)?ambil\\w*)`,
  ),
  rule(
    'keTerhenti',
    'tidak ~(?:dapat|cair|di ?beri\\w*)',
    `${HOLDS_CARD}|(?:bulan|tahun) ini|tahap|biasa(?:nya)? dapat|yang berhak`,
    `${AID}|cair`,
  ),
  rule(
    'keTerhenti',
    'tidak cair|cair ~kapan|kapan ~cair|cair saya tidak|bansos ~tidak ditransfer|bansos saya mana',
  ),
  rule(
    'cek',
    '(?:termasuk|masuk|mlebet|lebet|ada di|terdaftar) ~(?:penerima|dtks)|(?:tau|tahu|lihat|liat) desil',
    'apakah|tau|tahu|lihat|liat|tidak(?: ya)?$',
  ),
  rule(
    'usul',
    `${AID}|dtks|kartu`,
    `(?:mau|cara|minta|gimana|bisa|bs|kapan) ~daftar|tidak (?:pernah |juga )?(?:dapat|di? data)|(?:tidak|kurang) mampu|janda|serabutan|phk|berhak dapat`,
    '^(?!.*(?:listrik|pln|bpjs (?:kesehatan|ketenagakerjaan)))',
  ),
  rule('keData', 'meninggal|pindah|cerai|baru lahir\\w*', `${AID}|dtks|penerima\\w*`),
]

/** Kinds of a complaint and of a correction that have their own answer. The scores don't know them. */
const NARROW_RULES = [
  rule(
    'keWarung',
    `(?<!tidak )(?:(?:di|dipun|me)?(?:p[ae]ks[ao]|m[ae]ks[ao]|wajib|harus)\\w*|kudu|kedah|di?suruh|force[ds]|must|have to) ~(?:${BUY}|(?:meng|ng)?ambil ~(?:bansos|paket))
    (?:tidak (?:boleh|kenging|pareng|dapat|allowed)|dilarang) ~(?:${BUY}) ~(?:lain|sanes|liya\\w*|sejen|other|another|elsewhere)`,
    `(?:di|ke|ka|teng|ing|neng|at|from) ~${SHOP}|(?:tempat|${SHOP}) lain`,
    `${AID}|kartu|e?warong|ewarung|${OFFICIAL}|(?:di|dipun)(?:p[ae]ks[ao]|wajib)\\w*|forced`,
    // "harus" alone also tells of need
    '\\w*(?:(?<!ter)p[ae]ks|m[ae]ks|wajib|suruh|force)\\w*|dilarang|satu|saja|aja|wae|mawon|only|one|ditunjuk|tertentu|lain|sanes|liya\\w*|sejen|(?:an)?other',
    '^(?!.*\\b(?:seragam|buku|obat|pupuk|lpg|elpiji|gas|materai|saldo\\w*|kapan|mana)\\b)',
    SHORT_STORY,
  ),
  rule(
    'keDesil',
    `${DESIL} ~(?:(?<!tidak )salah|tidak (?:sesuai|cocok|pas|benar|saluyu|jumbuh)|\\w*tinggi\\w*|luhur|dhuwur|inggil|too high|(?:di)?turun[ik]\\w+|ditinjau)
    (?:(?:me)?nurun\\w+|turun[ik]\\w+|(?:minta|cara|mau) cair|ubah|perbaiki|sanggah|salah|lower) (?:saya )?${DESIL}
    ${DESIL} ~(?:[5-9]|10|naik) ~(?:padahal|pdhl)|(?:kenapa|masa|gara 2) ~${DESIL} ~(?:[5-9]|10|naik)`,
    '^(?!.*\\b(?:tetangga|kelanjutan\\w*|tindak lanjut|usulan|salah satu|berapa|atau tidak)\\b)',
    SHORT_STORY,
  ),
]

/** What a sentence asks for. Each starts a dialogue, or names the text that says where to go. */
export type Intent =
  | (typeof RULES | typeof PLAIN_RULES | typeof NARROW_RULES)[number]['intent']
  | 'keSitus'
  | 'keSekolah'
  | 'keRumah'
  | 'keCairAtauUsul'
  | 'keStatusAtauUsul'

export function isTechnical(text: string): boolean {
  return TECHNICAL.test(respell(text))
}

export function matchIntent(text: string): Intent | null {
  const plain = respell(text)
  const rules = TECHNICAL.test(plain) ? RULES : [...RULES, ...PLAIN_RULES]
  return rules.find(({ patterns }) => patterns.every((one) => one.test(plain)))?.intent ?? null
}

export function matchNarrowIntent(text: string): Intent | null {
  const plain = respell(text)
  return NARROW_RULES.find(({ patterns }) => patterns.every((one) => one.test(plain)))?.intent ?? null
}

export function listSuggested(text: string): Intent[] {
  const plain = respell(text)
  if (TECHNICAL.test(plain)) return []
  return LOOSE_RULES.filter(({ patterns }) => patterns.every((one) => one.test(plain))).map(
    ({ intent }) => intent,
  )
}

/** May the text report on others? A doubt is enough to hide its sender's number. */
export function findReport(text: string): Intent | undefined {
  if (matchNarrowIntent(text) === 'keWarung') return 'keAduan'
  const read = [matchIntent(text), ...listSuggested(text)]
  return read.find((one) => one === 'keAduan' || one === 'keSanggah')
}
