import type { Act } from '../../platform/audit/act.ts'
import { sql } from 'kysely'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { findReceives, toldSql } from './receives.ts'
import type { Kepesertaan } from './kepesertaan-store.ts'
import { noteKepesertaan } from './note-kepesertaan.ts'
import { isUndecidedSql } from '../penduduk/catatan-bantuan.ts'
import { dateOf } from '../periode/wib.ts'
import { FROM_EVENTS } from './passed-on.ts'

/** A family, or a person with aid of their own: one of the two is null. */
export type AidHolder = Pick<Kepesertaan, 'individu_id' | 'keluarga_id'>

/** What would hold for a holder if the life events that wait for the head were confirmed. */
export interface AidWord extends Kepesertaan {
  /** It ranks as the ministry's answer. */
  tegas: boolean
  catatan_id: string | null
  /** The bundle in which it waits. What follows from it is decided with it. */
  waitsIn: string | undefined
}

/** Only recorded aid needs notes, and an unconfirmed account is not the first of two humans. */
export function canNoteAid({ luar, actor }: Act): boolean {
  return luar.includes('kementerian') && actor.petugas_id !== null && !actor.isUnconfirmed
}

/** By programme. Decided lists and health insurance follow life events by themselves. */
export async function findAidWords(
  act: Act,
  kode_kabkota: string,
  holder: AidHolder,
): Promise<Map<string, AidWord>> {
  const ids = [holder.keluarga_id ?? holder.individu_id ?? []].flat()
  const { rows: notes } = await sql<{ catatan_id: string; bundel_id: string }>`
    select distinct c.catatan_id, c.bundel_id from kepesertaan b
    join catatan_bantuan c on c.catatan_id = b.catatan_id and c.kode_kabkota = b.kode_kabkota
    where b.kode_kabkota = ${kode_kabkota} and (b.keluarga_id = any (${ids}::uuid[]) or b.individu_id = any (${ids}::uuid[]))
      and b.sumber = any (${FROM_EVENTS}::text[]) and ${isUndecidedSql('c')}`.execute(act.tx)
  const bundles = new Map(notes.map((note) => [note.catatan_id, note.bundel_id]))
  const asked = { kode_kabkota, individuIds: ids, keluargaIds: ids, assumed: [...bundles.keys()] }
  const { rows } = await sql<AidWord>`${toldSql(asked)}`.execute(act.tx)
  if (rows.length === 0) return new Map()
  const recorded = (await findReceives(act, asked)).filter(
    ({ periode, program }) => periode === null && program !== 'PBI',
  )
  return new Map(
    rows
      .filter((row) => recorded.some(({ program }) => program === row.program))
      .map((row) => [row.program, { ...row, waitsIn: bundles.get(row.catatan_id ?? '') }]),
  )
}

/** Whom a note names, and its bundle unless it follows from a note that waits. */
export interface AidEvent {
  individu_id: string
  bundel_id: string
  kode_kabkota: string
}

export interface EventFact extends Pick<Kepesertaan, 'status' | 'sumber'> {
  holder: AidHolder
  /** What it follows from. */
  word: AidWord
}

/** Notes what a life event means for recorded aid from today on. It counts once a second human has confirmed it. */
export async function noteEventAid(act: Act, event: AidEvent, facts: readonly EventFact[]): Promise<void> {
  if (facts.length === 0) return
  const { individu_id, kode_kabkota } = event
  const ids = facts.map(({ holder }) => holder.keluarga_id ?? holder.individu_id)
  const { rows: earlier } = await sql<AidHolder>`
    select individu_id, keluarga_id from kepesertaan where kode_kabkota = ${kode_kabkota} and created_at = ${act.now}
      and (keluarga_id = any (${ids}::uuid[]) or individu_id = any (${ids}::uuid[]))`.execute(act.tx)
  // of a holder's facts of one instant the lowest id counts
  const nextId = (holder: AidHolder): string => {
    const own = earlier.filter(
      (one) => one.keluarga_id === holder.keluarga_id && one.individu_id === holder.individu_id,
    )
    return uuid7(new Date(act.now.getTime() - own.length))
  }
  for (const [bundel_id, own] of Map.groupBy(facts, ({ word }) => word.waitsIn ?? event.bundel_id)) {
    const rows = own.map(({ holder, word, status, sumber }) => ({
      kepesertaan_id: nextId(holder),
      program: word.program,
      status,
      individu_id: holder.individu_id,
      keluarga_id: holder.keluarga_id,
      sumber,
      tanggal_sumber: dateOf(act.now),
      kode_kabkota,
    }))
    await noteKepesertaan(act, { jenis: 'petugas', bundel_id, individu_id }, rows)
  }
}
