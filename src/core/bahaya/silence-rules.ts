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
const AFTER = `${CONTACT}|saya|kami|ke|k|ka|di|neng|nomor|nomer|nmr|tidak|hp|hape|ini|iki|ieu|niki|sini|kesini|mrene|rene|mriki|dieu|kadieu
  |masuk|lewat|here|apa|apapun|pun|2|atau|dan|maupun|utawa|atanapi|jangan|dulu|dlu|ya|y|yah|yo|nya|nggih|pak|bu|min|kak|dong|tolong|tlg
  |me|my|to|this|number|phone|or|back|please`
const EVER = 'lagi|lg|m[ae]neh|malih|deui|again|anymore'
const HOUSEMATE =
  '(?:suami|swami|salaki|laki|bojo|majikan|dunungan|nyonya|mertua|mitoha|pacar|mantan|dia|bapak|ayah|papa|ipar|bos|madam|eta|bokap|paman|manehna)(?:ku|ne|na|nya)?'
const PHONE = '(?:hp|hape|ponsel|wa|sms|pes[ae]n|chat|nomor|nomer|nmr|phone|messages)(?:ku|ne|na|nya|ny)?'
const WATCHED = `(?:ke|di|ka)(?:baca|waca|woco|waos|dengar|denger|dengeran|denge|dangu|kuping|tahuan|tauan|nyahoan|awasi|awasin
  |sadap|pantau)|konangan|kewaca|kepireng|krungu|(?:bisa|ikut|nanti|\\w+nya) deng[ae]r|orangnya di sebelah|track|curiga|kdengeran|razia|geledah|ngawasin|nguping|ngumpet|sembunyi|susulumputan
  |bahaya|tidak aman|tidak safe|(?:he|she|they|husband|employer) (?:will |can )?(?:reads?|checks?|sees?|hears?)`

const BAN = `(?:${DO_NOT}) (?:(?:${BETWEEN}) ){0,3}${CONTACT}`
const BEGINS_BAN = compilePhrases(
  `${BAN}(?! (?:beras|sembako|telur|barang|uang|dana|bantuan|terus|trs|doang|saja|aja|otomatis|pakai|pake|lama|dengan|dgn))
  (?:mohon|harap|tolong) (?:nomor|nomer|hp) (?:ini|saya) tidak di(?:hubungi|sms)|^se?top dulu|send nothing|^tidak (?:call|text)|tolong diam$`,
)
/** Read in one clause. */
const WHOLE_BAN = compilePhrases(`
  ${BAN}(?: (?:${AFTER})){0,8}(?:$| (?:${EVER})(?! (?:dengan|dgn|pakai|pake|bansos\\w*|bantuan\\w*|beras\\w*)))
  (?:mohon|harap|tolong) (?:nomor|nomer|hp) (?:ini|saya) tidak di(?:hubungi|sms)|tidak (?:texts|messages)|^tidak sms tidak (?:${CALL})
  (?:balasan|jawaban)(?:nya)? (?:tidak )?jangan$
  (?:sms|notif|notifikasi|pesan)(?:nya| nya)? di(?:matikan|hentikan|stop) (?:saja|aja)|unsubscribe|berhenti (?:ber)?langganan sms
  (?:hapus|pupus|buang)\\w* (?:nomor|nomer|nmr|tidak) (?:hp )?(?:saya|ini|ieu|iki)(?: (?:${AFTER}))*$`)
/** Who only can't take a call still waits for an answer. */
const ONLY_CALLS = compilePhrases(`^(?!.*(?:sms|bal[ae]s|bls|hubungi|pesan|text|chat)).*(?:${CALL})`)
/** The ban is about aid, has a condition, or is somebody else's. */
const OTHER_THING = compilePhrases(
  '(?:bantuan|bansos|beras|sembako)\\w* ~jangan dikirim|(?:bilang|kata|katanya|(?:kalau|kalo|klo|jika)(?! bi?sa?| boleh)) ~jangan',
)
const CLAUSE_END =
  /[,.!;\n]+|\b(?:soalnya|karena|krn|nanti|nnti|ntar|takut|tkt|because|bahaya|rahasia|plis|pls|ada (?:yang|yg)|sampai (?:saya|sy))\b/i
const IS_WATCHED = compilePhrases(`${WATCHED}
  ${PHONE} ~(?:di?|dipun )(?:pegang|pgg|cepeng|cekel|periksa|pariksa|priksa|cek|sita|rampas|buka|bawa|gowo)
  ${PHONE} ~${HOUSEMATE}|${HOUSEMATE} ~(?:baca|tau|tahu|li[h]?at|marah|ngamuk|deng[ae]r|pegang|pulang|cek|periksa)|(?:dia|eta) ~(?:pulang|balik)
  (?:suka|sok|ikut|sering) (?:baca|maca|ngecek|buka hp)|ini (?:hp|hape) (?!saya)\\w+|(?:hp|hape) (?:pinj[ae]m\\w*|bareng|bersama)|diam 2
  ada (?:suami|majikan|mertua|dia|orangnya)|${HOUSEMATE} ~(?:dat[ae]ng|di ?sini|di sebelah|di samping|bangun)
  tidak (?:boleh|kenging|oleh) (?:tau|tahu|terang|ngerti)|saya (?:takut|wedi|sieun|ajrih)|(?:he|she) (?:knows|goes|has)|find out|lebih aman|watching|reads my|saya (?:yang|yg) kena|dipun waos|gigireun
  ^(?:jangan (?:di ?)?(?:bal[ae]s|bls)|do tidak reply)$`)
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
export function findSilenceWish(text: string): SilenceWish | null {
  const plain = respell(text)
  const clauses = text
    .split(CLAUSE_END)
    .filter((clause) => !clause.includes('?'))
    .map(respell)
  const isWatched = IS_WATCHED.test(plain.replace(CANNOT_HEAR, 'tuli'))
  const hasReason = isWatched || (findHarms(text).includes('violence') && !ASKS_CALL.test(plain))
  if (hasReason && clauses.some((clause) => BEGINS_BAN.test(clause))) return 'watched'
  if (ASKS_CALL.test(plain) || ASKS_OTHER_WAY.test(plain)) return null
  return clauses.some((clause) => WHOLE_BAN.test(clause) && !ONLY_CALLS.test(clause)) &&
    !OTHER_THING.test(plain)
    ? 'plain'
    : null
}

export function asksForCall(text: string): boolean {
  return ASKS_CALL.test(respell(text))
}

/** It speaks of being watched, or forbids some contact. */
export function hintsAtSilence(text: string): boolean {
  const plain = respell(text)
  return IS_WATCHED.test(plain) || BEGINS_BAN.test(plain)
}
