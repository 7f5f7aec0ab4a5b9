import type { ComponentChildren } from 'preact'
import { RANAH } from '../../../core/penduduk/disabilitas.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga/keluarga.ts'
import { KOLOM_PERUBAHAN } from '../../../records/perubahan/kolom.ts'
import type { FoundVillage } from '../../../core/wilayah/village-search.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { DateInput } from '../../../platform/web/components/date-input/date-input.tsx'
import { ErrorMessage } from '../../../platform/web/components/error-message/error-message.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Fieldset } from '../../../platform/web/components/fieldset/fieldset.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Label } from '../../../platform/web/components/label/label.tsx'
import { NotificationBanner } from '../../../platform/web/components/notification-banner/notification-banner.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { Select } from '../../../platform/web/components/select/select.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { type EntryFaults, type TypedSheet, isScanned, needField, YA } from './entry.ts'
import { optionsOf, FOR_WHOM } from '../propose/questions.ts'
import { ELSEWHERE, FORMER_WAYS } from '../propose/meeting-ways.ts'
import { NEEDS } from '../../../core/form/need-question.ts'
import { OutsideSection } from '../place/outside-pages.tsx'
import { ProtectionFields } from '../../../core/form/protection-fields.tsx'

interface EntryProps {
  context: PageContext
  isian: TypedSheet
  galat?: EntryFaults
  /** Says how the birth date was read, before anything is stored. */
  dibaca?: string
  /** The regency of the typed village, when it is not served. */
  outside?: string | undefined
  /** The villages that the typed name can mean. */
  desa?: readonly FoundVillage[]
}

/** The anchor that each error links to. */
const FIELD: Readonly<Record<keyof Required<EntryFaults>, string>> = {
  nomor: 'nomor',
  untuk: 'untuk',
  desa: 'kode_desa',
  nama: 'nama_lengkap',
  lahir: 'lahir-hari',
  nik: 'nik',
  hamil: 'hamil_bulan',
  telepon: 'telepon',
  keliru: 'keliru',
  setuju: 'setuju',
}
const ERRORS = Object.keys(FIELD) as (keyof typeof FIELD)[]

/** The page for typing in a paper form: one page in the order of the paper, made for the keyboard. */
export function EntryPage(props: EntryProps) {
  const { context, galat = {} } = props
  const { formulir, umum, kertas } = wordsIn(context.bahasa)
  const list = ERRORS.filter((kode) => galat[kode]).map((kode) => ({
    text: formulir.entri.galat[kode],
    href: `#${FIELD[kode]}`,
  }))
  return (
    <Page context={context} judul={formulir.entri.judul} hasError={list.length > 0}>
      {list.length > 0 && <ErrorSummary title={umum.galatJudul} list={list} />}
      {props.dibaca && (
        <NotificationBanner title={umum.penting}>
          <p class="govuk-body">{props.dibaca}</p>
        </NotificationBanner>
      )}
      <h1 class="govuk-heading-l">{formulir.entri.judul}</h1>
      {props.outside && <OutsideSection context={context} daerah={props.outside} />}
      <p class="govuk-body">{formulir.entri.pembuka}</p>
      <form
        method="post"
        action={addressOf(context.bahasa, '/petugas/formulir')}
        novalidate
        autocomplete="off"
      >
        <OrangFields {...props} />
        <ConditionFields {...props} />
        <Button>{formulir.entri.tombol}</Button>
      </form>
      <LinkList
        context={context}
        links={[
          ['/petugas/formulir/sanggahan', kertas.sanggahan.masuk],
          ['/petugas/formulir/keberatan', kertas.keberatan.masuk],
        ]}
      />
    </Page>
  )
}

