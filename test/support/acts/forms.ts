import assert from 'node:assert/strict'
import type { FastifyInstance } from 'fastify'
import { type TProperties, type TSchema, Type } from 'typebox'
import { tokenOf } from '../office-client.ts'

/** Field values that can't be derived from the schema, by field name. */
export type Samples = Readonly<Record<string, unknown>>

/** A valid input for these fields: all required ones, and those in the samples. */
export function sampleOf(fields: TProperties, samples: Samples): Record<string, unknown> {
  const asked = Object.entries(fields).filter(([name, schema]) => name in samples || !Type.IsOptional(schema))
  return Object.fromEntries(asked.map(([name, schema]) => [name, samples[name] ?? sample(schema, samples)]))
}

function sample(schema: TSchema, samples: Samples): unknown {
  if (Type.IsEnum(schema)) return schema.enum[0]
  if (Type.IsObject(schema)) return sampleOf(schema.properties, samples)
  if (Type.IsArray(schema)) return [sample(schema.items, samples)]
  if (Type.IsBoolean(schema)) return true
  if (Type.IsInteger(schema)) return 'minimum' in schema ? schema.minimum : 1
  return 'Kata yang cukup panjang untuk dibaca orangnya.'
}

/** Field names as in a form: `sasaran.nama_lengkap`, `kunjungan.0.tanggal`. */
export function flatten(input: object, at = ''): [string, string][] {
  return Object.entries(input).flatMap(([name, value]: [string, unknown]) =>
    Array.isArray(value) && value.every((one) => typeof one === 'string')
      ? value.map((one): [string, string] => [at + name, one])
      : typeof value === 'object' && value !== null
        ? flatten(value, `${at}${name}.`)
        : [[at + name, String(value)] as [string, string]],
  )
}

/** Opens a page, fills in its form, and sends it to the form's address, like a browser without scripts. */
export async function fillForm(
  app: FastifyInstance,
  who: Parameters<typeof tokenOf>[0],
  url: string,
  typed: readonly [string, string][],
  action = url,
) {
  const cookie = `petugas=${tokenOf(who)}`
  const shown = await app.inject({ url, headers: { cookie, accept: 'text/html' } })
  assert.equal(shown.statusCode, 200, url)
  const hidden = shown.body.matchAll(/<input type="hidden" name="([^"]+)" value="([^"]*)"/g)
  const form = new Map(
    [...hidden].map(([, name = '', value = '']) => [name, value.replaceAll('&quot;', '"')]),
  )
  for (const [name, value] of typed) {
    assert.ok(shown.body.includes(`name="${name}"`), `${url} asks for no ${name}`)
    form.set(name, value)
  }
  const headers = {
    ...{ cookie, accept: 'text/html', origin: 'http://localhost:80' },
    'content-type': 'application/x-www-form-urlencoded',
  }
  const payload = new URLSearchParams([...form]).toString()
  const answer = await app.inject({ method: 'POST', url: action, headers, payload })
  const problem = /role="alert">[\s\S]*?<\/ul>/.exec(answer.body)?.[0].replaceAll(/<[^>]+>/g, ' ')
  assert.ok([200, 303].includes(answer.statusCode), `${url}: ${answer.statusCode} ${problem ?? answer.body}`)
  return answer
}
