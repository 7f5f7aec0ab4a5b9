import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { getRow, type PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { audienceOf } from '../../../core/perkara/citizen/audience.ts'
import { submitKeberatan } from '../../../oversight/keberatan/submit-keberatan.ts'
import { submitSanggahan } from '../../../oversight/sanggahan/submit-sanggahan.ts'
import type { ToldSanggahan } from '../../../oversight/sanggahan/typed-sanggahan.ts'
import type { Holder } from '../../../administration/akses/ticket/holder.ts'
import { isSecret, type ProtectionWish } from '../../../core/form/protection-question.ts'

/** This sheet was typed in before, or a copy of it. */
export const KNOWN = 'known'

/** Makes the objection of sheet `nomor` a case. */
export async function enterSanggahan(
  act: Act,
  nomor: string,
  told: ToldSanggahan,
): Promise<Pick<Receipt, 'tiket' | 'pin'> | typeof KNOWN> {
  const ids = await claimSheet(act, 'sanggahan', nomor)
  if (!ids) return KNOWN
  const [made] = await submitSanggahan.take(act, [{ ...told, ...ids, ke: 'diajukan', kanal: 'kertas' }])
  if (!made?.hasil) throw new Error('an objection without a receipt')
  return made.hasil
}

/**
 * Makes the appeal of sheet `nomor` a case. Problem perkara.tidak_ada for a ticket that this officer may not see, or that is
 * not the person's own; and those of `submitKeberatan`.
 */
export async function enterKeberatan(
  act: Act,
  nomor: string,
  {
    tiket,
    program,
    isi,
    ...wish
  }: { tiket: string; program: string | undefined; isi: string } & ProtectionWish,
): Promise<Pick<PerkaraRow, 'created_at' | 'tenggat'> | typeof KNOWN> {
  const ids = await claimSheet(act, 'keberatan', nomor)
  if (!ids) return KNOWN
  const { rows } = await sql<Pick<Holder, 'akar_id' | 'sebagai' | 'pengusul'> & { jenis: string }>`
    select p.akar_id, p.jenis, t.sebagai, t.pengusul
    from tiket t join perkara p on p.perkara_id = t.perkara_id and p.kode_kabkota = t.kode_kabkota
    where t.tiket = ${tiket}`.execute(act.tx)
  const [holder] = rows
  if (!holder || !audienceOf(holder.jenis, holder).isPerson) throw new Problem('perkara.tidak_ada')
  const about = { akar_id: holder.akar_id, ...(program && { program }) }
  await submitKeberatan.take(act, [{ ...ids, ...about, ...wish, ke: 'diajukan', kanal: 'kertas', isi }])
  // the village office can't read a secret appeal back
  return isSecret(wish) ? { created_at: act.now, tenggat: null } : getRow(act, ids.perkara_id)
}

/** The ids of a sheet's case; null when it has one already. */
async function claimSheet(act: Act, jenis: 'sanggahan' | 'keberatan', nomor: string) {
  const perkara_id = uuidFrom('formulir', jenis, nomor)
  // sent twice at once: the second one waits, and finds what the first has made
  await sql`select pg_advisory_xact_lock(hashtext(${perkara_id}))`.execute(act.tx)
  // unlike `perkara`, these tables show a case of any village
  const { rows } = await sql`select from ${sql.table(jenis)} where perkara_id = ${perkara_id}`.execute(act.tx)
  return rows.length > 0 ? null : { perkara_id, peristiwa_id: uuidFrom(perkara_id, jenis) }
}
