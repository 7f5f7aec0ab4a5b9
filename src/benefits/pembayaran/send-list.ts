import { Readable } from 'node:stream'
import { Problem } from '../../platform/lib/problem.ts'
import { type Column, TYPES, writeList } from './list-file.ts'
import type { Mark } from './mark.ts'
import { readRecipients, type RunAct, type Written } from './recipients.ts'
import { noteSent, type TakenList } from './take-penerima.ts'

interface ListFile {
  name: string
  type: string
  body: string | Readable
}

/** How a list is read and for whom. */
interface Sending {
  run: RunAct
  written: readonly Written[]
  mark: Mark
  columns: readonly Column[]
}

/** A list that is sent while it is being read. */
export function listFile(taken: Omit<TakenList, 'sidik'>, sending: Sending): ListFile {
  const { run, written, mark, columns } = sending
  const pieces = writeList({ ...taken, columns }, readRecipients(run, taken, written, mark), (sent) =>
    run((act) => noteSent(act, taken.berkas_id, sent)),
  )
  return { name: nameOf(taken), type: TYPES[taken.bentuk], body: Readable.from(pieces) }
}

/** The fingerprint of a list, as `sha256sum -c` reads it. Problem halaman.tidak_ada when the list was never sent whole. */
export function sidikFile(taken: TakenList): ListFile {
  if (taken.sidik === null) throw new Problem('halaman.tidak_ada')
  const body = `${taken.sidik}  ${nameOf(taken)}\n`
  return { name: `${nameOf(taken)}.sha256`, type: 'text/plain; charset=utf-8', body }
}

function nameOf({ program, periode, wilayah, isi_daftar, bentuk }: Omit<TakenList, 'sidik'>): string {
  return `${[program.toLowerCase(), periode, wilayah || 'semua', isi_daftar].join('-')}.${bentuk}`
}
