import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import { IS_IN_FILE } from '../../../core/kepesertaan/hak/entries.ts'

/** A family's aid in a month. */
interface Paid {
  keluarga_id: string | null
  program: string
  periode: string
}

export interface HiddenPayee {
  individu_id: string
  /** The village still sees the family, because somebody stayed there. */
  isShared: boolean
}

/**
 * The sealed person whom a list names for a family, if it names one. News of that aid is hers, whether its row names her,
 * another member or the family. The sender must not learn the result.
 */
export function findHiddenPayees(
  act: Act,
  keluargaIds: readonly string[],
): Promise<(paid: Paid) => HiddenPayee | undefined> {
  return withScope(act, SCOPE.protected, async () => {
    const { rows: sealed } = await sql<HiddenPayee & { keluarga_id: string; kode_kabkota: string }>`
      select a.keluarga_id, a.individu_id, a.kode_kabkota, k.segel < 2 as "isShared" from anggota_keluarga a
      join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
      where a.keluarga_id = any (${uuidArray(keluargaIds)}) and a.segel = 2`.execute(act.tx)
    if (sealed.length === 0) return () => undefined
    const isTheirs = sql`kode_kabkota = any (${[...new Set(sealed.map((one) => one.kode_kabkota))]}::text[])
      and keluarga_id = any (${sealed.map((one) => one.keluarga_id)}::uuid[])`
    const { rows } = await sql<Paid & { individu_id: string }>`
      select keluarga_id, individu_id, program, periode, 0 as urutan from penetapan_butir where ${isTheirs} and nomor is not null
      union all select keluarga_id, individu_id, program, periode, urutan from hak where ${isTheirs} and berjalan and ${IS_IN_FILE}
      order by periode desc, urutan desc`.execute(act.tx)
    const lines = Map.groupBy(rows, ({ keluarga_id, program }) => `${keluarga_id} ${program}`)
    return ({ keluarga_id, program, periode }: Paid) => {
      const line = lines.get(`${keluarga_id} ${program}`)?.find((one) => monthOf(one.periode) <= periode)
      return (
        line && sealed.find((one) => one.keluarga_id === keluarga_id && one.individu_id === line.individu_id)
      )
    }
  })
}
