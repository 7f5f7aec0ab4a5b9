import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { readOptionalCell, saysNone } from '../../penduduk/cells/cell.ts'
import { findRelatives } from '../table-relatives.ts'
import type { Kolom } from './column-names.ts'
import { readGoneMark } from './mark-words.ts'

/** Words for a death, also in Javanese and Sundanese and as they are often mistyped. */
const DEAD = 'me?n+ing+a?l+|wafat|tutup usia|(?:sudah|telah|sdh) tiada|tilar d[ou]nya|ngantunkeun|maot'
const LEFT =
  'pi?nda?h|mutasi keluar|(?:tidak|tdk) (?:lagi )?(?:ber)?domisili|(?:tidak|tdk) (?:lagi )?tinggal di ?(?:sini|desa|wilayah)'
/** These count only as a whole remark: they are parts of names and of other phrases too. */
const DEAD_ALONE = 'mati|almh?|almarhum(?:ah)?|sed[ao]|pupus'
/** The same, and only in a column of remarks: a card is lost too, and a search finds nothing. */
const LOST_ALONE = 'hilang|pergi|md|rip|(?:tidak|tdk) di ?temukan|orangnya (?:sudah|sdh) (?:tidak|tdk) ada'

/** Most cells have none of the words, and this is all that they cost. */
const HINT = new RegExp(`\\b(?:${DEAD}|${LEFT}|${DEAD_ALONE}|${LOST_ALONE})(?![a-z])`, 'i')
const GONE = new RegExp(`\\b(?:(${DEAD})|${LEFT})\\b`)
const SELF = '(?:(?:ybs|kpm|orangnya|status|ket|sudah|sdh|udah|telah|sampun|tos|parantos) )*'
const WHEN = '(?: (?:pada|sejak|tgl|tanggal|th|thn|tahun|bulan|bln)\\b.*| (?:[a-z]+ )?\\d.*)?'
const ALONE = new RegExp(`^${SELF}(?:(${DEAD_ALONE})|${LOST_ALONE})${WHEN}$`)
export const CLAUSES = /[,;()[\]\n]|\s[-–]\s|\s(?:dan|tetapi|tapi|karena|krn)\s/

const KIN =
  'suami|iste?ri|istri|pasangan|ayah|bapak|bpk|ibu|ortu|orang ?tua|anak|cucu|menantu|mertua|kakek|nenek|saudara|kakak|adik|' +
  'wali|pengurus|kk|kepala keluarga|kep kel|tulang punggung|pencari nafkah|bayi|janda|duda|ditinggal|waris|pengganti'
const KIN_BEFORE = new RegExp(`\\b(${KIN})(?:nya)?\\b`)
export const KIN_ALONE = new RegExp(`^(?:${KIN})(?:nya)?$`)
const KIN_AFTER = new RegExp(`^ (?:dunia )?(?:${KIN})nya\\b`)
const NOT_YET =
  /\b(?:belum|blm|tidak|tdk|bukan|batal|akan|mau|ingin|rencana|hampir|sering|pernah|jika|bila)(?: jadi)? $/
/** Who comes here, or changes something else than their home. */
const OTHER_MOVE =
  /^ (?:dari|dr|datang|masuk|pindah|ke ?sini|(?:ke )?(?:sekolah|kelas|kerja|faskes|agama|rekening|bank|segmen|program|desil|pkh|bpnt|sembako|pbi|kk|rt|rw))\b/

export const ABOUT_KIN = /ayah|bapak|\bibu\b|orang ?tua|ortu|suami|iste?ri|istri|pasangan|\bwali\b|pewaris/
export const ABOUT_THINGS =
  /listrik|meteran|\bair\b|ternak|kartu|kks|ktp|bpjs|rekening|\bhp\b|telepon|pajak|usaha/
const REMARKS = /^(?:ket|catatan|cat\b|note|remark|kondisi|keberadaan|hasil ver|status$|$)/
const PLACES: readonly (Kolom | '')[] = ['alamat', 'dusun', 'tempat_lahir', 'nama_desa', 'nama_kecamatan']
/** A column of marks or dates under such a heading says the same as a remark. */
const GONE_HEADING =
  /^(?:(?:status|sudah|sdh|telah|ket|tgl|tanggal|tahun|bulan) )*(?:meninggal(?: dunia)?|wafat|mati|kematian|pindah(?: keluar)?)(?: (?:ya tidak|y t))?$/
