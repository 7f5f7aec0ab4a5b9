import { hash } from 'node:crypto'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { LIMITS } from '../../../../platform/lib/limits.ts'
import { Refused, USER_AGENT } from '../gateway/carrier.ts'
import { callWhatsapp, credentialsOf, findPhoneNumberId, type WhatsappOptions } from './whatsapp.ts'

const Located = Type.Object({
  url: Type.String(),
  sha256: Type.Optional(Type.String()),
  file_size: Type.Optional(Type.Union([Type.Number(), Type.String()])),
})
/** Meta's addresses are valid for five minutes. */
const DOWNLOAD_MS = 120_000
/** A provider's refusals of an id, where it does not pass on Meta's code. */
const UNKNOWN_ID = /^whatsapp\.http_(?:400|404|410)$/
const META_FILES = /\.(?:fbsbx\.com|fbcdn\.net|whatsapp\.net|facebook\.com)$/

/**
 * The file that a webhook named, in the two steps of the Cloud API: its id gives an address, and that gives the bytes. Null
 * when it is too large. Throws when it has not come whole: a permanent Refused when asking again is of no use.
 */
export async function downloadMedia(options: WhatsappOptions, media_id: string): Promise<Buffer | null> {
  const api = new URL(options.alamat)
  const phone_number_id = findPhoneNumberId(options.alamat)
  api.pathname = `${api.pathname.replace(/\/\d*$/, '')}/${encodeURIComponent(media_id)}`
  if (phone_number_id !== '') api.searchParams.set('phone_number_id', phone_number_id)
  const located = await callWhatsapp(options, api, null).catch((error: unknown) => {
    throw error instanceof Refused && UNKNOWN_ID.test(error.code) ? new Refused(error.code, true) : error
  })
  if (!Value.Check(Located, located)) throw new Refused('whatsapp.jawaban_asing')
  const size = Number(located.file_size)
  if (size > LIMITS.rekamanBytes) return null
  const answer = await fetch(chooseAddress(api, new URL(located.url)), {
    headers: { ...USER_AGENT, ...credentialsOf(options) },
    redirect: 'manual',
    signal: AbortSignal.timeout(DOWNLOAD_MS),
  })
  if (answer.status !== 200 || !answer.body) {
    await answer.body?.cancel()
    // after 404, Meta says to ask for a new address
    throw new Refused(`whatsapp.http_${answer.status}`, answer.status === 410)
  }
  const bytes = await readLimited(answer.body)
  if (bytes && !isWhole(bytes, size, located.sha256)) throw new Refused('whatsapp.berkas_rusak')
  return bytes
}

/** The token goes only to who issued it. A provider names Meta's address, and serves the same path itself. */
function chooseAddress(api: URL, file: URL): URL {
  if (file.origin === api.origin) return file
  if (file.protocol !== 'https:' || !META_FILES.test(file.hostname))
    throw new Refused('whatsapp.alamat_asing')
  return api.hostname === 'graph.facebook.com' ? file : new URL(api.origin + file.pathname + file.search)
}

async function readLimited(body: AsyncIterable<Uint8Array>): Promise<Buffer | null> {
  const chunks: Uint8Array[] = []
  let length = 0
  for await (const chunk of body) {
    length += chunk.length
    if (length > LIMITS.rekamanBytes) return null
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

/** The hash comes in hexadecimal or in base64. Without one, the size must do. */
function isWhole(bytes: Buffer, size: number, sha256: string | undefined): boolean {
  if (!sha256) return !(bytes.length < size)
  const sidik = hash('sha256', bytes, 'buffer')
  return sidik.equals(Buffer.from(sha256, 'hex')) || sidik.equals(Buffer.from(sha256, 'base64'))
}
