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
    const own = await findHomes(act, kode_kabkota, ids)
    const payees = await findPayees(act, kode_kabkota, [...own.records, ...own.homes])
    const paid = await findHomes(act, kode_kabkota, payees)
    const records = [...own.records, ...paid.records]
    const keluarga = [...new Set([...records, ...own.homes, ...paid.homes])]
    const within = sql`kode_kabkota = ${kode_kabkota} and keluarga_id = any (${uuidArray(keluarga)})`
    const members = await findIds(
      act,
      sql`select individu_id as id from anggota_keluarga where ${within} and sampai is null
        union select individu_id from ringkas_orang where ${within}`,
    )
    const roots = await findAkarBulk(act, members)
    return { individu: [...new Set([...records, ...members, ...roots.values()])], keluarga }
  })
}

/** Every record of these people, and the families that they are or were in. A family's id stays among the records. */
async function findHomes(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Record<'records' | 'homes', string[]>> {
  if (ids.length === 0) return { records: [], homes: [] }
  const records = [...(await findSeorangBulk(act, ids)).values()].flat()
  const theirs = sql`kode_kabkota = ${kode_kabkota} and individu_id = any (${uuidArray(records)})`
  // a decree's aid stays with the family that it names only while its payee lives near
  const homes = await findIds(
    act,
    sql`select keluarga_id as id from anggota_keluarga where ${theirs}
      union select keluarga_id from ringkas_orang where ${theirs}
      union select keluarga_id from anggaran_nama where ${theirs}`,
  )
  return { records, homes }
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
