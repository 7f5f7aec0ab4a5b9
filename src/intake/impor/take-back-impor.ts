import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { findImportedCases, withdrawUsulan } from '../usulan/public.ts'
import { findConverted } from './store/find-converted.ts'
import { findImpor, findUpdated, type Impor, lockImpor, markTakenBack } from './store/impor-store.ts'
import { idRange, MOST_ROWS } from './store/row-ids.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { withdrawBeda } from './compare/beda-store.ts'
import { restoreProposed } from './take-back/restore-people.ts'
import { findHeldFiles, findHeldReadings, findOnlyNamed, isReplaced } from './store/held-files.ts'

/**
 * The operator withdraws a whole import, because it was the wrong file or a damaged one. All proposals that it
 * created are withdrawn, and who knew of hers gets a notice. Older cases that the import only updated stay, with their
 * earlier data. When one of
 * its proposals has already moved on, the others must be withdrawn one by one. A replaced reading loses only the proposals that no other
 * file names, however far they are. Problems: impor.tidak_ada,
 * impor.belum_diperiksa, impor.sudah_berjalan.
 */
export const takeBackImpor = defineOfficeAct('impor', 'takeBackImpor', {
  correction: { final: 'impor' },
  oleh: ['operator_desa', 'verifikator'],
  fields: { impor_id: Uuid },
  hands: Type.Object({ ditarik: Type.Integer() }),
  async run(act, { peristiwa_id, impor_id }) {
    const impor = await findImpor(act, impor_id)
    if (!impor || impor.mengganti_id !== null || impor.tujuan !== 'usulan')
      throw new Problem('impor.tidak_ada')
    const { tahap } = await lockImpor(act, impor)
    if (tahap === 'ditarik') return { ditarik: impor.jumlah_tersimpan }
    if (tahap !== 'selesai') throw new Problem('impor.belum_diperiksa')
    const { kode_kabkota } = impor
    const made = isReplaced(impor) ? [] : await findMade(act, impor)
    if (made.some(({ status }) => status !== 'diajukan')) throw new Problem('impor.sudah_berjalan')
    const ids = new Set([...made.map((one) => one.perkara_id), ...(await findUnnamed(act, impor))])
    await withdrawUsulan.take(
      act,
      [...ids].map((perkara_id) => ({
        perkara_id,
        peristiwa_id: uuidFrom(peristiwa_id, perkara_id),
        ke: 'ditarik' as const,
      })),
    )
    await restoreProposed(act, impor)
    await withScope(act, SCOPE.protected, () => withdrawBeda(act, impor_id))
    await markTakenBack(act, impor)
    const isi = { impor_id, ditarik: ids.size }
    await recordAudit(act, { jenis: 'impor.take_back_impor', kode_kabkota, subject_id: null, isi })
    return { ditarik: ids.size }
  },
})

/** The open proposals of replaced readings that this import made or names, and that no standing file names without it. */
async function findUnnamed(act: Act, impor: Impor): Promise<string[]> {
  const { impor_id, kode_kabkota } = impor
  if (!isReplaced(impor) && (await findHeldReadings(act, impor)).length === 0) return []
  const held = await findHeldFiles(act, kode_kabkota)
  const replaced = [...held.keys()].filter((id) => held.get(id) === 'diganti')
  const unnamed = await findOnlyNamed(
    act,
    kode_kabkota,
    new Map([...replaced, impor_id].map((id) => [id, {}])),
  )
  const made = (await findMade(act, impor)).map((one) => one.perkara_id)
  return [...made, ...(await findUpdated(act, impor)).keys()].filter((id) => unnamed.has(id))
}

/**
 * The proposals that an import and the corrections of its rows created, without those already withdrawn. Found by
 * their id ranges.
 */
async function findMade(act: Act, { impor_id, kode_kabkota }: Impor) {
  const { rows: files } = await sql<Pick<Impor, 'impor_id' | 'sidik_bi'>>`select impor_id, sidik_bi from impor
    where kode_kabkota = ${kode_kabkota} and ${impor_id} in (impor_id, mengganti_id)`.execute(act.tx)
  const ranges = files.map(({ sidik_bi }) => {
    const [from, to] = idRange(sidik_bi, 0, MOST_ROWS)
    return sql`p.perkara_id between ${from} and ${to}`
  })
  const converted = [...(await findConverted(act, impor_id)).values()]
  if (converted.length > 0) ranges.push(sql`p.perkara_id = any (${converted}::uuid[])`)
  return findImportedCases(
    act,
    files.map((file) => file.impor_id),
    sql.join(ranges, sql` or `),
  )
}
