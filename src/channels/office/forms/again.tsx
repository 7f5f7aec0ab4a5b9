import type { ComponentChildren } from 'preact'
import { describeProblem, type Problem } from '../../../platform/lib/problem.ts'
import { findWords, say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { type FormState, type Sent, sayFault } from '../../../core/perkara/office/form-state.ts'
import { sayValue } from '../frame/words.ts'

interface AgainProps extends Pick<FormState, 'errors'> {
  sent: Sent
  /** Further items of the list. */
  children?: ComponentChildren
}

/**
 * The top of the page after an error: the result for each case, a link to each field to correct, and the typed text
 * if a case has moved on.
 */
export function Again({ sent: { verdicts, body }, errors, children }: AgainProps) {
  const problems = Map.groupBy(
    verdicts.flatMap(({ masalah }) => masalah ?? []),
    ({ code }) => code,
  )
  const done = verdicts.filter(({ status }) => status !== undefined).length
  const typed = Object.entries(body).filter(([name, value]) => value !== '' && tellPlace(name, body) !== '')
  return (
    <div class="card problem" role="alert">
      {done > 0 && <p>{say('tersimpan', { jumlah: done })}</p>}
      {[...problems.values()].map(([problem, ...more]) => problem && <Said problem={problem} more={more} />)}
      <ul>
        {children}
        {Object.entries(errors).map(([name, key]) => (
          <li>
            <a href={`#${anchorOf(name, body)}`}>{tellPlace(name, body)}</a>: <Marked text={sayFault(key)} />
          </li>
        ))}
        {(problems.has('perkara.berubah') || problems.has('perkara.isi_lain')) &&
          typed.map(([name, value]) => (
            <li>
              {`${tellPlace(name, body)}: `}
              <Marked text={sayValue(name.split('.').at(-1) ?? '', String(value))} />
            </li>
          ))}
      </ul>
    </div>
  )
}

function Said({ problem, more }: { problem: Problem; more: readonly Problem[] }) {
  return (
    <p>
      <strong>
        <Marked text={describeProblem(problem).pesan} />
      </strong>{' '}
      {more.length > 0 && `(${more.length + 1}) `}
      <Marked text={describeProblem(problem).langkah} />
    </p>
  )
}

/**
 * Describes a field by its name in the form: `<case>.bukti` is the field `bukti`, `kunjungan.0.tanggal` is the date
 * in the first row of `kunjungan`.
 */
function tellPlace(name: string, body: Sent['body']): string {
  // as the form calls it: a day alone is no first day
  const field = name === 'mulai' && !('sampai' in body) ? ['mulai.saja'] : name.split('.')
  const parts = field.map((part) => {
    if (part.startsWith('@')) return say('di_lembar', { tertulis: part.slice(1) })
    if (/^\d+$/.test(part)) return say('baris_ke', { nomor: Number(part) + 1 })
    // a column of a file may share its name with a field that means something else
    return findWords([`${field[0]}.kolom.${part}`, part])
  })
  return parts.filter((part) => part !== undefined).join(', ')
}

/** An error in a row of an uploaded file links to the file's field. */
function anchorOf(name: string, body: Sent['body']): string {
  const [file = ''] = name.split('.')
  return typeof body[file] === 'string' ? file : name
}
