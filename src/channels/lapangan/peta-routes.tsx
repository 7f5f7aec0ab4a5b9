import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { runAct } from '../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { KodeDesa } from '../../core/perkara/fields.ts'
import { lookVisits, PERAN_PETA } from '../../measures/peta/look-houses.ts'
import { atOf } from '../office/forms/form-page.tsx'
import { readFrame } from '../office/frame/frame-store.ts'
import { OfficePage } from '../office/frame/frame.tsx'
import type { OfficeDeps } from '../office/frame/office.ts'
import { Sections } from '../office/frame/sections.tsx'
import { say } from '../office/frame/words.ts'
import { requireRole } from './api-routes.ts'

/** GET /petugas/peta/:kode_desa: the visits of one village, due and done. */
export function addPetaPage(scope: FastifyInstance, deps: OfficeDeps): void {
  const schema = { params: Type.Object({ kode_desa: KodeDesa }) }
  scope
    .withTypeProvider<TypeBoxTypeProvider>()
    .get('/petugas/peta/:kode_desa', { schema }, async (request, reply) => {
      const { kode_desa } = request.params
      const html = await runAct(deps, requireRole(request, PERAN_PETA), async (act) => {
        if (!deps.wilayah.isDesa(kode_desa)) throw new Problem('halaman.tidak_ada')
        if (act.actor.ditelaah || !act.actor.tugas.some((kode) => kode_desa.startsWith(kode)))
          throw new Problem('sesi.di_luar_wilayah')
        const title = say('peta.desa', {
          desa: deps.wilayah.path(kode_desa).slice(-2).toReversed().join(', '),
        })
        return renderPage(
          <OfficePage frame={await readFrame(act, deps, atOf(request))} title={title}>
            <h1>{title}</h1>
            <p class="dim">{say('peta.catatan')}</p>
            <Sections sections={await lookVisits(act, kode_desa)} />
          </OfficePage>,
        )
      })
      return sendAnswer(reply, htmlAnswer(html))
    })
}
