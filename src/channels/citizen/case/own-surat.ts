import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findListed, giveSurat, type Surat } from '../../../records/individu/surat-terdaftar.ts'
import { getRow, type PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Holder } from './holder.ts'
import { standsSql } from '../../../core/perkara/standing.ts'

type Asked = Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'jenis' | 'status' | 'kode_kabkota'>

/** Can the holder of this ticket get the letter that says that the person is in the register? */
export async function hasSurat(act: Act, perkara: Asked, holder: Holder): Promise<boolean> {
  const { individu_id } = perkara
  if (individu_id === null || !(await isAskerKnown(act, perkara, holder))) return false
  return (await findListed(act, individu_id)) !== null
}

/** The letter for the holder of a ticket. Problem surat_terdaftar.belum_terdaftar. */
export async function giveOwnSurat(act: Act, holder: Holder, isNew: boolean): Promise<Surat> {
  const perkara = await getRow(act, holder.akar_id)
  const { perkara_id, individu_id } = perkara
  if (individu_id === null || !(await isAskerKnown(act, perkara, holder)))
    throw new Problem('surat_terdaftar.belum_terdaftar')
  return giveSurat(act, individu_id, { perkara_id, isNew })
}

/**
 * Anybody can type the name and birth date of a neighbour into a form. They must not learn from its ticket whether the
 * neighbour is in the register, so first an officer has to find out who asks.
 */
export async function isAskerKnown(
  { tx }: Act,
  { perkara_id, jenis, status, kode_kabkota }: Omit<Asked, 'individu_id'>,
  { sebagai, pengusul }: Pick<Holder, 'sebagai' | 'pengusul'>,
): Promise<boolean> {
  if (sebagai === 'subjek') return ['sanggahan', 'kelayakan', 'pbi', 'akses'].includes(jenis)
  if (sebagai !== 'pembuat' || pengusul === 'lain') return false
  if (jenis === 'perubahan') return status === 'diubah'
  if (jenis !== 'usulan') return false
  const { rows } = await sql`
    select from peristiwa e
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and ke = 'layak' and ${standsSql()} limit 1`.execute(
    tx,
  )
  return rows.length > 0
}
