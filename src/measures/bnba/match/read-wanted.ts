import { isFullTanggal, readTanggal, toIso } from '../../../platform/lib/date.ts'
import {
  hasLostDigits,
  readCodeCell,
  readIdentityCell,
} from '../../../platform/lib/formats/table/cell-values.ts'
import type { FileRecord } from '../../../platform/lib/formats/csv/csv-file.ts'
import { isSixteenDigits, isWellFormed, nikBirth } from '../../../platform/lib/fields/nik.ts'
import { readBirth } from '../../../platform/lib/text/typed-birth.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { desaOfToday, type WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { Kolom } from '../../../core/table/vocabulary/column-names.ts'

/** What a row has that could not be used as it stands. */
export type RowFault = 'nik_dibulatkan' | 'nik_rusak' | 'nik_salah' | 'lahir' | 'desa'

/** Whom a row asks about. What it does not say is null. */
export interface Wanted {
  /** With the fault `nik_dibulatkan` its last digit is not known. */
  nik: string | null
  nama: string | null
  /** YYYY-MM-DD, or only a year. */
  lahir: string | null
  kode_desa: string | null
  faults: readonly RowFault[]
}

interface RowContext {
  kolom: readonly (Kolom | '')[]
  /** A spreadsheet has rounded the NIKs of the whole file. */
  isRounded: boolean
  tanggal: string
  wilayah: WilayahList
}

/** Nobody's name is longer, and the keys of a search grow with the square of its words. */
const NAME_CHARACTERS = 100

/** Reads a row whose cells the import has arranged. */
export function readWanted(record: FileRecord, context: RowContext): Wanted {
  const { kolom, tanggal, wilayah } = context
  const cell = (name: Kolom): string => readOptionalCell(record.cells[kolom.indexOf(name)])
  const { nik, fault } = readNik(record, context)
  const lahir = readLahir(cell('tanggal_lahir'), tanggal)
  const kode = desaOfToday(readCodeCell(cell('kode_desa')), wilayah)
  const kode_desa = wilayah.isDesa(kode) ? kode : null
  const faults: (RowFault | false)[] = [
    fault,
    lahir === null && cell('tanggal_lahir') !== '' && 'lahir',
    kode_desa === null && cell('kode_desa') + cell('nama_desa') !== '' && 'desa',
  ]
  return {
    nik,
    nama: /\p{L}/u.test(cell('nama_lengkap')) ? cell('nama_lengkap').slice(0, NAME_CHARACTERS) : null,
    lahir: lahir ?? birthInNik(nik, tanggal),
    kode_desa,
    faults: faults.filter((one) => one !== false),
  }
}

/** A CSV no longer shows that its NIKs were numbers, but then most of them end in 0. */
export function hasRoundedNik(cells: readonly string[]): boolean {
  const numbers = cells.map(readIdentityCell).filter(isSixteenDigits)
  return numbers.length > 1 && numbers.filter((one) => one.endsWith('0')).length * 2 > numbers.length
}

function readNik(
  record: FileRecord,
  { kolom, isRounded }: RowContext,
): { nik: string | null; fault: RowFault | false } {
  const at = kolom.indexOf('nik')
  const written = readOptionalCell(record.cells[at])
  const nik = readIdentityCell(written)
  if (/^0*$/.test(nik)) return { nik: null, fault: false }
  const isLost = hasLostDigits(record, at)
  if (!isWellFormed(nik)) return { nik: null, fault: isLost ? 'nik_rusak' : 'nik_salah' }
  // no NIK has the serial number 0000
  const isCut = isLost || nik.endsWith('0000') || (isRounded && nik.endsWith('0'))
  return { nik, fault: isCut && 'nik_dibulatkan' }
}

function readLahir(cell: string, today: string): string | null {
  const tanggal = readTanggal(cell, Number(today.slice(0, 4)))
  if (isFullTanggal(tanggal)) return toIso(tanggal)
  const birth = cell.length > NAME_CHARACTERS ? null : readBirth(cell, today)
  if (birth === null || typeof birth === 'string') return null
  return birth.presisi_tanggal === 'hari' ? birth.tanggal_lahir : birth.tanggal_lahir.slice(0, 4)
}

/** It finds somebody whom the register knows without that NIK. */
function birthInNik(nik: string | null, today: string): string | null {
  const birth = nik === null ? null : nikBirth(nik)
  if (!birth) return null
  return readLahir(`${birth.hari}-${birth.bulan}-${String(birth.tahun_dua_angka).padStart(2, '0')}`, today)
}
