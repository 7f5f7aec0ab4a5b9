import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { say } from '../../../platform/lib/language.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { formatAdvice, type Galat } from '../check/finding.ts'
import type { Tujuan } from '../check/check-types.ts'
import { columnLabel, kolomOf } from '../../../core/table/vocabulary/column-names.ts'
import { type Column, COLUMNS } from '../../../core/table/vocabulary/header.ts'
import type { Refusal } from '../read/refusal.ts'

interface RowPageProps {
  context: PageContext
  /** The path of the import's page. */
  at: string
  baris: number
  /** The row as its sheet numbers it. */
  place: string
  kali: number
  tujuan: Tujuan
  cells: Readonly<Partial<Record<Column, string>>>
  galat: readonly Galat[]
  /** Set when the typed values can't be read as a row. */
  penolakan: Pick<Refusal, 'kolom' | 'pesan'> | null
}

/** A row that its sender no longer reads. */
export function HiddenRowPage({ context, at, place }: Pick<RowPageProps, 'context' | 'at' | 'place'>) {
  const judul = `Baris ${place}`
  return (
    <Page context={context} judul={judul} kembali={at}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body">{say('lihat_lindung.baris_rahasia')}</p>
    </Page>
  )
}

/** One row of a file, to correct: each column with its value and its findings. */
export function RowPage({ context, at, baris, place, kali, cells, galat, penolakan, tujuan }: RowPageProps) {
  const judul = `Perbaiki baris ${place}`
  const remark = galat.find(({ kolom }) => kolom === 'status_dasar')
  const columns = COLUMNS.filter((kolom) => kolomOf(tujuan).includes(kolom))
  const isFound = (kolom: Column) => galat.some((one) => one.kolom === kolom)
  return (
    <Page context={context} judul={judul} kembali={at}>
      {penolakan && (
        <ErrorSummary
          title="Baris ini belum disimpan"
          list={[{ text: penolakan.pesan, href: `#${penolakan.kolom ?? COLUMNS[0]}` }]}
        />
      )}
      <h1 class="govuk-heading-l">{judul}</h1>
      {remark && (
        <p class="govuk-body">
          {remark.terbaca
            ? `Di baris ini tertulis "${remark.terbaca}". `
            : 'Cocokkan nama dan NIK-nya dahulu. '}
          Simpan hanya bila orang ini masih hidup dan tinggal di sini.
        </p>
      )}
      <p class="govuk-body">
        Ubah yang keliru saja. Yang dikosongkan tidak menghapus data yang sudah tersimpan.
        {tujuan === 'usulan'
          ? ' Usulannya tetap satu.'
          : ' Sesudah diperiksa, baris ini masih perlu disetujui.'}
      </p>
      <form method="post" action={`${at}/baris/${baris}`} autocomplete="off" novalidate>
        <input type="hidden" name="kali" value={kali} />
        {columns
          .toSorted((a, b) => Number(isFound(b)) - Number(isFound(a)))
          .map((kolom) => {
            const said = galat.filter((one) => one.kolom === kolom)
            const hint = said.map((one) => formatAdvice(one, galat)).join(' ')
            return (
              <Input
                label={{
                  children: columnLabel(kolom),
                  ...(said.length > 0 && { classes: 'govuk-label--s' }),
                }}
                name={kolom}
                value={cells[kolom]}
                {...(hint !== '' && { hint: { text: hint } })}
                spellcheck={false}
              />
            )
          })}
        <Button>{tujuan === 'usulan' ? 'Simpan dan periksa lagi' : 'Periksa baris ini'}</Button>
      </form>
    </Page>
  )
}
