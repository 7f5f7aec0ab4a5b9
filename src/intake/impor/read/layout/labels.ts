import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import { isSixteenDigits, readDigits } from '../../../../platform/lib/fields/nik.ts'
import { readCell, readOptionalCell } from '../../../../core/penduduk/cells/cell.ts'
import { findKolom, type Kolom } from '../../../../core/table/vocabulary/column-names.ts'

/** What stands above the rows that it is about, as on a family card: "No. KK : 32...", "Alamat : ...". */
export type Labels = Partial<Record<Kolom, string>>

const LABEL =
  '(?:no(?:mor|mer)?\\.? ?)?(?:k\\.?k|kartu keluarga)(?: no(?:mor)?\\.?)?|' +
  '(?:nama|nm|nik|jumlah|jml|status)\\.? ?(?:k\\.?k|kep(?:ala|\\.)? ?kel(?:uarga)?)|kepala keluarga|alamat|(?:no\\. ?)?rt ?[/.] ?rw|rt|rw|(?:nama )?dusun|' +
  'desa ?/ ?kel(?:urahan)?|kelurahan ?/ ?desa|desa|kelurahan|kecamatan|kab(?:upaten|\\.)?(?: ?/ ?kota)?|kode pos|provinsi'
const BEGINS = new RegExp(`^\\s*(?:\\d{1,5}[.)]?\\s+)?(?:${LABEL})(?![a-z])`, 'i')
/** A label counts before a colon; in a cell of its own; and a card's also before its number. */
const LABELS = new RegExp(
  `(?<![^\\s,;(])(${LABEL})(?:\\.?\\s*[:=]|(?<=(?:^|\\t)[^\\t]{0,20})\\t|(?<=kk|keluarga|no|nomor)\\.? (?=\\d{4}))`,
  'gi',
)
const ROW_NUMBER = /^\s*(?!\s)\d{0,5}[.)]?\s*$/
const AROUND = /^[\s:=]+|[\s,;|]+$/g
const LETTERS = /\p{L}{2}/u
const LONGEST_ROW = 1_000
/** Any label that begins a cell, with its value in the same cell or the next. Tabs stand between the cells. */
const PAIRS = /(?<=^|\t)(\p{L}[\p{L} ./]{0,40})\t?: *(\t?[^\t:]*)(?=$|\t(?!:))/gu
const ALONE = new RegExp(`^(?:${LABEL})[.: ]*$`, 'i')

/** The labels of a row that has nothing else; null for any other row. Those that we don't keep stand under no name. */
export function readLabels(cells: readonly string[]): Labels | null {
  const first = cells.findIndex((cell) => !ROW_NUMBER.test(cell))
  if (!BEGINS.test(cells[first] ?? '')) return null
  const filled = cells.slice(first).map(readCell).filter(Boolean)
  const text = filled.map((cell) => cell.replace(/\s+/g, ' ')).join('\t')
  if (text.length > LONGEST_ROW) return null
  const [before = '', ...parts] = text.split(LABELS)
  if (parts.length === 0 || !ROW_NUMBER.test(before)) return null
  const labels: Labels = {}
  for (let n = 0; n < parts.length; n += 2) {
    const value = (parts[n + 1] ?? '').replace(AROUND, '')
    const kolom = kolomOfLabel(parts[n] ?? '')
    if (!isValue(kolom, value, text.includes(':'))) return null
    const own = readOptionalCell(value.split('\t')[0])
    // "No. KK : belum ada" begins a family too
    if (kolom === 'no_kk') labels.no_kk ||= LETTERS.test(own) ? '' : own
    else if (kolom !== '') labels[kolom] = own
  }
  return labels
}

/**
 * The same for a row that also has labels which we don't know. The last word of "Nama Kepala KK :" is no card's label.
 * `isInBlock`: it follows a family's card, so it may have no other labels.
 */
export function readKnownLabels(cells: readonly string[], isInBlock: boolean): Labels | null {
  if (!cells.some((cell) => cell.includes(':'))) return readLabels(cells)
  const text = cells.map(readCell).filter(Boolean).join('\t')
  if (text.length > LONGEST_ROW) return null
  const known = text.replace(PAIRS, (pair, label: string, value: string) => {
    const isCard = isSixteenDigits(readDigits(value.trim())) && findKolom(label.split(' ')[0] ?? '') !== 'nik'
    return isLabel(label) || isCard ? pair : ''
  })
  if (known === text) return readLabels(cells)
  if (known.trim() === '') return isInBlock || readLabels(cells) ? {} : null
  return readLabels(known.split('\t')) ?? readLabels(cells)
}

/** The column of the card's label, in a row that has labels and nothing else; else -1. */
export function findCardLabel(cells: readonly string[]): number {
  const first = cells.find((cell) => cell !== '') ?? ''
  if (!BEGINS.test(first)) return -1
  const texts = cells.map(readCell)
  if (texts.some((text) => text !== '' && !isLabel(text) && !text.endsWith(':'))) return -1
  return texts.findIndex((text) => kolomOfLabel(text) === 'no_kk')
}

export function isLabel(text: string): boolean {
  return ALONE.test(text)
}

function kolomOfLabel(label: string): Kolom | '' {
  const key = headingKey(label)
  if (/^(no(m[oe]r)?)?(kk|kartukeluarga)(no|nomor)?$/.test(key)) return 'no_kk'
  return key === 'kab' ? 'nama_kabkota' : findKolom(label)
}

/** Without a colon the row may be a head, or a person's row that begins with "Kepala Keluarga". */
function isValue(kolom: Kolom | '', value: string, hasColon: boolean): boolean {
  const [own = '', ...more] = value.split('\t')
  if (more.some((cell) => isSixteenDigits(readDigits(cell)))) return false
  if (hasColon) return true
  if (more.length > 0 || own === '' || findKolom(own) !== '') return false
  return (kolom === 'no_kk') === isSixteenDigits(readDigits(own))
}