export const MARK = /^(?:ya?|iya|sudah|v|x|1|true|[✓✔√]|(?=.*[1-9])(?=.*\d{4}).*|\d\d?[-/.]\d\d?[-/.]\d\d)$/iu
/** The same, the other way round. Forms number their answers 1 for yes and 2 for no. */
const HERE_HEADING =
  /^(?:apakah )?(?:(?:art|ybs|kpm) )?(?:(?:masih )?hidup|masih (?:ada|(?:tinggal|menetap|berdomisili)(?: di .*| disini)?))(?: (?:ya tidak|y t))?$/
const NO_MARK = /^(?:tidak|tdk|t|n|no|false|0|2|[✗✘❌])$/iu
/** Headings with the marks under them that say dead or gone. */
const MARKED: readonly (readonly [heading: RegExp, mark: RegExp])[] = [
  [
    /^(?:status |ket )?(?:hidup (?:atau )?(?:mati|meninggal)|(?:mati|meninggal) (?:atau )?hidup|h m)$/,
    /^m$/i,
  ],
  [
    /^(?:status|sts) (?:kependudukan|penduduk|warga|domisili|tinggal|keberadaan)$/,
    /^(?:(?:non|tidak|tdk)[ _-]?aktif|keluar|tidak[ _]ada)$/i,
  ],
  [GONE_HEADING, MARK],
  // a book of changes writes the place
  [
    /^(?:pengurangan (?:meninggal|pindah(?: ke)?)|pindah ke|meninggal di)$/,
    /^(?!tidak|tdk|belum|nihil|null|kosong).*(?:\p{L}{2}|[1-9])/iu,
  ],
  [HERE_HEADING, NO_MARK],
]
/** A book of changes has those who came beside those who went. */
const CAME = /^(?:(?:pindah|mutasi) )?(?:datang|masuk|kedatangan)(?:$| dari\b)|^penambahan\b/
const BORN = /^(?:lahir|kelahiran)$/
/** The groups before a form's question: `grp_art/masih_hidup`. */
const GROUPS = /^(?:[a-z0-9_]+[/-])+(?=[a-z0-9_]+$)/
const SHORTEST_WORD = 2
const LAST_DIGIT = 0x39
/** The one frequent cell with such a word. */
const WIDOWED = 'cerai mati'

interface Column {
  at: number
  kolom: Kolom | ''
  heading: string
}

/**
 * Returns a function that finds the cell, read or not, which says that a row's own person is dead or gone; -1 for none.
 * A remark that names nobody counts: an officer's look costs less than aid for the dead.
 */
export function remarkFinder(
  headings: readonly string[],
  kolom: readonly (Kolom | '')[],
  answers: TableAnswers = {},
): (cells: readonly string[]) => number {
  const relatives = findRelatives(headings)
  const columnAt = (at: number): Column => ({
    at,
    kolom: kolom[at] ?? '',
    heading: plain(`${headings[at] ?? ''} ${relatives[at] ?? ''}`),
  })
  const columns = headings.map((_, at) => columnAt(at))
  // the sender was asked whether this column says who is gone, and has denied it
  const isDenied = (at: number) => answers[`kolom.${at}`] === '-'
  const marked = columns.flatMap(({ at, kolom: one }) => {
    const mark = one === '' && !isDenied(at) && findMark(headings[at] ?? '')
    return mark ? [{ at, mark }] : []
  })
  const [relation, status] = [kolom.indexOf('hubungan_keluarga'), kolom.indexOf('status_dasar')]
  // a cell often repeats the one above it
  const harmless: string[] = headings.map(() => '')
  return (cells) => {
    for (const { at, mark } of marked) if (mark.test(readOptionalCell(cells[at]))) return at
    for (let at = 0; at < cells.length; at += 1) {
      const cell = cells[at] ?? ''
      if (cell.length < SHORTEST_WORD || at === status || isFigure(cell) || cell === harmless[at]) continue
      if (!HINT.test(cell)) {
        harmless[at] = cell
        continue
      }
      if (isDenied(at) || cell.toLowerCase() === WIDOWED) continue
      const column = columns[at] ?? columnAt(at)
      // `goneStep` has this mark asked about, as a word of the status
      const isAsked = column.kolom === 'nama_lengkap' && status >= 0 && !readOptionalCell(cells[status])
      if (isAsked && readGoneMark(readOptionalCell(cell)) !== '') continue
      if (saysGone(readOptionalCell(cell), column, plain(cells[relation] ?? ''))) return at
    }
    return -1
  }
}

export function isGoneRemark(remark: string): boolean {
  return remarkFinder([''], [''])([remark]) >= 0
}

