import { Readable } from 'node:stream'
import { type ActDeps, runAct, type RunAct } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { withTrial } from '../../../platform/db/session-connection.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findDiffering, requireLogged, SISTEM } from '../../log/require-logged.ts'
import { type Column, HEADS_COLUMNS, writeList, inFileOrder } from './list-file.ts'
import type { Mark } from './mark.ts'
import { readRecipients } from '../payees/read-recipients.ts'
import type { Recipient, Written } from '../payees/recipients.ts'
import { nameRemovals } from '../payees/name-lines.ts'
import { findSealedRemovals } from './removals.ts'
import { findSplit, recordSplit } from './split-list.ts'
import { noteSent, type TakenList } from './take-penerima.ts'
import { bookDownload } from '../recorded/book-download.ts'
import { isArrearsList } from '../susulan/susulan-store.ts'
import { readArrears } from '../susulan/read-arrears.ts'
import { adoptDownloads } from '../perintah/adopt-downloads.ts'
import { beginHandOver } from './hand-over.ts'
import { periodOfList } from '../perintah/find-sent.ts'
import { correctLedger } from '../../penetapan/public.ts'
import { keepToReach } from '../../../platform/db/reach.ts'
import { createDeferred } from '../outage/deferred.ts'
import { enqueueRecount } from '../../../core/kepesertaan/enqueue-recount.ts'
import { typeOf } from '../../../core/export/write-file.ts'

interface ListFile {
  name: string
  type: string
  body: string | Readable
}

type Taken = Omit<TakenList, 'sidik'>

/** How a list is read and for whom. */
interface Sending {
  deps: ActDeps
  run: RunAct
  written: readonly Written[]
  mark: Mark
  columns: readonly Column[]
}

/** `run` acts as who takes the list. `asSystem` is not in one snapshot: after a lock it must see what another download has done. */
export interface Reader extends Pick<Sending, 'run' | 'mark'> {
  asSystem: RunAct
}

/** A list that is sent while it is being read. Problem log.selisih; a change made meanwhile breaks the download off. */
export async function listFile(taken: Taken, sending: Sending): Promise<ListFile> {
  const { deps, run, written } = sending
  const compare = ({ kode_kabkota, periode_lalu, isRecorded }: Written) => {
    if (isArrearsList(taken.isi_daftar)) return requireLogged(deps, [{ kode_kabkota, isLedger: true }])
    const months = periode_lalu === null ? [taken.periode] : [taken.periode, periode_lalu]
    return requireLogged(deps, [
      { kode_kabkota, program: taken.program, months, isRecorded: isRecorded === true },
    ])
  }
  const compareFirst = async (regency: Written): Promise<void> => {
    await compare(regency)
    await requireLogged(deps, [periodOfList({ ...taken, ...regency })])
  }
  // Of many regencies the later ones are compared when their turn comes: nobody would wait for them all.
  const differing = await findDiffering(deps)
  for (const [n, regency] of written.entries())
    if (n === 0 || differing.has(regency.kode_kabkota)) await compareFirst(regency)
  const regencies = written.map(({ kode_kabkota }) => kode_kabkota)
  await adoptDownloads(deps, regencies)
  async function* readCompared(): AsyncGenerator<Recipient[]> {
    for (const [n, regency] of written.entries()) {
      if (n > 0) await compareFirst(regency)
      if (taken.guna === 'lihat') yield* await lookAt(taken, regency, sending)
      else yield* handOverAndCount(taken, regency, sending)
      await compare({ ...regency, periode_lalu: null })
    }
  }
  const pieces = writeList({ ...taken, columns: listColumns(taken, sending) }, readCompared(), (sent) =>
    withinReach(run, regencies)((act) => noteSent(act, taken.berkas_id, sent)),
  )
  // a batch is ordered only once the one before it has been read
  return {
    name: nameOf(taken),
    type: typeOf(nameOf(taken)),
    body: Readable.from(pieces, { objectMode: false }),
  }
}

