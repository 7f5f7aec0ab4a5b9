import { csvLine } from '../../platform/lib/formats/csv-write.ts'
import type { IndividuVersi } from '../../core/penduduk/individu.ts'
import { readTable } from '../../core/perkara/read-table.ts'

/** What BPJS is asked to do. */
export type Change = 'TAMBAH' | 'HAPUS' | 'AKTIFKAN' | 'BAYI'

/** Which step of a case a row is about: an old answer does not count for a case that was sent again since. */
export interface Acuan {
  perkara_id: string
  urutan: number
}

/** A row for BPJS. `acuan` comes back in the answer. */
export interface SentRow extends Acuan {
  perubahan: Change
  fakta: Pick<
    IndividuVersi,
    'nik' | 'nama_lengkap' | 'tanggal_lahir' | 'jenis_kelamin' | 'nama_ibu_kandung' | 'kode_desa'
  >
}

const COLUMNS = [
  ...['acuan', 'perubahan', 'nik', 'nama_lengkap', 'tanggal_lahir', 'jenis_kelamin'],
  ...['nama_ibu_kandung', 'kode_desa'],
]

/** The file for BPJS: the first line names the columns. */
export function writeBpjsFile(rows: readonly SentRow[]): string {
  const lines = rows.map(({ perkara_id, urutan, perubahan, fakta }) => {
    const { nik, nama_lengkap, tanggal_lahir, jenis_kelamin, nama_ibu_kandung, kode_desa } = fakta
    const person = [nik, nama_lengkap, tanggal_lahir, jenis_kelamin, nama_ibu_kandung, kode_desa]
    return csvLine([`${perkara_id}-${urutan}`, perubahan, ...person.map((cell) => cell ?? '')])
  })
  return csvLine(COLUMNS) + lines.join('')
}

const STATUS = { AKTIF: 'aktif', NONAKTIF: 'nonaktif', GAGAL: 'perlu_perbaikan' } as const

/** A row of BPJS's answer. */
export interface AnswerRow extends Acuan {
  /** The row in error messages. */
  at: string
  nik: string
  ke: (typeof STATUS)[keyof typeof STATUS]
  /** Why BPJS could not do it. */
  keterangan: string
}

const ACUAN = /^([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})-([0-9]{1,6})$/

/** The field with BPJS's answer. */
export const ANSWER_FIELD = 'jawaban_bpjs'

/** Reads BPJS's answer. Problem masukan.tidak_sah names each wrong cell by row and column. */
export async function readBpjsAnswer(text: string | Buffer, field = ANSWER_FIELD): Promise<AnswerRow[]> {
  const seen = new Set<string>()
  const rows = await readTable(text, {
    field,
    columns: ['acuan', 'nik', 'status', 'keterangan'],
    missing: 'galat.kolom_bpjs',
    check({ acuan, nik, status, keterangan }, fault) {
      if (!ACUAN.test(acuan.toLowerCase())) fault('acuan', 'galat.acuan')
      else if (seen.has(acuan.toLowerCase())) fault('acuan', 'galat.dua_kali')
      if (!/^([0-9]{16})?$/.test(nik)) fault('nik', 'galat.enam_belas')
      if (!isStatus(status.toUpperCase())) fault('status', 'galat.status_bpjs')
      else if (status.toUpperCase() === 'GAGAL' && keterangan === '') fault('keterangan', 'galat.required')
      seen.add(acuan.toLowerCase())
    },
  })
  return rows.flatMap(({ at, acuan, nik, status, keterangan }) => {
    const said = status.toUpperCase()
    const [, perkara_id = '', urutan] = ACUAN.exec(acuan.toLowerCase()) ?? []
    return isStatus(said)
      ? [{ at, perkara_id, urutan: Number(urutan), nik, ke: STATUS[said], keterangan }]
      : []
  })
}

function isStatus(text: string): text is keyof typeof STATUS {
  return Object.hasOwn(STATUS, text)
}
