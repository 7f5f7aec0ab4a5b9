import { Button } from '../../platform/web/components/button/button.tsx'
import { Checkboxes } from '../../platform/web/components/checkboxes/checkboxes.tsx'
import { Textarea } from '../../platform/web/components/textarea/textarea.tsx'
import { NeedFields } from '../../core/form/need-fields.tsx'
import { readNeeds } from '../../core/form/need-question.ts'
import { RANAH } from '../../core/penduduk/disabilitas.ts'
import { DateInput } from '../../platform/web/components/date-input/date-input.tsx'
import { ErrorSummary } from '../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../platform/web/components/input/input.tsx'
import { NotificationBanner } from '../../platform/web/components/notification-banner/notification-banner.tsx'
import { Radios } from '../../platform/web/components/radios/radios.tsx'
import { Select } from '../../platform/web/components/select/select.tsx'
import { addressOf, type Words as Catalogue, wordsIn } from '../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../platform/web/page.tsx'
import { type FieldErrors, type TypedForm, DURATIONS } from './form.ts'
import { CONSENT_LANGUAGES, WAYS } from './pendamping.ts'
import type { Limits } from './client/persetujuan-store.ts'
import { LimitsNote } from './limits-note.tsx'
import { ProtectionFields } from '../../core/form/protection-fields.tsx'
import { HEADS } from '../../core/penduduk/anggota/name-head.ts'
import type { VNode } from 'preact'

export interface IsianProps {
  context: PageContext
  /** Created by the server with the form, so that a form sent twice gives one case. */
  id: string
  desa: readonly { kode: string; nama: string }[]
  isian?: TypedForm
  galat?: FieldErrors
  /** Says how the birth date was read, before anything is stored. */
  dibaca?: string
  /** Why a form without errors has come back. */
  kept?: 'belumTerkirim' | 'sesiBerakhir' | 'terlaluBesar'
  /** Null for somebody whose session has ended. */
  limits: Limits | null
}

/** One page with the client's data and the consent. */
export function IsianPage(props: IsianProps) {
  const { context, galat = {}, id } = props
  const { pendamping: kata, umum } = wordsIn(context.bahasa)
  const words = wordsOf(wordsIn(context.bahasa), galat)
  const list = FIELDS.flatMap(([field, anchor]) =>
    galat[field] ? [{ text: words[field], href: `#${anchor}` }] : [],
  )
  return (
    <Page
      context={{ ...context, path: '/pendamping/usulan' }}
      judul={kata.baru.judul}
      hasError={list.length > 0 || props.kept !== undefined}
      kembali={addressOf(context.bahasa, '/pendamping')}
    >
      {list.length > 0 && <ErrorSummary title={umum.galatJudul} list={list} />}
      <ReturnedNote {...props} />
      <h1 class="govuk-heading-l">{kata.baru.judul}</h1>
      {props.limits && <LimitsNote context={context} limits={props.limits} />}
      <form
        method="post"
        action={addressOf(context.bahasa, '/pendamping/usulan')}
        enctype="multipart/form-data"
        novalidate
      >
        <input type="hidden" name="id" value={id} />
        {props.isian?.jalur === 'khusus' && <input type="hidden" name="jalur" value="khusus" />}
        <ClientSection {...props} words={words} />
        <FamilySection {...props} words={words} />
        <HeadSection {...props} />
        <NeedFields
          context={context}
          ticked={readNeeds(props.isian?.akomodasi)}
          legend={kata.baru.memudahkan}
        />
        <DifficultiesSection {...props} />
        <ProtectionFields context={context} typed={props.isian ?? {}} />
        <ConsentSection {...props} words={words} />
        <Button>{kata.baru.tombol}</Button>
      </form>
    </Page>
  )
}

/** What to do with a form that has come back. A browser can't be given its file again. */
function ReturnedNote({ context, isian, dibaca, kept }: IsianProps) {
  const { pendamping: kata, umum } = wordsIn(context.bahasa)
  const hasFile = WAYS.some((cara) => cara === isian?.cara && cara !== 'dua_saksi')
  if (!dibaca && !kept && !hasFile) return null
  return (
    <NotificationBanner title={umum.penting}>
      {dibaca?.split('\n').map((line) => (
        <p class="govuk-body">{line}</p>
      ))}
      {kept && <p class="govuk-body">{kata.baru[kept]}</p>}
      {kept === 'sesiBerakhir' && (
        <p class="govuk-body">
          <a
            class="govuk-link"
            href={addressOf(context.bahasa, '/pendamping/masuk')}
            target="_blank"
            rel="noopener"
          >
            {kata.baru.masukLagi}
          </a>
        </p>
      )}
      {hasFile && <p class="govuk-body">{kata.baru.lampirkanLagi}</p>}
    </NotificationBanner>
  )
}

