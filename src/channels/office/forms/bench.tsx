import type { FastifyInstance, FastifyRequest } from 'fastify'
import { runAct } from '../../../platform/audit/act.ts'
import { bahasaShown } from '../../../platform/lib/language.ts'
import type { PageProps } from '../../../platform/web/page.tsx'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { addGate } from './expired.tsx'
import { OfficePage } from '../frame/frame.tsx'
import { readFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { addJoinedRedirect } from '../moved-routes.ts'
import { forgetWorkOnForms } from '../work/recall-work.ts'

type Routes = (app: FastifyInstance) => void

/**
 * Officers' pages of other folders, which know nothing of the workbench: each is shown in its frame, with the menu and the
 * search, as if it was one of its own. Whoever is not signed in gets no further than the gate.
 */
export function inBench(deps: OfficeDeps, routes: readonly Routes[]): Routes {
  return (app) => {
    app.register(async (scope) => {
      addGate(scope)
      addJoinedRedirect(scope)
      forgetWorkOnForms(scope, deps)
      scope.addHook('preHandler', (request) => prepareBench(request, deps))
      for (const add of routes) add(scope)
    })
  }
}

async function prepareBench(request: FastifyRequest, deps: OfficeDeps): Promise<void> {
  const { actor, headers } = request
  if (actor === null || !headers.accept?.includes('text/html')) return
  const frame = await runAct(deps, actor, (act) => readFrame(act, deps, request))
  request.bench = ({ judul, hasError, kembali, children }: PageProps) => {
    const { umum } = wordsIn(bahasaShown())
    return (
      <OfficePage frame={frame} title={hasError ? `${umum.galat}: ${judul}` : judul}>
        <div class="plain-page">
          {kembali && kembali !== '/petugas' && <a href={kembali}>{`‹ ${umum.kembali}`}</a>}
          {children}
        </div>
      </OfficePage>
    )
  }
}
