import { Button } from '../../../platform/web/components/button/button.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { Select, type SelectItem } from '../../../platform/web/components/select/select.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { SendFile, TABLE_FILES } from './send-file.tsx'
import { VillageField } from './village-field.tsx'

interface RegisterProps {
  context: PageContext
  /** Where the form goes, and the list of files. */
  at: string
  /** Today, YYYY-MM-DD. */
  hari: string
  /** Only the ministry says who is on its list. */
  mayList: boolean
  /** The villages of a regency's officer, by code; empty for the nation. */
  villages: readonly SelectItem[]
}

/** The form that brings an existing register in: people and families, or the welfare tenths of families who are here. */
export function RegisterPage({ context, at, hari, mayList, villages }: RegisterProps) {
  return (
    <Page context={context} judul="Register yang sudah ada" kembali={at}>
      <h1 class="govuk-heading-l">Masukkan register yang sudah ada</h1>
      <p class="govuk-body">
        Dari SIKS-NG, OpenSID, atau ekspor DTKS lama, sebagai CSV atau lembar kerja. Orangnya tercatat sebagai
        penduduk dengan keluarga, rumah, dan bantuannya; ini bukan usulan. Yang sudah tercatat tidak
        digandakan.
      </p>
      <p class="govuk-body">Berkasnya diperiksa dahulu. Sesudah Anda melihat temuannya, barulah disimpan.</p>
      <form method="post" action={at} enctype="multipart/form-data">
        <Radios
          name="tujuan"
          fieldset={{ legend: { text: 'Isi berkasnya' } }}
          items={[
            { value: 'register', text: 'Orang dan keluarganya', isChecked: true },
            { value: 'desil', text: 'Peringkat kesejahteraan (desil) keluarga yang sudah tercatat' },
          ]}
        />
        <Input
          label={{ children: 'Dari mana datanya' }}
          hint={{ text: 'Misalnya SIKS-NG, OpenSID, atau DTSEN triwulan 4' }}
          name="asal"
          attributes={{ required: '', maxlength: '40' }}
        />
        <Input
          label={{ children: 'Data per tanggal' }}
          name="tanggal"
          value={hari}
          attributes={{ type: 'date', max: hari }}
        />
        {mayList && (
          <Input
            label={{ children: 'Orangnya ditetapkan dalam DTKS sejak bulan' }}
            hint={{
              text: 'Kosongkan bila berkas ini bukan daftar penetapan. Bila diisi, petugas lain yang menyetujui.',
            }}
            name="terdaftar_sejak"
            attributes={{ type: 'month', placeholder: '2021-05' }}
          />
        )}
        <div class="govuk-form-group">
          <label class="govuk-label" for="berkas">
            Berkas
          </label>
          <input
            class="govuk-file-upload"
            id="berkas"
            name="berkas"
            type="file"
            accept={TABLE_FILES}
            required
          />
        </div>
        <SendFile>Kirim dan periksa</SendFile>
      </form>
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
