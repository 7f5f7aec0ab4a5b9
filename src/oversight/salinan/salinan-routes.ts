import { Readable } from 'node:stream'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import { Type } from 'typebox'
import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import { sendDownload } from '../../platform/http/download.ts'
import { requireActor } from '../../platform/http/session.ts'
import type { Routes } from '../../core/perkara/declare-feature.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { requireLogged } from '../../benefits/log/require-logged.ts'
import { openSalinan, recordSalinanSent } from './acts.ts'
import { keyOf, SALINAN_PAGE } from './salinan-store.ts'
import { writeSalinan } from './write-salinan.ts'

const schema = { params: Type.Object({ salinan_id: Uuid }) }

/** GET /petugas/salinan/:salinan_id/berkas: a released copy, encrypted to the auditor who asked for it. */
export function salinanRoutes(deps: ActDeps): Routes {
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(`${SALINAN_PAGE}/:salinan_id/berkas`, { schema }, async (request, reply) => {
      const { salinan_id } = request.params
      const { list, kunci_auditor } = await runAct(deps, requireActor(request), (act) =>
        openSalinan(act, salinan_id),
      )
      const { kode_kabkota, program, periode } = list
      await requireLogged(deps, [{ kode_kabkota, program: program ?? '', months: [periode] }])
      await runAct(deps, requireActor(request), (act) => recordSalinanSent(act, salinan_id, kode_kabkota))
      return sendDownload(reply, {
        name: `salinan-${keyOf(list).replaceAll(' ', '-')}.tar.age`,
        type: 'application/octet-stream',
        body: Readable.from(writeSalinan(deps, list, kunci_auditor), { objectMode: false }),
      })
    })
  }
}
