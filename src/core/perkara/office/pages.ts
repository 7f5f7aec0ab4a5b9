import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { INBOX } from '../queue/queue-address.ts'
import { isOffered } from '../act-roles.ts'
import {
  hasOwnPage,
  isDerived,
  isTypable,
  kindsOf,
  officeActsOf,
  sectionsOf,
  type Declared,
} from './declared.ts'
import { isOfProgram } from './moved.ts'
import { findTurns } from '../queue/queue-store.ts'
import { createMemo } from '../../../platform/lib/memory/memoize.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { isActOnLaptop } from '../../../platform/db/installation/laptop.ts'
import { VILLAGE_PAGES, villagePostOf } from '../../petugas/village-preset.ts'

/** The pages that an officer's role works on, each once. It asks no database. */
export function listPages(act: Act, deps: Declared): MenuLink[] {
  if (isVillageRegister(act))
    return VILLAGE_PAGES[villagePostOf(act.actor)]
      .filter((page) => page !== 'kartu' || !isActOnLaptop(act))
      .map((page) => ({ href: `/petugas/${page}`, text: say(`register_desa.menu.${page}`) }))
  const sections = sectionsOf(act, deps).filter(
    ({ path, isRare, begins }) => !isRare && !begins && path.startsWith('/petugas/'),
  )
  const hasInbox = kindsOf(deps.acts).some(
    ({ acts }) =>
      findTurns(act, acts).length > 0 ||
      acts.some((one) => one.begin && isOffered(one, act) && isTypable(one, deps)),
  )
  const pages = [
    ...sections
      .filter(({ path }) => !path.includes('#'))
      .map(({ path, nama }) => ({ href: path, text: say(nama) })),
    ...(hasInbox ? [{ href: INBOX, text: say('kotak_tugas') }] : []),
    ...listNouns(act, deps).map((noun) => ({ href: `/petugas/${noun}`, text: say(`noun.${noun}`) })),
    // a section with a fragment gives a page to a role that only reads it
    ...sections.map(({ path, nama }) => ({ href: path.replace(/#.*/, ''), text: say(nama) })),
  ]
  return pages.filter(({ href }, n) => pages.findIndex((page) => page.href === href) === n)
}

/** Those of them that show all programmes together. The list of programmes leads to them. */
export function listAcross(act: Act, deps: Declared): MenuLink[] {
  return listPages(act, deps).filter(({ href }) => isOfProgram(href))
}

const knownNouns = createMemo<readonly string[]>()

/** Nouns that no section names, and that have something to show: existing data, or a form to start. */
export function listNouns(act: Act, deps: Declared): readonly string[] {
  return knownNouns(deps, `${act.actor.peran} ${act.luar.join()}`, () => {
    const shown = officeActsOf(deps.acts)
      .filter((one) => isOffered(one, act) && isDerived(one.noun, deps) && !hasOwnPage(one.noun, deps))
      .filter((one) => one.noun in deps.nouns || isTypable(one, deps))
    return [...new Set(shown.map(({ noun }) => noun))]
  })
}

export interface MenuLink {
  href: string
  text: string
  jumlah?: number
}
