import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { getJawaban } from '../jawaban-store.ts'
import { JAWABAN_PAGE, pageOfJawaban } from '../jawaban.ts'
import { isStale, recordJawaban, takeBackJawaban } from '../record-jawaban.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import { showJawaban } from './jawaban-page.tsx'
import { lookDifferences, lookSummary } from './jawaban-sections.ts'
import { rolesOf } from '../../../core/perkara/act-roles.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

const Query = Type.Object({
  efek: Type.Optional(Type.String({ maxLength: 40 })),
  sesudah: Type.Optional(Type.Integer({ minimum: 0, maximum: 1e9 })),
})

/** GET /petugas/jawaban/:jawaban_id: what an answer of the ministry changes, before it is recorded and afterwards. */
export function addJawabanPage(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path: `${JAWABAN_PAGE}/:jawaban_id`,
    peran: rolesOf(recordJawaban),
    params: Type.Object({ jawaban_id: Uuid }),
    query: Query,
    isIndonesian: true,
    async show(act, { params, query }) {
      const jawaban = await getJawaban(act, params.jawaban_id)
      const prepared = await deps.readUsul(act, [recordJawaban, takeBackJawaban])
      const usulList = prepared.filter(({ page }) => page?.href === pageOfJawaban(jawaban))
      const isOld = jawaban.tahap === 'siap' && (await isStale(act, jawaban))
      const mayPrepare =
        act.actor.peran === 'verifikator' &&
        act.luar.includes('kementerian') &&
        usulList.every((one) => one.ended)
      const sections = [
        ...lookSummary(jawaban, deps.wilayah),
        ...(await lookDifferences(act, jawaban, query)),
      ]
      return showJawaban({ jawaban, sections, usulList, isStale: isOld, mayPrepare })
    },
  })
}
