import type { Keperluan } from '../../../../platform/audit/keperluan.ts'
import { Table } from '../../../../platform/web/components/table/table.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { formatTanggal } from '../../../../platform/lib/words/format.ts'
import { addressOf, wordsIn } from '../../../../platform/lib/words/words.ts'
import type { Opening } from '../read/read-openings.ts'

/** Who opened the reader's data: which office, when, what for. Folded, like whatever else is the reader's alone. */
export function OpeningsSection({
  context,
  openings,
  isOfCase,
}: {
  context: PageContext
  openings: readonly Opening[] | 'nanti'
  isOfCase: boolean
}) {
  const { bahasa } = context
  const { kasus, bulan } = wordsIn(bahasa)
  const { dibuka: kata } = kasus
  const offices: Readonly<Record<Opening['peran'], string>> = kata.oleh
  // an entry of version 0.1.0 has its purpose in words
  const purposes: Readonly<Record<Keperluan, string> & Partial<Record<string, string>>> = kata.sebab
  return (
    <details class="tindakan">
      <summary>{kata.judul}</summary>
      <p class="govuk-body">
        {openings === 'nanti'
          ? kata.nanti
          : isOfCase
            ? kata.urusan
            : openings.length > 0
              ? kata.kata
              : kata.belum}
      </p>
      {openings !== 'nanti' && openings.length > 0 && (
        <Table
          head={[bulan.tanggal, kata.siapa, kata.untuk].map((text) => ({ text }))}
          rows={openings.map(({ hari, peran, keperluan, mitra, tujuan }) =>
            [
              formatTanggal(bahasa, hari),
              mitra ?? offices[peran],
              tujuan ?? purposes[keperluan] ?? keperluan,
            ].map((text) => ({ text })),
          )}
        />
      )}
      <p class="govuk-body">
        <a class="govuk-link" href={addressOf(bahasa, '/aduan')}>
          {kata.aduan}
        </a>
      </p>
    </details>
  )
}
