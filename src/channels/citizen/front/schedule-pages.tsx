import { addDays } from '../../../platform/lib/date.ts'
import type { CalendarRow } from '../../../core/periode/calendar.ts'
import { Table } from '../../../platform/web/components/table/table.tsx'
import { Tag } from '../../../platform/web/components/tag/tag.tsx'
import { formatRentang } from '../../../platform/lib/words/format.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import type { PageContext } from '../../../platform/web/page.tsx'

/** The windows of a month: first and last day, and whether they are open now. */
export function ScheduleSection({
  context,
  jendela,
}: {
  context: PageContext
  jendela: readonly CalendarRow[]
}) {
  const { bulan: kata } = wordsIn(context.bahasa)
  return (
    <section>
      <h2 class="govuk-heading-m">{kata.jadwalJudul}</h2>
      <p class="govuk-body">{kata.jadwalKata}</p>
      <Table
        caption={kata.jadwalJudul}
        captionClasses="govuk-visually-hidden"
        head={[kata.kegiatan, kata.jadwal].map((text) => ({ text }))}
        firstCellIsHeader
        rows={jendela.map((baris) => [
          { text: kata.kegiatanKata[baris.kegiatan] },
          {
            text: (
              <>
                {formatRentang(context.bahasa, baris.hari_pertama, lastDay(baris))}{' '}
                <Tag>{kata.keadaan[baris.keadaan]}</Tag>
              </>
            ),
          },
        ])}
      />
    </section>
  )
}

/** The last open day, including extensions by decree: an extension's `sampai` is the day after its last day. */
function lastDay(baris: CalendarRow): string {
  const ends = baris.perpanjangan.map(({ sampai }) => addDays(sampai, -1))
  return [baris.hari_terakhir, ...ends].reduce((a, b) => (a > b ? a : b))
}
