import type { Act } from '../../../platform/audit/act.ts'
import { BIT, changeMask } from '../read/values/codes.ts'
import type { RowToStore } from '../read/facts.ts'
import { isNameless } from '../read/row.ts'
import { findKnown } from './known-store.ts'
import { findBrought } from './find-brought.ts'
import type { Impor } from './impor-store.ts'

/**
 * Gives each row without a name, in place, the name of whoever has its NIK, so that it is matched like any other. Returns the rows
 * that have a name then. The check has refused the others, unless their person was erased or sealed since.
 */
export async function nameRows(
  act: Act,
  list: readonly RowToStore[],
  impor: Impor,
): Promise<readonly RowToStore[]> {
  const nameless = new Set(list.filter(({ read }) => isNameless(read.nama_lengkap)))
  if (nameless.size === 0) return list
  const holders = await findKnown(
    act,
    [...nameless].flatMap(({ read }) => (read.nik_well_formed ? read.nik : [])),
  )
  const unseen = [...nameless].filter(({ read }) => holders.get(read.nik)?.nama_lengkap === null)
  const brought = await findBrought(act, impor, unseen)
  const above = new Map<string, string>()
  return list.filter((row) => {
    const kode_kabkota = row.kode_desa.slice(0, 4)
    const key = `${row.read.nik}/${kode_kabkota}`
    if (!nameless.has(row)) {
      if (row.read.nik_well_formed) above.set(key, row.read.nama_lengkap)
      return true
    }
    const holder = holders.get(row.read.nik)
    const meant = brought.get(row) ?? holder
    const nama_lengkap = (meant?.kode_kabkota === kode_kabkota && meant.nama_lengkap) || above.get(key)
    if (!nama_lengkap) return false
    if (brought.has(row)) row.meansAbove = true
    row.read = { ...row.read, nama_lengkap }
    row.fakta = { ...row.fakta, nama_lengkap }
    row.mask = changeMask(row.mask, row.mask & ~BIT.A13)
    return true
  })
}
