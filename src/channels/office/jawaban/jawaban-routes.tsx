import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { getJawaban } from '../../../benefits/jawaban/jawaban-store.ts'
import { JAWABAN_PAGE, pageOfJawaban } from '../../../benefits/jawaban/jawaban.ts'
import { isStale, recordJawaban, takeBackJawaban } from '../../../benefits/jawaban/record-jawaban.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { readUsul } from '../forms/read-usul.ts'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { JawabanPage } from './jawaban-page.tsx'
import { lookDifferences, lookSummary } from './jawaban-sections.ts'
import { hasPart, type OfficeDeps } from '../frame/office.ts'

const schema = {
  params: Type.Object({ jawaban_id: Uuid }),
  querystring: Type.Object({
    efek: Type.Optional(Type.String({ maxLength: 40 })),
    sesudah: Type.Optional(Type.Integer({ minimum: 0, maximum: 1e9 })),
  }),
}

/** GET /petugas/jawaban/:jawaban_id: what an answer of the ministry changes, before it is recorded and afterwards. */
export function addJawabanPage(scope: FastifyInstance, deps: OfficeDeps): void {
  scope
    .withTypeProvider<TypeBoxTypeProvider>()
    .get(`${JAWABAN_PAGE}/:jawaban_id`, { schema }, async (request, reply) => {
      const actor = requireActor(request)
      if (!hasPart(recordJawaban, actor.peran)) throw new Problem('sesi.peran_salah')
      const html = await runAct(deps, actor, async (act) => {
        const jawaban = await getJawaban(act, request.params.jawaban_id)
        const frame = await readFrame(act, deps, atOf(request))
        const prepared = await readUsul(act, deps, [recordJawaban, takeBackJawaban])
        const usulList = prepared.filter(({ page }) => page === pageOfJawaban(jawaban))
        const isOld = jawaban.tahap === 'siap' && (await isStale(act, jawaban))
        const mayPrepare =
          actor.peran === 'verifikator' &&
          act.luar.includes('kementerian') &&
          usulList.every((one) => one.sebab_penolakan !== null)
        const sections = [
          ...lookSummary(jawaban, deps.wilayah),
          ...(await lookDifferences(act, jawaban, request.query)),
        ]
        return renderPage(
          <JawabanPage
            frame={frame}
            jawaban={jawaban}
            sections={sections}
            usulList={usulList}
            isStale={isOld}
            mayPrepare={mayPrepare}
          />,
        )
      })
      return sendAnswer(reply, htmlAnswer(html))
    })
}
