import type { ComponentChildren, VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import type { Member } from '../../../records/individu/public.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { FamilyAct } from '../../../administration/loket/family-acts.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import type { KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import type { FactTile } from './fact-tiles.ts'
import type { DatedRow, RecordRow } from './history.ts'
import type { Startable } from './person-acts.ts'
import { personHref } from './person-page.tsx'
import { groupPersonActs, RecordMenus } from './record-menus.tsx'
import { FoldedSections, JoinedCells, RecordSummary, WaitingCard } from './summary-parts.tsx'

interface FamilyProps {
  title: string
  address: readonly Cell[]
  /** The member whom `personActs` are about. */
  person: Member
  keperluan: KeperluanOrang
  hasAid: boolean
  familyActs: readonly FamilyAct[]
  personActs: readonly Startable[]
  prints: readonly Section[]
  tiles: readonly FactTile[]
  /** Needs, held notes, who collects, what is owed, and what visits found. */
  warnings: readonly Section[]
  waiting: readonly RecordRow[]
  members: ComponentChildren
  sections: readonly Section[]
  folded: readonly Section[]
  history: readonly DatedRow[]
}

/** The answers for the counter come first, then what waits and the members, beside the history. */
export function FamilyPage(props: FamilyProps): VNode {
  const { person, familyActs, waiting } = props
  const { individu_id, status_hidup, isSealed, fakta } = person
  const nama = shownName(fakta)
  const href = personHref(individu_id, props.keperluan)
  const lead: Cell[] = [
    isSealed ? { text: '', tag: say('orang.dilindungi'), tone: 'info' } : '',
    // who is no member any more has no row that leads to their page
    status_hidup === 'hidup' ? '' : { text: nama, href, tag: say(`orang.${status_hidup}`), tone: 'warn' },
    ...props.address,
  ]
  const isIdle = !props.hasAid && waiting.length === 0
  const next = familyActs.find(({ tindakan }) => isIdle && tindakan === 'proposeKeluarga')
  const links = familyActs
    .filter((one) => one !== next)
    .map((one) => ({ href: one.href, text: say(one.tindakan) }))
  const groups = [
    { title: say('keluarga.sekeluarga'), links },
    ...groupPersonActs(props.personActs, individu_id, say('keluarga.untuk', { nama })),
  ]
  return (
    <div class="family">
      <PageHeading title={props.title} lead={<JoinedCells cells={lead} />}>
        {next && (
          <a class="button" href={next.href}>
            {say(next.tindakan)}
          </a>
        )}
        <RecordMenus groups={groups} prints={props.prints} />
      </PageHeading>
      <RecordSummary tiles={props.tiles} history={props.history}>
        <Sections sections={props.warnings} />
        <WaitingCard rows={waiting} />
        {props.members}
        <Sections sections={props.sections} />
        <FoldedSections sections={props.folded} />
        {waiting.length === 0 && <p class="hint">{say('keluarga.tanpa_kasus')}</p>}
        {!isSealed && <p class="hint">{say('keluarga.tanpa_dilindungi')}</p>}
      </RecordSummary>
    </div>
  )
}
