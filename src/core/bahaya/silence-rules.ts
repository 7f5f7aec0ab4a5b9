import { compilePhrases } from '../../platform/lib/text/phrases.ts'
import { findHarms } from './danger-rules.ts'
import { respell } from './spellings.ts'

const CALL = 'tele?[pf]h?[ou]?n|nele?[pf]on|telp|tlp|tlpn|bel|calls?'
const CONTACT = `(?:dipun ?|di ?|d |ng[ae]?|men?g?|ka)?(?:${CALL}|sms|[bw]al[ae]s|bls|waler|wangsul|tanggap|jawab|jwb|respon|hub|hubungi|k?ontak|chat|wa
  |k?irim|krm|k?intun|k?abar|wartos|pes[ae]n|notif|notifikasi|pemberitahuan|text(?:s|ing)?|reply|answer|write|messag(?:es?|ing)|contact)(?:i|in|kan|an|en)?(?:nya|na|e)?`
const DO_NOT = `jangan|don t|do tidak|(?:mohon|mhn|tolong|tlg|harap) tidak|tidak (?:sah|sisah|kedah|perlu|boleh)|montong|ampun|^aja
  |(?<!jangan )(?:se?top|be?rh?enti|hentikan|matikan|eureun(?:keun|an)?)
  |tidak (?:mau|ingin|bersedia)(?= (?:lagi |lg )?(?:di|terima|dapat))`
/** Any other word between a ban and its verb changes it: "jangan cuma sms", "jangan lupa balas". */
const BETWEEN =
  'pernah|prnh|missed|kalian|kelen|ba|samp(?:e|ai) ada|tinggalkan|lagi|lg|ada|dulu|coba|sekali|kali|2|ngantos|semua|terima|dapat|ever|send|sending|me|any|more'
/** So does any other word after it: "jangan balas pakai robot", "jangan kirim beras". */
const AFTER = `${CONTACT}|saya|kami|ke|k|ka|di|neng|nomor|nomer|nmr|tidak(?= (?:ini|iki|ieu|niki|hp|saya|usah|jangan|${CONTACT})\\b)|hp|hape|ini|iki|ieu|niki|sini|kesini|mrene|rene|mriki|dieu|kadieu
  |masuk|lewat|here|apa|apapun|pun|2|atau|dan|maupun|utawa|atanapi|jangan|dulu|dlu|ya|y|yah|yo|nya|nggih|pak|bu|min|kak|dong|tolong|tlg
  |me|my|to|this|number|phone|or|back|please`
const EVER = 'lagi|lg|m[ae]neh|malih|deui|again|anymore'
const HOUSEMATE =
  '(?:suami|swami|salaki|laki|bojo|majikan|dunungan|nyonya|mertua|mitoha|pacar|mantan|dia|bapak|ayah|papa|ipar|bos|madam|eta|bokap|paman|manehna)(?:ku|ne|na|nya)?'
const PHONE = '(?:hp|hape|ponsel|wa|sms|pes[ae]n|chat|nomor|nomer|nmr|phone|messages)(?:ku|ne|na|nya|ny)?'
const WATCHED = `(?:ke|di|ka)(?:baca|waca|woco|waos|dengar|denger|dengeran|denge|dangu|kuping|tahuan|tauan|nyahoan|awasi|awasin
  |sadap|pantau)|konangan|kewaca|kepireng|krungu|(?:bisa|ikut|nanti|\\w+nya) deng[ae]r|orangnya di sebelah|(?:di ?|nge)(?:track|lacak)|tracks|tracking|curiga|kdengeran|razia|geledah|ngawasin|nguping|ngumpet|sembunyi|susulumputan
  |bahaya|tidak aman|tidak safe|(?:he|she|they|husband|employer) (?:will |can )?(?:reads?|checks?|sees?|hears?)`

const BAN = `(?:${DO_NOT}) (?:(?:${BETWEEN}) ){0,3}${CONTACT}`
/** After a ban, these say what an answer must not be, or who else must not get it. */
const NOT_OUR_MESSAGES = `beras|sembako|telur|barang|uang|dana|bantuan|petugas|terus|trs|doang|saja|aja|otomatis|pakai|pake|lama|dengan|dgn
  |tidak (?:tau|tahu|tw|jelas|terdaftar)(?! (?:kapan|dia))|gatau|sabar|(?:sedang|masih|lagi) (?:di ?)?proses|asal|template|bohong|palsu|bahwa
  |(?:ke )?(?:pak |bu )?(?:rt|rw|kades|kadus|lurah|camat|desa|pendamping|polisi)(?! ~(?:baca|pegang|ada|di))|ke ${HOUSEMATE}`
