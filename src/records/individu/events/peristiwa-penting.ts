import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { ABSENCES, CLOSED_ABSENCE, CLOSED_CHANGE, type StoredChange } from '../../../core/kabar/changes.ts'
import { getSubjectKey } from '../../../platform/keys/keys-store.ts'
import { lockKeluarga } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { peristiwaCell, checkHomes } from '../../../core/penduduk/keluarga/at-home.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import { listChanges, tellChange } from '../../../core/kabar/tell-change.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { closeAgreed } from '../../../intake/impor/public.ts'
import type { Person } from '../open-person.ts'
import { Problem } from '../../../platform/lib/problem.ts'

/** What can happen in a person's life. Deaths and moves to another regency have tables of their own. */
export const JENIS_PERISTIWA = [
  ...['kelahiran', 'perkawinan', 'perceraian', 'gabung', 'pisah', 'pindah_desa', 'perbaikan'],
  ...['kepergian', 'kepulangan', 'sekolah', 'kehamilan', 'disabilitas', 'pembatalan'],
] as const
export type JenisPeristiwa = (typeof JENIS_PERISTIWA)[number]

/** What neighbours in the village office don't read about somebody, even when one of them wrote it down. */
const PRIVATE: readonly JenisPeristiwa[] = [
  ...(['kepergian', 'kepulangan', 'kehamilan', 'disabilitas', 'pembatalan'] as const),
]
export function isPrivate({ jenis }: { jenis: JenisPeristiwa }): boolean {
  return PRIVATE.includes(jenis)
}
export function mayRead({ actor }: Pick<Act, 'actor'>, { jenis }: { jenis: JenisPeristiwa }): boolean {
  return !PRIVATE.includes(jenis) || !NEIGHBOURS.includes(actor.peran)
}

/** These say how somebody is since a day. Said again, they are no new event. */
const STATES: readonly JenisPeristiwa[] = ['kepergian', 'kepulangan', 'sekolah', 'disabilitas']

/** A person's place and the version of their facts, before or after an event. */
export interface Standing {
  individu_id: string
  versi: number
  keluarga_id: string | null
  hubungan_keluarga: number | null
  /** Where their family lives. */
  kode_desa: string | null
}

/** What an officer records about an event. */
export interface NewPeristiwa {
  peristiwa_penting_id: string
  jenis: JenisPeristiwa
  mulai: string
  bukti: string
  /** What more there is to say, in words or as a number that a rule reads. */
  rincian?: string
  /** When somebody should ask again. */
  tinjau_pada?: string | null
  membatalkan_id?: string
  /** The family whose card it changes, with the card before. */
  kartu?: { keluarga_id: string; no_kk: string | null }
}

/** The encrypted part. */
interface SealedPart extends Pick<NewPeristiwa, 'jenis' | 'bukti' | 'kartu'> {
  rincian: string | null
  sebelum: readonly Standing[]
  sesudah: readonly Standing[]
}

export interface Peristiwa extends SealedPart {
  peristiwa_penting_id: string
  individu_id: string
  mulai: string
  tinjau_pada: string | null
  waktu: Date
  dibatalkan: boolean
}

/**
 * Records an event in the lives of these people, the first of whom it is about, and makes the change that follows from it. Who stood
 * where before and after is kept with it, so that it can be undone. The people are told, and whoever is now the head of a family. The
 * same id twice is one event, and so is what two offices say alike.
 */
export async function recordPeristiwa(
  act: Act,
  people: readonly Person[],
  said: NewPeristiwa,
  change: () => Promise<void>,
): Promise<void> {
  const [first] = people
  if (!first) return
  if (await isThere(act, said.peristiwa_penting_id)) return requireSameEvent(act, first, said)
  const { kode_kabkota } = first
  const ids = people.flatMap(({ records }) => records)
  await lockFamilies(act, ids, kode_kabkota)
  if (await isSaid(act, first, said)) return
  const before = await readStandings(act, ids, kode_kabkota)
  await change()
  const after = await readStandings(act, [...ids, ...before.keys()], kode_kabkota)
  const moved = [...after.keys()].filter((id) => {
    const [was, is] = [before.get(id), after.get(id)]
    return was?.versi !== is?.versi || !isSamePlace(was, is)
  })
  const sebelum = moved.flatMap((id) => before.get(id) ?? [])
  const sesudah = moved.flatMap((id) => after.get(id) ?? [])
  await insertPeristiwa(act, first, said, { sebelum, sesudah })
  await closeAgreed(act, [...after.keys()])
  const keluarga_id = after.get(first.individu_id)?.keluarga_id
  if (keluarga_id) await checkHomes(act, [{ keluarga_id, kode_kabkota }])
  if (await isWorthTelling(act, first, said, { sebelum, sesudah }))
    await notifyPeristiwa(act, people, said, { before, after })
}

