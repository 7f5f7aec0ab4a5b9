import { say } from '../../../platform/lib/language.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { splitAddress } from '../../../core/penduduk/cells/split-address.ts'
import type { Person } from './read-people.ts'

/** OpenSID refuses such a row, or stores it wrongly. */
const FAULTS = ['tanpa_keluarga', 'tanpa_hubungan', 'nama_salah', 'kembar'] as const
/** The row loads, and says less than a complete one. */
const GAPS = ['tanpa_nik', 'tanpa_kk', 'tanpa_kepala', 'tanpa_tempat', 'tanggal', 'ibu', 'ejaan'] as const
type Note = (typeof FAULTS | typeof GAPS)[number]

const NUMBERS_PER_CELL = 200
/** The first row has the headings. */
const FIRST_ROW = 2

/** Collects what an officer must know about the rows of a file for OpenSID, which holds one village. */
export class OpensidNotes {
  readonly #rows: { notes: Note[]; keluarga_id: string | null }[] = []
  /** The NIKs, and the names with place and date of birth: OpenSID knows somebody without a NIK by these. */
  readonly #known = new Set<string>()
  readonly #headed = new Set<string | null>([null])

  /** Takes the next row: its person, and its cells by heading. */
  see(person: Person, cells: Readonly<Record<string, string>>): void {
    const { fakta, keluarga_id, hubungan_keluarga, no_kk } = person
    const { nama = '', tempatlahir, tanggallahir, nama_ibu, alamat, dusun, rw, rt } = cells
    const identity = [nama, tempatlahir, tanggallahir].join('\n').toLowerCase()
    const found: Readonly<Partial<Record<Note, boolean>>> = {
      tanpa_keluarga: keluarga_id === null,
      tanpa_hubungan: keluarga_id !== null && hubungan_keluarga === null,
      nama_salah: /\d/.test(nama) || !/[a-z]/i.test(nama),
      kembar: this.#known.has(fakta.nik ?? identity),
      tanpa_nik: fakta.nik === null,
      tanpa_kk: keluarga_id !== null && no_kk === '',
      tanpa_tempat: [dusun, rw, rt].includes('-'),
      tanggal: fakta.tanggal_lahir !== null && tanggallahir === '',
      ibu: Boolean(fakta.nama_ibu_kandung) && nama_ibu === '',
      ejaan: nama !== fakta.nama_lengkap || alamat !== splitAddress(fakta.alamat).jalan,
    }
    this.#known.add(identity).add(fakta.nik ?? identity)
    if (hubungan_keluarga === HUBUNGAN.kepala_keluarga) this.#headed.add(keluarga_id)
    this.#rows.push({ notes: [...FAULTS, ...GAPS].filter((note) => found[note]), keluarga_id })
  }

  /** The rows of the sheet with the notes. Call it after the last person. */
  *tell(): Generator<string[]> {
    const all = this.#rows.map(({ notes, keluarga_id }): Note[] =>
      this.#headed.has(keluarga_id) ? notes : [...notes, 'tanpa_kepala'],
    )
    const ditolak = all.filter((notes) => FAULTS.some((fault) => notes.includes(fault))).length
    yield [say('opensid.jumlah'), say('opensid.jumlah.isi', { n: all.length, ditolak })]
    for (const note of [...FAULTS, ...GAPS]) {
      const numbers = all.flatMap((notes, n) => (notes.includes(note) ? n + FIRST_ROW : []))
      const kind = say(FAULTS.some((fault) => fault === note) ? 'opensid.ditolak' : 'opensid.dimuat')
      for (let at = 0; at < numbers.length; at += NUMBERS_PER_CELL) {
        const baris = numbers.slice(at, at + NUMBERS_PER_CELL).join(', ')
        yield [kind, say(`opensid.${note}`), say('opensid.baris', { baris })]
      }
    }
  }
}
