import { FORGOT, NOT, splitWords, wordSet } from '../../../platform/lib/text/everyday.ts'

/** Things that a sentence does not start: the answer says where to go, or which word to send. */
const ERRANDS = [
  'keDarurat',
  'keAduan',
  'keSanggah',
  'keKeberatan',
  'keJaminan',
  'keKartu',
  'keTerhenti',
  'keMundur',
  'keData',
] as const
type Errand = (typeof ERRANDS)[number]

/** What a sentence asks for: a dialogue, an errand, how to stop the news, or nothing more. */
export type Intent = Errand | 'cek' | 'usul' | 'status' | 'lupa' | 'bantuan' | 'stopCara' | 'terimaKasih'

/** What words mean, in Indonesian, Javanese and Sundanese as they are typed. `_` joins two words. */
const MEANINGS = {
  aid: `bansos bantuan bantuannya bntuan bntn bantuane bantuanna pkh bpnt blt bst sembako pip kip raskin rastra
    beras dtks dtsen kks dana uang duit artos arta`,
  insurance: 'bpjs bjps bpjsnya kis pbi jkn jamkesmas jamkesda askes berobat',
  emergency: `darurat gawat igd ugd sekarat kritis ambulan ambulans kecelakaan pendarahan pingsan bunuh_diri kdrt
    dipukuli mau_melahirkan kelaparan sakit_keras`,
  wrongdoing: `potong dipotong potongan pemotongan dipotongi dipotongin motong ptong dptg dipotng kepotong pungli
    pungutan dipungut disunat dipalak korupsi dikorupsi suap sogok calo ditahan dipegang dicekel dicepeng diambil
    digelapkan ditilep ditipu penipuan diancam dikurangi disudo diteukteuk dicokot dijaluki dipenta dimintai
    minta_uang minta_duit minta_bayaran minta_imbalan disuruh_bayar suruh_bayar hrs_bayar harus_bayar kasar
    busuk berkutu apek jelek pilih_kasih cuma_dikasih hanya_dikasih`,
  taken: 'diminta dimintain dimnta dipinta ditarik bayar mbayar mayar',
  money: 'rb ribu rebu ewu rp uang duit artos',
  inquire: 'tanya nanya tny bertanya takon taros naros tanglet',
  dont: 'jangan jgn ojo aja_kirim ulah',
  complain: `lapor lpr lapur laporan melapor melaporkan laporkan nglapor ngalapor adu aduan pengaduan mengadu ngadu
    adukan wadul keluhan komplain complaint complain`,
  object: 'sanggah sanggahan menyanggah nyanggah sangah salah_sasaran tepat_sasaran',
  rich: 'kaya sugih beunghar benghar mampu mobil pns',
  worthy: 'layak pantas pantes berhak',
  keberatan: 'keberatan kberatan kaberatan banding ditolak tolak dtolak protes appeal',
  ended: `stop setop distop disetop dstop berhenti brenti berenti brhenti brhnti dihentikan diberhentikan terhenti
    dicabut dihapus dicoret diputus putus dikeluarkan mandeg mandek eureun dieureunkeun mati nonaktif diblokir
    terblokir keblokir hangus`,
  struck: 'dicoret dicabut dihapus dikeluarkan judol',
  short: 'kurang krg berkurang',
  amount: 'rb ribu rebu ewu rp',
  paid: 'cair cairnya pencairan dicairkan cairan turun keluar kluar metu medal medun mudun kaluar saldo saldonya',
  leave:
    'batal batalkan mundur undur mengundurkan graduasi mau_berhenti ingin_berhenti mau_keluar ingin_keluar',
  card: 'kartu kartunya kartune kertu atm kks rekening tabungan',
  secret: 'pin pinnya tiket tiketnya sandi password ticket',
  lost: 'hilang ilang hlg hlng leungit ical rusak ketelan tertelan patah lost',
  data: `ubah rubah mengubah ganti gnti gentos ralat koreksi perbaiki perbaikan betulkan pembetulan perbarui update
    pindah pndh ngalih meninggal mninggal wafat maot pupus sedo tilar cerai tambah nambah`,
  wrong: 'salah slh keliru kliru lepat beda',
  fact: 'nama nik alamat data datanya ktp kk lahir desil',
  news: 'sms kabar pesan notifikasi langganan kirim',
  check: `cek cekbansos ck cekk ngecek mengecek dicek cekin cekkan periksa priksa pariksa mriksa check terdaftar trdaftar
    trdftr terdata tercatat kedaftar kadaptar kadhaftar kedaptar penerima desil`,
  get: 'dapat dpt dapet dpet mendapat menerima terima nerima trima entuk oleh olih angsal pikantuk kenging meunang nampi masuk msk',
  apply: `daftar dftr dftar daptar dptr ndaftar ndaptar mendaftar mendaftarkan daftarkan daftarin didaftarkan
    pendaftaran ngadaptar ngadaftar daptarkeun usul usulkan mengusulkan diusulkan ngusul ngusulke ngusulake
    ngusulkeun ajukan mengajukan ngajuin ngajukan ngajukeun ngajokke didata apply register`,
  usulan: 'usulan usulannya pengajuan ajuan permohonan status tiket',
  progress: 'status sampai smp sampe proses diproses perkembangan kelanjutan hasil hasilnya kabar tekan dugi',
  want: `mau mo mw ingin ingn pengen pengin pingin pgn kepengin minta mnta mohon mhn butuh btuh perlu arep ajeng
    badhe bade nyuwun njaluk hoyong hayang nyuhunkeun peryogi butuhe cara caranya carane carana syarat syaratnya`,
  poor: 'miskin mlarat melarat sangsara janda dhuafa',
  ever: 'pernah prnh pnh nate tau kantos',
  again: 'lagi lg maneh malih deui',
  ask: `apa apakah apkh ap opo napa nopo menapa punapa naon naha gimana gmn gmna gmana bagaimana bgmn bgmna bagaimna
    piye pye kepiye pripun kepripun kumaha kmh kumha kenapa knp knpa napa mengapa ngopo kunaon kok kapan kpn
    iraha siapa sapa sopo sinten saha berapa brp piro pinten sabaraha mana dimana dmn dmna endi pundi
    maksud maksudnya mksd mksdnya mksud maksute maksude maksudna maksadna artinya bingung tanya nanya tny takon
    taros naros bisakah bolehkah what how why which`,
  help: 'tolong tlg tlng tulung pitulung bantu info menu help panduan',
  greeting: `halo hallo hai hello helo assalamualaikum assalamu asalamualaikum aslm askum permisi punten sampurasun
    nuwun_sewu selamat_pagi selamat_siang selamat_sore selamat_malam met_pagi tes test`,
  thanks:
    'terima_kasih terimakasih trima_kasih makasih mksh trims tks thx thanks matur_nuwun maturnuwun suwun nuhun',
}
type Meaning = keyof typeof MEANINGS | 'not' | 'forgot'
const SETS = [
  ...Object.entries(MEANINGS).map(([meaning, words]) => [meaning as Meaning, wordSet(words)] as const),
  ['not', NOT] as const,
  ['forgot', FORGOT] as const,
]

