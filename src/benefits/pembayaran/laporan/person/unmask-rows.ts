import type { Act } from '../../../../platform/audit/act.ts'
import type { WrongRow } from '../../../../core/table/read-table.ts'
import { findUnmasked } from '../../../../records/linkage/unmask-nik.ts'
import type { PaymentRow } from '../payment-row.ts'

/** They may read NIKs. Any other sender could learn one digit by digit. */
export const UNMASKERS: readonly string[] = ['kepala_opd', 'pusdatin']

/** Gives each row with a masked NIK that of the only person on its card whose digits and name fit. The others are `wrong`. */
export async function unmaskRows(
  act: Act,
  batch: readonly PaymentRow[],
): Promise<{ rows: readonly PaymentRow[]; wrong: WrongRow[] }> {
  // a replacement's row has another person's name
  const asked = batch.flatMap((row) =>
    row.masked?.no_kk && row.asal === undefined
      ? { row, nik: row.nik, nama: row.nama ?? '', no_kk: row.masked.no_kk }
      : [],
  )
  const found = new Map([...(await findUnmasked(act, asked))].map(([{ row }, nik]) => [row, nik]))
  const wrong: WrongRow[] = []
  const rows = batch.flatMap((row) => {
    const { masked, baris, lembar, asal } = row
    if (!masked) return row
    const nik = found.get(row)
    if (nik) return { ...row, nik }
    wrong.push({
      at: masked.at,
      baris,
      lembar,
      faults: [{ column: 'nik', cell: asal ?? row.nik, galat: 'galat.nik_acuan' }],
    })
    return []
  })
  return { rows, wrong }
}
