import { readCell } from '../../../core/penduduk/cell.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Select, type SelectItem } from '../../../platform/web/components/select/select.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { columnWords } from './findings-section.tsx'
import { VillageField } from './village-field.tsx'
import type { Arranged } from '../susunan/arrange-impor.ts'
import type { Kolom } from '../read/column-names.ts'
import type { Clue } from '../susunan/guess-columns.ts'

/** A column of the file: its name, some of its cells, and how it was recognised. */
export interface FileColumn {
  judul: string
  contoh: readonly string[]
  clue: Clue
}

interface SusunanProps {
  context: PageContext
  /** The path of the import's page. */
  at: string
  nama_berkas: string
  columns: readonly FileColumn[]
  arranged: Arranged
  /** Columns that this kind of file can have. */
  choices: readonly Kolom[]
  /** The first people as they would be read now. */
  preview: readonly (readonly string[])[]
  /** Asked when the file does not say where its people live. */
  village: { villages: readonly SelectItem[] } | null
  galat: string | null
}

/** Asks what the columns of a file are, with the first people as they would be read. */
export function SusunanPage(props: SusunanProps) {
  const { context, at, nama_berkas, columns, arranged, preview, village, galat } = props
  const numbered = columns.map((column, n) => ({ ...column, n }))
  const pick = (...kinds: Clue[]) => numbered.filter(({ clue }) => kinds.includes(clue))
  return (
    <Page context={context} judul="Kolom berkas ini" kembali={at}>
      {galat && <ErrorSummary title="Belum bisa dipakai" list={[{ text: galat, href: '#susunan' }]} />}
      <Intro
        nama_berkas={nama_berkas}
        asksVillage={village !== null && pick('nama_lain', 'isi').length === 0}
      />
      <People preview={preview} />
      <form method="post" action={`${at}/kolom`} id="susunan" autocomplete="off">
        {village && (
          <VillageField
            label="Desa atau kelurahan orang-orang ini"
            hint="Berkas ini tidak menyebut desanya."
            {...village}
          />
        )}
        <Columns list={pick('nama_lain', 'isi')} {...props} />
        <Folded judul="Kolom yang tidak dipakai" list={pick('')} {...props} />
        <Folded judul="Kolom yang namanya sudah jelas" list={pick('nama_sendiri')} {...props} />
        <Select
          label={{ children: 'Tanggal di berkas ini ditulis' }}
          name="bulan_dulu"
          items={[
            { value: '', text: 'hari dulu: 31/12/1980', isSelected: !arranged.bulan_dulu },
            { value: 'ya', text: 'bulan dulu: 12/31/1980', isSelected: arranged.bulan_dulu },
          ]}
        />
        <Select
          label={{ children: 'Angka pada hubungan keluarga' }}
          name="kamus"
          items={[
            {
              value: 'siak',
              text: 'seperti Kartu Keluarga: 3 istri, 4 anak',
              isSelected: arranged.kamus === 'siak',
            },
            {
              value: 'dtks',
              text: 'seperti daftar DTKS: 2 istri atau suami, 3 anak',
              isSelected: arranged.kamus === 'dtks',
            },
          ]}
        />
        <Button>Sudah benar, periksa berkasnya</Button>{' '}
        <Button name="lihat" value="ya" classes="govuk-button--secondary">
          Lihat lagi hasilnya
        </Button>
      </form>
    </Page>
  )
}

/** `asksVillage`: the columns are clear, and only the village is missing. */
function Intro({ nama_berkas, asksVillage }: { nama_berkas: string; asksVillage: boolean }) {
  return (
    <>
      <h1 class="govuk-heading-l">{asksVillage ? 'Desa mana?' : 'Apa isi kolom-kolom ini?'}</h1>
      <p class="govuk-body">
        {asksVillage
          ? `${nama_berkas} tidak menyebut desanya. Pilih desanya di bawah dua orang pertama ini. Belum ada yang disimpan.`
          : `${nama_berkas} memakai nama kolom sendiri. Periksa dua orang pertama di bawah. Bila ada yang keliru, ubah kolomnya. Belum ada yang disimpan, dan berkas berikutnya dengan kolom yang sama tidak ditanyakan lagi.`}
      </p>
    </>
  )
}

const ORDER = ['Orang pertama', 'Orang kedua'] as const

/** The first people, one below the other, so that sixteen digits fit on a phone. */
function People({ preview }: Pick<SusunanProps, 'preview'>) {
  const told = preview.filter(([, ...values]) => values.some((text) => text !== ''))
  const empty = preview.filter((row) => !told.includes(row)).map(([name = '']) => name)
  return (
    <>
      {ORDER.filter((_, n) => told.some((row) => row[n + 1])).map((judul, n) => (
        <>
          <h2 class="govuk-heading-s">{judul}</h2>
          <SummaryList
            rows={told.map(([name = '', ...values]) => ({ key: name, value: values[n] || 'kosong' }))}
          />
        </>
      ))}
      {empty.length > 0 && <p class="govuk-body">{`Tidak ada di berkas ini: ${empty.join(', ')}.`}</p>}
    </>
  )
}

type Numbered = FileColumn & { n: number }

function Folded({ judul, list, ...props }: SusunanProps & { judul: string; list: readonly Numbered[] }) {
  if (list.length === 0) return null
  return (
    <details class="govuk-form-group">
      <summary class="govuk-label">{`${judul} (${list.length})`}</summary>
      <Columns list={list} {...props} />
    </details>
  )
}

function Columns({ list, arranged, choices }: SusunanProps & { list: readonly Numbered[] }) {
  return (
    <>
      {list.map(({ n, judul, contoh }) => (
        <Select
          label={{ children: judul.trim() === '' ? `Kolom ke-${n + 1}, tanpa nama` : judul }}
          hint={{
            text: contoh.length > 0 ? `Isinya: ${contoh.map(readCell).join('; ')}` : 'Tidak ada isinya',
          }}
          name={`kolom.${n}`}
          items={[
            { value: '', text: 'tidak dipakai' },
            ...choices.map((kolom) => ({
              ...{ value: kolom, text: columnWords(kolom) },
              isSelected: arranged.kolom[n] === kolom,
            })),
          ]}
        />
      ))}
    </>
  )
}