type Has = (...any: Meaning[]) => boolean

/** The first rule that fits wins, so what is urgent or specific stands first. */
const RULES: readonly (readonly [Intent, (has: Has) => boolean])[] = [
  ['keDarurat', (has) => has('emergency')],
  ['keAduan', (has) => has('wrongdoing') || (has('taken') && has('money') && !has('ask'))],
  ['keAduan', (has) => has('short') && has('amount') && has('aid') && !has('rich', 'want', 'apply')],
  ['keKartu', (has) => has('card') && !has('insurance') && has('lost', 'forgot', 'ended')],
  ['lupa', (has) => has('secret') && has('lost', 'forgot')],
  ['keSanggah', (has) => has('object')],
  ['keKeberatan', (has) => has('keberatan')],
  ['stopCara', (has) => has('news') && has('ended', 'dont') && !has('aid', 'insurance')],
  ['keMundur', (has) => has('leave') && !has('ask')],
  ['keSanggah', (has) => has('get') && (has('not') ? has('worthy') : has('rich'))],
  ['keJaminan', (has) => has('insurance') && (has('ended', 'lost') || !has('apply', 'check', 'data'))],
  ['keData', (has) => has('data') || (has('wrong', 'lost', 'forgot') && has('fact'))],
  ['keMundur', (has) => has('leave')],
  ['status', (has) => has('usulan') && has('progress', 'check', 'ask') && !has('aid', 'want')],
  ['status', (has) => has('usulan', 'apply') && has('progress') && !has('want')],
  ['usul', (has) => has('not') && has('ever') && has('get')],
  ['keTerhenti', (has) => has('struck') || (has('ended') && has('aid', 'ask'))],
  ['keTerhenti', (has) => has('paid') && has('not', 'ask', 'aid')],
  ['keTerhenti', (has) => has('not') && has('get') && has('again')],
  ['usul', (has) => has('apply') && has('want')],
  ['cek', (has) => has('check') || (has('aid') && has('progress'))],
  ['usul', (has) => has('apply') || has('poor') || (has('not') && has('rich'))],
  ['usul', (has) => has('aid', 'usulan') && has('want') && !has('inquire')],
  ['cek', (has) => has('get') && has('aid', 'ask', 'not') && !has('thanks')],
  ['keAduan', (has) => has('complain')],
  ['stopCara', (has) => has('ended')],
  ['terimaKasih', (has) => has('thanks') && !has('ask')],
  ['bantuan', (has) => has('ask', 'inquire', 'help', 'greeting', 'aid')],
]

