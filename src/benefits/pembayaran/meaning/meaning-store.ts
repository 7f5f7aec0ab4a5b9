import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { createSign } from '../../../platform/audit/ledger.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { signMeaning } from '../../../core/kepesertaan/laporan-sidik.ts'
import { wordKey } from '../../../core/penduduk/cells/cell.ts'
import { ERASED } from '../../../core/table/erase/erased.ts'
import { BUT_ZERO, CARD_KEPT, NOT_DELIVERED, NOT_PAID, PASSED_ON, WITHDRAWN } from '../keadaan.ts'
import type { WordedMeaning } from './meaning.ts'
import { saysPaid } from './read-status-word.ts'

type Keys = Pick<Act, 'keystore'>

/** What the head can say of a word. `tak_dikenal`: it says nothing about the money. */
export const WORD_MEANINGS = [
  'gagal',
  'tertahan',
  'tidak_diambil',
  'diproses',
  'dikeluarkan',
  'dibayar',
  'tak_dikenal',
] as const

/** A row of `pembayaran_kata`. */
export interface WordAnswer {
  kata_id: string
  nomor: number
  arti: (typeof WORD_MEANINGS)[number]
  petugas_id: string
  kode_kabkota: string
}

/** The columns of `pembayaran` that hold a meaning. */
export interface MeaningColumns {
  arti: WordedMeaning
  arti_tanda: string
  kata_id: string | null
}

/** Setara's own. */
const OWN_WORDS: readonly string[] = [CARD_KEPT, NOT_DELIVERED, NOT_PAID, PASSED_ON, WITHDRAWN, ERASED]

/** Null where nothing is left to ask. It is keyed, because the words may say why somebody was not paid. */
export function findWordId({ keystore }: Keys, words: string): string | null {
  const isSettled = OWN_WORDS.includes(words) || words.endsWith(BUT_ZERO) || saysPaid(words)
  return isSettled ? null : createSign(keystore)('kata', wordKey(words))
}

export function formatMeaning(
  act: Keys,
  pembayaran_id: string,
  words: string,
  arti: WordedMeaning,
): MeaningColumns {
  return { arti, arti_tanda: signMeaning(act, pembayaran_id, arti), kata_id: findWordId(act, words) }
}

/** The newest answer about each word in each of the session's regencies. One that Setara did not sign is none. */
export async function findWordAnswers(
  act: Act,
  which: RawBuilder<unknown> = inRegency(act.tx),
): Promise<WordAnswer[]> {
  const { rows } = await sql<WordAnswer & { tanda: string }>`
    select kata_id, nomor, arti, petugas_id, tanda, kode_kabkota from pembayaran_kata where ${which}
    order by nomor`.execute(act.tx)
  const signed = rows.filter((row) => row.tanda === signAnswer(act, row))
  return [...new Map(signed.map((row) => [`${row.kata_id} ${row.kode_kabkota}`, row])).values()]
}

/** Under `lockReports`. */
export async function insertWordAnswer(act: Act, said: Omit<WordAnswer, 'nomor'>): Promise<void> {
  const { rows } = await sql<{
    nomor: number
  }>`select coalesce(max(nomor), 0) + 1 as nomor from pembayaran_kata
    where kode_kabkota = ${said.kode_kabkota} and kata_id = ${said.kata_id}`.execute(act.tx)
  const answer = { ...said, nomor: rows[0]?.nomor ?? 1 }
  await insertRows(act.tx, 'pembayaran_kata', [{ ...answer, tanda: signAnswer(act, answer) }])
}

function signAnswer(
  { keystore }: Keys,
  { kode_kabkota, kata_id, nomor, arti, petugas_id }: WordAnswer,
): string {
  return createSign(keystore)('pembayaran_kata', kode_kabkota, kata_id, nomor, arti, petugas_id)
}
