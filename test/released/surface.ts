import { createSecretKey } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pino } from 'pino'
import type { Setara } from '../../src/main/assembly/setara.ts'
import { COMMANDS } from '../../src/main/commands/command-list.ts'
import { createSetaraApp } from '../../src/main/server/public-app.ts'
import { type Config, readConfig } from '../../src/main/settings/config.ts'

const KEPT = join(import.meta.dirname, 'surface.tsv')

/** As much of JSON Schema as tells the names of fields and their fixed values. */
interface Schema {
  properties?: Record<string, Schema>
  required?: string[]
  items?: Schema
  anyOf?: Schema[]
  oneOf?: Schema[]
  allOf?: Schema[]
  enum?: unknown[]
  const?: unknown
}
type Content = Record<string, { schema?: Schema }>
interface Operation {
  parameters?: { name: string; in: string }[]
  requestBody?: { content: Content }
  responses?: Record<string, { content?: Content }>
}

/**
 * The names that programs rely on, one line each: OpenAPI's `route`, `takes` (a field of a request), `needs` (one that
 * can't be left out) and `gives` (a field of an answer), then `command`, `flag` and `setting`. A tab stands before the
 * field or flag. No database is opened.
 */
export async function readSurface(): Promise<string[]> {
  const lines = COMMANDS.flatMap(({ nama, opsi = {} }) => [
    `command ${nama}`,
    ...Object.keys(opsi).map((flag) => `flag ${nama}\t--${flag}`),
    ...Object.entries(opsi).flatMap(([flag, { wajib }]) => (wajib ? [`needs ${nama}\t--${flag}`] : [])),
  ])
  // every setting is looked up in the environment
  const ask = (_: object, name: string) => void lines.push(`setting ${name}`)
  const paths = await readOpenApiPaths(readConfig(new Proxy({}, { get: ask })))
  for (const [path, methods] of Object.entries(paths))
    for (const [method, one] of Object.entries(methods)) {
      const route = `${method.toUpperCase()} ${path.replaceAll(/\{\w+\}/g, ':')}`
      lines.push(`route ${route}`, ...describeOperation(route, one))
    }
  return [...new Set(lines)].toSorted()
}

/** The fields of one route share a line of the file. */
export function writeKeptSurface(surface: readonly string[]): void {
  const groups = Map.groupBy(surface, (line) => line.split('\t')[0])
  const lines = [...groups].map(([head, own]) =>
    [head, ...own.flatMap((line) => line.split('\t').slice(1))].join('\t'),
  )
  writeFileSync(KEPT, `${lines.join('\n')}\n`)
}

export function readKeptSurface(): string[] {
  return readFileSync(KEPT, 'utf8')
    .trim()
    .split(/\r?\n/)
    .flatMap((line) => {
      const [head = '', ...fields] = line.split('\t')
      return fields.length === 0 ? [head] : fields.map((field) => `${head}\t${field}`)
    })
}

async function readOpenApiPaths(config: Config): Promise<Record<string, Record<string, Operation>>> {
  const pool = { query: async () => ({ rows: [] }), connect: () => Promise.reject(new Error('no database')) }
  const db = new Proxy({}, { get: () => pool })
  const bytes = Buffer.alloc(32)
  const keystore = new Proxy(
    {},
    { get: (_, name) => () => (name === 'sharedKey' ? createSecretKey(bytes) : bytes) },
  )
  const setara: unknown = { config, db, keystore, log: pino({ level: 'silent' }), purpose: 'nyata', urls: {} }
  const app = createSetaraApp(setara as Setara)
  const described = await app.inject('/api/openapi.json')
  await app.close()
  return described.json().paths
}

function describeOperation(
  route: string,
  { parameters = [], requestBody, responses = {} }: Operation,
): string[] {
  const schemasOf = (content: Content = {}) => Object.values(content).flatMap(({ schema }) => schema ?? [])
  const answers = Object.entries(responses).filter(([status]) => status.startsWith('2'))
  return [
    ...parameters.filter((one) => one.in !== 'path').map(({ name }) => `takes ${route}\t${name}`),
    ...describeFields(
      route,
      schemasOf(requestBody?.content),
      answers.flatMap(([, { content }]) => schemasOf(content)),
    ),
  ]
}

function describeFields(route: string, requests: readonly Schema[], answers: readonly Schema[]): string[] {
  // an answer may stop having a value, such as the code of an error; a request must go on taking it
  const given = answers
    .flatMap((schema) => fieldsOf(schema, ''))
    .filter((field) => !/=|masalah\./.test(field))
  return [
    ...requests.flatMap((schema) => fieldsOf(schema, '')).map((field) => `takes ${route}\t${field}`),
    ...requests.flatMap(requiredOf).map((field) => `needs ${route}\t${field}`),
    ...given.map((field) => `gives ${route}\t${field}`),
  ]
}

function fieldsOf(schema: Schema, path: string): string[] {
  const { properties = {}, items, anyOf = [], oneOf = [], allOf = [] } = schema
  const values = schema.enum ?? (schema.const === undefined ? [] : [schema.const])
  return [
    ...values.map((value) => `${path}=${String(value)}`),
    ...[...anyOf, ...oneOf, ...allOf].flatMap((one) => fieldsOf(one, path)),
    ...(items ? fieldsOf(items, `${path}[]`) : []),
    ...Object.entries(properties).flatMap(([name, one]) => {
      const own = path === '' ? name : `${path}.${name}`
      return [own, ...fieldsOf(one, own)]
    }),
  ]
}

/** Of a choice of bodies, what each of them asks for. */
function requiredOf({ required = [], anyOf }: Schema): string[] {
  const [first = required, ...others] = anyOf?.map(requiredOf) ?? []
  return first.filter((name) => others.every((other) => other.includes(name)))
}
