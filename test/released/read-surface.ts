import { createSecretKey } from 'node:crypto'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { FastifyInstance, RouteOptions } from 'fastify'
import { pino } from 'pino'
import type { Command } from '../../src/main/commands/command.ts'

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
interface Main {
  COMMANDS: readonly Command[]
  readConfig(env: object): object
  createSetaraApp(setara: object): FastifyInstance
}

/**
 * What programs can rely on in the version that stands in `folder`, asked of its own code, one line each: `route`,
 * `takes` (a field of a request), `needs` (one that can't be left out), `gives` (a field of an answer), `command`,
 * `flag` and `setting`. A tab stands before the field or flag. No database is opened.
 */
export async function readSurface(folder: string): Promise<string[]> {
  const main = await loadMain(folder)
  const lines = main.COMMANDS.flatMap(({ nama, opsi = {} }) => [
    `command ${nama}`,
    ...Object.keys(opsi).map((flag) => `flag ${nama}\t--${flag}`),
    ...Object.entries(opsi).flatMap(([flag, { wajib }]) => (wajib ? [`needs ${nama}\t--${flag}`] : [])),
  ])
  // every setting is looked up in the environment
  const ask = (_: object, name: string) => void lines.push(`setting ${name}`)
  const config = main.readConfig(new Proxy({}, { get: ask }))
  for (const purpose of ['nyata', 'contoh']) lines.push(...(await readRoutes(main, config, purpose)))
  return [...new Set(lines)].toSorted()
}

/** The files have moved between versions. */
async function loadMain(folder: string): Promise<Main> {
  const files = ['commands/command-list.ts', 'settings/config.ts', 'server/public-app.ts'].map((path) => {
    const today = join(folder, 'src/main', path)
    return existsSync(today) ? today : join(folder, 'src/main', path.replace(/.*\//, ''))
  })
  return Object.assign({}, ...(await Promise.all(files.map((file) => import(pathToFileURL(file).href)))))
}

async function readRoutes(main: Main, config: object, purpose: string): Promise<string[]> {
  const lines: string[] = []
  const listen = (message: unknown) =>
    (message as { fastify: FastifyInstance }).fastify.addHook('onRoute', (route: RouteOptions) => {
      lines.push(...describeRoute(route))
    })
  const pool = { query: async () => ({ rows: [] }), connect: () => Promise.reject(new Error('no database')) }
  const db = new Proxy({}, { get: () => pool })
  const bytes = Buffer.alloc(32)
  const keystore = new Proxy(
    {},
    { get: (_, name) => () => (name === 'sharedKey' ? createSecretKey(bytes) : bytes) },
  )
  const log = pino({ level: 'silent' })
  subscribe('fastify.initialization', listen)
  const app = main.createSetaraApp({ config, db, keystore, kunci: keystore, log, purpose, urls: {} })
  unsubscribe('fastify.initialization', listen)
  const described = await app.inject('/api/openapi.json')
  await app.close()
  const paths: Record<string, Record<string, Operation>> = described.statusCode === 200
    ? described.json().paths
    : {}
  for (const [path, methods] of Object.entries(paths))
    for (const [method, one] of Object.entries(methods))
      lines.push(...describeOperation(nameOf(method, path), one))
  return lines
}

function describeRoute({ method, url, schema = {} }: RouteOptions): string[] {
  const methods = [method].flat().filter((one) => one !== 'HEAD')
  const {
    body,
    querystring,
    response = {},
  } = schema as { body?: Schema; querystring?: Schema; response?: object }
  return methods.flatMap((one) => {
    const route = nameOf(one, url)
    const requests = [body, querystring].filter((part) => part !== undefined)
    return [`route ${route}`, ...describeFields(route, requests, Object.values(response))]
  })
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

/** The names of parameters and the hashes in the names of scripts are no part of an address. */
export function nameOf(method: string, path: string): string {
  const plain = path.replaceAll(/:\w+|\{\w+\}/g, ':').replace(/-[\w-]{8,}(\.(?:css|js))$/, '-#$1')
  return `${method.toUpperCase()} ${plain}`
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
