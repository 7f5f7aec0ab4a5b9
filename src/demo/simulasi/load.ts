import { sql } from 'kysely'
import { sumBy } from '../../platform/lib/sum.ts'
import type { Database } from '../../platform/db/pool.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { type Act, runAct } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { createHunianBulk, recordDesilBulk } from '../../core/penduduk/hunian/hunian-store.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'
import type { SyntheticKeluarga } from './population/make-family.ts'
import { changeRows } from '../../platform/db/stale/note-stale.ts'

const BATCH = 600

export interface Loaded {
  keluarga: number
  individu: number
  /** Rows whose NIK another row already has: individu_id → the first row with it. Includes the generated duplicates. */
  nik_ganda: Map<string, string>
}

/**
 * Writes generated families into the register: people, families, members, dwellings, deciles, keys, and the month
 * since which the ministry lists them, which only the ministry may write. Works in batches of 600 families, each in
 * one transaction with one audit entry. `sistem` must act under a decree and see the regency. A batch that already
 * exists is skipped, so that an interrupted load can continue.
 */
export async function loadPopulation(
  setara: { db: Database; keystore: Keystore },
  sistem: Actor,
  families: Iterable<SyntheticKeluarga>,
): Promise<Loaded> {
  const hasil: Loaded = { keluarga: 0, individu: 0, nik_ganda: new Map() }
  const ministry = { ...sistem, peran: 'pusdatin' }
  for (const batch of batches(families)) {
    const taken = await runAct(setara, ministry, (act) => loadKeluarga(act, batch))
    for (const [individu_id, first] of taken) hasil.nik_ganda.set(individu_id, first)
    hasil.keluarga += batch.length
    hasil.individu += sumBy(batch, ({ anggota }) => anggota.length)
  }
  return hasil
}

async function loadKeluarga(
  act: Act,
  families: readonly SyntheticKeluarga[],
): Promise<ReadonlyMap<string, string>> {
  if (await hasKeluarga(act, families)) return new Map()
  const anggota = families.flatMap((keluarga) =>
    keluarga.anggota.map((row) => ({
      ...row,
      dari: row.tanggal_sumber,
      kode_kabkota: keluarga.kode_kabkota,
    })),
  )
  await createKeluargaBulk(act, families)
  const taken = await createIndividuBulk(act, anggota)
  await addAnggotaBulk(act, anggota)
  await createHunianBulk(
    act,
    families.map(({ hunian }) => hunian),
  )
  await recordDesilBulk(
    act,
    families.map(({ desil }) => desil),
  )
  await setRegistered(act, anggota)
  for (const [kode_kabkota, part] of Map.groupBy(families, (keluarga) => keluarga.kode_kabkota)) {
    const isi = { keluarga: part.length, individu: sumBy(part, (each) => each.anggota.length) }
    await recordAudit(act, { jenis: 'populasi.load', kode_kabkota, subject_id: null, isi })
  }
  return taken
}

async function hasKeluarga(act: Act, families: readonly SyntheticKeluarga[]): Promise<boolean> {
  const { rows } = await sql`
    select from keluarga where keluarga_id = any(${families.map((row) => row.keluarga_id)}::uuid[]) limit 1
  `.execute(act.tx)
  return rows.length > 0
}

async function setRegistered(
  act: Act,
  anggota: readonly { individu_id: string; kode_kabkota: string; terdaftar_sejak: string | null }[],
): Promise<void> {
  const listed = anggota.filter(({ terdaftar_sejak }) => terdaftar_sejak !== null)
  if (listed.length === 0) return
  await changeRows(
    act.tx,
    'individu',
    sql`update individu set terdaftar_sejak = n.terdaftar_sejak
    from unnest(${listed.map((row) => row.individu_id)}::uuid[], ${listed.map((row) => row.kode_kabkota)}::text[],
      ${listed.map((row) => row.terdaftar_sejak)}::text[]) as n (individu_id, kode_kabkota, terdaftar_sejak)
    where individu.individu_id = n.individu_id and individu.kode_kabkota = n.kode_kabkota`,
  )
}

function* batches(families: Iterable<SyntheticKeluarga>): Generator<SyntheticKeluarga[]> {
  let batch: SyntheticKeluarga[] = []
  for (const keluarga of families) {
    batch.push(keluarga)
    if (batch.length < BATCH) continue
    yield batch
    batch = []
  }
  if (batch.length > 0) yield batch
}
