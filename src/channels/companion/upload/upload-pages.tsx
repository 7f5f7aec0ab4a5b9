import type { VNode } from 'preact'
import type { Sheet } from '../../../platform/lib/formats/table/sheet.ts'
import { type OfficeBahasa, say } from '../../../platform/lib/language.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import type { Values } from '../../../platform/lib/words/message.ts'
import {
  addressOf,
  type Bahasa,
  formatText,
  type TextKey,
  wordsIn,
} from '../../../platform/lib/words/words.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { Select } from '../../../platform/web/components/select/select.tsx'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { ListRow, RowList } from '../../../platform/web/office/row.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { SheetForm, SheetHead } from '../../../platform/web/sheet/sheet-form.tsx'
import { TABLE_FILES } from '../../../core/perkara/fields.ts'
import type { FormBody } from '../../../core/perkara/office/form-state.ts'
import { formatCellFault } from '../../../core/perkara/tell-table.ts'
import { sayColumn } from '../../../core/table/table-columns.ts'
import type { Limits } from '../../../fieldwork/pendamping/client/limits-store.ts'
import type { Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'
import { ConsentChoices } from '../../citizen/case/consent-pages.tsx'
import { SentAgain } from '../../office/forms/sign-page.tsx'
import { ConsentLanguage } from '../form/consent-pages.tsx'
import { type ClientSlip, SlipFacts } from '../form/receipt-pages.tsx'
import { LimitsNote } from '../limits-note.tsx'
import type { PlannedFamily } from './plan-upload.ts'
import { findClientRow } from './read-client.ts'

export const UPLOAD_PATH = '/pendamping/unggah'
export const UPLOAD_EVIDENCE = ['dua_saksi', 'daftar'] as const

type Key = TextKey extends infer K ? (K extends `dampingan.unggah.${infer Rest}` ? Rest : never) : never

export function sayUpload(bahasa: Bahasa, key: Key, values?: Values): string {
  return formatText(bahasa, `dampingan.unggah.${key}`, values)
}

/** What becomes of a family, in a sentence. The sheet's own texts follow `showIn`. */
export function formatFate(bahasa: OfficeBahasa, one: PlannedFamily): string {
  if (one.fate === 'sudah') return sayUpload(bahasa, 'sudah', { tanggal: formatTanggal(bahasa, one.hari) })
  if (one.fate !== 'tidak')
    return sayUpload(bahasa, one.fate === 'baru' ? 'baru' : 'ulang', {
      nama: one.nama,
      jumlah: (one.usul.anggota?.length ?? 0) + 1,
    })
  const faults = one.rows
    .flatMap((row) => row.faults)
    .map((fault) => `${sayColumn({}, fault.column)}: ${formatCellFault(fault)}`)
  return sayUpload(bahasa, `sebab.${one.cause.sebab}`, {
    tertulis: faults.join('; ') || one.cause.tertulis.slice(0, 100),
  })
}

export interface ClientUploadFormProps {
  context: PageContext
  desa: readonly { kode: string; nama: string }[]
  limits: Limits
  typed: Readonly<Partial<Record<string, string>>>
  /** By field. */
  faults: Readonly<Partial<Record<'berkas' | 'keperluan' | 'cara', string>>>
}

export function ClientUploadForm({ context, desa, limits, typed, faults }: ClientUploadFormProps): VNode {
  const { bahasa } = context
  const { umum } = wordsIn(bahasa)
  const list = Object.entries(faults).map(([name, text]) => ({ text, href: `#${name}` }))
  const errorOf = (text: string | undefined): { text: string; prefix: string } | undefined =>
    text ? { text, prefix: umum.galat } : undefined
  const villages = desa.map(({ kode, nama }) => ({
    value: kode,
    text: nama,
    isSelected: kode === typed['kode_desa'],
  }))
  return (
    <div class="plain-page">
      {list.length > 0 && <ErrorSummary title={umum.galatJudul} list={list} />}
      <h1>{sayUpload(bahasa, 'judul')}</h1>
      <p>{sayUpload(bahasa, 'kata')}</p>
      <LimitsNote context={context} limits={limits} />
      <form method="post" action={addressOf(bahasa, UPLOAD_PATH)} enctype="multipart/form-data">
        <Input
          name="berkas"
          label={{ children: sayUpload(bahasa, 'berkas') }}
          hint={{ text: sayUpload(bahasa, 'berkas_petunjuk', { jumlah: LIMITS.clientFamilies }) }}
          attributes={{ type: 'file', accept: TABLE_FILES, required: '' }}
          error={errorOf(faults.berkas)}
        />
        <ConsentChoices
          context={context}
          chosen={typed['keperluan']}
          hasError={faults.keperluan !== undefined}
        />
        <Radios
          name="cara"
          fieldset={{ legend: { text: sayUpload(bahasa, 'cara') } }}
          items={UPLOAD_EVIDENCE.map((value) => ({
            value,
            text: sayUpload(bahasa, `bukti.${value}`),
            isChecked: value === typed['cara'],
          }))}
          error={errorOf(faults.cara)}
        />
        <ConsentLanguage context={context} chosen={typed['bahasa']} />
        <Select
          name="kode_desa"
          label={{ children: sayUpload(bahasa, 'desa') }}
          items={[{ value: '', text: sayUpload(bahasa, 'desa_berkas') }, ...villages]}
        />
        <Button>{sayUpload(bahasa, 'periksa')}</Button>
      </form>
    </div>
  )
}

interface SheetProps {
  bahasa: OfficeBahasa
  name: string
  sheet: Sheet
  carried: FormBody
  /** Null while the file can't be read as it is. */
  planned: readonly PlannedFamily[] | null
  /** What the sender has to do first. */
  notice: string
  isSigned: boolean
}

/** The file as it is read, with each family's result, before anything is sent. */
export function UploadSheet({ bahasa, name, sheet, carried, planned, notice, isSigned }: SheetProps): VNode {
  const countOf = (...fates: readonly PlannedFamily['fate'][]): number =>
    planned?.filter(({ fate }) => fates.includes(fate)).length ?? 0
  const [jumlah, again] = [countOf('baru'), countOf('ulang')]
  return (
    <form
      method="post"
      action={addressOf(bahasa, UPLOAD_PATH)}
      enctype="multipart/form-data"
      autocomplete="off"
    >
      <SheetHead name={name || sayUpload(bahasa, 'judul')} note={say('tabel.belum_disimpan')}>
        {jumlah + again > 0 && (
          <button class="send" name="kirim" value="ya">
            {jumlah > 0 ? sayUpload(bahasa, 'kirim', { jumlah }) : sayUpload(bahasa, 'cetak_lagi')}
          </button>
        )}
      </SheetHead>
      {notice && (
        <p role="alert" class="note warn">
          {notice}
        </p>
      )}
      {planned && (
        <p role="status">
          {sayUpload(bahasa, 'ringkas', {
            jumlah,
            sudah: countOf('sudah', 'ulang'),
            tidak: countOf('tidak'),
          })}
        </p>
      )}
      {isSigned && jumlah > 0 && (
        <div class="field">
          <label for="pindaian">{sayUpload(bahasa, 'pindaian')}</label>
          <input type="file" id="pindaian" name="pindaian" accept="image/jpeg,image/png,application/pdf" />
        </div>
      )}
      <SheetForm sheet={sheet} />
      <SentAgain body={carried} />
      <p>
        <a href={addressOf(bahasa, UPLOAD_PATH)}>{sayUpload(bahasa, 'lain')}</a>
      </p>
    </form>
  )
}

interface DoneProps {
  bahasa: OfficeBahasa
  /** The clients read their slips, so these keep the page's own language. */
  slipBahasa: Bahasa
  pendamping: Pendamping
  origin: string
  slips: readonly ClientSlip[]
  done: readonly PlannedFamily[]
}

/** The families that came back unsent, and one slip for each that was sent. Only the slips are printed. */
export function UploadDone({ bahasa, slipBahasa, pendamping, origin, slips, done }: DoneProps): VNode {
  const unsent = done.filter(({ fate }) => fate === 'tidak')
  const jumlah = done.filter(({ fate }) => fate === 'baru').length
  return (
    <>
      <div class="screen">
        <PageHeading
          title={sayUpload(bahasa, jumlah === 0 && slips.length > 0 ? 'hari_ini' : 'terkirim', { jumlah })}
          lead={sayUpload(bahasa, 'cetak', { jumlah: slips.length })}
        >
          <a class="button quiet" href={addressOf(bahasa, '/pendamping')}>
            {wordsIn(bahasa).pendamping.kasus.judul}
          </a>
        </PageHeading>
        {unsent.length > 0 && (
          <OfficeCard
            title={sayUpload(bahasa, 'tidak_terkirim', { jumlah: unsent.length })}
            aside={sayUpload(bahasa, 'kirim_lagi')}
          >
            <RowList>
              {unsent.map((one) => (
                <ListRow
                  title={sayUpload(bahasa, 'baris', {
                    baris: (findClientRow(one.rows) ?? one.rows[0])?.baris ?? 0,
                    nama: one.nama,
                  })}
                  hint={formatFate(bahasa, one)}
                />
              ))}
            </RowList>
          </OfficeCard>
        )}
      </div>
      <div class="slips" lang={slipBahasa}>
        {slips.map((slip) => (
          <OfficeCard>
            <SlipFacts bahasa={slipBahasa} pendamping={pendamping} slip={slip} origin={origin} />
          </OfficeCard>
        ))}
      </div>
    </>
  )
}
