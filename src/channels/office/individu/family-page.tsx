import type { KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { Member } from '../../../records/individu/public.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { FamilyAct } from '../../../administration/loket/family-acts.ts'
import type { Startable } from './person-acts.ts'
import { Changes, personHref } from './person-page.tsx'
import { shownName } from '../../../core/penduduk/individu.ts'

interface FamilyProps {
  title: string
  /** The member whom `personActs` are about. */
  person: Member
  keperluan: KeperluanOrang
  familyActs: readonly FamilyAct[]
  personActs: readonly Startable[]
  /** Where they live, and the aid: they stand side by side. */
  answers: readonly Section[]
  /** Who collects, how much, and what is still owed. */
  payment: readonly Section[]
  /** What visits found about who belongs to it. */
  findings: readonly Section[]
  open: Section
  work: readonly Section[]
  members: Section
  details: readonly Section[]
}

/** The answers for the counter come first, then the members and the acts, then house and history. */
export function FamilyPage(props: FamilyProps) {
  const { title, person, keperluan, familyActs, personActs, answers, findings, open, members, details } =
    props
  const { individu_id, status_hidup, isSealed, fakta } = person
  return (
    <div class="family">
      <div class="row">
        <h1>{title}</h1>
        {isSealed && <span class="tag info">{say('orang.dilindungi')}</span>}
        {status_hidup !== 'hidup' && (
          <span class="tag warn">
            <Marked text={shownName(fakta)} />: {say(`orang.${status_hidup}`)}
          </span>
        )}
        {familyActs.map(({ href, tindakan }, n) => (
          <a class={n === 0 ? 'button last' : 'button quiet'} href={href}>
            {say(tindakan)}
          </a>
        ))}
      </div>
      <div class="answers">
        <Sections sections={answers} />
      </div>
      <Sections sections={[...props.payment, ...findings, open, members]} />
      <Changes acts={personActs} individu_id={individu_id}>
        <a href={personHref(individu_id, keperluan)}>{say('keluarga.untuk', { nama: shownName(fakta) })}</a>
      </Changes>
      <Sections sections={[...props.work, ...details]} />
      {!isSealed && members.rows.length > 0 && (
        <p>
          <a href={`/petugas/keluarga/${individu_id}/dtsen?keperluan=${keperluan}`}>{say('dtsen.lembar')}</a>
        </p>
      )}
      {!isSealed && <p class="hint">{say('keluarga.tanpa_dilindungi')}</p>}
    </div>
  )
}
