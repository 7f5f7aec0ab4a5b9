import { sql } from 'kysely'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { inForce } from '../../core/petugas/petugas-store.ts'
import type { Act } from '../../platform/audit/act.ts'

/** An officer who answers for referrals. */
export interface Responsible {
  petugas_id: string
  nama: string
  peran: 'verifikator' | 'kepala_opd'
  kode_wilayah: string
}

type Which = Pick<PerkaraRow, 'perkara_id' | 'kode_desa' | 'kode_kabkota'>

/** The verifikators and heads who serve today in the regencies of these cases. */
async function listResponsible({ tx }: Act, cases: readonly Which[]): Promise<Responsible[]> {
  const regencies = [...new Set(cases.map(({ kode_kabkota }) => kode_kabkota))]
  const { rows } = await sql<Responsible>`
    select p.petugas_id, p.nama, g.peran, g.kode_wilayah
    from petugas p join penugasan g on g.petugas_id = p.petugas_id
    where g.peran in ('verifikator', 'kepala_opd') and left(g.kode_wilayah, 4) = any (${regencies}::text[])
      and ${inForce('g')} order by p.nama, p.petugas_id`.execute(tx)
  return rows
}

/**
 * The owner of each case: the verifikator who took its last step. A case has none before that, or when they have left; it is
 * then the work of every verifikator.
 */
export async function findOwners(
  act: Act,
  cases: readonly Which[],
): Promise<ReadonlyMap<string, Responsible>> {
  const serving = (await listResponsible(act, cases)).filter(({ peran }) => peran === 'verifikator')
  const { rows } = await sql<{ perkara_id: string; petugas_id: string; kode_desa: string }>`
    select perkara_id, petugas_id, kode_desa from peristiwa
    where perkara_id = any (${cases.map((one) => one.perkara_id)}::uuid[]) and peran = 'verifikator'
    order by urutan`.execute(act.tx)
  return new Map(
    rows.flatMap(({ perkara_id, petugas_id, kode_desa }) =>
      serving
        .filter((one) => one.petugas_id === petugas_id && kode_desa.startsWith(one.kode_wilayah))
        .map((one) => [perkara_id, one] as const),
    ),
  )
}
