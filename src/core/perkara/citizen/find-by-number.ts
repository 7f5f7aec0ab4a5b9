import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isFormerTiket, readTiket } from '../../../platform/lib/codes/crockford.ts'
import { readNomorSementara } from '../../penduduk/individu.ts'
import { findIndividuByNik } from '../../penduduk/nik-store.ts'

/**
 * Finds a person by a typed NIK or provisional number. Null if the text is not such a number, or if nobody whom this session may
 * see has it. People whose names are protected are not found.
 */
export async function findByNumber(act: Act, typed: string): Promise<string | null> {
  const digits = typed.replaceAll(/[\s.-]/g, '')
  const nomor = readNomorSementara(typed)
  const owner = /^\d{16}$/.test(digits) ? await findIndividuByNik(act, digits) : null
  if (owner === null && nomor === null) return null
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu
    where ${owner ? sql`individu_id = ${owner.individu_id}` : sql`nomor_sementara = ${nomor}`}
      and protection_level = 'biasa'`.execute(act.tx)
  return rows[0]?.individu_id ?? null
}

/** Finds the case of a typed ticket, whatever its kind. Null if there is none that this session may see. */
export async function findByTicket(act: Act, typed: string): Promise<string | null> {
  const tiket = readTiket(typed)
  if (tiket === null) return null
  const { rows } = await sql<{ perkara_id: string }>`
    select t.perkara_id from tiket t join perkara p on p.perkara_id = t.perkara_id and p.kode_kabkota = t.kode_kabkota
    where t.tiket = ${tiket} ${isFormerTiket(tiket) ? sql`` : sql`and t.kode_kabkota = ${tiket.slice(0, 4)}`}`.execute(
    act.tx,
  )
  return rows[0]?.perkara_id ?? null
}
