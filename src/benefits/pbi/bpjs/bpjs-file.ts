import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import type { Account } from '../../../platform/lib/formats/table/table-account.ts'
import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import { say } from '../../../platform/lib/language.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import {
  readRows,
  readTable,
  type ReadTable,
  type RowRules,
  type TableKind,
  type WrongRow,
} from '../../../core/table/read-table.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import type { RowPlace } from '../../../core/table/table-gather.ts'
import { NAME_HEADINGS } from '../../../records/linkage/compare/judge-name.ts'

/** What BPJS is asked to do. */
export type Change = 'TAMBAH' | 'HAPUS' | 'AKTIFKAN' | 'BAYI' | 'PINDAH'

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
export interface AnswerRow extends Acuan, RowPlace {
  /** The row in error messages. */
  at: string
  nik: string
  nama: string
  ke: (typeof STATUS)[keyof typeof STATUS]
  /** Why BPJS could not do it. */
  keterangan: string
}

const ACUAN = /^([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})-([0-9]{1,6})$/

/** The field with BPJS's answer. */
export const ANSWER_FIELD = 'jawaban_bpjs'

export interface BpjsAnswer {
  rows: AnswerRow[]
  wrong: WrongRow[]
  account: Account
}

export type AnswerColumn = 'acuan' | 'nik' | 'nama' | 'status' | 'keterangan'

export function bpjsAnswerTable(field: string): TableKind<AnswerColumn> {
  const choices = Object.keys(STATUS).map((nilai) => ({
    nilai,
    label: say(`tabel.jawaban_bpjs.arti.${nilai}`),
  }))
  return {
    field,
    door: 'jawaban_bpjs',
    columns: ['acuan', 'nik', 'status'],
    others: ['nama', 'keterangan'],
    takesFirst: ['nama'],
    headings: {
      nama: NAME_HEADINGS,
      acuan: 'noacuan nomoracuan',
      status: 'statuspeserta statuskepesertaan hasil',
      keterangan: 'ket alasan',
    },
    words: { status: { choices, isKnown: (word) => findStatus(word) !== undefined } },
    isOut: (column, cell) => column === 'status' && findStatus(cell) !== STATUS.AKTIF,
    missing: 'galat.kolom_bpjs',
  }
}

const RULES: RowRules<AnswerColumn> = {
  kinds: { nik: 'identity', acuan: 'lower' },
  skips: 'onRequest',
  unique: 'acuan',
  check({ acuan, nik, status, keterangan }, fault) {
    if (!ACUAN.test(acuan)) fault('acuan', 'galat.acuan')
    if (!/^([0-9]{16})?$/.test(nik)) fault('nik', 'galat.enam_belas')
    if (!findStatus(status)) fault('status', 'galat.status_bpjs')
    else if (findStatus(status) === STATUS.GAGAL && keterangan === '') fault('keterangan', 'galat.required')
  },
}

/** Reads BPJS's answer as it was sent. Problem masukan.tidak_sah names each wrong cell by row and column. */
export async function readBpjsAnswer(reading: Reading<AnswerColumn>, field: string): Promise<BpjsAnswer> {
  return answerOf(await readRows(reading, bpjsAnswerTable(field), RULES))
}

/** The rows of an answer that was stored. */
export async function readStoredAnswer(text: string): Promise<AnswerRow[]> {
  return answerOf(await readTable(text, { ...bpjsAnswerTable(ANSWER_FIELD), ...RULES })).rows
}

function answerOf({ rows, wrong, account }: ReadTable<AnswerColumn>): BpjsAnswer {
  const answers = rows.flatMap(({ at, baris, lembar, acuan, nik, nama, status, keterangan }) => {
    const ke = findStatus(status)
    const [, perkara_id = '', urutan] = ACUAN.exec(acuan) ?? []
    return ke ? [{ at, baris, lembar, perkara_id, urutan: Number(urutan), nik, nama, ke, keterangan }] : []
  })
  return { rows: answers, wrong, account }
}

/** Also as "Non-Aktif". */
function findStatus(text: string): AnswerRow['ke'] | undefined {
  return Object.entries(STATUS).find(([word]) => headingKey(word) === headingKey(text))?.[1]
}

export function wordOf({ ke }: AnswerRow): string {
  return Object.entries(STATUS).find(([, status]) => status === ke)?.[0] ?? ''
}

/** The answers as a CSV with our own columns. */
export function writeBpjsAnswer(rows: readonly AnswerRow[]): string {
  const lines = rows.map((row) => [`${row.perkara_id}-${row.urutan}`, row.nik, wordOf(row), row.keterangan])
  return [['acuan', 'nik', 'status', 'keterangan'], ...lines].map(csvLine).join('')
}
