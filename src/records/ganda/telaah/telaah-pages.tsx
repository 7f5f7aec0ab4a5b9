import { DAY_MS } from '../../../platform/lib/duration.ts'
import { PageNav, FilterNav } from '../../../platform/web/queue-nav.tsx'
import { Table } from '../../../platform/web/components/table/table.tsx'
import { WarningText } from '../../../platform/web/components/warning-text/warning-text.tsx'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { formatAngka, formatTanggal } from '../../../platform/lib/words/format.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { type BarisPasangan, FILTERS, type Filter, PER_PAGE } from '../list-pasangan.ts'
import { CERTAIN_PAGE } from '../pair-work.ts'
import type { UkuranModel } from '../quality/find-quality.ts'
import { DAFTAR } from './pasangan-pages.tsx'
import type { Selang } from '../quality/interval.ts'
import { ORIGIN_WORDS, sayBits, sayShift, sayPercent } from './telaah-words.ts'
import type { Pita } from '../quality/quality.ts'

const FILTER_WORDS: Readonly<Record<Filter, string>> = {
  terbuka: 'Menunggu pendapat pertama',
  kedua: 'Menunggu pendapat kedua',
  pasti: 'Bisa diputuskan sekaligus',
  luang: 'Bila ada waktu',
  sendiri: 'Menunggu petugas lain',
  ragu: 'Ragu',
  contoh: 'Contoh acak',
  pindah: 'Satu orang di dua daerah',
  beda: 'Beda orang',
  digabung: 'Sudah digabung',
}

interface DaftarProps {
  saringan: Filter
  halaman: number
  /** The regency or village that the list is narrowed to, or ''. */
  wilayah: string
  jumlah: Readonly<Record<Filter, number>>
  baris: readonly BarisPasangan[]
  namaDesa: (kode: string) => string
  now: Date
}

export function DaftarPage({ context, ...list }: DaftarProps & { context: PageContext }) {
  return (
    <Page context={context} judul="Catatan yang mungkin satu orang">
      <h1 class="govuk-heading-l">Catatan yang mungkin satu orang</h1>
      <DaftarPasangan {...list} />
    </Page>
  )
}

/** The pairs in the officer's region. The list shows no names, so that it opens nobody's record. */
function DaftarPasangan(props: DaftarProps) {
  const { saringan, halaman, jumlah, baris, wilayah, namaDesa } = props
  const place = wilayah && `&wilayah=${wilayah}`
  const kabkota = baris[0]?.desa[0]?.slice(0, 4)
  return (
    <>
      <p class="govuk-body">
        Dua catatan bisa jadi satu orang yang tercatat dua kali. Mesin hanya menghitung. Yang memutuskan
        adalah petugas, dan menggabung selalu perlu dua petugas.
      </p>
      <FilterNav
        list={FILTERS.map((kind) => ({
          href: `${DAFTAR}?saringan=${kind}${place}`,
          text: FILTER_WORDS[kind],
          jumlah: jumlah[kind],
          isCurrent: kind === saringan,
        }))}
      />
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={`${DAFTAR}/ukuran`}>
          Seberapa tepat hitungannya
        </a>
      </p>
      <h2 class="govuk-heading-m">{FILTER_WORDS[saringan] + (wilayah && `: ${namaDesa(wilayah)}`)}</h2>
      {saringan === 'pasti' && kabkota && (
        <p class="govuk-body">
          <a
            class="govuk-link tautan-besar"
            href={`${CERTAIN_PAGE}?kode_kabkota=${kabkota}`}
          >{`Baca contohnya dan putuskan untuk ${namaDesa(kabkota)}`}</a>
        </p>
      )}
      {baris.length === 0 ? (
        <p class="govuk-body">Tidak ada pasangan di sini.</p>
      ) : (
        <DaftarTable {...props} />
      )}
      <PageNav
        halaman={halaman}
        jumlah={jumlah[saringan]}
        perPage={PER_PAGE}
        hrefOf={(page) => `${DAFTAR}?saringan=${saringan}${place}&halaman=${page}`}
      />
    </>
  )
}

function DaftarTable({ saringan, baris, wilayah, namaDesa, now }: DaftarProps) {
  const spareOrder = wilayah.length === 10 ? 'desil terendah lebih dulu' : 'menurut desa'
  const days = (since: Date) => Math.floor((now.getTime() - since.getTime()) / DAY_MS)
  return (
    <section class="geser" tabIndex={0} aria-label="Daftar pasangan, bisa digeser">
      <Table
        caption={`${FILTER_WORDS[saringan]}, ${saringan === 'luang' ? spareOrder : 'bobot terbesar lebih dulu'}`}
        head={[
          { text: 'Pasangan' },
          { text: 'Asal' },
          { text: 'Desa' },
          { text: 'Bobot', format: 'numeric' },
          { text: 'Umur (hari)', format: 'numeric' },
        ]}
        firstCellIsHeader
        rows={baris.map(({ pasangan_id, asal, bobot, created_at, desa, petugas_pertama }) => [
          {
            text: <a class="govuk-link" href={`${DAFTAR}/${pasangan_id}`}>{`Buka ${kodeOf(pasangan_id)}`}</a>,
          },
          {
            text:
              ORIGIN_WORDS[asal] +
              (saringan === 'luang' && petugas_pertama ? '; menunggu pendapat kedua' : ''),
          },
          { text: sayVillages(desa, namaDesa) },
          { text: sayBits(bobot), format: 'numeric' as const },
          { text: formatAngka('id', days(created_at)), format: 'numeric' as const },
        ])}
      />
    </section>
  )
}

