import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { type Bagian, FINDINGS, holdAll, type Sebab, tellSebab } from './bagian.ts'
import { judgeKiriman } from './judge-kiriman.ts'
import { type Arrival, type KirimanRow, listKiriman, openBalasan, storeKiriman } from './kiriman-store.ts'
import { getOwnPonsel, notePonsel } from './ponsel-store.ts'
import type { TandaTerima } from './protocol.ts'

/** An officer who sends. `onError` is told when stored work could not be judged. */
export interface Sender {
  deps: ActDeps
  actor: Actor
  onError: (error: unknown) => void
}

/** Stores a submission, commits, and then runs its acts as this officer. Sending it again resumes them. */
export async function receiveKiriman(
  sender: Sender,
  sent: Pick<Arrival, 'kiriman_id' | 'bytes'> & { ponsel_id: string | null },
): Promise<string> {
  const { kiriman_id, bytes, ponsel_id } = sent
  const terima_id = await runAct(sender.deps, sender.actor, async (act) => {
    const ponsel = ponsel_id === null ? null : await getOwnPonsel(act, ponsel_id)
    const stored = await storeKiriman(act, { kiriman_id, bytes, ponsel, dari_berkas: false })
    // what came in a rescue file has now come from the officer
    if (!stored.isNew)
      await sql`update kiriman set dari_berkas = false
        where terima_id = ${stored.terima_id} and dari_berkas`.execute(act.tx)
    return stored.terima_id
  })
  await tryJudging(sender, terima_id)
  return terima_id
}

/** Reasons that can go away without anybody looking at the submission. */
const PASSING: readonly (Sebab | null)[] = ['kejadian.tutup', 'usulan.kunjungan_kurang', 'peran']
/** Tickets, the words of a verifikator and the answers for a correction are kept this long. */
export const KEPT_DAYS = 30

/** Resumes a phone's work that can go on now, and tells what came of all its recent work. */
export async function reportPonsel(sender: Sender, ponsel_id: string, belum_terkirim: number) {
  const { deps, actor } = sender
  const own = sql`k.petugas_id = ${actor.petugas_id} and k.ponsel_id = ${ponsel_id}`
  const waiting = await runAct(deps, actor, async (act) => {
    await notePonsel(act, await getOwnPonsel(act, ponsel_id), { belum_terkirim })
    return listKiriman(act, sql`${own} and k.tenggat is not null and not k.dari_berkas`)
  })
  for (const { terima_id, status, bagian } of waiting.toReversed())
    if (status === 'diterima' || bagian.some(({ sebab }) => PASSING.includes(sebab)))
      await tryJudging(sender, terima_id)
  return runAct(deps, actor, async (act) => {
    const recent = sql`(k.tenggat is not null or k.selesai_pada > jam() - ${KEPT_DAYS} * interval '1 day')`
    return { kiriman: await readReceipts(act, await listKiriman(act, sql`${own} and ${recent}`)) }
  })
}

/** The same whatever the register knows of these members. */
export const PASSED_ON = 'Perubahan anggota keluarga diteruskan kepada verifikator.'

export async function readReceipts(act: Act, list: readonly KirimanRow[]): Promise<TandaTerima[]> {
  const { rows } = await sql<{ terima_id: string; sidik: string }>`
    select terima_id, sidik from kiriman_foto
    where terima_id = any (${list.map((row) => row.terima_id)}::uuid[]) order by sidik`.execute(act.tx)
  const arrived = Map.groupBy(rows, (row) => row.terima_id)
  const receipts: TandaTerima[] = []
  for (const row of list) {
    const { kata, dibetulkan, pesan = [], tiket = [], ikut } = await openBalasan(act, row)
    const diterima = (arrived.get(row.terima_id) ?? []).map(({ sidik }) => sidik)
    receipts.push({
      kiriman_id: row.kiriman_id,
      sidik: row.sidik,
      status: statusOf(row),
      pesan: [
        ...(row.tenggat === null ? [kata ?? [], pesan].flat() : tellHeld(row)),
        ...(dibetulkan ? [`Dibetulkan pemeriksa: ${dibetulkan.join(', ')}.`] : []),
        ...(row.bagian.some(({ kunci }) => kunci === FINDINGS) ? [PASSED_ON] : []),
      ],
      foto: { jumlah: row.foto.length, diterima },
      tiket,
      ...(ikut && { ikut }),
    })
  }
  return receipts
}

/** Nobody judges what came in a rescue file: it is held as it arrives. */
export function statusOf({ status, dari_berkas }: KirimanRow): TandaTerima['status'] {
  return status === 'diterima' && dari_berkas ? 'ditahan' : status
}

export function partsOf(row: KirimanRow): readonly Bagian[] {
  return row.bagian.length === 0 && row.dari_berkas ? holdAll('berkas') : row.bagian
}

/** Each reason once. */
export function tellHeld(row: KirimanRow): string[] {
  return [...new Set(partsOf(row).flatMap(({ sebab }) => (sebab === null ? [] : [tellSebab(sebab)])))]
}

/** The submission is safe whatever happens here: unjudged, it is tried again, and waits in the verifikator's list. */
async function tryJudging({ deps, actor, onError }: Sender, terima_id: string): Promise<void> {
  await runAct(deps, actor, (act) => judgeKiriman(act, terima_id)).catch(onError)
}
