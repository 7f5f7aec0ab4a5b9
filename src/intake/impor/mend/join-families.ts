import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { NewKepesertaan } from '../../../core/kepesertaan/kepesertaan-store.ts'
import { toldSql } from '../../../core/kepesertaan/receives.ts'
import { HUBUNGAN, type NewAnggota } from '../../../core/penduduk/keluarga/keluarga.ts'
import {
  findKeluargaOfCards,
  giveCards,
  type KeluargaOfCard,
  moveAnggotaBulk,
} from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { hubunganOf, type RowToStore } from '../read/facts.ts'
import { recordJejak } from '../register/jejak-store.ts'
import type { Impor } from '../store/impor-store.ts'
import { findNumberedFamilies } from '../store/numbered-families.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { firstIdOf, takeBack } from './mend-aid.ts'
import type { About } from './mend-people.ts'
import { noteColumns, recordRalat } from './ralat-store.ts'
import { findHeldFiles } from '../store/held-files.ts'
import { noteAid } from '../register/note-aid.ts'

interface Place extends NewAnggota {
  /** The family has no card, and was made for this person's row alone. */
  isSplit: boolean
  /** Nobody has joined it since. */
  isAlone: boolean
}

/**
 * Puts people together on their card, or by their family number, whom an import left in families of one. The head's
 * family gets the card, and so keeps its rank, dwelling and cases. Whoever was moved since stays where they are.
 */
export async function joinFamilies(act: Act, list: readonly About[], { impor }: BatchContext): Promise<void> {
  if (list.length === 0) return
  const rows = await findMisplaced(act, list)
  if (rows.length === 0) return
  const split = rows
    .filter(({ isSplit, simpan }) => isSplit && simpan.read.no_kk_well_formed)
    .toSorted(
      (a, b) =>
        Number(b.hubungan === HUBUNGAN.kepala_keluarga) - Number(a.hubungan === HUBUNGAN.kepala_keluarga),
    )
  const familyOf = await placeCards(
    act,
    split.map(({ simpan, place }) => ({ ...place, no_kk: simpan.read.no_kk })),
    impor,
  )
  if (impor.tujuan === 'register')
    await recordJejak(
      act,
      impor.impor_id,
      'anggota',
      rows.map(({ place }) => place),
    )
  const moves = rows.map(({ simpan, place, isSplit, isTold, hubungan, home }) => {
    const { individu_id, dari, kode_kabkota } = place
    const { no_kk, no_kk_well_formed } = simpan.read
    const card = isSplit && (no_kk_well_formed ? familyOf.get(`${no_kk}/${kode_kabkota}`) : home)
    const keluarga_id = (place.isAlone && card) || place.keluarga_id
    const kolom = [...(keluarga_id === card ? ['no_kk'] : []), ...(isTold ? ['hubungan_keluarga'] : [])]
    // from the same day, because the family of one never was
    const to = { keluarga_id, individu_id, hubungan_keluarga: hubungan, dari, kode_kabkota }
    return {
      from: place.keluarga_id,
      to,
      notes: noteColumns('diperbaiki', { baris: simpan.baris, individu_id }, kolom),
    }
  })
  await moveAnggotaBulk(
    act,
    moves.map(({ to }) => to),
  )
  const joined = moves.filter(({ from, to }) => from !== to.keluarga_id)
  await carryAid(act, impor, new Map(joined.map(({ from, to }) => [from, to])))
  await recordRalat(
    act,
    impor,
    moves.flatMap(({ notes }) => notes),
  )
}

/** Those whose family or relation the rows say better. `home`: the family that a row's family number leads to. */
async function findMisplaced(act: Act, list: readonly About[]) {
  const places = await findPlaces(act, list)
  const alone = list.filter(({ individu_id }) => places.get(individu_id)?.isSplit).map(({ simpan }) => simpan)
  const numberedFamilies = await findNumberedFamilies(act, alone, list)
  const homeOf = ({ numbered }: RowToStore) => numbered && numberedFamilies.get(numbered)
  return list.flatMap(({ simpan, individu_id }) => {
    const place = places.get(individu_id)
    const isSplit = !!place?.isSplit && (simpan.read.no_kk_well_formed || !!simpan.numbered)
    const hubungan = place?.hubungan_keluarga ?? hubunganOf(simpan.read)
    const isTold = hubungan !== place?.hubungan_keluarga
    const isHome = !simpan.read.no_kk_well_formed && (!place?.isAlone || homeOf(simpan) === place.keluarga_id)
    return place && ((isSplit && !isHome) || isTold)
      ? [{ simpan, place, isSplit, isTold, hubungan, home: homeOf(simpan) }]
      : []
  })
}

