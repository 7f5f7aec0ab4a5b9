import type { ComponentChildren } from 'preact'
import type { Wilayah, WilayahList } from '../../../core/wilayah/wilayah.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { Select } from '../../../platform/web/components/select/select.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { addressOf, type Words, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { OFFLINE } from '../../../platform/web/client/offline.ts'
import { CallBackLink } from '../call-back/call-back-link.tsx'
import { type ReadOut, Voice } from '../help/voice.tsx'
import { PLACE_QUESTIONS, readOutPlace } from './read-out-place.ts'
import type { VillageSearch } from '../../../core/wilayah/village-search.ts'

/** A page that asks where somebody lives, and the purpose of the question. */
export interface PlaceAsker {
  /** Its path without the language. The choice comes back as `?wilayah=`. */
  path: string
  judul: string
  pembuka: string
  /** Explains which place is meant, for people who live in several. */
  petunjuk?: string
  /** Path of the previous page, without the language. */
  kembali: string
  /** Path where the choice starts from the beginning, without the language. */
  mulai: string
  /** The form ends in a case, so the place needs officers. */
  opensCase?: boolean
  /** Who has no village is led to an officer. */
  hasCallBack?: boolean
  /** Encrypts the code of a region for an address. With it, choices are posted and come back as `?pilih=`. */
  hide?: ((kode: string) => string) | undefined
}

interface PlaceProps {
  context: PageContext
  asal: PlaceAsker
  wilayah: WilayahList
  /** The region chosen so far; null at the beginning. */
  induk: Wilayah | null
  galat?: 'pilih' | 'cari' | undefined
  cari?: string
}

/** In an address: begin with the provinces, not with the regency whose installation this is. */
export const EVERYWHERE = 'indonesia'

const ALPHABET = new Intl.Collator('id')

/**
 * Asks where somebody lives: one level at a time, or the village by name. Each step has a URL and works without a
 * script.
 */
export function PlacePage(props: PlaceProps) {
  const { context, asal, induk, galat } = props
  const { cek, umum } = wordsIn(context.bahasa)
  const isFirst = induk === null || isHome(context, induk)
  const href = galat === 'cari' ? '#cari' : '#wilayah'
  const text = galat === 'cari' ? cek.cariGalat : cek.pilihWilayahGalat
  const read: ReadOut = (bahasa) => [
    ...(isFirst ? [asal.judul, asal.pembuka] : [asal.judul]),
    ...readOutPlace(bahasa, askedIn(props), asal.petunjuk !== undefined),
  ]
  return (
    <Page
      context={context}
      judul={asal.judul}
      hasError={galat !== undefined}
      kembali={addressOf(context.bahasa, backOf(context, asal, induk))}
    >
      {galat && <ErrorSummary title={umum.galatJudul} list={[{ text, href }]} />}
      <Voice context={context} read={read} />
      <h1 class="govuk-heading-l">{asal.judul}</h1>
      {isFirst && <p class="govuk-body">{asal.pembuka}</p>}
      <Chosen {...props} />
      <ChooseForm {...props} />
      <CariForm {...props} di={induk?.kode} />
      {asal.hasCallBack && <CallBackLink context={context} sebab="tanpa_desa" kode={induk?.kode} />}
    </Page>
  )
}

/** The level of the regions to choose from. */
function askedIn({ wilayah, induk }: Pick<PlaceProps, 'wilayah' | 'induk'>) {
  return wilayah.children(induk?.kode ?? null)[0]?.tingkat ?? 1
}

function isHome({ service }: PageContext, { kode }: Wilayah): boolean {
  return kode === service?.home?.kode_kabkota
}

function backOf(context: PageContext, asal: PlaceAsker, induk: Wilayah | null): string {
  if (induk === null) return context.service?.home ? asal.mulai : asal.kembali
  if (isHome(context, induk)) return asal.kembali
  const kode = induk.kode_induk ?? EVERYWHERE
  return asal.hide ? `${asal.path}?pilih=${asal.hide(kode)}` : `${asal.path}?wilayah=${kode}`
}

function PickForm({
  context,
  asal,
  children,
}: Pick<PlaceProps, 'context' | 'asal'> & { children: ComponentChildren }) {
  const action = addressOf(context.bahasa, asal.path)
  if (!asal.hide)
    return (
      <form method="get" action={action}>
        {children}
      </form>
    )
  return (
    <form method="post" action={`${action}/desa`} autocomplete="off">
      <input type="hidden" name="pilih" value="" />
      {children}
    </form>
  )
}

function Chosen({ context, asal, wilayah, induk }: PlaceProps) {
  if (induk === null) return null
  const { cek, umum } = wordsIn(context.bahasa)
  const value = wilayah.path(induk.kode).toReversed().join(', ')
  const actions = [
    {
      href: addressOf(context.bahasa, `${asal.path}?wilayah=${EVERYWHERE}`),
      text: umum.ubah,
      hiddenText: cek.desa.toLowerCase(),
    },
  ]
  return <SummaryList rows={[{ key: cek.desa, value, actions }]} />
}

function ChooseForm({ context, asal, wilayah, induk, galat }: PlaceProps) {
  const { cek, umum } = wordsIn(context.bahasa)
  const list = wilayah.children(induk?.kode ?? null).toSorted((a, b) => ALPHABET.compare(a.nama, b.nama))
  const question = cek[PLACE_QUESTIONS[askedIn({ wilayah, induk })]]
  const items = [
    { value: '', text: cek.pilihDulu },
    ...list.map((item) => ({ value: item.kode, text: item.nama })),
  ]
  const error = galat === 'pilih' ? { text: cek.pilihWilayahGalat, prefix: umum.galat } : undefined
  return (
    <PickForm context={context} asal={asal}>
      {induk && <input type="hidden" name="di" value={induk.kode} />}
      <Select
        name="wilayah"
        label={{ children: question, classes: 'govuk-label--m' }}
        hint={asal.petunjuk === undefined ? undefined : { text: asal.petunjuk }}
        items={items}
        error={error}
      />
      <Button>{umum.lanjut}</Button>
    </PickForm>
  )
}

interface CariProps {
  context: PageContext
  asal: PlaceAsker
  /** The region that is known already: its villages come first. */
  di?: string | undefined
  /** What was typed. */
  cari?: string | undefined
  galat?: PlaceProps['galat']
}

function CariForm({ context, asal, di, cari, galat }: CariProps) {
  const { cek, umum } = wordsIn(context.bahasa)
  return (
    <form
      method="post"
      action={addressOf(context.bahasa, `${asal.path}/desa`)}
      novalidate
      data-cari-ada={fill(cek.cariAda, { jumlah: '{}' })}
      data-cari-banyak={fill(cek.cariTerlaluBanyak, { tampil: '{}' })}
      data-tertutup={asal.hide && 'ya'}
      data-cari-kosong={cek.cariKosong}
      data-cari-mirip={cek.cariMirip}
      data-cari-mati={fill(cek.kodeMati, { nama: '{}' })}
    >
      <input type="hidden" name="di" value={di ?? ''} />
      <Input
        name="cari"
        label={{ children: cek.cariJudul, classes: 'govuk-label--m' }}
        hint={{ text: cek.cariPetunjuk }}
        value={cari}
        autocomplete="off"
        spellcheck={false}
        error={galat === 'cari' ? { text: cek.cariGalat, prefix: umum.galat } : undefined}
      />
      <Button>{cek.cariTombol}</Button>
      <script type="module" src={OFFLINE.cariPath} />
    </form>
  )
}

/** The villages found by name, to choose one; below them the search with what was typed. */
export function VillagesPage(props: CariProps & { hasil: VillageSearch }) {
  const { context, asal, hasil } = props
  const { cek } = wordsIn(context.bahasa)
  return (
    <Page
      context={{ ...context, path: asal.path }}
      judul={cek.cariHasil}
      kembali={addressOf(context.bahasa, asal.mulai)}
    >
      {hasil.desa.length > 0 ? (
        <>
          <Remark kata={cek} hasil={hasil} shown={formatAngka(context.bahasa, hasil.desa.length)} />
          <DesaForm context={context} asal={asal} hasil={hasil} />
        </>
      ) : (
        <>
          <h1 class="govuk-heading-l">{cek.cariHasil}</h1>
          <p class="govuk-body">
            {hasil.hasil === 'kode_mati' ? fill(cek.kodeMati, { nama: hasil.nama }) : cek.cariKosong}
          </p>
        </>
      )}
      <CariForm {...props} />
      <p class="govuk-body">
        <a
          class="govuk-link tautan-besar"
          href={addressOf(context.bahasa, `${asal.path}?wilayah=${EVERYWHERE}`)}
        >
          {cek.cariDaftar}
        </a>
      </p>
      {asal.hasCallBack && <CallBackLink context={context} sebab="tanpa_desa" kode={props.di} />}
    </Page>
  )
}

function Remark({ kata, hasil, shown }: { kata: Words['cek']; hasil: VillageSearch; shown: string }) {
  if (hasil.hasil === 'kode_mati') return <InsetText>{fill(kata.kodeMati, { nama: hasil.nama })}</InsetText>
  if (hasil.hasil === 'mirip') return <InsetText>{kata.cariMirip}</InsetText>
  if (hasil.jumlah > hasil.desa.length)
    return <InsetText>{fill(kata.cariTerlaluBanyak, { tampil: shown })}</InsetText>
  return null
}

function DesaForm(props: { context: PageContext; asal: PlaceAsker; hasil: VillageSearch }) {
  const { context, asal, hasil } = props
  const { cek, umum } = wordsIn(context.bahasa)
  return (
    <PickForm context={context} asal={asal}>
      <input type="hidden" name="di" value="" />
      <Radios
        name="wilayah"
        fieldset={{
          legend: { text: cek.cariHasil, classes: 'govuk-fieldset__legend--l', isPageHeading: true },
        }}
        items={hasil.desa.map((item) => ({
          value: item.kode,
          // Many villages have one name, so the place is part of the label that a screen reader reads.
          text: (
            <>
              <strong>{item.nama}</strong>, {item.tempat}
            </>
          ),
          isChecked: hasil.desa.length === 1 && hasil.hasil !== 'mirip',
        }))}
      />
      <Button>{umum.lanjut}</Button>
    </PickForm>
  )
}
