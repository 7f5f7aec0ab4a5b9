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
import { findUsul } from '../../../core/perkara/usul-store.ts'
import { lockReports } from '../laporan/sending.ts'
import { type Failure, findFailures } from './find-failures.ts'
import { oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'

/** An earlier release showed these months as owed and put them on no list, so the office may have paid them in another way. */
const IS_UNDECIDED = sql`u.disusulkan is null and u.sampai >= u.dari`

/** The debts that wait for `decideSusulan`. */
export async function findOldDebts(act: Act, which: RawBuilder<unknown> = sql`true`): Promise<Debt[]> {
  const debts: Debt[] = []
  for (const kode_kabkota of act.actor.kabkota.split(','))
    debts.push(...(await findDebts(act, kode_kabkota, sql`${IS_UNDECIDED} and ${which}`)))
  return debts
}

interface Asked {
  individu_id: string
  program: string
  periode: string
}

/**
 * The head says whether a debt from before the ledger, or a payment that was reported failed, is still to be paid, and a verifier
 * confirms it. It begins with `periode`. Problem masukan.tidak_sah when nothing such waits.
 */
export const decideSusulan = defineOfficeAct('penerima', 'decideSusulan', {
  isFromRow: true,
  correction: { final: 'susulan' },
  kedua: 'kepala_opd',
  oleh: ['verifikator'],
  fields: {
    individu_id: Uuid,
    program: Type.Enum(SERVED.filter(isDecidedMonthly).map(({ program }) => program)),
    periode: PeriodeDaftar,
    putusan_susulan: Type.Enum(['terutang', 'dibayar']),
  },
  tanda: () => ({}),
  async check(act, input) {
    await getWaiting(act, input, act.now)
  },
  async run(act, input) {
    const { individu_id, program, periode, putusan_susulan } = input
    // no report may be reversed, corrected or decided while an arrear comes to rest on it
    for (const kode_kabkota of act.actor.kabkota.split(',').toSorted()) await lockReports(act, kode_kabkota)
    const proposed = (await findUsul(act, input.peristiwa_id))?.waktu ?? act.now
    const { debts, failures } = await getWaiting(act, input, proposed)
    const disusulkan = putusan_susulan === 'terutang'
    const ids = failures.flatMap(({ reportIds }) => reportIds)
    for (const kode_kabkota of new Set([...debts, ...failures].map((one) => one.kode_kabkota))) {
      requireTugas(act, kode_kabkota)
      await sql`update kelayakan_utang u set disusulkan = ${disusulkan}
        where u.kode_kabkota = ${kode_kabkota} and ${isDebtSql(input)} and ${IS_UNDECIDED}`.execute(act.tx)
      await sql`update pembayaran set putusan_susulan = ${putusan_susulan}
        where kode_kabkota = ${kode_kabkota} and pembayaran_id = any (${ids}::uuid[])`.execute(act.tx)
      await enqueueRecount(act, kode_kabkota, 'susulan')
      const isi = { program, periode, putusan_susulan }
      await recordAudit(act, { jenis: 'penerima.decide_susulan', kode_kabkota, subject_id: individu_id, isi })
    }
    if (!disusulkan) return
    for (const debt of debts) await oweDebt(act, debt)
    await oweArrears(act, failures)
  },
})

/** `until`: a request does not cover a failure that was reported after it. */
async function getWaiting(
  act: Act,
  asked: Asked,
  until: Date,
): Promise<{ debts: Debt[]; failures: Failure[] }> {
  const { individu_id, program, periode } = asked
  const { rows: homes } = await sql<{ keluarga_id: string }>`
    select keluarga_id from hak where individu_id = ${individu_id}
    union select keluarga_id from susulan_keluar where individu_id = ${individu_id}`.execute(act.tx)
  const reported = await findFailures(
    act,
    sql`p.program = ${program} and p.waktu <= ${until}
      and (p.individu_id = ${individu_id} or p.keluarga_id = any (${homes.map((one) => one.keluarga_id)}::uuid[]))`,
  )
  const meant = reported.filter((one) => one.individu_id === individu_id && one.dari === periode)
  const debts = await findOldDebts(act, isDebtSql(asked))
  if (debts.length + meant.length === 0)
    throw new Problem('masukan.tidak_sah', {}, undefined, { periode: 'galat.tanpa_utang' })
  return { debts, failures: withLinked(meant, reported) }
}

function isDebtSql({ individu_id, program, periode }: Asked): RawBuilder<unknown> {
  return sql`u.individu_id = ${individu_id} and u.program = ${program} and u.dari = ${periode}`
}

/** A report is decided once, so with all the months and places that it is about. */
function withLinked<T extends { reportIds: string[] }>(meant: T[], all: readonly T[]): T[] {
  const ids = meant.flatMap(({ reportIds }) => reportIds)
  const linked = all.filter(({ reportIds }) => reportIds.some((id) => ids.includes(id)))
  return linked.length > meant.length ? withLinked(linked, all) : linked
}
