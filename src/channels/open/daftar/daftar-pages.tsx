import { PageNav } from '../../../platform/web/queue-nav.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Table } from '../../../platform/web/components/table/table.tsx'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { type Recipient, PER_PAGE } from '../../../measures/published/daftar/daftar-store.ts'

interface DesaProps {
  context: PageContext
  /** The village with its district, regency and province, as text. */
  tempat: string
}

/** Shown when the list is closed: why, and what the reader can do. It is the same for every village. */
export function ClosedListPage({ context, tempat }: DesaProps) {
  const { daftar } = wordsIn(context.bahasa)
  return (
    <Page context={context} judul={daftar.judul} kembali={addressOf(context.bahasa, '/daftar')}>
      <h1 class="govuk-heading-l">{daftar.tutup}</h1>
      <p class="govuk-body-l">{tempat}</p>
      {daftar.tutupKata.map((kalimat) => (
        <p class="govuk-body">{kalimat}</p>
      ))}
      <Ways context={context} />
    </Page>
  )
}

interface DaftarProps extends DesaProps {
  kode_desa: string
  dasar: string
  penerima: readonly Recipient[]
  semua: number
  halaman: number
}

/** Shown when the list is open: names and programmes, nothing else. */
export function DaftarPage(props: DaftarProps) {
  const { context, tempat, kode_desa, dasar, penerima, semua, halaman } = props
  const { daftar } = wordsIn(context.bahasa)
  return (
    <Page context={context} judul={daftar.judul} kembali={addressOf(context.bahasa, '/daftar')}>
      <h1 class="govuk-heading-l">{daftar.judul}</h1>
      <p class="govuk-body-l">{tempat}</p>
      <SummaryList rows={[{ key: daftar.dasar, value: <span lang="id">{dasar}</span> }]} />
      {semua === 0 ? (
        <p class="govuk-body">{daftar.kosong}</p>
      ) : (
        <Table
          caption={fill(daftar.jumlah, { jumlah: semua })}
          captionClasses="govuk-table__caption--m"
          head={[{ text: daftar.nama }, { text: daftar.program }]}
          firstCellIsHeader
          rows={penerima.map(({ nama_lengkap, program }) => [{ text: nama_lengkap }, { text: program }])}
        />
      )}
      <PageNav
        halaman={halaman}
        jumlah={semua}
        perPage={PER_PAGE}
        hrefOf={(page) => `${addressOf(context.bahasa, '/daftar')}?wilayah=${kode_desa}&halaman=${page}`}
        kata={daftar}
      />
      <Ways context={context} />
    </Page>
  )
}

/** Links for questions about oneself or about somebody else. */
function Ways({ context }: { context: PageContext }) {
  const { daftar, depan } = wordsIn(context.bahasa)
  return (
    <>
      <h2 class="govuk-heading-m">{daftar.jalan}</h2>
      <LinkList
        context={context}
        links={(['cek', 'usul', 'sanggah'] as const).map(
          (pilihan) => [`/${pilihan}`, depan[pilihan].judul] as const,
        )}
      />
    </>
  )
}
