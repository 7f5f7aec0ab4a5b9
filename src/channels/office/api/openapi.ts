import { type TProperties, type TSchema, Type } from 'typebox'
import { findWords, say } from '../../../platform/lib/language.ts'
import type { Export } from '../../../core/export/define-export.ts'
import { purposeOf } from '../../../core/export/take-export.ts'
import { ProblemBody, type Operation } from './operations.ts'
import { PROBLEMS } from '../../../platform/lib/problem.ts'

/**
 * The operations as an OpenAPI 3.1 document. Their schemas are already JSON Schema. `others`: paths for other systems, which have
 * keys of their own.
 */
export function describeApi(
  operations: readonly Operation[],
  others: Readonly<Record<string, object>> = {},
): object {
  const paths: Record<string, Record<string, object>> = {}
  for (const one of operations)
    paths[one.path] = { ...paths[one.path], [one.method.toLowerCase()]: describe(one) }
  const tags = [...new Set(operations.map(({ tag }) => tag))]
  return {
    openapi: '3.1.0',
    info: {
      title: 'Setara',
      version: '1',
      description: [say('api.petunjuk'), describeProblems()].join('\n\n'),
    },
    tags: tags.map((name) => ({ name })),
    security: [{ petugas: [] }],
    paths: { ...paths, ...others },
    components: {
      securitySchemes: { petugas: BEARER, mitra: BEARER },
      responses: { masalah: { description: say('api.masalah'), content: PROBLEM } },
    },
  }
}

const BEARER = { type: 'http', scheme: 'bearer' }
const text = { type: 'string' }
const PROBLEM = { 'application/problem+json': { schema: ProblemBody } }
const ROLE = { name: 'Setara-Peran', in: 'header', description: say('api.peran'), schema: text }

function describe({
  method,
  path,
  summary,
  corrections = [],
  roles,
  tag,
  query = {},
  body,
  isFile,
  answer,
}: Operation): object {
  const names = [...path.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => name)
  const name = path.split('/').filter((part) => part !== '' && !part.startsWith('{'))
  const content = isFile ? { '*/*': {} } : { 'application/json': { schema: body && labelFields(body) } }
  return {
    operationId: [method.toLowerCase(), ...name.slice(2)].join('_'),
    summary,
    ...(roles && {
      description: [
        `${say('api.oleh')}: ${roles.map((role) => say(`peran.${role}`)).join(', ')}`,
        ...corrections,
      ].join('\n\n'),
    }),
    tags: [tag],
    parameters: [
      ...names.map((param) => ({ name: param, in: 'path', required: true, schema: text })),
      ...describeQuery(query),
      ROLE,
    ],
    ...((body || isFile) && { requestBody: { required: true, content } }),
    responses: {
      200: { description: say('api.berhasil'), content: { 'application/json': { schema: answer } } },
      default: { $ref: '#/components/responses/masalah' },
    },
  }
}

/** A list in Markdown. */
function describeProblems(): string {
  const lines = Object.entries(PROBLEMS).map(
    ([code, { pesan, status }]) => `- \`${code}\` (${status}): ${pesan}`,
  )
  return [`## ${say('api.kode')}`, say('api.masalah'), lines.join('\n')].join('\n\n')
}

/** Gives each field the label that it has on the officers' form. */
function labelFields(schema: TSchema): object {
  if (Type.IsUnion(schema)) return { ...schema, anyOf: schema.anyOf.map(labelFields) }
  if (!Type.IsObject(schema)) return schema
  const fields = Object.entries(schema.properties).map(([name, one]) => [
    name,
    { description: findWords(name), ...one },
  ])
  return { ...schema, properties: Object.fromEntries(fields) }
}

/** An export answers a token at the address of its link. */
export function describeExports(exports: readonly Export[]): Record<string, object> {
  const paths = exports.map((one) => {
    const get = {
      operationId: `get_ekspor_${one.name}`,
      summary: say(purposeOf(one) ? 'api.ekspor_nama' : 'api.ekspor'),
      description: `${say('api.oleh')}: ${one.roles.map((role) => say(`peran.${role}`)).join(', ')}`,
      tags: ['ekspor'],
      parameters: [
        ...describeQuery(one.params.properties, 'path'),
        ...describeQuery(one.query.properties),
        ROLE,
      ],
      responses: {
        200: { description: say('ekspor.berkas'), content: { '*/*': {} } },
        default: { $ref: '#/components/responses/masalah' },
      },
    }
    return [one.path.replaceAll(/:(\w+)/g, '{$1}'), { get }]
  })
  return Object.fromEntries(paths)
}

function describeQuery(query: TProperties, place = 'query') {
  return Object.entries(query).map(([name, schema]) => ({
    name,
    in: place,
    required: !Type.IsOptional(schema),
    schema,
  }))
}
