import multipart, { type Multipart, type MultipartFile, type MultipartValue } from '@fastify/multipart'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { checkLimit, LIMITS } from '../lib/limits.ts'
import { Problem } from '../lib/problem.ts'

/** Texts by name, a list for a name that came more than once, and a file as its bytes. An empty file is left out. */
export type Form = Readonly<Record<string, string | readonly string[] | Buffer>>

/** A form with a large file: the fields before it, its name, and its bytes as they arrive. */
export interface Upload {
  fields: ReadonlyMap<string, string>
  name: string
  chunks: AsyncGenerator<Buffer>
}

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The limit that a refusal names, where the body may be larger than its file. */
    fileBytes?: number
  }
}

export interface FileRouteLimit {
  bodyLimit: number
  config: { fileBytes: number }
}

/**
 * A body's size, in files. `asText`: base64 is a third longer. `drained`: a larger file is read and dropped
 * (`readFormAround`), so that its page can come back.
 */
const ROOM = { asBytes: 1, asText: 1.5, drained: 20 } as const

/** Options of a route that takes a file of this size, and other fields around it. */
export function limitToFile(fileBytes: number, sent: keyof typeof ROOM = 'asBytes'): FileRouteLimit {
  return { bodyLimit: fileBytes * ROOM[sent] + LIMITS.formBytes, config: { fileBytes } }
}

/** For each field before a large file. */
const FIELD_BYTES = 10_000
const SHORT_FIELD_BYTES = 100_000
const SHORT_FORM_PARTS = 150

/**
 * Lets the routes of a scope take forms with files (RFC 7578), up to each route's `bodyLimit`. Nothing is read before
 * `readForm` or `readUpload` is called, and nothing is written to disk.
 */
export function acceptFiles(scope: FastifyInstance): void {
  // `watchSize` limits the whole form, and with it every part
  const limits = { fileSize: Infinity, fieldSize: Infinity, parts: Infinity }
  scope.register(multipart, {
    limits,
    preservePath: true,
    isPartAFile: (_field, _type, name) => name !== undefined,
  })
  scope.addHook('onSend', async (_request, reply) => {
    // the rest of the body is never read, so the connection is of no further use
    if (reply.statusCode === 413) reply.header('connection', 'close')
  })
}

/** The same, and such a form is the request's body, as a form without files is. */
export function acceptForms(scope: FastifyInstance): void {
  acceptFiles(scope)
  scope.addHook('preValidation', async (request) => {
    if (isFileForm(request)) request.body = await readForm(request)
  })
}

/** Whether a form with files was sent to a route that accepts them. */
export function isFileForm(request: FastifyRequest): boolean {
  return 'isMultipart' in request && request.isMultipart()
}

/** Reads a whole form into memory. Problems: masukan.terlalu_besar; masukan.tidak_sah when it is cut off or damaged. */
export async function readForm(request: FastifyRequest): Promise<Form> {
  const overflow = watchSize(request, new Problem('masukan.terlalu_besar'))
  return Promise.race([overflow, collect(request.parts())]).catch((error: unknown) => {
    throw refusalOf(error)
  })
}

/**
 * The same for a short form with one file. A file of more than `fileBytes` is left out instead of refusing the form, so
 * that its texts are not lost. No more than that is held in memory. `formBytes` is for a route whose own limit must
 * stay small, because it also takes forms without a file.
 */
export async function readFormAround(
  request: FastifyRequest,
  fileBytes: number,
  formBytes = request.routeOptions.bodyLimit,
): Promise<{ form: Form; isTooLarge: boolean }> {
  const overflow = watchSize(request, new Problem('masukan.terlalu_besar'), formBytes)
  const limits = { fileSize: fileBytes + 1, files: 1, fieldSize: SHORT_FIELD_BYTES, parts: SHORT_FORM_PARTS }
  const options = { limits, throwFileSizeLimit: false }
  const read = await Promise.race([overflow, collect(request.parts(options))]).catch((error: unknown) => {
    throw refusalOf(error)
  })
  const kept = Object.entries(read).filter(
    ([, value]) => !Buffer.isBuffer(value) || value.length <= fileBytes,
  )
  return { form: Object.fromEntries(kept), isTooLarge: kept.length < Object.keys(read).length }
}

const fileNames = new WeakMap<Buffer, string>()

/** What its sender called a file of a `Form`. */
export function findFileName(file: unknown): string | undefined {
  return Buffer.isBuffer(file) ? fileNames.get(file) : undefined
}

async function collect(parts: AsyncIterable<Multipart>): Promise<Form> {
  const form: Record<string, string | string[] | Buffer> = {}
  let count = 0
  for await (const part of parts) {
    count += 1
    checkLimit('listItems', count)
    if (part.type === 'file') {
      const bytes = await part.toBuffer()
      fileNames.set(bytes, part.filename)
      if (bytes.length > 0) form[part.fieldname] = bytes
      continue
    }
    const text = textOf(part)
    const known = form[part.fieldname]
    if (known === undefined || known === '') form[part.fieldname] = text
    else if (Array.isArray(known) && text !== '') known.push(text)
    else if (typeof known === 'string' && text !== '') form[part.fieldname] = [known, text]
  }
  if (count === 0) throw new Problem('masukan.tidak_sah')
  return form
}

/**
 * Reads a form up to its file, which is never held in memory and must be the last part. Problems, also from `chunks`:
 * `tooLarge`; masukan.tidak_sah when the form is cut off, damaged or has no file.
 */
export async function readUpload(request: FastifyRequest, tooLarge: Problem): Promise<Upload> {
  const overflow = watchSize(request, tooLarge)
  const parts = request.parts({ limits: { fieldSize: FIELD_BYTES, parts: 1_000 } })
  const fields = new Map<string, string>()
  const next = async () => (await Promise.race([overflow, parts.next()])).value as Multipart | undefined
  try {
    for (let part = await next(); part; part = await next()) {
      if (part.type === 'file') {
        const { file, filename } = part
        overflow.catch(() => file.destroy(tooLarge))
        return { fields, name: filename, chunks: chunksOf(part, next) }
      }
      fields.set(part.fieldname, textOf(part))
    }
  } catch (error) {
    throw refusalOf(error, 'berkas')
  }
  throw new Problem('masukan.tidak_sah', { isian: 'berkas' })
}

async function* chunksOf(
  { file }: MultipartFile,
  next: () => Promise<Multipart | undefined>,
): AsyncGenerator<Buffer> {
  try {
    yield* file
    // only the end of the form shows that the file came whole
    for (let part = await next(); part; part = await next()) if (part.type === 'file') part.file.resume()
  } catch (error) {
    throw refusalOf(error, 'berkas')
  }
}

/** Rejects as soon as the body is larger than the route allows. The plugin itself limits only single parts. */
function watchSize(
  { raw, headers, routeOptions }: FastifyRequest,
  tooLarge: Problem,
  mostBytes = routeOptions.bodyLimit,
): Promise<never> {
  if (Number(headers['content-length']) > mostBytes) throw tooLarge
  return new Promise((_resolve, reject) => {
    let bytes = 0
    raw.on('data', (chunk: Buffer) => {
      bytes += chunk.length
      if (bytes <= mostBytes) return
      raw.unpipe().pause()
      reject(tooLarge)
    })
  })
}

function textOf({ value, valueTruncated }: MultipartValue): string {
  if (typeof value !== 'string' || valueTruncated) throw new Problem('masukan.tidak_sah')
  return value
}

function refusalOf(error: unknown, isian?: string): Problem {
  return error instanceof Problem ? error : new Problem('masukan.tidak_sah', isian ? { isian } : {}, error)
}
