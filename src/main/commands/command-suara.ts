import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  AUDIO_LANGUAGES,
  type AudioLanguage,
  listAudio,
  readSidik,
} from '../../channels/citizen/help/audio.ts'
import { listSentences } from '../../channels/citizen/help/list-sentences.ts'
import { readSentences, sealPackets, SENTENCES_FILE } from '../../channels/citizen/help/sentences.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { readOpusPackets } from '../../channels/citizen/help/ogg-opus.ts'
import { root } from '../assembly/setara.ts'

const WORDS_A_MINUTE = 130
const KBIT_S = 13
/** Questions sound like a telephone: people hear them on a slow connection, and there are many. */
const SENTENCE_KBIT_S = 9
const FRAME_MS = 60

/**
 * Records the help texts again, and the sentences of the questions that have no sound yet, with espeak-ng and opusenc
 * on this machine; the program itself needs neither.
 */
export async function run(): Promise<void> {
  const work = mkdtempSync(join(tmpdir(), 'setara-suara-'))
  const folder = join(root, 'data', 'suara')
  try {
    const made = readSidik()
    for (const { nama, bahasa, text, sidik } of listAudio()) {
      if (made[nama] === sidik) continue
      writeFileSync(join(folder, `${nama}.opus`), record(work, bahasa, text, KBIT_S))
      console.log(nama)
    }
    const now = Object.fromEntries(listAudio().map(({ nama, sidik }) => [nama, sidik]))
    writeFileSync(join(folder, 'suara.json'), `${JSON.stringify(now, null, 2)}\n`)
    const sentences = Object.fromEntries(AUDIO_LANGUAGES.map((one) => [one, recordSentences(work, one)]))
    writeFileSync(SENTENCES_FILE, `${JSON.stringify(sentences, null, 2)}\n`)
  } catch (error) {
    throw new LaunchProblem(
      'Suara belum bisa dibuat di mesin ini.',
      'Pasang espeak-ng dan opus-tools, lalu ulangi. Suara yang ada tetap dipakai.',
      error,
    )
  } finally {
    rmSync(work, { recursive: true })
  }
}

/** Every sentence of the questions with its sound; what was recorded before stays. */
function recordSentences(work: string, bahasa: AudioLanguage): Record<string, string> {
  const known = readSentences()[bahasa]
  return Object.fromEntries(
    listSentences(bahasa).map((text) => {
      const sound = () => readOpusPackets(record(work, bahasa, text, SENTENCE_KBIT_S))
      return [text, known[text] ?? sealPackets(sound())]
    }),
  )
}

function record(work: string, bahasa: AudioLanguage, text: string, kbit_s: number): Buffer {
  const [wav, opus] = [join(work, 'suara.wav'), join(work, 'suara.opus')]
  execFileSync('espeak-ng', ['-v', bahasa, '-s', String(WORDS_A_MINUTE), '-w', wav, text])
  execFileSync('opusenc', [
    ...['--quiet', '--speech', '--bitrate', String(kbit_s), '--framesize', String(FRAME_MS)],
    ...[wav, opus],
  ])
  return readFileSync(opus)
}
