import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { formatTanggal } from '../../../platform/web/words/format.ts'
import { addressOf, wordsIn } from '../../../platform/web/words/words.ts'
import type { Recorded } from './read-recorded.ts'

/** The reader's own data (UU 27/2022 article 7), and where to have them corrected. */
export function RecordedSection({ context, recorded }: { context: PageContext; recorded: Recorded }) {
  const { fakta, desa, isSealed } = recorded
  const { pertanyaan } = wordsIn(context.bahasa).usul
  const { jenis_kelamin, tanggal_lahir, presisi_tanggal } = fakta
  const lahir =
    presisi_tanggal === 'hari' && tanggal_lahir
      ? formatTanggal(context.bahasa, tanggal_lahir)
      : tanggal_lahir?.slice(0, 4)
  const rows = [
    [pertanyaan.nama, fakta.nama_lengkap],
    [pertanyaan.lahir, lahir],
    [pertanyaan.kelamin, jenis_kelamin && pertanyaan.kelamin.pilihan[jenis_kelamin].teks],
    [pertanyaan.nik, fakta.nik],
    [pertanyaan.ibu, fakta.nama_ibu_kandung],
    [pertanyaan.tempat, isSealed ? null : [fakta.alamat, desa].filter(Boolean).join(', ')],
    [pertanyaan.kabar, isSealed ? null : fakta.telepon],
  ] as const
  return (
    <>
      <SummaryList rows={rows.flatMap(([{ singkat: key }, value]) => (value ? [{ key, value }] : []))} />
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, '/usul')}>
          {pertanyaan.minta.pilihan.perubahan.teks}
        </a>
      </p>
    </>
  )
}
