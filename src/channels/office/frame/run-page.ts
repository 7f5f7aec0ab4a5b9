import type { FastifyRequest } from 'fastify'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { showAsChosen } from '../../../platform/http/office-language.ts'
import { requireActor } from '../../../platform/http/session.ts'

/**
 * Reads and renders a page in the language that the officer chose. A page that is read with `runAct` stays Indonesian
 * inside the frame, which says so.
 */
export function runPage(
  deps: ActDeps,
  request: FastifyRequest,
  show: (act: Act) => Promise<string>,
): Promise<string> {
  return showAsChosen(request, () => runAct(deps, requireActor(request), show))
}
