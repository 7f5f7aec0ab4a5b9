import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { showIn } from '../../../platform/lib/language.ts'
import { type OfficeAct, takersOf } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { readUsul } from '../forms/read-usul.ts'
import { NounPage } from '../forms/act-page.tsx'
import { readChoices } from '../forms/choices.ts'
import { atOf, type FormRequest } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import {
  isDerived,
  isOffered,
  isReader,
  isStandIn,
  isTypable,
  isUuid,
  type OfficeDeps,
  officeActsOf,
} from '../frame/office.ts'
import { runPage } from '../frame/run-page.ts'
import { WAITING_NOUN } from '../forms/waiting-records.ts'

/** /petugas/{noun}: what exists of something that is not a case. */
export function addNounPages(scope: FastifyInstance, deps: OfficeDeps): void {
  for (const noun of new Set(officeActsOf(deps.acts).map((one) => one.noun)))
    if (isDerived(noun, deps)) addNounPage(scope, deps, noun)
}

function addNounPage(scope: FastifyInstance, deps: OfficeDeps, noun: string): void {
  scope.get(`/petugas/${noun}`, async (request: FormRequest, reply) => {
    const actor = requireActor(request)
    const html = await runPage(deps, request, async (act) => {
      const offered = officeActsOf(deps.acts).filter((one) => isOffered(one, act))
      const acts = offered.filter((one) => one.noun === noun)
      if (acts.length === 0 && !isReader(noun, deps, act)) throw new Problem('sesi.peran_salah')
      // the second of two officers confirms what the first one sent, and starts nothing
      const begun = acts.filter((one) => [undefined, actor.peran].includes(takersOf(one, act.luar).kedua))
      const typable = begun.filter((one) => !one.isFromRow && isTypable(one, deps))
      const frame = await readFrame(act, deps, atOf(request))
      const standIns = offered.filter((one) => isStandIn(one, act.luar))
      const usulList = await readUsul(act, deps, noun === WAITING_NOUN ? standIns : acts)
      const { cari = '' } = request.query
      // the tables of a noun have no English
      const look = (await showIn('id', () => deps.nouns[noun]?.(act, cari))) ?? { sections: [] }
      // a link to one thing searches for its id, which nobody should read
      const typed = Value.Check(Uuid, cari) ? '' : cari
      const find = cari !== '' || look.hasMore ? typed : undefined
      const startable = await findStartable(act, deps, typable)
      return renderPage(
        <NounPage {...{ frame, noun, acts: startable, find, usulList, sections: look.sections }} />,
      )
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
}

/** Without those that need an existing thing, such as a frozen list, when there is none. */
async function findStartable(
  act: Act,
  deps: OfficeDeps,
  acts: readonly OfficeAct[],
): Promise<readonly OfficeAct[]> {
  const needed = new Map(
    acts.map((one) => [
      one,
      Object.fromEntries(
        Object.entries(one.fields).filter(([, schema]) => isUuid(schema) && !Type.IsOptional(schema)),
      ),
    ]),
  )
  const choices = await readChoices(act, deps, [...needed.values()])
  return acts.filter((one) => Object.keys(needed.get(one) ?? {}).every((name) => choices[name]?.length !== 0))
}