/** The names of the villages; with their regencies if those differ. */
function sayVillages(desa: readonly string[], namaDesa: (kode: string) => string): string {
  const kabkota = desa.map((kode) => kode.slice(0, 4))
  const isLintas = new Set(kabkota).size > 1
  const words = desa.map((kode, at) =>
    isLintas ? `${namaDesa(kode)} (${namaDesa(kabkota[at] ?? '')})` : namaDesa(kode),
  )
  return [...new Set(words)].join(' dan ')
}

/** Shows how good the model is, measured by the officers' judgements. */
export function UkuranPage({ context, ukuran }: { context: PageContext; ukuran: UkuranModel }) {
  const { precision, recall, contoh, geser, pita } = ukuran
  return (
    <Page context={context} judul="Seberapa tepat hitungannya" kembali={DAFTAR}>
      <h1 class="govuk-heading-l">Seberapa tepat hitungannya</h1>
      {geser.length > 0 && (
        <>
          <WarningText prefix="Penting">
            Hitungan tidak lagi cocok dengan data di sini. Beri tahu Pusdatin: model perlu dilatih ulang.
          </WarningText>
          <ul class="govuk-list govuk-list--bullet">
            {geser.map((one) => (
              <li>{sayShift(one)}</li>
            ))}
          </ul>
        </>
      )}
      <p class="govuk-body">Angka ini dihitung dari pendapat petugas. Yang ragu tidak ikut dihitung.</p>
      <p class="govuk-body">{sayModel(ukuran)}</p>
      <Table
        caption="Di wilayah Anda"
        captionClasses="govuk-table__caption--m"
        firstCellIsHeader
        rows={[
          [{ text: 'Dari yang dikira satu orang, yang benar' }, { text: sayInterval(precision) }],
          [{ text: 'Dari yang benar satu orang, yang ditemukan' }, { text: sayInterval(recall) }],
          [
            { text: 'Contoh acak yang sudah ditelaah' },
            { text: `${formatAngka('id', contoh.ditelaah)} dari ${formatAngka('id', contoh.taken)}` },
          ],
        ]}
      />
      <p class="govuk-body">
        Baris kedua hanya bisa dihitung bila contoh acak ditelaah juga. Pasangan yang tidak pernah
        dibandingkan tidak termasuk.
      </p>
      <section class="geser" tabIndex={0} aria-label="Menurut bobot, bisa digeser">
        <Table
          caption="Menurut bobot"
          captionClasses="govuk-table__caption--m"
          head={['Bobot', 'Pasangan', 'Satu orang', 'Beda orang', 'Ragu', 'Yang benar'].map((text) => ({
            text,
          }))}
          firstCellIsHeader
          rows={pita.map((one) => [
            { text: sayBand(one) },
            ...[one.jumlah, one.sama, one.beda, one.ragu].map((n) => ({ text: formatAngka('id', n) })),
            { text: sayInterval(one.precision) },
          ])}
        />
      </section>
    </Page>
  )
}

/** Which model the figures are for. */
function sayModel({ model, dipakai_sejak, model_lain }: UkuranModel): string {
  const sejak = dipakai_sejak
    ? `dipakai sejak ${formatTanggal('id', dateOf(dipakai_sejak))}`
    : 'belum dipakai'
  const lain = `Ada ${formatAngka('id', model_lain)} pasangan lain yang sudah ditelaah menurut model sebelumnya. Pasangan itu tidak ikut dihitung di sini.`
  return `Angka ini milik model ${model}, ${sejak}.${model_lain > 0 ? ` ${lain}` : ''}`
}

function sayInterval(selang: Selang | null): string {
  if (!selang) return 'belum bisa dihitung'
  return `${sayPercent(selang.nilai)} (antara ${sayPercent(selang.dari)} dan ${sayPercent(selang.sampai)})`
}

function sayBand({ dari, sampai }: Pita): string {
  if (dari === null) return `di bawah ${sayBits(sampai ?? 0)}`
  return sampai === null ? `${sayBits(dari)} ke atas` : `${sayBits(dari)} sampai ${sayBits(sampai)}`
}
