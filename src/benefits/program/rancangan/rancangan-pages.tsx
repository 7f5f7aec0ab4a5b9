import { sayProgram } from '../../../core/aturan/program-name.ts'
import type { Consultation } from './outcome.ts'
import { sayDecision, sayNumbers, sayProposedChange } from './say-outcome.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import {
  BannerHeading,
  NotificationBanner,
} from '../../../platform/web/components/notification-banner/notification-banner.tsx'
import { Table } from '../../../platform/web/components/table/table.tsx'
import { Textarea } from '../../../platform/web/components/textarea/textarea.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { formatPeriode, formatTanggal } from '../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { Drafts, WholeDraft } from './public-store.ts'

/** A comment without a text. */
interface Fault {
  rancangan_id: string
  nama: string
}

/** What came of a comment. `late`: its text, which came after the last day. */
export interface Sent {
  isSent?: boolean
  galat?: Fault
  late?: string
}

/** Drafts of aid rules: what, why, whom it would affect, a form for comments, then the outcome and the reply. */
export function RancanganPage(props: { context: PageContext; drafts: Drafts } & Sent) {
  const { context, drafts, isSent = false, galat, late } = props
  const { bahasa } = context
  const { rancangan: kata, umum } = wordsIn(context.bahasa)
  return (
    <Page
      context={context}
      judul={kata.judul}
      hasError={galat !== undefined}
      kembali={addressOf(bahasa, drafts.isOne ? '/rancangan' : '/')}
    >
      {galat && (
        <ErrorSummary
          title={umum.galatJudul}
          list={[{ text: kata.isiGalat, href: `#isi-${galat.rancangan_id}` }]}
        />
      )}
      {isSent && (
        <NotificationBanner title={kata.judul} isSuccess>
          <BannerHeading>{kata.terima}</BannerHeading>
          <p class="govuk-body">{kata.simpan}</p>
        </NotificationBanner>
      )}
      {late !== undefined && (
        <NotificationBanner title={kata.judul}>
          <BannerHeading>{kata.terlambat}</BannerHeading>
          <Paragraphs text={late} />
        </NotificationBanner>
      )}
      <h1 class="govuk-heading-l">{kata.judul}</h1>
      {!drafts.isOne && <p class="govuk-body-l">{kata.pembuka}</p>}
      {drafts.whole.length === 0 && <p class="govuk-body">{kata.kosong}</p>}
      {drafts.whole.map((draft) => (
        <section>
          <Planned bahasa={bahasa} draft={draft} />
          <Outcome bahasa={bahasa} draft={draft} />
          {draft.isOpen && <CommentForm bahasa={bahasa} draft={draft} galat={galat} />}
        </section>
      ))}
      {drafts.listed.length > 0 && <h2 class="govuk-heading-m">{kata.lalu}</h2>}
      {drafts.listed.map((draft) => (
        <Listed bahasa={bahasa} draft={draft} />
      ))}
    </Page>
  )
}

interface DraftProps {
  bahasa: Bahasa
  draft: Consultation
}

function Planned({ bahasa, draft }: DraftProps & { draft: WholeDraft }) {
  const { rancangan: kata } = wordsIn(bahasa)
  return (
    <>
      <h2 class="govuk-heading-m">{sayProgram(bahasa, draft.program)}</h2>
      <p class="govuk-body">
        <strong>{draft.isRewritten ? kata.ditulisUlang : kata.hasil[draft.hasil]}</strong>
      </p>
      <p class="govuk-body">{fill(kata.mulai, { bulan: formatPeriode(bahasa, draft.mulai.slice(0, 7)) })}</p>
      <Numbers lines={sayProposedChange(bahasa, draft)} />
      <p class="govuk-hint">{kata.hanyaAngka}</p>
      <h3 class="govuk-heading-s">{kata.sebab}</h3>
      <Paragraphs text={draft.sebab} />
      <details class="tindakan">
        <summary>{kata.dampak}</summary>
        <div class="tindakan__isi">
          <p class="govuk-body">
            {fill(kata.dihitung, { tanggal: formatTanggal(bahasa, dateOf(draft.waktu)) })}
          </p>
          <div lang="id">
            {draft.dampak.map((section) => (
              <EffectTable section={section} />
            ))}
          </div>
        </div>
      </details>
    </>
  )
}

