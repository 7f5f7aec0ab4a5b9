import type { ComponentChildren } from 'preact'
import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { type ReadOut, Voice } from '../help/voice.tsx'
import { ServedNote } from '../place/outside-pages.tsx'
import { anchorOf, ControlField } from './controls.tsx'
import { type FormWords, sayFault, wordsOfQuestion } from './question-words.ts'
import type { GivenAnswer, Question } from '../../../core/form/journey.ts'
import { RoundField } from '../../../platform/web/exit-this-page.tsx'
import { SECRET_MINUTES } from './secret-form.ts'
import { WarningText } from '../../../platform/web/components/warning-text/warning-text.tsx'
import { sayProblem } from '../../../platform/http/problem-words.ts'
import type { Problem } from '../../../platform/lib/problem.ts'

/** What each page of a form knows: its texts, and its base URL. */
export interface FormContext {
  context: PageContext
  kata: FormWords
  /** `/usul` */
  dasar: string
  /** It asks for secrecy, so the browser does not keep it. */
  isSecret?: boolean
  /** Encrypts a chosen region for an address. */
  hide?: (kode: string) => string
}

/** The field that names the questions that stand beside the first one of a page. */
export const PAGE = 'juga'

interface StartProps extends FormContext {
  hasIsian: boolean
  /** The first questions, if they can be answered here. */
  asked: readonly Question[]
  /** What the link to this page has chosen already. */
  typed: GivenAnswer
  /** Answers of that link that are sent along, and not asked again. */
  settled: GivenAnswer
  /** The village can be typed here, which saves the pages that ask for it. */
  hasVillage: boolean
  read: ReadOut
}

