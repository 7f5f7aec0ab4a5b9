import { Type } from 'typebox'
import { sql, type RawBuilder } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid, PeriodeDaftar } from '../../../core/perkara/fields.ts'
import { SERVED, isDecidedMonthly } from '../../program/load-programs.ts'
import { type Debt, findDebts, oweDebt } from '../../penetapan/owe-debt.ts'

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
 * The head says whether a debt from before the ledger, which begins with `periode`, is still to be paid. Two humans have
 * decided its cause. The same answer again changes nothing. Problem masukan.tidak_sah when no such debt waits.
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
    const disusulkan = putusan_susulan === 'terutang'
    const isMeant = sql`u.individu_id = ${individu_id} and u.program = ${program} and u.dari = ${periode}`
    for (const debt of await findOldDebts(act, isMeant)) {
      const { kode_kabkota } = debt
      requireTugas(act, kode_kabkota)
      const { numAffectedRows } = await sql`update kelayakan_utang u set disusulkan = ${disusulkan}
        where u.kode_kabkota = ${kode_kabkota} and ${isMeant} and ${IS_UNDECIDED}`.execute(act.tx)
      if (!numAffectedRows) continue
      if (disusulkan) await oweDebt(act, debt)
      const isi = { program, periode, putusan_susulan }
      await recordAudit(act, { jenis: 'penerima.decide_susulan', kode_kabkota, subject_id: individu_id, isi })
    }
    const { rows } =
      await sql`select u.dari from kelayakan_utang u where ${isMeant} and u.disusulkan = ${disusulkan}`.execute(
        act.tx,
      )
    if (rows.length === 0)
      throw new Problem('masukan.tidak_sah', {}, undefined, { periode: 'galat.tanpa_utang' })
  },
})
