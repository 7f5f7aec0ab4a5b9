import { type Static, Type } from 'typebox'
import { Compile } from 'typebox/compile'
import { headingKey } from './table-head.ts'

/** The places where a table comes in, or goes out. */
export const DOORS = [
  'register',
  'usulan',
  'desil',
  'jawaban',
  'pembayaran',
  'peserta',
  'penyerahan',
  'jawaban_bpjs',
  'pemadanan',
  'petugas',
  'penduduk',
  'medan',
] as const
export type Door = (typeof DOORS)[number]

const MOST_COLUMNS = 500
const MOST_CODES = 200
const STRICT = { additionalProperties: false }
const text = (maxLength: number) => Type.String({ minLength: 1, maxLength, pattern: '^[^\\u0000]*$' })
const Heading = text(200)
const Headings = Type.Array(Heading, { maxItems: MOST_COLUMNS })
const Count = Type.Integer({ minimum: 0 })
const Name = Type.String({ pattern: '^[a-z0-9_]{0,40}$' })

const ColumnSchema = Type.Object(
  {
    /** As the file writes it. Case, spaces and signs don't count. */
    heading: Heading,
    /** The same column in other versions of the file. */
    also: Type.Optional(Headings),
    /** The column of a door. '', and a name that a door doesn't have: known and not read. */
    as: Name,
    /** In place of `as`, at these doors. */
    at: Type.Optional(Type.Partial(Type.Record(Type.Enum(DOORS), Name), STRICT)),
    /** The name of its list in `codes`. */
    codes: Type.Optional(text(40)),
    /** Files of the layout have either list of relations. Their people show which, or the officer is asked. */
    or: Type.Optional(text(40)),
    /** It is not read in a file that has this column. */
    unless: Type.Optional(Heading),
  },
  STRICT,
)

const LayoutSchema = Type.Object(
  {
    id: Type.String({ pattern: '^[a-z0-9-]{1,60}$' }),
    /** For officers: "DTSEN, individu". */
    name: text(80),
    doors: Type.Array(Type.Enum(DOORS), { minItems: 1, uniqueItems: true }),
    /** What was opened, and the date of that evidence. */
    sources: Type.Array(Type.Object({ what: text(400), date: text(40) }, STRICT), { maxItems: 10 }),
    /** A file has all headings of `all`, at least `least` of `marks`, and at most `others` that the layout lacks. */
    recognise: Type.Object(
      { all: Headings, marks: Headings, least: Count, others: Type.Optional(Count) },
      STRICT,
    ),
    /** It lists all of a village's residents, so as proposals it is doubted. */
    census: Type.Optional(Type.Boolean()),
    /** Our columns that are read only when the file has every heading for them. */
    whole: Type.Optional(Type.Array(Type.String())),
    /** Its head has several rows: the title of a group may stand before a heading. */
    grouped: Type.Optional(Type.Boolean()),
    /** A form's export: this sign stands between the groups of a question and its name. */
    paths: Type.Optional(Type.Enum(['/', '-'])),
    columns: Type.Array(ColumnSchema, { maxItems: MOST_COLUMNS }),
    /** Headings that are known and not read. */
    unread: Type.Optional(Headings),
    /** Lists of cell → our word. '-' leaves the cell empty. An empty list says that its numbers are not known. */
    codes: Type.Optional(
      Type.Record(Type.String(), Type.Record(Type.String(), text(100), { maxProperties: MOST_CODES }), {
        maxProperties: MOST_COLUMNS,
      }),
    ),
  },
  STRICT,
)
const Layout = Compile(LayoutSchema)

/** How one kind of file names its columns and writes its codes (docs/reference/layouts.md). */
export type NamedLayout = Static<typeof LayoutSchema>
export type LayoutColumn = Static<typeof ColumnSchema>

/** A layout from its JSON, or the place of its first fault, such as `/columns/3/as`. */
export function readLayout(json: unknown): NamedLayout | { fault: string } {
  if (!Layout.Check(json)) return { fault: Layout.Errors(json)[0]?.instancePath || '/' }
  const { columns, codes = {}, recognise } = json
  const keys = new Set<string>()
  for (const [n, column] of columns.entries()) {
    if ([column.codes, column.or].some((name) => name !== undefined && !Object.hasOwn(codes, name)))
      return { fault: `/columns/${n}/codes` }
    for (const key of new Set([column.heading, ...(column.also ?? [])].map(headingKey))) {
      if (key === '' || keys.has(key)) return { fault: `/columns/${n}/heading` }
      keys.add(key)
    }
  }
  const known = new Set([...columns.map(({ heading }) => heading), ...(json.unread ?? [])])
  const isWhole = [...recognise.all, ...recognise.marks].every((heading) => known.has(heading))
  const isPossible = recognise.least <= recognise.marks.length && recognise.all.length + recognise.least > 0
  return isWhole && isPossible ? json : { fault: '/recognise' }
}
