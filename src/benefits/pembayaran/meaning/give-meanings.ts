import { type RawBuilder, sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { regencyOfCode } from '../../../core/kepesertaan/anggaran.ts'
import { enqueueRecount } from '../../../core/kepesertaan/enqueue-recount.ts'
import { openTexts } from '../../../core/kepesertaan/payment-texts.ts'
import { lockReports } from '../laporan/sending.ts'
import { openBook } from '../reconcile/book.ts'
import { listRegencies } from '../reconcile/find-stale.ts'
import { reconcile } from '../reconcile/reconcile.ts'
import { findScheme } from '../reconcile/scheme.ts'
import { FAILED_MEANINGS, type WordedMeaning } from './meaning.ts'
import { findWordAnswers, findWordId, formatMeaning, type WordAnswer } from './meaning-store.ts'
import { readStatusWord, readTransferWord } from './read-status-word.ts'

export const MEANING_JOB = 'pembayaran.arti'
const BATCH = 500

interface Worded extends Record<'pembayaran_id' | 'pemilik_id' | 'program' | 'periode', string> {
  kata_pengirim: string
  kata_pengirim_enc: Buffer | null
  isUndated: boolean
}

/** Gives a meaning to the reports that lack one, and the head's newest answer to those in her words. No row becomes paid. */
export async function giveMeanings(deps: ActDeps, sistem: Actor): Promise<void> {
  for (const { kode_kabkota } of await runAct(deps, sistem, listRegencies)) {
    let after: string | undefined = ''
    while (after !== undefined) {
      const from: string = after
      after = await runAct(deps, sistem, (act) => giveBatch(act, kode_kabkota, from))
    }
  }
}

/** Returns the last id, unless nothing was left. */
async function giveBatch(act: Act, kode_kabkota: string, after: string): Promise<string | undefined> {
  const answers = await findWordAnswers(act, sql`kode_kabkota = ${kode_kabkota}`)
  const rows = await withScope(act, SCOPE.allReports, () => findDue(act, kode_kabkota, answers, after))
  if (rows.length === 0) return undefined
  await lockReports(act, kode_kabkota)
  const answered = new Map(answers.map((one) => [one.kata_id, applyAnswer(one)]))
  const meaningOf = ({ kata_pengirim: words, program }: Worded): WordedMeaning => {
    const read = regencyOfCode(program) === null ? readStatusWord : readTransferWord
    const meaning = answered.get(findWordId(act, words) ?? '') ?? read(words)
    return meaning === 'dibayar' ? 'tanpa_jumlah' : meaning
  }
  // first as they were counted until now, which shows the findings that officers have answered
  const isFailure = (row: Worded): boolean => FAILED_MEANINGS.includes(meaningOf(row))
  const failures = rows.filter(isFailure)
  await store(act, kode_kabkota, rows, (row) => (isFailure(row) ? 'tertahan' : meaningOf(row)))
  const settled = await findSettled(act, kode_kabkota, failures)
  const stuck = failures.filter(({ pembayaran_id }) => !settled.has(pembayaran_id))
  await store(act, kode_kabkota, stuck, meaningOf)
  await enqueueRecount(act, kode_kabkota, 'arti')
  return rows.at(-1)?.pembayaran_id
}

/** A stored row becomes paid only when its file is sent again. */
function applyAnswer({ arti }: WordAnswer): WordedMeaning {
  return arti === 'dibayar' ? 'disebut_dibayar' : arti
}

/** A failure that two officers have decided stays one: an arrear may rest on it. */
async function findDue(
  act: Act,
  kode_kabkota: string,
  answers: readonly WordAnswer[],
  after: string,
): Promise<Worded[]> {
  const differs: RawBuilder<unknown>[] = answers.map(
    (one) => sql`kata_id = ${one.kata_id} and arti <> ${applyAnswer(one)}`,
  )
  const { rows } = await sql<Worded>`
    select pembayaran_id, coalesce(individu_id, keluarga_id) as pemilik_id, program, periode, kata_pengirim, kata_pengirim_enc,
      jumlah is null or tanggal_ragu is not null as "isUndated"
    from pembayaran
    where kode_kabkota = ${kode_kabkota} and (${sql.join([sql`keadaan = 'lain' and arti is null`, ...differs], sql` or `)})
      and coalesce(putusan_susulan, 'menunggu') = 'menunggu' and pembayaran_id::text > ${after}
    order by pembayaran_id::text limit ${BATCH}`.execute(act.tx)
  return openTexts(act, 'pembayaran', rows)
}

/**
 * The failures that must not become tasks: two officers have found them in order, or they have no day and were stored after a
 * payment, as an old export repeats them. A programme made by form has always sent such a failure again.
 */
async function findSettled(
  act: Act,
  kode_kabkota: string,
  failures: readonly Worded[],
): Promise<Set<string>> {
  const settled = new Set<string>()
  const undated = new Set(failures.flatMap((row) => (row.isUndated ? row.pembayaran_id : [])))
  for (const [program, own] of Map.groupBy(failures, (row) => row.program)) {
    const scheme = await findScheme(act, kode_kabkota, program)
    if (!scheme) continue
    const book = await openBook(act, scheme, new Set(own.map(({ periode }) => periode)))
    for (const { reports, findings } of await reconcile(act, book, [
      ...new Set(own.map((one) => one.pemilik_id)),
    ])) {
      const isInOrder =
        regencyOfCode(program) === null &&
        findings.some(({ jenis, putusan }) => jenis === 'gagal' && putusan?.hasil === 'sesuai')
      const paidAt = reports.findIndex(({ of }) => of.keadaan === 'dibayar')
      for (const [at, { of }] of reports.entries())
        for (const id of of.ids)
          if (isInOrder || (paidAt >= 0 && at > paidAt && undated.has(id))) settled.add(id)
    }
  }
  return settled
}

async function store(
  act: Act,
  kode_kabkota: string,
  rows: readonly Worded[],
  meaningOf: (row: Worded) => WordedMeaning,
): Promise<void> {
  if (rows.length === 0) return
  const given = rows.map((row) => ({
    id: row.pembayaran_id,
    ...formatMeaning(act, row.pembayaran_id, row.kata_pengirim, meaningOf(row)),
  }))
  await withScope(act, SCOPE.allReports, () =>
    changeRows(
      act.tx,
      'pembayaran',
      sql`update pembayaran set arti = g.arti, arti_tanda = g.arti_tanda, kata_id = g.kata_id
      from jsonb_to_recordset(${JSON.stringify(given)}::jsonb) as g (id uuid, arti text, arti_tanda uuid, kata_id uuid)
      where kode_kabkota = ${kode_kabkota} and pembayaran_id = g.id
        and coalesce(putusan_susulan, 'menunggu') = 'menunggu'`,
    ),
  )
}
