import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { TOPICS, type Topic } from './help.ts'

const FOLDER = new URL('../../../../data/suara/', import.meta.url)

/** Languages for which we have a computer voice. */
export const AUDIO_LANGUAGES = ['id', 'en'] as const satisfies readonly Bahasa[]
export type AudioLanguage = (typeof AUDIO_LANGUAGES)[number]

/** The easy-to-read text of a topic, one sentence per line, or the full text. */
export const VERSI = ['mudah', 'lengkap'] as const
export type Versi = (typeof VERSI)[number]

/** A help text that also has a recording. */
export interface Audio {
  bahasa: AudioLanguage
  /** `id-mudah-hak`: its URL under /suara, and its file name in data/suara. */
  nama: string
  text: string
  /** SHA-256 of the text in hex. A recording of an older text is never played. */
  sidik: string
}

/** Every help text that has a recording. */
export function listAudio(): Audio[] {
  return AUDIO_LANGUAGES.flatMap((bahasa) =>
    TOPICS.flatMap((topik) =>
      VERSI.map((versi) => {
        const text = textOf(bahasa, topik, versi)
        const sidik = createHash('sha256').update(text).digest('hex')
        return { bahasa, nama: nameAudio(bahasa, topik, versi), text, sidik }
      }),
    ),
  )
}

/** In which language a page is read aloud: its own, or Indonesian when there is no voice for that. The page says so. */
export function spokenOn(bahasa: Bahasa): AudioLanguage {
  return AUDIO_LANGUAGES.find((one) => one === bahasa) ?? 'id'
}

/** The recording for a page. */
export function nameAudio(bahasa: Bahasa, topik: Topic, versi: Versi): string {
  return `${spokenOn(bahasa)}-${versi}-${topik}`
}

function textOf(bahasa: AudioLanguage, topik: Topic, versi: Versi): string {
  const { judul, mudah, bagian } = wordsIn(bahasa).bantuan.topik[topik]
  const lines = versi === 'mudah' ? mudah : bagian.flatMap((satu) => [satu.judul, ...satu.isi])
  return [judul, ...lines].join('\n')
}

/** Opus in Ogg. Null when there is no recording of the current text. */
export function readAudio({ nama, sidik }: Audio): Buffer | null {
  return readSidik()[nama] === sidik ? readFileSync(new URL(`${nama}.opus`, FOLDER)) : null
}

/** From which texts the stored recordings were made: name → SHA-256 of the text. */
export function readSidik(): Readonly<Record<string, string>> {
  const read: Readonly<Record<string, string>> = JSON.parse(
    readFileSync(new URL('suara.json', FOLDER), 'utf8'),
  )
  return read
}
