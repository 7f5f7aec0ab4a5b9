import { Button } from '../../platform/web/components/button/button.tsx'
import { DateInput } from '../../platform/web/components/date-input/date-input.tsx'
import { ErrorSummary } from '../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../platform/web/components/input/input.tsx'
import { NotificationBanner } from '../../platform/web/components/notification-banner/notification-banner.tsx'
import { Radios } from '../../platform/web/components/radios/radios.tsx'
import { Select } from '../../platform/web/components/select/select.tsx'
import { addressOf, type Words as Catalogue, fill, wordsIn } from '../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../platform/web/page.tsx'
import { type FieldErrors, type TypedForm, DURATIONS } from './form.ts'
import { CONSENT_LANGUAGES, MOST_A_DAY, MOST_OPEN, WAYS } from './pendamping.ts'
import { ProtectionFields } from '../../core/form/protection-fields.tsx'

export interface IsianProps {
  context: PageContext
  /** Created by the server with the form, so that a form sent twice gives one case. */
  id: string
  desa: readonly { kode: string; nama: string }[]
  isian?: TypedForm
  galat?: FieldErrors
  /** Says how the birth date was read, before anything is stored. */
  dibaca?: string
}

/** One page with the client's data and the consent. */
export function IsianPage(props: IsianProps) {
  const { context, galat = {}, id } = props
  const { pendamping: kata, umum } = wordsIn(context.bahasa)
  const words = wordsOf(wordsIn(context.bahasa))
  const list = FIELDS.flatMap(([field, anchor]) =>
    galat[field] ? [{ text: words[field], href: `#${anchor}` }] : [],
  )
  return (
    <Page
      context={{ ...context, path: '/pendamping/usulan' }}
      judul={kata.baru.judul}
      hasError={list.length > 0}
      kembali={addressOf(context.bahasa, '/pendamping')}
    >
      {list.length > 0 && <ErrorSummary title={umum.galatJudul} list={list} />}
      {props.dibaca && (
        <NotificationBanner title={umum.penting}>
          <p class="govuk-body">{props.dibaca}</p>
          {props.isian?.cara !== 'dua_saksi' && <p class="govuk-body">{kata.baru.lampirkanLagi}</p>}
        </NotificationBanner>
      )}
      <h1 class="govuk-heading-l">{kata.baru.judul}</h1>
      <p class="govuk-body">{fill(kata.baru.batas, { sehari: MOST_A_DAY, terbuka: MOST_OPEN })}</p>
      <form
        method="post"
        action={addressOf(context.bahasa, '/pendamping/usulan')}
        enctype="multipart/form-data"
        novalidate
      >
        <input type="hidden" name="id" value={id} />
        <ClientSection {...props} words={words} />
        <ProtectionFields context={context} typed={props.isian ?? {}} />
        <ConsentSection {...props} words={words} />
        <Button>{kata.baru.tombol}</Button>
      </form>
    </Page>
  )
}

const FIELDS = [
  ['kode_desa', 'kode_desa'],
  ['nama_lengkap', 'nama_lengkap'],
  ['tanggal_lahir', 'tanggal_lahir-hari'],
  ['nik', 'nik'],
  ['telepon', 'telepon'],
  ['catatan', 'catatan'],
  ['cara', 'cara'],
  ['bukti', 'bukti'],
] as const satisfies readonly (readonly [keyof FieldErrors, string])[]

type Words = Readonly<Record<keyof FieldErrors, string>>

function wordsOf({ pendamping: { baru, setuju }, cek, formulir }: Catalogue): Words {
  return {
    kode_desa: baru.desaGalat,
    nama_lengkap: cek.namaGalat,
    tanggal_lahir: cek.lahirGalat,
    nik: baru.nikGalat,
    telepon: formulir.entri.galat.telepon,
    catatan: baru.catatanGalat,
    cara: setuju.caraGalat,
    bukti: setuju.buktiGalat,
  }
}

type Section = IsianProps & { words: Words }

function errorOf({ context, galat, words }: Section, field: keyof FieldErrors) {
  return galat?.[field] ? { text: words[field], prefix: wordsIn(context.bahasa).umum.galat } : undefined
}

function ClientSection(props: Section) {
  const { context, isian, desa } = props
  const { pendamping: kata, cek } = wordsIn(context.bahasa)
  const { baru } = kata
  const small = (children: string) => ({ children, classes: 'govuk-label--s' })
  return (
    <section>
      <h2 class="govuk-heading-m">{baru.warga}</h2>
      <Select
        name="kode_desa"
        label={small(baru.desa)}
        items={[
          { value: '', text: cek.pilihDulu },
          ...desa.map(({ kode, nama }) => ({
            value: kode,
            text: nama,
            isSelected: kode === isian?.kode_desa,
          })),
        ]}
        error={errorOf(props, 'kode_desa')}
      />
      <Input
        name="nama_lengkap"
        label={small(cek.nama)}
        hint={{ text: cek.namaPetunjuk }}
        value={isian?.nama_lengkap}
        autocomplete="off"
        spellcheck={false}
        error={errorOf(props, 'nama_lengkap')}
      />
      <LahirInput {...props} />
      <KeteranganInput {...props} />
    </section>
  )
}