const FIELDS = [
  ['kode_desa', 'kode_desa'],
  ['nama_lengkap', 'nama_lengkap'],
  ['tanggal_lahir', 'tanggal_lahir-hari'],
  ['nik', 'nik'],
  ['telepon', 'telepon'],
  ['catatan', 'catatan'],
  ['anggota', 'anggota'],
  ['cara', 'cara'],
  ['bukti', 'bukti'],
] as const satisfies readonly (readonly [keyof FieldErrors, string])[]

type Words = Readonly<Record<keyof FieldErrors, string>>

function wordsOf(catalogue: Catalogue, galat: FieldErrors): Words {
  const { pendamping, cek, formulir } = catalogue
  const { baru, setuju } = pendamping
  return {
    kode_desa: baru.desaGalat,
    nama_lengkap: cek.namaGalat,
    tanggal_lahir: cek.lahirGalat,
    nik: baru.nikGalat,
    telepon: formulir.entri.galat.telepon,
    catatan: baru.catatanGalat,
    anggota: sayFamilyFault(catalogue, galat.anggota),
    cara: setuju.caraGalat,
    bukti: setuju.buktiGalat,
  }
}

function sayFamilyFault({ pendamping: { baru }, usul }: Catalogue, fault: FieldErrors['anggota']): string {
  if (typeof fault === 'object') return `"${fault.baris}": ${usul.galat[fault.doubt]}`
  return fault === 'peka' ? baru.catatanGalat : usul.galat.panjang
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

/** Optional fields. */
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
    </>
  )
}

function FamilySection(props: Section) {
  const { context, isian } = props
  const { anggota } = wordsIn(context.bahasa).usul.pertanyaan.keadaan.isian
  return (
    <>
      <Textarea
        name="anggota"
        label={{ children: anggota.label, classes: 'govuk-label--m' }}
        hint={{ text: `${anggota.petunjuk} ${wordsIn(context.bahasa).pendamping.baru.sekeluarga}` }}
        value={isian?.anggota}
        autocomplete="off"
        spellcheck={false}
        error={errorOf(props, 'anggota')}
      />
      {isian?.anggota_dibaca && <input type="hidden" name="anggota_dibaca" value={isian.anggota_dibaca} />}
    </>
  )
}

function HeadSection({ context, isian }: IsianProps): VNode {
  const { judul, petunjuk, isian: fields, pilihan } = wordsIn(context.bahasa).usul.pertanyaan.kepala
  const nik = wordsIn(context.bahasa).usul.pertanyaan.nik_kepala
  return (
    <>
      <Radios
        name="kepala"
        fieldset={{ legend: { text: judul, classes: 'govuk-fieldset__legend--m' } }}
        hint={{ text: petunjuk }}
        items={HEADS.map((value) => ({
          value,
          text: pilihan[value].teks,
          isChecked: value === isian?.kepala,
        }))}
      />
      <Input
        name="nama_kepala"
        label={{ children: fields.nama_kepala.label, classes: 'govuk-label--s' }}
        value={isian?.nama_kepala}
        autocomplete="off"
        spellcheck={false}
      />
      <Input
        name="nik_kepala"
        label={{ children: nik.singkat, classes: 'govuk-label--s' }}
        hint={{ text: nik.petunjuk }}
        value={isian?.nik_kepala}
        autocomplete="off"
        spellcheck={false}
      />
    </>
  )
}

function DifficultiesSection({ context, isian }: IsianProps) {
  const { judul, isian: fields, pilihan } = wordsIn(context.bahasa).usul.pertanyaan.kesulitan
  const ticked = isian?.kesulitan?.split(',') ?? []
  return (
    <Checkboxes
      name="kesulitan"
      fieldset={{ legend: { text: judul, classes: 'govuk-fieldset__legend--m' } }}
      hint={{ text: fields.kesulitan.label }}
      items={RANAH.map((value) => ({ value, text: pilihan[value].teks, isChecked: ticked.includes(value) }))}
    />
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
