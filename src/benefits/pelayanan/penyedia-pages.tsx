import { Button } from '../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../platform/web/components/error-summary/error-summary.tsx'
import { Radios } from '../../platform/web/components/radios/radios.tsx'
import { SummaryList } from '../../platform/web/components/summary-list/summary-list.tsx'
import { Textarea } from '../../platform/web/components/textarea/textarea.tsx'
import { Page, type PageContext } from '../../platform/web/page.tsx'
import { type LinkState, PENYEDIA_ANSWERS } from './penyedia-link.ts'
import type { Sheet } from './read-sheet.ts'

/** The referral as the provider gets it. `qr` is an SVG of `link`. */
export function SheetPage(props: {
  context: PageContext
  sheet: Sheet
  link: string
  qr: string
  back: string
}) {
  const { context, sheet, link, qr, back } = props
  const judul = `Lembar rujukan ${sheet.nomor}`
  return (
    <Page context={context} judul={judul} kembali={back}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body">Dari Dinas Sosial kepada {sheet.kepada}.</p>
      <SummaryList rows={sheet.rows.map(([key, value]) => ({ key, value }))} />
      <p class="govuk-body">
        Orangnya setuju data di atas diberikan kepada Anda, hanya untuk layanan ini. Jangan diteruskan kepada
        pihak lain. Bila persetujuannya dicabut, hentikan dan hapus datanya.
      </p>
      <h2 class="govuk-heading-m">Cara menjawab</h2>
      <p class="govuk-body">Hubungi Dinas Sosial dan sebut nomor {sheet.nomor}, atau pindai kode ini.</p>
      <div role="img" aria-label="Kode QR ke halaman jawaban" dangerouslySetInnerHTML={{ __html: qr }} />
      <p class="govuk-body">
        <a class="govuk-link" href={link}>
          Halaman jawaban penyedia
        </a>
      </p>
    </Page>
  )
}

interface AnswerProps {
  context: PageContext
  /** Null: the link is none of ours. */
  state: LinkState | null
  typed: { kode: string; jawaban?: string; isi: string }
  isSent?: boolean
}

const SAID = {
  tersimpan:
    'Jawaban Anda sudah tersimpan. Petugas memeriksanya, lalu mengabari orangnya. Tautan ini bisa dipakai lagi bila ada kabar baru.',
  penuh:
    'Jawaban ini belum tersimpan, karena lima jawaban sebelumnya belum dicatat petugas. Hubungi Dinas Sosial.',
  selesai: 'Layanan ini sudah dicatat diberikan. Terima kasih. Bila ada kabar lain, hubungi Dinas Sosial.',
  berakhir:
    'Rujukan ini sudah kembali ke Dinas Sosial, dialihkan, atau dicabut. Jawaban tidak bisa dikirim lagi di sini. Jangan pakai lagi datanya, dan hubungi Dinas Sosial bila ada yang perlu disampaikan.',
  rusak:
    'Tautan ini tidak lengkap atau tidak berlaku. Pindai lagi kode di lembar rujukan, atau hubungi Dinas Sosial.',
} as const

/** The provider's page. It shows nothing about the person. */
export function AnswerPage(props: AnswerProps) {
  const { context, state, typed, isSent = false } = props
  const keadaan = state?.keadaan ?? 'rusak'
  const judul = ['Jawaban atas rujukan', state?.nomor].filter(Boolean).join(' ')
  const isWrong = isSent && keadaan === 'terbuka'
  const fault = typed.jawaban
    ? { text: 'Tulis keterangannya, paling banyak 2.000 huruf', href: '#isi-jawaban' }
    : { text: 'Pilih salah satu jawaban', href: '#jawaban' }
  const errorAt = (href: string) =>
    isWrong && fault.href === href ? { text: fault.text, prefix: 'Kesalahan' } : undefined
  return (
    <Page context={{ ...context, path: '/' }} judul={judul} hasError={isWrong}>
      {isWrong && <ErrorSummary title="Ada jawaban yang perlu diperbaiki" list={[fault]} />}
      <h1 class="govuk-heading-l">{judul}</h1>
      {keadaan !== 'terbuka' && <p class="govuk-body">{SAID[keadaan]}</p>}
      {keadaan === 'terbuka' && (
        <form method="post" action="/penyedia" novalidate>
          <input type="hidden" name="kode" value={typed.kode} />
          <Radios
            name="jawaban"
            fieldset={{ legend: { text: 'Apa jawaban Anda?', classes: 'govuk-fieldset__legend--m' } }}
            error={errorAt('#jawaban')}
            items={Object.entries(PENYEDIA_ANSWERS).map(([value, text]) => {
              return { value, text, isChecked: value === typed.jawaban }
            })}
          />
          <Textarea
            id="isi-jawaban"
            name="isi"
            label={{ children: 'Keterangan', classes: 'govuk-label--m' }}
            hint={{ text: 'Apa, kapan, dan di mana; atau mengapa tidak. Tulis juga nama Anda.' }}
            error={errorAt('#isi-jawaban')}
            value={typed.isi}
          />
          <Button>Kirim jawaban</Button>
        </form>
      )}
    </Page>
  )
}
