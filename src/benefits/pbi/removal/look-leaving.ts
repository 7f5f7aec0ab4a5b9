import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { openRentan } from '../../../core/penduduk/protection/rentan.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { countVillages } from '../count-villages.ts'
import { findRemovals } from './find-removals.ts'
import { findHeld } from './leaving.ts'

/**
 * Whom the next letter would end the insurance of, by vulnerable group, before anybody freezes it; and how many the
 * limits hold back.
 */
export async function lookLeaving(act: Act): Promise<Section[]> {
  const rows = await findRemovals(act)
  if (rows.length === 0) return []
  const held = new Set<string>()
  for (const [kode_kabkota, own] of Map.groupBy(rows, (row) => row.kode_kabkota))
    for (const id of findHeld(own, await countVillages(act, kode_kabkota))) held.add(id)
  const today = dateOf(act.now)
  const open = openRentan(act.keystore, Buffer.concat(rows.flatMap(({ rentan }) => rentan ?? [])))
  const counts: [string, number][] = [
    ['Semuanya', rows.length],
    ['70 tahun ke atas', rows.filter(({ lansia }) => lansia).length],
    ['Di bawah 6 tahun', rows.filter(({ anak }) => anak).length],
    ['Penyandang disabilitas', open.filter(({ disabilitas }) => disabilitas).length],
    ['Hamil', open.filter(({ hamil_sampai }) => (hamil_sampai ?? '') >= today).length],
    ['Ditahan dulu, karena terlalu banyak sekaligus', held.size],
  ]
  return [
    {
      title: 'Yang akan berhenti dengan surat berikutnya',
      rows: counts.map(([name, count]) => [name, formatAngka('id', count)]),
    },
  ]
}
