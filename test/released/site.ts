import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type pg from 'pg'
import { setClock } from '../../src/platform/db/schema/clock.ts'
import type { Ended } from '../support/command.ts'

/** The day after the last one that a release's demo of November plays. */
export const FIRST_DAY = '2026-12-03'
export const KABKOTA = '3201'
export const DESA = '3201011001'

/** A running register, served by a release or by today's code. */
export interface Site {
  address: string
  /** Its `SETARA_DATA`. */
  home: string
  /** By the officer's part in the demo. */
  tokens: Record<string, string>
  /** Sets the clock, and looks up ids that an officer reads on a page. */
  owner: pg.Client
  hari: string
  runCommand(argv: readonly string[]): Promise<Ended>
  /** Resolves when the queued jobs are done. */
  settle(): Promise<void>
}

interface Answer {
  status: number
  type: string
  bytes: Buffer
  /** Empty unless the answer is JSON. */
  json: Readonly<Record<string, unknown>> & { hasil?: Readonly<Record<string, string>> }
}

/** A GET, or a POST of JSON or of a file. */
export async function send(site: Site, who: string, path: string, body?: object): Promise<Answer> {
  const headers = new Headers({ authorization: `Bearer ${site.tokens[who]}` })
  const packed = body === undefined ? null : pack(body)
  const method = packed ? 'POST' : 'GET'
  const response = await fetch(`${site.address}${path}`, { method, headers, body: packed })
  const bytes = Buffer.from(await response.arrayBuffer())
  const [type = ''] = response.headers.get('content-type')?.split(';') ?? []
  return {
    status: response.status,
    type,
    bytes,
    json: type.endsWith('json') ? JSON.parse(String(bytes)) : {},
  }
}

function pack(body: object): Blob {
  if (Buffer.isBuffer(body)) return new Blob([new Uint8Array(body)], { type: 'application/octet-stream' })
  return new Blob([JSON.stringify(body)], { type: 'application/json' })
}

/** Calls an act of the officers' API, which must succeed. `label` names the story in a failure. */
export async function callAct(
  site: Site,
  label: string,
  who: string,
  path: string,
  input: object,
): Promise<Answer['json']> {
  const answer = await send(site, who, `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
  assert.equal(answer.status, 200, `${label}: ${who} ${path} ${String(answer.bytes)}`)
  return answer.json
}

/** The first column of a query's rows. */
export async function lookUp({ owner }: Site, text: string, ...values: unknown[]): Promise<string[]> {
  const { rows } = await owner.query<[string]>({ text, values, rowMode: 'array' })
  return rows.map(([value]) => value)
}

export async function turnTo(site: Site, hari: string, hour = '09:00'): Promise<void> {
  site.hari = hari
  await setTime(site.owner, hari, hour)
}

/** Sets the register's clock to an hour in Jakarta. It runs on from there, so that acts keep their order. */
export async function setTime(owner: pg.Client, hari: string, hour: string): Promise<void> {
  const ahead_ms = Date.parse(`${hari}T${hour}+07:00`) - Date.now()
  await setClock(owner, `now() + interval '${Math.round(ahead_ms / 1000)} seconds'`)
}
