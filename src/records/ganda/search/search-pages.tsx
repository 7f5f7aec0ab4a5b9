import { phrase } from '../../../platform/lib/language.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { Select } from '../../../platform/web/components/select/select.tsx'
import { Table } from '../../../platform/web/components/table/table.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { familyHref } from '../../../core/penduduk/family-href.ts'
import type { FoundTask } from '../../../core/petugas/home.ts'
import type { SearchResult, Found } from './search-individu.ts'
import type { SearchErrors, CariIsian } from './search-fields.ts'

export const CARI = '/petugas/cari'

interface CariProps {
  context: PageContext
  isian: CariIsian
  /** The officer's regencies, to choose from. */
  kabkota: readonly { kode: string; nama: string }[]
  galat?: SearchErrors
  hasil?: SearchResult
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
  const judul = tasks.length > 0 ? phrase('Hasil pencarian') : phrase('Cari orang')
  const isTaskOnly = tasks.length > 0 && !hasil?.temuan.length
  const list = Object.entries(galat).map(([name, text]) => ({ text: phrase(text), href: `#${name}` }))
  return (
    <Page context={context} judul={judul} kembali="/petugas" hasError={list.length > 0}>
      {list.length > 0 && <ErrorSummary title={phrase('Ada yang perlu diperbaiki')} list={list} />}
      <h1 class="govuk-heading-l">{judul}</h1>
      {tasks.length > 0 && <Tasks tasks={tasks} />}
      <Places {...props} />
      {hasil && !isTaskOnly && <ResultSection {...props} hasil={hasil} />}
      {hasil && !isTaskOnly && props.mayEnter && <NotFound />}
      {isTaskOnly && <h2 class="govuk-heading-m">{phrase('Cari orang')}</h2>}
      {isTaskOnly && hasil && (
        <p class="govuk-body">{phrase('Tidak ditemukan orang dengan nama yang mirip.')}</p>
      )}
      <p class="govuk-body">
        {phrase(
          'Tulis nama seperti Anda dengar atau baca. Ejaan lama, singkatan, nama panggilan, dan urutan lain tidak apa-apa. Setiap nama yang tampil dicatat, dan orangnya boleh tahu.',
        )}
      </p>
      <CariForm {...props} />
    </Page>
  )
}

/** What the search box answers to a role that searches for no people. */
export function TasksPage({ context, tasks }: { context: PageContext; tasks: readonly FoundTask[] }) {
  return (
    <Page context={context} judul={phrase('Hasil pencarian')} kembali="/petugas">
      <h1 class="govuk-heading-l">{phrase('Hasil pencarian')}</h1>
      {tasks.length > 0 ? (
        <Tasks tasks={tasks} />
      ) : (
        <p class="govuk-body">
          {phrase(
            'Tidak ada tugas peran Anda yang cocok. Coba kata lain, atau pilih dari menu. Dengan peran ini, orang dan tiket tidak dicari.',
          )}
        </p>
      )}
    </Page>
  )
}

function Tasks({ tasks }: { tasks: readonly FoundTask[] }) {
  return (
    <section id="tugas">
      <h2 class="govuk-heading-m">{phrase('Tugas')}</h2>
      <ul class="govuk-list">
        {tasks.map(({ href, text, hint }) => (
          <li>
            <a class="govuk-link" href={href}>
              {text}
            </a>{' '}
            <span class="hint">{hint}</span>
          </li>
        ))}
      </ul>
    </section>
  )
}

