import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { enterScope, SCOPE } from '../../../platform/db/scopes.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { canonicalJson } from '../../../platform/lib/codes/jcs.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import { lastMonthOf } from '../../../core/aturan/daerah.ts'
import { insertCounts, rootSql, villagesSql } from '../list/close-list.ts'
import { type Counts, type Daerah, findDaerah, findNewest } from './daerah-store.ts'
import { determineKelayakanDaerah, determineUsulanDaerah } from './determine-daerah.ts'
import { findLeaving, settleRestored } from '../month/determine-kelayakan.ts'
import { clearFacts, readFacts, replaceTable } from '../facts/facts.ts'
import { type Scope, within } from '../scope.ts'
import { insertProgram } from '../list/lines.ts'
import { countChanges } from '../preview/preview-list.ts'
import { findRules, type Listed, type MonthRules } from '../programs.ts'
import { seedOf } from './propose-daerah.ts'
import { REVIEW_JOB } from '../reviews/refer-reviewed.ts'
import { RULES, saveFacts } from '../facts/saved-facts.ts'
import { signList } from '../list/sign-list.ts'
import { tellLines } from '../list/tell-lines.ts'
import { lockRegency } from '../../../core/kepesertaan/lock-lists.ts'
import { hashOf } from '../../../core/aturan/file/program-hash.ts'
import { recordHeldBack } from '../ubahan/held-back.ts'
import { readFactsToDecide } from '../ubahan/read-held.ts'
import { enqueueForecast } from '../nilai/announce-falls.ts'
import { decideProgram } from '../month/decide-program.ts'
import { enqueueComparison } from '../../../core/penduduk/ubahan/ubahan.ts'
import { hidesPersonSql } from '../../../core/perkara/secret.ts'
import { recordMissedByUploads } from '../ubahan/missed-by-upload.ts'

/** A list that the regent has decided. */
export type DecidedDaerah = Daerah & Record<'penetapan_id' | 'dasar' | 'benih', string>

/**
 * Writes the list of one of a regency's own programmes, by the statements that write the ministry's month (write-list.ts): lines,
 * results of the cases and notices, in one transaction (repeatable read). It changes nothing about the register. Does nothing when the
 * list exists, or another one of the regency is being written.
 */
export async function writeDaerah(act: Act, list: DecidedDaerah): Promise<void> {
  const { penetapan_id, program, periode, kode_kabkota } = list
  if (!(await lockRegency(act, kode_kabkota)) || (await findDaerah(act, list.usul_daerah_id))?.akar) return
  const { scope, rules, own, leaving } = await readMonth(act, list, list.benih)
  const held = await withPlan(act, 'decision', () => readFactsToDecide(act, scope, rules))
  enterScope(act, SCOPE.regionalList(kode_kabkota, periode, program))
  const { akar, manifes } = await withPlan(act, 'decision', async () => {
    const fakta = await saveFacts(act, scope, rules)
    await decideProgram(act, scope, own, [])
    await recordHeldBack(act, scope, held)
    await recordMissedByUploads(act, scope, held.reranked)
    await insertCounts(act.tx, scope, [own])
    return nameList(act, scope, own, fakta)
  })
  const sampai = lastMonthOf(program, periode)
  const row = {
    program,
    periode,
    penetapan_id,
    akar,
    manifes,
    periode_lalu: scope.lalu,
    sampai,
    kode_kabkota,
  }
  await insertRows(act.tx, 'daftar_daerah', [row])
  await withPlan(act, 'decisionCases', async () => {
    await signList(act, { kode_kabkota, periode, program, akar: akar.toString('hex'), manifes })
    const usulan = await determineUsulanDaerah(act, scope, own, penetapan_id)
    await determineKelayakanDaerah(act, leaving, penetapan_id)
    const told = new Set([...usulan, ...leaving].map(({ individu_id }) => individu_id))
    const kabar = await tellLines(act, scope, [own], told)
    await settleRestored(act, scope)
    const review = { kode_kabkota, periode, daerah: program }
    await enqueue(act.tx, { nama: REVIEW_JOB, isi: review, key: penetapan_id })
    await enqueueForecast(act, kode_kabkota)
    await clearFacts(act, scope)
    const counts = { kabar, keluar: leaving.length, usulan: usulan.length }
    const isi = { ...counts, akar: akar.toString('hex'), manifes, penetapan_id, periode, program }
    await recordAudit(act, { jenis: 'daerah.write_list', kode_kabkota, subject_id: null, isi })
  })
}

/**
 * Counts what a proposed list would change, and keeps the counts and who would receive. Ties fall as in the decision, so
 * that the regent signs the names that the annex has. The seed stays secret, and nobody can get another one.
 */
