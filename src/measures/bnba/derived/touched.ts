import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { listsSql } from '../../../core/kepesertaan/receives.ts'
import { findAkarBulk, findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { findIds } from '../circle.ts'
import type { Unit } from '../conditions.ts'

/** The keys of rows that may be out of date. Some have no row, and some are of sealed people: none may reach an answer. */
export type Touched = Record<Unit, readonly string[]>

/** Whose rows can change with something about these people and families: whole families, as they are stored and as they are now. */
export async function findTouched(act: Act, kode_kabkota: string, ids: readonly string[]): Promise<Touched> {
  if (ids.length === 0) return { individu: [], keluarga: [] }
  return withScope(act, { ...SCOPE.staleMarks, ...SCOPE.oneRegency(kode_kabkota) }, async () => {
    const payees = await findPayees(act, kode_kabkota, ids)
    const records = [...(await findSeorangBulk(act, [...ids, ...payees])).values()].flat()
    const here = sql`kode_kabkota = ${kode_kabkota}`
    const theirs = sql`${here} and individu_id = any (${uuidArray(records)})`
    // a decree's aid stays with the family that it names only while its payee lives near
    const homes = await findIds(
      act,
      sql`select keluarga_id as id from anggota_keluarga where ${theirs}
        union select keluarga_id from ringkas_orang where ${theirs}
        union select keluarga_id from anggaran_nama where ${theirs}`,
    )
    const keluarga = [...new Set([...records, ...homes])]
    const within = sql`${here} and keluarga_id = any (${uuidArray(keluarga)})`
    const members = await findIds(
      act,
      sql`select individu_id as id from anggota_keluarga where ${within} and sampai is null
        union select individu_id from ringkas_orang where ${within}`,
    )
    const roots = await findAkarBulk(act, members)
    return { individu: [...new Set([...records, ...members, ...roots.values()])], keluarga }
  })
}

/** A list's payee receives her family's aid also after she has left it. */
function findPayees(act: Act, kode_kabkota: string, families: readonly string[]): Promise<string[]> {
  return findIds(
    act,
    sql`with l as materialized (${listsSql({ kode_kabkota, periode: periodeOf(act.now) })})
      select distinct b.individu_id as id from penetapan_butir b
      where b.periode = any (array(select periode from l)) and b.kode_kabkota = ${kode_kabkota}
        and b.program = any (array(select program from l)) and b.keluarga_id = any (${uuidArray(families)}) and b.nomor is not null`,
  )
}
