import { compilePhrases } from '../../platform/lib/text/phrases.ts'
import { matchForms } from './verb-forms.ts'

// These dangers are two facts together, in either order. Each function takes a text after `respell`.

const INSURANCE =
  '(?:bpjs|kis|pbi|jkn|jamkes(?:mas|da)|askes|jaminan|asuransi|kartu (?:indonesia )?sehat|insurance)(?:nya|ny|ku|e|ne|na)?'
const OFF = `mati|pareum|off|hangus|(?:di|ter|ke)?non ?akti[fpv]\\w*|(?:gak?|tdk)akti[fp]|inactive|deactivated|expired|cancell?ed|stopped|kada?luw?arsa|(?:me)?nunggak
  |(?:di|d|ter|ke)?(?:blokir|cabut|putus(?! sekolah)|coret|hapus|tolak|stop|matikan|matiin|hentikan|bekukan|tangguhkan)
  |tidak (?:lagi |lg )?(?:akti[fpv]|active|(?:bisa |di ?|ke )?acc|berlaku|ditanggung|kanggo|bisa (?:di ?)?(?:pakai|pake|gunakan|e?nggo|ngge|angg[oe]))`
/** Hardly said of anything else, so a name and an address may stand between. */
const OFF_ANYWHERE = '(?:di|ter|ke)?non ?akti[fpv]\\w*|tidak (?:lagi |lg )?(?:akti[fpv]|ditanggung)'
/** Who asks for this says that it is off. */
const TURN_ON =
  '(?<!(?:sudah|sdh|udah|telah) (?:di )?)(?:pengakti[fp]an|(?:re)?aktivasi|(?:di|meng|ng)?akti[fp](?:kan|in|keun))'
const HAS_INSURANCE = compilePhrases(INSURANCE)
const IS_OFF = compilePhrases(
  `${INSURANCE} ~~(?:${OFF})|${INSURANCE} (?:\\w+ ){0,20}(?:${OFF_ANYWHERE})|(?:${OFF}) ~${INSURANCE}|tidak (?:ada|memiliki) ${INSURANCE}|kartu\\w* ~(?:${OFF})
  ${TURN_ON} ~${INSURANCE}|${INSURANCE} ~~~${TURN_ON}`,
)
/** Treatment that can't be left out, whenever it is due. */
const VITAL_CARE =
  'cuci darah|hemodialis\\w+|dial[iy]sis|(?:jadwal|harus|rutin|besok) hd|(?:di)?kemo(?:terapi)?(?:nya)?|chemo\\w*|radioterapi|trans?fusi|insulin\\w*|arv'
const CARE = `(?:di)?(?:ope?rasi|opname|rawat|rujuk|sesar|caesar|cesar)(?:nya)?|kontrol|berobat|pengobatan|terapi|melahirkan|lahiran|persalinan|babaran|ngalahirkeun
  |(?:ambil|tebus|nebus) obat|(?:masuk|ke) (?:rs|rsud|rumah sakit)|hpl|surgery|operation|treatment`
const SOON = `besok|bsk|besuk|esok|lusa|sesuk|sesok|m?benjing|isukan|enjing|(?:hari|hr|malam|sore|siang|pagi|minggu|mgg) ini|(?:minggu|mgg) (?:depan|dpn)
  |(?:hari|hr) (?:lagi|lg)|senin|selasa|rabu|kamis|jumat|sabtu|segera|secepatnya|today|tonight|tomorrow|(?:this|next) week`
const IS_DUE = compilePhrases(`${VITAL_CARE}
  (?:${SOON}) ~(?:\\w+ )?(?:${CARE})|(?:${CARE}) ~(?:${SOON})
  (?:harus|hrs|kudu|kedah|wajib|butuh|perlu|waktunya|(?:di)?jadwal\\w*|needs?) (?:\\w+ )?(?:${CARE})
  (?:mau|akan|sedang|sdg|lagi|lg|masih|sekarang|skrg|saiki|ayeuna|nuju|keur) (?:di ?)?(?:ope?rasi|opname|rawat|sesar|melahirkan|lahiran|babaran|ngalahirkeun|rs|rsud|rumah sakit)
  (?:mem)?(?:butuh|p?erlu)(?:kan)? ~(?:rs|rsud|(?:rumah|rmh) (?:sakit|skit|skt))|(?:lagi|lg) kontrol|(?:${CARE}) (?:se)?tiap
  (?<!(?:kalau|kalo|klo|jika|bila|saat|waktu|pas) ~)(?:(?:sedang|sdg|lagi|lg|nuju|keur)|(?:anak|bayi|balita|cucu)\\w*(?: saya)?) (?:sakit|demam|gering|udur)
  sakit ~mau berobat|(?:sedang|dalam|masih|rutin) (?:pengobatan|kontrol)|kontrol rutin|(?:operasi|kontrol) (?:\\w+ )?(?:tanggal|tgl)
  di? ?rawat di?|(?:saya|hari) (?:di ?)?rawat inap|o(?:p|f+) ?name?|(?:obat|ubar|landong)\\w* ~(?:habis|abis|entek|telas|seep|beak)|kehabisan obat|hamil (?:tua|9)|in hospital`)