/** What an everyday sentence asks for; null when no rule fits. */
export function readIntent(text: string): Intent | null {
  const meanings = meaningsOf(text)
  const has: Has = (...any) => any.some((meaning) => meanings.has(meaning))
  return RULES.find(([, fits]) => fits(has))?.[0] ?? null
}

export function isErrand(intent: Intent | null): intent is Errand {
  return ERRANDS.some((errand) => errand === intent)
}

/** Does the text name aid, a card or a proposal? Then it is no village. */
export function isAboutAid(text: string): boolean {
  const meanings = meaningsOf(text)
  const about = ['insurance', 'card', 'usulan', 'check', 'paid', 'fact', 'object'] as const
  // Beras Basah and Dana Mulya are villages
  const isOneWord = splitWords(text).length === 1
  return about.some((meaning) => meanings.has(meaning)) || (isOneWord && meanings.has('aid'))
}

function meaningsOf(text: string): ReadonlySet<Meaning> {
  const words = splitWords(text)
  const pairs = words.slice(1).map((word, at) => `${words[at]}_${word}`)
  // `bansosnya`, `bpjsku`
  const stems = words.map((word) => word.replace(/(?<=.{3})(?:nya|ny|ku|ne)$/, ''))
  const all = [...words, ...pairs, ...stems]
  const found = SETS.filter(([, set]) => all.some((word) => set.has(word))).map(([meaning]) => meaning)
  return new Set(/\p{L}.*\?/su.test(text.slice(-200)) ? [...found, 'ask'] : found)
}

/** Words of talk that no name has. Short words that are also names (Abdi, Mau, Sapa, Dana, Kasar) are left out. */
const TALK =
  wordSet(`saya sy sya aku kami kula kulo anda kamu ini itu iki ieu yg yang dong donk sih kah deh aja
  saja wae atau atw dulu dlu nanti ntar sebentar bentar tunggu sudah sdh udah belum blm tidak tdk gak gk nggak ngga
  enggak mboten henteu teu gatau gtw tahu ngerti paham lupa hilap poho bisa boleh harus hrs pakai pake sesuai
  nama namanya lengkap panggilan ktp kk nik bansos bantuan pkh bpnt blt bpjs sembako dtks tolong tlg mohon ingin pengen daftar
  terdaftar salah maaf batal alm almh almarhum almarhumah`)
const ASKING = wordSet(MEANINGS.ask)
const ALSO_NAMES = wordSet('sapa saha mana endi napa ap kok')
/** Alone, these are no name and no village. */
const SMALL_TALK = wordSet(`ya iya iy y yes ok oke okay okey siap baik nggih inggih injih muhun sumuhun mangga
  pak bu bapak ibu min admin mas mbak kak halo hallo hai hello tes test assalamualaikum selamat pagi siang sore malam
  terima kasih makasih trims nuhun hatur matur nuwun suwun lanjut mau hah lho loh hmm ga ora no udh terus trus ulang
  ulangi kembali wkwk wkwkwk haha hehe`)

/** Is this a question, or a sentence, where a name or a village was asked for? */
export function isTalk(text: string): boolean {
  // "Sy." before a name is Syarifah
  const words = splitWords(text.replace(/^\s*Sy\.\s*(?=\p{Lu})/u, ''))
  if (text.includes('?')) return true
  const isQuestion = (word: string) =>
    /^ma?ksu?[dt](?:ny|n|e)/.test(word) || (ASKING.has(word) && (!ALSO_NAMES.has(word) || words.length === 1))
  const isSmall = words.length > 0 && words.every((word) => SMALL_TALK.has(word))
  return isSmall || words.some((word) => TALK.has(word) || isQuestion(word))
}
