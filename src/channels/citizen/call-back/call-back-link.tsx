import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import type { PageContext } from '../../../platform/web/page.tsx'

export const CALL_BACK = '/cek/petugas'

/** What somebody lacks to finish the public check. */
export const LACKS = ['tanpa_tanggal', 'tanpa_desa'] as const
export type Lack = (typeof LACKS)[number]

/** Leads to a person. It is the same for everybody, and so tells nothing. `kode`: the region that was chosen so far. */
export function CallBackLink(props: { context: PageContext; sebab: Lack; kode: string | undefined }) {
  const { context, sebab, kode } = props
  const path = `${CALL_BACK}?sebab=${sebab}${kode ? `&wilayah=${kode}` : ''}`
  return (
    <p class="govuk-body">
      <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, path)}>
        {wordsIn(context.bahasa).cek.petugas.tautan[sebab]}
      </a>
    </p>
  )
}