/** Optional fields, and how the case is to be checked. */
function KeteranganInput(props: Section) {
  const { context, isian } = props
  const { baru } = wordsIn(context.bahasa).pendamping
  const small = (children: string) => ({ children, classes: 'govuk-label--s' })
  return (
    <>
      <Input
        name="nik"
        label={small(baru.nik)}
        hint={{ text: baru.nikPetunjuk }}
        value={isian?.nik}
        inputmode="numeric"
        autocomplete="off"
        error={errorOf(props, 'nik')}
      />
      <Input
        name="telepon"
        label={small(baru.telepon)}
        hint={{ text: baru.teleponPetunjuk }}
        value={isian?.telepon}
        autocomplete="off"
        error={errorOf(props, 'telepon')}
      />
      <Input name="alamat" label={small(baru.alamat)} value={isian?.alamat} autocomplete="off" />
      <Input
        name="catatan"
        label={small(baru.catatan)}
        hint={{ text: baru.catatanPetunjuk }}
        value={isian?.catatan}
        autocomplete="off"
        error={errorOf(props, 'catatan')}
      />
      <Radios
        name="jalur"
        fieldset={{ legend: { text: baru.jalur, classes: 'govuk-fieldset__legend--s' } }}
        items={(['langsung', 'khusus'] as const).map((value) => ({
          value,
          text: baru.jalurKata[value],
          isChecked: value === (isian?.jalur ?? 'langsung'),
        }))}
      />
    </>
  )
}

function LahirInput(props: Section) {
  const { context, isian } = props
  const { cek, pendamping } = wordsIn(context.bahasa)
  const part = (key: 'hari' | 'bulan' | 'tahun', width: 2 | 4) => ({
    key,
    name: key,
    label: cek[key],
    width,
    value: isian?.[key],
  })
  return (
    <DateInput
      id="tanggal_lahir"
      fieldset={{ legend: { text: cek.lahir, classes: 'govuk-fieldset__legend--s' } }}
      hint={{ text: pendamping.baru.lahirPetunjuk }}
      error={errorOf(props, 'tanggal_lahir')}
      parts={[part('hari', 2), part('bulan', 2), part('tahun', 4)]}
    />
  )
}

function ConsentSection(props: Section) {
  const { context, isian } = props
  const { setuju } = wordsIn(context.bahasa).pendamping
  const legend = (text: string) => ({ legend: { text, classes: 'govuk-fieldset__legend--s' } })
  const small = (children: string) => ({ children, classes: 'govuk-label--s' })
  return (
    <section>
      <h2 class="govuk-heading-m">{setuju.judul}</h2>
      <p class="govuk-body">{setuju.kata}</p>
      <Radios
        name="keperluan"
        fieldset={legend(setuju.keperluan)}
        items={(['mengusulkan', 'semua'] as const).map((value) => ({
          value,
          text: setuju.keperluanKata[value],
          isChecked: value === (isian?.keperluan ?? 'mengusulkan'),
        }))}
      />
      <Select name="bahasa" label={small(setuju.bahasa)} items={languageItems(context, isian)} />
      <Select
        name="lama"
        label={small(setuju.lama)}
        items={DURATIONS.map((value) => ({
          value,
          text: setuju.lamaKata[value],
          isSelected: value === (isian?.lama ?? '90'),
        }))}
      />
      <Radios
        name="cara"
        fieldset={legend(setuju.cara)}
        items={WAYS.map((value) => ({
          value,
          text: setuju.caraKata[value],
          isChecked: value === isian?.cara,
        }))}
        error={errorOf(props, 'cara')}
      />
      <Input
        name="bukti"
        label={small(setuju.bukti)}
        hint={{ text: setuju.buktiPetunjuk }}
        attributes={{ type: 'file', accept: 'image/*,audio/*,video/*,application/pdf' }}
        error={errorOf(props, 'bukti')}
      />
      <Input name="saksi_satu" label={small(setuju.saksiSatu)} value={isian?.saksi_satu} autocomplete="off" />
      <Input name="saksi_dua" label={small(setuju.saksiDua)} value={isian?.saksi_dua} autocomplete="off" />
    </section>
  )
}

/** The language of the page is preselected. */
function languageItems({ bahasa }: PageContext, isian: TypedForm | undefined) {
  return Object.entries(CONSENT_LANGUAGES).map(([value, text]) => ({
    value,
    text,
    isSelected: value === (isian?.bahasa ?? bahasa),
  }))
}