/** These are about nothing but facts. */
const OF_FACTS: readonly JenisPeristiwa[] = ['perbaikan', 'sekolah', 'disabilitas']

/** An answer that only confirms the record, or says "none" where nothing was known, is no news. Nor is its undoing. */
async function isWorthTelling(
  act: Act,
  person: Person,
  said: NewPeristiwa,
  standings: Pick<SealedPart, 'sebelum' | 'sesudah'>,
): Promise<boolean> {
  const events = said.membatalkan_id ? await findPeristiwa(act, person) : []
  const { jenis, kartu } = events.find((one) => one.peristiwa_penting_id === said.membatalkan_id) ?? said
  if (!OF_FACTS.includes(jenis) || kartu !== undefined) return true
  const ids = standings.sesudah.map(({ individu_id }) => individu_id)
  const versions = await findVersionsBulk(act, ids)
  return ids.some((id) => {
    const places = [standings.sebelum, standings.sesudah].map((at) =>
      at.find((one) => one.individu_id === id),
    )
    const [was, is] = places.map((place) => versions.get(id)?.find(({ versi }) => versi === place?.versi))
    return !was || !is || !isSamePlace(places[0], places[1]) || listChanges(was, is).length > 0
  })
}

async function notifyPeristiwa(
  act: Act,
  people: readonly Person[],
  { jenis, kartu }: NewPeristiwa,
  { before, after }: Record<'before' | 'after', ReadonlyMap<string, Standing>>,
): Promise<void> {
  const kode_kabkota = people[0]?.kode_kabkota ?? ''
  const ids = people.flatMap(({ records }) => records)
  const told = { isNews: act.isWitnessed ?? false }
  // a letter must not tell the family that she has left, or the village, what she did and on which day
  if (people.some(({ isSealed }) => isSealed)) return tellChange(act, kode_kabkota, ids, [], told)
  const heads = [...after.keys()].filter((id) => isHead(after.get(id)) && !isHead(before.get(id)))
  const versions = await findVersionsBulk(act, jenis === 'perbaikan' ? ids : [])
  const listOwn = (id: string): StoredChange[] => {
    if (ABSENCES.includes(jenis)) return [CLOSED_ABSENCE]
    if (jenis !== 'perbaikan') return [isPrivate({ jenis }) ? CLOSED_CHANGE : jenis]
    const [was, is] = [before, after].map((at) =>
      versions.get(id)?.find(({ versi }) => versi === at.get(id)?.versi),
    )
    const isMoved = kartu !== undefined || !isSamePlace(before.get(id), after.get(id))
    return isMoved ? [...listChanges(was, is), 'keluarga'] : listChanges(was, is)
  }
  // who succeeds a sealed head hears nothing, so neither does he when she has left the village
  for (const id of new Set(jenis === 'pindah_desa' ? ids : [...ids, ...heads])) {
    const own = ids.includes(id) ? listOwn(id) : []
    await tellChange(act, kode_kabkota, [id], heads.includes(id) ? [...own, 'kepala'] : own, told)
  }
}

const isHead = (one: Standing | undefined) => one?.hubungan_keluarga === HUBUNGAN.kepala_keluarga

/** Does the newest event of this kind say the same already? */
async function isSaid(act: Act, person: Person, { jenis, mulai, rincian }: NewPeristiwa): Promise<boolean> {
  if (!STATES.includes(jenis)) return false
  const last = (await findPeristiwa(act, person)).find((one) => one.jenis === jenis && !one.dibatalkan)
  return last?.mulai === mulai && last.rincian === (rincian ?? null)
}

/** Their departure, if they are away: the last word about where they are. */
export function findAway(events: readonly Peristiwa[]): Peristiwa | undefined {
  const last = events.find(
    ({ jenis, dibatalkan }) => !dibatalkan && (jenis === 'kepergian' || jenis === 'kepulangan'),
  )
  return last?.jenis === 'kepergian' ? last : undefined
}

/** Do both say the same family, in the same village, with the same relation to its head? */
export function isSamePlace(one: Standing | undefined, other: Standing | undefined): boolean {
  return (
    one?.keluarga_id === other?.keluarga_id &&
    one?.hubungan_keluarga === other?.hubungan_keluarga &&
    one?.kode_desa === other?.kode_desa
  )
}

async function isThere({ tx }: Act, id: string): Promise<boolean> {
  const { rows } = await sql`select from peristiwa_penting where peristiwa_penting_id = ${id}`.execute(tx)
  return rows.length > 0
}

