import type { FastifyInstance } from 'fastify'
import { runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { lookAgreement, AGREEMENT_READERS } from '../../../benefits/penetapan/look-agreement.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { OfficePage } from '../frame/frame.tsx'
import { readFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { Sections } from '../frame/sections.tsx'
import { say } from '../frame/words.ts'

/** GET /petugas/mutu: how far blind interviews and visits agree. */
export function addAgreementPage(scope: FastifyInstance, deps: OfficeDeps): void {
  scope.get('/petugas/mutu', async (request, reply) => {
    const actor = requireActor(request)
    if (!AGREEMENT_READERS.some((peran) => peran === actor.peran)) throw new Problem('sesi.peran_salah')
    const html = await runAct(deps, actor, async (act) => {
      const frame = await readFrame(act, deps, atOf(request))
      return renderPage(
        <OfficePage frame={frame} title={say('mutu')}>
          <h1>{say('mutu')}</h1>
          <p class="dim">{say('mutu.petunjuk')}</p>
          <Sections sections={await lookAgreement(act)} />
        </OfficePage>,
      )
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
}
