import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import { sql, type RawBuilder } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { createSign, insertGuarded } from '../../../platform/audit/ledger.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import type { About, Choice } from '../../../core/perkara/look.ts'
import { programAddress } from '../../program/public.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct, type Proposer } from '../../../core/perkara/act.ts'
import { Uuid, PeriodeDaftar } from '../../../core/perkara/fields.ts'
import { isDecidedMonthly, nameOfProgram, SERVED } from '../../../core/aturan/load-programs.ts'
import { type Debt, findDebts, oweDebt } from '../../penetapan/public.ts'
import { enqueueRecount } from '../../../core/kepesertaan/enqueue-recount.ts'
import { findUsul } from '../../../core/perkara/approval/usul-store.ts'
import { formatReportDay } from '../format-status.ts'
import { lockReports } from '../laporan/sending.ts'
import { type Failure, findFailures } from './find-failures.ts'
import { enqueueArrears, oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'
import { lockText } from '../../../core/kepesertaan/payment-texts.ts'
import { tellStatus } from '../reconcile/tell-findings.ts'
import {
  findWriteOffLines,
  type PayeeMonth,
  recordWriteOffs,
  type WriteOffLine,
} from '../write-off/decide-write-off.ts'

/** An earlier release showed these months as owed and put them on no list, so the office may have paid them in another way. */
const IS_UNDECIDED = sql`u.disusulkan is null and u.sampai >= u.dari`

/** The debts that wait for `decideSusulan`. */
export async function findOldDebts(act: Act, which: RawBuilder<unknown> = sql`true`): Promise<Debt[]> {
  const debts: Debt[] = []
  for (const kode_kabkota of act.actor.kabkota.split(','))
    debts.push(...(await findDebts(act, kode_kabkota, sql`${IS_UNDECIDED} and ${which}`)))
  return debts
}

const Asked = Type.Object({
  individu_id: Uuid,
  program: Type.Enum(SERVED.filter(isDecidedMonthly).map(({ program }) => program)),
  periode: PeriodeDaftar,
})
type Asked = Static<typeof Asked>

/**
 * The head says whether a debt from before the ledger, or a payment that was reported failed, is still to be paid, and a verifier
 * confirms it. It begins with `periode`. `gugur` says that it is no longer owed, and also answers any other unpaid period of the
 * payee; `terutang` takes that back. Problem masukan.tidak_sah when nothing such waits.
 */
export const decideSusulan = defineOfficeAct('penerima', 'decideSusulan', {
  isFromRow: true,
  about: aboutDebt,
  correction: { final: 'susulan' },
  kedua: 'kepala_opd',
  oleh: ['verifikator'],
  fields: {
    ...Asked.properties,
    putusan_susulan: Type.Enum(['terutang', 'dibayar', 'gugur']),
    keterangan_temuan: Type.Optional(Type.String({ minLength: 10, maxLength: 500, pattern: '\\S' })),
  },
  tanda: () => ({}),
  async check(act, input) {
    await getWaiting(act, input, act.now)
    if (input.putusan_susulan === 'gugur' && !input.keterangan_temuan)
      throw new Problem('masukan.tidak_sah', {}, undefined, { keterangan_temuan: 'galat.required' })
  },
  async run(act, input, first) {
    // no report may be reversed, corrected or decided while an arrear comes to rest on it
    for (const kode_kabkota of act.actor.kabkota.split(',').toSorted()) await lockReports(act, kode_kabkota)
    const proposed = (await findUsul(act, input.peristiwa_id))?.waktu ?? act.now
    await recordDecision(act, await getWaiting(act, input, proposed), { ...input, first, proposed })
  },
})

interface Decision {
  peristiwa_id: string
  program: string
  periode: string
  putusan_susulan: 'terutang' | 'dibayar' | 'gugur'
  keterangan_temuan?: string
  first: Proposer | null
  proposed: Date
}

/** Stores two officers' answer, and owes what is still to be paid. The caller holds `lockReports`. */
export async function recordDecision(
  act: Act,
  { debts, failures: reported, lines = [] }: Waiting,
  decision: Decision,
): Promise<void> {
  const { program, periode, putusan_susulan } = decision
  const disusulkan = putusan_susulan === 'terutang'
  const isWrittenOff = putusan_susulan === 'gugur'
  // a written-off failure stays undecided, so that the answer can be taken back
  const failures = isWrittenOff ? [] : reported
  const ids = failures.flatMap(({ reportIds }) => reportIds)
  const payees = lines.map(({ line, kode_kabkota }) => ({ individu_id: line.individu_id, kode_kabkota }))
  for (const [kode_kabkota, own] of Map.groupBy(
    [...debts, ...failures, ...payees],
    (one) => one.kode_kabkota,
  )) {
    requireTugas(act, kode_kabkota)
    await sql`update kelayakan_utang u set disusulkan = ${disusulkan}
      where u.kode_kabkota = ${kode_kabkota} and u.individu_id = any (${debts.map((one) => one.individu_id)}::uuid[])
        and u.program = ${program} and u.dari = ${periode} and ${IS_UNDECIDED}`.execute(act.tx)
    await sql`update pembayaran set putusan_susulan = ${putusan_susulan}, diputus_pada = ${act.now}
      where kode_kabkota = ${kode_kabkota} and pembayaran_id = any (${ids}::uuid[])`.execute(act.tx)
    await enqueueRecount(act, kode_kabkota, 'susulan')
    const isi = { program, periode, putusan_susulan }
    const people = [...new Set(own.map(({ individu_id }) => individu_id))]
    await recordAuditBulk(
      act,
      people.map((subject_id) => ({ jenis: 'penerima.decide_susulan', kode_kabkota, subject_id, isi })),
    )
  }
  const answer = {
    keterangan: decision.keterangan_temuan ?? '',
    petugas_pertama: decision.first?.petugas_id,
    sampai: decision.proposed,
  }
  await recordAnswers(act, failures, { ...answer, hasil: disusulkan ? 'dibawa' : 'sesuai' })
  const { peristiwa_id } = decision
  await recordWriteOffs(act, lines, {
    ...answer,
    peristiwa_id,
    program,
    hasil: isWrittenOff ? 'gugur' : 'dibuka',
  })
  if (!disusulkan) return
  for (const debt of debts) await oweDebt(act, debt)
  await oweArrears(act, failures)
  // that job takes them to a payee who has moved
  for (const kode of new Set([...debts, ...failures].map((one) => one.kode_kabkota)))
    await enqueueArrears(act, kode)
}

/** One for each report, which the year's account shows as its answered finding. */
async function recordAnswers(
  act: Act,
  failures: readonly Failure[],
  answer: Record<string, unknown> & { keterangan: string },
): Promise<void> {
  const sign = createSign(act.keystore)
  const reports = new Map(failures.flatMap((one) => one.reportIds.map((id) => [sign('temuan', id), one])))
  const rows = [...reports].map(([temuan_id, { program, dari, kode_kabkota }]) => ({
    ...answer,
    ...lockText(act, 'pembayaran_putusan', temuan_id, answer.keterangan),
    putusan_id: temuan_id,
    temuan_id,
    jenis: 'gagal',
    program,
    periode: dari,
    jumlah_bulan: 1,
    petugas_id: act.actor.petugas_id,
    waktu: act.now,
    kode_kabkota,
  }))
  if (rows.length > 0) await insertGuarded(act, 'pembayaran_putusan', rows)
}

/** Both officers see the month and the amount that they decide. */
async function aboutDebt(act: Act, typed: Readonly<Record<string, unknown>>): Promise<About | null> {
  if (!Value.Check(Asked, typed)) return null
  const { program, periode } = typed
  const { failures, lines = [] } = await findWaiting(act, typed, act.now)
  if (failures.length + lines.length === 0) return null
  const unpaid = sumBy(lines, ({ line }) => line.outstanding || (line.writeOff?.jumlah ?? 0))
  const jumlah = failures.length > 0 ? sumBy(failures, (one) => one.jumlah ?? NaN) : unpaid
  const last = lines[0]?.line.reports.at(-1)?.of
  const [later] = failures.flatMap(({ calledPaid }) => calledPaid ?? [])
  const title = nameOfProgram(program)
  const rows = [
    [say('program'), title],
    [say('periode'), formatPeriode(periode)],
    [say('buku.nilai_temuan'), jumlah > 0 ? say('buku.rupiah', { jumlah }) : say('buku.tidak_diketahui')],
    ...(failures.length > 0
      ? []
      : [[say('buku.laporan'), last ? tellStatus(last) : say('buku.tanpa_laporan')]]),
    ...(later
      ? [[say('susulan.kabar_sesudahnya'), `${formatReportDay(later)}: ${later.kata_pengirim}`]]
      : []),
  ]
  return {
    title,
    sections: [{ title: say('buku.tentang'), rows }],
    beside: [],
    links: [],
    presets: [],
    values: {},
    back: { href: programAddress(program), text: title },
    chosen: { program, periode },
    required: ['keterangan_temuan'],
    ...(failures.length === 0 && { choices: { putusan_susulan: listChoices(lines) } }),
  }
}

/** Where nothing has failed, nothing can be sent again. */
function listChoices(lines: readonly WriteOffLine[]): Choice[] {
  return [
    ...(lines.some(({ isOpen }) => isOpen) ? [{ value: 'gugur', text: say('putusan_susulan.gugur') }] : []),
    ...(lines.some(isDecided) ? [{ value: 'terutang', text: say('susulan.tetap_terutang') }] : []),
  ]
}

function isDecided({ line }: WriteOffLine): boolean {
  return Boolean(line.writeOff?.answer)
}

export interface Waiting {
  debts: Debt[]
  failures: Failure[]
  /** Those that the decision writes off, or whose write-off it takes back. */
  lines?: WriteOffLine[]
}

async function getWaiting(
  act: Act,
  asked: Asked & Pick<Decision, 'putusan_susulan'>,
  until: Date,
): Promise<Waiting> {
  const { debts, failures, lines = [] } = await findWaiting(act, asked, until)
  if (asked.putusan_susulan === 'gugur') {
    // a request covers nothing that was reported after it
    const open = lines.filter(
      ({ isOpen, line }) => isOpen && line.reports.every(({ of }) => of.waktu <= until),
    )
    if (debts.length + open.length > 0) return { debts, failures: [], lines: open }
  } else {
    const reopened =
      asked.putusan_susulan === 'terutang' || failures.length > 0 ? lines.filter(isDecided) : []
    if (debts.length + failures.length + reopened.length > 0) return { debts, failures, lines: reopened }
  }
  throw new Problem('masukan.tidak_sah', {}, undefined, { periode: 'galat.tanpa_utang' })
}

/** `until`: a request does not cover a failure that was reported after it. */
async function findWaiting(act: Act, asked: Asked, until: Date): Promise<Waiting> {
  const { individu_id, program, periode } = asked
  const { rows: homes } = await sql<{ keluarga_id: string }>`
    select keluarga_id from hak where individu_id = ${individu_id}
    union select keluarga_id from susulan_keluar where individu_id = ${individu_id}`.execute(act.tx)
  const reported = await findFailures(
    act,
    sql`p.program = ${program} and p.waktu <= ${until}
      and (p.individu_id = ${individu_id} or p.keluarga_id = any (${homes.map((one) => one.keluarga_id)}::uuid[]))`,
    true,
  )
  const meant = reported.filter((one) => one.individu_id === individu_id && one.dari === periode)
  const debts = await findOldDebts(act, isDebtSql(asked))
  const failures = withLinked(meant, reported)
  // recorded aid that no list has stands under her family
  const { rows: newest } = await sql<{ keluarga_id: string }>`select keluarga_id from anggota_keluarga
    where individu_id = ${individu_id} order by sampai desc nulls first limit 1`.execute(act.tx)
  const own = { individu_id, periode, families: newest.map((one) => one.keluarga_id) }
  const months = failures.length > 0 ? failures.map(monthOfFailure) : [own]
  return { debts, failures, lines: await findWriteOffLines(act, program, months) }
}

export function monthOfFailure({ individu_id, keluarga_id, periode }: Failure): PayeeMonth {
  return { individu_id, periode, families: [keluarga_id] }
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
