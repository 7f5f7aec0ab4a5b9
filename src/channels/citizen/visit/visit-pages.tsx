import { Button } from '../../../platform/web/components/button/button.tsx'
import { Checkboxes } from '../../../platform/web/components/checkboxes/checkboxes.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { Textarea } from '../../../platform/web/components/textarea/textarea.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import type { FoundVillage } from '../../../core/wilayah/village-search.ts'
import { Answer } from '../form/controls.tsx'
import { Voice } from '../help/voice.tsx'
import { OutsideSection, ServedNote } from '../place/outside-pages.tsx'
import { FOR_WHOM } from '../propose/questions.ts'
import { readOutVisit } from './read-out-visit.ts'
import { ASKED_DANGERS, readTicked, type TypedVisit, type VisitFaults } from './read-visit.ts'
import { ProtectionFields } from '../../../core/form/protection-fields.tsx'
import { NeedFields } from '../../../core/form/need-fields.tsx'
import { readNeeds } from '../../../core/form/need-question.ts'
import { formatNoteFault, NoteField } from './note-field.tsx'
import type { NoteFault } from './visit-notes.ts'
import { RoundField } from '../../../platform/web/exit-this-page.tsx'

/** In the order of the page. */
const FIELDS = ['untuk', 'nama_lengkap', 'desa', 'kode_desa', 'alamat', 'telepon', 'cerita']

export interface VisitProps {
  context: PageContext
  typed: TypedVisit
  /** Makes pressing the button twice one proposal. */
  kode: string
  galat?: VisitFaults
  /** Villages with the typed name, to choose from. */
  desa?: readonly FoundVillage[]
  /** The regency of the typed village, when it is not served. */
  outside?: string
  noteFault?: NoteFault | undefined
}

/** Who needs a visit, where, how to reach them, and anything that the officer should know. */
export function VisitPage(props: VisitProps) {
  const { context, kode } = props
  const { kunjungi, umum, usul } = wordsIn(context.bahasa)
  const list = listFaults(props)
  return (
    <Page
      context={context}
      judul={kunjungi.judul}
      hasError={list.length > 0}
      kembali={addressOf(context.bahasa, '/')}
    >
      {list.length > 0 && <ErrorSummary title={umum.galatJudul} list={list} />}
      <Voice context={context} read={readOutVisit} />
      <h1 class="govuk-heading-l">{kunjungi.judul}</h1>
      {props.outside && <OutsideSection context={context} daerah={props.outside} />}
      <p class="govuk-body">{kunjungi.pembuka}</p>
      <ServedNote context={context} />
      <form
        method="post"
        action={addressOf(context.bahasa, '/kunjungi')}
        enctype="multipart/form-data"
        novalidate
        autocomplete="off"
      >
        <input type="hidden" name="kode" value={kode} />
        <RoundField context={context} />
        <WhoField {...props} />
        <h2 class="govuk-heading-m">{kunjungi.di}</h2>
        <WhereField {...props} />
        <TextField {...props} name="alamat" label={kunjungi.alamat} hint={kunjungi.alamatPetunjuk} />
        <TextField
          {...props}
          name="telepon"
          label={kunjungi.telepon}
          hint={kunjungi.teleponPetunjuk}
          isQuestion
        />
        <NeedFields context={context} ticked={readNeeds(props.typed.akomodasi)} legend={kunjungi.akomodasi} />
        <Textarea
          name="cerita"
          label={{ children: kunjungi.cerita, classes: 'govuk-label--s' }}
          hint={{ text: kunjungi.ceritaPetunjuk }}
          error={errorOf(props, 'cerita')}
          value={props.typed.cerita}
        />
        <DangerField {...props} />
        <ProtectionFields context={context} typed={props.typed} />
        <NoteField bahasa={context.bahasa} fault={props.noteFault} />
        <p class="govuk-body">{usul.kirimKata}</p>
        <Button>{kunjungi.judul}</Button>
      </form>
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, '/usul')}>
          {kunjungi.panjang}
        </a>
      </p>
    </Page>
  )
}

