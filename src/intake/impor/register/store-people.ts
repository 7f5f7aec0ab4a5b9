import { sql } from 'kysely'
import { type Act, requireDuty } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import type { NewDesil } from '../../../core/penduduk/keluarga.ts'
import { addAnggotaBulk, findNoKkBulk } from '../../../core/penduduk/keluarga-store.ts'
import { enqueueKlaim } from '../../usulan/record-nik-elsewhere.ts'
import { joinFamilies } from '../mend/join-families.ts'
import { mendPeople } from '../mend/mend-people.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Impor, Stored } from '../store/impor-store.ts'
import { findFamilies } from '../store/known-store.ts'
import type { Fresh } from '../store/match-rows.ts'
import { berkasOf, idRange, idsOf } from '../store/row-ids.ts'
import { type BatchContext, kabkotaOf, newMembers, personOf, placeFamilies } from '../store/store-batch.ts'
import { type Placed, recordAid } from './aid.ts'
import { readDesil, recordRanks } from './desil.ts'
import { recordDwellings } from './dwelling.ts'
import { recordJejak } from './jejak-store.ts'
import { matchPeople, type PeopleMatched, splitRepeated } from './match-people.ts'
import { isSecretRow } from '../read/wish.ts'
import { passWishes } from '../store/pass-wishes.ts'

/**
 * Brings a batch of an existing register in: people, families, dwellings, aid and welfare tenths, without any
 * proposal. People who are here already only get facts that were not known or were read wrongly. `tersimpan` counts
 * new people, `diperbarui` the records of those who were here.
 */
export async function storePeople(
  sent: Act,
  list: readonly RowToStore[],
  context: BatchContext,
): Promise<Stored> {
  // a file that lists people was approved by a second officer
  const act: Act = context.impor.terdaftar_sejak === null ? sent : { ...sent, isSeconded: true }
  const due = await withoutStored(act, list, context)
  for (const kode of new Set(due.map(kabkotaOf))) requireDuty(act, kode)
  const rounds: Placed[][] = []
  // a record that repeats somebody finds them among those who were just stored
  for (let rest = due; rest.length > 0; ) {
    const { first, repeated } = splitRepeated(rest)
    rounds.push(await storeOnce(act, first, context))
    rest = repeated
  }
  const placed = rounds.flat()
  await recordAid(act, placed, context)
  await recordDwellings(act, placed, context)
  await recordRanks(act, desilOf(placed, context), context.impor)
  const tersimpan = placed.filter(({ isNew }) => isNew).length
  return { tersimpan, diperbarui: list.length - tersimpan }
}

/** Stores records of different people, with their families. */
async function storeOnce(act: Act, due: readonly RowToStore[], context: BatchContext): Promise<Placed[]> {
  const { impor } = context
  const matched = await matchPeople(act, due, context)
  const rows = due.map((simpan): Fresh => {
    const ids = idsOf(impor.sidik_bi, simpan.baris)
    const known = matched.known.get(simpan)
    return { ...ids, simpan, individu_id: known ?? ids.individu_id, isNew: known === undefined }
  })
  const made = rows.filter(({ isNew }) => isNew)
  const old = rows.filter(({ isNew }) => !isNew)
  await joinFamilies(act, old, context)
  const familyOf = await findFamilies(act, old)
  const stayed = await withoutMoved(act, rows, familyOf, context)
  const homeless = stayed.filter(({ individu_id }) => !familyOf.has(individu_id))
  const keluargaOf = await placeFamilies(act, { fresh: homeless, again: [] }, context, old)
  await createPeople(act, made, matched.holders, context)
  await addAnggotaBulk(act, await newMembers(act, homeless, { impor, keluargaOf }))
  const placed = homeless.filter(({ isNew }) => !isNew)
  await recordJejak(
    act,
    impor.impor_id,
    'anggota',
    placed.map(({ individu_id, simpan }) => ({ individu_id, kode_kabkota: kabkotaOf(simpan) })),
  )
  // the village reads the facts of somebody known until an officer has sealed her
  await mendPeople(
    act,
    old.filter(({ simpan }) => !isSecretRow(simpan)),
    matched.holders,
    context,
  )
  await passWishes(act, rows, context)
  await listPeople(
    act,
    old.map(({ individu_id }) => individu_id),
    impor,
  )
  await nameInFile(act, old, impor)
  const stored = { tersimpan: made.length, diperbarui: old.length }
  const isi = { impor_id: impor.impor_id, sampai: due.at(-1)?.baris ?? 0, ...stored }
  await recordAudit(act, {
    jenis: 'impor.store_people',
    kode_kabkota: impor.kode_kabkota,
    subject_id: null,
    isi,
  })
  return stayed.map(({ simpan, individu_id, keluarga_id, isNew }) => ({
    simpan,
    individu_id,
    isNew,
    keluarga_id: familyOf.get(individu_id) ?? keluargaOf.get(simpan) ?? keluarga_id,
    kode_kabkota: kabkotaOf(simpan),
  }))
}

/** A row that is read again says nothing about the family of somebody who has left the row's family since. */
async function withoutMoved(
  act: Act,
  rows: readonly Fresh[],
  familyOf: ReadonlyMap<string, string>,
  { earlier, impor }: BatchContext,
): Promise<readonly Fresh[]> {
  const reread = rows.filter(({ simpan }) => earlier.has(simpan))
  if (reread.length === 0 || impor.sidik_lama === null) return rows
  const { sidik_lama } = impor
  const cards = await findNoKkBulk(
    act,
    reread.map(({ individu_id }) => individu_id),
  )
  return rows.filter(({ simpan, individu_id }) => {
    if (!earlier.has(simpan) || cards.get(individu_id) === simpan.read.no_kk) return true
    return familyOf.get(individu_id) === idsOf(sidik_lama, simpan.baris).keluarga_id
  })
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
  { impor }: BatchContext,
): Promise<readonly RowToStore[]> {
  const { sidik_bi } = impor
  const [first, last] = [list[0], list.at(-1)]
  if (!first || !last) return []
  const [from, to] = idRange(sidik_bi, first.baris, last.baris)
  const { rows } = await sql<{ individu_id: string; orang: string }>`
    select individu_id, coalesce(digabung_ke, individu_id) as orang from individu
    where individu_id between ${from} and ${to}`.execute(act.tx)
  await listPeople(
    act,
    rows.map((row) => row.orang),
    impor,
  )
  const stored = new Set(rows.map((row) => row.individu_id))
  return list.filter(({ baris }) => !stored.has(idsOf(sidik_bi, baris).individu_id))
}

/** They are in the DTKS since this month. Who was listed before stays so since then, and nobody who has died or moved is listed. */
async function listPeople(
  act: Act,
  ids: readonly string[],
  { impor_id, terdaftar_sejak }: Impor,
): Promise<void> {
  if (terdaftar_sejak === null || ids.length === 0) return
  const { rows } = await sql<{ individu_id: string; kode_kabkota: string }>`
    update individu set terdaftar_sejak = ${terdaftar_sejak}
    where individu_id = any (${ids}::uuid[]) and terdaftar_sejak is null and status_hidup = 'hidup'
    returning individu_id, kode_kabkota`.execute(act.tx)
  await recordJejak(act, impor_id, 'terdaftar', rows)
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

function desilOf(placed: readonly Placed[], { impor, extra }: BatchContext): NewDesil[] {
  return placed.flatMap(({ simpan, keluarga_id, kode_kabkota }) => {
    const desil = readDesil(simpan.cells, extra, impor)
    return desil ? [{ ...desil, keluarga_id, kode_kabkota }] : []
  })
}