function listColumns({ isi_daftar, guna }: Taken, { columns }: Sending): Column[] {
  const marks: readonly Column[] = columns.includes('jumlah') ? HEADS_COLUMNS : ['sudah_keluar']
  return inFileOrder([
    ...columns,
    ...(isi_daftar === 'dilindungi' || isArrearsList(isi_daftar) ? marks : []),
    ...(guna === 'lihat' ? (['peringatan'] as const) : []),
  ])
}

/** Goes on while a worker of the cluster is down, unless it has one of these regencies. */
function withinReach(run: RunAct, regencies: readonly string[]): RunAct {
  return (fn) =>
    run(async (act) => {
      keepToReach(act.tx, regencies)
      return fn(act)
    })
}

/** The stored totals say what is still to send, also after a download that broke off. */
async function* handOverAndCount(
  taken: Taken,
  written: Written,
  sending: Sending,
): AsyncGenerator<Recipient[]> {
  const asSystem: RunAct = (fn) => runAct(sending.deps, SISTEM, fn)
  try {
    yield* handOver(taken, written, { ...sending, asSystem })
  } finally {
    await asSystem((act) => enqueueRecount(act, written.kode_kabkota, 'serah'))
  }
}

async function* handOver(taken: Taken, written: Written, reader: Reader): AsyncGenerator<Recipient[]> {
  const { mark } = reader
  const run = withinReach(reader.run, [written.kode_kabkota])
  const asSystem = withinReach(reader.asSystem, [written.kode_kabkota])
  const { isi_daftar } = taken
  if (isArrearsList(isi_daftar)) {
    yield* readArrears({ ...taken, isi_daftar, kode_kabkota: written.kode_kabkota }, { run, asSystem, mark })
    return
  }
  const begun = { ...written, deferred: createDeferred() }
  const regency = written.isRecorded ? await asSystem((act) => bookDownload(act, taken, begun)) : begun
  const part = { ...taken, ...regency }
  await asSystem((act) => correctLedger(act, part.kode_kabkota, part.program))
  const split = await asSystem((act) => findSplit(act, part))
  const order = await asSystem((act) => beginHandOver(act, part, split))
  const removals = await asSystem((act) => findSealedRemovals(act, part, split))
  yield* readRecipients(run, taken, [regency], {
    mark,
    split,
    removals: removals.length > 0 ? await run((act) => nameRemovals(act, part, removals, mark)) : [],
    order: (lines) => asSystem((act) => order(act, lines)),
  })
  await asSystem((act) => recordSplit(act, part, split))
}

/** Hands the list over and takes that back, so a look shows just what would be sent. It holds no lock while its reader is slow. */
function lookAt(taken: Taken, regency: Written, { deps, mark }: Sending): Promise<Recipient[][]> {
  const peringatan = say('penerima.bukan_untuk_bayar')
  const sight = SCOPE.handovers(taken.isi_daftar.endsWith('dilindungi'))
  return runAct(deps, SISTEM, (act) => {
    const reader: Reader = {
      mark,
      asSystem: (fn) => fn(act),
      run: (fn) => withScope(act, sight, () => fn(act)),
    }
    return withTrial(act.tx, () =>
      Array.fromAsync(handOver(taken, regency, reader), (rows) =>
        rows.map((row) => ({ ...row, peringatan })),
      ),
    )
  })
}

/** The fingerprint of a list, as `sha256sum -c` reads it. Problem halaman.tidak_ada when the list was never sent whole. */
export function sidikFile(taken: TakenList): ListFile {
  if (taken.sidik === null) throw new Problem('halaman.tidak_ada')
  const body = `${taken.sidik}  ${nameOf(taken)}\n`
  return { name: `${nameOf(taken)}.sha256`, type: 'text/plain; charset=utf-8', body }
}

function nameOf({ program, periode, wilayah, isi_daftar, bentuk, guna }: Taken): string {
  const warning = guna === 'lihat' ? ['bukan-untuk-pembayaran'] : []
  return `${[program.toLowerCase(), periode, wilayah || 'semua', isi_daftar, ...warning].join('-')}.${bentuk}`
}
