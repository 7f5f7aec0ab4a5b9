import { Problem } from './problem.ts'
import { formatAngka } from './words/format.ts'

/** How much of one thing is taken from outside. docs/reference/limits.md has the same table. */
export const LIMITS = {
  /** An import: proposals, a register, deciles. It is read as a stream. */
  importBytes: 500_000_000,
  /** A table or scan in an officer's form or a partner's request. It is held in memory. */
  fileBytes: 20_000_000,
  /** A file about a whole regency, such as the ministry's answer. */
  answerBytes: 200_000_000,
  fotoBytes: 20_000_000,
  /** A voice or video note. WhatsApp's own limit is 16 MiB. */
  rekamanBytes: 16_777_216,
  /** A phone's unsent visits with their photos. */
  rescueBytes: 200_000_000,
  /** A companion's form with its proof of consent. */
  consentBytes: 15_000_000,
  /** A companion's list of families. Its form carries it until it is sent. */
  clientListBytes: 5_000_000,
  clientFamilies: 1_000,
  /** An officer's form without a file. */
  formBytes: 1_000_000,
  /** A partner's message by the DCI standard. */
  messageBytes: 1_000_000,
  /** A log's checkpoint with its proof, sent to a witness. */
  checkpointBytes: 100_000,
  workbookBytes: 20_000_000,
  /** All parts of a workbook, unpacked. */
  unpackedBytes: 300_000_000,
  /** Unpacked size by packed size. Deflate can reach 1032; sheets with real rows stay far below this. */
  packRatio: 300,
  workbookParts: 2_000,
  /** Corners of all boundaries in one file. They are held in memory. */
  shapePoints: 5_000_000,
  /** All different texts of a workbook together. They are held in memory. */
  workbookCharacters: 60_000_000,
  /** In .ods, .xls and HTML, which are held in memory. */
  workbookCells: 3_000_000,
  mergedCells: 500_000,
  xlsSeconds: 30,
  sheets: 100,
  rows: 16_000_000,
  /** As many as a spreadsheet has. */
  sheetRows: 1_048_576,
  /** Of a table in an officer's form or a partner's request. They are held in memory. */
  formRows: 500_000,
  /** Somebody else's list that is checked against the register. Its form carries it until the result is taken as a file. */
  matchBytes: 5_000_000,
  matchRows: 5_000,
  columns: 512,
  /** As many as a spreadsheet's cell holds. */
  cellCharacters: 32_767,
  /** A person's name in an import. The database's index of names holds not much more. */
  nameCharacters: 500,
  rowCharacters: 1_000_000,
  /** In XML, HTML, JSON and YAML. */
  nesting: 64,
  jsonBytes: 8_000_000,
  /** Items of one list, or keys of one object, in JSON and YAML. */
  listItems: 10_000,
  /** All values of a JSON text together. */
  jsonValues: 500_000,
  yamlBytes: 100_000,
  yamlKeys: 500,
  yamlAliases: 50,
  /** One condition of a programme. */
  ruleCharacters: 4_000,
} as const

export type LimitName = keyof typeof LIMITS

const SPLIT = 'Bagi menjadi beberapa bagian, lalu kirim satu per satu.'
const AS_CSV = 'Simpan sebagai CSV, atau bagi menjadi beberapa berkas, lalu kirim lagi.'
const SAVE_AGAIN = 'Salin isinya ke berkas baru, lalu kirim lagi.'

