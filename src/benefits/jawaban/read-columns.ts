import type { FieldFault } from '../../platform/lib/field-fault.ts'
import { readCell } from '../../core/penduduk/cell.ts'
import { findKolom, type Kolom } from '../../intake/impor/read/column-names.ts'
import { headingKey } from '../../platform/lib/formats/table-head.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { DTKS } from '../penetapan/rule.ts'
import { type Jawaban, MINISTRY_PROGRAMS } from './jawaban.ts'

/** Where the columns of an answer stand; -1: the file has none. */
export interface Columns extends Record<(typeof PLAIN)[number], number> {
  /** The programme's own column. An empty cell there is no listing. */
  own: number
  /** Columns such as "Status" or "Hasil". */
  status: number[]
  reason: number[]
}

const PLAIN = [
  'nik',
  'no_kk',
  'nama_lengkap',
  'tanggal_lahir',
  'kode_desa',
  'desil',
  'program_usulan',
] as const satisfies Kolom[]
const STATUS = /^(status|hasil|keputusan|jawaban|kepesertaan)/
const REASON = /^(alasan|keterangan|ket$|catatan|sebab)/

/** Problem masukan.tidak_sah for a file that can't be an answer. */
export function wrongFile(galat: FieldFault): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { berkas_jawaban: galat })
}

/** What a heading means: a column of an import, or one with the answer or its reason. */
export function nameOfHeading(heading: string): string {
  const key = headingKey(heading)
  return findKolom(heading) || (STATUS.test(key) || REASON.test(key) ? key : '')
}

/** Is this row the names of the columns? */
export function isHead(cells: readonly string[]): boolean {
  return cells.some((cell) => ['nik', 'no_kk'].includes(findKolom(cell)))
}

/** Reads the names of the columns as an import does, and finds those that say who receives. */
export function readColumns(
  head: readonly string[],
  { program, cakupan }: Pick<Jawaban, 'program' | 'cakupan'>,
): Columns {
  const known = head.map(findKolom)
  const names = head.map(headingKey)
  const about = head.map(programOfHeading)
  const where = (is: (name: string, at: number) => boolean) =>
    names.flatMap((name, at) => (is(name, at) ? at : []))
  for (const kolom of ['nik', 'no_kk', 'desil'] as const)
    if (known.indexOf(kolom) !== known.lastIndexOf(kolom))
      throw wrongFile({ key: 'galat.jawaban_kolom_ganda', tertulis: head[known.lastIndexOf(kolom)] ?? '' })
  const [own = -1, second] = where((_, at) => about[at] === program)
  if (second !== undefined)
    throw wrongFile({ key: 'galat.jawaban_kolom_ganda', tertulis: head[second] ?? '' })
  const columns: Columns = {
    nik: known.indexOf('nik'),
    no_kk: known.indexOf('no_kk'),
    // the head's name may stand beside the member's, and a guess would doubt every row
    nama_lengkap:
      known.indexOf('nama_lengkap') === known.lastIndexOf('nama_lengkap')
        ? known.indexOf('nama_lengkap')
        : -1,
    tanggal_lahir: known.indexOf('tanggal_lahir'),
    kode_desa: known.indexOf('kode_desa'),
    desil: known.indexOf('desil'),
    program_usulan: program === DTKS ? -1 : known.indexOf('program_usulan'),
    own,
    status: where((name, at) => STATUS.test(name) && known[at] === '' && about[at] === null),
    reason: where((name) => REASON.test(name) && name !== 'alasanusulan'),
  }
  const other = about.find((one) => one !== null && one !== DTKS)
  if (own < 0 && other && program !== DTKS && columns.program_usulan < 0)
    throw wrongFile({ key: 'galat.jawaban_program_lain', tertulis: other })
  if (cakupan !== 'lengkap' && own < 0 && columns.status.length === 0 && columns.desil < 0)
    throw wrongFile('galat.jawaban_tanpa_status')
  return columns
}

/** The programme that a heading or a cell names: "PKH", "Sembako", "Status PBI-JK". */
export function programOfHeading(text: string): string | null {
  const name = readCell(text).replace(/^(status|program|bansos|kepesertaan)[\s_.]*/i, '')
  const kode = (findKolom(name) || name.replaceAll(' ', '_')).toUpperCase()
  if (kode === 'DTSEN') return DTKS
  const found = MINISTRY_PROGRAMS.find(
    ({ program, nama }) => program === kode || nama.toLowerCase() === text.toLowerCase(),
  )
  return found?.program ?? null
}
