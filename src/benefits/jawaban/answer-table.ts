import { type Act, getFileStore } from '../../platform/audit/act.ts'
import { isErasedFile } from '../../platform/keys/file-store.ts'
import type { FieldFault } from '../../platform/lib/fields/field-fault.ts'
import { CsvFault } from '../../platform/lib/formats/csv/csv-splitter.ts'
import { headingKey } from '../../platform/lib/formats/table/table-head.ts'
import { say } from '../../platform/lib/language.ts'
import { LimitProblem } from '../../platform/lib/limits.ts'
import type { Problem } from '../../platform/lib/problem.ts'
import { galatOfFile, type TableKind, wrongField } from '../../core/table/read-table.ts'
import { type Answered, openReading } from '../../core/table/table-act.ts'
import type { Verdict } from '../../core/table/table-columns.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import { findKolom } from '../../core/table/vocabulary/column-names.ts'
import type { SeenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import { LIST_REFUSALS } from '../../core/table/vocabulary/list-refusals.ts'
import { DTKS } from '../../core/kepesertaan/program-bantuan.ts'
import { programFinder } from '../../core/aturan/find-program.ts'
import { isForFamily, type Jawaban, MINISTRY_PROGRAMS } from './jawaban.ts'
import { isAgainst, type Mark, readMark, readRemark } from './read-mark.ts'

export type Scope = Pick<Jawaban, 'program' | 'cakupan'>

const PLAIN = ['nik', 'no_kk', 'nama_lengkap', 'tanggal_lahir', 'kode_desa', 'desil'] as const
/** A filled cell here says that its row has stopped: the columns of an exclusion list. */
export const ENDS = ['tanggal_nonaktif', 'alasan_nonaktif'] as const
const STATUSES = ['status', 'tanda_program', ...ENDS] as const

/**
 * `tanda_program`: the programme's own column, where an empty cell is no listing. `alasan`: the ministry's words, which are the answer
 * in a file without a status. `kata`: its words, and never the answer. `program_usulan`: the programmes of a row.
 */
export type Column = (typeof PLAIN)[number] | (typeof STATUSES)[number] | 'alasan' | 'kata' | 'program_usulan'

export const ANSWER_FIELD = 'berkas_jawaban'

const ENDED = 'nonaktif penonaktifan dinonaktifkan berhenti penghentian exclude graduasi'.split(' ')
const headed = (starts: string) => starts.split(' ').flatMap((start) => ENDED.map((end) => start + end))

/** Whole headings: "Status Disabilitas" begins like one of them, and its TIDAK is no answer. */
const HEADINGS: Partial<Record<Column, string>> = {
  status:
    `hasil keputusan jawaban kepesertaan statuskepesertaan statuspeserta statuspenerima statuskpm statusbansos statusbantuan
    statususulan hasilusulan statuspenetapan hasilpenetapan statusaktif statuskeaktifan`.replace(/\s+/g, ' '),
  alasan: 'keterangan ket catatan sebab',
  tanggal_nonaktif: headed('tanggal tgl tmt').join(' '),
  alasan_nonaktif: headed('alasan sebab').join(' '),
  program_usulan: 'program programbansos jenisbansos',
}
const REASON = /^(alasan(?!usulan)|keterangan|catatan|sebab)/
const STATUS_LIKE =
  /status|^sts|^fla?g|hasil(?!an)|keputusan|jawaban|kepesertaan|layak|aktif|tolak|exclu|graduasi|berhenti|^penerima|menerima|diterima|hapus|keluar(?!ga)/
const ABOUT_OTHER =
  /kawin|nikah|hamil|disabil|cacat|kerja|rumah|tanah|lahan|milik|bangunan|hubungan|dalamkeluarga|sekolah|didik|gizi|nama|^nik|alamat/
/** "Dikeluarkan oleh" is about the letter. */
export const AGAINST =
  /non.?aktif|tidak (aktif|layak)|exclu|graduasi|ditolak|dihapus|dicoret|berhenti|dihentikan|meninggal|\bkeluar\b|dikeluarkan(?! (oleh|di|pada))/i
/** A complete list of millions is compared by a job; the request looks at its beginning. */
const SAMPLE_ROWS = 50_000

export const findProgram = programFinder(MINISTRY_PROGRAMS.map(({ program }) => program))

/** Problem masukan.tidak_sah for a file that can't be an answer. */
export function wrongFile(galat: FieldFault): Problem {
  return wrongField(ANSWER_FIELD, galat)
}

/** One act opens its answer several times, and a large one takes seconds to fetch. */
const fetched = new WeakMap<Act, { berkas: string; bytes: Buffer }>()

/** How a stored answer is read. Problem masukan.tidak_sah. */
export async function openAnswer(act: Act, berkas: string, sent: Scope & Answered): Promise<Reading<Column>> {
  const known = fetched.get(act)
  if (known?.berkas === berkas) return openReading(act, known.bytes, answerTable(sent), sent)
  const bytes = await getFileStore(act)
    .get(berkas)
    .catch((error: unknown) => {
      if (isErasedFile(error)) return null
      throw error
    })
  if (!bytes) throw wrongFile('galat.jawaban_tanpa_berkas')
  fetched.set(act, { berkas, bytes })
  return openReading(act, bytes, answerTable(sent), sent)
}

/** The columns of an answer about one programme. */
export function answerTable(scope: Scope): TableKind<Column> {
  const { program, cakupan } = scope
  const columns: Column[] = cakupan === 'lengkap' ? ['nik'] : ['nik', 'status']
  const all: Column[] = [...PLAIN, ...STATUSES, 'alasan', 'kata']
  if (program !== DTKS) all.push('program_usulan')
  const choices = ['menerima', 'berhenti', 'ditolak', 'proses'].map((nilai) => ({
    nilai,
    label: say(`tabel.jawaban.arti.${nilai}`),
  }))
  const marks = { choices, isKnown: (word: string) => markOf(word, program) !== 'tak_jelas' }
  return {
    field: ANSWER_FIELD,
    door: 'jawaban',
    columns,
    others: all.filter((column) => !columns.includes(column)),
    headings: HEADINGS,
    nameOf(heading) {
      if (findProgram(heading) === program) return 'tanda_program'
      const kolom = findKolom(heading)
      return PLAIN.find((one) => one === kolom) ?? (REASON.test(headingKey(heading)) ? 'kata' : '')
    },
    instead: { nik: ['no_kk'], status: [...STATUSES, 'desil'] },
    // `readRows` says what two of them mean
    many: all,
    forAll: { status: choices.slice(0, 3) },
    words: {
      status: marks,
      tanda_program: marks,
      alasan: {
        choices,
        isKnown: (word) => readRemark(word, isForFamily(program)) !== 'tak_jelas',
        isRead: (names) => !hasStatus(names),
        isFreeText: true,
      },
      program_usulan: {
        choices: MINISTRY_PROGRAMS.map((one) => ({ nilai: one.program, label: one.nama })),
        isKnown: (word) => namesProgram(word, program) !== 'tak_jelas',
      },
    },
    verdict: verdictOf(scope),
    status: { column: 'status', choices: choices.slice(0, 3) },
    against: AGAINST,
    refusals: LIST_REFUSALS,
    isOut(column, cell) {
      if (column === 'status' || column === 'tanda_program') return isAgainst(markOf(cell, program))
      return column === 'alasan'
        ? isAgainst(readRemark(cell, isForFamily(program)))
        : ENDS.some((one) => one === column)
    },
    dates: ['tanggal_nonaktif'],
    mistakenFor: ['pembayaran', 'penduduk'],
    isFirstSheet: true,
    sampleRows: SAMPLE_ROWS,
    missing: (lacking) =>
      lacking.includes('nik') ? 'galat.jawaban_tanpa_judul' : 'galat.jawaban_tanpa_status',
    refuse: refuseAnswer,
  }
}

/** No limit's own advice may reach an answer: a part that is sent as a complete list stops everybody else. */
function refuseAnswer(error: unknown): Problem | null {
  if (error instanceof CsvFault) return wrongFile({ key: 'galat.jawaban_terpotong', tertulis: error.baris })
  if (error instanceof LimitProblem && error.data['baris'] === undefined)
    return wrongFile({ key: 'galat.jawaban_besar', tertulis: error.pesan })
  const galat = galatOfFile(error)
  return galat ? wrongFile(galat) : null
}

export function hasStatus(names: readonly (Column | '')[]): boolean {
  return STATUSES.some((column) => names.includes(column))
}

/** A cell of a status or of the programme's own column. Some offices tick a programme with its name. */
export function markOf(text: string, program: string): Mark {
  const mark = readMark(text, isForFamily(program))
  return mark === 'tak_jelas' && findProgram(text) === program ? 'ikut' : mark
}

/** A cell that lists programmes: is this one among them? */
export function namesProgram(cell: string, program: string): Mark {
  const whole = findProgram(cell)
  const named = whole ? [whole] : cell.split(/(?:(?<!\s)\s+)?(?:[,;/+&]|\bdan\b)\s*/i).map(findProgram)
  if (named.includes(program)) return 'ikut'
  return named.includes('') ? 'tak_jelas' : 'kosong'
}

function verdictOf(scope: Scope): Verdict<Column> {
  return {
    columns: STATUSES,
    others: ['alasan', 'program_usulan'],
    programs: ['program_usulan', 'tanda_program'],
    scope: scope.program.toLowerCase(),
    tellOut: (counted) => say('tabel.jawaban.akibat', counted),
    doubt: (column, file) => doubtColumn(column, file, scope),
    effect({ rows, filled }, as, words) {
      if (filled > 0 && ENDS.some((one) => one === as)) return say('tabel.jawaban.terisi', { jumlah: filled })
      const isSilent = as === 'tanda_program' && scope.cakupan === 'lengkap' && filled < rows
      return isSilent ? `${words} ${say('tabel.jawaban.kosong', { jumlah: rows - filled })}`.trim() : words
    },
  }
}

/** A column whose heading or cells look like an answer, where reading it would change what a row says. */
function doubtColumn(
  { judul, words, rows, filled, isSample }: SeenColumn,
  { named, names }: { named: Column | ''; names: readonly (Column | '')[] },
  { program, cakupan }: Scope,
): Column[] {
  const key = headingKey(judul)
  if (findProgram(judul) !== '' || findKolom(judul) !== '') return []
  if (named === 'program_usulan' || named === 'alasan') return [named]
  const isSaidInWords = words.some(({ text }) => isAgainst(readRemark(text, isForFamily(program))))
  const isAboutProgram = judul.split(/[^\p{L}]+/u).some((word) => findProgram(word) === program)
  const isStatusLike = named !== '' || isAboutProgram || (STATUS_LIKE.test(key) && !ABOUT_OTHER.test(key))
  const listsAll = !isSample && filled === rows && words.every(({ text }) => markOf(text, program) === 'ikut')
  const isNeeded = cakupan !== 'lengkap' && !hasStatus(names)
  if (!isSaidInWords && (!isStatusLike || (listsAll && !isNeeded))) return []
  if (/tgl|tanggal|tmt|date/.test(key)) return AGAINST.test(judul) || named !== '' ? ['tanggal_nonaktif'] : []
  return isAboutProgram ? ['status', 'tanda_program'] : ['status']
}
