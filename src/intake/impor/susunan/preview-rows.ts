import type { FileRecord } from '../../../platform/lib/formats/csv-file.ts'
import { isYearAlone, toIso } from '../../../platform/lib/date.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { villageFinder } from '../../../core/wilayah/village-by-name.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { CODE_WORDS, type RelationCodes } from '../../../core/penduduk/code-tables.ts'
import { desaOfToday, hubunganOf } from '../read/facts.ts'
import { readHeader } from '../read/header.ts'
import { type Baris, barisReader, isEmptyRecord } from '../read/row.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga.ts'
import { arrangeRecords, type Susunan } from '../read/susunan.ts'

const SHOWN = 2

/** The first people of a file as they would be stored: the name of each fact, then one value for each of them. */
export async function previewRows(
  records: readonly FileRecord[],
  { susunan, kamus }: { susunan: Susunan; kamus: RelationCodes },
  { wilayah, kode_wilayah, tanggal }: { wilayah: WilayahList; kode_wilayah: string; tanggal: string },
): Promise<string[][]> {
  const all = async function* () {
    yield [...records]
  }
  const arranged: FileRecord[] = []
  for await (const batch of arrangeRecords(all(), susunan, villageFinder(wilayah, kode_wilayah)))
    arranged.push(...batch)
  const [head, ...rows] = arranged.filter(({ cells }) => !isEmptyRecord(cells))
  const header = readHeader(head?.cells ?? [])
  if (!header) return []
  const read = barisReader(header, kamus, Number(tanggal.slice(0, 4)))
  const people = rows.slice(0, SHOWN).map(({ cells }) => tellBaris(read(cells), wilayah))
  return (people[0] ?? []).map(([name], at) => [name, ...people.map((one) => one[at]?.[1] ?? '')])
}

function tellBaris(baris: Baris, wilayah: WilayahList): [string, string][] {
  const word = (column: keyof typeof CODE_WORDS) => CODE_WORDS[column][baris[column] - 1] ?? ''
  return [
    ['Nama', baris.nama_lengkap],
    ['NIK', baris.nik],
    ['Nomor KK', baris.no_kk],
    ['Lahir', tellBirth(baris.tanggal_lahir)],
    ['Jenis kelamin', ['', 'laki-laki', 'perempuan'][baris.jenis_kelamin] ?? 'tidak dikenali'],
    ['Hubungan', tellHubungan(hubunganOf(baris))],
    ['Ibu kandung', baris.nama_ibu_kandung],
    ['Status kawin', word('status_kawin')],
    ['Pendidikan', word('pendidikan')],
    ['Pekerjaan', word('pekerjaan')],
    ['Desa', wilayah.path(desaOfToday(baris.kode_desa, wilayah)).slice(-2).toReversed().join(', ')],
  ]
}

function tellBirth(tanggal: number): string {
  if (tanggal === 0) return ''
  if (tanggal < 0) return 'tidak dikenali'
  return isYearAlone(tanggal) ? String(tanggal) : formatTanggal(toIso(tanggal))
}
