import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { StillOwed } from '../../../benefits/pembayaran/susulan/still-owed.ts'
import { formatRupiah } from './summary-words.ts'

/** The months of a programme that are still owed, and how far their payment is. */
export function ArrearsPart({ bahasa, owed }: { bahasa: Bahasa; owed: StillOwed }) {
  const { susulan: kata } = wordsIn(bahasa).kasus.bantuan
  const bulan = owed.months.map((month) => formatPeriode(bahasa, month)).join(', ')
  return (
    <p class="govuk-body">
      <strong>{fill(kata.hak, { bulan })}</strong>{' '}
      {owed.jumlah !== null && fill(kata.nilai, { jumlah: formatRupiah(owed.jumlah) })} {kata[owed.keadaan]}
    </p>
  )
}
