import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { findKepesertaan, recordKepesertaanBulk } from '../../core/kepesertaan/kepesertaan-store.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findMembers } from '../../core/penduduk/head-keluarga.ts'
import { HUBUNGAN } from '../../core/penduduk/keluarga.ts'
import type { Moved } from './carry-out-pindah.ts'
import { carryPlaces, findLastMonth, isOfFamily } from './carry-places.ts'

/**
 * What people receive goes with them to another regency: the aid that is on record, and their places in programmes, which the
 * next decision gives there. What the family receives goes along only when nobody of it stays.
 */
export async function bringAid(
  act: Act,
  moved: Moved,
  old: string | null,
  keluarga_id: string,
): Promise<void> {
  const stays = old === null ? [] : await findMembers(act, old, moved.from)
  const left = old !== null && stays.length === 0 ? [old] : []
  await copyKepesertaan(act, moved, left, keluarga_id)
  await carryPlaces(act, moved, { whole: left[0] ?? null, keluarga_id })
  await keepPlaces(act, moved, stays.length === 0)
  await leaveAid(act, moved, old)
}

async function copyKepesertaan(
  act: Act,
  { pindah_id, from, to: kode_kabkota, people }: Moved,
  keluargaIds: readonly string[],
  newFamily: string,
): Promise<void> {
  const newOf = new Map(
    people.flatMap(({ records, individu_id }) => records.map((old) => [old, individu_id])),
  )
  const known = await findKepesertaan(act, {
    individuIds: [...newOf.keys()],
    keluargaIds,
    kode_kabkota: from,
  })
  await recordKepesertaanBulk(
    act,
    known.map((fact) => {
      const individu_id = fact.individu_id === null ? null : (newOf.get(fact.individu_id) ?? null)
      const keluarga_id = fact.keluarga_id === null ? null : newFamily
      const kepesertaan_id = uuidFrom('pindah', fact.program, fact.tanggal_sumber, individu_id ?? newFamily)
      return { ...fact, kepesertaan_id, individu_id, keluarga_id, pindah_id, kode_kabkota }
    }),
  )
}

/** What the family was still to get through somebody who leaves it goes to its head who stays. */
export async function leaveAid(act: Act, moved: Moved, old: string | null): Promise<void> {
  const stays = old === null ? [] : await findMembers(act, old, moved.from)
  const head = stays.find((one) => one.hubungan_keluarga === HUBUNGAN.kepala_keluarga) ?? stays[0]
  if (!head) return
  const records = moved.people.flatMap((one) => one.records)
  const places = (await findPlaces(act, moved.from, records)).filter(isOfFamily)
  const rows = places.map((row) => ({ ...row, individu_id: head.individu_id, kode_kabkota: moved.from }))
  await insertRows(act.tx, 'pindah_program', rows, sql`do nothing`)
}

async function keepPlaces(
  act: Act,
  { from, to: kode_kabkota, people }: Moved,
  isWhole: boolean,
): Promise<void> {
  for (const { records, individu_id } of people) {
    const places = (await findPlaces(act, from, records)).filter((one) => isWhole || !isOfFamily(one))
    await insertRows(
      act.tx,
      'pindah_program',
      places.map((row) => ({ ...row, individu_id, kode_kabkota })),
      sql`do nothing`,
    )
  }
}

interface Place {
  program: string
  sejak: string
  terakhir: string
}

/** Places that the next decision would have given to these people, whichever family they have: those that are given back to them. */
async function findPlaces(act: Act, from: string, records: readonly string[]): Promise<Place[]> {
  const own = sql`kode_kabkota = ${from} and individu_id = any (${records}::uuid[])`
  const { rows } = await sql<Place>`
    select program, min(sejak) as sejak, max(terakhir) as terakhir from (
      select program, sejak, terakhir from pindah_program where ${own} and dipakai is null and keluarga_id is null
      union all
      select program, dari, ${await findLastMonth(act, from)}::text from kelayakan_utang where ${own} and sampai is null) t
    group by program`.execute(act.tx)
  return rows
}
