import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findVersionsBulk } from '../../penduduk/open-individu.ts'
import type { IndividuVersi } from '../../penduduk/individu.ts'
import { findSeorangBulk } from '../../penduduk/merged-store.ts'
import { findDead, findUnderAge, type People } from './dead-or-young.ts'
import { areRelatives, findHandoverNeeds } from './handover-needs.ts'

/** A child's guardian is paid; somebody collects for the recipient; it is brought home; or, as usual, they collect it. */
export const HANDOVERS = ['wali', 'diambilkan', 'diantar', 'sendiri'] as const
export type Handover = (typeof HANDOVERS)[number]

interface KuasaRow {
  kuasa_id: string
  individu_id: string
  cara_terima: Handover
  wakil_id: string | null
  versi_wakil: number | null
  waktu: Date
}

/** How two officers last said that a person's aid is handed over. */
export interface Kuasa extends Pick<KuasaRow, 'cara_terima' | 'waktu'> {
  kuasa_id?: string
  /** Who is paid in their stead, as the officers knew them. Null when nobody is, or it has lapsed. */
  wakil: IndividuVersi | null
  /** The named person has died, left or is sealed or erased, the child has come of age, or she has barred them. */
  isLapsed: boolean
  /** She may be unable to come, and two officers have yet to decide (asked-delivery.ts). */
  isDeliveryAsked?: true
  /** Nobody was named: an adult of the child's family stands in. `hidden`: she is sealed, and the child is not. */
  byFamily?: 'plain' | 'hidden'
}

/** Under each record of the person. Without ids: of the whole regency. */
export async function findKuasa(
  act: Act,
  { kode_kabkota, individuIds }: Pick<People, 'kode_kabkota'> & Partial<People>,
): Promise<Map<string, Kuasa>> {
  const asked = individuIds && [...(await findSeorangBulk(act, individuIds)).values()].flat()
  return findKuasaOfRecords(act, kode_kabkota, asked)
}

/** `findKuasa` for a caller who knows all records of these people. */
export async function findKuasaOfRecords(
  act: Act,
  kode_kabkota: string,
  asked: readonly string[] | undefined,
): Promise<Map<string, Kuasa>> {
  const { rows } = await sql<KuasaRow>`
    select distinct on (individu_id) kuasa_id, individu_id, cara_terima, wakil_id, versi_wakil, waktu from kuasa
    where kode_kabkota = ${kode_kabkota} ${asked ? sql`and individu_id = any (${asked}::uuid[])` : sql``}
    order by individu_id, urutan desc`.execute(act.tx)
  const found = new Map<string, Kuasa>()
  if (rows.length === 0) return found
  const records = await findSeorangBulk(
    act,
    rows.map(({ individu_id }) => individu_id),
  )
  const wakilOf = await findWakil(act, kode_kabkota, rows)
  const stopped = await findStopped(act, kode_kabkota, rows)
  const barred = await findBarred(act, kode_kabkota, rows)
  for (const row of rows.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())) {
    const { kuasa_id, individu_id, cara_terima, wakil_id, waktu } = row
    const wakil = stopped.has(kuasa_id) || barred.has(kuasa_id) ? null : wakilOf(row)
    const kuasa = { kuasa_id, cara_terima, waktu, wakil, isLapsed: wakil_id !== null && wakil === null }
    // who needed a collector may be unable to come, and a relative may have used her key
    for (const id of records.get(individu_id) ?? [])
      found.set(id, stopped.has(kuasa_id) ? { ...kuasa, isDeliveryAsked: true } : kuasa)
  }
  return found
}

/** The rows whose collector her own key has stopped. Only two officers name him again, whatever becomes of her request. */
async function findStopped(act: Act, kode_kabkota: string, all: readonly KuasaRow[]): Promise<Set<string>> {
  const ids = all.filter((row) => row.cara_terima === 'diambilkan').map((row) => row.kuasa_id)
  if (ids.length === 0) return new Set()
  const { rows } = await withScope(act, SCOPE.allCases, () =>
    sql<{ kuasa_semula: string }>`select kuasa_semula from perubahan
      where kode_kabkota = ${kode_kabkota} and cara_diminta = 'dihentikan' and kuasa_semula = any (${ids}::uuid[])`.execute(
      act.tx,
    ),
  )
  return new Set(rows.map((row) => row.kuasa_semula))
}