export async function countDaerah(act: Act, list: Daerah): Promise<void> {
  const { scope, rules, own } = await readMonth(act, list, seedOf(act, list))
  const held = await withPlan(act, 'decision', () => readFacts(act, scope, rules))
  if (held.length > 0) await enqueueComparison(act, list.kode_kabkota, 'all')
  await withPlan(act, 'decision', async () => {
    await replaceTable(act, 'fakta_butir')
    await insertProgram(act, scope, own, { into: 'fakta_butir', decided: [] })
    const perubahan = await sumChanges(act, scope, [])
    const hidden = await findProtected(act, scope)
    const tanpa_dilindungi = hidden.length > 0 ? await sumChanges(act, scope, hidden) : perubahan
    const calon = await findReceiving(act, scope, own)
    await sql`delete from fakta_butir where kode_kabkota = ${list.kode_kabkota}`.execute(act.tx)
    await clearFacts(act, scope)
    await sql`update usul_daerah set pratinjau = ${JSON.stringify({ waktu: act.now, perubahan, tanpa_dilindungi })}::jsonb,
      calon = ${calon}::uuid[]
    where usul_daerah_id = ${list.usul_daerah_id} and kode_kabkota = ${list.kode_kabkota}`.execute(act.tx)
  })
}

async function sumChanges(
  act: Act,
  scope: Scope,
  without: readonly string[],
): Promise<Record<string, Counts>> {
  const byChange = Map.groupBy(await countChanges(act, scope, without), (row) => row.perubahan)
  return Object.fromEntries([...byChange].map(([name, villages]) => [name, sumOf(villages)]))
}

/** Who is sealed, or has asked for this programme on the special path. */
async function findProtected({ tx }: Act, scope: Scope): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select i.individu_id from individu i where ${within(scope, 'i')} and i.protection_level <> 'biasa'
    union all
    select p.individu_id from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where ${within(scope, 'p')} and ${hidesPersonSql()} and u.program = ${scope.daerah} and p.individu_id is not null`.execute(
    tx,
  )
  return rows.map(({ individu_id }) => individu_id)
}

/** The people of the lines that have a place. Not who asked for it on the special path. */
async function findReceiving({ tx }: Act, { kode_kabkota }: Scope, { rule }: Listed): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select o.individu_id from fakta_butir b
    join fakta_orang o on o.kode_kabkota = b.kode_kabkota
      and ${rule.isPersonal ? sql`o.individu_id = b.individu_id` : sql`o.keluarga_id = b.keluarga_id`}
    where b.kode_kabkota = ${kode_kabkota} and b.nomor is not null and o.hilang is null and not o.lebur
      and not exists (select from perkara p
        join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
        where p.individu_id = o.individu_id and p.kode_kabkota = o.kode_kabkota and ${hidesPersonSql()}
          and u.program = ${rule.program})`.execute(tx)
  return rows.map(({ individu_id }) => individu_id)
}

function sumOf(rows: readonly Counts[]): Counts {
  const sum = (name: keyof Counts) => sumBy(rows, (row) => row[name])
  return {
    jumlah: sum('jumlah'),
    disabilitas: sum('disabilitas'),
    lansia: sum('lansia'),
    anak: sum('anak'),
    hamil: sum('hamil'),
  }
}

interface Month {
  scope: Scope
  rules: MonthRules
  own: Listed
  leaving: Awaited<ReturnType<typeof findLeaving>>
}

/** Reads the scope and the rule of a list. */
async function readMonth(act: Act, list: Daerah, benih: string): Promise<Month> {
  const { program: daerah, periode, kode_kabkota } = list
  const lalu = await findPrevious(act, list)
  const leaving = await findLeaving(act, { kode_kabkota, periode, lalu, daerah })
  const keluar = leaving.map(({ perkara_id }) => perkara_id)
  const scope = { kode_kabkota, periode, benih, lalu, keluar, daerah }
  const rules = await findRules(act, scope)
  const [own] = rules.programs
  if (!own) throw new Error(`the file of ${daerah} is missing, or names no places`)
  return { scope, rules, own, leaving }
}

/** The list whose places go on. Nobody keeps a place over months in which the programme had ended. */
async function findPrevious(act: Act, { program, periode, kode_kabkota }: Daerah): Promise<string | null> {
  const newest = (await findNewest(act, kode_kabkota)).get(program)
  if (newest === undefined) return null
  const sampai = lastMonthOf(program, newest)
  return sampai !== null && sampai < monthOf(periode) ? null : newest
}

/** The hash of the lines, and everything that they depend on. */
async function nameList(
  { tx }: Act,
  scope: Scope,
  { rule, kuota, kuota_id }: Listed,
  fakta: string,
): Promise<{ akar: Buffer; manifes: string }> {
  const { kode_kabkota, periode, benih } = scope
  const { program } = rule
  const { rows } = await sql<{ akar: Buffer }>`
    select ${rootSql} as akar from (${villagesSql(scope, 'penetapan_butir', [program])}) d`.execute(tx)
  const { rows: before } = await sql<{ periode: string; akar: string }>`
    select periode, encode(akar, 'hex') as akar from (
      select periode, akar, 1 as urutan from daftar_daerah where kode_kabkota = ${kode_kabkota} and program = ${program}
      union all select periode, akar, 2 from penetapan_kabkota where kode_kabkota = ${kode_kabkota}) d
    where periode = ${scope.lalu ?? ''} order by urutan limit 1`.execute(tx)
  const akar = rows[0]?.akar
  if (!akar) throw new Error('a hash has a row')
  const listed = [{ program, kuota, kuota_id, aturan: hashOf(rule) }]
  const lalu = before[0] ?? null
  return {
    akar,
    manifes: canonicalJson({ aturan: RULES, benih, fakta, kode_kabkota, lalu, periode, program: listed }),
  }
}