function Outcome({ bahasa, draft }: DraftProps) {
  const { rancangan: kata } = wordsIn(bahasa)
  const { decisions, replies, successor } = draft
  const on = (text: string, day: string): string => fill(text, { tanggal: formatTanggal(bahasa, day) })
  return (
    <>
      {decisions.map((one) => (
        <>
          <h3 class="govuk-heading-s">{kata.keputusan}</h3>
          <Numbers lines={sayNumbers(bahasa, one)} />
          <p class="govuk-body">{sayDecision(bahasa, one)}</p>
          {one.reason && <h3 class="govuk-heading-s">{kata.sebabDini}</h3>}
          {one.reason && <Paragraphs text={one.reason} />}
        </>
      ))}
      {successor && (
        <p class="govuk-body">
          <a class="govuk-link" href={draftAddress(bahasa, successor)}>
            {kata.pengganti}
          </a>
        </p>
      )}
      <h3 class="govuk-heading-s">{kata.jawaban}</h3>
      {replies.length === 0 && (
        <p class="govuk-body">
          {on(draft.kode_wilayah ? kata.tungguDinas : kata.tungguPusat, draft.replyBy)}
        </p>
      )}
      {replies.map(({ isi, waktu }) => (
        <>
          <p class="govuk-hint">{formatTanggal(bahasa, dateOf(waktu))}</p>
          <Paragraphs text={isi ?? ''} />
        </>
      ))}
      {!draft.isOpen && <p class="govuk-hint">{on(kata.ditutup, draft.sampai)}</p>}
    </>
  )
}

function CommentForm({ bahasa, draft, galat }: DraftProps & { galat: Fault | undefined }) {
  const { rancangan: kata, umum } = wordsIn(bahasa)
  const { rancangan_id, sampai } = draft
  return (
    <form method="post" action={addressOf(bahasa, '/rancangan')} novalidate>
      <input type="hidden" name="rancangan_id" value={rancangan_id} />
      <Textarea
        name="isi"
        id={`isi-${rancangan_id}`}
        label={{ children: kata.isi, classes: 'govuk-label--s' }}
        hint={{
          text: `${kata.isiPetunjuk} ${fill(kata.sampai, { tanggal: formatTanggal(bahasa, sampai) })}`,
        }}
        error={galat ? { text: kata.isiGalat, prefix: umum.galat } : undefined}
      />
      <Input
        name="nama"
        id={`nama-${rancangan_id}`}
        label={{ children: kata.nama, classes: 'govuk-label--s' }}
        value={galat?.nama}
      />
      <Button>{kata.kirim}</Button>
    </form>
  )
}

function Listed({ bahasa, draft }: DraftProps) {
  const { rancangan: kata } = wordsIn(bahasa)
  return (
    <section class="kartu">
      <h3 class="govuk-heading-s">
        <a class="govuk-link" href={draftAddress(bahasa, draft.rancangan_id)}>
          {sayProgram(bahasa, draft.program)}, {formatTanggal(bahasa, dateOf(draft.waktu))}
        </a>
      </h3>
      <Numbers lines={sayProposedChange(bahasa, draft)} />
      <p class="govuk-body">
        <strong>{draft.isRewritten ? kata.ditulisUlang : kata.hasil[draft.hasil]}.</strong>{' '}
        {draft.replies.length > 0 ? kata.dijawab : kata.belumDijawab}
      </p>
    </section>
  )
}

function draftAddress(bahasa: Bahasa, rancangan_id: string): string {
  return `${addressOf(bahasa, '/rancangan')}?rancangan_id=${rancangan_id}`
}

function Numbers({ lines }: { lines: readonly string[] }) {
  return (
    <ul class="govuk-list govuk-list--bullet">
      {lines.map((line) => (
        <li>{line.charAt(0).toUpperCase() + line.slice(1)}</li>
      ))}
    </ul>
  )
}

function Paragraphs({ text }: { text: string }) {
  return text.split(/[\r\n]+/).map((line) => (
    <p class="govuk-body" lang="id">
      {line}
    </p>
  ))
}

/** Cells of a simulation are plain texts. */
function EffectTable({ section: { title, columns, rows } }: { section: Section }) {
  if (!columns) return <Paragraphs text={rows.map((row) => row.map(textOf).join(': ')).join('\n')} />
  return (
    <div class="gulir" tabIndex={0} role="region" aria-label={title}>
      <Table
        caption={title}
        captionClasses="govuk-table__caption--m"
        head={columns.map((text) => ({ text }))}
        rows={rows.map((row) => row.map((cell) => ({ text: textOf(cell) })))}
        firstCellIsHeader
      />
    </div>
  )
}

function textOf(cell: Cell): string {
  return typeof cell === 'string' ? cell : cell.text
}
