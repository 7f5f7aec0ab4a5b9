import { looseKey, saysNone, wordKey } from '../../penduduk/cells/cell.ts'

/** The columns that say who receives aid, with their programmes. */
export const AID_COLUMNS = ['bpnt', 'pkh', 'bst', 'blt_desa', 'pbi', 'pip'] as const
export type AidColumn = (typeof AID_COLUMNS)[number]

export function isAid(name: string | null): name is AidColumn {
  return AID_COLUMNS.some((one) => one === name)
}

const NAMES: Readonly<Record<AidColumn, RegExp>> = {
  bpnt: /^(bpnt|(program)?sembako|bsp|bantuanpangannontunai)+$/,
  pkh: /^(pkh|programkeluargaharapan)+$/,
  bst: /^(bst|bantuansosialtunai)+$/,
  blt_desa: /^blt(desa|dd|danadesa)?$/,
  pbi: /^(bpjs|kis|jkn)?pbi(jk|jkn|apbn)?$/,
  pip: /^(pip|kip|programindonesiapintar)+$/,
}
// An X is in neither list: some offices tick with it, others cross out.
const YES = /^(ya|iya|y|yes|1|true|v|aktif|ada|dapat|terima|penerima|menerima|terdaftar|peserta|kpm)+$/
const TICK = /^[✓✔√☑✅🗸]\ufe0f?$/u
const CROSS = /^[✗✘❌]\ufe0f?$/u
const NO =
  /^(t|n|false|(tidak|tdk|bukan|belum|non)(aktif|dapat|terima|penerima|menerima|terdaftar|peserta|kpm)|belum|blm|berhenti|dihentikan|graduasi(mandiri|alami)?)$/
/** `YA (2024)`, `Aktif - tahap 3`. */
const WHEN = /(?<![ (,-])[ (,-]+(?:sejak |tahun |tahap \d ?){0,9}(?:20\d\d|tahap \d)\)?$/

/** Does a mark say that somebody receives this column's aid? Null when it is not understood. */
export function readAidMark(kolom: AidColumn, cell: string): boolean | null {
  if (cell === '' || saysNone(cell) || CROSS.test(cell)) return false
  if (TICK.test(cell)) return true
  // without their signs, `1.1` and `-1` would pass for ticks
  if (!/\p{L}/u.test(cell) || cell.includes('?')) return cell === '1' ? true : null
  const key = looseKey(wordKey(cell).replace(WHEN, ''))
  if (YES.test(key) || NAMES[kolom].test(key.replace(/^(ya|penerima|peserta|kpm)/, ''))) return true
  return NO.test(key) || NAMES[kolom].test(/^(?:non|bukan|tidak)(.+)/.exec(key)?.[1] ?? '') ? false : null
}

/** `key`: small letters without spaces. */
export function namesAid(kolom: AidColumn, key: string): boolean {
  return NAMES[kolom].test(key)
}

const ENDED = /^((tidak|tdk|non)aktif|berhenti|dihentikan|graduasi(mandiri|alami)?)$/

/** Does a mark say that an aid has ended, and not only that there is none? */
export function saysEnded(cell: string): boolean {
  return ENDED.test(looseKey(cell))
}

const HERE =
  /^(1|(masih)?hidup|aktif|ada|ditemukan|valid|(penduduk)?(tetap|tidaktetap)|pendatang|tinggalbersama(keluarga)?|anggota(keluarga)?baru|lahir)$/
/** The numbers are OpenSID's. */
const GONE =
  /^([23469]|(sudah|telah|sdh)?(mati|wafat|meninggal(dunia)?|pindah((ke)?(dalam|luar)(negeri|desa|daerah|kota)|keluar|domisili|alamat)?)|alm|almh|almarhum(ah)?|hilang|pergi|tidakvalid|tidakditemukan)$/

/** Is somebody alive and living here? An empty cell says yes. Null when the word is not understood. */
export function readPresence(cell: string): boolean | null {
  if (cell === '') return true
  const key = /\p{L}/u.test(cell) ? looseKey(cell) : cell.replace(/^0+/, '')
  return HERE.test(key) ? true : GONE.test(key) ? false : null
}

const GONE_MARK =
  /[([] ?(almh?|almarhum(?:ah)?|(?:sudah |sdh )?(?:meninggal(?: dunia)?|wafat|pindah))\.? ?[)\]] ?$/i
const LATE = /^(almh?|almarhum(?:ah)?)[. ]/i
/** In `Siti binti Karta (alm)` it is somebody else who died. */
const OTHER_PERSON = /\b(?:bin|binti|bt|bte|janda|duda|istri|isteri|suami|anak|waris)\b/i

/** The word with which a list marks a name as that of somebody dead or gone; else ''. */
export function readGoneMark(nama: string): string {
  const [, late = ''] = LATE.exec(nama) ?? []
  const [, mark = ''] = GONE_MARK.exec(nama) ?? []
  return late || (mark !== '' && OTHER_PERSON.test(nama) ? '' : mark)
}

const FILLER_CARD = /^(?!(\d)\1+$)\d{8}(\d)\2{7}$|^(?=\d{16}$)\d*123456789/

/** Sixteen digits that were typed to fill the cell. One digit alone is a malformed number, with its own finding. */
export function isFillerCard(no_kk: string): boolean {
  // the pattern is slow, and most cards are spared it
  return (no_kk[14] === no_kk[15] || no_kk.includes('6789')) && FILLER_CARD.test(no_kk)
}

export const SUMBER_USULAN = ['musdes', 'warga', 'pendamping', 'dinsos', 'kemensos'] as const
type SumberUsulan = (typeof SUMBER_USULAN)[number]

const SUMBER_WORDS: Readonly<Record<SumberUsulan, RegExp>> = {
  musdes: /^(musdes|muskel|musdesmuskel|musyawarah(desa|kelurahan)?|desa|kelurahan)$/,
  warga: /^(warga|mandiri)$/,
  pendamping: /^pendamping(sosial|pkh)?$/,
  dinsos: /^(dinsos|dinassosial)$/,
  kemensos: /^(kemensos|kementeriansosial)$/,
}

/** Who proposes; undefined for an empty cell and for a word that is not understood. */
export function readSumberUsulan(cell: string): SumberUsulan | undefined {
  if (cell === '') return undefined
  const key = looseKey(cell)
  return SUMBER_USULAN.find((sumber) => SUMBER_WORDS[sumber].test(key))
}
