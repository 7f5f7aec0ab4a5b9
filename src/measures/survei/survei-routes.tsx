import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { sendDownload } from '../../platform/http/download.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { requireActor } from '../../platform/http/session.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { Uuid } from '../../core/perkara/fields.ts'
import { ReviewPage } from './review-page.tsx'
import { openReviews, reviewTautan } from './review-tautan.ts'
import { FILES } from './survei-files.ts'
import { auditSurvei, getSurvei, PENELITI } from './survei-store.ts'

const PATH = '/petugas/survei/:survei_id'
const params = Type.Object({ survei_id: Uuid })
const FileParams = Type.Object({
  survei_id: Uuid,
  nama: Type.Enum(Object.keys(FILES) as (keyof typeof FILES)[]),
})
/** A judgement is named by the family's area and number: `12-7`. */
const FAMILY = /^(\d{1,6})-(\d{1,7})$/

/** The researchers' files, and the page where they review links. All else is derived from the acts. */
export function surveiRoutes(deps: ActDeps): (app: FastifyInstance) => void {
  const run = <T,>(request: FastifyRequest, handle: (act: Act) => Promise<T>) => {
    const actor = requireActor(request)
    if (!PENELITI.some((peran) => peran === actor.peran)) throw new Problem('sesi.peran_salah')
    return runAct(deps, actor, handle)
  }
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    const querystring = Type.Object({ blok: Type.Optional(Type.String({ pattern: '^[0-9]{1,6}$' })) })
    routes.get(
      `${PATH}/berkas/:nama`,
      { schema: { params: FileParams, querystring } },
      async (request, reply) => {
        const { survei_id, nama } = request.params
        const file = await run(request, async (act) => {
          const survei = await getSurvei(act, survei_id)
          await auditSurvei(act, 'takeFile', survei, { nama })
          return FILES[nama](act, survei, Number(request.query.blok))
        })
        return sendDownload(reply, { ...file, name: nama })
      },
    )
    routes.get(`${PATH}/telaah`, { schema: { params } }, async (request, reply) => {
      const html = await run(request, async (act) => {
        const survei = await getSurvei(act, request.params.survei_id)
        const found = await openReviews(act, survei)
        const context = pageContext(request)
        return renderPage(
          <ReviewPage context={context} survei={survei} peristiwa_id={uuid7(act.now)} {...found} />,
        )
      })
      return sendAnswer(reply, htmlAnswer(html))
    })
    const body = Type.Record(Type.String(), Type.String({ maxLength: 36 }))
    routes.post(`${PATH}/telaah`, { schema: { params, body } }, async (request, reply) => {
      const { survei_id } = request.params
      const telaah_tautan = Object.entries(request.body).flatMap(([name, tautan]) => {
        const [, blok, nomor] = FAMILY.exec(name) ?? []
        return blok ? [{ blok: Number(blok), nomor: Number(nomor), tautan }] : []
      })
      const sent = { peristiwa_id: request.body['peristiwa_id'] ?? '', survei_id, telaah_tautan }
      await run(request, async (act) => telaah_tautan.length > 0 && reviewTautan.call(act, sent))
      return sendAnswer(reply, redirectAnswer(`/petugas/survei/${survei_id}/telaah`))
    })
  }
}
