import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { isOpen, periodeTujuan, type Place, type WindowedKegiatan } from '../../../core/periode/periode.ts'
import { findPlace } from '../../../core/periode/periode-store.ts'
import { nextPeriode } from '../../../core/periode/wib.ts'
import { takeAll } from '../../../core/perkara/take.ts'
import { BATCH_KINDS } from './batch-kinds.ts'
import { findWithheld } from '../izin-store.ts'
import { isClosedFor } from '../pengesahan.ts'
import {
  type BatchAsk,
  findOfMonth,
  lockCases,
  lockFit,
  lockPengesahan,
  updatePengesahan,
} from '../pengesahan-store.ts'

/** The number of moved cases, from a batch without a letter and from outside a batch, and their new month. */
export interface RolledOver {
  menunggu_pengesahan: number
  siap: number
  periode: string
}

/**
 * Moves cases to the next month after a close. A close refuses nobody: cases that were ready, frozen or not, move
 * on. A batch without a letter is dissolved. Dates and evidence don't change. The system runs it: after the window for
 * freezing has closed it moves the cases outside a batch, and after the window for the letter has closed also those
 * in the batch. An activity without a window has no close. Idempotent. Problem perkara.jendela_tutup: it is too early, or the window of this or the next month is
 * open.
 */
export async function rollOver(act: Act, month: BatchAsk): Promise<RolledOver> {
  const { kode_kabkota, periode, kegiatan } = month
  const { jendela } = BATCH_KINDS[kegiatan]
  const tempat = await findPlace(act.tx, kode_kabkota)
  const hasClosed = (one: WindowedKegiatan) =>
    isClosedFor(one, periode, act.now, tempat) && !isOpen(one, act.now, tempat)
  if (!jendela || !hasClosed(jendela.beku)) throw new Problem('perkara.jendela_tutup', { periode })
  const tujuan = nextOf(act, jendela.beku, periode, tempat)
  const ready = await lockFit(act, month)
  // who declined the hand-over waits for no letter, and must not be told of the next one
  const withheld = await findWithheld(act, kode_kabkota, ready)
  const loose = ready.filter(({ perkara_id }) => withheld.get(perkara_id) !== 'tanpa_izin')
  const ids = loose.map(({ perkara_id }) => perkara_id)
  await moveOn(act, ids, month, tujuan, null)
  const frozen = hasClosed(jendela.surat) ? await dissolveUnsigned(act, month, tujuan) : null
  const hasil = { menunggu_pengesahan: frozen?.jumlah ?? 0, siap: loose.length, periode: tujuan }
  if (loose.length === 0 && frozen === null) return hasil
  const isi = { ...hasil, kegiatan, dari_periode: periode, pengesahan_id: frozen?.pengesahan_id ?? null }
  await recordAudit(act, { jenis: 'pengesahan.roll_over', kode_kabkota, subject_id: null, isi })
  return hasil
}

/** The next month; if it runs late, the next month that is still open. */
function nextOf(act: Act, jendela: WindowedKegiatan, periode: string, tempat: Place): string {
  const next = nextPeriode(periode)
  const tujuan = periodeTujuan(jendela, act.now, tempat)
  return next > tujuan ? next : tujuan
}

async function dissolveUnsigned(
  act: Act,
  month: BatchAsk,
  tujuan: string,
): Promise<{ pengesahan_id: string; jumlah: number } | null> {
  const open = await findOfMonth(act, month)
  const row = open && (await lockPengesahan(act, open.pengesahan_id))
  if (row?.status !== 'beku') return null
  const ids = await lockCases(act, row, 'menunggu_pengesahan')
  await moveOn(act, ids, month, tujuan, row.pengesahan_id)
  await updatePengesahan(act, row, { status: 'bubar', sebab_bubar: 'terlambat' })
  return { pengesahan_id: row.pengesahan_id, jumlah: ids.length }
}

async function moveOn(
  act: Act,
  ids: readonly string[],
  { periode: from, kegiatan }: BatchAsk,
  periode: string,
  pengesahan_id: string | null,
): Promise<void> {
  const { siap, steps } = BATCH_KINDS[kegiatan]
  await takeAll(
    act,
    steps.rollOver,
    ids.map((perkara_id) => ({
      ...{ perkara_id, peristiwa_id: uuidFrom('rollOver', perkara_id, from), ke: siap, periode },
      ...(pengesahan_id && { acuan: pengesahan_id }),
    })),
  )
}
