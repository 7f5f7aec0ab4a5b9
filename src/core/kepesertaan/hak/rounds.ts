import { hash } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { createSign } from '../../../platform/audit/ledger.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { enqueueRecount } from '../enqueue-recount.ts'
import type { Cut } from './entries.ts'

/** A row of `putaran`. */
export interface Round extends Required<Cut> {
  tercatat: boolean
  sidik: string
  tanda: string
}

type Ledger = Pick<Cut, 'kode_kabkota' | 'program'>

/** A condition on `putaran`. The earliest recorded month is booked only so that the first list can tell its changes. */
export const IS_NO_BASELINE = `(not tercatat or exists (select e.urutan from putaran e
  where e.kode_kabkota = putaran.kode_kabkota and e.program = putaran.program and e.periode < putaran.periode))`

/** In the order in which they were opened. */
export async function findRounds(
  { tx }: Pick<Act, 'tx'>,
  { kode_kabkota, program }: Ledger,
): Promise<Round[]> {
  const { rows } = await sql<Round>`
    select program, urutan, periode, tercatat, sidik, tanda, kode_kabkota from putaran
    where kode_kabkota = ${kode_kabkota} and program = ${program} order by urutan`.execute(tx)
  return rows
}

/** Freezes and signs the entries that were just added under the round's number. */
export async function insertRound(act: Act, opened: Omit<Round, 'sidik' | 'tanda'>): Promise<Round> {
  const digests = await digestEntries(act, opened, sql`urutan = ${opened.urutan}`)
  const unsigned = { ...opened, sidik: digests.get(opened.urutan) ?? NO_ENTRIES }
  const round = { ...unsigned, tanda: signRound(act, unsigned) }
  await insertRows(act.tx, 'putaran', [round])
  await enqueueRecount(act, round.kode_kabkota, round.program)
  return round
}

/** The rounds that are missing, or whose row or entries are not as they were signed: each with a digest of its state. */
export async function findAltered(act: Act, ledger: Ledger): Promise<Pick<Round, 'urutan' | 'sidik'>[]> {
  const rounds = await findRounds(act, ledger)
  const digests = await digestEntries(act, ledger, sql`true`)
  const sound = rounds.filter(
    (round) =>
      round.sidik === (digests.get(round.urutan) ?? NO_ENTRIES) && round.tanda === signRound(act, round),
  )
  const expected = new Set([...rounds.map((_, at) => at + 1), ...digests.keys()])
  return [...expected.difference(new Set(sound.map(({ urutan }) => urutan)))]
    .toSorted((a, b) => a - b)
    .map((urutan) => {
      const state = [rounds.find((round) => round.urutan === urutan), digests.get(urutan)]
      return { urutan, sidik: hash('sha256', JSON.stringify(state)) }
    })
}

const NO_ENTRIES = '00000000-0000-0000-0000-000000000000'

function signRound({ keystore }: Act, round: Omit<Round, 'tanda'>): string {
  const { kode_kabkota, program, urutan, periode, tercatat, sidik } = round
  return createSign(keystore)('putaran', kode_kabkota, program, urutan, periode, String(tercatat), sidik)
}

/** By round. Villages are hashed first, so that memory does not grow with the regency. */
async function digestEntries(
  { tx }: Act,
  { kode_kabkota, program }: Ledger,
  which: RawBuilder<unknown>,
): Promise<Map<number, string>> {
  const { rows } = await sql<{ urutan: number; sidik: string }>`
    select urutan, left(encode(sha256(
      string_agg(textsend(kode_desa) || sidik, '' order by kode_desa collate "C")), 'hex'), 32)::uuid as sidik
    from (
      select urutan, kode_desa, sha256(string_agg(
        uuid_send(tempat_id) || uuid_send(keluarga_id) || uuid_send(individu_id)
          || textsend(concat_ws(',', berjalan, periode, sebab, encode(nilai_enc, 'hex'))),
        ';' order by tempat_id)) as sidik
      from hak where kode_kabkota = ${kode_kabkota} and program = ${program} and ${which}
      group by urutan, kode_desa, kode_kabkota) d
    group by urutan`.execute(tx)
  return new Map(rows.map(({ urutan, sidik }) => [urutan, sidik]))
}
