import { isSixteenDigits, readDigits } from '../../../platform/lib/fields/nik.ts'
import { saysNone } from '../../../core/penduduk/cells/cell.ts'
import { splitHeading } from '../../../core/table/table-relatives.ts'
import { findNames } from '../../../core/table/table-likeness.ts'
import { findKolom, type Kolom, RECEIVED } from '../../../core/table/vocabulary/column-names.ts'
import { readDisabilitas } from '../read/values/disability-words.ts'
import { AID_COLUMNS, isAid, readAidMark, saysEnded } from '../../../core/table/vocabulary/mark-words.ts'
import { CODED, isWordColumn } from '../read/values/word-columns.ts'
import { type Column, MOST_OF } from './column.ts'
import { judgeDifficulty } from './guess-difficulties.ts'

/** What a column without a known heading may be. `isPlain`: nothing in its heading or cells leaves a doubt. */
export interface Likeness {
  kolom: Kolom
  isPlain: boolean
}

/** Before a form's question: `grp_art/difabel`. */
const GROUPS = /^([a-z0-9_]+\/)+(?=[a-z0-9_]+$)/
/** The words and numbers that forms put round a name, and that change nothing. */
const FILLER =
  /^([a-z]?\d{1,3}([a-z]\d{0,2})?|[a-z]|[ivx]+|data|peserta|penerima|apa(kah)?|yang|saat|ini|sekarang|anggota|art|keluarga|rumah|tangga|bangunan|tempat|tinggal|utama|terluas|tertinggi|ditamatkan|sesuai|dengan|ktp|lengkap|digit)$/
const OF_WORDS = /^(kode|kd|jenis|jns|ragam|status|sts|ket|keterangan|penyandang|dimiliki|dialami|digunakan)$/
const OF_AID = /^(bansos|bantuan|sosial|program|kepesertaan|kpm|menerima|terima|dapat|mendapat(kan)?)$/
const YES_OR_NO = /\bya\b[\W\d]*(atau )?tidak\b/i
/** Who is dead, hidden or ranked, and where a row belongs, is never read from a part of a heading. */
const ALWAYS_ASKED =
  /^(status_dasar|tanggal_meninggal|desil|tersegel|kode_desa|nama_(desa|kecamatan|kabkota|pilihan)|program_usulan|sumber_usulan|id_keluarga)$/
/** Any text fits these, so the heading must begin with their name. */
const FREE_TEXT = /^(nama_|dusun|alasan|program_|id_|rt|rw)/
const BY_CELLS: readonly Kolom[] = ['disabilitas', 'pendidikan', 'pekerjaan', 'hamil', ...AID_COLUMNS]
const DISABILITY = /^(difabel|disabil[a-z]{0,4}|(ber)?kebutuhankhusus|ketunaan)$/
const COUNTED = /\b(jumlah|jml|komponen|banyaknya)\b/
const ANY_MEMBER = /anggota|keluarga/

