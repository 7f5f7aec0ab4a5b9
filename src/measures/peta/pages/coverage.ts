import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SERVED_SQL } from '../../../platform/db/installation/layanan.ts'
import { loadWilayah, type WilayahList } from '../../../core/wilayah/wilayah.ts'
import { type Batas, findBatasBulk } from '../batas-store.ts'
import type { Bentuk } from '../bentuk.ts'
import type { Area } from './draw-peta.tsx'
import { coverageOf } from '../../indikator/pages/regions.tsx'

/** How much of a province a figure is about. */
export interface Coverage {
  /** Its counted regencies, of so many. */
  jumlah: number
  semua: number
  /** The shapes of those, unless they are none or all of it. */
  covered: Bentuk | undefined
}

/** The coverage of any province, if these regencies are counted. `shapes`: theirs, and any others. */
export function coverProvinces(
  wilayah: WilayahList,
  counted: readonly string[],
  shapes: readonly Batas[],
): (provinsi: string) => Coverage {
  return (provinsi) => {
    const { own, semua } = coverageOf(wilayah, provinsi, counted)
    const isPart = own.length > 0 && own.length < semua
    const covered = shapes.flatMap(({ kode, bentuk }) => (own.includes(kode) ? bentuk : []))
    return { jumlah: own.length, semua, covered: isPart ? covered : undefined }
  }
}

/** The same for the regencies that take cases. */
export async function findServedCoverage(act: Act): Promise<(provinsi: string) => Coverage> {
  const { rows } = await sql<{ kode: string }>`${sql.raw(SERVED_SQL)}`.execute(act.tx)
  const served = rows.map(({ kode }) => kode)
  return coverProvinces(loadWilayah(), served, await findBatasBulk(act, served))
}

/** What a map draws and writes of a region. */
export function nameCovered(nama: string, coverage?: Coverage): Pick<Area, 'label' | 'covered'> {
  if (!coverage?.covered) return { label: nama }
  return { label: `${nama} ${coverage.jumlah}/${coverage.semua}`, covered: coverage.covered }
}
