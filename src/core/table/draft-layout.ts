import { type LayoutColumn, readLayout } from '../../platform/lib/formats/table/named-layout-file.ts'
import {
  type CodeList,
  type Door,
  type FoundColumn,
  listLayouts,
  type NamedLayout,
} from '../../platform/lib/formats/table/named-layout.ts'
import { headingKey } from '../../platform/lib/formats/table/table-head.ts'

/** A head as an officer has mapped it. */
export interface MappedHead {
  headings: readonly string[]
  /** For each heading. `as: ''`: the officer said that it is not read. Null: nothing was said, so it is asked again. */
  columns: readonly (FoundColumn | null)[]
  /** Its files may have so many other columns. */
  others?: number
}

/** The id of every layout that an office keeps. */
export const OFFICE_LAYOUT = 'kantor'
const NAMED_BY = 3
const LONGEST_NAME = 80
/** A file with more other columns than this share of the layout's is another kind of file. */
const OTHERS = 0.25

/** A layout for files with this head, without anything that may be about a person. Null when the head itself may be. */
export function draftLayout(door: Door, mapped: MappedHead): NamedLayout | null {
  if (mayBeRow(mapped)) return null
  const keys = mapped.headings.map(headingKey)
  const columns: LayoutColumn[] = []
  const codes: Record<string, CodeList> = {}
  for (const [n, text] of mapped.headings.entries()) {
    const said = mapped.columns[n]
    const isTold = keys[n] !== '' && keys.indexOf(keys[n] ?? '') === n
    // a layout knows a column by its heading alone
    if (!isTold && said?.as) return null
    if (!isTold || !said) continue
    const plain = Object.entries(said.codes ?? {}).filter(([cell]) => isPlainWord(cell))
    const column = { heading: text.replace(/\s+/g, ' ').trim(), as: said.as }
    if (plain.length > 0) codes[`kolom_${n + 1}`] = Object.fromEntries(plain)
    columns.push(plain.length > 0 ? { ...column, codes: `kolom_${n + 1}` } : column)
  }
  const all = columns.flatMap(({ heading, as }) => (as === '' ? [] : [heading]))
  const marks = columns.flatMap(({ heading, as }) => (as === '' ? [heading] : []))
  const untold = keys.filter((key) => key !== '').length - columns.length
  const layout = readLayout({
    id: OFFICE_LAYOUT,
    name: all.slice(0, NAMED_BY).join(', ').slice(0, LONGEST_NAME),
    doors: [door],
    sources: [],
    recognise: {
      all,
      marks,
      least: Math.ceil(marks.length * (1 - OTHERS)),
      others: Math.max(mapped.others ?? 0, untold + Math.floor(columns.length * OTHERS)),
    },
    columns,
    codes,
  })
  return 'fault' in layout ? null : layout
}

/** Does a layout's name have a number that is long enough to be somebody's? */
export function hasNumber(text: string): boolean {
  return /\d(?:[ .-]?\d){9}/.test(text)
}

/** A number of a card, an account or a telephone; a date; an address for mail. */
const DATA = /\d{5}|\d(?:[ .-]?\d){7}|\d[-/.]\d+[-/.]\d|\d[ -]\p{L}{3,9}[ -]\d\d|@\w/u
/** A heading may show the form of its dates. */
const SAMPLE_DATE = /\((?:\d\d[-/]\d\d[-/]\d{4}|\d{4}-\d\d-\d\d)\)/
const TITLE = /\b(?:bpk|pak|bu|sdri?|almh?|hj|bin|binti|a\.n)\b\.? ?\p{L}{3}/iu
const NUMBERED = ['nik', 'no_kk']
const NO_NUMBER = /\b(?:belum|blm|tidak|tdk|tanpa|kosong|hilang|proses|bayi|nihil|baru)\b/i
const NAME_LABEL =
  /nama|name|jeneng|ngaran|^nm|penerima|kpm|warga|peserta|anggota|penduduk|pemohon|responden|kepala|kandung|^ibu$|^krt$/

/**
 * A list without a head begins with a person, and that row can be mapped like any head. In it, the columns of numbers
 * have a number or say that there is none; without such a column, the one of the name must call itself so.
 */
function mayBeRow({ headings, columns }: MappedHead): boolean {
  const isDate = (text: string) => /lahir|tanggal|tgl/i.test(text)
  const bare = headings.map((text) => (isDate(text) ? text.replace(SAMPLE_DATE, '') : text))
  if (bare.some((text) => DATA.test(text) || TITLE.test(text))) return true
  const over = (is: (as: string) => boolean) => bare.filter((_, n) => is(columns[n]?.as ?? ''))
  const numbers = over((as) => NUMBERED.includes(as))
  if (numbers.length > 0) return numbers.some((text) => !/\p{L}/u.test(text) || NO_NUMBER.test(text))
  return over((as) => /^nama(_lengkap|_ibu_kandung|_kepala)?$/.test(as)).some(
    (text) => !NAME_LABEL.test(headingKey(text)),
  )
}

/** Words for a state, which nobody is called. */
const STATES = `ya tidak tdk bukan non belum blm sudah sdh telah masih sedang akan ada dan atau dari ke di oleh karena tanpa dengan
  aktif nonaktif layak valid padan gagal berhasil sukses proses diproses tunda ditunda batal dibatalkan tolak ditolak terima diterima
  setuju disetujui salur disalurkan tersalur tersalurkan cair dicairkan bayar dibayar dibayarkan terbayar lunas transaksi transfer
  ambil diambil kembali dikembalikan retur blokir diblokir buka burekol rekening kartu saldo bank pos tunai tahap bulan tahun
  keluar dikeluarkan masuk hapus dihapus coret dicoret berhenti dihentikan lanjut tetap baru lama graduasi mandiri mampu miskin
  hidup mati meninggal wafat pindah hilang ditemukan ganda terdaftar peserta penerima menerima dapat pkh bpnt sembako bst blt pbi pip
  jkn kis apbn apbd pemda daerah pusat desa dana bansos bantuan program kode kepala keluarga rumah tangga suami istri anak cucu
  menantu mertua orang tua famili lain lainnya pasangan kawin nikah cerai janda duda hamil normal cacat disabilitas fisik mental
  laki perempuan pria wanita sekolah tamat kerja bekerja yes true false`
let known: ReadonlySet<string> | undefined

/** A short code, or words of which each is one for a state or stands in a code list that comes with the program. */
function isPlainWord(cell: string): boolean {
  const wordsOf = (text: string) => text.toLowerCase().match(/\p{L}+|\p{N}+/gu) ?? []
  const shipped = () => listLayouts().flatMap(({ codes = {} }) => Object.values(codes).flatMap(Object.keys))
  const plain = (known ??= new Set([STATES, ...shipped()].flatMap(wordsOf)))
  const isPlain = (word: string) => word.length <= 2 || /^\d{3,4}$/.test(word) || plain.has(word)
  return cell.trim() !== '' && cell.length <= LONGEST_NAME && !DATA.test(cell) && wordsOf(cell).every(isPlain)
}
