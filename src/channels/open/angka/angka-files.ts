import { Readable } from 'node:stream'
import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { writeXlsx, XLSX_TYPE } from '../../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import type { Figures } from '../../../measures/published/angka/angka.ts'
import { type Names, nameHal, nameAsPublished } from './angka-words.ts'

export const JENIS_BERKAS = ['csv', 'xlsx', 'json'] as const
type JenisBerkas = (typeof JENIS_BERKAS)[number]

/** A month of some places, as it is downloaded. */
export interface AngkaFile {
  periode: string
  places: ReadonlyMap<string, Figures>
  names: Names
}

const HEADER = ['periode', 'kode_wilayah', 'wilayah', 'angka', 'nama_angka', 'jumlah'] as const
type Line = Readonly<Record<(typeof HEADER)[number], string | number>>

/** One line for each number, in Indonesian. A number that is missing is under ten. */
function linesOf({ periode, places, names }: AngkaFile): Line[] {
  return [...places].flatMap(([kode_wilayah, figures]) =>
    Object.entries(figures).flatMap(([angka, jumlah]) => {
      const place = { periode, kode_wilayah, wilayah: names.counted(kode_wilayah) }
      return jumlah === undefined
        ? []
        : [{ ...place, angka, nama_angka: nameAsPublished(angka, nameHal('id', angka, names)), jumlah }]
    }),
  )
}

const TYPES = {
  csv: 'text/csv; charset=utf-8',
  xlsx: XLSX_TYPE,
  json: 'application/json; charset=utf-8',
} as const satisfies Record<JenisBerkas, string>

/** The file and its media type. */
export function writeAngka(jenis: JenisBerkas, file: AngkaFile): { type: string; body: string | Readable } {
  return { type: TYPES[jenis], body: WRITERS[jenis](file) }
}

const WRITERS: Readonly<Record<JenisBerkas, (file: AngkaFile) => string | Readable>> = {
  csv: (file) =>
    [[...HEADER], ...linesOf(file).map((line) => HEADER.map((name) => String(line[name])))]
      .map(csvLine)
      .join(''),
  json: (file) => {
    const { caraUmum: keterangan, lisensi } = wordsIn('id').angka
    return JSON.stringify({ keterangan, lisensi, angka: linesOf(file) })
  },
  xlsx(file) {
    const rows = linesOf(file).map((line) => HEADER.map((name) => line[name]))
    const sheet = { nama: file.periode, widths: [10, 14, 28, 22, 40, 12], rows: [HEADER, ...rows] }
    return Readable.from(writeXlsx(sheet))
  },
}
