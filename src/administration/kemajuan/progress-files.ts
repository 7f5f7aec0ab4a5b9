import { csvLine } from '../../platform/lib/formats/csv/csv-write.ts'
import { writeXlsx } from '../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { say } from '../../platform/lib/language.ts'
import type { Progress } from './progress-store.ts'
import { showStation, type Station } from './progress.ts'

interface Names {
  namaOf: (kode: string) => string
  ownerOf: (station: Pick<Station, 'jenis' | 'status'>) => string
}

const HEADER = [
  ...['kode_wilayah', 'wilayah', 'jenis', 'keadaan', 'dikerjakan', 'menunggu', 'terlambat'],
  'paling_lama_hari',
]

/** One line for each place and status, with the same closed counts as the page: an empty cell. */
function linesOf({ kode, total, inside, isPublicRule }: Progress, now: Date, names: Names) {
  return [...total.map((one) => ({ ...one, kode })), ...inside].map((station) => {
    const one = showStation(station, now, isPublicRule)
    const said = [one.kode, names.namaOf(one.kode), say(`jenis.${one.jenis}`), say(`status.${one.status}`)]
    return { texts: [...said, names.ownerOf(one)], numbers: [one.jumlah, one.terlambat, one.hari] }
  })
}

export function progressCsv(progress: Progress, now: Date, names: Names): string {
  const lines = linesOf(progress, now, names).map(({ texts, numbers }) => [
    ...texts,
    ...numbers.map((one) => String(one ?? '')),
  ])
  return [HEADER, ...lines].map(csvLine).join('')
}

export function progressXlsx(progress: Progress, now: Date, names: Names): AsyncGenerator<Buffer> {
  const rows = linesOf(progress, now, names).map(({ texts, numbers }) => [...texts, ...numbers])
  return writeXlsx({ nama: 'Kemajuan', widths: HEADER.map(() => 20), rows: [HEADER, ...rows] })
}
