import { hash } from 'node:crypto'
import { writeXlsx } from '../../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { say } from '../../../platform/lib/language.ts'
import { splitAddress } from '../../../core/penduduk/cells/split-address.ts'
import { OpensidNotes } from './opensid-notes.ts'
import type { Batches, Columns, Person } from './read-people.ts'

/** OpenSID's import skips the sheet of this name, and reads every other one as people. */
const SKIPPED_SHEET = 'Kode Data'
/** OpenSID's sign for a hamlet, RW or RT that is not known. */
const UNKNOWN = '-'
/** The sizes of its columns. One longer text ends its whole import. */
const MOST = { nama: 100, alamat: 200, dusun: 50, nomor: 10 } as const

/**
 * The columns of OpenSID's import of residents (Impor_model.php of version 2410), which refuses a file with any other heading.
 * What we don't know is empty, or has OpenSID's own sign for it.
 */
export const OPENSID = {
  alamat: ({ fakta }) => fitText(splitAddress(fakta.alamat).jalan, MOST.alamat),
  nama: ({ fakta }) => fitName(fakta.nama_lengkap) || fitText(fakta.nama_lengkap, MOST.nama),
  no_kk: ({ no_kk, keluarga_id }) => no_kk || (keluarga_id && provisionalCard(keluarga_id)),
  nik: ({ fakta }) => fakta.nik ?? '0',
  sex: ({ fakta }) => ({ L: 1, P: 2, '': null })[fakta.jenis_kelamin ?? ''],
  tempatlahir: ({ fakta }) => fitText(fakta.tempat_lahir ?? '', MOST.nama),
  // it would complete a year with the day of the import
  tanggallahir: ({ fakta }) => (fakta.presisi_tanggal === 'hari' ? fakta.tanggal_lahir : null),
  pendidikan_kk_id: ({ fakta }) => fakta.pendidikan,
  pekerjaan_id: ({ fakta }) => fakta.pekerjaan,
  status_kawin: ({ fakta }) => fakta.status_kawin,
  kk_level: (one) => one.hubungan_keluarga,
  // it would refuse the whole row for a sign in the mother's name
  nama_ibu: ({ fakta }) => {
    const nama = fitText(withoutAccents(fakta.nama_ibu_kandung ?? ''), MOST.nama)
    return /^[A-Za-z '.,-]+$/.test(nama) ? nama : null
  },
  dusun: ({ fakta }) => fitText(splitAddress(fakta.alamat).dusun, MOST.dusun) || UNKNOWN,
  rw: ({ fakta }) => fitNumber(splitAddress(fakta.alamat).rw),
  rt: ({ fakta }) => fitNumber(splitAddress(fakta.alamat).rt),
} as const satisfies Columns

const WIDTHS = [30, 28, 18, 18, 5, 16, 13, 17, 13, 13, 9, 22, 18, 5, 5]

/** The workbook that OpenSID imports. Its second sheet has the rows of `about`, and names the rows that OpenSID will refuse. */
export function writeOpensid(
  batches: Batches,
  about: readonly (readonly [string, string])[],
): AsyncGenerator<Buffer> {
  const notes = new OpensidNotes()
  async function* people() {
    yield Object.keys(OPENSID)
    for await (const batch of batches)
      for (const person of batch) {
        const cells = cellsOf(person)
        notes.see(person, cells)
        yield Object.values(cells)
      }
  }
  function* told() {
    yield [say('unduhan.tentang')]
    yield* about
    yield [say('opensid.cara'), say('opensid.cara.isi')]
    yield* notes.tell()
  }
  return writeXlsx(
    { nama: 'Data Penduduk', widths: WIDTHS, rows: people() },
    { nama: SKIPPED_SHEET, widths: [20, 130, 60], rows: told() },
  )
}

function cellsOf(person: Person): Record<string, string> {
  return Object.fromEntries(Object.entries(OPENSID).map(([name, read]) => [name, String(read(person) ?? '')]))
}

/** Its database stores no sign beyond the Basic Multilingual Plane. */
function fitText(text: string, most: number): string {
  return text
    .replace(/[\s\u{10000}-\u{10ffff}]+/gu, ' ')
    .trim()
    .slice(0, most)
}

/** It would turn every other sign into a space, also a letter with an accent. */
function fitName(nama: string): string {
  return fitText(withoutAccents(nama).replace(/[^A-Za-z0-9'.,]/g, ' '), MOST.nama)
}

function withoutAccents(text: string): string {
  return text.normalize('NFKD').replace(/\p{M}/gu, '').replace(/[‘’`]/g, "'")
}

/** To OpenSID an RW or RT 0 is the hamlet itself. */
function fitNumber(digits: string): string {
  return Number(digits) > 0 && digits.length <= MOST.nomor ? digits : UNKNOWN
}

const CARD_DIGITS = 9

/**
 * OpenSID needs 16 digits, and shows a number that begins with 0 as "no card". Its own are 0, the village's code and a serial:
 * the second 0 keeps ours from joining one of those families, and the last five from moving its serial.
 */
function provisionalCard(keluarga_id: string): string {
  const number = hash('sha256', keluarga_id, 'buffer').readUIntBE(0, 6) % 10 ** CARD_DIGITS
  return `00${String(number).padStart(CARD_DIGITS, '0')}00000`
}
