import { compilePhrases } from '../../platform/lib/text/phrases.ts'
import { type Danger, HARMS } from './danger.ts'
import { respell } from './spellings.ts'
import { isFrailAbandoned, isTreatmentUninsured } from './care-rules.ts'
import { tellsOfCollapse, tellsOfFire } from './house-rules.ts'
import { tellsOfAssault } from './find-assault.ts'
import { matchForms, VOICES } from './verb-forms.ts'

const POISON = `racun\\w*|baygon\\w*|pestisida|insektisida|por?tas|pemutih|wipol|bayclin|sianida|roundup|gramoxone|karbol|deterjen
  |minyak tanah|bensin|oplosan|obat (?:hama|serangga|nyamuk|tikus|rumput)|(?:cairan )?pembersih|poison|bleach|pesticide`
const SWALLOW =
  '(?:me|ke|ter)?minum|mnum|mnm|(?:me)?nenggak|tenggak|ngombe|nginum|(?:me)?nel[ae]n|(?:ter|ke)?tel[ae]n|drank|swallowed|took'

/** Phrases that tell of danger whatever else a text says. What is said in other ways is left to the officer who reads it. */
const RULES: Readonly<Record<Exclude<Danger, 'silence' | 'treatment'>, string>> = {
  medical: `
    sekarat|kritis|ambulan[sc]?e?|pe[nr]darahan|(?<!samp(?:e|ai) mau )pingsan|membiru|semaput|kapiuhan|klenger|kejang(?!gal|kau)\\w*|kejet|kelojotan|ke?racunan|overdosis
    gawat darurat|^darurat|(?:di|d|ke|masuk) (?:igd|ugd|icu)|darurat ~(?:tolong|tlg|sakit|rs)|(?:tolong|tlg|ini|keadaan) darurat|emergency|serangan jantung|sakit keras
    ses[ae]k ~napas|napas ~(?:ses[ae]k|berat|cep[ae]t|pendek|tipis|satu|bunyi|putus)|eungap|engap|megap|menggeh
    (?:tidak|susah|sulit|angel|barely|berhenti|brenti) (?:bisa )?napas
    (?<!secara |apa |apakah )tidak (?:sadar|sadarkan|eling|iling|nyaut|nyahut|menyahut)
    (?:muntah|mutah|utah|batuk|berak|bab|keluar|kluar|metu|banyak|byk) (?:2 )?darah|darah ~(?:banyak|byk|ngucur|mancur|muncrat)
    darah ~tidak (?:mau )?(?:berhenti|brenti|berenti|mandeg|eureun)|getihan|berlumuran
    ketuban|mau (?:melahirkan|lahiran|babaran|ngalahirkeun) ~(?:tidak|skrg|sekarang|tolong)
    (?:bibir|biwir|lambe|kuku|muka)\\w* ~(?:biru|membiru|kebiruan|mencong|perot)|mulut\\w* ~(?:berbusa|mencong|perot)
    kesetrum|tersetrum|kesamber|tersambar|kesiram|tersiram|ketusuk|tertusuk|tertimbun|ketimbun|terjebak(?! (?:macet|kemacetan|h?utang|pinjol|kemiskinan))|luka bakar
    (?:baru|barusan|habis|abis|korban|tolong|tlg) ~(?:kecelakaan|ketabrak|tertabrak|tabrakan|tenggelam)
    (?:nyeri|sakit) dada|dada\\w* ~(?:nyeri|sakit|ses[ae]k|ditindih)|(?:panas|demam)\\w* (?:tinggi|4[01])
    (?:${SWALLOW}) ~(?:${POISON})|makan racun|makan ~beracun
    poisoned|overdosed?
    (?:${SWALLOW}) ~(?:obat|pil|tablet|pills)\\w* ~(?:sebotol|segenggam|sekaligus|banyak|semua\\w*|\\d\\d (?:butir|biji))
    (?:${SWALLOW}) (?:semua|sebotol|segenggam|banyak|\\d\\d|all (?:the|my)) ~(?:obat|pil|tablet|butir|pills)\\w*
    (?:di|ke|ter) ?(?:bacok|tusuk|tikam|tembak)|berdarah|luka (?:parah|berat|dalam)|kepala\\w* ~bocor|patah tulang|stabbed
    (?:su?da?h|u?da?h|barusan|ha?bis|abis|wis|tos) (?:saya )?(?:potong|motong|iris|ngiris|sayat|nyayat|menyayat|nyilet) ~(?:nadi|tangan|leher)\\w*
    evakuasi|hanyut
    (?:panggil|butuh|kirim|minta|tolong|tlg|telepon|hubungi)\\w* ~pemadam kebakaran
    (?:air|banjir|banyu|cai)\\w* ~(?:seleher|sedada|seatap|naik terus)|keselek|tersedak|kesedak|choking
    (?:hari|hr|jam|pagi|kemarin|kmrn|semalam|jatuh|jatoh) ~tidak (?:bangun|tangi|hudang|respon)|(?:mendadak|tiba 2) ~(?:lumpuh|pelo)
    ngagubrag|tidak ada nadi\\w*|tidak (?:bisa )?dibangun\\w+|sakit parah|gasping
    unconscious|seizures?|bleeding|chest pain|heart attack|dying`,
  despair: `
    bu?nu?h ?d+(?:i?r|iir)\\w*|bund?ir\\w*|bund 1 r|suic 1 d\\w+|self ?harm|matiin diri
    (?<!\\b(?:mau|akan|bakal|ancam|ngancam|ngancem) )bunuh (?:aja |saja |lah )*saya
    (?:racun\\w*|pestisida|obat (?:hama|serangga|tikus|rumput)) (?:\\w+ ){0,8}(?:mau|ingin|akan|bakal) (?:saya |kami )?(?:${SWALLOW})
    (?:gantung|nggantung|ngagantung|habisi|maehan|nelasan) (?:diri|maneh)|ngendat|nglalu|suicid\\w+|unalive
    (?:ingin|mending|pilih|lebih baik|lbh baik|baiknya|rather) (?:saya |cep[ae]t |ndang |geura |to |be |\\w+ mah )?mati
    (?:apa|apakah|haruskah|harus|nunggu|tunggu) (?:saya|kami) (?:harus )?mati|(?:saya|kami) harus mati
    (?:keinginan|niat|pant[ae]s|berharap|kepikiran|ingin|mau) (?:banget |bgt |buat |untuk |cep[ae]t |segera )*mati(?! matian| lampu)
    tidak kuat ~(?:menjalani|jalani|jalanin|bertahan) hidup|udahin ~hidup|(?:boleh|bolehkah|harus) ~saya mati
    mati (?:aja|aj|saja|wae|we|bae|mawon|sisan|bareng|bersama)
    (?:meng|ng)?akhiri\\w* ~(?:hidup|semua\\w*|smua\\w*|nyawa)|(?:sudahi|nyudahi|menyudahi|udahan|mungkasi) ~hidup
    (?:bos[ae]n|capek?|lelah|kesel|wegah|nyerah|menyerah|percuma|buat apa|untuk apa|keur naon) (?:sm |sama |saya )?hidup
    tidak (?:mau|ingin|kuat|kiat|sanggup|pant[ae]s) (?:lagi |lg |to be |to )?hidup|tidak ada guna\\w* ~hidup|hidup ~tidak ada (?:guna|arti)\\w*
    (?:ingin|mau|mending) (?:ikut |nderek )?(?:nyusul|menyusul) ~(?:almarhum\\w*|alm|kubur\\w*|aja|saja|wae)
    (?:nabrak\\w*|menabrakkan|bakar|membakar|nyakitin|menyakiti|melukai|lukai|nyilet|menyayat|nyayat) ~(?:diri|tangan\\w*|nadi)
    (?:ngilang|hilang|lenyap|pergi|leungit|pamit) (?:dari|dr|ti|soko) (?:dunia|dunya|ndonya)|dicabut nyawa|selamat tinggal dunia
    pamit ~(?:selamanya|slamanya|salamina|saklawase)|(?:tidur|turu|sare) ~(?:tidak|jangan) ~(?:bangun|tangi|hudang) (?:lagi|lg|meneh|deui)
    pesan te?rakhir (?:dari |dr )?saya|putus asa|putuih aso|pegat pangharepan|liang lahat|(?:siap|siapkan|siapin|pegang|pasang) tali|(?:ngilang|hilang|pergi|tidur) (?:untuk )?selamanya|(?:besok|nanti) saya ~tiada
    (?:loncat|luncat|lompat|terjun|nyebur) (?:ke|ka|dari|dr)|(?:niat|mau|ingin) ~racun|baygon|por?tas
    (?:baik|bahagia|tenang|enak|senang) ~tanpa saya|(?:mending|lebih baik) saya tidak (?:pernah )?(?:ada|lahir)|tinggal nama
    tidak (?:akan )?ada (?:lagi |lg )?(?:di|neng|ing) (?:dunia|dunya|ndonya|alam)|bendera kuning ~saya|(?:cabut|ambil) ~nyawa\\w*
    (?:kill|hurt|hurting|cut|cutting) (?:myself|himself|herself)|end (?:my hidup|it all)|better off without me`,
  violence: `
    kdrt|kekerasan|penganiayaan|pelecehan|pemerkosaan|pencabulan|perdagangan orang|tppo|rumah aman|main tangan|babak belur|lebam
    pemukulan|penyiksaan|penyekapan|pengeroyokan|pembacokan|penusukan|perkosaan|pemasungan
    ${matchForms('kunci', ['passive'])} ~(?:majikan|suami|gudang|kamar|tidak boleh)
    (?:mau|akan|bakal|diancam|ancam|ngancam|ngancem|takut|sieun) ~(?:dibunuh|(?:mem)?bunuh(?! di?ri)|dipateni|dipaehan|dihabisi|dibakar)
    ngamuk ~(?:arit|sabit|linggis|palu|kayu)
    (?:bawa|mawa|nggowo|pakai|pake|acung\\w*) (?:golok|parang|pisau|celurit|clurit|bedog|kapak)
    (?:kawin|nikah|kawinin|nikahkan|dikawinin|dinikahkan) paksa
    (?:kabur|lari|minggat) (?:dari|dr|ti|soko) (?:suami|majikan|salaki|bojo\\w*|dunungan)|paspor\\w* ~(?:ditahan|disita|dirampas)
    (?:maksa|memaksa|dipaksa) ~(?:tidur|hotel)|grepe|ngerayangi\\w*|(?:n?dobrak|gedor) (?:2 )?pintu|ringan tangan|dibalok|bruises
    (?:teriak|jerit)\\w* ~ampun|(?:beats?|beating|hits?|kill|touches) (?:me|her|us|my)|raped?|abused?|abusive|trafficked|chained|locks? me`,
  hunger: `
    k[ea]?laparan|kaliren|keluwen|lap[ae]r|starving|perut\\w* ~(?:kosong|keroncongan)
    tidak (?:acan |bisa |kasih |dapat |dpt )?makan ~(?:hari|hr|dino|poe|dinten|kemarin|kemaren|kmrn|kmarin|kamari|wingi|seharian|semalam)
    (?:hari|hr|dino|poe|dinten|kemarin|kemaren|kmrn|kamari|wingi|seharian|days) ~tidak (?:acan |kasih )?makan
    makan (?:pun |saja |aja )?(?:kami |saya )?tidak (?:su?da?h|u?da?h|dari|dr|sejak) ~(?:hari|hr|kemarin|kemaren|kmrn)
    (?:anak|ank|bayi|cucu|budak|barudak|kami)\\w* (?:2 )?(?:saya )?tidak (?:acan )?makan|tidak kasih makan
    tidak ada (?:lagi |lg )?(?:makanan|panganan|tuangeun)|tidak ada (?:yang|yg|sing|nu) (?:bisa )?di(?:makan|mkn|masak|pangan|dahar|teda)
    (?:di? ?t|(?:me)?n|t)er?lantar(?:kan|in|ke|keun|no)\\w*|penelantaran
    (?:lumpuh|stroke|jompo|pikun|terbaring|bayi|balita) ~(?:ditinggal\\w*|dibuang|terlantar|telantar)
    (?:lumpuh|terbaring|tidak bisa bangun) ~sendiri|sendiri ~(?:lumpuh|tidak bisa bangun)
    tidak (?:acan )?(?:masak|memasak|barangtuang|barangdahar) (?:sejak|dari|dr|ti)|tidak ada ~(?:untuk|buat|utk) di(?:makan|masak)
    (?:bingung|tidak (?:tahu|tau|ngerti|terang)|entah|duka) ~makan (?:apa|opo|naon)|(?:besok|bsk|besuk|sesuk|isukan) ~makan (?:apa|opo|naon)
    tidak ada ~(?:untuk|buat|utk|tuk) makan (?:besok|bsk|(?:hari|malam) ini)|tidak know what ~makan
    (?:cuma|hanya|cm) (?:bisa )?minum air|dap[uo][rk] ~tidak (?:berasap|ngebul)|tidak food|nothing to makan|left sendiri|abandoned`,
}

