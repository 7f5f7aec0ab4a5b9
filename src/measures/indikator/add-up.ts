import { addRounded, type Rounded } from '../../core/disclosure/add-shares.ts'
import { boundsOf } from '../../core/disclosure/share.ts'
import type { Stored } from './publish.ts'

type Bounded = Stored & Rounded

const PROVINCE = 2

/** The regencies' figures in tens with their totals, as earlier versions added them up. */
export function addUp(rows: readonly Stored[]): Stored[] {
  const bounded = rows.map((row) => ({ ...row, batas: row.batas ?? boundsOf(row.bagian, row.dari) }))
  const figures = Map.groupBy(bounded, ({ periode, kode, kelompok }) => `${periode} ${kode} ${kelompok}`)
  return [...figures.values()]
    .flatMap((own) => {
      const regencies = [...Map.groupBy(own, (row) => row.kode_wilayah).values()]
      const programs = new Set(own.flatMap(({ program, dari }) => (dari > 0 && program) || []))
      return [
        ...withAbove(regencies.flatMap(addPrograms)),
        ...[...programs].flatMap((program) => withAbove(regencies.flatMap((one) => pick(one, program)))),
      ]
    })
    .filter(({ dari }) => dari > 0)
}

function addPrograms(rows: readonly Bounded[]): Bounded[] {
  return add(rows).map((row) => ({ ...row, program: '' }))
}

/** A regency without a row of the programme may have a few in it. */
function pick(rows: readonly Bounded[], program: string): Bounded[] {
  const none = rows.map((row) => ({ ...row, program, bagian: 0, dari: 0, batas: boundsOf(0, 0) }))
  const own = rows.filter((row) => row.program === program)
  return [...own, ...none].slice(0, 1)
}

function withAbove(regencies: readonly Bounded[]): Bounded[] {
  const provinces = [...Map.groupBy(regencies, (row) => row.kode_wilayah.slice(0, PROVINCE))].flatMap(
    ([kode_wilayah, own]) => add(own).map((row) => ({ ...row, kode_wilayah })),
  )
  return [...regencies, ...provinces, ...add(provinces).map((row) => ({ ...row, kode_wilayah: '' }))]
}

/** One row with the total and the key of the first; none of none. */
function add(rows: readonly Bounded[]): Bounded[] {
  return rows.slice(0, 1).map((first) => ({ ...first, ...addRounded(rows) }))
}
