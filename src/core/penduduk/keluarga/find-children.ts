import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { HUBUNGAN } from './keluarga.ts'
import { type Relative, relationsTo } from './new-head.ts'

export const ADULT_YEARS = 18
/** Nobody is the parent of somebody who is nearer in age than this. */
const PARENT_YEARS = 12

interface Member extends Relative {
  tanggal_lahir: string | null
}

/**
 * The minors in a person's family who are, or may be, her children: forms often don't say how members are related.
 * `records`: all records of the person.
 */
export async function findChildren(
  act: Act,
  { records, kode_kabkota }: { records: readonly string[]; kode_kabkota: string },
  today: string,
): Promise<string[]> {
  const { rows } = await sql<Member>`
    select distinct b.individu_id, b.hubungan_keluarga, i.jenis_kelamin, i.tanggal_lahir from anggota_keluarga a
    join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota and b.sampai is null
    join individu i on i.individu_id = b.individu_id and i.kode_kabkota = b.kode_kabkota
    where a.individu_id = any (${records}::uuid[]) and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
    order by b.individu_id`.execute(act.tx)
  const own = rows.find(({ individu_id }) => records.includes(individu_id))
  if (!own) return []
  const relations = relationsTo(own, rows)
  const isChild = ({ individu_id, tanggal_lahir: born }: Member): boolean => {
    const relation = relations.get(individu_id)
    if (records.includes(individu_id) || (relation ?? HUBUNGAN.anak) !== HUBUNGAN.anak) return false
    if (born === null) return relation !== undefined
    const isYounger = own.tanggal_lahir === null || born >= addYears(own.tanggal_lahir, PARENT_YEARS)
    return isYounger && today < addYears(born, ADULT_YEARS)
  }
  return rows.filter(isChild).map(({ individu_id }) => individu_id)
}

/** Only for comparing: 29 February stays what it is. */
function addYears(day: string, years: number): string {
  return `${Number(day.slice(0, 4)) + years}${day.slice(4)}`
}
