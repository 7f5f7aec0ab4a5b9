import { sql } from 'kysely'
import { type Act, requireDuty } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import type { NewDesil } from '../../../core/penduduk/keluarga/keluarga.ts'
import { enqueueKlaim } from '../../usulan/public.ts'
import type { About } from '../mend/mend-people.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Impor, Stored } from '../store/impor-store.ts'
import type { Fresh } from '../store/match-rows.ts'
import { berkasOf, idRange, idsOf } from '../store/row-ids.ts'
import { type BatchContext, kabkotaOf, personOf } from '../store/store-batch.ts'
import { Turns } from '../store/turns.ts'
import { type Placed, recordAid } from './aid.ts'
import { readDesil, recordRanks } from './desil.ts'
import { recordDwellings } from './dwelling.ts'
import { recordJejak } from './jejak-store.ts'
import { splitRepeated } from './split-repeated.ts'
import { passWishes } from '../store/pass-wishes.ts'
import { saveNew, saveWork } from '../compare/beda-store.ts'
import { doubtUnseen } from '../compare/doubt-unseen.ts'
import { listBeside } from '../compare/find-changes.ts'
import { type Matches, matchPeople } from '../compare/match-people.ts'
import { completeKnown } from './complete-known.ts'
import { housePeople } from './house-people.ts'
import { findHeldFiles } from '../store/held-files.ts'
import { registerLiving } from '../../../core/penduduk/set-standing.ts'

/**
 * Brings a batch of an existing register in: people, families, dwellings, aid and welfare tenths, without any
 * proposal. People who are here already only get facts that were not known or were read wrongly. `tersimpan` counts
 * new people, `diperbarui` the records of those who were here.
 */
export async function storePeople(
  sent: Act,
  list: readonly RowToStore[],
  given: BatchContext,
): Promise<Stored> {
  const context = { ...given, impor: await withoutHeldListing(sent, given.impor) }
  // a file that lists people was approved by a second officer
  const act: Act = context.impor.terdaftar_sejak === null ? sent : { ...sent, isSeconded: true }
  const due = await withoutStored(act, list, context)
  for (const kode of new Set(due.map(kabkotaOf))) requireDuty(act, kode)
  const rounds: Placed[][] = []
  const turns = new Turns()
  let waiting = 0
  // a record that repeats somebody finds them among those who were just stored
  for (let rest = due; rest.length > 0;) {
    const matches = await matchPeople(act, rest, context)
    const later = findRepeated(rest, matches)
    const first = rest.filter((row) => !later.has(row))
    const { unknown, copies } = deferRepeated(later, matches, turns, context)
    await saveWork(act, context.impor, copies, [])
    rounds.push(await storeOnce(act, first, matches, context))
    waiting += matches.doubted.size
    rest = turns.take(unknown)
  }
  const placed = rounds.flat()
  const atHome = placed.filter(({ isElsewhere }) => !isElsewhere)
  await saveNew(act, placed, context)
  await recordAid(act, placed, context)
  await recordDwellings(act, atHome, context)
  await recordRanks(act, desilOf(atHome, context), context.impor)
  const tersimpan = placed.filter(({ isNew }) => isNew).length
  return { tersimpan, diperbarui: list.length - tersimpan - waiting, ditolak: waiting }
}

/** A held file lists nobody: its second officer has not answered its questions either. */
async function withoutHeldListing(act: Act, impor: Impor): Promise<Impor> {
  if (impor.terdaftar_sejak === null) return impor
  const held = await findHeldFiles(act, impor.kode_kabkota)
  return held.has(impor.impor_id) ? { ...impor, terdaftar_sejak: null } : impor
}

function findRepeated(list: readonly RowToStore[], { known, doubted }: Matches): Set<RowToStore> {
  const repeated = new Set(splitRepeated(list.filter((row) => !known.has(row) && !doubted.has(row))).repeated)
  const seen = new Set<string>()
  for (const [row, { individu_id }] of known) {
    if (seen.has(individu_id)) repeated.add(row)
    seen.add(individu_id)
  }
  return repeated
}

