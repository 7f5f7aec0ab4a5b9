import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'

/** The purpose for showing these names, as the people can read it. */
const PURPOSE: Keperluan = 'usulan'

/**
 * The people of these cases, for a page that decides many at once. This is logged for each person. Cases of sealed
 * people are left out, and must be opened one by one.
 */
export async function nameCases(
  act: Act,
  cases: readonly Perkara[],
): Promise<{ perkara: Perkara; title: string }[]> {
  const ids = cases.flatMap(({ individu_id }) => individu_id ?? [])
  const { rows } = await sql<{ individu_id: string; nama_lengkap: string | null; lahir: string | null }>`
    select individu_id, nama_lengkap, left(tanggal_lahir::text, 4) as lahir from individu
    where individu_id = any (${ids}::uuid[])`.execute(act.tx)
  const people = new Map(rows.map((row) => [row.individu_id, row]))
  const named = cases.flatMap((perkara) => {
    const person = people.get(perkara.individu_id ?? '')
    if (perkara.individu_id === null) return [{ perkara, title: kodeOf(perkara.perkara_id) }]
    if (!person?.nama_lengkap) return []
    return [{ perkara, title: [person.nama_lengkap, person.lahir].filter(Boolean).join(', ') }]
  })
  const entries = named.flatMap(({ perkara: { individu_id: subject_id, kode_kabkota, perkara_id } }) =>
    subject_id === null
      ? []
      : [
          {
            ...{ jenis: 'individu.open', kode_kabkota, perkara_id, subject_id },
            isi: { keperluan: PURPOSE },
          },
        ],
  )
  await recordAuditBulk(act, entries)
  return named
}
