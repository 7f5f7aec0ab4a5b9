import { checkJsonLimits } from '../../platform/lib/json-limits.ts'
import type { Flags, DataPadan, DukcapilAnswer, OtherAnswer, PadanColumn, PersonAsked } from './pemadanan.ts'
import { isReason, readFlag, readRemark } from './read-remark.ts'

/** One person as the registry's service sends them; every value is text. */
type Baris = Readonly<Record<string, string | null>>

const NIK = /^\d{16}$/
const UNREADABLE: DukcapilAnswer = { keadaan: 'gangguan' }

/** Our columns and their names in the service. */
const COLUMN_NAMES: Readonly<Record<PadanColumn, string>> = {
  nama_lengkap: 'NAMA_LGKP',
  tanggal_lahir: 'TGL_LHR',
  jenis_kelamin: 'JENIS_KLMIN',
  no_kk: 'NO_KK',
  nama_ibu_kandung: 'NAMA_LGKP_IBU',
}
const COLUMNS = Object.entries(COLUMN_NAMES) as readonly [PadanColumn, string][]

/** The request body: only NIKs, or (contract `cocok`) our data of each person without unknown fields. */
export function writeQuestion(kontrak: 'data' | 'cocok', orangList: readonly PersonAsked[]): unknown {
  if (kontrak === 'data') return { NIK: orangList.map(({ nik }) => nik) }
  const content = orangList.map((orang) =>
    Object.fromEntries([
      ['NIK', orang.nik],
      ...COLUMNS.flatMap(([kolom, nama]) => {
        // a date of which we know only the year would not agree with an exact date
        const isVague = kolom === 'tanggal_lahir' && orang.presisi_tanggal !== 'hari'
        return orang[kolom] && !isVague ? [[nama, orang[kolom]]] : []
      }),
    ]),
  )
  return { content }
}

/**
 * Parses the answer of the contract `data` without losing digits: a NIK may come as a JSON number, and NIKs from
 * Papua are above 2^53, so numbers are read as text. Different rows for one NIK give `ganda`; identical rows count as
 * one. A row that is not understood gives `gangguan`. Throws a SyntaxError for an invalid answer.
 */
export function readAnswers(text: string): Map<string, DukcapilAnswer> {
  return readContent(text, toData)
}

/** Parses the answer of the contract `cocok`: whether each sent column agrees. */
export function readMatches(text: string): Map<string, DukcapilAnswer> {
  return readContent(text, toFlags)
}

/** The rows of an answer with every value as text, and the calls that the service says are left. */
export function readRows(text: string): { rows: Baris[]; callsLeft: string | null } {
  const parsed = parseNumbersAsText(text)
  if (!isRecord(parsed) || !Array.isArray(parsed.content))
    throw new SyntaxError('not an answer of the civil registry')
  return { rows: parsed.content.map(toBaris), callsLeft: toText(parsed['quotaLimiter'] ?? null) }
}

function readContent(text: string, read: (baris: Baris) => DukcapilAnswer): Map<string, DukcapilAnswer> {
  const rows = new Map<string, string>()
  const answers = new Map<string, DukcapilAnswer>()
  for (const baris of readRows(text).rows) {
    const nik = baris.NIK ?? ''
    if (!NIK.test(nik)) throw new SyntaxError('an answer without a NIK')
    const row = JSON.stringify(baris)
    if (rows.get(nik) === row) continue
    const answer = toAnswer(baris, read)
    if (answer === UNREADABLE || answers.get(nik) === UNREADABLE) answers.set(nik, UNREADABLE)
    else answers.set(nik, rows.has(nik) ? { keadaan: 'ganda' } : answer)
    rows.set(nik, row)
  }
  return answers
}

type ParseWithSource = (
  text: string,
  revive: (key: string, value: unknown, context?: { source?: string }) => unknown,
) => unknown

function parseNumbersAsText(text: string): unknown {
  checkJsonLimits(text)
  const parse: ParseWithSource = JSON.parse
  return parse(text, (_key, value, context) => (typeof value === 'number' ? context?.source : value))
}

/** The values of RESPONSE_CODE that clients of the service have seen beside a remark. */
const CODES: ReadonlyMap<string, OtherAnswer> = new Map([
  ['11', 'meninggal'],
  ['12', 'ganda'],
  ['13', 'nik_tidak_ditemukan'],
  ['14', 'nik_nonaktif'],
  ['15', 'nik_tidak_ditemukan'],
])
const NO_FAULT = /^(0*|200)$/