/** Start page: what the reader must know, and the first questions. */
export function StartPage(props: StartProps) {
  const { context, kata, dasar, hasIsian, asked, typed, settled, read } = props
  const { usul } = wordsIn(context.bahasa)
  const to = (path: string) => addressOf(context.bahasa, dasar + path)
  const wish = asked.map(({ nama }) => wordsOfQuestion(kata, nama).pilihan?.[typed[nama] ?? '']).at(-1)
  const wrong = kata.pertanyaan['keliru']?.pilihan?.[settled['keliru'] ?? '']
  const judul = wrong?.teks ?? wish?.teks ?? kata.judul
  const pembuka = wrong?.petunjuk ?? wish?.petunjuk ?? (asked.length === 0 && kata.pembuka)
  const asking = wrong ? withPlainForWhom(kata) : kata
  return (
    <Page context={context} judul={judul} kembali={addressOf(context.bahasa, '/')}>
      <Voice context={context} read={read} />
      <h1 class="govuk-heading-l">{judul}</h1>
      {pembuka && <p class="govuk-body">{pembuka}</p>}
      <ServedNote context={context} />
      <ul class="govuk-list govuk-list--bullet">
        {kata.perluDaftar.map((satu) => (
          <li>{satu}</li>
        ))}
      </ul>
      <form method="post" action={to('/mulai')}>
        {asked.map((pertanyaan) => (
          <Fields context={context} kata={asking} pertanyaan={pertanyaan} typed={typed} galat={{}} />
        ))}
        {props.hasVillage && (
          <Input
            name="cari"
            label={{ children: wordsOfQuestion(kata, 'tempat').judul, classes: 'govuk-label--m' }}
            hint={{ text: usul.desaPetunjuk }}
            autocomplete="off"
            spellcheck={false}
          />
        )}
        {Object.entries(settled).map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
        <Button isStartButton>{usul.mulai}</Button>
      </form>
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={to(hasIsian ? '/periksa' : '/lanjut')}>
          {usul.lanjutkan}
        </a>
      </p>
    </Page>
  )
}

/** Who reports that something is wrong proposes nobody. */
function withPlainForWhom(kata: FormWords): FormWords {
  const words = wordsOfQuestion(kata, 'untuk')
  const untuk = { ...words, judul: words.singkat, isian: { untuk: { label: words.singkat } } }
  return { ...kata, pertanyaan: { ...kata.pertanyaan, untuk } }
}

export interface QuestionProps extends FormContext {
  pertanyaan: Question
  /** Other questions on the same page. */
  beside: readonly Question[]
  typed: GivenAnswer
  /** Where the reader is on the way to the end, as far as it is known. */
  step: { ke: number; semua: number }
  galat?: FieldFaults
  kembali: string
  read: ReadOut
  /** Shown before the fields, inside the form. */
  children?: ComponentChildren
}

/** A question, or a few short ones together. Typed text stays, even when it has errors. */
export function QuestionPage(props: QuestionProps) {
  const { context, kata, dasar, pertanyaan, beside, typed, galat = {} } = props
  const { umum, usul } = wordsIn(context.bahasa)
  const tanya = wordsOfQuestion(kata, pertanyaan.nama)
  const step = { ke: String(props.step.ke), semua: String(props.step.semua) }
  const isHeading = pertanyaan.kendali.length === 1
  const list = Object.entries(galat).map(([isian, key]) => {
    const text = sayFault(kata, key)
    // on a page with several choices, the same few words would stand for each of them
    const asked = [pertanyaan, ...beside].find((one) => one.kendali.some((field) => field.isian === isian))
    const isVague = key === 'pilih' && beside.length > 0 && asked !== undefined
    return {
      text: isVague ? `${wordsOfQuestion(kata, asked.nama).singkat}: ${text}` : text,
      href: anchorOf(isian),
    }
  })
  const path = `${dasar}/${pertanyaan.nama}`
  return (
    <Page
      context={{ ...context, path }}
      judul={tanya.judul}
      hasError={list.length > 0}
      kembali={addressOf(context.bahasa, props.kembali)}
    >
      {list.length > 0 && <ErrorSummary title={umum.galatJudul} list={list} />}
      <Voice context={context} read={props.read} />
      {!pertanyaan.isOptional && <p class="urutan">{fill(usul.langkahKe, step)}</p>}
      {!isHeading && <h1 class="govuk-heading-l">{tanya.judul}</h1>}
      {!isHeading && tanya.petunjuk && <p class="govuk-body">{tanya.petunjuk}</p>}
      <form
        method="post"
        action={addressOf(context.bahasa, path)}
        novalidate
        autocomplete={context.hasExit ? 'off' : undefined}
      >
        {props.children}
        {pertanyaan.kendali.map((kendali) => (
          <ControlField
            {...{ kata, tanya, kendali, galat, isHeading, typed }}
            isAlone={isHeading}
            bahasa={context.bahasa}
          />
        ))}
        {beside.map((one) => (
          <>
            <input type="hidden" name={PAGE} value={one.nama} />
            <Fields {...{ context, kata, typed, galat }} pertanyaan={one} />
          </>
        ))}
        <Button>{umum.lanjut}</Button>
      </form>
      <SaveLink context={context} kata={kata} dasar={dasar} />
    </Page>
  )
}

/** A question that is not the heading of its page. */
function Fields(
  props: Pick<QuestionProps, 'context' | 'kata' | 'pertanyaan' | 'typed'> & {
    galat: FieldFaults
  },
) {
  const { context, kata, pertanyaan, typed, galat } = props
  const tanya = wordsOfQuestion(kata, pertanyaan.nama)
  const isAlone = pertanyaan.kendali.length === 1
  return (
    <>
      {!isAlone && <h2 class="govuk-heading-m">{tanya.judul}</h2>}
      {!isAlone && tanya.petunjuk && <p class="govuk-body">{tanya.petunjuk}</p>}
      {pertanyaan.kendali.map((kendali) => (
        <ControlField
          {...{ kata, tanya, kendali, galat, typed, isAlone }}
          isHeading={false}
          bahasa={context.bahasa}
        />
      ))}
    </>
  )
}

function SaveLink({ context, dasar }: FormContext) {
  return (
    <p class="govuk-body">
      <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, `${dasar}/simpan`)}>
        {wordsIn(context.bahasa).usul.simpan}
      </a>
    </p>
  )
}

interface ReviewProps extends FormContext {
  rows: readonly { nama: string; value: string; isProtection: boolean }[]
  /** The question that asks about secrecy, if the form has one. */
  secrecy: string | undefined
  /** Why sending has just failed. */
  unsent: Problem | undefined
}

/** All answers, each with a link to change it, before the form is sent. */
export function ReviewPage(props: ReviewProps) {
  const { context, kata, dasar, rows } = props
  const { usul, umum, lindung } = wordsIn(context.bahasa)
  const unsent = props.unsent && sayProblem(context.bahasa, props.unsent)
  const last = rows.at(-1)?.nama ?? ''
  const labelOf = (nama: string, isProtection: boolean) =>
    isProtection ? lindung.singkat : wordsOfQuestion(kata, nama).singkat
  return (
    <Page
      context={{ ...context, path: `${dasar}/periksa` }}
      judul={usul.periksaJudul}
      hasError={unsent !== undefined}
      kembali={addressOf(context.bahasa, `${dasar}/${last}`)}
    >
      <h1 class="govuk-heading-l">{usul.periksaJudul}</h1>
      {unsent && <WarningText prefix={umum.penting}>{`${unsent.pesan} ${unsent.langkah}`}</WarningText>}
      <SummaryList
        rows={rows
          .filter(({ value }) => value !== '')
          .map(({ nama, value, isProtection }) => ({
            key: labelOf(nama, isProtection),
            value: value.includes('\n') ? <span class="isi-asli">{value}</span> : value,
            actions: [
              {
                href: addressOf(context.bahasa, `${dasar}/${nama}`),
                text: umum.ubah,
                hiddenText: labelOf(nama, isProtection).toLowerCase(),
              },
            ],
          }))}
      />
      <Unanswered {...props} />
      {props.isSecret && (
        <p class="govuk-body">
          {lindung.sesudahPeriksa} {fill(lindung.tutupSendiri, { menit: SECRET_MINUTES })}
        </p>
      )}
      {!props.isSecret && props.secrecy !== undefined && (
        <>
          <WarningText prefix={umum.penting}>{lindung.terbuka}</WarningText>
          <p class="govuk-body">
            <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, `${dasar}/${props.secrecy}`)}>
              {lindung.minta}
            </a>
          </p>
        </>
      )}
      <p class="govuk-body">{kata.kirimKata}</p>
      <form method="post" action={addressOf(context.bahasa, `${dasar}/kirim`)}>
        <Button>{kata.kirim}</Button>
      </form>
      <SaveLink {...props} />
    </Page>
  )
}

