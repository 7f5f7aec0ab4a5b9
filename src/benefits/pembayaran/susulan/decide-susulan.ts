import { Type } from 'typebox'
import { sql, type RawBuilder } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid, PeriodeDaftar } from '../../../core/perkara/fields.ts'
import { SERVED, isDecidedMonthly } from '../../program/load-programs.ts'
import { type Debt, findDebts, oweDebt } from '../../penetapan/owe-debt.ts'
import { enqueueRecount } from '../../../core/kepesertaan/enqueue-recount.ts'
import { findSameFiles } from '../../../core/kepesertaan/laporan-batal.ts'
import { lockReports } from '../laporan/sending.ts'
import { findFailures } from './find-failures.ts'
import { oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'

/** An earlier release showed these months as owed and put them on no list, so the office may have paid them in another way. */
const IS_UNDECIDED = sql`u.disusulkan is null and u.sampai >= u.dari`

/** The debts that wait for `decideSusulan`. Only the head has any. */
export async function findOldDebts(act: Act, which: RawBuilder<unknown> = sql`true`): Promise<Debt[]> {
  const debts: Debt[] = []
  for (const kode_kabkota of act.actor.peran === 'kepala_opd' ? act.actor.kabkota.split(',') : [])
    debts.push(...(await findDebts(act, kode_kabkota, sql`${IS_UNDECIDED} and ${which}`)))
  return debts
}

/**
 * The head says whether a debt from before the ledger, or a payment that was reported failed, is still to be paid. It begins
 * with `periode`. The same answer again changes nothing. Problem masukan.tidak_sah when nothing such waits.
 */
export const decideSusulan = defineOfficeAct('penerima', 'decideSusulan', {
  isFromRow: true,
  correction: { final: 'susulan' },
  oleh: ['kepala_opd'],
  fields: {
    individu_id: Uuid,
    program: Type.Enum(SERVED.filter(isDecidedMonthly).map(({ program }) => program)),
    periode: PeriodeDaftar,
    putusan_susulan: Type.Enum(['terutang', 'dibayar']),
  },
  tanda: () => ({}),
  async run(act, { individu_id, program, periode, putusan_susulan }) {
    const isi = { program, periode, putusan_susulan }
    // no report may be reversed or corrected while an arrear comes to rest on it
    for (const kode_kabkota of act.actor.kabkota.split(',').toSorted()) await lockReports(act, kode_kabkota)
    const note = async (kode_kabkota: string): Promise<unknown> => {
      requireTugas(act, kode_kabkota)
      await enqueueRecount(act, kode_kabkota, 'susulan')
      return recordAudit(act, {
        jenis: 'penerima.decide_susulan',
        kode_kabkota,
        subject_id: individu_id,
        isi,
      })
    }
    const disusulkan = putusan_susulan === 'terutang'
    const isMeant = sql`u.individu_id = ${individu_id} and u.program = ${program} and u.dari = ${periode}`
    for (const debt of await findOldDebts(act, isMeant)) {
      const { numAffectedRows } = await sql`update kelayakan_utang u set disusulkan = ${disusulkan}
        where u.kode_kabkota = ${debt.kode_kabkota} and ${isMeant} and ${IS_UNDECIDED}`.execute(act.tx)
      if (!numAffectedRows) continue
      if (disusulkan) await oweDebt(act, debt)
      await note(debt.kode_kabkota)
    }
    const { rows: homes } = await sql<{ keluarga_id: string }>`
      select keluarga_id from hak where individu_id = ${individu_id}
      union select keluarga_id from susulan_keluar where individu_id = ${individu_id}`.execute(act.tx)
    const isReported = sql`p.program = ${program}
      and (p.individu_id = ${individu_id} or p.keluarga_id = any (${homes.map((one) => one.keluarga_id)}::uuid[]))`
    for (const [kode_kabkota, failures] of Map.groupBy(
      await findFailures(act, isReported),
      (one) => one.kode_kabkota,
    )) {
      const meant = failures.filter((one) => one.individu_id === individu_id && one.dari === periode)
      const decided = withLinked(meant, failures)
      const ids = decided.flatMap(({ reportIds }) => reportIds)
      if (disusulkan) await requireOtherSender(act, kode_kabkota, ids)
      const { numAffectedRows } = await sql`update pembayaran set putusan_susulan = ${putusan_susulan}
        where kode_kabkota = ${kode_kabkota} and pembayaran_id = any (${ids}::uuid[]) and putusan_susulan = 'menunggu'`.execute(
        act.tx,
      )
      if (!numAffectedRows) continue
      if (disusulkan) await oweArrears(act, decided)
      await note(kode_kabkota)
    }
    const { rows } = await sql`
      select u.dari from kelayakan_utang u where ${isMeant} and u.disusulkan = ${disusulkan}
      union all select p.periode from pembayaran p where ${isReported}
        and p.periode = ${periode} and p.putusan_susulan = ${putusan_susulan}`.execute(act.tx)
    if (rows.length === 0)
      throw new Problem('masukan.tidak_sah', {}, undefined, { periode: 'galat.tanpa_utang' })
  },
})

/** Who has both reported a failure and decided it would pay somebody twice alone. Only the head has a sealed person's list. */
async function requireOtherSender(act: Act, kode_kabkota: string, ids: readonly string[]): Promise<void> {
  const { rows } = await sql<{ berkas_id: string }>`select distinct berkas_id from pembayaran
    where kode_kabkota = ${kode_kabkota} and pembayaran_id = any (${ids}::uuid[]) and segel < 2`.execute(
    act.tx,
  )
  for (const file of rows) {
    const { rows: senders } = await sql<{
      pengirim_id: string
    }>`select distinct pengirim_id from pembayaran_berkas
      where berkas_id = any (${await findSameFiles(act, file)}::uuid[])`.execute(act.tx)
    if (senders.length === 1 && senders[0]?.pengirim_id === act.actor.petugas_id)
      throw new Problem('masukan.tidak_sah', {}, undefined, { putusan_susulan: 'galat.gagal_sendiri' })
  }
}

/** A report is decided once, so with all the months and places that it is about. */
function withLinked<T extends { reportIds: string[] }>(meant: T[], all: readonly T[]): T[] {
  const ids = meant.flatMap(({ reportIds }) => reportIds)
  const linked = all.filter(({ reportIds }) => reportIds.some((id) => ids.includes(id)))
  return linked.length > meant.length ? withLinked(linked, all) : linked
}
