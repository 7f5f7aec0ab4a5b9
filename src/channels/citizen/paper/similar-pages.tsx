import type { Similar } from '../../../records/ganda/search/find-similar.ts'
import { FIELD_WORDS, sayLevel } from '../../../records/ganda/telaah/telaah-words.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { addressOf } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { type TypedSheet, SHEET_FIELDS, YA } from './entry.ts'

/** The option that none of the shown people is the one on the form. */
export const SOMEBODY_ELSE = 'lain'

interface SimilarProps {
  context: PageContext
  isian: TypedSheet
  mirip: readonly Similar[]
  namaDesa: (kode: string) => string
  hasError: boolean
}

const CHOOSE = 'Pilih satu'

/**
 * Shown before a paper form is saved: people in the register who may be the one on the form. The officer chooses; all
 * typed fields are sent along.
 */
export function SimilarPage({ context, isian, mirip, namaDesa, hasError }: SimilarProps) {
  const judul = 'Mungkin orang ini sudah ada'
  return (
    <Page context={context} judul={judul} hasError={hasError}>
      <section lang="id">
        {hasError && <ErrorSummary title="Ada yang perlu dipilih" list={[{ text: CHOOSE, href: '#sama' }]} />}
        <h1 class="govuk-heading-l">{judul}</h1>
        <p class="govuk-body">
          {`Formulir atas nama ${isian.nama_lengkap} belum disimpan. Bandingkan dulu, lalu pilih. Isian Anda tidak hilang.`}
        </p>
        <form method="post" action={addressOf(context.bahasa, '/petugas/formulir')} novalidate>
          <input type="hidden" name="ditunjukkan" value={YA} />
          {SHEET_FIELDS.map((name) => (
            <input type="hidden" name={name} value={isian[name]} />
          ))}
          <Radios
            name="sama"
            fieldset={{
              legend: { text: 'Siapa orang di formulir ini?', classes: 'govuk-fieldset__legend--m' },
            }}
            items={[
              ...mirip.map((one) => ({
                value: one.individu_id,
                text: `${one.nama_lengkap}, ${namaDesa(one.kode_desa)}, lahir ${one.tanggal_lahir?.slice(0, 4) ?? 'tidak diketahui'}`,
                hint: { text: sayFields(one) },
              })),
              {
                value: SOMEBODY_ELSE,
                text: 'Bukan salah satunya',
                hint: {
                  text: 'Disimpan sebagai orang baru. Bila ternyata sama, petugas lain masih bisa menggabungnya.',
                },
              },
            ]}
            {...(hasError && { error: { text: CHOOSE, prefix: 'Kesalahan' } })}
          />
          <Button>Lanjut dan simpan</Button>
        </form>
      </section>
    </Page>
  )
}

/** What agrees and what does not, as text. The values in the register are never shown. */
function sayFields({ fields }: Similar): string {
  return fields.map(({ kolom, taraf }) => `${FIELD_WORDS[kolom] ?? kolom}: ${sayLevel(taraf)}`).join('. ')
}
