import type { VNode } from 'preact'
import { KEPERLUAN_ORANG, type KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import type { OfficeIconName } from '../../../platform/web/office/office-icon.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { ButtonRow, FoldRow, RowList } from '../../../platform/web/office/row.tsx'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { FotoForm } from '../case/foto-form.tsx'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { FactTile } from './fact-tiles.ts'
import type { DatedRow, RecordRow } from './history.ts'
import type { Startable } from './person-acts.ts'
import { groupPersonActs, RecordMenus } from './record-menus.tsx'
import { FoldedSections, JoinedCells, RecordSummary, WaitingCard } from './summary-parts.tsx'

const PURPOSE_ICONS: Readonly<Record<KeperluanOrang, OfficeIconName>> = {
  dilayani: 'user',
  dikunjungi: 'map-pin',
  diperiksa: 'file-text',
  diperbaiki: 'pencil',
}

export function personHref(individu_id: string, keperluan: KeperluanOrang): string {
  return `/petugas/individu/${individu_id}?keperluan=${keperluan}`
}

/** Asks for the purpose before any personal data are shown. The purpose is logged, and the person can read it. */
export function askPurpose(): Shown {
  const title = say('orang.untuk_apa')
  const body = (
    <>
      <PageHeading title={title} lead={say('orang.dicatat')} />
      <form class="card purposes">
        <RowList>
          {KEPERLUAN_ORANG.map((one) => (
            <ButtonRow
              name="keperluan"
              value={one}
              icon={PURPOSE_ICONS[one]}
              title={say(`keperluan.${one}`)}
            />
          ))}
        </RowList>
      </form>
    </>
  )
  return { title, body }
}

/** For a verifikator who may not open a sealed person: how to ask for it in an emergency. */
export function offerEmergency(individu_id: string): Shown {
  const body = (
    <>
      <h1>{say('darurat.judul')}</h1>
      <p>{say('darurat.kata')}</p>
      <p>
        <a class="button" href={`/petugas/individu/openDarurat?individu_id=${individu_id}`}>
          {say('openDarurat')}
        </a>
      </p>
    </>
  )
  return { title: say('darurat.judul'), body, status: 404 }
}

interface PersonProps {
  title: string
  individu_id: string
  keperluan: KeperluanOrang
  /** The day whose data are shown, and today. */
  hari: string
  today: string
  /** An act on this person was saved just now. */
  isSaved: boolean
  tags: readonly Cell[]
  acts: readonly Startable[]
  prints: readonly Section[]
  tiles: readonly FactTile[]
  /** What an officer must read before speaking with them. */
  warnings: readonly Section[]
  waiting: readonly RecordRow[]
  sections: readonly Section[]
  /** Referrals, with the link to a new one. */
  services: readonly Section[]
  folded: readonly Section[]
  history: readonly DatedRow[]
  /** What happened to a photo that was just sent, '' when none was; null: this officer adds none. */
  foto: string | null
}

/** A person in the register, with their data of today or of an earlier day, and the acts that this officer can take. */
export function PersonPage(props: PersonProps): VNode {
  const { individu_id, keperluan, hari, today, foto } = props
  const family = { href: familyHref(individu_id, keperluan), text: say('orang.keluarganya') }
  const groups = [
    ...groupPersonActs(props.acts, individu_id, say('orang.sering')),
    ...props.services.map(({ title, next }) => ({ title, links: next ? [next] : [] })),
  ]
  const referrals = props.services.flatMap(({ next: _next, ...one }) => (one.rows.length > 0 ? one : []))
  const day = (
    <form class="row">
      <input type="hidden" name="keperluan" value={keperluan} />
      <label for="hari">{say('orang.pada_hari')}</label>
      <div>
        <input type="date" id="hari" name="hari" value={hari} max={today} />
      </div>
      <button class="plain">{say('tampilkan')}</button>
      {hari !== today && <a href={`?keperluan=${keperluan}`}>{say('orang.hari_ini')}</a>}
    </form>
  )
  return (
    <div class="family">
      <PageHeading title={props.title} lead={<JoinedCells cells={[...props.tags, family]} />}>
        {props.isSaved && (
          <span class="tag good" role="status">
            {say('orang.tersimpan')}
          </span>
        )}
        <RecordMenus groups={groups} prints={props.prints} />
      </PageHeading>
      {hari !== today && day}
      <RecordSummary tiles={props.tiles} history={props.history}>
        <Sections sections={props.warnings} />
        <WaitingCard rows={props.waiting} />
        <Sections sections={[...props.sections, ...referrals]} />
        {hari === today && (
          <FoldedSections sections={props.folded}>
            {foto !== null && (
              <FoldRow title={say('orang.tambah_foto')} isOpen={foto !== ''}>
                <FotoForm action={`/petugas/individu/${individu_id}/foto`} result={foto} />
              </FoldRow>
            )}
            <FoldRow title={say('orang.hari_lain')}>{day}</FoldRow>
          </FoldedSections>
        )}
      </RecordSummary>
    </div>
  )
}
