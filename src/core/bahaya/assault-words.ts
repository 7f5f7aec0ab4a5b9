import { wordSet } from '../../platform/lib/text/everyday.ts'
import { compilePhrases } from '../../platform/lib/text/phrases.ts'

/** Stems of hurting somebody, in Indonesian, Javanese and Sundanese, by how much else a text must say. */
export const ASSAULTS = {
  /** The active and the passive are enough. */
  plain:
    wordSet(`pukul pkul gebuk gebug hajar tampar tmpar tendang tndang cekek siksa aniaya antem kaplok jotos tonjok
    teunggeul tenggel jambak tempeleng tempiling tampiling cabok gampar tabok thuthuk babuk bacok keroyok perkosa rudapaksa
    perkaos cabul setubuhi sodomi gerayang grayang rogahala gadabah pulosoro pilara`),
  /** The passive is enough. The active needs a person, because prices strangle too. */
  passive:
    wordSet(`cekik sundut slomot cambuk pecut sabet tusuk tikam kadek tajong gepuk kepruk jedot bentur lecehkan
    lecehin raba nodai hamili pasung rantai rante sekap kurung kerangkeng kerem`),
  /** Everyday verbs, which need both who does it and to whom. */
  everyday:
    wordSet(`banting injak injek idak tincak seret sered lempar balang baledog sepak tinju bogem hantam cubit jiwit
    ciwit jewer cakar gigit bekap ludah setrum ikat iket bakar bunuh pateni paehan ancam ancem sakiti lukai larani
    nyenyeri kasari culik tembak kunci`),
}

const PEOPLE_NEARBY = `suami swami misua paksu laki salaki lakik bojo garwa garwo caroge istri isteri bini pamajikan
  pacar cowok mantan ayah bapak bpk bapa papa papah abah bokap ibu mama mamah emak mamak indung simbok nyokap ortu
  mertua mitoha morotuo menantu mantu ipar kakak kaka abang lanceuk adik adek paman om pakde paklik mamang bibi tante
  anak ank cucu putu incu kakek nenek mbah simbah aki nini keponakan ponakan sepupu saudara keluarga tetangga tonggo
  tatangga teman temen dia ia beliau mereka dheweke deweke manehna anjeunna`

export const ATTACKERS = addOwners(
  `${PEOPLE_NEARBY} majikan dunungan juragan bos mandor preman rentenir penagih pelaku guru pengasuh kades oknum satpam`,
)
export const SELF = wordSet('saya kami beta sa urang kuring')
export const BODY = addOwners(
  'kepala sirah endas muka wajah pipi leher gulu beuheung perut weteng beuteung badan awak punggung rambut paha payudara',
)
export const VICTIMS: ReadonlySet<string> = new Set([
  ...SELF,
  ...BODY,
  ...addOwners(`${PEOPLE_NEARBY} bayi balita bocah budak barudak lansia murid santri pembantu perempuan`),
])

/** Words that make a habit or a threat of a bare stem. */
export const HABITS =
  wordSet(`suka sering srg sring selalu slalu kerap kerep sok remen asring seneng tukang terus trs trus
  mulu melulu wae bae tiap setiap saben unggal tega mau`)
/** Words that may stand between a verb and its people. */
export const FILLERS: ReadonlySet<string> = new Set([
  ...HABITS,
  ...wordSet(`di d dipun oleh sama sm ama karo kalih kaliyan ka ke pun si sudah udah udh sdh wis wes tos habis abis baru
    barusan tadi td kemarin kmrn semalam malam pagi hari dino poe lagi lg meneh maneh deui pernah masih msh juga jg
    malah akan ingin hampir coba langsung sekarang skrg kalau kalo klo mabuk mabok marah ngamuk pulang lalu dan yang
    yg itu ini teh mah tiri kandung sendiri nya banget bgt kadang kerja tolong tlg tulung pak bu min kak sempat sengaja kembali tiba berani kena kali`),
])

/** From a verb on: it is a figure of speech, or done to a thing. */
export const HARMLESS_AFTER = compilePhrases(`
  ^\\w+ (?:(?:sama ?)?rata\\w*|roto|mundur|(?:keluar )?(?:dari|dr) (?:daftar|data|dtks|dtsen|pkh|grup|aplikasi)|(?:oleh )?(?:keadaan|kenyataan|pandemi|aplikasi\\w*))
  ^(?!d)\\w+ (?:bola|bedu[gk]|gong|kentongan|nyamuk|kasur|kubur|(?:per)?ekonomi\\w*|rakyat|masyarakat|usaha)
  ^\\w*[cy]ek[ie]k (?:oleh |sama |dengan )?(?:harga|biaya|h?utang|bunga|cicilan)
  ^\\w*bentur\\w* ~(?:aturan|biaya|syarat|masalah)
  ^kurungan nyawa|^\\w*lempar ~(?:ke ?)?sana`)
/** What strangles or tortures only in a manner of speaking. */
export const HARDSHIPS = addOwners(
  'harga biaya iuran tarif pajak bunga utang hutang cicilan ekonomi pandemi aplikasi aturan',
)

function addOwners(nouns: string): ReadonlySet<string> {
  return new Set(
    [...wordSet(nouns)].flatMap((noun) =>
      ['', 'ku', 'q', 'nya', 'ny', 'ne', 'e', 'na'].map((end) => noun + end),
    ),
  )
}
