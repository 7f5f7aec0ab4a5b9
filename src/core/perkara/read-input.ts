import { type TObject, type TProperties, type TSchema, Type } from 'typebox'
import { Value } from 'typebox/value'
import { Problem } from '../../platform/lib/problem.ts'
import type { AnyAct, CaseInput, OfficeInput, Sent } from './act.ts'
import { Uuid } from './fields.ts'

export const strict = (properties: TProperties): TObject =>
  Type.Object(properties, { additionalProperties: false })

export function isUuidText(text: unknown): boolean {
  return Value.Check(Uuid, text)
}

/** The fields for this outcome. When an act has only one outcome, `ke` is optional. */
export function outcomeFields({ ke }: AnyAct, outcome: string): TProperties {
  const literal = Type.Literal(outcome)
  return { ke: Object.keys(ke).length === 1 ? Type.Optional(literal) : literal, ...ke[outcome] }
}

/**
 * The validated input for one case, or a Problem. `isParaf`: the sender only initials the act, so the other fields
 * are not needed: the officer who completes the act fills them in.
 */
export function readInput(declared: AnyAct, sent: Partial<CaseInput>, isParaf = false): CaseInput | Problem {
  const outcomes = Object.keys(declared.ke)
  const { ke = outcomes.length === 1 ? (outcomes[0] ?? '') : '' } = sent
  if (!outcomes.includes(ke)) return new Problem('masukan.tidak_sah', {}, undefined, { ke: 'galat.enum' })
  const which = { perkara_id: Uuid, peristiwa_id: Uuid, urutan: Type.Optional(Type.Integer()) }
  const input = { ...sent, ke }
  const asked = { ...declared.fields, ...outcomeFields(declared, ke) }
  const own = isParaf ? Type.Partial(Type.Object(asked)).properties : asked
  return findFaults(strict({ ...which, ...own }), input) ?? (input as CaseInput)
}

export function readOffice<F extends TProperties>(fields: F, sent: Sent): OfficeInput<F> {
  const faults = findFaults(strict({ peristiwa_id: Uuid, ...fields }), sent)
  if (faults) throw faults
  return sent as OfficeInput<F>
}

/** `galat.<keyword>` is the key of the message beside each invalid field. */
function findFaults(schema: TObject, sent: object): Problem | null {
  if (Value.Check(schema, sent)) return null
  const errors = Value.Errors(schema, sent).flatMap((error) => {
    const at = error.instancePath.slice(1).replaceAll('/', '.')
    if (error.keyword === 'additionalProperties') return []
    const missing = error.keyword === 'required' ? error.params.requiredProperties : ['']
    return missing.map((name) => [[at, name].filter(Boolean).join('.'), `galat.${error.keyword}`] as const)
  })
  return new Problem('masukan.tidak_sah', {}, undefined, Object.fromEntries(errors))
}

type Body = Readonly<Record<string, unknown>>

/**
 * Reads these fields from a form. Their names have the prefix `at`; the rows of a list have names like `name.0.`,
 * `name.1.`. Empty fields are treated as not sent.
 */
export function readForm(properties: TProperties, body: Body, at: string): object {
  const typed = Object.entries(properties).flatMap(([name, schema]: [string, TSchema]) => {
    const value = readField(schema, body, at + name)
    return value === undefined ? [] : [[name, convert(schema, value)]]
  })
  return Object.fromEntries(typed) as object
}

const WHOLE = /^(?:Rp\.? ?)?(-?\d+|[1-9]\d{0,2}(?:\.\d{3})+)(?:,00?|,-)?$/i

/** 600.000 is six hundred thousand. What is no whole number stays text and is refused: 1.5 is never cut to 1. */
function convert(schema: TSchema, value: unknown): unknown {
  // the fields of a group are converted already
  if (Type.IsObject(schema) || (Type.IsArray(schema) && Type.IsObject(schema.items))) return value
  if (!Type.IsInteger(schema) || typeof value !== 'string') return Value.Convert(schema, value)
  const [, digits] = WHOLE.exec(value) ?? []
  return digits === undefined ? value : Number(digits.replaceAll('.', ''))
}

function readField(schema: TSchema, body: Body, name: string): unknown {
  if (Type.IsObject(schema)) {
    const value = readForm(schema.properties, body, `${name}.`)
    return Object.keys(value).length > 0 ? value : undefined
  }
  if (Type.IsArray(schema) && Type.IsObject(schema.items)) return readRows(schema.items, body, name)
  const sent = [body[name]].flat().filter((one) => typeof one === 'string')
  if (Type.IsRecord(schema)) return sent[0] ? readRecord(sent[0]) : undefined
  // a file's text stays as it is, because its checksum comes along
  if ('contentMediaType' in schema) return sent[0] === '' ? undefined : sent[0]
  const filled = sent.map((one) => one.replaceAll('\r\n', '\n').trim()).filter((one) => one !== '')
  return Type.IsArray(schema) ? filled : filled[0]
}

/** A form carries a field of names and values as one text: a query with spaces between its parts. */
export function formatRecord(record: Readonly<Record<string, string>>): string {
  return new URLSearchParams(record).toString().replaceAll('&', ' ')
}

export function readRecord(text: string): Record<string, string> {
  return Object.fromEntries(new URLSearchParams(text.replaceAll(' ', '&')))
}

function readRows({ properties }: TObject, body: Body, name: string): object[] {
  const rows: object[] = []
  for (let n = 0; Object.keys(body).some((key) => key.startsWith(`${name}.${n}.`)); n++)
    rows.push(readForm(properties, body, `${name}.${n}.`))
  // boxes that nobody ticked read as an empty list
  return rows.filter((row) => Object.values(row).flat().length > 0)
}
