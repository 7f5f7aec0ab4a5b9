import ExcelJS from 'exceljs'
import { csvLine } from '../../../src/platform/lib/formats/csv/csv-write.ts'
import { atFileStart } from '../lane.ts'

/** Cileunyi Wetan, in the district Cileunyi of Kabupaten Bandung. */
export const CILEUNYI_WETAN = '3204052002'

const MEMBERS: readonly (readonly [string, string, string, string, string])[] = [
  ['Ujang', '1978-02-21', 'L', 'kepala keluarga', 'kawin'],
  ['Rukmini', '1983-05-07', 'P', 'istri', 'kawin'],
  ['Darsa', '2004-11-03', 'L', 'anak', 'belum kawin'],
]

let cards = 0
atFileStart(() => (cards = 0))

/** With a check digit: these families share birth dates and have like names, so NIKs one slip apart would be asked about. */
function nikSerialOf(n: number): string {
  const [a, b] = [Math.floor(n / 81), Math.floor(n / 9)]
  return [a, b, n, 4 * a + 2 * b + n].map((digit) => (digit % 9) + 1).join('')
}

/** Invented families of three that no other call has given, as rows of a clean file. */
export function inventFamilies(count = 2) {
  return Array.from({ length: count }, () => {
    cards += 1
    const serial = String(cards * 10 + 1).padStart(4, '0')
    // no j: "dj" is an old spelling of it
    const clan = `Rek${String(cards).replace(/\d/g, (digit) => 'abcdefghim'[Number(digit)] ?? '')}`
    return MEMBERS.map(([nama, tanggal_lahir, jenis_kelamin, hubungan_keluarga, status_kawin]) => {
      const [year = '', month = '', day = ''] = tanggal_lahir.split('-')
      return {
        no_kk: `320405010120${serial}`,
        nik: `320405${jenis_kelamin === 'P' ? Number(day) + 40 : day}${month}${year.slice(2)}${nikSerialOf(cards)}`,
        nama_lengkap: `${nama} ${clan}`,
        tempat_lahir: 'Bandung',
        tanggal_lahir,
        jenis_kelamin,
        nama_ibu_kandung: `${nama}wati`,
        hubungan_keluarga,
        status_kawin,
        alamat: `Gang ${clan}`,
        rt: '004',
        rw: '002',
        kode_desa: CILEUNYI_WETAN,
      }
    })
  })
}

export type Member = ReturnType<typeof inventFamilies>[number][number]

/** The keys of the first object are the head. */
export function tableOf(people: readonly object[]): string[][] {
  return [Object.keys(people[0] ?? {}), ...people.map((one): string[] => Object.values(one))]
}

export function csvOf(rows: readonly (readonly string[])[]) {
  return { name: 'daftar.csv', bytes: rows.map(csvLine).join('') }
}

/** A workbook that ExcelJS writes. `finish` merges and hides. */
export async function xlsxOf(
  sheets: Readonly<Record<string, readonly ExcelJS.CellValue[][]>>,
  finish: (sheets: ExcelJS.Worksheet[]) => void = () => {},
) {
  const book = new ExcelJS.Workbook()
  for (const [nama, rows] of Object.entries(sheets)) book.addWorksheet(nama).addRows([...rows])
  finish(book.worksheets)
  return { name: 'daftar.xlsx', bytes: Buffer.from(await book.xlsx.writeBuffer()) }
}
