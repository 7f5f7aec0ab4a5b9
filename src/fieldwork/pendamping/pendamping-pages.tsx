import { addDays } from '../../platform/lib/date.ts'
import { Button } from '../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../platform/web/components/input/input.tsx'
import { InsetText } from '../../platform/web/components/inset-text/inset-text.tsx'
import { SummaryList } from '../../platform/web/components/summary-list/summary-list.tsx'
import { Table } from '../../platform/web/components/table/table.tsx'
import { Tag } from '../../platform/web/components/tag/tag.tsx'
import { Deadline } from '../../platform/web/deadline.tsx'
import { formatTanggalOf, formatTanggal } from '../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../platform/lib/words/words.ts'
import { LinkList } from '../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../platform/web/page.tsx'
import { AnswerSection, sayFault, type TypedAnswer } from './client/answer-section.tsx'
import type { ClientCase, OpenClientCase } from './client/client-store.ts'
import type { Limits } from './client/persetujuan-store.ts'
import { LimitsNote } from './limits-note.tsx'
import type { Pendamping } from './pendamping.ts'
import { wordsOfStatus, wordsOfStep } from '../../core/perkara/citizen/citizen-texts.ts'

/** Start page of a signed-in companion. */
export function FrontPage(props: { context: PageContext; pendamping: Pendamping; limits: Limits }) {
  const { context, pendamping, limits } = props
  const { pendamping: kata } = wordsIn(context.bahasa)
  const to = (path: string) => addressOf(context.bahasa, path)
  return (
    <Page context={context} judul={kata.judul}>
      <h1 class="govuk-heading-l">{kata.judul}</h1>
      <p class="govuk-body">{fill(kata.oleh, { nama: pendamping.nama, lembaga: pendamping.lembaga })}</p>
      <LimitsNote context={context} limits={limits} />
      <Button href={to('/pendamping/usulan')}>{kata.baru.tautan}</Button>
      <p class="govuk-body">
        <a class="govuk-link" href={to('/pendamping/kasus')}>
          {kata.kasus.tautan}
        </a>
      </p>
      <p class="govuk-body">
        <a class="govuk-link" href={to('/pendamping/sanggahan')}>
          {wordsIn(context.bahasa).sanggah.judul}
        </a>
      </p>
      <InsetText>{kata.gratis}</InsetText>
      <form method="post" action={to('/pendamping/keluar')}>
        <Button classes="tombol-kedua">{kata.keluar}</Button>
      </form>
    </Page>
  )
}

/** Sign-in needs a script, because passkeys don't work without one; the page says what to do without it. */
export function SignInPage({ context, scriptPath }: { context: PageContext; scriptPath: string }) {
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <Page context={{ ...context, path: '/pendamping/masuk' }} judul={kata.masuk.judul}>
      <h1 class="govuk-heading-l">{kata.masuk.judul}</h1>
      <p class="govuk-body">{kata.pembuka}</p>
      <p class="govuk-body">{kata.masuk.kata}</p>
      <NotYetDone context={context} />
      <form method="post" action={addressOf(context.bahasa, '/pendamping/masuk')} data-kunci="masuk">
        <Button>{kata.masuk.tombol}</Button>
      </form>
      <p class="govuk-body">
        <a class="govuk-link" href={addressOf(context.bahasa, '/pendamping/daftar')}>
          {kata.masuk.pertama}
        </a>
      </p>
      <script src={scriptPath} type="module" />
    </Page>
  )
}

/** `kode`: the code that the invitation's link has brought, or ''. */
export function DaftarPage(props: { context: PageContext; scriptPath: string; kode: string }) {
  const { context, scriptPath, kode } = props
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <Page
      context={{ ...context, path: `/pendamping/daftar${kode && `?kode=${kode}`}` }}
      judul={kata.daftar.judul}
      kembali={addressOf(context.bahasa, '/pendamping/masuk')}
    >
      <h1 class="govuk-heading-l">{kata.daftar.judul}</h1>
      <p class="govuk-body">{kata.daftar.kata}</p>
      <NotYetDone context={context} />
      <form method="post" action={addressOf(context.bahasa, '/pendamping/daftar')} data-kunci="daftar">
        <Input
          name="kode"
          label={{ children: kata.daftar.kode, classes: 'govuk-label--s' }}
          hint={{ text: kata.daftar.kodePetunjuk }}
          value={kode || undefined}
          autocomplete="off"
          spellcheck={false}
        />
        <Button>{kata.daftar.tombol}</Button>
      </form>
      <script src={scriptPath} type="module" />
    </Page>
  )
}

function NotYetDone({ context }: { context: PageContext }) {
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <>
      <noscript>
        <InsetText>{kata.tanpaSkrip}</InsetText>
      </noscript>
      <div id="belum-berhasil" role="alert" tabindex={-1} hidden>
        <InsetText>
          {kata.belumBerhasil} <span lang="id" data-kata="" />
        </InsetText>
      </div>
    </>
  )
}

