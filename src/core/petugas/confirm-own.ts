import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { findOwnWaiting, recordPengakuan } from './pengakuan-store.ts'
import { hashToken } from './token.ts'

/**
 * The owner of an account confirms a token that another officer made for it. `hash`: that token's, in hex. `credential`: the
 * token or session cookie of the request. Problems: pengakuan.tidak_menunggu, pengakuan.orang_sama.
 */
export async function confirmOwn(act: Act, credential: string, hash: string): Promise<void> {
  const named = (await findOwnWaiting(act)).filter((one) => one.hash.toString('hex') === hash)
  if (named.length === 0) throw new Problem('pengakuan.tidak_menunggu')
  if (!(await isOwnersAlone(act, credential))) throw new Problem('pengakuan.orang_sama')
  await recordPengakuan(act, uuid7(act.now), named)
}

/**
 * Has no other officer ever had this token, or the token of this session? Else the maker of one token could confirm the next with it.
 * Keys need no such test: nobody can make a token for an officer who has one.
 */
export async function isOwnersAlone({ tx }: Act, credential: string): Promise<boolean> {
  const hash = hashToken(credential)
  const { rows } = await sql`select from petugas_token
    where token_hash = coalesce((select s.token_hash from petugas_sesi s where s.sesi_hash = ${hash}), ${hash})
      and wajib_diakui and oleh_petugas_id is null`.execute(tx)
  return rows.length > 0
}