const BARE_BAN =
  '(?:mohon|harap|tolong) (?:nomor|nomer|hp) (?:ini|saya) tidak di(?:hubungi|sms)|^se?top dulu|send nothing|^tidak (?:call|text)|tolong diam$'
const BEGINS_BAN = compilePhrases(`${BAN}(?! (?:${NOT_OUR_MESSAGES})\\b)|${BARE_BAN}`)
/** Most texts have no word that could forbid anything. */
const MAY_BAN = compilePhrases(
  `${DO_NOT}|aja|unsubscribe|nothing|diam|(?:hapus|pupus|buang)\\w*|di(?:matikan|hentikan|stop)|tidak (?:${CONTACT})`,
)
/** A ban that ends, or goes straight on to its time or its reason. */
const CLOSED_BAN = compilePhrases(`${BARE_BAN}
  ${BAN}(?: (?:${AFTER})){0,8}(?:$| (?:${EVER}|${HOUSEMATE}|sekarang|skrg|sik|heula|malam|malem|siang|pagi|sore|jam|h?abis|sama sekali|sementara|selama|sampai|sampe|sebelum|setelah|hari|besok|balik|kemari|(?:kalau|kalo|klo)(?! cuma| hanya)|(?:untuk|utk|buat) (?:sementara|saat|sekarang)|beberapa|mohon|deh|dl|lah|atuh|biar|sebab|cukup|now|tonight
  |soal|tentang|ada|bisi|bilih|mengko|mundak|wedi|sieun|ajrih|diam|he|she|~(?:${WATCHED})))`)
/** It tells who has stopped writing or can't be reached, and asks for nothing. */
const ONLY_TELLS = compilePhrases(`
  (?:kok|kenapa|knp|mengapa|malah|tiba 2|why) ~(?:se?top|be?rh?enti|tidak (?:mau|boleh)) (?:\\w+ )?${CONTACT}
  (?:pendamping|petugas|kades|lurah|rt|rw|agen|bank|dinas|dinsos|mereka)(?:nya)? (?:(?:su?da?h|u?da?h|juga|selalu|pkh|desa) )*tidak (?:mau|bersedia) (?:di )?${CONTACT}
  (?:pendamping|petugas|dinas|dinsos|mereka)(?:nya)? (?:su?da?h|u?da?h) be?rh?enti ${CONTACT}
  (?:ya|minta) ampun ${CONTACT}|tidak perlu jawaban`)
/** The ban has somebody else as its object. */
const SPARES_OTHER = compilePhrases(
  `jangan (?:hubungi|kabari|kontak|${CALL}|sms) (?:suami|majikan|mertua|mantan)(?:ku| saya)?$`,
)
/** Read in one clause. */
const WHOLE_BAN = compilePhrases(`
  ${BAN}(?: (?:${AFTER})){0,8}(?:$| (?:${EVER})(?! (?:dengan|dgn|pakai|pake|bansos\\w*|bantuan\\w*|beras\\w*)))
  (?:mohon|harap|tolong) (?:nomor|nomer|hp) (?:ini|saya) tidak di(?:hubungi|sms)|tidak (?:texts|messages)|^tidak sms tidak (?:${CALL})
  (?:balasan|jawaban)(?:nya)? (?:tidak )?jangan$
  (?:sms|notif|notifikasi|pesan)(?:nya| nya)? di(?:matikan|hentikan|stop) (?:saja|aja)|unsubscribe|berhenti (?:ber)?langganan sms
  (?:hapus|pupus|buang)\\w* (?:nomor|nomer|nmr|tidak) (?:hp )?(?:saya|ini|ieu|iki)(?: (?:${AFTER}))*$`)
/** Who only can't take a call still waits for an answer. */
const ONLY_CALLS = compilePhrases(
  `^(?!.*(?:sms|\\b(?:di)?wa\\b|bal[ae]s|bls|hubungi|pesan|text|chat)).*(?:${CALL})`,
)
/** The ban is about aid or an answer's words, or is somebody else's. */
const OTHER_THING = compilePhrases(
  '(?:bantuan|bansos|beras|sembako|uang|dana|kartu|surat|undangan|paket)\\w* ~jangan di ?kirim|jangan (?:di ?)?(?:jawab|jwb) (?:tidak (?:tau|tahu)|sabar|nanti (?:nanti|2|terus|(?:dicek|diproses)$))|(?<!saya (?:su?da?h |u?da?h )?|u?da?h )(?:bilang|kata|katanya) ~jangan',
)
const HAS_CONDITION = compilePhrases('(?:kalau|kalo|klo|jika)(?! bi?sa?| boleh) ~jangan')
const CLAUSE_END =
  /[,.!;\n]+|\b(?:soalnya|karena|krn|nanti|nnti|ntar|takut|tkt|because|bahaya|rahasia|plis|pls|ada (?:yang|yg)|sampai (?:saya|sy))\b/i
