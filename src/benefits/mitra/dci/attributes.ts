import { type RawBuilder, sql } from 'kysely'
import { isDate } from '../../../platform/lib/date.ts'
import { type KolomMitra, maySee, type Mitra } from '../mitra.ts'
import type { Filter, Operator } from './filter.ts'
import type { Places, RegencySql, SortKey } from './find-people.ts'
import { Refused } from './refused.ts'

/**
 * What can be asked and sorted by. The SQL sees `r`, a person or family with a place in a programme, and `i`, that person's record.
 * A caller's words never become SQL: names choose from this list, and values are parameters.
 */
interface Attribute {
  /** The partner must be allowed to see this, or its answers would tell. */
  kolom: KolomMitra | null
  type: 'integer' | 'date' | 'text'
  sql: RegencySql
  pattern: RegExp
  /** The register's own code for a value. */
  codes?: Readonly<Record<string, string>>
}

const NUMBER = /^-?\d{1,6}(\.\d{1,6})?$/
const DATE = /^\d{4}-\d{2}-\d{2}$/

/** Members of the family whom the partner may see: protected ones are hidden by the database. */
const GROUP_SIZE: RegencySql = (kode_kabkota) => sql`(
  select greatest(1, count(*))::int from anggota_keluarga g
  join individu o on o.individu_id = g.individu_id and o.kode_kabkota = g.kode_kabkota
  where g.keluarga_id = r.keluarga_id and g.kode_kabkota = ${kode_kabkota} and g.sampai is null
    and o.status_hidup = 'hidup')`
const RANK: RegencySql = (kode_kabkota) => sql`(
  select d.desil from desil d where d.keluarga_id = r.keluarga_id and d.kode_kabkota = ${kode_kabkota}
  order by d.tanggal desc, d.versi desc limit 1)`
const AGE: RegencySql = () =>
  sql`extract(year from age((jam() at time zone 'Asia/Jakarta')::date, i.tanggal_lahir))::int`

const ATTRIBUTES: Readonly<Record<string, Attribute>> = {
  poverty_score: { kolom: 'desil', type: 'integer', sql: RANK, pattern: NUMBER },
  group_size: { kolom: 'keluarga', type: 'integer', sql: GROUP_SIZE, pattern: NUMBER },
  age: { kolom: 'tanggal_lahir', type: 'integer', sql: AGE, pattern: NUMBER },
  birth_date: { kolom: 'tanggal_lahir', type: 'date', sql: () => sql`i.tanggal_lahir`, pattern: DATE },
  sex: {
    kolom: 'jenis_kelamin',
    type: 'text',
    sql: () => sql`i.jenis_kelamin`,
    pattern: /^[LP]$/,
    codes: { male: 'L', female: 'P' },
  },
  registration_date: {
    kolom: null,
    type: 'date',
    sql: () => sql`(left(r.sejak, 7) || '-01')::date`,
    pattern: DATE,
  },
}

/** Other names for the same. */
const ALIASES: ReadonlyMap<string, string> = new Map([
  ...([
    ['desil', 'poverty_score'],
    ['gender', 'sex'],
    ['dob', 'birth_date'],
    ['date_of_birth', 'birth_date'],
  ] as const),
  ...(['district', 'region', 'village', 'kode_wilayah'] as const).map((name) => [name, 'location'] as const),
  ...(['programme', 'programme_identifier'] as const).map((name) => [name, 'program'] as const),
])

/**
 * Regions and programmes that must hold for every answer, taken out of a filter, so that indexes find them. Within the partner's
 * permission. Throws Refused for a region or programme outside of it.
 */
export function narrow(mitra: Mitra, filter: Filter | null): Places {
  const places = { wilayah: mitra.wilayah, program: mitra.program }
  for (const one of filter ? requiredIn(filter) : []) {
    if (one.operator !== 'eq') continue
    const name = nameOf(one.attribute)
    if (name === 'program') {
      const asked = programsOf(mitra, one.values)
      places.program = places.program.filter((program) => asked.includes(program))
    }
    if (name === 'location') places.wilayah = within(places.wilayah, regionsOf(mitra, one.values))
  }
  return places
}

type Comparison = Extract<Filter, { kind: 'compare' }>

function requiredIn(filter: Filter): Comparison[] {
  if (filter.kind === 'compare') return [filter]
  return filter.kind === 'and' || (filter.kind === 'or' && filter.parts.length === 1)
    ? filter.parts.flatMap(requiredIn)
    : []
}

/** The smaller one of each two regions of which one lies in the other. */
function within(wilayah: readonly string[], asked: readonly string[]): string[] {
  return wilayah.flatMap((own) =>
    asked.flatMap((kode) => (kode.startsWith(own) ? kode : own.startsWith(kode) ? own : [])),
  )
}

