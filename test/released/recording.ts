import { readFileSync, writeFileSync } from 'node:fs'
import { parse } from 'csv-parse/sync'
import { fileOf, type Kept } from './kept-file.ts'
import type { Answer } from './site.ts'

/** For each call of a client, the facts about its answer that a program can rely on. */
export type Recording = Map<string, string[]>

/** Of these texts, and of every number, the value is kept. Of any other field only the type is. */
const VALUES =
  /(^|\.)(status|code|kode|tahap|jenis|tindakan|ke|action|ack_status|status_reason_code|program|periode|kode_desa|keadaan_catatan|birth_date|given_name|value)$/
/** Lists of cases and people, whose length is kept. */
const COUNTED = /(^|\.)(perkara|daftar|reg_records|member_list|tanpa_orang)$/
/** The columns that say who is on a list, and with what. */
const CELLS = /^(baris|kode|nik|nama_lengkap|kode_desa|perubahan|program|periode|angka|jumlah|per)$/

/** The status, the media type, and the fields of JSON or the columns and rows of CSV. */
export function describeAnswer({ status, type, bytes, json }: Answer): string[] {
  const fields = type === 'text/csv' ? describeTable(bytes) : describeJson(json, '')
  return [`HTTP ${status}`, ...(type === '' ? [] : [type]), ...new Set(fields.toSorted())]
}

function describeJson(value: unknown, path: string): string[] {
  if (Array.isArray(value)) {
    const list = COUNTED.test(path) ? `${path}[]=${value.length}` : `${path}[]`
    return [list, ...value.flatMap((one) => describeJson(one, `${path}[]`))]
  }
  if (value === null) return [path]
  if (typeof value === 'object')
    return Object.entries(value).flatMap(([name, one]) => describeJson(one, path ? `${path}.${name}` : name))
  const isKept = typeof value === 'number' || VALUES.test(path)
  return [isKept ? `${path}=${JSON.stringify(value)}` : `${path}:${typeof value}`]
}

/** Each column with its position and whether any row fills it, and the rows in any order. */
function describeTable(bytes: Buffer): string[] {
  const options = { bom: true, delimiter: [',', ';'], relax_column_count: true }
  const [head = [], ...rows]: string[][] = parse(bytes, options)
  return [
    ...head.map((name, at) => `${at + 1} ${name}${rows.some((row) => row[at]) ? ':filled' : ''}`),
    `rows=${rows.length}`,
    ...rows.map((row) => `row=${row.filter((_, at) => CELLS.test(head[at] ?? '')).join()}`),
  ]
}

/** The exit code and the lines of standard output, without the ids and secrets of this run. */
export function describeOutput(code: number, stdout: string): string[] {
  const plain = stdout.replaceAll(/[\w-]{32,}/g, 'ID')
  const lines = plain.split('\n').map((line) => line.replaceAll(/\s+/g, ' ').trim())
  return [`exit ${code}`, ...new Set(lines.filter(Boolean))]
}

/**
 * What held in `then` and does not in `now`, as `call -> fact`. An answer may gain fields, and an empty field a value.
 * Where the status differs, only that is named.
 */
export function findLosses(then: Recording, now: Recording): string[] {
  return [...then].flatMap(([name, [status, ...facts]]) => {
    const [today = 'not called', ...given] = now.get(name) ?? []
    // 0.1.0 wrote workbooks with a package that is no longer installed
    if (status === 'HTTP 503' && today === 'HTTP 200') return []
    if (today !== status) return [`${name} -> ${status}, now ${today}`]
    const isFilled = (fact: string) =>
      !fact.includes('=') &&
      given.some((one) => one.startsWith(fact) && /^[:=.[]/.test(one.slice(fact.length)))
    return facts
      .filter((fact) => !given.includes(fact) && !isFilled(fact))
      .map((fact) => `${name} -> ${fact}`)
  })
}

export function writeRecording(kept: Kept, recording: Recording): void {
  writeFileSync(
    fileOf(kept, 'client.tsv'),
    [...recording].map((line) => `${line.flat().join('\t')}\n`).join(''),
  )
}

export function readRecording(kept: Kept): Recording {
  const lines = readFileSync(fileOf(kept, 'client.tsv'), 'utf8').trim().split(/\r?\n/)
  return new Map(lines.map((line) => line.split('\t')).map(([name = '', ...facts]) => [name, facts]))
}
