import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import {
  findAidWords,
  findKepesertaan,
  recordKepesertaanBulk,
} from '../../../core/kepesertaan/kepesertaan-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { findMembers } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import type { Moved } from './carry-out-pindah.ts'
import { carryPlaces, carryOwed } from './carry-places.ts'
import { FROM_SPLIT } from '../../../core/kepesertaan/passed-on.ts'
import { carryOrders } from '../../../core/kepesertaan/perintah/carry-orders.ts'
import { findEntries } from '../../../core/kepesertaan/hak/entries.ts'
import { dateOf } from '../../../core/periode/wib.ts'

/**
 * What people receive goes with them to another regency: the aid that is on record, and their places in programmes, which the
 * next decision gives there. What the family receives goes along only when nobody of it stays. A sealed payee gets a
 * place of her own, as after a split.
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
  await carryOwed(act, moved, old)
  if (old === null || !act.luar.includes('kementerian')) return
  if (moved.isParting) await shareRecorded(act, moved, old, keluarga_id)
  else if (stays.length === 0) await carryShared(act, moved, old, keluarga_id)
}

/**
 * A split that no list has booked yet was paid with the family that it left, which the new regency cannot see: its PKH, and
 * whatever went out in a mover's name.
 */
async function carryShared(act: Act, moved: Moved, old: string, keluarga_id: string): Promise<void> {
  const words = await findAidWords(act, { kode_kabkota: moved.from }, [old])
  const shared = words.filter(({ status, sumber }) => status === 'ikut' && sumber === FROM_SPLIT)
  if (shared.length === 0) return
  const unbooked = new Set<string>(shared.map(({ program }) => program))
  for (const { program } of await findEntries(act, moved.from, [old])) unbooked.delete(program)
  const records = moved.people.flatMap((one) => one.records)
  const { rows } = await sql<{ asal_id: string }>`
    select asal_id from anggota_pindah where kode_kabkota = ${moved.from} and tujuan_id = ${old} and pendiri`.execute(
    act.tx,
  )
  const origins = rows.map(({ asal_id }) => asal_id)
  await carryOrders(act, moved, origins, ({ program, individu_id }) =>
    unbooked.has(program) && (program === 'PKH' || records.includes(individu_id)) ? keluarga_id : null,
  )
}

/** The two regencies' verifiers have decided this. What has gone out in her name is not sent again for her new place. */
async function shareRecorded(act: Act, moved: Moved, old: string, keluarga_id: string): Promise<void> {
  const words = await findAidWords(act, { kode_kabkota: moved.from }, [old])
  const facts = words
    .filter(({ status }) => status === 'ikut')
    .map(({ program, status, pencatatan_asal }) => ({
      kepesertaan_id: uuidFrom(FROM_SPLIT, keluarga_id, program),
      program,
      status,
      individu_id: null,
      keluarga_id,
      sumber: FROM_SPLIT,
      tanggal_sumber: dateOf(act.now),
      pencatatan_asal,
      pindah_id: moved.pindah_id,
      kode_kabkota: moved.to,
    }))
  await recordKepesertaanBulk(act, facts)
  const records = moved.people.flatMap((one) => one.records)
  await carryOrders(act, moved, [old], (order) => (records.includes(order.individu_id) ? keluarga_id : null))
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
  const known = await findKepesertaan(act, { kode_kabkota: from }, [...newOf.keys(), ...keluargaIds])
  await recordKepesertaanBulk(
    act,
    known.map(({ id: alih_id, tegas: _tegas, ...fact }) => {
      const individu_id = fact.individu_id === null ? null : (newOf.get(fact.individu_id) ?? null)
      const keluarga_id = fact.keluarga_id === null ? null : newFamily
      const kepesertaan_id = uuidFrom('pindah', fact.program, fact.tanggal_sumber, individu_id ?? newFamily)
      return {
        ...fact,
        alih_id: fact.status === 'ikut' ? alih_id : null,
        kepesertaan_id,
        individu_id,
        keluarga_id,
        pindah_id,
        kode_kabkota,
      }
    }),
  )
}
