import { sql } from 'kysely'
import { type Act, requireDuty } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { recordKepesertaanBulk } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { changeIndividuBulk } from '../../../core/penduduk/change-individu.ts'
import { createHunianBulk, recordDesilBulk } from '../../../core/penduduk/hunian-store.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { type NewDesil, type NewHunian, tickedKriteria } from '../../../core/penduduk/keluarga.ts'
import { addAnggotaBulk } from '../../../core/penduduk/keluarga-store.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { enqueueKlaim } from '../../usulan/record-nik-elsewhere.ts'
import { BIT } from '../read/codes.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Stored } from '../store/impor-store.ts'
import { type Fresh, hasNik } from '../store/match-rows.ts'
import { newFacts } from '../store/new-facts.ts'
import { berkasOf, idRange, idsOf } from '../store/row-ids.ts'
import { type BatchContext, kabkotaOf, newMembers, personOf, placeFamilies } from '../store/store-batch.ts'
import { type Placed, readAid } from './aid.ts'
import { onePerFamily, readDesil } from './desil.ts'
import { readDwelling } from './dwelling.ts'
import { matchPeople, type PeopleMatched, splitRepeated } from './match-people.ts'

/**
 * Brings a batch of an existing register in: people, families, dwellings, aid and welfare tenths, without any
 * proposal. People who are here already only get facts that were not known, and keep their family. `tersimpan` counts
 * new people, `diperbarui` the records of those who were here.
 */
export async function storePeople(
  act: Act,
  list: readonly RowToStore[],
  context: BatchContext,
): Promise<Stored> {
  const due = await withoutStored(act, list, context)
  const before = list.length - due.length
  if (due.length === 0) return { tersimpan: 0, diperbarui: before }
  for (const kode of new Set(due.map(kabkotaOf))) requireDuty(act, kode)
  // a record that repeats somebody finds them among those who were just stored
  const { first, repeated } = splitRepeated(due)
  const stored = await storeOnce(act, first, context)
  const more = await storePeople(act, repeated, context)
  return {
    tersimpan: stored.tersimpan + more.tersimpan,
    diperbarui: before + stored.diperbarui + more.diperbarui,
  }
}

/** Stores records of different people. */
async function storeOnce(act: Act, due: readonly RowToStore[], context: BatchContext): Promise<Stored> {
  const { impor, extra } = context
  const matched = await matchPeople(act, due, impor)
  const rows = due.map((simpan): Fresh => {
    const ids = idsOf(impor.sidik_bi, simpan.baris)
    const known = matched.known.get(simpan)
    return { ...ids, simpan, individu_id: known ?? ids.individu_id, isNew: known === undefined }
  })
  const made = rows.filter(({ isNew }) => isNew)
  const old = rows.filter(({ isNew }) => !isNew)
  const familyOf = await findFamilies(act, old)
  const homeless = rows.filter(({ individu_id }) => !familyOf.has(individu_id))
  const keluargaOf = await placeFamilies(act, { fresh: homeless, again: [] }, context)
  await createPeople(act, made, matched.holders, context)
  await addAnggotaBulk(act, await newMembers(act, homeless, { impor, keluargaOf }))
  await addFacts(act, old, matched.holders, context)
  await nameInFile(act, old, impor)
  const placed = rows.map(
    ({ simpan, individu_id, keluarga_id }): Placed => ({
      ...{ cells: simpan.cells, individu_id, kode_kabkota: kabkotaOf(simpan) },
      keluarga_id: familyOf.get(individu_id) ?? keluargaOf.get(simpan) ?? keluarga_id,
    }),
  )
  await recordKepesertaanBulk(act, readAid(placed, extra, impor))
  await addDwellings(act, placed, context)
  await recordDesilBulk(act, desilOf(placed, context))
  const stored = { tersimpan: made.length, diperbarui: old.length }
  const isi = { impor_id: impor.impor_id, sampai: due.at(-1)?.baris ?? 0, ...stored }
  await recordAudit(act, {
    jenis: 'impor.store_people',
    kode_kabkota: impor.kode_kabkota,
    subject_id: null,
    isi,
  })
  return stored
}

/**
 * Another import is storing the same people, and was first. The code is that of a collision, so the batch is tried
 * again and finds them.
 */
class Overtaken extends Error {
  readonly code = '40001'
}

async function createPeople(
  act: Act,
  made: readonly Fresh[],
  holders: PeopleMatched['holders'],
  { impor: { terdaftar_sejak } }: BatchContext,
): Promise<void> {
  const people = made.map((row) => ({ ...personOf(row), terdaftar_sejak }))
  const claimed = await createIndividuBulk(act, people)
  const own = new Set(made.map(({ individu_id }) => individu_id))
  const isNews = ({ individu_id, simpan }: Fresh) => {
    const owner = claimed.get(individu_id)
    return owner !== undefined && !own.has(owner) && !holders.has(simpan.read.nik)
  }
  if (made.some(isNews)) throw new Overtaken('somebody else has just stored one of these people')
  await enqueueKlaim(act, [...claimed.keys()])
}

/**
 * Another officer may have stored records of the same file, and a batch may have been stored before. When the ministry sends the file
 * from which a regency took its people, it says who of them is listed.
 */
