import { kodeOf } from '../../../platform/lib/uuid.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { PageNav } from '../../../platform/web/queue-nav.tsx'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Table } from '../../../platform/web/components/table/table.tsx'
import { formatAngka, formatTanggal } from '../../../platform/lib/words/format.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { KABAR_WORDS, sayCause, sayTugas } from './lintas-words.ts'
import { KABAR, LINTAS_PER_PAGE, type ListedLintas, type TugasLintas } from './lintas-tasks.ts'
import { masked } from '../telaah/pasangan-pages.tsx'

export const LINTAS = '/petugas/lintas'
const TITLE = 'Mungkin tercatat juga di daerah lain'

interface DaftarProps {
  jumlah: number
  menunggu: number
  halaman: number
  luang: string | undefined
  baris: readonly ListedLintas[]
  namaWilayah: (kode: string) => string
  now: Date
}

export function DaftarLintasPage({ context, ...list }: DaftarProps & { context: PageContext }) {
  return (
    <Page context={context} judul={TITLE} kembali="/petugas">
      <h1 class="govuk-heading-l">{TITLE}</h1>
      <DaftarLintas {...list} />
    </Page>
  )
}

/** The tasks of the officer's region. The list shows no names, so that it opens nobody's record. */
function DaftarLintas(props: DaftarProps) {
  const { jumlah, menunggu, halaman, luang, baris } = props
  return (
    <>
      <p class="govuk-body">
        Orang-orang ini tercatat di sini, dan mungkin juga di kabupaten atau kota lain. Bisa jadi ia pindah,
        bisa jadi orang lain. Sampaikan yang Anda tahu. Yang memutuskan adalah dua petugas Pusdatin, dan tidak
        ada catatan yang berubah sendiri.
      </p>
      <p class="govuk-body">
        <strong>
          {menunggu === 0
            ? 'Tidak ada yang menunggu Anda'
            : `${formatAngka('id', menunggu)} menunggu kabar Anda`}
        </strong>
      </p>
      {baris.length > 0 && <DaftarTable {...props} />}
      <PageNav
        halaman={halaman}
        jumlah={jumlah}
        perPage={LINTAS_PER_PAGE}
        hrefOf={(page) => `${LINTAS}?halaman=${page}${luang ? `&luang=${luang}` : ''}`}
      />
    </>
  )
}

function DaftarTable({ baris, namaWilayah, now }: DaftarProps) {
  const today = dateOf(now)
  const say = ({ status, kabar, menunggu, batas, isDue }: ListedLintas) => {
    if (kabar !== null && !menunggu) return KABAR_WORDS[kabar].text
    const waits = status === 'sama' ? 'Satu orang menurut Pusdatin: menunggu' : 'Menunggu'
    if (!isDue) return `${waits}, tanpa batas waktu`
    const late = batas < today ? ', lewat batas' : ''
    return `${waits} sampai ${formatTanggal('id', batas)}${late}`
  }
  return (
    <section class="geser" tabIndex={0} aria-label="Daftar tugas, bisa digeser">
      <Table
        caption="Yang menunggu Anda lebih dulu"
        head={['Tugas', 'Desa', 'Tercatat juga di', 'Sebab', 'Keadaan'].map((text) => ({ text }))}
        firstCellIsHeader
        rows={baris.map((tugas) => [
          {
            text: (
              <a class="govuk-link" href={`${LINTAS}/${tugas.pasangan_id}`}>
                {`Buka ${kodeOf(tugas.pasangan_id)}`}
              </a>
            ),
          },
          { text: namaWilayah(tugas.kode_desa) },
          { text: namaWilayah(tugas.kode_kabkota_lain) },
          { text: sayCause(tugas) },
          { text: say(tugas) },
        ])}
      />
    </section>
  )
}

interface TugasProps {
  context: PageContext
  tugas: TugasLintas
  /** The record in this officer's regency. */
  fakta: IndividuVersi
  /** Id of the next answer, so that a form sent twice is stored once. */
  peristiwa_id: string
  namaWilayah: (kode: string) => string
  hasError: boolean
}

const CHOOSE = 'Pilih satu kabar'

/**
 * Shows the record of this regency, what is known about the other one (where it is, and which fields agree), and the
 * form.
 */
export function TugasLintasPage(props: TugasProps) {
  const { context, tugas, hasError, namaWilayah } = props
  const kode = kodeOf(tugas.pasangan_id)
  const sana = namaWilayah(tugas.kode_kabkota_lain)
  return (
    <Page context={context} judul={`${TITLE} (${kode})`} kembali={LINTAS} hasError={hasError}>
      {hasError && <ErrorSummary title="Ada yang perlu dipilih" list={[{ text: CHOOSE, href: '#kabar' }]} />}
      <h1 class="govuk-heading-l">{`Apakah orang ini juga tercatat di ${sana}?`}</h1>
      <p class="govuk-body">Yang Anda buka di sini dicatat, dan orangnya boleh tahu.</p>
      <InsetText>{sayTugas(tugas, sana)}</InsetText>
      <LocalNotes {...props} />
      <h2 class="govuk-heading-m">{`Yang diketahui tentang catatan di ${sana}`}</h2>
      <SummaryList
        rows={[
          { key: 'Sebab', value: sayCause(tugas) },
          { key: 'Diketahui sejak', value: formatTanggal('id', dateOf(tugas.created_at)) },
          { key: 'Data lainnya', value: 'tidak ditampilkan di sini' },
          {
            key: 'Kabar terakhir dari sini',
            value: tugas.kabar ? KABAR_WORDS[tugas.kabar].text : 'belum ada',
          },
        ]}
      />
      <KabarForm {...props} />
    </Page>
  )
}

function LocalNotes({ fakta, namaWilayah }: TugasProps) {
  const unknown = (text: string | null) => text ?? 'tidak diketahui'
  return (
    <>
      <h2 class="govuk-heading-m">Catatan di sini</h2>
      <SummaryList
        rows={[
          { key: 'Nama', value: fakta.nama_lengkap },
          { key: 'NIK', value: masked(fakta.nik) },
          {
            key: 'Tanggal lahir',
            value:
              fakta.tanggal_lahir === null ? 'tidak diketahui' : formatTanggal('id', fakta.tanggal_lahir),
          },
          { key: 'Nama ibu', value: unknown(fakta.nama_ibu_kandung) },
          { key: 'Desa', value: namaWilayah(fakta.kode_desa) },
          { key: 'Alamat', value: unknown(fakta.alamat) },
        ]}
      />
    </>
  )
}

function KabarForm({ tugas, peristiwa_id, hasError }: TugasProps) {
  return (
    <form method="post" action={`${LINTAS}/${tugas.pasangan_id}`} novalidate autocomplete="off">
      <input type="hidden" name="peristiwa_id" value={peristiwa_id} />
      <Radios
        name="kabar"
        fieldset={{ legend: { text: 'Yang Anda tahu', classes: 'govuk-fieldset__legend--m' } }}
        items={KABAR.map((value) => ({
          value,
          text: KABAR_WORDS[value].text,
          hint: { text: KABAR_WORDS[value].hint },
        }))}
        {...(hasError && { error: { text: CHOOSE, prefix: 'Kesalahan' } })}
      />
      <Button>Simpan kabar</Button>
    </form>
  )
}
