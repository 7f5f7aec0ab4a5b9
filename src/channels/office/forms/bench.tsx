import type { FastifyInstance, FastifyRequest } from 'fastify'
import { runAct, type ActDeps } from '../../../platform/audit/act.ts'
import { bahasaShown } from '../../../platform/lib/language.ts'
import type { PageProps } from '../../../platform/web/page.tsx'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { addGate } from './expired.tsx'
import { OfficePage } from '../frame/frame.tsx'
import { readFrame, type OfficeFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { forgetWorkOnForms } from '../frame/recall-work.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import type { Declared } from '../../../core/perkara/office/declared.ts'
import { acceptForms } from '../../../platform/http/upload.ts'
import { readUsul } from './read-usul.ts'
import { readChoices } from './choices.ts'
import { Fields } from './fields.tsx'
import { Again } from './again.tsx'
import { forgetCasesOnForms } from '../frame/recall-cases.ts'

type Routes = (app: FastifyInstance) => void

/**
 * Officers' pages of other folders, which know nothing of the workbench: each is shown in its frame, with the menu and the
 * search, as if it was one of its own. Whoever is not signed in gets no further than the gate.
 */
export function inBench(deps: OfficeDeps, routes: readonly Routes[]): Routes {
  return (app) => {
    app.register(async (scope) => {
      addGate(scope)
      forgetWorkOnForms(scope, deps)
      forgetCasesOnForms(scope, deps)
      scope.addHook('preHandler', (request) => prepareBench(request, deps))
      for (const add of routes) add(scope)
    })
  }
}

/** Marks the scope of pages that read the frame in their own transaction. */
const OWN_FRAME = 'readsOwnFrame'

/** The channel's part of `PageDeps`. */
export const BENCH_PARTS: Omit<PageDeps<OfficeFrame>, keyof ActDeps | keyof Declared> & ThisType<OfficeDeps> =
  {
    mount(...pages) {
      return (app) => {
        app.register(async (scope) => {
          scope.decorate(OWN_FRAME, true)
          acceptForms(scope)
          for (const add of pages) add(scope, this)
        })
      }
    },
    openFrame(act, request) {
      return readFrame(act, this, request)
    },
    workOf: (frame) => frame,
    drawFrame: (frame, title, body) => (
      <OfficePage frame={frame} title={title}>
        {body}
      </OfficePage>
    ),
    readUsul(act, acts, isMeant) {
      return readUsul(act, this, acts, isMeant)
    },
    readChoices(act, fields) {
      return readChoices(act, this, fields)
    },
    Fields,
    Again,
  }

async function prepareBench(request: FastifyRequest, deps: OfficeDeps): Promise<void> {
  const { actor, headers } = request
  if (actor === null || !headers.accept?.includes('text/html') || request.server.hasDecorator(OWN_FRAME))
    return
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
