import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { fitsMask } from '../../../platform/lib/nik.ts'
import { findKeluargaOfCards } from '../../../core/penduduk/keluarga-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import type { WrongRow } from '../../../core/table/read-table.ts'
import { findMeant } from '../../../records/linkage/judge-name.ts'
import type { PaymentRow } from '../read-payments.ts'

/** They may read NIKs. Any other sender could learn one digit by digit. */
export const UNMASKERS: readonly string[] = ['kepala_opd', 'pusdatin']

/** Gives each row with a masked NIK that of the only person on its card whose digits and name fit. The others are `wrong`. */
export async function unmaskRows(
  act: Act,
  batch: readonly PaymentRow[],
): Promise<{ rows: readonly PaymentRow[]; wrong: WrongRow[] }> {
  const cards = batch.flatMap(({ masked }) => masked?.no_kk ?? [])
  if (cards.length === 0) return { rows: batch, wrong: [] }
  const families = await findKeluargaOfCards(act, cards)
  const cardOf = new Map(families.map(({ keluarga_id, no_kk }) => [keluarga_id, no_kk]))
  const { rows: members } = await sql<{ keluarga_id: string; individu_id: string }>`
    select distinct keluarga_id, individu_id from anggota_keluarga where keluarga_id = any (${[...cardOf.keys()]}::uuid[])`.execute(
    act.tx,
  )
  const facts = await findFaktaBulk(
    act,
    members.map(({ individu_id }) => individu_id),
  )
  const byCard = Map.groupBy(members, ({ keluarga_id }) => cardOf.get(keluarga_id))
  const wrong: WrongRow[] = []
  const rows = batch.flatMap((row) => {
    const { masked, baris, lembar, asal, nama = '' } = row
    if (!masked) return row
    const written = asal ?? row.nik
    const fitting = (byCard.get(masked.no_kk) ?? [])
      .flatMap(({ individu_id }) => facts.get(individu_id) ?? [])
      .filter(({ nik }) => nik !== null && fitsMask(written, nik))
    const [nik, other] = new Set(findMeant(nama, fitting).meant.map((one) => one.nik))
    // a replacement's row has another person's name
    if (nik && !other && asal === undefined) return { ...row, nik }
    wrong.push({
      at: masked.at,
      baris,
      lembar,
      faults: [{ column: 'nik', cell: written, galat: 'galat.nik_acuan' }],
    })
    return []
  })
  return { rows, wrong }
}
