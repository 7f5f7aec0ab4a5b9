import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { findInduk, findNomor, type OpenSanggahan } from './limits.ts'
import { findOpen, regroup } from './open-store.ts'

/** The screening is taken back: an objection whose person it had chosen is about nobody known again. */
export async function forgetPerson(act: Act, cases: readonly Perkara[]): Promise<void> {
  const named = cases.filter(({ last }) => last?.mengenali)
  if (named.length === 0) return
  for (const perkara of named)
    if (await hasFollower(act, perkara)) throw new Problem('perkara.sudah_dilanjutkan')
  await regroup(
    act,
    named.map((perkara) => ({ ...perkara, individu_id: null })),
  )
}

/**
 * The end of these objections is taken back: each gets a place again. Problem perkara.sudah_dilanjutkan when others have
 * taken its result or its place.
 */
export async function reopenSanggahan(act: Act, cases: readonly Perkara[]): Promise<void> {
  for (const perkara of cases) {
    const ofCase = sql`perkara_id = ${perkara.perkara_id} and kode_kabkota = ${perkara.kode_kabkota}`
    const { rows } = await sql<Omit<OpenSanggahan, 'nomor'>>`
      select perkara_id, individu_id, alasan_sanggahan, pembuat_bi, periode, induk_id from sanggahan where ${ofCase}`.execute(
      act.tx,
    )
    const [own] = rows
    if (!own) throw new Error('an objection without its row')
    const open = await findOpen(act, { pembuat: [own.pembuat_bi], individu: [own.individu_id] })
    const nomor = findNomor(open, own)
    if (nomor === null || findInduk(open, own) !== own.induk_id || (await hasFollower(act, perkara)))
      throw new Problem('perkara.sudah_dilanjutkan')
    await sql`update sanggahan set nomor = ${nomor} where ${ofCase}`.execute(act.tx)
  }
}

async function hasFollower(
  { tx }: Act,
  { perkara_id, individu_id, kode_kabkota }: Perkara,
): Promise<boolean> {
  if (individu_id === null) return false
  const { rows } = await sql`
    select from perkara p join sanggahan s on s.perkara_id = p.perkara_id and s.kode_kabkota = p.kode_kabkota
    where p.individu_id = ${individu_id} and p.kode_kabkota = ${kode_kabkota} and s.induk_id = ${perkara_id}
      and p.status <> 'ditarik' limit 1`.execute(tx)
  return rows.length > 0
}
