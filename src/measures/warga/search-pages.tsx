import type { ComponentChildren } from 'preact'
import { say } from '../../platform/lib/language.ts'
import { Button } from '../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../platform/web/components/input/input.tsx'
import { InsetText } from '../../platform/web/components/inset-text/inset-text.tsx'
import { Select } from '../../platform/web/components/select/select.tsx'
import { Marked } from '../../platform/web/in-language.tsx'
import { EmptyState, OfficeCard } from '../../platform/web/office/card.tsx'
import { PageHeading } from '../../platform/web/office/page-heading.tsx'
import { ListRow, RowList } from '../../platform/web/office/row.tsx'
import { Page, type PageContext } from '../../platform/web/page.tsx'
import type { TableView } from '../../platform/web/table-view.ts'
import type { FoundTask } from '../../core/petugas/home.ts'
import type { SearchErrors, CariIsian } from '../../records/ganda/search/search-fields.ts'
import type { PersonRow } from './read-people.ts'
import { PeopleTable } from './people-table.tsx'

export const CARI = '/petugas/cari'

interface Results {
  rows: readonly PersonRow[]
  view: TableView
  isTooMany: boolean
}

interface CariProps {
  context: PageContext
  isian: CariIsian
  /** The officer's regencies, to choose from. */
  kabkota: readonly { kode: string; nama: string }[]
  galat?: SearchErrors
  hasil?: Results
  /** Stands below the form until something is searched. */
  children?: ComponentChildren
  tasks?: readonly FoundTask[]
  /** Villages whose name was typed instead of a person's. */
  places?: readonly string[]
  /** This officer can enter a family that was not found. */
  mayEnter?: boolean
  namaDesa: (kode: string) => string
}

/**
 * The page where an officer searches for a person by name, as they heard or read it. The typed text is never part of
 * an address.
 */
export function CariPage(props: CariProps) {
  const { context, galat = {}, hasil, tasks = [] } = props
  const judul = tasks.length > 0 ? say('pencarian.hasil_pencarian') : say('menu.cari')
  const isTaskOnly = tasks.length > 0 && !hasil?.rows.length
  const list = Object.entries(galat).map(([name, text]) => ({ text: say(text), href: `#${name}` }))
  return (
    <Page context={context} judul={judul} kembali="/petugas" hasError={list.length > 0}>
      {list.length > 0 && <ErrorSummary title={say('pencarian.ada_galat')} list={list} />}
      <PageHeading title={judul} />
      {tasks.length > 0 && <Tasks tasks={tasks} />}
      <Places {...props} />
      {isTaskOnly && <h2>{say('menu.cari')}</h2>}
      {isTaskOnly && hasil && <p class="govuk-body">{say('pencarian.tanpa_hasil')}</p>}
      {isTaskOnly && !hasil && <p class="govuk-body">{say('pencarian.belum_dicari')}</p>}
      <CariForm {...props} />
      {hasil && !isTaskOnly && <ResultSection {...props} hasil={hasil} />}
      {hasil && !isTaskOnly && props.mayEnter && <NotFound hasPaper={!props.context.service?.desa} />}
      {props.children}
    </Page>
  )
}

/** What the search box answers to a role that searches for no people. */
export function TasksPage({ context, tasks }: { context: PageContext; tasks: readonly FoundTask[] }) {
  return (
    <Page context={context} judul={say('pencarian.hasil_pencarian')} kembali="/petugas">
      <PageHeading title={say('pencarian.hasil_pencarian')} />
      {tasks.length > 0 ? (
        <Tasks tasks={tasks} />
      ) : (
        <OfficeCard>
          <EmptyState icon="search" title={say('pencarian.belum_ditemukan')}>
            {say('pencarian.tanpa_tugas')}
          </EmptyState>
        </OfficeCard>
      )}
    </Page>
  )
}

function Tasks({ tasks }: { tasks: readonly FoundTask[] }) {
  return (
    <OfficeCard title={say('label.tugas')} id="tugas">
      <RowList>
        {tasks.map(({ href, text, hint, isGuide }) => (
          <ListRow
            href={href}
            icon={isGuide ? 'circle-question-mark' : 'pencil'}
            title={<Marked text={text} />}
            hint={hint}
          />
        ))}
      </RowList>
    </OfficeCard>
  )
}

