import { Readable } from 'node:stream'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findDiffering, requireLogged, SISTEM } from '../../log/require-logged.ts'
import { type Column, HEADS_COLUMNS, TYPES, writeList, inFileOrder } from './list-file.ts'
import type { Mark } from './mark.ts'
import { readRecipients, type Recipient, type RunAct, type Written } from '../payees/recipients.ts'
import { findSplit, recordSplit } from './split-list.ts'
import { noteSent, type TakenList } from './take-penerima.ts'
import { bookDownload } from '../recorded/book-download.ts'
import { type ArrearsList, isArrearsList } from '../susulan/susulan-store.ts'
import { readArrears } from '../susulan/read-arrears.ts'

interface ListFile {
  name: string
  type: string
  body: string | Readable
}

/** How a list is read and for whom. */
export interface Sending {
  deps: ActDeps
  run: RunAct
  written: readonly Written[]
  mark: Mark
  columns: readonly Column[]
}

/** A list that is sent while it is being read. Problem log.selisih; a change made meanwhile breaks the download off. */
export async function listFile(taken: Omit<TakenList, 'sidik'>, sending: Sending): Promise<ListFile> {
  if (isArrearsList(taken.isi_daftar)) return arrearsFile({ ...taken, isi_daftar: taken.isi_daftar }, sending)
  const { deps, run, written, mark } = sending
  const columns = inFileOrder([
    ...sending.columns,
    ...(taken.isi_daftar === 'dilindungi' ? HEADS_COLUMNS : []),
  ])
  const compare = ({ kode_kabkota, periode_lalu, isRecorded }: Written) => {
    const months = periode_lalu === null ? [taken.periode] : [taken.periode, periode_lalu]
    return requireLogged(deps, [
      { kode_kabkota, program: taken.program, months, isRecorded: isRecorded === true },
    ])
  }
  // Of many regencies the later ones are compared when their turn comes: nobody would wait for them all.
  const differing = await findDiffering(deps)
  for (const [n, regency] of written.entries())
    if (n === 0 || differing.has(regency.kode_kabkota)) await compare(regency)
  async function* readCompared(): AsyncGenerator<Recipient[]> {
    for (const [n, next] of written.entries()) {
      if (n > 0) await compare(next)
      const regency = await bookDownload(deps, taken, next)
      const part = { ...taken, ...regency }
      // not in one snapshot: after a lock these must see what another download has done
      const split = await runAct(deps, SISTEM, (act) => findSplit(act, part))
      yield* readRecipients(run, taken, [regency], mark, split)
      await runAct(deps, SISTEM, (act) => recordSplit(act, part, split))
      await compare({ ...regency, periode_lalu: null })
    }
  }
  const pieces = writeList({ ...taken, columns }, readCompared(), (sent) =>
    run((act) => noteSent(act, taken.berkas_id, sent)),
  )
  return { name: nameOf(taken), type: TYPES[taken.bentuk], body: Readable.from(pieces) }
}

async function arrearsFile(
  taken: Omit<TakenList, 'sidik'> & { isi_daftar: ArrearsList },
  sending: Sending,
): Promise<ListFile> {
  const columns = inFileOrder([
    ...sending.columns,
    ...(sending.columns.includes('jumlah') ? HEADS_COLUMNS : ['sudah_keluar' as const]),
  ])
  const pieces = writeList({ ...taken, columns }, await readArrears(taken, sending), (sent) =>
    sending.run((act) => noteSent(act, taken.berkas_id, sent)),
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
