import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import type { Cell } from './look.ts'

interface Named {
  perkara_id: string
  subject_id: string
  kode_kabkota: string
  nama: string
}

/**
 * Whom these cases are about, by case: name and year of birth. Each person can read that their name was shown. Sealed people are
 * left out, and so is everybody for a role that sees no persons.
 */
export async function findCaseNames(
  act: Act,
  perkara_ids: readonly string[],
  keperluan: Keperluan,
): Promise<ReadonlyMap<string, string>> {
  if (perkara_ids.length === 0) return new Map()
  const { rows } = await sql<Named>`
    select p.perkara_id, p.individu_id as subject_id, p.kode_kabkota,
      concat_ws(', ', i.nama_lengkap, left(i.tanggal_lahir::text, 4)) as nama
    from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.perkara_id = any (${perkara_ids}::uuid[]) and i.nama_lengkap is not null`.execute(act.tx)
  await recordAuditBulk(
    act,
    rows.map(({ perkara_id, subject_id, kode_kabkota }) => {
      return { jenis: 'individu.open', kode_kabkota, perkara_id, subject_id, isi: { keperluan } }
    }),
  )
  return new Map(rows.map(({ perkara_id, nama }) => [perkara_id, nama]))
}

/**
 * The cell for each of these cases in a list: a link with the person's name, or with the case's code if the name is not shown. Who
 * only signs the letter reads codes and opens nobody.
 */
export async function linkCases(
  act: Act,
  cases: readonly { perkara_id: string }[],
  keperluan: Keperluan,
): Promise<(perkara_id: string) => Cell> {
  if (act.actor.peran === 'penandatangan') return kodeOf
  const ids = cases.map(({ perkara_id }) => perkara_id)
  const names = await findCaseNames(act, ids, keperluan)
  return (id) => ({ text: names.get(id) ?? `Kasus ${kodeOf(id)}`, href: `/petugas/kasus/${id}` })
}