/** Links to what was left empty, and to the questions that are not asked on the way. */
function Unanswered({ context, kata, dasar, rows }: ReviewProps) {
  const empty = rows.filter(({ value, isProtection }) => value === '' && !isProtection)
  if (empty.length === 0) return null
  return (
    <>
      <h2 class="govuk-heading-m">{wordsIn(context.bahasa).usul.tambah}</h2>
      <LinkList
        context={context}
        links={empty.map(({ nama }) => [`${dasar}/${nama}`, wordsOfQuestion(kata, nama).singkat] as const)}
      />
    </>
  )
}

/** Shows the resume code, and a button that removes the form from a borrowed telephone. */
export function SavePage({ context, dasar, kode }: FormContext & { kode: string }) {
  const { usul } = wordsIn(context.bahasa)
  const to = (path: string) => addressOf(context.bahasa, dasar + path)
  return (
    <Page context={{ ...context, path: `${dasar}/simpan` }} judul={usul.simpanJudul} kembali={to('/periksa')}>
      <h1 class="govuk-heading-l">{usul.simpanJudul}</h1>
      <p class="govuk-body">{usul.simpanKata}</p>
      <SummaryList rows={[{ key: usul.kode, value: <LargeCode kode={kode} /> }]} />
      <p class="govuk-body">{usul.simpanLama}</p>
      <Button href={to('/periksa')}>{usul.kembaliKeIsian}</Button>
      <form method="post" action={to('/keluar')}>
        <Button classes="tombol-kedua">{usul.keluar}</Button>
      </form>
    </Page>
  )
}

/** A code in groups of four, to read out or write down. */
export function LargeCode({ kode }: { kode: string }) {
  return <strong class="kode">{kode.replace(/(.{4})(?=.)/g, '$1-')}</strong>
}

/** Asks for the resume code. */
export function ResumePage(props: FormContext & { typed?: string; hasError?: boolean }) {
  const { context, dasar, typed, hasError = false } = props
  const { usul, umum } = wordsIn(context.bahasa)
  return (
    <Page
      context={{ ...context, path: `${dasar}/lanjut` }}
      judul={usul.lanjutkanJudul}
      hasError={hasError}
      kembali={addressOf(context.bahasa, dasar)}
    >
      {hasError && <ErrorSummary title={umum.galatJudul} list={[{ text: usul.kodeGalat, href: '#kode' }]} />}
      <h1 class="govuk-heading-l">{usul.lanjutkanJudul}</h1>
      <p class="govuk-body">{usul.lanjutkanKata}</p>
      <form method="post" action={addressOf(context.bahasa, `${dasar}/lanjut`)} novalidate>
        <RoundField context={context} />
        <Input
          name="kode"
          label={{ children: usul.kode, classes: 'govuk-label--m' }}
          hint={{ text: usul.kodePetunjuk }}
          value={typed}
          autocomplete="off"
          spellcheck={false}
          error={hasError ? { text: usul.kodeGalat, prefix: umum.galat } : undefined}
        />
        <Button>{umum.lanjut}</Button>
      </form>
    </Page>
  )
}

/** This browser has no form: it was removed from this telephone, or never started. */
export function ClosedPage(props: FormContext & { isLost: boolean }) {
  const { context, dasar, isLost } = props
  const { usul } = wordsIn(context.bahasa)
  const judul = isLost ? usul.hilangJudul : usul.keluarJudul
  return (
    <Page context={{ ...context, path: dasar }} judul={judul}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body">{isLost ? usul.hilangKata : usul.keluarKata}</p>
      <Button href={addressOf(context.bahasa, `${dasar}/lanjut`)}>{usul.lanjutkanJudul}</Button>
      <p class="govuk-body">
        <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, dasar)}>
          {props.kata.judul}
        </a>
      </p>
    </Page>
  )
}