function nameOf(attribute: string): string {
  const name = attribute.toLowerCase()
  return ALIASES.get(name) ?? name
}

function regionsOf(mitra: Mitra, values: readonly string[]): string[] {
  return values.map((value) => {
    const kode = value.replaceAll('.', '')
    if (!/^(\d{2}|\d{4}|\d{6}|\d{10})$/.test(kode))
      throw refuse('location: write the code of a region, such as 3201')
    const isNear = maySee(mitra, { kode_wilayah: kode }) || mitra.wilayah.some((own) => own.startsWith(kode))
    if (!isNear) throw refuse(`location: ${kode} is outside of your permission`)
    return kode
  })
}

function programsOf(mitra: Mitra, values: readonly string[]): readonly string[] {
  const odd = values.find((program) => !maySee(mitra, { program }))
  if (odd !== undefined) throw refuse('program: this one is outside of your permission')
  return values
}

const refuse = (message: string) => new Refused('rjct.filter.invalid', message)

/** A filter as a condition on `r` and `i`. Throws Refused for what the partner may not ask. */
export function compileFilter(mitra: Mitra, filter: Filter): RegencySql {
  switch (filter.kind) {
    case 'not': {
      const part = compileFilter(mitra, filter.part)
      return (kode) => sql`not (${part(kode)})`
    }
    case 'and':
    case 'or': {
      const parts = filter.parts.map((one) => compileFilter(mitra, one))
      if (parts.length === 0) return () => sql`true`
      const between = filter.kind === 'and' ? sql` and ` : sql` or `
      return (kode) =>
        sql.join(
          parts.map((part) => sql`(${part(kode)})`),
          between,
        )
    }
    case 'compare':
      return compileComparison(mitra, filter)
  }
}

const SIGNS: Readonly<Record<Exclude<Operator, 'eq' | 'ne'>, RawBuilder<unknown>>> = {
  ...{ lt: sql`<`, le: sql`<=`, gt: sql`>`, ge: sql`>=` },
}

function compileComparison(mitra: Mitra, { attribute, operator, values }: Comparison): RegencySql {
  const name = nameOf(attribute)
  if (name === 'location' || name === 'program') {
    if (operator !== 'eq' && operator !== 'ne') throw refuse(`${attribute}: only equal, or one of a list`)
    const fits =
      name === 'program'
        ? sql`r.program = any (${programsOf(mitra, values)}::text[])`
        : sql.join(
            regionsOf(mitra, values).map((kode) => sql`starts_with(r.kode_desa, ${kode})`),
            sql` or `,
          )
    return () => (operator === 'eq' ? fits : sql`not (${fits})`)
  }
  const known = findAttribute(mitra, attribute, refuse)
  const read = values.map((value) => readValue(attribute, known, value))
  // 2.5 is between two tenths, so the comparison is one of numbers, not of whole ones
  const type = sql.raw(known.type === 'integer' ? 'numeric' : known.type)
  if (operator === 'eq' || operator === 'ne') {
    const fits: RegencySql = (kode) => sql`${known.sql(kode)} = any (${read}::${type}[])`
    return operator === 'eq' ? fits : (kode) => sql`not (${fits(kode)})`
  }
  return (kode) => sql`${known.sql(kode)} ${SIGNS[operator]} ${read[0]}::${type}`
}

function findAttribute(mitra: Mitra, attribute: string, refuseWith: (message: string) => Refused): Attribute {
  const name = nameOf(attribute)
  const known = Object.hasOwn(ATTRIBUTES, name) ? ATTRIBUTES[name] : undefined
  if (!known) throw refuseWith(`unknown attribute: ${attribute.slice(0, 50)}`)
  if (known.kolom !== null && !maySee(mitra, { kolom: known.kolom }))
    throw refuseWith(`${name}: outside of your permission`)
  return known
}

function readValue(attribute: string, { pattern, codes = {} }: Attribute, value: string): string {
  const read = Object.hasOwn(codes, value) ? (codes[value] ?? value) : value
  if (!pattern.test(read)) throw refuse(`${attribute}: this value can't be read`)
  if (pattern === DATE && !isDate(read)) throw refuse(`${attribute}: no such day`)
  return read
}

/** What to order by, after the partner's `sort`. Throws Refused. */
export function compileSort(
  mitra: Mitra,
  sort: readonly { attribute_name: string; sort_order?: string }[],
): SortKey[] {
  return sort.map(({ attribute_name, sort_order }) => ({
    sql: findAttribute(mitra, attribute_name, (message) => new Refused('rjct.sort.invalid', message)).sql,
    isDescending: sort_order === 'desc',
  }))
}
