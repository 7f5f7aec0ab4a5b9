import assert from 'node:assert/strict'
import { hash } from 'node:crypto'
import type { FastifyInstance } from 'fastify'
import { type TProperties, type TSchema, Type } from 'typebox'
import { eraseIndividu } from '../../../src/records/individu/erasure/erase-individu.ts'
import { crawl } from '../pages/crawl.ts'
import { type Found, findMarkers, watchDerivedKeys } from './find-markers.ts'
import { tokenOf } from '../office-client.ts'
import { act, type OfficerName, type Regency } from '../regency.ts'
import { fillDerived } from '../bnba/derived.ts'

/** Unique words for a test to enter, and the search for them. */
export class Markers {
  readonly #regency: Regency
  readonly #derivedKeys: ReturnType<typeof watchDerivedKeys>
  /** Each marker, and where it was entered. */
  readonly #labels = new Map<string, string>()

  constructor(regency: Regency) {
    this.#regency = regency
    this.#derivedKeys = watchDerivedKeys(regency.setara.keystore)
  }

  /** A word that passes for a name, and that no spelling rule changes. */
  word(label: string): string {
    const bytes = [...hash('sha256', label, 'buffer').subarray(0, 6)]
    return this.keep(label, `Zu${bytes.map((n) => `${'bglmnrst'[n % 8]}${'aiu'[(n >> 3) % 3]}`).join('')}`)
  }

  /** A value that must have a certain form, such as a NIK. */
  keep(label: string, value: string): string {
    this.#labels.set(value, label)
    return value
  }

  /** Labels and places of the markers that the database has now. */
  async find(): Promise<Found[]> {
    const { testDb, setara } = this.#regency
    const found = await findMarkers(testDb, setara.keystore, [...this.#labels.keys()], this.#derivedKeys())
    return found.map(({ marker, place }) => ({ marker: this.#labels.get(marker) ?? marker, place }))
  }

  /** The control: the labels of markers that the search does not find. */
  async findMissing(): Promise<string[]> {
    const found = new Set((await this.find()).map(({ marker }) => marker))
    return [...this.#labels.values()].filter((label) => !found.has(label))
  }

  /** The labels of the markers in a page or a download. */
  in(text: string): string[] {
    const lower = text.toLowerCase()
    return [...this.#labels].flatMap(([marker, label]) =>
      lower.includes(marker.toLowerCase()) ? [label] : [],
    )
  }
}

/** The input with a marker in each field that takes any text, at any depth. `isKept`: fields that are left as they are. */
export function markFields(
  fields: TProperties,
  input: Readonly<Record<string, unknown>>,
  mark: (name: string) => string,
  isKept: (name: string) => boolean,
): Record<string, unknown> {
  const marked = Object.entries(fields).map(([name, schema]): [string, unknown] => {
    const value = input[name]
    const inside = (of: TProperties, one: unknown) =>
      markFields(of, Object(one), (own) => mark(`${name}.${own}`), isKept)
    if (isKept(name)) return [name, value]
    if (takesAnyText(schema)) return [name, mark(name)]
    if (Type.IsObject(schema) && value) return [name, inside(schema.properties, value)]
    const items = Type.IsArray(schema) ? schema.items : undefined
    if (!Type.IsObject(items)) return [name, value]
    const list = Array.isArray(value) ? value : Object.values(items.properties).every(takesAnyText) && [{}]
    return [name, list ? list.map((one) => inside(items.properties, one)) : value]
  })
  return { ...input, ...Object.fromEntries(marked.filter(([, value]) => value !== undefined)) }
}

function takesAnyText(schema: TSchema): boolean {
  if (!Type.IsString(schema) || 'format' in schema) return false
  return !('pattern' in schema) || new RegExp(String(schema.pattern), 'u').test('Zubagila')
}

/** Erases these people one by one, as `orang hapus` does. */
export async function eraseAll(regency: Regency, individuIds: readonly string[]): Promise<void> {
  // so that their names stand in the derived rows too
  await fillDerived(regency)
  for (const id of individuIds) await act(regency, 'sistem', (a) => eraseIndividu(a, id))
}

/**
 * Opens these addresses, and every kind of page and download that they lead to. Returns the labels of the markers that
 * they show. None may fail, and only the address of one person or case may say that it was erased.
 */
export async function readPages(
  app: FastifyInstance,
  markers: Markers,
  nama: OfficerName,
  starts: readonly string[],
): Promise<string[]> {
  const cookies = { petugas: tokenOf(nama) }
  const visits = await crawl(app, starts, { cookies, within: /^\/petugas/, together: 1 })
  const failed = visits.filter(
    ({ url, statusCode }) => statusCode >= 500 || (statusCode === 410 && !OF_ONE.test(url)),
  )
  assert.deepEqual(
    failed.map(({ url, statusCode }) => `${nama}: ${url} ${statusCode}`),
    [],
  )
  return visits.flatMap(({ url, body }) => markers.in(body).map((label) => `${label} at ${url}`))
}

const OF_ONE = /(individu|keluarga|dokumen|foto)(\/|_id=)[0-9a-f-]{36}|\/lembar$/
