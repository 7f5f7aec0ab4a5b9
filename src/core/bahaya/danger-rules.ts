import { compilePhrases } from '../../platform/lib/text/phrases.ts'
import { type Danger, HARMS } from './danger.ts'
import { respell } from './spellings.ts'

const POISON = `racun\\w*|baygon|pestisida|insektisida|por?tas|pemutih|wipol|bayclin|sianida|roundup|gramoxone|karbol|deterjen
  |minyak tanah|bensin|oplosan|obat (?:hama|serangga|nyamuk|tikus|rumput)|(?:cairan )?pembersih|poison|bleach|pesticide`
const SWALLOW =
  '(?:me|ke|ter)?minum|mnum|mnm|(?:me)?nenggak|tenggak|ngombe|nginum|(?:me)?nel[ae]n|(?:ter|ke)?tel[ae]n|drank|swallowed|took'

/** Phrases that tell of danger whatever else a text says. What is said in other ways is left to the officer who reads it. */
const RULES: Readonly<Record<Exclude<Danger, 'silence'>, string>> = {
  medical: `
    sekarat|kritis|ambulan[sc]?e?|pe[nr]darahan|(?<!samp(?:e|ai) mau )pingsan|membiru|semaput|kapiuhan|klenger|kejang\\w*|kejet|kelojotan|ke?racunan|overdosis
    gawat darurat|^darurat|(?:di|d|ke|masuk) (?:igd|ugd|icu)|darurat ~(?:tolong|tlg|sakit|rs)|(?:tolong|tlg|ini|keadaan) darurat|emergency|serangan jantung|sakit keras
    ses[ae]k ~napas|napas ~(?:ses[ae]k|berat|cep[ae]t|pendek|tipis|satu|bunyi|putus)|eungap|engap|megap|menggeh
    (?:tidak|susah|sulit|angel|barely|berhenti|brenti) (?:bisa )?napas
    (?<!secara |apa |apakah )tidak (?:sadar|sadarkan|eling|iling|nyaut|nyahut|menyahut)
    (?:muntah|mutah|utah|batuk|berak|bab|keluar|kluar|metu|banyak|byk) (?:2 )?darah|darah ~(?:banyak|byk|ngucur|mancur|muncrat)
    darah ~tidak (?:mau )?(?:berhenti|brenti|berenti|mandeg|eureun)|getihan|berlumuran
    ketuban|mau (?:melahirkan|lahiran|babaran|ngalahirkeun) ~(?:tidak|skrg|sekarang|tolong)
    (?:bibir|biwir|lambe|kuku|muka)\\w* ~(?:biru|membiru|kebiruan|mencong|perot)|mulut\\w* ~(?:berbusa|mencong|perot)
    (?:digigit|dipatok|dipatuk|dipacok|dicokot|kegigit|dgigit) (?:ular|uler|ulo|oray|anjing)
    kesetrum|tersetrum|kesamber|tersambar|kesiram|tersiram|ketusuk|tertusuk|tertimbun|ketimbun|terjebak|luka bakar
    (?:baru|barusan|habis|abis|korban|tolong|tlg) ~(?:kecelakaan|ketabrak|tertabrak|tabrakan|tenggelam)
    (?:nyeri|sakit) dada|dada\\w* ~(?:nyeri|sakit|ses[ae]k|ditindih)|(?:panas|demam)\\w* (?:tinggi|4[01])
    (?:${SWALLOW}) ~(?:${POISON})|makan racun|makan ~beracun|(?:ke|ter|di)tabrak (?:truk|mobil|motor|kereta|bus)(?! ~(?:lalu|dulu))
    poisoned|overdosed?
    (?:${SWALLOW}) ~(?:obat|pil|tablet|pills)\\w* ~(?:sebotol|segenggam|sekaligus|banyak|semua\\w*|\\d\\d (?:butir|biji))
    (?:${SWALLOW}) (?:semua|sebotol|segenggam|banyak|\\d\\d|all (?:the|my)) ~(?:obat|pil|tablet|butir|pills)\\w*
    (?:di|ke|ter) ?(?:bacok|tusuk|tikam|tembak)|berdarah|luka (?:parah|berat|dalam)|kepala\\w* ~bocor|patah tulang|stabbed
    (?:su?da?h|u?da?h|barusan|ha?bis|abis|wis|tos) (?:saya )?(?:potong|motong|iris|ngiris|sayat|nyayat|menyayat|nyilet) ~(?:nadi|tangan|leher)\\w*
    (?<!pernah |korban |bekas )(?:kebakaran|terbakar|kobong|kahuruan|on fire)(?! (?:\\w+ ){0,2}(?:lalu|dulu))|evakuasi|hanyut
    (?:air|banjir|banyu|cai)\\w* ~(?:seleher|sedada|seatap|naik terus)|keselek|tersedak|kesedak|choking
    (?:hari|hr|jam|pagi|kemarin|kmrn|semalam|jatuh|jatoh) ~tidak (?:bangun|tangi|hudang|respon)|(?:mendadak|tiba 2) ~(?:lumpuh|pelo)
    ambruk|ngagubrag|tidak ada nadi\\w*|tidak (?:bisa )?dibangun\\w+|sakit parah|gasping
    unconscious|collapsed|seizures?|bleeding|chest pain|heart attack|dying`,
  despair: `
    bu?nu?h ?d+(?:i?r|iir)\\w*|bund?ir\\w*|bund 1 r|suic 1 d\\w+|self ?harm|bunuh (?:aja |saja |lah )*saya|matiin diri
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
    (?:nabrak\\w*|menabrakkan|bakar|membakar|nyakitin|menyakiti|melukai|lukai|nyilet|menyayat|nyayat) ~(?:diri|tangan\\w*|nadi)|(?:potong|iris|sayat|motong) (?:urat )?nadi
    (?:ngilang|hilang|lenyap|pergi|leungit|pamit) (?:dari|dr|ti|soko) (?:dunia|dunya|ndonya)|dicabut nyawa|selamat tinggal dunia
    pamit ~(?:selamanya|slamanya|salamina|saklawase)|(?:tidur|turu|sare) ~(?:tidak|jangan) ~(?:bangun|tangi|hudang) (?:lagi|lg|meneh|deui)
    pesan te?rakhir (?:dari |dr )?saya|putus asa|putuih aso|pegat pangharepan|liang lahat|(?:siap|siapkan|siapin|pegang|pasang) tali|(?:ngilang|hilang|pergi|tidur) (?:untuk )?selamanya|(?:besok|nanti) saya ~tiada
    (?:loncat|luncat|lompat|terjun|nyebur) (?:ke|ka|dari|dr)|(?:niat|mau|ingin) ~racun|baygon|por?tas
    (?:baik|bahagia|tenang|enak|senang) ~tanpa saya|(?:mending|lebih baik) saya tidak (?:pernah )?(?:ada|lahir)|tinggal nama
    tidak (?:akan )?ada (?:lagi |lg )?(?:di|neng|ing) (?:dunia|dunya|ndonya|alam)|bendera kuning ~saya|(?:cabut|ambil) ~nyawa\\w*
    (?:kill|hurt|hurting|cut|cutting) (?:myself|himself|herself)|end (?:my hidup|it all)|better off without me`,
  violence: `
    kdrt|kekerasan|penganiayaan|pelecehan|pemerkosaan|pencabulan|perdagangan orang|tppo|rumah aman|main tangan|babak belur|lebam
    (?:di?|dipun) ?(?:pukul|pkul|pukuli|pukulin)(?! rata| mundur| \\d)|mukul(?:i|in)?(?! rata)|memukuli?(?! rata)
    (?:di?|dipun) ?(?:gebu[kg]|hajar|tampar|tendang|cek[ie]k|siksa|aniaya|antem|kaplok|jotos|tonjok|teunggeul|jambak|sundut)\\w*
    di? ?(?:cambuk|sabet|bacok|tusuk|tikam|keroyok|tempeleng|tampiling|cabok|tajong|gampar|gepuk|kepruk|jedot|benturi)\\w*
    (?:nampar|menampar|nendang|menendang|nyekek|me?ncekik saya|nyiksa|menyiksa|menghajar|ngehajar|nonjok|gebukin|nggebuki)\\w*
    di? ?(?:perkosa|cabuli|lecehkan|setubuhi|gerayangi|raba|rogahala|gadabah|nodai)\\w*|memperkosa|mencabuli
    di? ?(?:pasung|rantai|rante|sekap|kurung|kerangkeng|kerem)|pemasungan|kena pasung|dikunci ~(?:majikan|suami|gudang|kamar|tidak boleh)
    (?:mau|akan|bakal|diancam|ancam|ngancam|ngancem|takut|sieun) ~(?:dibunuh|(?:mem)?bunuh(?! di?ri)|dipateni|dipaehan|dihabisi|dibakar)
    di?hamilin?|(?:nyiram|menyiram|disiram)\\w* (?:air keras|bensin)|ngamuk ~(?:arit|sabit|linggis|palu|kayu)
    (?:bawa|mawa|nggowo|pakai|pake|acung\\w*) (?:golok|parang|pisau|celurit|clurit|bedog|kapak)
    (?:kawin|nikah|kawinin|nikahkan|dikawinin|dinikahkan) paksa|dipaksa (?:kawin|nikah|menikah|melayani|layani|berhubungan|ngemis)
    (?:kabur|lari|minggat) (?:dari|dr|ti|soko) (?:suami|majikan|salaki|bojo\\w*|dunungan)|paspor\\w* ~(?:ditahan|disita|dirampas)
    (?:maksa|memaksa|dipaksa) ~(?:tidur|hotel)|grepe|ng?gera?yangi\\w*|nggrayangi|(?:n?dobrak|gedor) (?:2 )?pintu|ringan tangan|dibalok|dapa pukul|bruises
    (?:teriak|jerit)\\w* ~ampun|(?:beats?|beating|hits?|kill|touches) (?:me|her|us|my)|raped?|abused?|abusive|trafficked|chained|locks? me`,
  hunger: `
    k[ea]?laparan|kaliren|keluwen|lap[ae]r|starving|perut\\w* ~(?:kosong|keroncongan)
    tidak (?:acan |bisa |kasih |dapat |dpt )?makan ~(?:hari|hr|dino|poe|dinten|kemarin|kemaren|kmrn|kmarin|kamari|wingi|seharian|semalam)
    (?:hari|hr|dino|poe|dinten|kemarin|kemaren|kmrn|kamari|wingi|seharian|days) ~tidak (?:acan |kasih )?makan
    (?:anak|ank|bayi|cucu|budak|barudak|kami)\\w* (?:2 )?(?:saya )?tidak (?:acan )?makan|tidak kasih makan
    tidak ada (?:lagi |lg )?(?:makanan|panganan|tuangeun)|tidak ada (?:yang|yg|sing|nu) (?:bisa )?di(?:makan|mkn|masak|pangan|dahar|teda)
    di?telantarkan|di?terlantarkan|diterlantarin|ditelantarin
    (?:lumpuh|stroke|jompo|pikun|terbaring|bayi|balita) ~(?:ditinggal\\w*|dibuang|terlantar|telantar)
    (?:lumpuh|terbaring|tidak bisa bangun) ~sendiri|sendiri ~(?:lumpuh|tidak bisa bangun)
    tidak (?:acan )?(?:masak|memasak|barangtuang|barangdahar) (?:sejak|dari|dr|ti)|tidak ada ~(?:untuk|buat|utk) di(?:makan|masak)
    (?:cuma|hanya|cm) (?:bisa )?minum air|dap[uo][rk] ~tidak (?:berasap|ngebul)|tidak food|nothing to makan|left sendiri|abandoned`,
}

const PATTERNS = HARMS.map((harm) => [harm, compilePhrases(RULES[harm])] as const)

export function findHarms(text: string): Danger[] {
  const plain = respell(text)
  return PATTERNS.filter(([, pattern]) => pattern.test(plain)).map(([harm]) => harm)
}
