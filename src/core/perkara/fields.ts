import { type TSchema, type TString, Type } from 'typebox'
import type { Erasure } from '../../platform/keys/file-store.ts'
import { LIMITS } from '../../platform/lib/limits.ts'

/** Fields that many acts use. A field name has the same meaning in all acts of a kind. */
export const Uuid = Type.String({ pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' })
export const Tanggal = Type.String({ pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}$', format: 'date' })
export const Jumlah = Type.Integer({ minimum: 0, maximum: 10_000_000 })
export const Periode = Type.String({ pattern: '^[0-9]{4}-(0[1-9]|1[0-2])$' })
/** A decided list: the first one of its month, or a correction of it, `2026-11.1`. */
export const PeriodeDaftar = Type.String({ pattern: '^[0-9]{4}-(0[1-9]|1[0-2])(\\.[1-9])?$' })
export const KodeDesa = Type.String({ pattern: '^[0-9]{10}$' })
export const KodeKabkota = Type.String({ pattern: '^[0-9]{4}$' })
/** Number of a decree or letter. */
export const Dasar = Type.String({ minLength: 3, maxLength: 200 })
/** A text for the person. The person reads it, so it can't be empty. */
export const Kata = Type.String({ minLength: 1, maxLength: 8000, pattern: '\\S' })
export const Catatan = Type.String({ maxLength: 8000 })
const CITIZEN = 'x-citizen-text'
/** A citizen's own words. They are searched for danger, whoever enters them. */
export const CitizenText = (text: TString = Kata): TString => Type.String({ ...text, [CITIZEN]: true })
/** What a browser offers for a table. Its format follows from its content. */
export const TABLE_FILES = 'text/csv,.csv,.xlsx,.xls,.ods'
/** The type of a field for boundaries, and what a browser offers for it. Their format, too, follows from the content. */
export const SHAPE_TYPE = 'application/geo+json'
export const SHAPE_FILES = '.geojson,.json,.topojson,.sql,.zip'
/** What erasure does to the file of a field. No upload is encrypted with a person's key. */
type FieldErasure = Exclude<Erasure, 'personKey'>
export const ERASURE = 'x-erasure'
const FIELD_ERASURES: readonly FieldErasure[] = ['expires', 'rewritten', 'destroyed', 'nobody']
/** A table as the text of a CSV, or as the name of a stored file in any format; `openSentTable` gives its bytes. */
export const TableField = Type.String({
  minLength: 1,
  maxLength: LIMITS.fileBytes,
  contentMediaType: 'text/csv',
  [ERASURE]: 'rewritten',
})
export const TABLE_PARAMETER =
  /^(kolom|kata|lembar|semua|tersembunyi|dicoret|saring|bagian|rentang|periksa|keliru|jawab(?=\.))(\.[a-z0-9_]{1,40}){0,4}$/
/** The sender's answers about how its table is read, by their parameter. Every act with a `table` has this field. */
export const Bacaan = Type.Record(
  Type.String({ pattern: TABLE_PARAMETER.source }),
  Type.String({ maxLength: 1_000, pattern: '^[^\\u0000]*$' }),
  { maxProperties: 2_000, additionalProperties: false },
)
/**
 * A file of this type. Pages upload it with the form, API clients at POST /api/v1/berkas. The act gets the name
 * of the stored file and reads it with `getFileStore(act).get(...)`.
 */
export const FileField = (contentMediaType: string, erasure: FieldErasure): TString =>
  Type.String({ pattern: '^[0-9a-f]{64}$', contentMediaType, [ERASURE]: erasure })
const LARGE = 'x-large-file'
/** The same for a file that grows with the regency, and may be larger than a scanned letter. */
export const LargeFileField = (contentMediaType: string, erasure: FieldErasure): TString =>
  Type.String({ ...FileField(contentMediaType, erasure), [LARGE]: true })

/** The limit of a field's file; undefined for any other field. */
export function findFileLimit(field: TSchema): 'fileBytes' | 'answerBytes' | undefined {
  if (!('contentMediaType' in field)) return undefined
  return LARGE in field ? 'answerBytes' : 'fileBytes'
}

/** What a field declares for its file; undefined for any other field. */
export function erasureOf(field: TSchema | undefined): FieldErasure | undefined {
  return field && ERASURE in field ? FIELD_ERASURES.find((one) => one === field[ERASURE]) : undefined
}

export function isCitizenText(field: TSchema | undefined): boolean {
  return field !== undefined && CITIZEN in field
}

export const KodeProgram = Type.String({ pattern: '^[A-Z][A-Z0-9_]{1,23}$' })