async function withoutStored(
  act: Act,
  list: readonly RowToStore[],
  { impor: { sidik_bi, terdaftar_sejak } }: BatchContext,
): Promise<readonly RowToStore[]> {
  const [first, last] = [list[0], list.at(-1)]
  if (!first || !last) return []
  const [from, to] = idRange(sidik_bi, first.baris, last.baris)
  const { rows } = await sql<{ individu_id: string; orang: string }>`
    select individu_id, coalesce(digabung_ke, individu_id) as orang from individu
    where individu_id between ${from} and ${to}`.execute(act.tx)
  await listPeople(
    act,
    rows.map((row) => row.orang),
    terdaftar_sejak,
  )
  const stored = new Set(rows.map((row) => row.individu_id))
  return list.filter(({ baris }) => !stored.has(idsOf(sidik_bi, baris).individu_id))
}

/** Facts that the register did not have. What it knows stays: it may be newer than the file. */
async function addFacts(
  act: Act,
  old: readonly Fresh[],
  holders: PeopleMatched['holders'],
  { impor }: BatchContext,
): Promise<void> {
  if (old.length === 0) return
  const ids = old.map(({ individu_id }) => individu_id)
  const before = await findFaktaBulk(act, ids)
  const changes = old.flatMap(({ individu_id, simpan }) => {
    const known = before.get(individu_id)
    if (!known) return []
    const told = Object.entries(newFacts(known, simpan.fakta, impor.tanggal)) as [
      keyof IndividuFakta,
      unknown,
    ][]
    const fakta: Partial<IndividuFakta> = Object.fromEntries(
      told.filter(([name]) => known[name] === null && (name !== 'nik' || isFree(simpan, holders))),
    )
    const source = { sumber: 'impor', tanggal_sumber: impor.tanggal }
    return Object.keys(fakta).length > 0 ? [{ individu_id, fakta, ...source }] : []
  })
  await changeIndividuBulk(act, changes)
  await listPeople(act, ids, impor.terdaftar_sejak)
}

/** They are in the DTKS since this month. Who was listed before stays so since then, and nobody who has died or moved is listed. */
async function listPeople(act: Act, ids: readonly string[], terdaftar_sejak: string | null): Promise<void> {
  if (terdaftar_sejak === null || ids.length === 0) return
  await sql`update individu set terdaftar_sejak = ${terdaftar_sejak}
    where individu_id = any (${ids}::uuid[]) and terdaftar_sejak is null and status_hidup = 'hidup'`.execute(
    act.tx,
  )
}

/** People who were here before read who opens this file, like those who came with it. */
async function nameInFile(
  act: Act,
  old: readonly Fresh[],
  { sidik_bi }: BatchContext['impor'],
): Promise<void> {
  const berkas = berkasOf(idRange(sidik_bi, 0, 0)[0])
  const rows = old
    .filter(({ individu_id }) => berkasOf(individu_id) !== berkas)
    .map(({ individu_id, simpan }) => ({ berkas, individu_id, kode_kabkota: kabkotaOf(simpan) }))
  await insertRows(act.tx, 'impor_orang', rows, sql`do nothing`)
}

/** A NIK that nobody has goes to the person whose record had none. */
function isFree(simpan: RowToStore, holders: PeopleMatched['holders']): boolean {
  return hasNik(simpan) && !(simpan.mask & BIT.A04) && !holders.has(simpan.read.nik)
}

/** The families of those who are in one, also by a record that was merged into theirs. */
async function findFamilies(act: Act, old: readonly Fresh[]): Promise<ReadonlyMap<string, string>> {
  if (old.length === 0) return new Map()
  const seorang = await findSeorangBulk(
    act,
    old.map(({ individu_id }) => individu_id),
  )
  const { rows } = await sql<{ individu_id: string; keluarga_id: string }>`
    select individu_id, keluarga_id from anggota_keluarga
    where individu_id = any (${[...seorang.values()].flat()}::uuid[]) and sampai is null`.execute(act.tx)
  const own = new Map(rows.map((row) => [row.individu_id, row.keluarga_id]))
  return new Map(
    [...seorang].flatMap(([id, records]) => {
      const family = records.flatMap((record) => own.get(record) ?? [])[0]
      return family === undefined ? [] : [[id, family]]
    }),
  )
}

/** The dwelling of each family that has none yet. */
async function addDwellings(
  act: Act,
  placed: readonly Placed[],
  { impor, extra }: BatchContext,
): Promise<void> {
  const seen = new Map<string, NewHunian>()
  for (const { cells, keluarga_id, kode_kabkota } of placed) {
    const dwelling = seen.has(keluarga_id) ? null : readDwelling(cells, extra)
    const source = { sumber: 'impor', tanggal_sumber: impor.tanggal }
    const hunian_id = uuidFrom('hunian', keluarga_id)
    if (!dwelling || Object.values(dwelling).every((fact) => fact === null)) continue
    const rest = { aset: null, ...tickedKriteria([]) }
    seen.set(keluarga_id, { ...dwelling, ...rest, ...source, hunian_id, keluarga_id, kode_kabkota })
  }
  if (seen.size === 0) return
  const { rows } = await sql<{ keluarga_id: string }>`
    select distinct keluarga_id from hunian where keluarga_id = any (${[...seen.keys()]}::uuid[])`.execute(
    act.tx,
  )
  for (const { keluarga_id } of rows) seen.delete(keluarga_id)
  await createHunianBulk(act, [...seen.values()])
}

function desilOf(placed: readonly Placed[], { impor, extra }: BatchContext): NewDesil[] {
  const found = placed.flatMap(({ cells, keluarga_id, kode_kabkota }) => {
    const desil = readDesil(cells, extra, impor)
    return desil ? [{ ...desil, keluarga_id, kode_kabkota }] : []
  })
  return onePerFamily(found)
}