export function CariForm({ isian, kabkota, galat = {} }: Pick<CariProps, 'isian' | 'kabkota' | 'galat'>) {
  const errorOf = (name: keyof CariIsian) => {
    const text = galat[name]
    return text === undefined ? undefined : { text: phrase(text), prefix: phrase('Kesalahan') }
  }
  return (
    <form method="post" action={CARI} novalidate autocomplete="off">
      <Input
        name="nama"
        label={{
          children: phrase('Nama atau sebagian nama, NIK, atau nomor sementara'),
          classes: 'govuk-label--m',
        }}
        value={isian.nama}
        spellcheck={false}
        error={errorOf('nama')}
      />
      <Input
        name="lahir"
        label={{ children: phrase('Tahun atau tanggal lahir (boleh kosong)'), classes: 'govuk-label--m' }}
        hint={{
          text: phrase('Misalnya: 1961, atau 17-8-1961. Dengan tanggal lahir, hasilnya jauh lebih tepat.'),
        }}
        value={isian.lahir}
        classes="govuk-input--width-10"
        error={errorOf('lahir')}
      />
      {kabkota.length === 1 ? (
        <input type="hidden" name="wilayah" value={kabkota[0]?.kode} />
      ) : (
        <Select
          name="wilayah"
          label={{ children: phrase('Kabupaten atau kota'), classes: 'govuk-label--m' }}
          items={[
            { value: '', text: phrase('Pilih satu') },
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
          children: phrase('Desa, kelurahan, atau kecamatan (boleh kosong)'),
          classes: 'govuk-label--m',
        }}
        hint={{ text: phrase('Bila tidak tahu tanggal lahirnya, ini yang paling membantu.') }}
        value={isian.tempat}
        spellcheck={false}
        error={errorOf('tempat')}
      />
      <Button>{phrase('Cari')}</Button>
    </form>
  )
}

function Places({ places = [], namaDesa }: CariProps) {
  return places.map((kode) => (
    <p class="govuk-body">
      <a class="govuk-link" href={`/petugas/tugas?jenis=usulan&wilayah=${kode}`}>
        {phrase('Usulan dari {desa}', { desa: namaDesa(kode) })}
      </a>
    </p>
  ))
}

function ResultSection({ hasil, namaDesa }: CariProps & { hasil: SearchResult }) {
  const { temuan, isTooMany } = hasil
  if (temuan.length === 0)
    return (
      <section id="hasil">
        <h2 class="govuk-heading-m">{phrase('Belum ditemukan')}</h2>
        <p class="govuk-body">{phrase('Di wilayah Anda belum ada orang dengan nama yang mirip. Coba:')}</p>
        <ul class="govuk-list govuk-list--bullet">
          <li>{phrase('satu kata saja dari namanya, yang paling jarang dipakai orang;')}</li>
          <li>{phrase('nama panggilan, atau nama seperti di kartu;')}</li>
          <li>{phrase('tahun lahir yang lain, atau tanpa tahun lahir;')}</li>
          <li>{phrase('tanpa nama desa: orangnya mungkin tercatat di desa lain.')}</li>
        </ul>
        <p class="govuk-body">
          {phrase(
            'Tidak ditemukan bukan berarti tidak berhak. Orang yang datanya disegel tidak tampil di sini.',
          )}
        </p>
      </section>
    )
  return (
    <section id="hasil">
      <h2 class="govuk-heading-m">
        {phrase('Yang paling mirip: {jumlah} orang', { jumlah: temuan.length })}
      </h2>
      {isTooMany && (
        <InsetText>
          {phrase(
            'Banyak orang bernama mirip. Tambahkan kata lain dari namanya, tahun lahirnya, atau desanya.',
          )}
        </InsetText>
      )}
      <FoundTable temuan={temuan} namaDesa={namaDesa} />
    </section>
  )
}

function NotFound() {
  return (
    <p class="govuk-body">
      {phrase('Belum tercatat?')}{' '}
      <a class="govuk-link" href="/petugas/individu/startKeluarga">
        {phrase('Masukkan keluarga baru')}
      </a>
      {' · '}
      <a class="govuk-link" href="/petugas/formulir">
        {phrase('Masukkan formulir kertas')}
      </a>
    </p>
  )
}

function FoundTable({ temuan, namaDesa }: { temuan: readonly Found[]; namaDesa: (kode: string) => string }) {
  return (
    <section class="geser" tabIndex={0} aria-label={phrase('Hasil pencarian, bisa digeser')}>
      <Table
        caption={phrase('Yang paling mirip lebih dulu')}
        head={[phrase('Nama'), phrase('Desa'), phrase('Lahir')].map((text) => ({ text }))}
        firstCellIsHeader
        rows={temuan.map(({ individu_id, nama_lengkap, kode_desa, tanggal_lahir, presisi_tanggal }) => [
          {
            text: (
              <a class="govuk-link" href={familyHref(individu_id)}>
                {nama_lengkap}
              </a>
            ),
          },
          { text: namaDesa(kode_desa) },
          { text: sayLahir(tanggal_lahir, presisi_tanggal) },
        ])}
      />
    </section>
  )
}

/**
 * Shows only the year: it is enough to distinguish people with the same name, and a list does not need the full birth
 * date.
 */
function sayLahir(tanggal_lahir: string | null, presisi_tanggal: string): string {
  if (tanggal_lahir === null) return phrase('tidak diketahui')
  const tahun = tanggal_lahir.slice(0, 4)
  return presisi_tanggal === 'perkiraan' ? phrase('sekitar {tahun}', { tahun }) : tahun
}
