import { Button } from '../../../platform/web/components/button/button.tsx'
import { Select, type SelectItem } from '../../../platform/web/components/select/select.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { UploadForm, type UploadProps } from './upload-form.tsx'
import { VillageField } from './village-field.tsx'

interface RegisterProps extends UploadProps {
  context: PageContext
  /** The villages of a regency's officer, by code; empty for the nation. */
  villages: readonly SelectItem[]
}

/** The form that brings an existing register in: people and families, or the welfare tenths of families who are here. */
export function RegisterPage({ context, at, hari, actor, villages }: RegisterProps) {
  return (
    <Page context={context} judul="Register yang sudah ada" kembali={at}>
      <h1 class="govuk-heading-l">Masukkan register yang sudah ada</h1>
      <p class="govuk-body">
        Dari SIKS-NG, OpenSID, atau ekspor DTKS lama, sebagai CSV atau lembar kerja. Orangnya tercatat sebagai
        penduduk dengan keluarga, rumah, dan bantuannya; ini bukan usulan. Yang sudah tercatat tidak
        digandakan.
      </p>
      <p class="govuk-body">Berkasnya diperiksa dahulu. Sesudah Anda melihat temuannya, barulah disimpan.</p>
      <UploadForm at={at} actor={actor} hari={hari} chosen="penduduk" />
      <ExportForm {...{ at, villages }} />
    </Page>
  )
}

/** The people of one village, for another program. */
function ExportForm({ at, villages }: Pick<RegisterProps, 'at' | 'villages'>) {
  return (
    <>
      <h2 class="govuk-heading-m">Salin penduduk sebuah desa ke berkas</h2>
      <p class="govuk-body">
        Untuk SIKS-NG, OpenSID, atau program yang membaca daftar DTKS lama. Yang dilindungi tidak ikut. Setiap
        orang di dalamnya bisa membaca bahwa datanya disalin. Dalam berkas untuk OpenSID, lembar “Kode Data”
        menyebut baris yang akan ditolak di sana, dan sebabnya.
      </p>
      <form method="get" action={`${at}/register/ekspor.csv`}>
        <VillageField label="Desa atau kelurahan" {...{ villages }} />
        <Select
          label={{ children: 'Untuk program' }}
          name="bentuk"
          items={[
            { value: 'siks', text: 'SIKS-NG (CSV)' },
            { value: 'opensid_xlsx', text: 'OpenSID (XLSX)' },
            { value: 'dtks', text: 'daftar DTKS lama (CSV)' },
          ]}
        />
        <Button>Unduh berkas</Button>
      </form>
    </>
  )
}
