import { sayProgram } from '../../../benefits/program/program-name.ts'
import type { Section } from '../../../core/perkara/look.ts'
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
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { Rancangan } from './rancangan-store.ts'

/** A comment without a text. */
interface Fault {
  rancangan_id: string
  nama: string
}

/** Changes of aid rules before they are decided: what, why, whom it would affect, and a form to say something about it. */
export function RancanganPage(props: {
  context: PageContext
  list: readonly Rancangan[]
  isSent?: boolean
  galat?: Fault
}) {
  const { context, list, isSent = false, galat } = props
  const { rancangan: kata, umum } = wordsIn(context.bahasa)
  return (
    <Page
      context={context}
      judul={kata.judul}
      hasError={galat !== undefined}
      kembali={addressOf(context.bahasa, '/')}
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
        </NotificationBanner>
      )}
      <h1 class="govuk-heading-l">{kata.judul}</h1>
      <p class="govuk-body-l">{kata.pembuka}</p>
      {list.length === 0 && <p class="govuk-body">{kata.kosong}</p>}
      {list.map((one) => (
        <DraftSection
          context={context}
          draft={one}
          galat={galat?.rancangan_id === one.rancangan_id ? galat : null}
        />
      ))}
    </Page>
  )
}

function DraftSection(props: { context: PageContext; draft: Rancangan; galat: Fault | null }) {
  const { context, draft, galat } = props
  const { bahasa } = context
  const { rancangan: kata, umum } = wordsIn(bahasa)
  const { rancangan_id, program, angka_baru, sebab, dampak, mulai, sampai } = draft
  return (
    <section class="kartu">
      <h2 class="govuk-heading-m">{sayProgram(bahasa, program)}</h2>
      <ul class="govuk-list govuk-list--bullet" lang="id">
        {angka_baru.split('\n').map((line) => (
          <li>{line.charAt(0).toUpperCase() + line.slice(1)}</li>
        ))}
      </ul>
      <p class="govuk-body">{fill(kata.mulai, { bulan: formatPeriode(bahasa, mulai.slice(0, 7)) })}</p>
      <h3 class="govuk-heading-s">{kata.sebab}</h3>
      <p class="govuk-body" lang="id">
        {sebab}
      </p>
      <details class="tindakan">
        <summary>{kata.dampak}</summary>
        <div class="tindakan__isi" lang="id">
          {dampak.map((section) => (
            <EffectTable section={section} />
          ))}
        </div>
      </details>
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
    </section>
  )
}

/** Cells of a simulation are plain texts. */
function EffectTable({ section: { title, columns = [], rows } }: { section: Section }) {
  return (
    <div class="gulir" tabIndex={0} role="region" aria-label={title}>
      <Table
        caption={title}
        captionClasses="govuk-table__caption--m"
        head={columns.map((text) => ({ text }))}
        rows={rows.map((row) => row.map((cell) => ({ text: typeof cell === 'string' ? cell : cell.text })))}
        firstCellIsHeader
      />
    </div>
  )
}
