import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { isLikeNama } from '../../../platform/lib/text/name-similarity.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { findAkarBulk } from '../../../core/penduduk/merged-store.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Impor } from '../store/impor-store.ts'
import { idRange, idsOf, rowOf } from '../store/row-ids.ts'

/** What the earlier reading of the same file made of a row. */
export interface Earlier {
  baris: number
  /** The person today: the record that theirs was merged into, if it was. */
  individu_id: string
  /** The record began with this row, so its first version is the earlier reading. */
  isOwn: boolean
  /** Oldest first. */
  versions: readonly IndividuVersi[]
  /** The proposal, in a file of proposals. */
  perkara_id: string | null
  isOpen: boolean
}

interface Made {
  id: string
  individu_id: string
  isOpen: boolean
}

/** The people and proposals that the rows from `first` to `last` became under the earlier reading. */
export async function findEarlier(act: Act, impor: Impor, first: number, last: number): Promise<Earlier[]> {
  const { sidik_lama, tujuan } = impor
  if (sidik_lama === null || tujuan === 'desil') return []
  const [from, to] = idRange(sidik_lama, first, last)
  const isProposed = tujuan === 'usulan'
  const made = isProposed
    ? sql`select perkara_id as id, individu_id, tenggat is not null as "isOpen" from perkara
        where perkara_id between ${from} and ${to} and ${inRegency(act.tx)}`
    : sql`select individu_id as id, individu_id, false as "isOpen" from individu
        where individu_id between ${from} and ${to} and batal_id is null and ${inRegency(act.tx)}`
  const { rows: near } = await sql<Made>`${made}`.execute(act.tx)
  // the ids of another file may begin alike
  const rows = near.filter(({ id }) => Object.values(idsOf(sidik_lama, rowOf(id))).includes(id))
  if (rows.length === 0) return []
  const akarOf = await findAkarBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  const personOf = (row: Made) => akarOf.get(row.individu_id) ?? row.individu_id
  const versionsOf = await findVersionsBulk(act, rows.map(personOf))
  return rows.flatMap((row): Earlier[] => {
    const [baris, individu_id] = [rowOf(row.id), personOf(row)]
    const versions = versionsOf.get(individu_id)
    const isOwn = idsOf(sidik_lama, baris).individu_id === individu_id
    const perkara_id = isProposed ? row.id : null
    return versions ? [{ baris, individu_id, isOwn, versions, perkara_id, isOpen: row.isOpen }] : []
  })
}

/** Each row with what it became earlier. A row's number alone proves nothing: NIK, name or birth date must agree too. */
export function pairRows(list: readonly RowToStore[], earlier: readonly Earlier[]): Map<RowToStore, Earlier> {
  const byRow = new Map(earlier.map((one) => [one.baris, one]))
  return new Map(
    list.flatMap((simpan) => {
      const before = byRow.get(simpan.baris)
      return before?.versions.some((stored) => isAlike(stored, simpan)) ? [[simpan, before]] : []
    }),
  )
}

/** May these facts have been read from this row? */
function isAlike(stored: IndividuVersi, { fakta }: Pick<RowToStore, 'fakta'>): boolean {
  if (stored.kode_desa.slice(0, 4) !== fakta.kode_desa.slice(0, 4)) return false
  if (stored.nik !== null && stored.nik === fakta.nik) return true
  if (stored.tanggal_lahir !== null && stored.tanggal_lahir === fakta.tanggal_lahir) return true
  return stored.nama_lengkap === fakta.nama_lengkap || isLikeNama(stored.nama_lengkap, fakta.nama_lengkap)
}
