import { sql } from 'kysely'
import { recordNamed } from '../../../core/export/record-named.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import { findAkarBulk } from '../../../core/penduduk/merged-store.ts'
import { requireConfirmed } from '../../../core/perkara/approval/approval.ts'
import { type Act, getFileStore } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { recordChange } from '../own-anggaran.ts'

/** A row of `anggaran_foto`. */
export interface SheetFoto {
  nomor: number
  berkas: string
  kode_desa: string
  tercantum: string[]
  waktu: Date
  ditarik_pada: Date | null
}

/** Of one round, oldest first. For who `isServing`. */
export async function listSheets(
  act: Act,
  { program, kode_kabkota }: Anggaran,
  periode: string,
): Promise<SheetFoto[]> {
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<SheetFoto>`select nomor, berkas, kode_desa, tercantum, waktu, ditarik_pada from anggaran_foto
      where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode} order by nomor`.execute(
      act.tx,
    ),
  )
  return rows
}

/**
 * Those that this officer may open. No name can be taken out of a picture, so one with a sealed person is the head's alone.
 * In a regency's register the village also loses one with somebody who has left, or it could tell who hides. A withdrawn
 * one may show anybody, and is the head's alone too.
 */
export async function selectOpenable(
  act: Act,
  { kode_kabkota, kode_desa }: Anggaran,
  pages: readonly SheetFoto[],
): Promise<readonly SheetFoto[]> {
  if (act.actor.peran === 'kepala_opd' || pages.length === 0) return pages
  const hasLeft =
    NEIGHBOURS.includes(act.actor.peran) && !isVillageRegister(act)
      ? sql`kode_desa <> ${kode_desa} or status_hidup = 'pindah'`
      : sql`false`
  return withScope(act, SCOPE.decrees, async () => {
    const named = [...new Set(pages.flatMap(({ tercantum }) => tercantum))]
    const roots = await findAkarBulk(act, named)
    const rootOf = (id: string): string => roots.get(id) ?? id
    const { rows } = await sql<{ individu_id: string }>`select individu_id from individu
      where kode_kabkota = ${kode_kabkota} and individu_id = any (${named.map(rootOf)}::uuid[])
        and (protection_level <> 'biasa' or ${hasLeft})`.execute(act.tx)
    const hidden = new Set(rows.map(({ individu_id }) => individu_id))
    return pages.filter(
      ({ tercantum, ditarik_pada }) => !ditarik_pada && !tercantum.some((id) => hidden.has(rootOf(id))),
    )
  })
}

/** Everybody on the sheet can read that it was opened. Problems: halaman.tidak_ada, berkas.ditahan, berkas.dimusnahkan. */
export async function openSheet(
  act: Act,
  anggaran: Anggaran,
  periode: string,
  nomor: number,
): Promise<Buffer> {
  requireConfirmed(act)
  const meant = (await listSheets(act, anggaran, periode)).filter((one) => one.nomor === nomor)
  const [foto] = await selectOpenable(act, anggaran, meant)
  if (!foto) throw new Problem('halaman.tidak_ada')
  const jpeg = await getFileStore(act).get(foto.berkas)
  if (!jpeg) throw new Error('a receipt sheet is missing from the file store: restore it')
  const named = foto.tercantum.map((individu_id) => ({ individu_id }))
  await recordNamed(act, { keperluan: 'penyaluran', kode_kabkota: anggaran.kode_kabkota }, named)
  await recordChange(act, anggaran, 'open_tanda_terima', { periode, nomor })
  return jpeg
}
