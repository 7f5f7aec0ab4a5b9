import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { writeOpus } from './ogg-opus.ts'
import type { AudioLanguage } from './audio.ts'

/** By language, each recorded sentence with its sound: the Opus packets, each after its length, in Base64. */
export const SENTENCES_FILE = new URL('../../../../data/suara/kalimat.json', import.meta.url)

/** The longest page has about fifty sentences. */
const MOST_SENTENCES = 90

export type Sentences = Readonly<Record<AudioLanguage, Readonly<Record<string, string>>>>

/** By their code in an address. Split into packets only when asked for: a buffer for each is larger than its sound. */
const RECORDED: ReadonlyMap<string, Buffer> = new Map(
  Object.entries(readSentences()).flatMap(([bahasa, sounds]) =>
    Object.entries(sounds).map(([text, sound]) => [codeOf(bahasa, text), Buffer.from(sound, 'base64')]),
  ),
)

export function readSentences(): Sentences {
  return JSON.parse(readFileSync(SENTENCES_FILE, 'utf8'))
}

/** "NIK" sounds different in each language. */
function codeOf(bahasa: string, text: string): string {
  return createHash('sha256').update(`${bahasa} ${text}`).digest('base64url').slice(0, 7)
}

/** The address of a recording that reads these sentences one after the other. Null: nobody recorded them. */
export function speechOf(bahasa: AudioLanguage, sentences: readonly string[]): string | null {
  const codes = sentences.map((text) => codeOf(bahasa, text)).filter((code) => RECORDED.has(code))
  return codes.length === 0 ? null : `/suara/kalimat?kode=${codes.join('.')}`
}

/** The recording at such an address; null when a sentence of it is unknown. */
export function readSpeech(kode: string): Buffer | null {
  const found = kode.split('.').map((code) => RECORDED.get(code))
  if (found.length > MOST_SENTENCES || found.includes(undefined)) return null
  return writeOpus(found.flatMap((one) => (one ? openPackets(one) : [])))
}

function openPackets(bytes: Buffer): Buffer[] {
  const packets: Buffer[] = []
  for (let at = 0; at < bytes.length;) {
    const end = at + 2 + bytes.readUInt16LE(at)
    packets.push(bytes.subarray(at + 2, end))
    at = end
  }
  return packets
}

/** The same in the other direction, for the file. */
export function sealPackets(packets: readonly Buffer[]): string {
  return Buffer.concat(
    packets.flatMap((packet) => {
      const length = Buffer.alloc(2)
      length.writeUInt16LE(packet.length)
      return [length, packet]
    }),
  ).toString('base64')
}
