import { langOf, say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { CaseAct } from '../../../core/perkara/act.ts'
import { formatDay } from '../../../core/periode/clock.ts'
import type { BundleLine, BundleLines } from './bundle-lines.ts'
import { Cells, Doubts, Note, Who } from './bundle-parts.tsx'
import { caseHref, type QueueQuery } from '../../../core/perkara/queue/queue-address.ts'
import type { Bundle } from '../../../administration/tugas/queue/queue-bundles.ts'
import { Due } from '../../../core/perkara/queue/due-tag.tsx'

export interface RowsProps {
  /** The chosen kind; undefined when the list has every kind. */
  jenis: string | undefined
  query: QueueQuery
  bundles: readonly Bundle[]
  /** Acts that can be taken on many cases at once, and the statuses in which cases wait for them. */
  bulk: readonly { declared: CaseAct; statuses: readonly string[] }[]
  now: Date
  /** Village and district. */
  villageOf: (kode: string) => readonly string[]
  /** What this officer may know about the cases before opening them. */
  lines: BundleLines
}

/** The families of a page, each with a box to choose it for an act on many. */
export function Rows(props: RowsProps) {
  const { jenis, bundles, bulk, lines } = props
  // otherwise each row would say the same
  const isMixed = new Set(bundles.map(({ lead }) => `${lead.jenis} ${lead.status}`)).size > 1
  // a kind with columns of its own is known by them
  const hasStatus = isMixed || (jenis === undefined && lines.columns.length < 2)
  const possible = bulk.filter((one) => bundles.some((bundle) => isWaitingFor(one, bundle)))
  const hasBoxes = possible.length > 0
  return (
    <form class="queue">
      <div class="slide" tabIndex={0} role="region" aria-label={say('daftar')}>
        <table class="stack">
          <Head columns={lines.columns} hasStatus={hasStatus} hasBoxes={hasBoxes} />
          <tbody>
            {bundles.map((bundle) => {
              const line = lines.lines.get(bundle.lead.perkara_id)
              return (
                line && (
                  <Row {...props} bundle={bundle} line={line} hasStatus={hasStatus} hasBoxes={hasBoxes} />
                )
              )
            })}
          </tbody>
        </table>
      </div>
      {possible.map(({ declared: { kind, tindakan } }) => (
        <button class="button quiet" formaction={`/petugas/${kind.jenis}/${tindakan}`}>
          {say('untuk_yang_dipilih', { tindakan: say(tindakan) })}
        </button>
      ))}
    </form>
  )
}

/** A row stays on two lines with so many other members named. */
const NAMED = 2

function isWaitingFor({ declared, statuses }: RowsProps['bulk'][number], { lead }: Bundle): boolean {
  return declared.kind.jenis === lead.jenis && statuses.includes(lead.status)
}

function Row(props: RowsProps & { bundle: Bundle; line: BundleLine; hasStatus: boolean; hasBoxes: boolean }) {
  const { bundle, line, query, now, bulk, villageOf, lines, hasStatus, hasBoxes } = props
  const { perkara_id, jenis, status, kode_desa } = bundle.lead
  const [village = '', district] = villageOf(kode_desa)
  // doubts stand with what needs a look, or else below the name
  const doubts = <Doubts doubts={line.doubts} />
  return (
    <tr>
      {hasBoxes && (
        <td>
          {bulk.some((one) => isWaitingFor(one, bundle)) && (
            <Box perkara_id={perkara_id} title={line.title} />
          )}
        </td>
      )}
      <td>
        <a href={caseHref(perkara_id, query)}>
          <Marked text={line.title} />
        </a>
        <Who line={line} most={NAMED} />
        {lines.columns.length === 0 && doubts}
      </td>
      <td>
        <Marked text={village} />
        <Note text={district} />
      </td>
      {lines.columns.map((name, n) => (
        <td data-kolom={name}>
          <Cells cells={line.cells[n] ?? []} />
          {n === lines.columns.length - 1 && doubts}
        </td>
      ))}
      {hasStatus && (
        <td>
          {say(`status.${status}`)}
          {props.jenis === undefined && <Note text={say(`jenis.${jenis}`)} />}
        </td>
      )}
      <td class="n" data-kolom={say('kolom.tenggat')}>
        <Due tenggat={bundle.first.tenggat} now={now} />
        <Note text={say('masuk_pada', { kapan: formatDay(bundle.first.created_at) })} />
      </td>
    </tr>
  )
}

function Head(props: { columns: readonly string[]; hasStatus: boolean; hasBoxes: boolean }) {
  const { columns, hasStatus, hasBoxes } = props
  return (
    <thead>
      <tr>
        {hasBoxes && (
          <th scope="col">
            <span class="govuk-visually-hidden">{say('kolom.pilih')}</span>
          </th>
        )}
        {['kasus', 'desa'].map((key) => (
          <th scope="col">{say(`kolom.${key}`)}</th>
        ))}
        {columns.map((name) => (
          <th scope="col" lang={langOf(name)}>
            {name}
          </th>
        ))}
        {hasStatus && <th scope="col">{say('kolom.keadaan')}</th>}
        <th scope="col" class="n">
          {say('kolom.tenggat')}
        </th>
      </tr>
    </thead>
  )
}

function Box({ perkara_id, title }: { perkara_id: string; title: string }) {
  return (
    <input
      {...{ type: 'checkbox', name: 'pilih', value: perkara_id }}
      aria-label={say('pilih', { nama: title })}
    />
  )
}
