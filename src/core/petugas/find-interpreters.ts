import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

export interface Interpreters {
  /** Only then may a text promise an interpreter. */
  isNamed: boolean
  /** As the office wrote them, often with a telephone number. Empty unless an officer asks. */
  names: string[]
}

/** The sign-language interpreters whom the regency's social office has named among its details. */
export async function findInterpreters(
  { tx, actor }: Pick<Act, 'tx' | 'actor'>,
  kode_kabkota: string,
): Promise<Interpreters> {
  const { rows } = await sql<{ juru_isyarat: string | null }>`
    select juru_isyarat from kantor where kode_kabkota = ${kode_kabkota} and kode_desa is null
    order by waktu desc, kantor_id desc limit 1`.execute(tx)
  const names = splitInterpreters(rows[0]?.juru_isyarat ?? '')
  return { isNamed: names.length > 0, names: actor.petugas_id === null ? [] : names }
}

/** Names stand between semicolons or on lines of their own. A dash or "belum ada" names nobody. */
export function splitInterpreters(typed: string): string[] {
  return typed
    .split(/[;\r\n]/)
    .map((one) => one.trim())
    .filter((one) => /\p{L}/u.test(one) && !NOBODY.test(one))
}

const NOBODY = /^\W*(?:(?:belum|blm|tidak|tdk)\b.*|nihil|kosong|none|no|not yet|nobody|n\/a)\W*$/i
