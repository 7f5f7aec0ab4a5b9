import { Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, findWords, say, showIn } from '../../../platform/lib/language.ts'
import { type OfficeAct, takersOf } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { readChoices } from '../forms/choices.ts'
import { listFollowed, readUsulPage } from '../forms/read-usul.ts'
import { isOffered } from '../../../core/perkara/act-roles.ts'
import { isReader, isTypable, isUuid, officeActsOf } from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'
import type { Part, PartQuery, PartView } from './part.ts'
import { WAITING_NOUN } from '../../../core/perkara/approval/approval-work.ts'
import type { Link, Look } from '../../../core/perkara/look.ts'

/** What exists of something that is not a case, derived from its look and its acts. */
export function nounPart(deps: OfficeDeps, noun: string): Part {
  return {
    name: noun,
    mayOpen: (act) =>
      officeActsOf(deps.acts).some((one) => one.noun === noun && isOffered(one, act)) ||
      isReader(noun, deps, act),
    show: (act, query) => showNoun(act, deps, noun, query),
  }
}

/** The tables of other nouns have no English. */
const TRANSLATED: readonly string[] = ['penetapan']

async function showNoun(
  act: Act,
  deps: OfficeDeps,
  noun: string,
  { cari = '', usul }: PartQuery,
): Promise<PartView> {
  const acts = officeActsOf(deps.acts).filter((one) => one.noun === noun && isOffered(one, act))
  const followed = listFollowed(act, deps)
  const { cards, previous, next } = await readUsulPage(
    act,
    deps,
    followed.filter((one) => [one.noun, WAITING_NOUN].includes(noun)),
    usul,
  )
  const linkPage = (id: string | undefined, text: string): Link[] =>
    id ? [{ href: `/petugas/${noun}?usul=${id}`, text }] : []
  const bahasa = TRANSLATED.includes(noun) ? bahasaShown() : 'id'
  const look: Look = (await showIn(bahasa, () => deps.nouns[noun]?.(act, cari))) ?? { sections: [] }
  // the second of two officers confirms what the first one sent, and starts nothing
  const begun = acts.filter((one) =>
    [undefined, act.actor.peran].includes(takersOf(one, act.luar, act.actor.peran).kedua),
  )
  const typable = begun.filter((one) => !one.isFromRow && isTypable(one, deps))
  const startable = look.hasOwnActs ? [] : await findStartable(act, deps, typable)
  // a link to one thing searches for its id, which nobody should read
  const typed = Value.Check(Uuid, cari) ? '' : cari
  return {
    title: say(`noun.${noun}`),
    hint: findWords(`noun.${noun}.petunjuk`),
    acts: startable.map(({ tindakan }) => ({ href: `/petugas/${noun}/${tindakan}`, text: say(tindakan) })),
    sections: look.sections,
    usulList: [...cards, ...(look.cards ?? [])],
    pages: [
      ...linkPage(previous, say('sebelumnya')),
      ...linkPage(next, say('persetujuan.berikutnya')),
      ...(look.pages ?? []),
    ],
    find: (cari !== '' && !look.hasNoSearch) || look.hasMore ? typed : undefined,
  }
}

/** The fields that name an existing thing. */
function thingsOf({ fields }: OfficeAct): OfficeAct['fields'] {
  return Object.fromEntries(
    Object.entries(fields).filter(([, schema]) => isUuid(schema) && !Type.IsOptional(schema)),
  )
}

/** Without those that need an existing thing, such as a frozen list, when there is none. */
async function findStartable(
  act: Act,
  deps: OfficeDeps,
  acts: readonly OfficeAct[],
): Promise<readonly OfficeAct[]> {
  const choices = await readChoices(act, deps, acts.map(thingsOf))
  return acts.filter((one) => Object.keys(thingsOf(one)).every((name) => choices[name]?.length !== 0))
}
