import type { Act } from '../../../platform/audit/act.ts'
import { readDateCell } from '../../../platform/lib/formats/table/cell-values.ts'
import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import { say } from '../../../platform/lib/language.ts'
import type { SeenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { saysNone } from '../../../core/penduduk/cells/cell.ts'
import {
  openSentTable,
  type ReadRow,
  type ReadTable,
  readRows,
  type TableKind,
  type TableRow,
} from '../../../core/table/read-table.ts'
import { type Answered, openReading } from '../../../core/table/table-act.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import { LIST_REFUSALS } from '../../../core/table/vocabulary/list-refusals.ts'
import { NAME_HEADINGS } from '../../../records/linkage/compare/judge-name.ts'
import { isMasked } from '../../../platform/lib/fields/nik.ts'

export const PESERTA_FIELD = 'peserta_bpjs'

type Column = 'nik' | 'nama' | 'status' | 'segmen' | 'tanggal_nonaktif' | 'keterangan'

// No number is in either: some of BPJS's programs write 0 for active, others 1.
const ACTIVE = /^((peserta|masih)?aktif|active|ya|y|terdaftar)$/
const INACTIVE =
  /^(peserta|ybs)?(sudah|sdh|telah)?((non|tidak|tdk)aktif|dinonaktif|inactive|meninggal|wafat|almh?$|almarhum(ah)?$|keluar(?!ga)|dihapus|berhenti|dihentikan)/
const NO = /^(tidak|tdk|t|n)$/
const OF_STATE = /^(pbi|pbijkn?|pbiapbn|pbijkapbn|apbn|penerimabantuaniuran(apbn)?)$/
const NOT_OF_STATE = /^(ppu|pbpu|bp$|mandiri|pekerja|bukanpekerja|pegawai|pns|nonpbi|bukanpbi)/
const OF_REGION = /apbd|pemda|daerah|jamkesda/
const BY_REGION = 'bukan_pbi_daerah'
const SEGMENT = /\b(pbi|pbpu|ppu|apb[nd])\b/i
const STATUS_LIKE = /status|^sts|^stat|^fla?g|aktif|kepesertaan|mutasi|hapus|meninggal|kematian/
const ABOUT_OTHER = /kawin|nikah|hamil|disabil|kerja|hubungan|keluarga|pisat|lahir/
const AGAINST = /non.?aktif|tidak aktif|dihapus|penghapusan|meninggal|\bkeluar\b|mutasi/i
const NO_DATE = /^(0000|1900|1970)-|[-/.](0000|1900|1970)\b/

/** Null for a word that says neither. */
function isActive(word: string): boolean | null {
  const key = headingKey(word)
  if (ACTIVE.test(key)) return true
  return INACTIVE.test(key) || NO.test(key) ? false : null
}

/** Who pays: a worker's employer and a member's own money are no place of the state's. */
function isOfState(word: string): boolean | null {
  const key = headingKey(word)
  if (OF_STATE.test(key)) return true
  return NOT_OF_STATE.test(key) ? false : null
}

/** The region pays for this segment as aid, and not as an employer. */
export function isOfRegion(word: string): boolean {
  const key = headingKey(word)
  return OF_REGION.test(key) && !/apbn|ppu|pns|pegawai/.test(key)
}

const saysInactive = (text: string) => INACTIVE.test(headingKey(text))

function isOut(column: Column | '', word: string): boolean {
  if (column === 'status') return isActive(word) === false
  return column === 'segmen' ? isOfState(word) === false : column === 'keterangan' && saysInactive(word)
}

function pesertaTable(): TableKind<Column> {
  const choicesOf = (...values: string[]) =>
    values.map((nilai) => ({ nilai, label: say(`tabel.peserta.arti.${nilai}`) }))
  return {
    field: PESERTA_FIELD,
    door: 'peserta',
    grants: true,
    refusals: LIST_REFUSALS,
    columns: ['nik'],
    takesFirst: ['nama'],
    others: ['nama', 'status', 'segmen', 'tanggal_nonaktif', 'keterangan'],
    headings: {
      nama: NAME_HEADINGS,
      status: 'statuspeserta statuskepesertaan statusaktif statuskeaktifan statusbpjs statusjkn statuspbi',
      segmen: 'segmenpeserta segmenkepesertaan jenispeserta jeniskepesertaan',
      tanggal_nonaktif: 'tglnonaktif tmtnonaktif tanggalpenonaktifan',
      keterangan: 'ket catatan',
    },
    forAll: { status: choicesOf('aktif', 'nonaktif') },
    words: {
      status: { choices: choicesOf('aktif', 'nonaktif'), isKnown: (word) => isActive(word) !== null },
      segmen: {
        choices: choicesOf('pbi', BY_REGION, 'bukan_pbi'),
        isKnown: (word) => isOfState(word) !== null,
        guess: (word) => (isOfRegion(word) ? BY_REGION : null),
      },
    },
    status: { column: 'status', choices: choicesOf('nonaktif') },
    against: AGAINST,
    isOut: (column, cell) => isOut(column, cell) || (column === 'tanggal_nonaktif' && Boolean(readEnd(cell))),
    dates: ['tanggal_nonaktif'],
    mistakenFor: ['pembayaran', 'usulan', 'penduduk'],
    verdict: {
      columns: ['status', 'tanggal_nonaktif'],
      others: ['segmen'],
      tellOut: (counted) => say('tabel.peserta.akibat', counted),
      doubt: doubtColumn,
      effect: ({ filled: jumlah }, as, words) =>
        as === 'tanggal_nonaktif' && jumlah > 0 ? say('tabel.peserta.terisi', { jumlah }) : words,
    },
    missing: (lacking) => (lacking.includes('nik') ? 'galat.kolom_nik' : 'galat.tabel_bertanya'),
  }
}

/** A column that may say who is not insured. */
function doubtColumn(
  { judul, words, rows, filled }: SeenColumn,
  { named }: { named: Column | '' },
): Column[] {
  const key = headingKey(judul)
  const isStatusLike = named !== '' || (STATUS_LIKE.test(key) && !ABOUT_OTHER.test(key))
  if (/tgl|tanggal|tmt|date/.test(key)) return AGAINST.test(judul) ? ['tanggal_nonaktif'] : []
  if (named === 'segmen' || /segmen/.test(key) || mixesSegments(words)) return ['segmen']
  if (filled === rows && words.every(({ text }) => isActive(text))) return []
  if (words.some(({ text }) => saysInactive(text)))
    return filled === rows ? ['status'] : ['status', 'keterangan']
  return isStatusLike ? ['status'] : []
}

/** "Mandiri" is a bank too, and "PNS" a job: they count beside a word of BPJS's own. */
function mixesSegments(words: SeenColumn['words']): boolean {
  const texts = words.map(({ text }) => text)
  return texts.some((text) => isOfState(text) === false) && texts.some((text) => SEGMENT.test(text))
}

interface SentList extends Answered {
  tanggal: string
  peserta_bpjs: string
}

export async function openPeserta(act: Act, sent: SentList): Promise<Reading<Column>> {
  return openReading(act, await openSentTable(act, PESERTA_FIELD, sent.peserta_bpjs), pesertaTable(), sent)
}

/** `rows`: whom the state insures on the list's day. `inactive`: the others. Problem masukan.tidak_sah. */
export async function readPeserta(
  act: Act,
  sent: SentList,
): Promise<ReadTable<Column> & { inactive: ReadRow<Column>[] }> {
  const reading = await openPeserta(act, sent)
  const read = await readRows(reading, pesertaTable(), {
    kinds: { nik: 'identity', tanggal_nonaktif: 'date' },
    skips: 'always',
    unique: 'nik',
    check({ nik, status, segmen, tanggal_nonaktif }, fault, has) {
      if (!/^[0-9]{16}$/.test(nik) && !isMasked(nik)) fault('nik', 'galat.enam_belas')
      if (has('status') && isActive(status) === null) fault('status', 'galat.status_peserta')
      if (segmen !== '' && isOfState(segmen) === null) fault('segmen', 'galat.segmen_peserta')
      if (readEnd(tanggal_nonaktif) === undefined) fault('tanggal_nonaktif', 'galat.hari')
    },
  })
  const isInsured = ({ status, segmen, tanggal_nonaktif, keterangan }: TableRow<Column>) =>
    isActive(status) !== false &&
    isOfState(segmen) !== false &&
    !saysInactive(keterangan) &&
    (readEnd(tanggal_nonaktif) ?? '9999') > sent.tanggal
  return { ...read, rows: read.rows.filter(isInsured), inactive: read.rows.filter((row) => !isInsured(row)) }
}

/** The day on which an insurance ends; null for none, undefined for a cell that is no day. */
function readEnd(cell: string): string | null | undefined {
  if (cell === '' || saysNone(cell) || NO_DATE.test(cell)) return null
  return readDateCell(cell, 'hari') ?? readDateCell(cell, 'bulan') ?? undefined
}
