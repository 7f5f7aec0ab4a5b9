import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { closeOf, isOpen, type Place } from '../../core/periode/periode.ts'
import { findPlace } from '../../core/periode/periode-store.ts'
import { nextPeriode, periodeOf, previousPeriode, startOfDate } from '../../core/periode/wib.ts'
import type { Work } from '../../core/work/work.ts'
import { BATCH_KINDS } from './batch/batch-kinds.ts'
import { defineMonthWork, type MonthTurn, turnOf } from './month-turn.ts'
import { KEGIATAN_PENGESAHAN, type KegiatanPengesahan } from './pengesahan.ts'
import { type BatchAsk, findOfMonth, type PengesahanRow } from './pengesahan-store.ts'
import { findReadyDue, findSentLetter } from './batch/read-batch.ts'

const PAGE = '/petugas/pengesahan'

export const LETTER_WORK: readonly Work[] = [
  defineMonthWork('bekukan', findFreezeTurns, { owners: ['kepala_opd'] }),
  defineMonthWork('cetak_surat', findLetterTurns, { owners: ['kepala_opd'] }),
  defineMonthWork('tanda_tangan', findLetterTurns, { owners: ['kepala_opd', 'penandatangan'] }),
  defineMonthWork('unggah_surat', findLetterTurns, { owners: ['verifikator'] }),
]

/** The lists that can be frozen today. */
export async function findFreezeTurns(
  act: Act,
  lists: readonly KegiatanPengesahan[] = KEGIATAN_PENGESAHAN,
): Promise<MonthTurn[]> {
  const turns: MonthTurn[] = []
  for (const kode_kabkota of act.actor.kabkota.split(',')) {
    const tempat = await findPlace(act.tx, kode_kabkota)
    for (const kegiatan of lists)
      for (const periode of listOpenMonths(kegiatan, act.now, tempat)) {
        const list = { kegiatan, kode_kabkota, periode }
        const first = await findReadyDue(act, list)
        if (first === null || (await findOfMonth(act, list))) continue
        const href = `${PAGE}/freezeBatch?${new URLSearchParams(list)}`
        const due = closeOfList('beku', list, tempat) ?? first
        turns.push({ ...list, ...turnOf(act, 'kepala_opd'), name: 'bekukan', href, due })
        break
      }
  }
  return turns
}

/** A decree can keep last month open. A month has one letter, so a second disaster takes that of the next. */
function listOpenMonths(kegiatan: KegiatanPengesahan, now: Date, tempat: Place): string[] {
  const { jendela } = BATCH_KINDS[kegiatan]
  const periode = periodeOf(now)
  if (jendela === null) return [periode, nextPeriode(periode)]
  if (!isOpen(jendela.beku, now, tempat)) return []
  return [previousPeriode(periode), periode].filter(
    (one) => (closeOf(jendela.beku, one, tempat) ?? now) > now,
  )
}

/** When the window for freezing a list, or for its letter, closes. Null: it has none. */
export function closeOfList(
  what: 'beku' | 'surat',
  { kegiatan, periode }: BatchAsk,
  tempat: Place,
): Date | null {
  const { jendela } = BATCH_KINDS[kegiatan]
  return jendela && closeOf(jendela[what], periode, tempat)
}

/** What the letter of each frozen list waits for. */
export async function findLetterTurns(act: Act): Promise<MonthTurn[]> {
  const { rows } = await sql<PengesahanRow>`
    select * from pengesahan where kode_kabkota = any (${act.actor.kabkota.split(',')}::text[]) and status = 'beku'
    order by created_at`.execute(act.tx)
  const turns: MonthTurn[] = []
  for (const batch of rows) {
    const { kegiatan, kode_kabkota, periode } = batch
    const close = closeOfList('surat', batch, await findPlace(act.tx, kode_kabkota))
    const due = close ?? startOfDate(`${nextPeriode(periode)}-01`)
    for (const turn of await listNext(act, batch))
      turns.push({ ...turn, kegiatan, kode_kabkota, periode, due })
  }
  return turns
}

async function listNext(act: Act, batch: PengesahanRow): Promise<Omit<MonthTurn, 'due'>[]> {
  const href = `${PAGE}/${batch.pengesahan_id}`
  const formOf = (tindakan: string): string => `${PAGE}/${tindakan}?pengesahan_id=${batch.pengesahan_id}`
  const head = turnOf(act, 'kepala_opd')
  if (batch.nomor_surat === null) return [{ ...head, name: 'cetak_surat', href: formOf('printSurat') }]
  const sent = await findSentLetter(act, batch)
  if (sent)
    return [
      { ...head, name: 'sahkan', href, isMine: head.isMine && sent.petugas_id !== act.actor.petugas_id },
    ]
  return [
    { name: 'tanda_tangan', href, peran: 'penandatangan', isMine: act.actor.peran !== 'verifikator' },
    { ...turnOf(act, 'verifikator'), name: 'unggah_surat', href: formOf('recordPengesahan') },
  ]
}