function OrangFields(props: EntryProps) {
  const { context, isian, galat = {} } = props
  const { formulir } = wordsIn(context.bahasa)
  return (
    <>
      <Box
        {...props}
        name="nomor"
        label={formulir.nomor}
        hint={formulir.nomorPetunjuk}
        kode="nomor"
        isFirst={galat.nomor ?? isian.nomor === ''}
      />
      <Radios
        name="untuk"
        fieldset={{ legend: { text: `1. ${formulir.untuk}`, classes: LEGEND } }}
        items={FOR_WHOM.map((kode, at) => ({
          value: kode,
          text: formulir.untukKata[kode],
          isChecked: isian.untuk === kode,
          ...(at === 0 && isScanned(isian) && { attributes: { autofocus: '' } }),
        }))}
        error={errorOf(props, 'untuk')}
      />
      <VillageField {...props} />
      <Box {...props} name="alamat" label={formulir.alamat} />
      <Box {...props} name="nama_lengkap" label={`3. ${formulir.nama}`} kode="nama" />
      <LahirFields {...props} />
      <Box {...props} name="nik" label={`5. ${formulir.nik}`} kode="nik" isDigits />
      <Checkbox {...props} list={[['tanpa_nik', formulir.tanpaNik]]} />
      <Box {...props} name="nama_ibu_kandung" label={`6. ${formulir.ibu}`} />
    </>
  )
}

function VillageField(props: EntryProps) {
  const { formulir, kunjungi, umum } = wordsIn(props.context.bahasa)
  const label = `2. ${formulir.desa}`
  if (!props.desa)
    return <Box {...props} name="kode_desa" label={label} hint={formulir.desaPetunjuk} kode="desa" />
  return (
    <Radios
      name="kode_desa"
      fieldset={{ legend: { text: label, classes: LEGEND } }}
      items={props.desa.map(({ kode, nama, tempat }) => ({ value: kode, text: `${nama}, ${tempat}` }))}
      error={{ text: kunjungi.desaPilih, prefix: umum.galat }}
    />
  )
}

function LahirFields(props: EntryProps) {
  const { context, isian } = props
  const { formulir } = wordsIn(context.bahasa)
  const part = (key: 'hari' | 'bulan' | 'tahun', width: 2 | 4) => ({
    key,
    name: key,
    label: formulir[key],
    width,
    value: isian[key],
    inputmode: 'numeric' as const,
  })
  return (
    <>
      <DateInput
        id="lahir"
        fieldset={{ legend: { text: `4. ${formulir.lahir}`, classes: LEGEND } }}
        hint={{ text: formulir.lahirPetunjuk }}
        error={errorOf(props, 'lahir')}
        parts={[part('hari', 2), part('bulan', 2), part('tahun', 4)]}
      />
      <Checkbox {...props} list={[['lahir_tidak_tahu', formulir.lahirTidakTahu]]} />
    </>
  )
}

function ConditionFields(props: EntryProps) {
  const { formulir } = wordsIn(props.context.bahasa)
  const ranah = optionsOf(props.context.bahasa, 'kesulitan', RANAH)
  return (
    <>
      <Checkbox
        {...props}
        legend={`7. ${formulir.keadaan}`}
        list={KRITERIA_262.map((kode) => [kode, formulir.keadaanKata[kode]])}
      />
      <Checkbox
        {...props}
        legend={`8. ${formulir.kesulitan}`}
        list={RANAH.map((kode) => [kode, ranah[kode]])}
      />
      <Box {...props} name="hamil_bulan" label={formulir.hamil} kode="hamil" isDigits />
      <MeetingFields {...props} />
      <ProtectionFields context={props.context} typed={props.isian} />
      <Box
        {...props}
        name="telepon"
        label={`10. ${props.context.service?.nomorSms || props.context.service?.hasSms ? formulir.telepon : formulir.teleponSaja}`}
        kode="telepon"
        isDigits
      />
      <CorrectionFields {...props} />
      <Checkbox
        {...props}
        legend={`12. ${formulir.setujuJudul}`}
        list={[['setuju', formulir.entri.setuju]]}
        kode="setuju"
      />
    </>
  )
}

