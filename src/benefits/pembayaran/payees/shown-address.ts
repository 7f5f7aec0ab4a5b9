import type { Act } from '../../../platform/audit/act.ts'

/** A partner reads no address outside its regions. */
export function showAddress(
  { actor }: Act,
  { alamat, kode_desa }: { alamat: string | null; kode_desa: string },
): string | null {
  return actor.peran !== 'mitra' || actor.tugas.some((kode) => kode_desa.startsWith(kode)) ? alamat : null
}