/** Shown when the button was pressed in a browser without scripts: explains what to do. */
export function NoScriptPage({ context }: { context: PageContext }) {
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <Page context={{ ...context, path: '/pendamping/masuk' }} judul={kata.masuk.judul}>
      <h1 class="govuk-heading-l">{kata.masuk.judul}</h1>
      <p class="govuk-body">{kata.tanpaSkrip}</p>
    </Page>
  )
}

export function ClientListPage({ context, list }: { context: PageContext; list: readonly ClientCase[] }) {
  const { pendamping: kata, kasus: umum } = wordsIn(context.bahasa)
  const to = (path: string) => addressOf(context.bahasa, path)
  return (
    <Page context={context} judul={kata.kasus.judul} kembali={to('/pendamping')}>
      <h1 class="govuk-heading-l">{kata.kasus.judul}</h1>
      {list.length === 0 ? (
        <p class="govuk-body">{kata.kasus.kosong}</p>
      ) : (
        <Table
          head={[{ text: kata.kasus.nama }, { text: umum.status }, { text: kata.kasus.sampai }]}
          firstCellIsHeader
          rows={list.map((kasus) => [
            {
              text: (
                <a class="govuk-link" href={to(`/pendamping/kasus/${kasus.tiket}`)}>
                  {kasus.nama}
                </a>
              ),
            },
            { text: wordsOfStatus(context.bahasa, kasus).nama },
            { text: formatTanggal(context.bahasa, lastDayOf(kasus.sampai)) },
          ])}
        />
      )}
    </Page>
  )
}

export function ClientCasePage(props: {
  context: PageContext
  kasus: OpenClientCase
  answer: TypedAnswer
  mayContest?: boolean
}) {
  const { context, kasus, answer } = props
  const fault = sayFault(context, answer)
  const { pendamping: kata, kasus: umum, bulan } = wordsIn(context.bahasa)
  const status = wordsOfStatus(context.bahasa, kasus)
  const requests = [
    [`/pendamping/kasus/${kasus.tiket}/perbaikan`, kata.kasus.koreksi],
    [`/pendamping/kasus/${kasus.tiket}/pelayanan`, wordsIn(context.bahasa).pelayanan.tautan],
  ] as const
  return (
    <Page
      context={{ ...context, path: '/pendamping/kasus' }}
      judul={kasus.nama}
      hasError={fault !== undefined}
      kembali={addressOf(context.bahasa, '/pendamping/kasus')}
    >
      {fault && (
        <ErrorSummary
          title={wordsIn(context.bahasa).umum.galatJudul}
          list={[{ text: fault, href: '#jawaban' }]}
        />
      )}
      <h1 class="govuk-heading-l">{kasus.nama}</h1>
      <SummaryList
        rows={[
          { key: umum.tiket, value: kasus.tiket },
          { key: umum.status, value: <Tag>{status.nama}</Tag> },
          { key: kata.kasus.cara, value: kata.setuju.caraKata[kasus.cara] },
          { key: kata.kasus.sampai, value: formatTanggal(context.bahasa, lastDayOf(kasus.sampai)) },
        ]}
      />
      <NextStep {...props} />
      <Table
        caption={umum.riwayat}
        captionClasses="govuk-table__caption--m"
        head={[{ text: bulan.tanggal }, { text: bulan.kegiatan }]}
        rows={kasus.langkah.map(({ tindakan, waktu }) => [
          { text: formatTanggalOf(context.bahasa, waktu) },
          { text: wordsOfStep(context.bahasa, kasus.jenis, tindakan) },
        ])}
      />
      {kasus.mayComplete && <LinkList context={context} links={requests} />}
      {kasus.mayComplete && (
        <details class="tindakan">
          <summary>{kata.pinBaru.hilang}</summary>
          <form method="post" action={addressOf(context.bahasa, `/pendamping/kasus/${kasus.tiket}/pin`)}>
            <p class="govuk-body">{kata.pinBaru.kata}</p>
            <Button classes="tombol-kedua">{kata.pinBaru.tombol}</Button>
          </form>
        </details>
      )}
    </Page>
  )
}

/** What comes next and until when; and what an officer asks, with the answer. */
function NextStep({ context, kasus, answer, mayContest }: Parameters<typeof ClientCasePage>[0]) {
  const { pendamping: kata, kasus: umum } = wordsIn(context.bahasa)
  return (
    <>
      <h2 class="govuk-heading-m">{umum.berikutnya}</h2>
      <p class="govuk-body">{wordsOfStatus(context.bahasa, kasus).berikutnya}</p>
      <Deadline bahasa={context.bahasa} of={kasus} />
      {mayContest && (
        <Button href={addressOf(context.bahasa, `/pendamping/kasus/${kasus.tiket}/keberatan`)}>
          {umum.tindakan.aksi.submitKeberatan.judul}
        </Button>
      )}
      {kasus.diminta && (
        <>
          <InsetText>
            <strong>{kata.kasus.diminta}:</strong> <span lang="id">{kasus.diminta}</span>
          </InsetText>
          <AnswerSection context={context} tiket={kasus.tiket} answer={answer} />
        </>
      )}
    </>
  )
}

/** The texts of a status; a test checks that all exist. */
/** Shows the last day of the consent; the stored date is the day after it. */
function lastDayOf(sampai: string): string {
  return addDays(sampai, -1)
}
