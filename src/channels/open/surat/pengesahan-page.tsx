import { Button } from '../../../platform/web/components/button/button.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'

export const PENGESAHAN_CHECK = '/surat/pengesahan'

/** The last letter that was printed for a list. */
export interface PrintedLetter {
  status: 'beku' | 'disahkan' | 'dikirim' | 'bubar'
  sebab_bubar: 'terlambat' | 'kurang' | 'keliru' | 'tidak_ditandatangani' | 'tanpa_sebab' | null
  nomor_surat: string
  tanggal_surat: string
}

interface PengesahanCheckProps {
  context: PageContext
  /** What was typed; undefined before that. */
  kode: string | undefined
  letter: PrintedLetter | null
}

/** Is this letter of a regent valid? For whoever holds it. */
export function PengesahanCheckPage({ context, kode, letter }: PengesahanCheckProps) {
  const { bahasa } = context
  const words = wordsIn(bahasa).surat.pengesahan
  const state = letter && words[letter.status === 'dikirim' ? 'disahkan' : letter.status]
  const judul = state?.judul ?? words.judul
  const isUnknown = kode !== undefined && letter === null
  return (
    <Page
      context={{ ...context, path: PENGESAHAN_CHECK }}
      judul={judul}
      hasError={isUnknown}
      kembali={addressOf(bahasa, '/')}
    >
      <h1 class="govuk-heading-l">{judul}</h1>
      {letter && (
        <>
          <SummaryList
            rows={[
              { key: words.nomor, value: letter.nomor_surat },
              { key: wordsIn(bahasa).surat.terbit, value: formatTanggal(bahasa, letter.tanggal_surat) },
            ]}
          />
          {letter.sebab_bubar && <p class="govuk-body">{words.sebab[letter.sebab_bubar]}</p>}
          <p class="govuk-body">{state?.kata}</p>
        </>
      )}
      <form action={addressOf(bahasa, PENGESAHAN_CHECK)}>
        <Input
          name="kode"
          label={{ children: words.kode }}
          value={kode ?? ''}
          spellcheck={false}
          classes="govuk-input--width-10"
          error={isUnknown ? { text: words.tidakAda, prefix: wordsIn(bahasa).umum.galat } : undefined}
        />
        <Button>{words.periksa}</Button>
      </form>
    </Page>
  )
}