/** The needs, and the boxes that stood in their place on older sheets. */
function MeetingFields(props: EntryProps) {
  const { akomodasi, formulir } = wordsIn(props.context.bahasa)
  return (
    <>
      <Checkbox
        {...props}
        legend={`9. ${formulir.akomodasi}`}
        list={NEEDS.map((need) => [needField(need), akomodasi.pilihan[need].teks])}
      />
      <details class="tindakan" open={FORMER_WAYS.some((kode) => props.isian[kode] === YA)}>
        <summary>{formulir.entri.lembarLama}</summary>
        <p class="govuk-body">{formulir.entri.lembarLamaKata}</p>
        <Checkbox
          {...props}
          legend={formulir.caraLain}
          list={FORMER_WAYS.map((kode) => [kode, formulir.caraLainKata[kode]])}
        />
      </details>
      <Checkbox {...props} list={[[ELSEWHERE, formulir.caraLainKata[ELSEWHERE]]]} />
    </>
  )
}

/** For a sheet that only asks to have something corrected. */
function CorrectionFields(props: EntryProps) {
  const { context, isian } = props
  const { formulir } = wordsIn(context.bahasa)
  const texts = optionsOf(context.bahasa, 'keliru', KOLOM_PERUBAHAN)
  return (
    <>
      <Select
        name="keliru"
        label={{ children: `11. ${formulir.keliru}`, classes: 'govuk-label--s' }}
        items={[
          { value: '', text: formulir.bukanKeliru },
          ...KOLOM_PERUBAHAN.map((value) => {
            return { value, text: texts[value], isSelected: value === isian.keliru }
          }),
        ]}
        error={errorOf(props, 'keliru')}
      />
      <Box {...props} name="salah" label={formulir.salah} />
      <Box {...props} name="benar" label={formulir.benar} />
    </>
  )
}

const LEGEND = 'govuk-fieldset__legend--s'

function errorOf({ context, galat = {} }: EntryProps, kode: keyof EntryFaults | undefined) {
  const { formulir, umum } = wordsIn(context.bahasa)
  if (kode === undefined || !galat[kode]) return undefined
  return { text: formulir.entri.galat[kode], prefix: umum.galat }
}

interface BoxProps extends EntryProps {
  name: keyof TypedSheet
  label: string
  hint?: string
  /** The key of its error. */
  kode?: keyof EntryFaults
  isDigits?: boolean
  isFirst?: boolean
}

function Box(props: BoxProps) {
  const { name, label, hint, isDigits, isFirst } = props
  return (
    <Input
      name={name}
      label={{ children: label, classes: 'govuk-label--s' }}
      {...(hint !== undefined && { hint: { text: hint } })}
      value={props.isian[name]}
      autocomplete="off"
      spellcheck={false}
      inputmode={isDigits ? 'numeric' : undefined}
      error={errorOf(props, props.kode)}
      {...(isFirst && { attributes: { autofocus: '' } })}
    />
  )
}

interface CheckboxProps extends EntryProps {
  legend?: string
  list: readonly (readonly [keyof TypedSheet, string])[]
  /** The key of the error for this group. */
  kode?: keyof EntryFaults
}

/** Boxes to tick, as on the paper. */
function Checkbox(props: CheckboxProps) {
  const { legend, list, isian } = props
  const error = errorOf(props, props.kode)
  const id = `${list[0]?.[0] ?? ''}-galat`
  const boxes: ComponentChildren = (
    <>
      {error && <ErrorMessage id={id} {...error} />}
      <div class="govuk-checkboxes govuk-checkboxes--small">
        {list.map(([name, text]) => (
          <div class="govuk-checkboxes__item" key={name}>
            <input
              class="govuk-checkboxes__input"
              id={name}
              name={name}
              type="checkbox"
              value={YA}
              checked={isian[name] === YA}
              aria-describedby={error && id}
            />
            <Label classes="govuk-checkboxes__label" for={name}>
              {text}
            </Label>
          </div>
        ))}
      </div>
    </>
  )
  return (
    <div class={error ? 'govuk-form-group govuk-form-group--error' : 'govuk-form-group'}>
      {legend ? <Fieldset legend={{ text: legend, classes: LEGEND }}>{boxes}</Fieldset> : boxes}
    </div>
  )
}