/**
 * The rows that name a relative of somebody who has told an officer to see her alone. Not a collector who had asked the same
 * when two officers named her: the payee could otherwise take her money back through one officer.
 */
async function findBarred(act: Act, kode_kabkota: string, all: readonly KuasaRow[]): Promise<Set<string>> {
  const people = all.flatMap(({ individu_id, wakil_id }) =>
    wakil_id === null ? [] : [individu_id, wakil_id],
  )
  const needs = await findHandoverNeeds(act, kode_kabkota, people)
  const barred = new Set<string>()
  for (const { kuasa_id, individu_id, cara_terima, wakil_id, waktu } of all) {
    if (wakil_id === null || !needs.get(individu_id)?.isAloneHeard) continue
    if (cara_terima === 'diambilkan' && needs.get(wakil_id)?.had('sendirian', waktu)) continue
    if (await areRelatives(act, kode_kabkota, individu_id, wakil_id)) barred.add(kuasa_id)
  }
  return barred
}

async function findWakil(
  act: Act,
  kode_kabkota: string,
  all: readonly KuasaRow[],
): Promise<(row: KuasaRow) => IndividuVersi | null> {
  const named = all.flatMap(({ wakil_id }) => wakil_id ?? [])
  const wards = all.filter((row) => row.cara_terima === 'wali').map((row) => row.individu_id)
  const { rows } = await sql<{ individu_id: string; isSealed: boolean }>`
    select individu_id, protection_level = 'tersegel' as "isSealed" from individu
    where kode_kabkota = ${kode_kabkota} and status_hidup in ('hidup', 'meninggal')
      and individu_id = any (${[...named, ...all.map((row) => row.individu_id)]}::uuid[])`.execute(act.tx)
  const present = new Map(rows.map((row) => [row.individu_id, row]))
  const dead = await findDead(act, { kode_kabkota, individuIds: named })
  const children = await findUnderAge(act, { kode_kabkota, individuIds: wards })
  const versions = await findVersionsBulk(act, named)
  const isSealed = (id: string): boolean | undefined => present.get(id)?.isSealed
  const apart = all.filter((row) => isSealed(row.individu_id) && isSealed(row.wakil_id ?? '') === false)
  const fled = await findFled(act, kode_kabkota, apart)
  return ({ kuasa_id, individu_id, cara_terima, wakil_id, versi_wakil }) => {
    if (fled.has(kuasa_id)) return null
    if (wakil_id === null || !present.has(wakil_id) || dead.has(wakil_id)) return null
    if (cara_terima === 'wali' && !children.has(individu_id)) return null
    // only the head's list may name a sealed person
    if (isSealed(wakil_id) && !isSealed(individu_id)) return null
    return versions.get(wakil_id)?.find(({ versi }) => versi === versi_wakil) ?? null
  }
}

/** Those of these rows of sealed people that named a relative before the sealing. He may be the one whom she hides from. */
async function findFled(act: Act, kode_kabkota: string, all: readonly KuasaRow[]): Promise<Set<string>> {
  const fled = new Set<string>()
  if (all.length === 0) return fled
  const { rows } = await sql<Pick<KuasaRow, 'individu_id' | 'waktu'>>`
    select individu_id, waktu from perlindungan where kode_kabkota = ${kode_kabkota} and arah = 'tersegel'
      and individu_id = any (${all.map((row) => row.individu_id)}::uuid[])`.execute(act.tx)
  for (const { kuasa_id, individu_id, wakil_id, waktu } of all) {
    const isEarlier = rows.some((row) => row.individu_id === individu_id && row.waktu > waktu)
    if (isEarlier && wakil_id !== null && (await areRelatives(act, kode_kabkota, individu_id, wakil_id)))
      fled.add(kuasa_id)
  }
  return fled
}