/** Problem perkara.isi_lain when the id belongs to another kind of event, or to somebody else. */
async function requireSameEvent(act: Act, person: Person, said: NewPeristiwa): Promise<void> {
  const events = await findPeristiwa(act, person)
  const known = events.find((one) => one.peristiwa_penting_id === said.peristiwa_penting_id)
  if (known?.jenis !== said.jenis) throw new Problem('perkara.isi_lain')
}

async function lockFamilies(act: Act, ids: readonly string[], kode_kabkota: string): Promise<void> {
  const { rows } = await sql<{ keluarga_id: string }>`
    select distinct keluarga_id from anggota_keluarga
    where individu_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota} and sampai is null`.execute(
    act.tx,
  )
  await lockKeluarga(
    act,
    rows.map((row) => row.keluarga_id),
    kode_kabkota,
  )
}

/** These people and whoever is in one family with them, as they stand now. */
export async function readStandings(
  { tx }: Act,
  ids: readonly string[],
  kode_kabkota: string,
): Promise<Map<string, Standing>> {
  const { rows: housemates } = await sql<{ individu_id: string }>`
    select b.individu_id from anggota_keluarga a
    join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota and b.sampai is null
    where a.individu_id = any (${ids}::uuid[]) and a.kode_kabkota = ${kode_kabkota} and a.sampai is null`.execute(
    tx,
  )
  const people = [...ids, ...housemates.map(({ individu_id }) => individu_id)]
  const { rows } = await sql<Standing>`
    select i.individu_id, i.versi, a.keluarga_id, a.hubungan_keluarga, k.kode_desa
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    left join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
    where i.kode_kabkota = ${kode_kabkota} and i.individu_id = any (${people}::uuid[])
    order by i.individu_id`.execute(tx)
  return new Map(rows.map((row) => [row.individu_id, row]))
}

/** Writes an event into a person's life without changing anything else. */
export async function insertPeristiwa(
  act: Act,
  { individu_id, kode_desa, kode_kabkota }: Pick<Person, 'individu_id' | 'kode_desa' | 'kode_kabkota'>,
  said: NewPeristiwa,
  standings: Pick<SealedPart, 'sebelum' | 'sesudah'>,
): Promise<void> {
  const { peristiwa_penting_id, mulai, tinjau_pada = null, membatalkan_id = null } = said
  const { petugas_id, peran } = act.actor
  const isi: SealedPart = {
    jenis: said.jenis,
    bukti: said.bukti,
    rincian: said.rincian ?? null,
    ...(said.kartu && { kartu: said.kartu }),
    ...standings,
  }
  const key = await getSubjectKey(act, individu_id)
  const isi_enc = act.keystore.encryptField(key, peristiwaCell(peristiwa_penting_id), JSON.stringify(isi))
  const row = { peristiwa_penting_id, individu_id, mulai, tinjau_pada, isi_enc, membatalkan_id, kode_kabkota }
  const tugas = requireTugas(act, kode_desa)
  await insertRows(act.tx, 'peristiwa_penting', [{ ...row, petugas_id, peran, tugas }])
  await recordAudit(act, {
    ...{ jenis: 'individu.record_peristiwa', kode_kabkota, subject_id: individu_id },
    isi: { peristiwa_penting_id, peristiwa: said.jenis, mulai, bukti: said.bukti },
  })
}

/** The events in the life of a person with these records, newest first. */
export async function findPeristiwa(
  act: Act,
  { records, kode_kabkota }: Pick<Person, 'records' | 'kode_kabkota'>,
  before: Date | null = null,
): Promise<Peristiwa[]> {
  const { rows } = await sql<Omit<Peristiwa, keyof SealedPart> & { isi_enc: Buffer }>`
    select p.peristiwa_penting_id, p.individu_id, p.mulai, p.tinjau_pada, p.waktu, p.isi_enc, b.peristiwa_penting_id is not null as dibatalkan
    from peristiwa_penting p
    left join peristiwa_penting b on b.membatalkan_id = p.peristiwa_penting_id and b.kode_kabkota = p.kode_kabkota
      and (${before}::timestamptz is null or b.waktu < ${before}::timestamptz)
    where p.individu_id = any (${records}::uuid[]) and p.kode_kabkota = ${kode_kabkota}
      and (${before}::timestamptz is null or p.waktu < ${before}::timestamptz)
    order by p.mulai desc, p.waktu desc, p.peristiwa_penting_id`.execute(act.tx)
  const found: Peristiwa[] = []
  for (const { isi_enc, ...row } of rows) {
    const key = await getSubjectKey(act, row.individu_id)
    const isi: SealedPart = JSON.parse(
      act.keystore.decryptField(key, peristiwaCell(row.peristiwa_penting_id), isi_enc),
    )
    found.push({ ...row, ...isi })
  }
  return found
}