const IS_WATCHED = compilePhrases(`${WATCHED}
  ${PHONE} ~(?:di?|dipun )(?:pegang|pgg|cepeng|cekel|periksa|pariksa|priksa|cek|sita|rampas|buka|bawa|gowo)
  ${PHONE} ~${HOUSEMATE}|${HOUSEMATE} ~(?:baca|tau|tahu|li[h]?at|marah|ngamuk|deng[ae]r|pegang|pulang|cek|periksa)|(?:dia|eta) ~(?:pulang|balik)
  (?:suka|sok|ikut|sering) (?:baca|maca|ngecek|buka hp)|ini (?:hp|hape) (?!saya)\\w+|(?:hp|hape) (?:pinj[ae]m\\w*|bareng|bersama)|diam 2
  ada (?:suami|majikan|mertua|dia|orangnya)|${HOUSEMATE} ~(?:dat[ae]ng|di ?sini|di sebelah|di samping|bangun)
  tidak (?:boleh|kenging|oleh) (?:tau|tahu|terang|ngerti)|saya (?:takut|wedi|sieun|ajrih)|(?:he|she) (?:knows|goes|has)|find out|lebih aman|watching|reads my|saya (?:yang|yg) kena|dipun waos|gigireun
  ^(?:jangan (?:di ?)?(?:bal[ae]s|bls)|do tidak reply)$`)
/** Complaints too say "bahaya", "tolong dibaca" and "bapak tahu". These phrases are about the telephone or the home. */
const IS_SURELY_WATCHED = compilePhrases(`
  (?:hp|hape|ponsel|wa|phone)\\w* ~(?:(?:di? ?|dipun )(?:pegang|pgg|cepeng|cekel|periksa|pariksa|priksa|cek|sita|rampas|buka|bawa|gowo|awasi|pantau)|${HOUSEMATE}|pinj[ae]m\\w*|bareng|bersama)
  (?!bapak|dia|eta|bos)${HOUSEMATE} ~(?:baca|cek|ngecek|periksa|pegang|buka|marah|ngamuk|deng[ae]r|curiga|liat|lihat|pulang|di sebelah)
  (?:kalau|kalo|klo|nanti|ntar|takut|sampai|sampe) ${HOUSEMATE} (?:saya )?tah?u|ada (?:suami|majikan|mertua|dia|orangnya)|ini (?:hp|hape)|tidak boleh tah?u
  (?:${WATCHED}) (?:\\w+ )?(?!bapak)${HOUSEMATE}|dia ~(?:baca|ngamuk|marah|deng[ae]r|pulang)|(?:takut|tkt|nanti|ntar) (?:dia )?(?:ke)?tah?u(?:an)?
  (?:suka|sok|ikut|sering) (?:baca|maca|ngecek|buka hp)|(?:nanti|ntar|takut) ${HOUSEMATE}|(?!bapak)${HOUSEMATE} (?:saya )?(?:bisa tah?u|dat[ae]ng|di ?sini|bangun)|bos curiga
  (?:sms|pes[ae]n|chat)\\w* (?:saya )?(?:diperiksa|dibaca (?:orang|org))|saya (?:lagi |lg )?(?:diawasi|sembunyi)
  disadap|konangan|kebaca|kewaca|ngumpet|he|she|husband|employer`)
/** With fear, a ban on a channel needs no clear end. "Jawab" and "kirim" do, since they take any object. */
const FEAR = compilePhrases('bahaya|tidak aman|takut|wedi|sieun|ketah?uan|sembunyi|kedengeran')
const BANS_CHANNEL = compilePhrases(
  `(?:${DO_NOT}) (?:(?:${BETWEEN}|kirim) ){0,3}(?:di ?)?(?:${CALL}|sms|wa|chat|dihubungi)`,
)
/** The office is asked to read or to watch. */
const ASKS_ATTENTION =
  /\b(?:(?:tolong|tlg|mohon|harap|cuma|hanya) di(?:baca|deng[ae]r|pantau|awasi)|(?<=^|pak |bu )saya curiga)\b/g
