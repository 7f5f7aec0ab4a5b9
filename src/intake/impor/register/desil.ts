import type { NewDesil } from '../../../core/penduduk/keluarga.ts'
import type { Impor } from '../store/impor-store.ts'
import { type ExtraColumns, readExtra } from '../read/extra-columns.ts'

/** The welfare tenth in a row: 1 to 10, or null for a family without a rank. Null when the file has no such column, or something else stands there. */
export function readDesil(
  cells: readonly string[],
  extra: ExtraColumns,
  { asal, tanggal }: Pick<Impor, 'asal' | 'tanggal'>,
): Omit<NewDesil, 'keluarga_id' | 'kode_kabkota'> | null {
  const text = readExtra(cells, extra, 'desil').replace(/^desil /, '')
  if (!extra.has('desil') || !/^(0?[1-9]|10)?$/.test(text)) return null
  return { sumber: asal ?? 'impor', versi: tanggal, tanggal, desil: text === '' ? null : Number(text) }
}

/** One tenth for each family: the first that a row tells. Often only the head's row does. */
export function onePerFamily(found: readonly NewDesil[]): NewDesil[] {
  const known = new Map<string, NewDesil>()
  for (const one of found)
    if ((known.get(one.keluarga_id)?.desil ?? null) === null) known.set(one.keluarga_id, one)
  return [...known.values()]
}