/** What is counted, its unit, and the next step. */
const WORDS: Readonly<Record<LimitName, readonly [what: string, unit: string, langkah: string]>> = {
  importBytes: ['Ukuran berkas', 'bita', SPLIT],
  fileBytes: [
    'Ukuran berkas',
    'bita',
    'Perkecil berkasnya, lalu kirim lagi. Tabel boleh dibagi menjadi beberapa berkas.',
  ],
  answerBytes: ['Ukuran berkas', 'bita', 'Hapus kolom yang tidak dipakai, bukan barisnya, lalu kirim lagi.'],
  fotoBytes: ['Ukuran foto', 'bita', 'Perkecil fotonya, lalu kirim lagi.'],
  rekamanBytes: ['Ukuran rekaman', 'bita', 'Buat rekaman yang lebih pendek, lalu kirim lagi.'],
  rescueBytes: ['Ukuran berkas penyelamat', 'bita', SPLIT],
  clientListBytes: ['Ukuran berkas', 'bita', SPLIT],
  clientFamilies: ['Jumlah keluarga', 'keluarga', SPLIT],
  consentBytes: ['Ukuran bukti persetujuan', 'bita', 'Perkecil berkasnya, lalu kirim lagi.'],
  formBytes: ['Ukuran isian', 'bita', SPLIT],
  messageBytes: ['Ukuran pesan', 'bita', SPLIT],
  checkpointBytes: ['Ukuran pesan untuk saksi', 'bita', SPLIT],
  workbookBytes: ['Ukuran berkas lembar kerja', 'bita', AS_CSV],
  unpackedBytes: ['Isi berkas lembar kerja setelah dibuka', 'bita', AS_CSV],
  workbookParts: ['Jumlah bagian dalam berkas', 'bagian', AS_CSV],
  shapePoints: [
    'Jumlah titik batas wilayah',
    'titik',
    'Sederhanakan bentuknya, atau bagi menjadi beberapa berkas.',
  ],
  workbookCharacters: ['Jumlah tulisan dalam berkas lembar kerja', 'huruf', AS_CSV],
  packRatio: ['Isi berkas setelah dibuka', 'kali ukuran berkasnya', SAVE_AGAIN],
  workbookCells: ['Jumlah sel dalam berkas', 'sel', AS_CSV],
  mergedCells: ['Jumlah sel gabungan', 'sel', AS_CSV],
  xlsSeconds: ['Waktu membaca berkas .xls', 'detik', AS_CSV],
  sheets: ['Jumlah lembar', 'lembar', SPLIT],
  rows: ['Jumlah baris', 'baris', SPLIT],
  sheetRows: ['Jumlah baris dalam satu lembar', 'baris', 'Pakai CSV, atau bagi menjadi beberapa berkas.'],
  formRows: ['Jumlah baris', 'baris', SPLIT],
  matchBytes: ['Ukuran berkas', 'bita', SPLIT],
  matchRows: ['Jumlah orang dalam daftar', 'orang', SPLIT],
  columns: ['Jumlah kolom', 'kolom', 'Hapus kolom yang tidak dipakai, lalu kirim lagi.'],
  cellCharacters: ['Isi satu sel', 'huruf', 'Pendekkan isi sel itu, lalu kirim lagi.'],
  nameCharacters: ['Panjang satu nama', 'huruf', 'Tulis nama seperti pada KTP atau KK, lalu kirim lagi.'],
  rowCharacters: ['Isi satu baris', 'huruf', 'Pendekkan isi baris itu, lalu kirim lagi.'],
  nesting: ['Susunan bertingkat', 'tingkat', SAVE_AGAIN],
  jsonBytes: ['Ukuran JSON', 'bita', SPLIT],
  listItems: ['Panjang satu daftar', 'butir', SPLIT],
  jsonValues: ['Jumlah nilai dalam JSON', 'nilai', SPLIT],
  yamlBytes: ['Ukuran berkas YAML', 'bita', 'Tulis satu program saja dalam satu berkas.'],
  yamlKeys: ['Jumlah kunci dalam satu bagian YAML', 'kunci', 'Hapus kunci yang tidak dipakai.'],
  ruleCharacters: ['Panjang satu syarat', 'huruf', 'Bagi menjadi beberapa syarat.'],
  yamlAliases: ['Jumlah alias (*nama) dalam YAML', 'alias', 'Tulis nilainya langsung, tanpa alias.'],
}

/** Where a limit was passed. Rows and columns count from 1. */
export interface LimitPlace {
  baris?: number
  kolom?: number
  /** The form field that the message belongs to. */
  isian?: string
}

/** The problem masukan.lewat_batas. Its text names the limit, the place and the next step. */
export class LimitProblem extends Problem {
  readonly limit: LimitName
  override readonly langkah: string

  constructor(limit: LimitName, place: LimitPlace = {}) {
    super('masukan.lewat_batas', { batas: limit, paling_banyak: LIMITS[limit], ...place })
    const [what, unit, langkah] = WORDS[limit]
    this.limit = limit
    this.message = `${what} melewati batas ${sayAmount(LIMITS[limit], unit)}${sayPlace(place)}.`
    this.langkah = langkah
  }
}

function sayAmount(most: number, unit: string): string {
  return unit === 'bita' ? sayBytes(most) : `${formatAngka('id', most)} ${unit}`
}

/** Rounded down: "16 kB", "500 MB". */
export function sayBytes(bytes: number): string {
  return bytes < 1_000_000 ? `${Math.floor(bytes / 1_000)} kB` : `${Math.floor(bytes / 1_000_000)} MB`
}

function sayPlace({ baris, kolom }: LimitPlace): string {
  if (baris === undefined) return ''
  return kolom === undefined ? ` di baris ${baris}` : ` di baris ${baris}, kolom ${kolom}`
}

/** Throws a LimitProblem when `count` is above the limit. */
export function checkLimit(limit: LimitName, count: number, place?: LimitPlace): void {
  if (count > LIMITS[limit]) throw new LimitProblem(limit, place)
}