function listFaults(props: VisitProps): { text: string; href: string }[] {
  const { context, galat = {}, noteFault } = props
  const list = FIELDS.filter((isian) => galat[isian] !== undefined).map((isian) => ({
    text: sayFault(props, isian),
    href: `#${isian}`,
  }))
  return noteFault ? [...list, { text: formatNoteFault(context.bahasa, noteFault), href: '#rekaman' }] : list
}

function WhoField(props: VisitProps) {
  const { kunjungi, usul } = wordsIn(props.context.bahasa)
  const { pilihan } = usul.pertanyaan.untuk
  const { label, petunjuk } = usul.pertanyaan.nama.isian.nama_lengkap
  return (
    <>
      <Radios
        name="untuk"
        fieldset={{ legend: { text: kunjungi.siapa, classes: 'govuk-fieldset__legend--m' } }}
        error={errorOf(props, 'untuk')}
        items={FOR_WHOM.map((value) => ({
          value,
          text: <Answer isian="untuk" value={value} teks={pilihan[value].teks} />,
          isChecked: props.typed.untuk === value,
        }))}
      />
      <TextField {...props} name="nama_lengkap" label={label} hint={petunjuk} />
    </>
  )
}

function DangerField({ context, typed }: VisitProps) {
  const { judul, pilihan } = wordsIn(context.bahasa).bahaya.tanya
  const ticked = readTicked(typed)
  return (
    <Checkboxes
      name="bahaya"
      fieldset={{ legend: { text: judul, classes: 'govuk-fieldset__legend--s' } }}
      items={ASKED_DANGERS.map((value) => ({
        value,
        text: pilihan[value],
        isChecked: ticked.includes(value),
      }))}
    />
  )
}

/** The village by name. When several have it, the reader chooses one. */
function WhereField(props: VisitProps) {
  const { desa = [], galat = {} } = props
  const { kunjungi } = wordsIn(props.context.bahasa)
  return (
    <>
      <TextField {...props} name="desa" label={kunjungi.desa} hint={kunjungi.desaPetunjuk} />
      {(galat['kode_desa'] !== undefined || props.typed.kode_desa !== undefined) && desa.length > 0 && (
        <Radios
          name="kode_desa"
          fieldset={{ legend: { text: kunjungi.desaPilih, classes: 'govuk-fieldset__legend--s' } }}
          error={errorOf(props, 'kode_desa')}
          items={desa.map((item) => ({
            value: item.kode,
            text: `${item.nama}, ${item.tempat}`,
            isChecked: item.kode === props.typed.kode_desa,
          }))}
        />
      )}
    </>
  )
}

interface TextFieldProps extends VisitProps {
  name: 'nama_lengkap' | 'desa' | 'alamat' | 'telepon'
  label: string
  hint: string
  /** One of the four questions, not a part of one. */
  isQuestion?: boolean
}

function TextField(props: TextFieldProps) {
  const { name, label, hint, isQuestion = false } = props
  return (
    <Input
      name={name}
      label={{ children: label, classes: isQuestion ? 'govuk-label--m' : 'govuk-label--s' }}
      hint={{ text: hint }}
      error={errorOf(props, name)}
      value={props.typed[name]}
      inputmode={name === 'telepon' ? 'numeric' : undefined}
      autocomplete="off"
      spellcheck={false}
    />
  )
}

function errorOf(props: VisitProps, isian: string) {
  if (props.galat?.[isian] === undefined) return undefined
  return { text: sayFault(props, isian), prefix: wordsIn(props.context.bahasa).umum.galat }
}

function sayFault({ context, galat }: VisitProps, isian: string): string {
  const { cek, kunjungi, luar, usul } = wordsIn(context.bahasa)
  const said: Readonly<Record<string, string>> = {
    ...usul.galat,
    luar: luar.desa,
    ...{ desaKosong: cek.cariGalat, desa: kunjungi.desaGalat, kode_desa: kunjungi.desaPilih },
  }
  const fault = galat?.[isian] ?? ''
  return typeof fault === 'string' ? (said[fault] ?? '') : `"${fault.tertulis}": ${said[fault.key]}`
}
