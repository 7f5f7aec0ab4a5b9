import { hash } from 'node:crypto'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { runAct } from '../../platform/audit/act.ts'
import { htmlAnswer, imageAnswer, redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { LIMITS } from '../../platform/lib/limits.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { Uuid } from '../../core/perkara/fields.ts'
import { PERAN_FOTO } from '../../intake/usulan/foto.ts'
import { readFoto } from '../../intake/usulan/read-foto.ts'
import { atOf } from '../office/forms/form-page.tsx'
import type { SentBody } from '../office/forms/take-form.ts'
import { readFrame } from '../office/frame/frame-store.ts'
import type { OfficeDeps } from '../office/frame/office.ts'
import { requireRole } from './api-routes.ts'
import { openFotoKiriman, storeFoto } from './kiriman-foto.ts'
import { KirimanPage } from './kiriman-page.tsx'
import { getKiriman } from './kiriman-store.ts'
import { INBOX } from './look-kiriman.ts'
import { SENDERS, SUPERVISORS } from './roles.ts'
import { mayAddFoto, viewKiriman } from './view-kiriman.ts'

const params = Type.Object({ terima_id: Uuid })
const Result = Type.Enum(['ada', 'kosong', 'bukan_foto', 'terlalu_besar', 'cukup', 'ramai'])

/** One submission: what came of it, its photos, and for who settles it both versions. */
export function addKirimanPage(scope: FastifyInstance, deps: OfficeDeps): void {
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { params, querystring: Type.Object({ foto: Type.Optional(Result) }) }
  typed.get(`${INBOX}/lihat/:terima_id`, { schema }, async (request, reply) => {
    const html = await runAct(deps, requireRole(request, [...SENDERS, ...SUPERVISORS]), async (act) => {
      const view = await viewKiriman(act, deps.wilayah, request.params.terima_id)
      const frame = await readFrame(act, deps, atOf(request))
      return renderPage(
        <KirimanPage frame={frame} view={view} foto={request.query.foto} peristiwa_id={uuid7(act.now)} />,
      )
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
  const upload = { schema: { params }, bodyLimit: 2 * LIMITS.fotoBytes }
  typed.post(`${INBOX}/lihat/:terima_id/foto`, upload, async (request, reply) => {
    const actor = requireRole(request, ['petugas_lapangan', 'perguruan_tinggi'])
    const { terima_id } = request.params
    await runAct(deps, actor, async (act) => {
      if (!mayAddFoto(act, await getKiriman(act, terima_id))) throw new Problem('kiriman.tidak_ada')
    })
    const { foto, label } = (request.body ?? {}) as SentBody
    const bytes = Buffer.isBuffer(foto) ? foto : Buffer.alloc(0)
    const read = await readFoto(bytes)
    if (!('galat' in read)) {
      const sent = { label: String(label), sidik: hash('sha256', bytes), picture: read }
      await runAct(deps, actor, (act) => storeFoto(act, terima_id, sent))
    }
    return sendAnswer(
      reply,
      redirectAnswer(`${INBOX}/lihat/${terima_id}?foto=${'galat' in read ? read.galat : 'ada'}`),
    )
  })
  const picture = {
    params: Type.Object({ foto_id: Uuid }),
    querystring: Type.Object({ kecil: Type.Optional(Type.Literal('ya')) }),
  }
  typed.get(`${INBOX}/foto/:foto_id`, { schema: picture }, async (request, reply) => {
    const jpeg = await runAct(deps, requireRole(request, [...PERAN_FOTO, 'perguruan_tinggi']), (act) =>
      openFotoKiriman(act, request.params.foto_id, 'foto', request.query.kecil === 'ya'),
    )
    return sendAnswer(reply, imageAnswer(jpeg))
  })
}