/** What a title or a remark says has become of people. `pergi`: it names both. */
export function readGoneText(text: string): 'meninggal' | 'pindah' | 'pergi' | null {
  const kinds = text
    .toLowerCase()
    .split(/[;/,]| dan | atau /)
    .map(plain)
    .flatMap((clause) => {
      if (ALONE.exec(clause)?.[1]) return ['meninggal' as const]
      if (!isOwnEvent(clause, 'kk')) return []
      return GONE.exec(clause)?.[1] ? (['meninggal'] as const) : (['pindah'] as const)
    })
  return new Set(kinds).size > 1 ? 'pergi' : (kinds[0] ?? null)
}

/** The same for a cell. A mark or a place says what its heading does. */
export function readGoneCell(cell = '', heading = ''): ReturnType<typeof readGoneText> {
  return (
    readGoneText(cell) ?? (findMark(heading)?.test(readOptionalCell(cell)) ? readGoneText(heading) : null)
  )
}

/** Does a row say that its person has come here, or was born? */
export function saysCame(cells: readonly string[], headings: readonly string[]): boolean {
  return cells.some((cell, n) => {
    const text = plain(readOptionalCell(cell))
    return (
      CAME.test(text) ||
      BORN.test(text) ||
      (text !== '' && !saysNone(text) && CAME.test(plain(headings[n] ?? '')))
    )
  })
}

function findMark(judul: string): RegExp | undefined {
  if (ABOUT_KIN.test(plain(judul)) || ABOUT_THINGS.test(plain(judul))) return undefined
  const forms = [plain(judul), plain(judul.replace(GROUPS, ''))]
  return MARKED.find(([heading]) => forms.some((form) => heading.test(form)))?.[1]
}

/** A number or a date, by every second sign: no word fits between two of them. */
function isFigure(cell: string): boolean {
  for (let at = 0; at < cell.length; at += SHORTEST_WORD) if (cell.charCodeAt(at) > LAST_DIGIT) return false
  return true
}

function saysGone(cell: string, column: Column, relation: string): boolean {
  const { kolom, heading } = column
  if (kolom === 'nama_ibu_kandung' || (kolom === '' && ABOUT_KIN.test(heading))) return false
  if (kolom === 'nama_lengkap') return readGoneMark(cell) !== '' || endsName(cell)
  const clauses = cell.toLowerCase().split(CLAUSES).map(plain).filter(Boolean)
  return clauses.some((clause, n) => {
    const alone = ALONE.exec(clause)
    const before = clauses[n - 1] ?? ''
    // "Suami (meninggal)"; but in the column of relations the first word is this person
    const isOfKin = KIN_ALONE.test(before) && !isSame(before, relation)
    if (isOfKin && kolom !== 'hubungan_keluarga' && /[(-]/.test(cell)) return false
    if (!alone) return isOwnEvent(clause, relation)
    if (PLACES.includes(kolom) || kolom === 'status_kawin' || ABOUT_THINGS.test(heading)) return false
    // "Karta (alm)" in a column of other people's names
    if (n > 0 && clause.startsWith('alm') && !REMARKS.test(heading)) return false
    return alone[1] !== undefined || (REMARKS.test(heading) && (n === 0 || !ABOUT_THINGS.test(before)))
  })
}

/** "Siti Aminah - meninggal". Wafat is a first name too. */
function endsName(nama: string): boolean {
  const text = plain(nama)
  const found = GONE.exec(text)
  return found !== null && found.index > 0 && !/\b(?:bin|binti)\b/.test(text) && isOwnEvent(text, '')
}

function isOwnEvent(clause: string, relation: string): boolean {
  const found = GONE.exec(clause)
  if (!found) return false
  const [before, after] = [clause.slice(0, found.index), clause.slice(found.index + found[0].length)]
  const kin = KIN_BEFORE.exec(before)?.[0]
  if ((kin !== undefined && !isSame(kin, relation)) || NOT_YET.test(before) || KIN_AFTER.test(after))
    return false
  if (found[1] !== undefined) return true
  if (/^ (?:dari|dr) .*\bke (?!sini)/.test(after)) return true
  return !OTHER_MOVE.test(after) && !(before.endsWith('baru ') && !after.startsWith(' ke'))
}

/** "Istri meninggal" on the wife's own row is about her. */
function isSame(kin: string, relation: string): boolean {
  const key = (word: string) => word.replace('isteri', 'istri').replace(/^(kk|kep kel)$/, 'kepala keluarga')
  return key(kin) === key(relation)
}

export function plain(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
}
