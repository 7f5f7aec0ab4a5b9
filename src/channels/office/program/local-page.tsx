import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { ListRow, RowList } from '../../../platform/web/office/row.tsx'
import { chooseMain } from '../../../benefits/anggaran/pages/choose-main.ts'
import type { LocalPart } from '../../../benefits/anggaran/pages/local-part.tsx'
import { MainButton, StepLine } from '../../../benefits/anggaran/pages/next-card.tsx'
import { formatPeriod, type Scheme } from '../../../benefits/pembayaran/public.ts'
import { ApprovalCard } from '../../../core/perkara/approval/approval-card.tsx'
import {
  type Chosen,
  DetailsPart,
  Facts,
  FindingsCard,
  Periods,
  ProgramHeading,
  QuietLink,
  SumTiles,
  describeChosen,
  formatTitle,
  showOverview,
} from './overview-page.tsx'
import type { Overview } from './read-overview.ts'
import { programAddress } from '../../../benefits/program/public.ts'
import { say } from '../../../platform/lib/language.ts'

export function showProgram(reader: Pick<Act, 'actor'>, view: Overview): Shown {
  return view.local ? showLocal(reader, view, view.local) : showOverview(reader, view)
}

/** A programme made by form: what to do next, its sums and its names. One round's details and the decrees follow. */
function showLocal(reader: Pick<Act, 'actor'>, view: Overview, local: LocalPart): Shown {
  const { scheme, tiles, chosen, details } = view
  const { next, carried } = local
  const cards = [...(next?.requests ?? []), ...details.cards]
  const round = chosen && !((next || carried) && chosen.stage === 'rencana') ? chosen : undefined
  const main = chooseMain(next, carried, view)
  const body = (
    <div class="month program local">
      <ProgramHeading view={view}>
        {main && <MainButton {...main} isQuiet={cards.some(({ confirm }) => confirm)} />}
        {next?.following?.map(QuietLink)}
      </ProgramHeading>
      <Warnings lines={[...(next?.warnings ?? []), ...(round?.steps.notes ?? [])]} />
      {cards.map((card) => (
        <ApprovalCard {...card} />
      ))}
      <SumTiles tiles={tiles} />
      <div class="card under-way">
        {next?.main && <StepLine {...next} />}
        {round && <RoundLine scheme={scheme} chosen={round} hasButton={!next?.main} />}
        <OtherRounds {...view} />
        {carried && <StepLine {...carried} />}
        {next && !next.main && <StepLine {...next} />}
      </div>
      {local.table}
      {chosen && <Periods {...view} />}
      {chosen && <RoundSums reader={reader} scheme={scheme} chosen={chosen} />}
      <DetailsPart cards={[]} sections={[...details.sections, ...local.sections]} />
    </div>
  )
  return { title: formatTitle(view), body }
}

function Warnings({ lines }: { lines: readonly string[] }): VNode | null {
  if (lines.length === 0) return null
  return (
    <section class="card warnings" aria-label={say('buku.perhatikan')}>
      <RowList>
        {lines.map((line) => (
          <ListRow icon="triangle-alert" tone="warn" title={line} />
        ))}
      </RowList>
    </section>
  )
}

/** `hasButton`: its main step stands beside the page's title. */
function RoundLine({
  scheme,
  chosen,
  hasButton,
}: {
  scheme: Scheme
  chosen: Chosen
  hasButton: boolean
}): VNode {
  const { main, others, upload, waiting } = chosen.steps
  const { title, hint } = describeChosen(scheme, chosen)
  const links = [hasButton ? undefined : main, ...others, upload, ...waiting].flatMap((one) => one ?? [])
  return <StepLine title={title} lines={hint ? [hint] : []} others={links} />
}

/** The bar of all rounds stands below the names, where a second round that is under way would be missed. */
function OtherRounds({ scheme, periods, chosen }: Overview): VNode | null {
  const others = periods
    .filter(({ periode, stage }) => periode !== chosen?.periode && stage !== 'rencana' && stage !== 'ditutup')
    .map(({ periode }) => ({
      href: programAddress(scheme.program, { periode }),
      text: formatPeriod(scheme, periode),
    }))
  return others.length > 0 ? (
    <StepLine title={say('daftar_nama.juga_berjalan')} lines={[]} others={others} />
  ) : null
}

function RoundSums(props: { reader: Pick<Act, 'actor'>; scheme: Scheme; chosen: Chosen }): VNode | null {
  const { reader, scheme, chosen } = props
  if (!chosen.sums) return null
  return (
    <div class="two">
      <section class="card">
        <h2>{formatPeriod(scheme, chosen.periode)}</h2>
        <Facts sums={chosen.sums} />
      </section>
      <div class="counts" id="temuan">
        <FindingsCard
          reader={reader}
          scheme={scheme}
          chosen={{ ...chosen, steps: { ...chosen.steps, upload: undefined } }}
        />
      </div>
    </div>
  )
}