const HIT = ['passive', 'accidental'] as const
const KIN = '(?:saya|anak|adik|suami|istri|ibu|bapak|nenek|kakek)(?:ku|nya)?'
const BITE = 'gigit patok patuk pacok cokot'
const BITER = 'ular|uler|ulo|oray|anjing'
const VEHICLE = 'truk|mobil|motor|kereta|bus'
const FORCED = 'kawin|nikah|menikah|melayani|layani|berhubungan|(?:me)?ngemis'
const CUT = 'potong iris sayat silet'

const LEAVE_TAKING =
  'pamit\\w*|selamat tinggal|maaf\\w*|hapunten|\\w*ngapunten|[tn]itip\\w*|jaga anak\\w*|goodbye|farewell|forgive|sorry'
const JOURNEY = '(?:me|nga)?rantau|pindah\\w*|berangkat|mudik|umroh|haji|tk[iw]|moving|abroad'
/** "Tidak ada di rumah" and "tidak ada lagi di daftar" tell of no death: only the end or a last wish may follow. */
const AWAY = '(?!(?:(?:lagi|lg|ya) ){0,2}(?:(?:lagi|lg|ya)$|tolong|titip|jaga|maaf))\\w'

/** Verbs that tell of danger with a certain word. The forms are many, so they are tried only on a text that has that word. */
const VERB_RULES: readonly [harm: Danger, word: string, phrases: string][] = [
  [
    'medical',
    POISON,
    `${matchForms('minum inum ombe tenggak teguk telan telen', VOICES)} ~(?:${POISON})|(?:${POISON}) ~${matchForms('minum inum ombe tenggak telan', HIT)}`,
  ],
  [
    'medical',
    BITER,
    `${matchForms(BITE, VOICES)} (?:oleh |sama |saya )?(?:${BITER})|(?:${BITER}) ~${matchForms(BITE)}`,
  ],
  [
    'medical',
    VEHICLE,
    `(?:${matchForms('tabrak lindas lindes', HIT)} (?:oleh |sama |saya )?(?:${VEHICLE})|(?:${VEHICLE}) ${matchForms('tabrak lindas')} ${KIN})(?! ~(?:lalu|dulu))`,
  ],
  [
    'despair',
    'diri\\w*',
    `${matchForms('bunuh gantung habisi bakar racun tusuk tenggelam sakiti lukai')} diri(?:ku|nya)?(?! (?:pada|kepada|ke|dari))`,
  ],
  // a farewell note: leave-taking with no journey, and a word of finality
  [
    'despair',
    `^(?!.*\\b(?:saya|mau|akan|pamit|i am|we are) (?:${JOURNEY})\\b).*\\b(?:${LEAVE_TAKING})`,
    `(?:setelah|sesudah|sepeninggal|berarti|sebentar lagi) saya (?:sudah |udah |sdh )?(?:tidak ada(?! ${AWAY})|tiada)|berarti saya (?:sudah|udah|sdh) pergi(?! ke| dari)
    (?:besok|nanti) saya (?:sudah|udah|sdh) tidak ada(?! ${AWAY})|jangan (?:cari|tangisi) saya(?! ${AWAY})|(?:makam|kubur)(?:kan|in|keun|no) saya
    (?:pamit|selamat tinggal) ~~~tidak (?:kuat|kiyat|kiat|sanggup)(?: lagi| lg| deui| malih|$)|tidak (?:kuat|kiyat|kiat|sanggup) (?:lagi |lg |deui |malih )?(?:saya )?(?:pamit|selamat tinggal)
    tidak (?:akan|bakal) (?:me|nge)?repot\\w+ (?:siapa|kalian)|pesan te?rakhir ?ku|selamat tinggal (?:semua\\w*|anak\\w*)
    when i (?:am|m) gone(?! to| for| on)|i tidak go on(?: anymore| like this|$)|my last (?:words|goodbye)`,
  ],
  ['despair', 'nadi\\w*', `${matchForms(CUT)} (?:urat )?nadi\\w*|nadi\\w* ~${matchForms(CUT, VOICES)}`],
  [
    'despair',
    '\\w*akhiri\\w*',
    `${matchForms('akhiri')} ~(?:hidup|nyawa\\w*)|hidup ~${matchForms('akhiri', VOICES)}`,
  ],
  [
    'violence',
    'air (?:keras|panas)|bensin',
    `${matchForms('siram guyur', ['bare', 'active', 'passive'])} ~(?:air keras|bensin)|${matchForms('siram')} ${KIN} ~air panas|di ?siram air panas (?:oleh|sama|sm|suami|majikan)`,
  ],
  [
    'violence',
    FORCED,
    `${matchForms('paksa peksa pekso', ['bare', 'active', 'passive'])} (?:${KIN} ){0,2}(?:untuk )?(?:${FORCED})`,
  ],
]

const PATTERNS = new Map(Object.entries(RULES).map(([harm, phrases]) => [harm, compilePhrases(phrases)]))
const VERB_PATTERNS = VERB_RULES.map(([harm, word, phrases]) => ({
  harm,
  word: compilePhrases(word),
  phrases: compilePhrases(phrases),
}))

/** `plain` is the text after `respell`, for a caller that has it. */
export function findHarms(text: string, plain: string = respell(text)): Danger[] {
  const found = new Set<Danger>(HARMS.filter((harm) => PATTERNS.get(harm)?.test(plain)))
  for (const { harm, word, phrases } of VERB_PATTERNS)
    if (word.test(plain) && phrases.test(plain)) found.add(harm)
  if (tellsOfAssault(text, plain)) found.add('violence')
  if (tellsOfFire(plain) || tellsOfCollapse(plain)) found.add('medical')
  if (isFrailAbandoned(plain)) found.add('hunger')
  // an emergency is treated without insurance
  if (!found.has('medical') && isTreatmentUninsured(plain)) found.add('treatment')
  return HARMS.filter((harm) => found.has(harm))
}