/** A remark that we don't know may be about our account or our quota, so it says nothing about the person. */
function toAnswer(baris: Baris, read: (baris: Baris) => DukcapilAnswer): DukcapilAnswer {
  const remark = readRemark(baris.RESPON ?? '')
  if (remark === null || remark === 'tidak_sesuai') return UNREADABLE
  if (isReason(remark)) return { keadaan: remark }
  const code = baris.RESPONSE_CODE ?? ''
  const coded = CODES.get(code)
  if (coded) return { keadaan: coded }
  if (!NO_FAULT.test(code)) return UNREADABLE
  if (/belum\s+rekam/i.test(baris.EKTP_STATUS ?? '')) return { keadaan: 'belum_rekam' }
  return read(baris)
}

/** A value that is there but can't be read is not the same as none: it might differ from ours. */
function toData(baris: Baris): DukcapilAnswer {
  const data: DataPadan = {
    no_kk: baris.NO_KK && NIK.test(baris.NO_KK) ? baris.NO_KK : null,
    nama_lengkap: baris.NAMA_LGKP ?? '',
    tanggal_lahir: readCivilDate(baris.TGL_LHR ?? ''),
    jenis_kelamin: readJenisKelamin(baris.JENIS_KLMIN ?? ''),
    nama_ibu_kandung: baris.NAMA_LGKP_IBU || null,
  }
  const isLost = COLUMNS.some(([kolom, nama]) => data[kolom] === null && !isEmpty(baris[nama]))
  const hasName = /\p{L}/u.test(data.nama_lengkap) && readFlag(data.nama_lengkap) === null
  return hasName && !isLost ? { keadaan: 'aktif', data } : UNREADABLE
}

function toFlags(baris: Baris): DukcapilAnswer {
  const flags: Flags = {}
  for (const [kolom, nama] of COLUMNS) {
    const text = baris[nama]
    if (!text) continue
    const flag = readFlag(text)
    if (flag === null) return UNREADABLE
    flags[kolom] = flag
  }
  return Object.keys(flags).length > 0 ? { keadaan: 'dibandingkan', flags } : UNREADABLE
}

function isEmpty(value: string | null | undefined): boolean {
  return /^[-0]*$/.test(value ?? '')
}

const BULAN = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']

/** yyyy-MM-dd, dd-MM-yyyy and d-MMM-yyyy, the formats that clients of the service have seen; null for anything else. */
export function readCivilDate(text: string): string | null {
  const iso = /^(\d{4}-\d\d-\d\d)(?!\d)/.exec(text)?.[1]
  if (iso) return iso
  const [, hari, bulan, tahun] = /^(\d{1,2})-(\d\d|[A-Za-z]{3})-(\d{4})$/.exec(text) ?? []
  if (!hari || !bulan || !tahun) return null
  const nomor = /\d/.test(bulan) ? Number(bulan) : BULAN.indexOf(bulan.toLowerCase()) + 1
  return nomor === 0 ? null : `${tahun}-${String(nomor).padStart(2, '0')}-${hari.padStart(2, '0')}`
}

function readJenisKelamin(text: string): 'L' | 'P' | null {
  if (/^(1|l|laki[ -]*laki|pria)$/i.test(text)) return 'L'
  return /^(2|p|perempuan|wanita)$/i.test(text) ? 'P' : null
}

/** The NIKs in a message of the registry, as text or as JSON numbers. Throws a SyntaxError for an invalid message. */
export function readNikList(text: string): string[] {
  const parsed = parseNumbersAsText(text)
  const list = isRecord(parsed) ? parsed.NIK : undefined
  if (!Array.isArray(list) || !list.every((nik) => typeof nik === 'string' && NIK.test(nik)))
    throw new SyntaxError('not a list of NIKs')
  return list
}

function toBaris(item: unknown): Baris {
  if (!isRecord(item)) throw new SyntaxError('not an answer of the civil registry')
  return Object.fromEntries(Object.entries(item).map(([name, value]) => [name.toUpperCase(), toText(value)]))
}

function toText(value: unknown): string | null {
  if (value === null) return null
  return typeof value === 'string' ? value.trim() : JSON.stringify(value)
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
