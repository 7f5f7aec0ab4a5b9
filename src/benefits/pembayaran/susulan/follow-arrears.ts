import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { type Owed, oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { holdLists } from '../../../core/kepesertaan/lock-lists.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { NATIONAL_PROGRAMS } from '../../../core/aturan/daerah.ts'
import { findBatches, findBatch, recordExits, mayBePayableSql } from './susulan-store.ts'
import { settleClaims } from './claims.ts'
import { type Payable, findPayees } from './find-payees.ts'
import { oweUnsealed } from './owe-unsealed.ts'
import { closeCarried } from './close-carried.ts'
import { adoptDownloads } from '../perintah/adopt-downloads.ts'
import { correctLedger } from '../../penetapan/public.ts'
import { unsettledRegenciesSql } from '../../../records/individu/public.ts'

const Region = Type.Object({ kode_kabkota: Type.String() })

/** Job pembayaran.susulan, for one regency or for all that have arrears. */
export async function runArrears(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const findAll = async ({ tx }: Act): Promise<{ kode_kabkota: string }[]> =>
    (
      await sql<{ kode_kabkota: string }>`select kode_kabkota from susulan
      union ${unsettledRegenciesSql()}`.execute(tx)
    ).rows
  await adoptDownloads(deps)
  for (const { kode_kabkota } of Value.Check(Region, isi) ? [isi] : await runAct(deps, sistem, findAll)) {
    await runAct(deps, sistem, (act) => oweUnsealed(act, kode_kabkota))
    await runAct(deps, sistem, (act) => followArrears(act, kode_kabkota))
  }
}

/**
 * Brings a regency's arrears up to date, as the system, and keeps the regency's lock. One that is on no list yet
 * is closed if it was paid, and follows a payee who has moved.
 */
export async function followArrears(act: Act, kode_kabkota: string): Promise<void> {
  await holdLists(act, kode_kabkota)
  await correctLedger(act, kode_kabkota)
  await closeCarried(act, kode_kabkota)
  await reopenUnpaid(act, kode_kabkota)
  const which = sql`k.lewat is null and ${await mayBePayableSql(act, kode_kabkota)}`
  for (const ids of await findBatches(act, kode_kabkota, which)) {
    const claims = await settleClaims(act, await findBatch(act, kode_kabkota, ids))
    // what a death or a write-off has cancelled is owed again if that was a mistake
    const settled = claims.filter(
      ({ outstanding, deduction, writeOff }) => outstanding === 0 && deduction < Infinity && !writeOff,
    )
    await recordExits(act, { lewat: 'dibayar', periode: periodeOf(act.now) }, settled)
    const national = claims.filter(
      (one) =>
        one.outstanding === one.owed &&
        one.owed !== 0 &&
        !one.unordered?.held &&
        NATIONAL_PROGRAMS.includes(one.program),
    )
    for (const one of await findPayees(act, national)) await carryOver(act, one)
  }
}

/** A month that was closed as paid is owed again once that report is reversed or corrected. It has never been on a list. */
async function reopenUnpaid(act: Act, kode_kabkota: string): Promise<void> {
  const { rows } = await withScope(act, SCOPE.reversedReports, () =>
    sql<{ id: string }>`select distinct coalesce(individu_id, keluarga_id) as id from pembayaran
      where kode_kabkota = ${kode_kabkota} and not berlaku and keadaan = 'dibayar'`.execute(act.tx),
  )
  if (rows.length === 0) return
  const holders = sql`any (${rows.map(({ id }) => id)}::uuid[])`
  const which = sql`k.lewat = 'dibayar' and not s.tambahan and (k.keluarga_id = ${holders} or k.individu_id = ${holders})`
  for (const ids of await findBatches(act, kode_kabkota, which)) {
    const claims = await settleClaims(act, await findBatch(act, kode_kabkota, ids))
    // a failure is the head's to decide
    const open = claims.filter(
      ({ outstanding, failure, unordered }) => outstanding !== 0 && !failure && !unordered?.held,
    )
    await oweArrears(
      act,
      open.map((one) => ({ ...one, sebab: 'ulang', dasar_id: one.susulan_id })),
    )
  }
}

/** Where the new regency has no lists of the programme here, the old one still pays. */
async function carryOver(act: Act, arrear: Payable): Promise<void> {
  const { pindah_id, individu_id } = arrear.payee
  if (pindah_id === null) return
  const { rows } = await sql<Pick<Owed, 'individu_id' | 'kode_desa' | 'kode_kabkota'>>`
    select i.individu_id, i.kode_desa, i.kode_kabkota from individu i
    where i.individu_id = ${arrivedIdOf(pindah_id, individu_id)} and exists (
      select r.urutan from putaran r where r.kode_kabkota = i.kode_kabkota and r.program = ${arrear.program})`.execute(
    act.tx,
  )
  const [arrived] = rows
  if (!arrived) return
  const keluarga_id = arrivedIdOf(pindah_id, 'keluarga')
  const listed = arrear.nilai && Math.max(arrear.nilai - arrear.deduction, 0)
  const nilai = arrear.decision && arrear.owed ? arrear.owed * arrear.months : listed
  await oweArrears(act, [
    { ...arrear, ...arrived, keluarga_id, sebab: 'dibawa', nilai, dasar_id: arrear.susulan_id },
  ])
  await recordExits(act, { lewat: 'pindah', periode: periodeOf(act.now) }, [arrear])
}
