import { textOf } from '../../../platform/lib/words/words.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { ANSWERS_WITHOUT_NIK, type StatusPadan } from '../pemadanan.ts'
import type { PlacedRow, Refusal } from './place-answers.ts'
import type { AnswerSheet } from './read-answer-file.ts'
import type { AnswerColumn } from './read-answer-row.ts'
import type { Remark } from './read-remark.ts'
import { say } from '../../../platform/lib/language.ts'
import type { ComparedRow } from '../../../core/perkara/unggahan/compared-rows.ts'
import { markCompared } from '../../../core/perkara/unggahan/mark-rows.ts'
import type { SheetResults } from '../../../core/table/sheet-results.ts'

const MOST_WORDS = 200

const MEANINGS: Readonly<Record<StatusPadan | Remark, string>> = {
  padan: 'Cocok',
  sesuai: 'Sesuai',
  tidak_sesuai: 'Tidak sesuai',
  found: 'Belum berarti cocok',
  padan_sebagian: 'Sebagian datanya berbeda',
  tidak_padan: 'Tidak sesuai',
  nik_tidak_ditemukan: 'NIK tidak dikenal Dukcapil',
  nik_nonaktif: 'NIK dinonaktifkan',
  belum_rekam: 'Belum merekam KTP-el',
  ganda: 'Satu NIK, dua orang',
  meninggal: 'Tercatat meninggal (baru satu sumber)',
  pindah_ln: 'Tercatat pindah ke luar negeri',
  tanpa_dokumen: 'Belum punya NIK',
  belum_dicek: 'Belum dicek',
  layanan_gangguan: 'Belum dicek',
}

const REFUSALS: Readonly<Record<Refusal, string>> = {
  kosong: 'Jawabannya kosong.',
  tidak_jelas: 'Jawabannya tidak jelas. Tanyakan artinya kepada Disdukcapil.',
  tanpa_nik: 'Tidak ada NIK di baris ini.',
  nik_rusak: 'NIK bukan 16 angka, atau rusak oleh Excel. Minta lagi dengan kolom NIK sebagai teks.',
  terpotong: 'Berkas terpotong di baris ini. Minta berkasnya lagi.',
  ditahan: 'Barisnya juga memuat nomor atau nama orang lain, dan belum dipastikan siapa yang dimaksud.',
  tidak_ditanya: 'NIK ini tidak ada di daftar yang diambil sampai tanggal surat.',
  daerah_lain: 'NIK dari daerah lain, dan tidak ada di daftar yang diambil sampai tanggal surat.',
  nama_lain: 'Namanya lain dari pemilik NIK ini di register. Mungkin barisnya bergeser.',
  anak: 'Anak di bawah 17 tahun memang belum merekam KTP-el. Tanyakan apakah datanya sesuai.',
  data_berubah: 'Datanya diperbaiki sesudah daftar diambil. Orangnya ikut daftar berikutnya.',
  bertentangan: 'NIK yang sama dijawab berbeda di baris lain.',
  berulang: 'Sama dengan baris sebelumnya tentang NIK ini.',
  sudah_tercatat: 'Jawaban yang sama dari hari yang sama sudah tercatat.',
  lebih_lama: 'Sudah ada jawaban yang lebih baru.',
}

const UNREAD: Readonly<Record<NonNullable<AnswerSheet['unread']>, string>> = {
  tersembunyi: 'Lembar ini disembunyikan. Bila berisi jawaban, tampilkan di Excel lalu kirim lagi.',
  dilewati: 'Petugas memilih untuk tidak membacanya.',
  tanpa_nik: 'Tidak ada kolom berjudul NIK.',
  tanpa_hasil: 'Tidak ada kolom jawaban. Bila ada, beri judul Hasil lalu kirim lagi.',
}

/** Answers that can stop aid: a programme may need a valid NIK, and a death needs only one more source. */
const ABOUT_AID: readonly string[] = [...ANSWERS_WITHOUT_NIK, 'meninggal']

/** A row beside the person's last answer; none for a row that says nothing about anybody. */
export function compareAnswer({ sheet, nik, outcome, person, ...row }: PlacedRow): ComparedRow[] {
  const line = { ...row, lembar: sheet, nomor: nik, individu_id: person?.individu_id, after: '' }
  if (outcome === 'nama_lain') return [{ ...line, kind: 'ragu' }]
  if (outcome === 'sudah_tercatat') return [{ ...line, kind: 'sama' }]
  if (typeof outcome === 'string' || !person) return []
  const [old, said] = [person.status_padan, outcome.status]
  if (old === said) return [{ ...line, kind: 'sama' }]
  const kind = old === 'belum_dicek' ? 'baru' : 'berubah'
  const effect = say(said === 'padan' ? 'unggahan.padan.cocok' : 'unggahan.padan.beda')
  const movesAid = ABOUT_AID.includes(old) || ABOUT_AID.includes(said)
  return [{ ...line, kind, before: MEANINGS[old], after: MEANINGS[said], effect, movesAid }]
}

