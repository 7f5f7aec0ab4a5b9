import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { closeOf, isOpen, type Place } from '../../core/periode/periode.ts'
import { findPlace } from '../../core/periode/periode-store.ts'
import { nextPeriode, periodeOf, previousPeriode, startOfDate } from '../../core/periode/wib.ts'
import type { Work } from '../../core/work/work.ts'
import { BATCH_KINDS } from './batch/batch-kinds.ts'
import { defineMonthWork, type MonthTurn, turnOf } from './month-turn.ts'
import { KEGIATAN_PENGESAHAN, type KegiatanPengesahan, LETTER_DAYS } from './pengesahan.ts'
import { type BatchAsk, findOfMonth, type PengesahanRow } from './pengesahan-store.ts'
import { findReadyDue, findSentLetter } from './batch/read-batch.ts'
import { hasUnfinished, warnUnfinished } from './batch/unfinished.ts'
import type { Section } from '../../core/perkara/look.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'

const PAGE = '/petugas/pengesahan'

export const LETTER_WORK: readonly Work[] = [
  defineMonthWork('bekukan', findFreezeTurns, { owners: ['kepala_opd'] }),
  defineMonthWork('cetak_surat', findLetterTurns, { owners: ['kepala_opd'] }),
  defineMonthWork('tanda_tangan', findLetterTurns, { owners: ['kepala_opd', 'penandatangan'] }),
  defineMonthWork('unggah_surat', findLetterTurns, { owners: ['verifikator'] }),
]

/** The head's days to freeze a list that leaves families behind, before the system does or the window closes. */
const FREEZE_DAYS = 3

type ReadyList = { list: BatchAsk; due: Date; isNear: boolean }

/** The lists that should be frozen today: all their families are ready, or the deadline is near. */
export async function findFreezeTurns(
  act: Act,
  lists: readonly KegiatanPengesahan[] = KEGIATAN_PENGESAHAN,
): Promise<MonthTurn[]> {
  const turns: MonthTurn[] = []
  for (const { list, due, isNear } of await findReadyLists(act, lists))
    if (isNear || !(await hasUnfinished(act, list)))
      turns.push({ ...list, ...turnOf(act, 'kepala_opd'), name: 'bekukan', href: freezeHref(list), due })
  return turns
}

/** Whom each list that can be frozen today would leave behind. The form lets the head choose any of them. */
export async function lookDelayed(act: Act): Promise<Section[]> {
  const sections: Section[] = []
  for (const { list } of await findReadyLists(act, KEGIATAN_PENGESAHAN))
    sections.push(...(await warnUnfinished(act, list)))
  return sections
}

export function freezeHref(list: BatchAsk): string {
  return `${PAGE}/freezeBatch?${new URLSearchParams({ ...list })}`
}

/** The lists that can be frozen today. */
async function findReadyLists(act: Act, lists: readonly KegiatanPengesahan[]): Promise<ReadyList[]> {
  const ready: ReadyList[] = []
  for (const kode_kabkota of act.actor.kabkota.split(',')) {
    const tempat = await findPlace(act.tx, kode_kabkota)
    for (const kegiatan of lists)
      for (const periode of listOpenMonths(kegiatan, act.now, tempat)) {
        const list = { kegiatan, kode_kabkota, periode }
        const first = await findReadyDue(act, list)
        if (first === null || (await findOfMonth(act, list))) continue
        const due = closeOfList('beku', list, tempat) ?? first
        ready.push({ list, due, isNear: freezeTimeOf(list, act.now, tempat) === 'near' })
        break
      }
  }
  return ready
}

export type FreezeTime = 'early' | 'near' | 'closed'

/** Where today stands in a list's window. A disaster's list has none, and waits for nobody. */
export function freezeTimeOf(list: BatchAsk, now: Date, tempat: Place): FreezeTime {
  if (!listOpenMonths(list.kegiatan, now, tempat).includes(list.periode)) return 'closed'
  const ends = [closeOfList('beku', list, tempat), systemFreezeOf(list, tempat)]
  return ends.every((end) => end && now.getTime() < end.getTime() - FREEZE_DAYS * DAY_MS) ? 'early' : 'near'
}

/** From when the system freezes a list by itself. Null: never. */
export function systemFreezeOf(list: BatchAsk, tempat: Place): Date | null {
  const close = closeOfList('surat', list, tempat)
  return close && new Date(close.getTime() - LETTER_DAYS * DAY_MS)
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
