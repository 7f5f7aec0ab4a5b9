import { isDate } from '../../../platform/lib/date.ts'
import { checkJsonLimits } from '../../../platform/lib/json-limits.ts'
import type { Flags, DataPadan, DukcapilAnswer, PadanColumn, PersonAsked } from '../pemadanan.ts'
import { readFlag } from '../berkas/read-remark.ts'
import { type Baris, readServiceRemarks, UNKNOWN, UNREAD } from './read-service-remarks.ts'

const NIK = /^\d{16}$/

/** Is the person with this NIK too young for a KTP-el? `theirs`: the birth date in the answer. */
export type IsChild = (nik: string, theirs: string | null) => boolean
const NO_CHILD: IsChild = () => false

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
 * one. A row that is not understood is no match. Throws a SyntaxError for an invalid answer.
 */
export function readAnswers(text: string, isChild = NO_CHILD): Map<string, DukcapilAnswer> {
  return readContent(text, 'data', isChild)
}

/** Parses the answer of the contract `cocok`: whether each sent column agrees. */
export function readMatches(text: string, isChild: IsChild): Map<string, DukcapilAnswer> {
  return readContent(text, 'cocok', isChild)
}

/** The rows of an answer with every value as text, and the calls that the service says are left. */
export function readRows(text: string): { rows: Baris[]; callsLeft: string | null } {
  const parsed = parseNumbersAsText(text)
  if (!isRecord(parsed) || !Array.isArray(parsed.content))
    throw new SyntaxError('not an answer of the civil registry')
  return { rows: parsed.content.map(toBaris), callsLeft: toText(parsed['quotaLimiter'] ?? null) }
}

function readContent(text: string, kontrak: 'data' | 'cocok', isChild: IsChild): Map<string, DukcapilAnswer> {
  const { rows } = readRows(text)
  if (!rows.every((baris) => NIK.test(baris.NIK ?? ''))) throw new SyntaxError('an answer without a NIK')
  const byNik = [...Map.groupBy(rows, (baris) => baris.NIK ?? '')]
  return new Map(byNik.map(([nik, own]) => [nik, readPerson(kontrak, nik, own, isChild)]))
}

/** The rows about one NIK as one answer. */
export function readPerson(
  kontrak: 'data' | 'cocok',
  nik: string,
  rows: readonly Baris[],
  isChild: IsChild,
): DukcapilAnswer {
  const distinct = new Map(rows.map((baris) => [JSON.stringify(baris), baris]))
  const answers = [...distinct.values()].map((baris) => {
    const said = readServiceRemarks(baris, isChild(nik, readCivilDate(baris.TGL_LHR ?? '')))
    if (said) return said
    const isBare = Object.entries(baris).every(
      ([name, value]) => !value || value === nik || name === 'RESPONSE_CODE',
    )
    if (isBare) return UNKNOWN
    return kontrak === 'data' ? toData(baris) : toFlags(baris)
  })
  const unclear =
    answers.find(({ keadaan }) => keadaan === 'gangguan') ?? answers.find((one) => one === UNREAD)
  return unclear ?? (answers.length > 1 ? { keadaan: 'ganda' } : (answers[0] ?? UNKNOWN))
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

/** A value that is there but can't be read is not the same as none: it might differ from ours. A masked one is none. */
function toData(sent: Baris): DukcapilAnswer {
  const baris = Object.fromEntries(Object.entries(sent).filter(([, value]) => !isWithheld(value ?? '')))
  const data: DataPadan = {
    no_kk: baris.NO_KK && NIK.test(baris.NO_KK) ? baris.NO_KK : null,
    nama_lengkap: baris.NAMA_LGKP ?? '',
    tanggal_lahir: readCivilDate(baris.TGL_LHR ?? ''),
    jenis_kelamin: readJenisKelamin(baris.JENIS_KLMIN ?? ''),
    nama_ibu_kandung: baris.NAMA_LGKP_IBU || null,
  }
  const isLost = COLUMNS.some(([kolom, nama]) => data[kolom] === null && baris[nama] !== undefined)
  const hasName = /\p{L}/u.test(data.nama_lengkap) && readFlag(data.nama_lengkap) === null
  return hasName && !isLost ? { keadaan: 'aktif', data } : UNREAD
}

function toFlags(baris: Baris): DukcapilAnswer {
  const flags: Flags = {}
  for (const [kolom, nama] of COLUMNS) {
    const text = baris[nama]
    if (!text) continue
    const flag = readFlag(text)
    if (flag === null) return UNREAD
    flags[kolom] = flag
  }
  return Object.keys(flags).length > 0 ? { keadaan: 'dibandingkan', flags } : UNREAD
}

/** Nothing, zeros as in `0000-00-00`, or a mask as in `SITI A*****` and `SITI AMXXXX`. */
function isWithheld(value: string): boolean {
  return /^([-0 :./]*|null|n\/a)$|[*#•●…]|x{3}|_{2}|\?{2}|\.{3}/i.test(value)
}

const BULAN = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']

/** yyyy-MM-dd, dd-MM-yyyy and d-MMM-yyyy, the formats that clients of the service have seen; null for anything else. */
export function readCivilDate(text: string): string | null {
  const iso = /^(\d{4}-\d\d-\d\d)(?!\d)/.exec(text)?.[1]
  if (iso) return isDate(iso) ? iso : null
  const [, hari, bulan, tahun] = /^(\d{1,2})-(\d\d|[A-Za-z]{3})-(\d{4})$/.exec(text) ?? []
  if (!hari || !bulan || !tahun) return null
  const nomor = /\d/.test(bulan) ? Number(bulan) : BULAN.indexOf(bulan.toLowerCase()) + 1
  const date = `${tahun}-${String(nomor).padStart(2, '0')}-${hari.padStart(2, '0')}`
  return isDate(date) ? date : null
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