/** Puts beside each row what is stored of it, or why nothing is. */
export function markAnswerFile(sheet: SheetResults, placed: readonly PlacedRow[]): void {
  sheet.set(sheet.places, () => ({ kind: 'keluar', text: say('hasil_baris.bukan_jawaban') }))
  sheet.set(
    placed.map(({ baris, sheet: lembar, outcome }) => ({ baris, lembar, outcome })),
    ({ outcome }) => ({ kind: typeof outcome === 'string' ? 'keluar' : 'ikut', text: tellOutcome(outcome) }),
  )
  markCompared(sheet, placed.flatMap(compareAnswer))
}

/** The file as it was understood: every row, sheet, column and word. `unanswered`: people of the last list whom it leaves out. */
export function tellAnswerFile(
  sheets: readonly AnswerSheet[],
  placed: readonly PlacedRow[],
  unanswered: number,
): Section[] {
  const outcomes = [...Map.groupBy(placed, ({ outcome }) => tellOutcome(outcome))]
  const tellRows = (isStored: boolean) =>
    outcomes
      .filter(([, rows]) => rows.some(({ outcome }) => (typeof outcome !== 'string') === isStored))
      .map(([text, rows]) => [text, String(rows.length), tellPlaces(rows)])
  const left = `${unanswered} orang dari daftar terakhir tetap belum dijawab. Kasus mereka tetap berjalan.`
  return [
    { title: 'Yang akan disimpan', columns: ['Jawaban', 'Orang', 'Baris'], rows: tellRows(true) },
    { title: 'Yang tidak disimpan', columns: ['Sebab', 'Jumlah', 'Baris'], rows: tellRows(false) },
    ...(unanswered > 0 ? [{ title: left, rows: [] }] : []),
    {
      title: 'Kata-kata di berkas',
      columns: ['Tertulis', 'Kali', 'Dibaca sebagai'],
      rows: tellWords(sheets),
    },
    ...sheets.map(tellSheet),
  ]
}

function tellOutcome(outcome: PlacedRow['outcome']): string {
  return typeof outcome === 'string' ? REFUSALS[outcome] : MEANINGS[outcome.status]
}

function tellPlaces(rows: readonly PlacedRow[]): string {
  const bySheet = [...Map.groupBy(rows, ({ sheet }) => sheet)]
  const told = bySheet.map(([sheet, own]) => {
    const ranges = tellRanges(own.map(({ baris }) => baris))
    return sheet === '' ? ranges : `${sheet}: ${ranges}`
  })
  return told.join('; ')
}

/** "2–5, 9" for rising numbers. */
function tellRanges(numbers: readonly number[]): string {
  const starts = numbers.filter((number, n) => numbers[n - 1] !== number - 1)
  const ends = numbers.filter((number, n) => numbers[n + 1] !== number + 1)
  return starts.map((start, n) => (start === ends[n] ? String(start) : `${start}–${ends[n]}`)).join(', ')
}

function tellWords(sheets: readonly AnswerSheet[]): Cell[][] {
  const all = sheets.flatMap(({ rows }) => rows.flatMap(({ words }) => words))
  const groups = [...Map.groupBy(all, (word) => JSON.stringify(word)).values()].toSorted(
    (a, b) => b.length - a.length,
  )
  const rows = groups.slice(0, MOST_WORDS).map((same): Cell[] => {
    const [word = '', remark = null] = same[0] ?? []
    const unknown: Cell = { text: '', tag: 'tidak dikenal', tone: 'warn' }
    return [word, String(same.length), remark === null ? unknown : MEANINGS[remark]]
  })
  const rest = groups.slice(MOST_WORDS)
  if (rest.length === 0) return rows
  return [...rows, [`${rest.length} kata lain`, String(rest.flat().length), 'Lihat barisnya di atas']]
}

function tellSheet({ nama, unread, columns, others, rows, hidden }: AnswerSheet): Section {
  const state: Cell = unread ? { text: `${UNREAD[unread]} `, tag: 'tidak dibaca', tone: 'warn' } : 'Dibaca'
  return {
    title: nama === '' ? 'Berkas' : `Lembar ${nama}`,
    rows: [
      ['Keadaan', others.length === 0 ? 'Kosong' : state],
      ['Baris isi', String(rows.length)],
      [
        columns.length > 0 ? 'Baris judul, jumlah, dan tanda tangan' : 'Baris yang dilewati',
        tellRanges(others) || '–',
      ],
      ...(hidden.length > 0 ? [['Baris tersembunyi, ikut dibaca', tellRanges(hidden)]] : []),
      ...columns.map((column) => [`Kolom ${column.heading || 'tanpa judul'}`, tellColumn(column)]),
    ],
  }
}

function tellColumn({ role, isMark }: AnswerColumn): string {
  if (role === 'hasil') return 'Jawaban Disdukcapil'
  if (role === 'nik') return isMark ? 'Tanda sesuai: NIK' : 'NIK orangnya'
  if (role === 'lain') return 'Tidak dibaca; kata yang meragukan di sini membatalkan cocok'
  if (isMark) return `Tanda sesuai: ${textOf('id', `kantor.kolom_dibandingkan.${role}`)}`
  return role === 'nama_lengkap' ? 'Untuk memastikan orangnya' : 'Tidak dibaca'
}
