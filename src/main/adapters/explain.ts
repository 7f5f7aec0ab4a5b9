import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { problemOfDatabase } from '../../platform/db/constraint.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { describeError } from '../../platform/lib/describe-error.ts'
import { Problem } from '../../platform/lib/problem.ts'
import ENGLISH from './english-problems.json' with { type: 'json' }

/**
 * The text of an error for the terminal. A known error says what happened, what to do, and where that is explained. An
 * unknown one is a bug: only its kind and place are shown, never its message, because PostgreSQL quotes the row.
 */
export function explain(error: unknown, bahasa: 'id' | 'en' = 'id'): string {
  const parts = listParts(error)
  return (bahasa === 'en' ? parts.map(translate) : parts).join('\n')
}

function listParts(error: unknown): string[] {
  const known = problemOfDatabase(error) ?? problemOfDisk(error) ?? error
  if (!(known instanceof LaunchProblem || known instanceof Problem))
    return [
      `Ada kesalahan program. Yang sudah disimpan tetap tersimpan. Laporkan ini:\n${JSON.stringify(describeError(error), null, 2)}`,
    ]
  const section = findSection(known.message)
  return [known.message, known.langkah, ...(section ? [`Penjelasannya: ${section}`] : [])]
}

/** What may stop a start has its English, with … where it differs each time. Anything else stays Indonesian. */
function translate(text: string): string {
  for (const [indonesian, english] of Object.entries(ENGLISH)) {
    const fixed = indonesian.split('…').map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    const values = new RegExp(`^${fixed.join('(.*?)')}$`, 's').exec(text)?.slice(1)
    if (values) return english.replaceAll('…', () => values.shift() ?? '')
  }
  return text
}

/** What the system refuses wherever the program writes or reads. Paths are the operator's own. */
function problemOfDisk(error: unknown): LaunchProblem | null {
  const { code, path } = Object(error)
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return new LaunchProblem(
      'Disk tempat register ini penuh.',
      'Kosongkan ruang, lalu ulangi. Jangan hapus isi SETARA_DATA: yang sudah disimpan ada di sana, dan tetap utuh.',
    )
  if (typeof path !== 'string' || !['EACCES', 'EPERM', 'EROFS'].includes(code)) return null
  return new LaunchProblem(
    `Pengguna ${userInfo().username} tidak boleh membuka ${path}.`,
    'Sebagai layanan, awali perintahnya dengan: sudo SETARA_DATA=/var/lib/setara/register. Sudah begitu? Jalankan: sudo chown setara BERKAS. Tidak ada yang hilang.',
  )
}

const FOLDER = 'docs/operasi'

/** The section for operators that quotes this message in italics, with … where it differs each time. */
export function findSection(message: string): string | null {
  const dir = join(import.meta.dirname, '..', '..', '..', FOLDER)
  for (const file of existsSync(dir) ? readdirSync(dir).toSorted() : []) {
    let heading = ''
    for (const line of readFileSync(join(dir, file), 'utf8').split('\n')) {
      heading = /^#+ (.+)/.exec(line)?.[1] ?? heading
      const quoted = line.matchAll(/(?<!\*)\*([^*]{12,})\*(?!\*)/g)
      if ([...quoted].some(([, text = '']) => isSaidIn(text, message)))
        return `${FOLDER}/${file}, bagian "${heading}"`
    }
  }
  return null
}

function isSaidIn(quoted: string, message: string): boolean {
  let at = 0
  return quoted.split('…').every((part) => {
    const found = message.indexOf(part.trim(), at)
    at = found + part.length
    return found >= 0
  })
}
