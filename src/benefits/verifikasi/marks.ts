import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { openRentan } from '../../core/penduduk/rentan.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { DECIDERS } from '../../intake/usulan/look-usulan.ts'

/** What an officer may look for among the people of a queue. */
export const MARKS = [
  ...(['tanpa_nik', 'disabilitas', 'hamil', 'lansia', 'tanpa_rumah', 'khusus', 'anomali'] as const),
] as const
export type Mark = (typeof MARKS)[number]

/** UU 13/1998 article 1: an elderly person has completed this age. */
const ELDERLY_YEARS = 60

interface Row extends Readonly<Record<Exclude<Mark, 'disabilitas' | 'hamil'>, boolean>> {
  perkara_id: string
  individu_id: string
  rentan: Buffer | null
}

/**
 * The marks of the people of these cases, for officers who decide. Disability and pregnancy are encrypted, and opened
 * here in memory. Sealed people have none, because a mark tells something about them.
 */
export async function findMarks(
  act: Act,
  perkara_ids: readonly string[],
): Promise<ReadonlyMap<string, ReadonlySet<Mark>>> {
  if (!DECIDERS.includes(act.actor.peran)) return new Map()
  const { rows } = await sql<Row>`
    select p.perkara_id, i.individu_id, i.nomor_sementara is not null and i.nik_bi is null as tanpa_nik,
      right(p.jalur, 6) = 'khusus' as khusus,
      coalesce(i.tanggal_lahir <= ${dateOf(act.now)}::date - make_interval(years => ${ELDERLY_YEARS}), false) as lansia,
      coalesce(h.tanpa_tempat_tinggal, false) as tanpa_rumah, uuid_send(i.individu_id) || i.rentan_enc as rentan,
      exists (select from anomali a where a.perkara_id = p.perkara_id and a.kode_kabkota = p.kode_kabkota
        and a.status = 'terbuka' and ${inRegency(act.tx, 'a')}) as anomali
    from perkara p
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
      and i.protection_level = 'biasa'
    left join hunian h on h.keluarga_id = p.keluarga_id and h.kode_kabkota = p.kode_kabkota
      and ${inRegency(act.tx, 'h')}
      and h.versi = (select max(n.versi) from hunian n
        where n.keluarga_id = p.keluarga_id and n.kode_kabkota = p.kode_kabkota and ${inRegency(act.tx, 'n')})
    where p.perkara_id = any (${perkara_ids}::uuid[]) and ${inRegency(act.tx, 'p')}`.execute(act.tx)
  const encrypted = Buffer.concat(rows.flatMap(({ rentan }) => rentan ?? []))
  const open = new Map(openRentan(act.keystore, encrypted).map((one) => [one.individu_id, one]))
  return new Map(
    rows.map((row) => {
      const { disabilitas = false, hamil_sampai } = open.get(row.individu_id) ?? {}
      const has = { ...row, disabilitas, hamil: (hamil_sampai ?? '') >= dateOf(act.now) }
      return [row.perkara_id, new Set(MARKS.filter((mark) => has[mark]))]
    }),
  )
}
