import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { ActDeps } from '../../platform/audit/act.ts'
import { redirectAnswer } from '../../platform/http/answer.ts'
import { addFeaturePage, addOfficerRoute } from '../../platform/http/officer-route.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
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
  return (app) => {
    addOfficerRoute(app, deps, {
      path: `${PATH}/berkas/:nama`,
      peran: PENELITI,
      params: FileParams,
      query: Type.Object({ blok: Type.Optional(Type.String({ pattern: '^[0-9]{1,6}$' })) }),
      async answer(act, { params: { survei_id, nama }, query }) {
        const survei = await getSurvei(act, survei_id)
        await auditSurvei(act, 'takeFile', survei, { nama })
        return { ...(await FILES[nama](act, survei, Number(query.blok))), name: nama }
      },
    })
    const review = { path: `${PATH}/telaah`, peran: PENELITI, params }
    addFeaturePage(app, deps, {
      ...review,
      isIndonesian: true,
      async show(act, { params: { survei_id }, context }) {
        const survei = await getSurvei(act, survei_id)
        const found = await openReviews(act, survei)
        return <ReviewPage context={context} survei={survei} peristiwa_id={uuid7(act.now)} {...found} />
      },
    })
    addOfficerRoute(app, deps, {
      ...review,
      method: 'POST',
      body: Type.Record(Type.String(), Type.String({ maxLength: 36 })),
      async answer(act, { params: { survei_id }, body }) {
        const telaah_tautan = Object.entries(body).flatMap(([name, tautan]) => {
          const [, blok, nomor] = FAMILY.exec(name) ?? []
          return blok ? [{ blok: Number(blok), nomor: Number(nomor), tautan }] : []
        })
        const sent = { peristiwa_id: body['peristiwa_id'] ?? '', survei_id, telaah_tautan }
        if (telaah_tautan.length > 0) await reviewTautan.call(act, sent)
        return redirectAnswer(`/petugas/survei/${survei_id}/telaah`)
      },
    })
  }
}