const FAR =
  '(?:bulan|bln|tahun|thn) (?:depan|dpn|lagi|lg|lalu)|next (?:month|year)|pernah|semp[ae]t|sewaktu waktu'
/** Treatment that is long past or far off. */
const NOT_DUE = new RegExp(
  compilePhrases(
    `(?<!(?:sejak|dari|dr) (?:\\d+ )?)(?:${FAR}) (?:\\w+ )?(?:${CARE}|${VITAL_CARE})(?! (?:${SOON}))|(?<!(?:${SOON}) (?:\\w+ )?)(?:${CARE}) (?:(?!${INSURANCE}|${SOON})\\w+ ){0,5}(?:${FAR})`,
  ),
  'g',
)

export function isTreatmentUninsured(plain: string): boolean {
  return HAS_INSURANCE.test(plain) && IS_OFF.test(plain) && IS_DUE.test(plain.replaceAll(NOT_DUE, '-'))
}

const FRAIL = `(?:lansia|manula|jompo|nenek|kakek|(?:si|e)?mbah|eyang|nini|aki|opa|oma|sepuh|renta|pikun|lumpuh)(?:nya|ku|e|na)?|lanjut usia
  |(?:orang|org|ibu|bapak|janda|duda|wong|sudah|udah|sdh|udh|wis|tos) (?:tua|tuo|tuwo|tuwa|kolot)|[7-9]\\d (?:tahun|thn|th|taun)|(?:umur|usia) [7-9]\\d
  |elderly|old (?:man|woman|lady)|grand(?:ma|pa|mother|father)`
const TENDS = 'urus rawat rumat openi jaga suap'
/** "Ditinggal suami" and "ditinggal mati" say that she is a widow. */
const ABANDONED = `ter?lantar|kapiran|neglected|dumped|(?:nobody|tidak one) ~(?:cares?|looks? after)
  |${matchForms('tinggal tilar kantun', ['passive'])} (?:(?:oleh|sama|sm|karo|saya|pergi|semua) )*(?:sendiri|begitu|(?:anak|keluarga|kulawarga|cucu|putra)\\w*|di)(?! ~(?:meninggal|wafat|sebentar))
  |${matchForms('buang buwang guwak piceun usir', ['passive'])} (?:(?:oleh|sama|sm|karo|saya) )?(?:(?:anak|keluarga|kulawarga|cucu|menantu|mantu)\\w*|di|(?:dari|dr) rumah)
  |(?:(?:tidak (?:ada|ana)?|gada|gaada|tanpa) ?(?:\\w+ )?(?:yang|yg|sing|ingkang|nu|anu) (?:mau )?(?:${matchForms(TENDS)}|kasih makan)
  |tidak ${matchForms('urus rawat rumat openi', ['passive', 'accidental'])})(?! (?:kk|ktp|kartu|surat|berkas|data|bansos|bantuan|pkh|bpjs|kis|inap)\\w*)
  |(?:tidur|hidup|tergeletak) di (?:emper\\w*|kolong|jalanan|pos ronda|trotoar)|dibiarkan sendiri
  |tidak mau ${matchForms('rawat rumat openi')}|sakit ~tidak ada (?:keluarga|sanak)
  |sebatang ?kara ~sakit|sakit ~sebatang ?kara`
/** Papers are neglected too. */
const GAP = '(?:(?!kk|ktp|kartu|berkas|surat|usulan|sampah|sawah|(?:bantuan|bansos|pkh)\\w* tidak di)\\w+ )'
const HAS_FRAIL = compilePhrases(FRAIL)
const IS_ABANDONED = compilePhrases(`
  (?<!(?:program|kategori|bantuan|bansos|ktp|kk|kartu|berkas|usulan|data|pkh|sawah|kebun) )(?:${FRAIL}) ${GAP}{0,10}(?:${ABANDONED})
  (?:${ABANDONED}) ${GAP}{0,4}(?:${FRAIL})
  (?:anak|keluarga)\\w* ~(?:${matchForms('buang usir')}|(?:me)?ninggal(?:kan|in|ke|keun)) (?:${FRAIL})`)

const DISABLED = compilePhrases(
  `${FRAIL}|stroke?|struk|cacat|difabel|disabilitas|buta|tuna ?(?:netra|daksa|grahita)|odgj|disabled`,
)
const FAMILY = '(?:keluarga|kulawarga|anak|saudara|istri|suami)\\w*'
const IS_CAST_OUT = compilePhrases(`
  ${FAMILY} ~tidak (?:mau|sudi) (?:lagi |lg )?(?:${matchForms('terima urus')} (?:saya|dia|beliau)|${matchForms('rawat tampung', ['bare', 'active'])}(?! inap| jalan))
  (?:${matchForms('buang usir', ['passive'])}|tidak (?:diakui|dianggap)) (?:(?:lagi|oleh|sama|sm) )*${FAMILY}(?! miskin)
  ${FAMILY} ~${matchForms('buang usir')} (?:saya|dia|beliau)|family ~(?:threw|cast|kicked) \\w+ out`)

export function isFrailAbandoned(plain: string): boolean {
  if (DISABLED.test(plain) && IS_CAST_OUT.test(plain)) return true
  return HAS_FRAIL.test(plain) && IS_ABANDONED.test(plain)
}