/** Lets the rows of known people wait for their turn. `copies` say what the row that waits before them says, and are left out. */
function deferRepeated(
  later: ReadonlySet<RowToStore>,
  { known }: Matches,
  turns: Turns,
  { header, extra, diedAt }: BatchContext,
): { unknown: RowToStore[]; copies: RowToStore[] } {
  const columns = [...Object.values(header), ...extra.values(), diedAt]
  const contentOf = ({ cells, replaced }: RowToStore): string =>
    JSON.stringify([columns.map((at) => cells[at]), replaced?.cells])
  const [unknown, copies]: [RowToStore[], RowToStore[]] = [[], []]
  for (const row of later) {
    const person = known.get(row)?.individu_id
    const before = person === undefined ? undefined : turns.last(person)
    known.delete(row)
    if (person === undefined) unknown.push(row)
    else if (before && before.numbered === row.numbered && contentOf(before) === contentOf(row))
      copies.push(row)
    else turns.add(person, row)
  }
  return { unknown, copies }
}

/** Stores records of different people, with their families. What contradicts the register becomes work. */
async function storeOnce(
  act: Act,
  list: readonly RowToStore[],
  matches: Matches,
  context: BatchContext,
): Promise<Placed[]> {
  const { impor, earlier } = context
  const { known, doubted } = matches
  const due = list.filter((row) => !doubted.has(row))
  const { placements, work } = await completeKnown(act, due, matches, context)
  // a row that is read again brings nobody back into a family
  const needsFamily = (row: RowToStore, person = known.get(row)): boolean =>
    !person || (person.keluarga_id === null && person.status_hidup === 'hidup' && !earlier.has(row))
  const homeless = due
    .filter((row) => needsFamily(row))
    .map((simpan): Fresh => {
      const ids = idsOf(impor.sidik_bi, simpan.baris)
      return {
        ...ids,
        simpan,
        individu_id: (known.get(simpan) ?? ids).individu_id,
        isNew: !known.has(simpan),
      }
    })
  const made = homeless.filter(({ isNew }) => isNew)
  const old = [...known].map(([simpan, { individu_id }]) => ({ simpan, individu_id, isNew: false }))
  await doubtUnseen(act, made, impor)
  await createPeople(act, made, matches.holders, context)
  const housed = await housePeople(act, homeless, { old, placements }, context)
  const asked = await listBeside(act, 'ragu', doubted)
  await saveWork(act, impor, list, [...work, ...housed.work, ...asked])
  await passWishes(act, [...made, ...old], context)
  await listPeople(
    act,
    old.map(({ individu_id }) => individu_id),
    impor,
  )
  await nameInFile(act, old, impor)
  const stored = { tersimpan: made.length, diperbarui: old.length }
  const isi = { impor_id: impor.impor_id, sampai: list.at(-1)?.baris ?? 0, ...stored }
  await recordAudit(act, {
    jenis: 'impor.store_people',
    kode_kabkota: impor.kode_kabkota,
    subject_id: null,
    isi,
  })
  const held = new Set(housed.work.filter((one) => one.held).map(({ baris }) => baris))
  return due.flatMap((simpan) => {
    const {
      individu_id,
      keluarga_id,
      kode_kabkota = '',
    } = housed.members.get(simpan) ?? known.get(simpan) ?? {}
    if (!individu_id || !keluarga_id) return []
    const isElsewhere = placements.get(simpan)?.isElsewhere === true || held.has(simpan.baris)
    return { simpan, individu_id, keluarga_id, kode_kabkota, isNew: !known.has(simpan), isElsewhere }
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
  holders: Matches['holders'],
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
  if (rows.length === 0) return list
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
  const rows = await registerLiving(act, ids, terdaftar_sejak)
  await recordJejak(act, impor_id, 'terdaftar', rows)
}

/** People who were here before read who opens this file, like those who came with it. */
async function nameInFile(
  act: Act,
  old: readonly About[],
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