/** By a name of ours within its heading, if the cells agree; or by cells that are words of one of our lists. */
export function findLikeness(
  { judul, filled }: Pick<Column, 'judul' | 'filled'>,
  choices: readonly Kolom[],
): Likeness[] {
  const words = splitHeading(judul.replace(GROUPS, '').replace(YES_OR_NO, ''))
  const heading = words.join(' ')
  if (filled.length === 0 || COUNTED.test(heading)) return []
  const cells = [...new Set(filled)]
  if (choices.includes('disabilitas') && judgeDifficulty({ judul, filled }))
    return [{ kolom: 'disabilitas', isPlain: false }]
  const names = findNames<Kolom>(words, (run) =>
    DISABILITY.test(run) ? 'disabilitas' : findKolom(run) || findKolom(run.replace(/^nomor/, 'no')),
  )
  const named = [...Map.groupBy(names, ({ kolom }) => kolom)].flatMap(([kolom, runs]): Likeness[] => {
    const isIdle = (word: string): boolean =>
      FILLER.test(word) || (isWordColumn(kolom) && OF_WORDS.test(word)) || (isAid(kolom) && OF_AID.test(word))
    const isBare = words.every((word, n) => isIdle(word) || runs.some(({ from, to }) => from <= n && n < to))
    const isLeading = words.slice(0, runs[0]?.from).every(isIdle)
    if (kolom === 'disabilitas' || kolom === 'hamil') {
      const isKind = cells.some((cell) => namesKind(kolom, cell)) || /jenis|ragam/.test(heading)
      return isBare || fits(kolom, cells)
        ? [{ kolom, isPlain: isBare && isKind && !ANY_MEMBER.test(heading) }]
        : []
    }
    if (!fits(kolom, cells) || (FREE_TEXT.test(kolom) && !isLeading)) return []
    // each form numbers its answers in its own way
    const isCoded =
      isWordColumn(kolom) && cells.some((cell) => (isAid(kolom) ? /^[2-9]$/ : /^\d\d?$/).test(cell))
    return [{ kolom, isPlain: isBare && !isCoded && !ALWAYS_ASKED.test(kolom) }]
  })
  const byCells = BY_CELLS.filter(
    (kolom) =>
      cells.some((cell) => namesKind(kolom, cell)) &&
      (kolom === 'disabilitas' || isAid(kolom) || fits(kolom, cells, MOST_OF)),
  )
  if (byCells.filter(isAid).length > 1) byCells.unshift(RECEIVED)
  const isNamed = named.some(({ kolom }) => kolom !== 'program_usulan')
  const all = isNamed ? named : [...named, ...byCells.map((kolom) => ({ kolom, isPlain: false }))]
  return all.filter(({ kolom }) => choices.includes(kolom))
}

/** Its cells name kinds of disability and nothing else, and its heading no other member of the family. */
export function listsDisabilities(judul: string, cells: readonly string[]): boolean {
  const namesOne = cells.some((cell) => namesKind('disabilitas', cell))
  return namesOne && fits('disabilitas', cells, MOST_OF) && !ANY_MEMBER.test(judul.toLowerCase())
}

/** Can at least this share of the different cells be read as `kolom`? */
function fits(kolom: Kolom, cells: readonly string[], share = 0.5): boolean {
  const isMost = (test: (cell: string) => boolean): boolean =>
    cells.filter(test).length >= share * cells.length
  if (isAid(kolom))
    return cells.some((cell) => readAidMark(kolom, cell) || saysEnded(cell) || /^x$/i.test(cell))
  if (kolom === 'tersegel') return true
  if (kolom === 'nik' || kolom === 'no_kk') return isMost((cell) => isSixteenDigits(readDigits(cell)))
  if (/tanggal|telepon|^r[tw]/.test(kolom)) return isMost((cell) => /\d/.test(cell))
  if (
    kolom !== 'disabilitas' &&
    kolom !== 'hamil' &&
    cells.every((cell) => /\D/.test(cell) && isYesOrNo(cell))
  )
    return false
  return isMost(isWordColumn(kolom) ? CODED[kolom].knows('siak') : (cell) => /\p{L}{3}/u.test(cell))
}

/** Does a cell say what it is about by itself, as "tuna rungu" does and "ya" doesn't? */
function namesKind(kolom: Kolom, cell: string): boolean {
  return /\p{L}{2}/u.test(cell) && !/^(lain|ganda)/i.test(cell) && readsAs(kolom, cell) && !isYesOrNo(cell)
}

function readsAs(kolom: Kolom, cell: string): boolean {
  if (isAid(kolom))
    return cell
      .split(/[,;/+&]| dan /i)
      .some((part) => readAidMark(kolom, part.trim()) && !isYesOrNo(part.trim()))
  if (kolom === 'disabilitas') return (readDisabilitas(cell) ?? []).length > 0
  return fits(kolom, [cell])
}

/** Such a mark means the same under any programme. */
function isYesOrNo(cell: string): boolean {
  return saysNone(cell) || AID_COLUMNS.every((kolom) => readAidMark(kolom, cell) !== null)
}
