import assert from 'node:assert/strict'
import type { TSchema } from 'typebox'
import { Value } from 'typebox/value'

/** The value at this place of an OpenAPI document, as a client reads it from JSON. */
export function schemaAt(paths: object, ...place: readonly string[]): TSchema {
  let at: unknown = JSON.parse(JSON.stringify(paths))
  for (const name of [...place, 'content', 'application/json', 'schema'])
    at = (at as Record<string, unknown> | undefined)?.[name]
  assert.ok(at, `nothing is described at ${place.join(' ')}`)
  return at
}

/** Asserts that a real answer fits its description, and has no field that the description does not name. */
export function assertDescribed(schema: TSchema, answer: unknown): void {
  const closed: TSchema = JSON.parse(JSON.stringify(schema), (_, part) =>
    part?.type === 'object' && part.properties ? { ...part, additionalProperties: false } : part,
  )
  if (!Value.Check(closed, answer)) assert.fail(JSON.stringify([Value.Errors(closed, answer), answer]))
}