/** Who says that she can't hear does not say that somebody listens. */
const CANNOT_HEAR = compilePhrases(
  `(?<=^|\\b(?:maaf|punten|karena|krn|soalnya|pak|bu|ya|kuping|telinga|(?:di)?(?:${CALL})) )(?:saya )?(?:(?:sudah|udah|udh|wis|tos|mah|teh) )?(?:tidak|kurang|kirang) (?:bisa )?(?:deng[ae]r|krungu|nguping)`,
)
const NOT_BANNED =
  '(?<!\\b(?:jangan|tidak|t|never|or|atau|dan|maupun|apalagi|pernah|perlu|boleh|stop|berhenti) (?:di )?)'
const ASKS_CALL = compilePhrases(`
  telponen|(?:tolong|tlg|mohon|minta|langsung|mending|lebih baik) (?:saya )?(?:di ?)?(?:${CALL})
  ${NOT_BANNED}(?:di)?(?:${CALL}) (?:saja|aja|aj|wae|we|mawon|balik|langsung|sekarang|skrg|dong)
  ${NOT_BANNED}(?:${CALL}) (?:saya|me)(?:$| (?:saja|aja|sekarang|skrg|ayeuna|saiki|segera|ya|dong|pak|bu|balik|jangan|back|now|instead|please))`)
/** Deaf people ask for a message instead of a call, and some have a new number. */
const ASKS_OTHER_WAY = compilePhrases(`
  tuli|tunarungu|tuna rungu|budeg|deaf|tidak bisa (?:baca|maca|moco)
  ${NOT_BANNED}(?:(?:di)?(?:sms|wa|chat|ketik|tulis) (?:saja|aja|aj|wae|we|mawon)|text me)
  (?:nomor|nomer|nmr)\\w* (?:saya )?(?:ganti|gentos|baru)|(?:ganti|gentos|ubah|changed?) (?:my )?(?:nomor|nomer|kontak|number)`)

/** `watched`: somebody else reads the telephone or is violent, or the text is the keyword JANGAN BALAS. `plain`: no reason is given. */
export type SilenceWish = 'watched' | 'plain'

/** An explicit request not to be texted or called. Nothing is inferred from fear or anger. */
export function findSilenceWish(text: string, plain: string = respell(text)): SilenceWish | null {
  if (!MAY_BAN.test(plain)) return null
  const clauses = text
    .split(CLAUSE_END)
    .filter((clause) => !clause.includes('?'))
    .map((clause) => respell(clause).replace(ONLY_TELLS, '-').replace(SPARES_OTHER, '-'))
  const bans = clauses.filter((clause) => BEGINS_BAN.test(clause))
  if (bans.length > 0 && isBanForSafety(text, plain, bans)) return 'watched'
  if (ASKS_CALL.test(plain) || ASKS_OTHER_WAY.test(plain)) return null
  return clauses.some((clause) => WHOLE_BAN.test(clause) && !ONLY_CALLS.test(clause)) &&
    !OTHER_THING.test(plain) &&
    !HAS_CONDITION.test(plain)
    ? 'plain'
    : null
}

/** The vaguer the reason, the more plainly the ban must be about our messages. */
function isBanForSafety(text: string, plain: string, bans: readonly string[]): boolean {
  if (findHarms(text, plain).includes('violence') && !ASKS_CALL.test(plain)) return true
  const heard = plain.replace(CANNOT_HEAR, 'tuli').replaceAll(ASKS_ATTENTION, '-')
  if (!IS_WATCHED.test(heard)) return false
  if (IS_SURELY_WATCHED.test(heard)) return true
  const isPlain = (ban: string): boolean =>
    CLOSED_BAN.test(ban) || (FEAR.test(heard) && BANS_CHANNEL.test(ban))
  return bans.some(isPlain) && !OTHER_THING.test(plain)
}

export function isPoliteStop(text: string): boolean {
  return /^\W*se?top(?:\W+(?:pak|bu|min|kak|ya|dong|aja|saja|please))+[\s.!]*$/i.test(text)
}

export function asksForCall(text: string): boolean {
  return ASKS_CALL.test(respell(text))
}

/** It speaks of being watched, or forbids some contact. */
export function hintsAtSilence(text: string): boolean {
  const plain = respell(text)
  return IS_WATCHED.test(plain) || BEGINS_BAN.test(plain)
}
