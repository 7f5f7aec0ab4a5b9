import { say, showIn } from '../../../platform/lib/language.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { PROGRAMS } from '../../../benefits/program/load-programs.ts'
import { lookPrograms } from '../../../benefits/program/look-program.ts'
import { publishProgram } from '../../../benefits/program/publish-program.ts'
import { keepReadable, readPrograms } from '../../../benefits/program/published-store.ts'
import { readUsul } from '../forms/read-usul.ts'
import { hasPart, type OfficeDeps } from '../frame/office.ts'
import type { Part } from '../parts/part.ts'

/** Every programme that refers to this register, and changes that wait for the minister. Rules are no secret. */
export function programPart(deps: OfficeDeps): Part {
  return {
    name: 'program',
    mayOpen: () => true,
    async show(act) {
      const periode = periodeOf(act.now)
      const inForce = await readPrograms(act, periode)
      const ended = keepReadable(act, PROGRAMS).filter(
        (one) => !inForce.some(({ program }) => program === one.program),
      )
      const mayPropose = hasPart(publishProgram, act.actor.peran)
      return {
        title: say('program.judul'),
        hint: say('program.kata'),
        sections: [showIn('id', () => lookPrograms([...inForce, ...ended], periode))],
        usulList: mayPropose ? await readUsul(act, deps, [publishProgram]) : [],
      }
    },
  }
}