async function findPlaces({ tx }: Act, list: readonly About[]): Promise<ReadonlyMap<string, Place>> {
  // the ids that one row gives to a person and a family begin alike
  const { rows } = await sql<Omit<Place, 'isAlone'>>`
    select a.individu_id, a.keluarga_id, a.hubungan_keluarga, a.dari, a.kode_kabkota,
      k.no_kk_bi is null and k.sumber = 'impor' and left(a.keluarga_id::text, 13) = left(a.individu_id::text, 13) as "isSplit"
    from anggota_keluarga a join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
    where a.individu_id = any (${list.map((one) => one.individu_id)}::uuid[]) and a.sampai is null`.execute(
    tx,
  )
  const split = rows.filter(({ isSplit }) => isSplit).map((row) => row.keluarga_id)
  const { rows: shared } = await sql<{ keluarga_id: string }>`
    select keluarga_id from anggota_keluarga where keluarga_id = any (${split}::uuid[]) and sampai is null
    group by keluarga_id having count(*) > 1`.execute(tx)
  const joined = new Set(shared.map((row) => row.keluarga_id))
  return new Map(rows.map((row) => [row.individu_id, { ...row, isAlone: !joined.has(row.keluarga_id) }]))
}

/** The family of each card and regency: the one that has the card, else the first of these, which gets it. */
async function placeCards(
  act: Act,
  wanted: readonly (KeluargaOfCard & Place)[],
  impor: Impor,
): Promise<ReadonlyMap<string, string>> {
  const keyOf = ({ no_kk, kode_kabkota }: KeluargaOfCard) => `${no_kk}/${kode_kabkota}`
  const found = await findKeluargaOfCards(act, [...new Set(wanted.map((one) => one.no_kk))])
  const familyOf = new Map(found.map((one) => [keyOf(one), one.keluarga_id]))
  const given: (KeluargaOfCard & Place)[] = []
  for (const one of wanted) {
    if (familyOf.has(keyOf(one))) continue
    familyOf.set(keyOf(one), one.keluarga_id)
    given.push(one)
  }
  await giveCards(act, given)
  if (impor.tujuan === 'register') await recordJejak(act, impor.impor_id, 'kartu', given)
  return familyOf
}

/** What files said about the aid of an emptied family holds for the one that its member has joined. */
async function carryAid(act: Act, impor: Impor, joined: ReadonlyMap<string, NewAnggota>): Promise<void> {
  if (joined.size === 0) return
  const kode_kabkota = [...new Set([...joined.values()].map((to) => to.kode_kabkota))]
  const held = await findHeldFiles(act, kode_kabkota.join())
  const unanswered = [...held.keys()].filter((id) => held.get(id) === 'tanya')
  // what a held file said stays in its bundle, and waits with it
  for (const impor_id of new Set([impor.impor_id, ...unanswered])) {
    const heldFiles = [...held.keys()].filter((id) => id !== impor_id)
    await noteAid(act, { ...impor, impor_id }, await findCarried(act, joined, { kode_kabkota, heldFiles }))
  }
}

async function findCarried(
  act: Act,
  joined: ReadonlyMap<string, NewAnggota>,
  among: Record<'kode_kabkota' | 'heldFiles', readonly string[]>,
): Promise<NewKepesertaan[]> {
  const { rows } = await sql<{
    keluarga_id: string
    program: string
    tanggal_sumber: string
    kode_kabkota: string
  }>`
    select keluarga_id, program, tanggal_sumber, kode_kabkota
    from (${toldSql({ ...among, keluargaIds: [...joined.keys()], assumed: 'waiting' })}) t
    where sumber = 'impor' and status = 'ikut'`.execute(act.tx)
  return rows.flatMap((row) => {
    const keluarga_id = joined.get(row.keluarga_id)?.keluarga_id ?? row.keluarga_id
    const fact = { ...row, individu_id: null, status: 'ikut', sumber: 'impor' } as const
    const carried = { ...fact, keluarga_id }
    return [takeBack(fact), { ...carried, kepesertaan_id: firstIdOf(carried) }]
  })
}