function CariForm({ isian, kabkota, galat = {} }: CariProps) {
  const errorOf = (name: keyof CariIsian) => {
    const text = galat[name]
    return text === undefined ? undefined : { text: say(text), prefix: say('pencarian.kesalahan') }
  }
  return (
    <form class="find-person" method="post" action={CARI} novalidate autocomplete="off">
      <Input
        name="nama"
        label={{
          children: say('pencarian.isian_nama'),
          classes: 'govuk-label--m',
        }}
        value={isian.nama}
        spellcheck={false}
        error={errorOf('nama')}
      />
      <Input
        name="lahir"
        label={{ children: say('pencarian.isian_lahir'), classes: 'govuk-label--m' }}
        value={isian.lahir}
        error={errorOf('lahir')}
      />
      {kabkota.length === 1 ? (
        <input type="hidden" name="wilayah" value={kabkota[0]?.kode} />
      ) : (
        <Select
          name="wilayah"
          label={{ children: say('pencarian.kabupaten_atau_kota'), classes: 'govuk-label--m' }}
          items={[
            { value: '', text: say('pencarian.pilih_satu') },
            ...kabkota.map(({ kode, nama }) => ({
              value: kode,
              text: nama,
              isSelected: kode === isian.wilayah,
            })),
          ]}
          error={errorOf('wilayah')}
        />
      )}
      <Input
        name="tempat"
        label={{
          children: say('pencarian.isian_tempat'),
          classes: 'govuk-label--m',
        }}
        value={isian.tempat}
        spellcheck={false}
        error={errorOf('tempat')}
      />
      <input type="hidden" name="warga" value={isian.nama} />
      <Button>{say('pencarian.tombol')}</Button>
      <p class="hint">{say('pencarian.cara_menulis')}</p>
    </form>
  )
}

function Places({ places = [], namaDesa }: CariProps) {
  if (places.length === 0) return null
  return (
    <OfficeCard>
      <RowList>
        {places.map((kode) => (
          <ListRow
            href={`/petugas/tugas?jenis=usulan&wilayah=${kode}`}
            icon="map-pin"
            title={say('pencarian.usulan_dari', { desa: namaDesa(kode) })}
          />
        ))}
      </RowList>
    </OfficeCard>
  )
}

function ResultSection({ hasil, isian }: CariProps & { hasil: Results }) {
  const { rows, view, isTooMany } = hasil
  if (rows.length === 0)
    return (
      <OfficeCard title={say('pencarian.belum_ditemukan')} id="hasil">
        <p class="govuk-body">{say('pencarian.coba_lain')}</p>
        <ul class="govuk-list govuk-list--bullet">
          <li>{say('pencarian.coba_satu_kata')}</li>
          <li>{say('pencarian.coba_panggilan')}</li>
          <li>{say('pencarian.coba_tahun')}</li>
          <li>{say('pencarian.coba_tanpa_desa')}</li>
        </ul>
        <p class="govuk-body">{say('pencarian.tetap_berhak')}</p>
      </OfficeCard>
    )
  return (
    <section id="hasil">
      <h2 class="govuk-heading-m">{say('pencarian.jumlah_mirip', { jumlah: rows.length })}</h2>
      {isTooMany && <InsetText>{say('pencarian.terlalu_banyak')}</InsetText>}
      <PeopleTable rows={rows} hasMore={false} view={view} typed={{ ...isian, warga: isian.nama }} />
    </section>
  )
}

function NotFound({ hasPaper }: { hasPaper: boolean }) {
  return (
    <p class="govuk-body">
      {say('pencarian.belum_tercatat')}{' '}
      <a class="govuk-link" href="/petugas/individu/startKeluarga">
        {say('pencarian.masukkan_keluarga_baru')}
      </a>
      {hasPaper && (
        <>
          {' · '}
          <a class="govuk-link" href="/petugas/formulir">
            {say('menu.formulir')}
          </a>
        </>
      )}
    </p>
  )
}
