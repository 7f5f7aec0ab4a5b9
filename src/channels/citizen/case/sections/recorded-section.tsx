import { SummaryList } from '../../../../platform/web/components/summary-list/summary-list.tsx'
import { LinkList } from '../../../../platform/web/link-list.tsx'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { formatTanggal } from '../../../../platform/lib/words/format.ts'
import { wordsIn } from '../../../../platform/lib/words/words.ts'
import { ERASE } from './erasure-section.tsx'
import type { Recorded } from '../aid/read-recorded.ts'

/** The reader's own data (UU 27/2022 article 7), and where to have them corrected. */
export function RecordedSection({ context, recorded }: { context: PageContext; recorded: Recorded }) {
  const { fakta, desa, isSealed, isListed } = recorded
  const { pertanyaan } = wordsIn(context.bahasa).usul
  const { status, perkara, hapus } = wordsIn(context.bahasa).kasus
  const { lindung } = wordsIn(context.bahasa)
  const { jenis_kelamin, tanggal_lahir, presisi_tanggal } = fakta
  const lahir =
    presisi_tanggal === 'hari' && tanggal_lahir
      ? formatTanggal(context.bahasa, tanggal_lahir)
      : tanggal_lahir?.slice(0, 4)
  const rows = [
    [{ singkat: status }, isListed ? perkara.terdaftar : perkara.belumTerdaftar],
    [pertanyaan.nama, fakta.nama_lengkap],
    ...(fakta.nama_pilihan
      ? ([[{ singkat: lindung.isian.nama_pilihan.label }, fakta.nama_pilihan]] as const)
      : []),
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
      <LinkList
        context={context}
        links={[
          ['/usul', pertanyaan.minta.pilihan.perubahan.teks],
          [ERASE, hapus.judul],
        ]}
      />
    </>
  )
}
