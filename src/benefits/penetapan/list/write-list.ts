import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { enterScope, SCOPE } from '../../../platform/db/scopes.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { lockRegency } from '../../../core/kepesertaan/lock-lists.ts'
import { isCorrection } from '../../../core/periode/periode.ts'
import { ALIVE_JOB } from '../../../core/penduduk/kematian/record-kematian.ts'
import { enqueueUnranked } from '../../../core/penduduk/unranked.ts'
import { closeList } from './close-list.ts'
import { determineInsurance } from '../month/determine-pbi.ts'
import { determineKelayakan, findLeaving, settleRestored } from '../month/determine-kelayakan.ts'
import { determineUsulan } from '../month/determine-usulan.ts'
import { clearFacts } from '../facts/facts.ts'
import { type Scope, within } from '../scope.ts'
import { insertDtks } from './lines.ts'
import { findRules, type MonthRules } from '../programs.ts'
import { DTKS } from '../../../core/kepesertaan/program-bantuan.ts'
import { REVIEW_JOB } from '../reviews/refer-reviewed.ts'
import { saveFacts } from '../facts/saved-facts.ts'
import { signList } from './sign-list.ts'
import { tellLines } from './tell-lines.ts'
import { recordHeldBack } from '../ubahan/held-back.ts'
import { enqueueForecast } from '../nilai/announce-falls.ts'
import { decideProgram } from '../month/decide-program.ts'
import { readFactsToDecide } from '../ubahan/read-held.ts'
import { recordMissedByUploads } from '../ubahan/missed-by-upload.ts'
import { noteStaleRegency } from '../../../platform/db/stale/note-stale.ts'

/** The part of the ministry's decision that the lists need. */
export interface Penetapan {
  penetapan_id: string
  periode: string
  benih: string
}

/**
 * Writes a regency's list for a month that the ministry has decided, in the minister's name: who is in the register,
 * who gets each programme and why, the result of every passed case, and the notices. All in one transaction
 * (repeatable read), and it can't be changed afterwards. Returns false when the list exists already, or another
 * process is writing it. A correction is written like a new month that goes on from the list that it replaces: so nobody loses a
 * place, and only who has another line is told.
 */
export function writeList(act: Act, penetapan: Penetapan, kode_kabkota: string): Promise<boolean> {
  return withPlan(act, 'decisionCases', () => writeRegency(act, penetapan, kode_kabkota))
}

async function writeRegency(act: Act, penetapan: Penetapan, kode_kabkota: string): Promise<boolean> {
  const { penetapan_id, periode, benih } = penetapan
  const tugas = requireTugas(act, kode_kabkota)
  if (!(await takeTurn(act, kode_kabkota, periode))) return false
  const previous = await findPrevious(act, kode_kabkota, periode)
  const lalu = previous?.periode_lalu ?? null
  const leaving = await findLeaving(act, { kode_kabkota, periode, lalu })
  const keluar = leaving.map(({ perkara_id }) => perkara_id)
  const scope = { kode_kabkota, periode, benih, lalu, keluar }
  const rules = await findRules(act, scope)
  const { akar, jumlah, manifes } = await withPlan(act, 'decision', () => writeLines(act, scope, rules))
  const { petugas_id } = act.actor
  const row = { periode, penetapan_id, akar, jumlah, manifes, ...previous, petugas_id, tugas, kode_kabkota }
  await insertRows(act.tx, 'penetapan_kabkota', [row])
  await withPlan(act, 'decision', () => setRegistered(act, scope))
  await signList(act, { kode_kabkota, periode, program: '', akar: akar.toString('hex'), manifes })
  const usulan = await determineUsulan(act, scope, penetapan_id)
  // by a correction nobody leaves before the next month, neither a programme (findLeaving) nor the insurance
  const pbi = isCorrection(periode) ? 0 : await determineInsurance(act, scope, penetapan_id)
  await determineKelayakan(act, leaving, penetapan_id)
  const told = new Set([...usulan.told, ...leaving.map(({ individu_id }) => individu_id)])
  const kabar = await tellLines(act, scope, rules.programs, told)
  await settleRestored(act, scope)
  await enqueue(act.tx, {
    nama: REVIEW_JOB,
    isi: { kode_kabkota, periode },
    key: `${kode_kabkota} ${periode}`,
  })
  // for who was said to be alive while this list was being written
  await enqueue(act.tx, { nama: ALIVE_JOB, isi: { kode_kabkota }, key: kode_kabkota })
  await enqueueForecast(act, kode_kabkota)
  await enqueueUnranked(act, kode_kabkota)
  await clearFacts(act, scope)
  const isi = {
    akar: akar.toString('hex'),
    jumlah,
    kabar,
    manifes,
    pbi,
    penetapan_id,
    periode,
    usulan: usulan.jumlah,
    keluar: keluar.length,
  }
  await recordAudit(act, { jenis: 'penetapan.write_list', kode_kabkota, subject_id: null, isi })
  return true
}

async function writeLines(act: Act, scope: Scope, rules: MonthRules): ReturnType<typeof closeList> {
  const held = await readFactsToDecide(act, scope, rules)
  enterScope(act, SCOPE.monthlyList(scope.kode_kabkota))
  const fakta = await saveFacts(act, scope, rules)
  await insertDtks(act, scope)
  for (const [n, program] of rules.programs.entries())
    await decideProgram(act, scope, program, rules.programs.slice(0, n))
  await recordHeldBack(act, scope, held)
  await recordMissedByUploads(act, scope, held.reranked)
  return closeList(act, scope, rules, fakta)
}

async function takeTurn(act: Act, kode_kabkota: string, periode: string): Promise<boolean> {
  const isFree = await lockRegency(act, kode_kabkota)
  const { rows: known } = await sql`
    select from penetapan_kabkota where kode_kabkota = ${kode_kabkota} and periode = ${periode}`.execute(
    act.tx,
  )
  return isFree && known.length === 0
}

/** How a list names the one before it. */
export interface Previous {
  periode_lalu: string
  penetapan_lalu: string
  akar_lalu: Buffer
}

/** The newest list before this one: that of the last month, or for a correction the one that it replaces. */
export async function findPrevious(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  periode: string,
): Promise<Previous | null> {
  const { rows } = await sql<Previous>`
    select periode as periode_lalu, penetapan_id as penetapan_lalu, akar as akar_lalu from penetapan_kabkota
    where kode_kabkota = ${kode_kabkota} and periode < ${periode} order by periode desc limit 1`.execute(tx)
  return rows[0] ?? null
}

/** Marks people who enter the register, and people who leave it, in all their records. Other rows are not changed. */
async function setRegistered({ tx }: Act, scope: Scope): Promise<void> {
  const { kode_kabkota, periode } = scope
  noteStaleRegency(tx, kode_kabkota)
  await sql`
    update individu i set terdaftar_sejak = case when b.alasan = 'dtks.ditetapkan' then b.periode end
    from penetapan_butir b
    join fakta_orang o on o.kode_kabkota = b.kode_kabkota
      and b.individu_id = case when o.lebur then o.digabung_ke else o.individu_id end
    where b.kode_kabkota = ${kode_kabkota} and b.program = ${DTKS} and b.periode = ${periode} and b.baru
      and (not o.lebur or b.alasan <> 'dtks.ditetapkan')
      and i.individu_id = o.individu_id and i.kode_kabkota = b.kode_kabkota and ${within(scope, 'i')}`.execute(
    tx,
  )
}
