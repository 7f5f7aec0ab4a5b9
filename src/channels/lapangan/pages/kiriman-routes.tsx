import { hash } from 'node:crypto'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { runAct } from '../../../platform/audit/act.ts'
import { imageAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { limitToFile } from '../../../platform/http/upload.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { PERAN_FOTO } from '../../../core/foto/foto.ts'
import { readFoto } from '../../../core/foto/read-foto.ts'
import type { SentBody } from '../../office/forms/take-form.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../../office/frame/office.ts'
import { openFotoKiriman, storeFoto } from '../../../fieldwork/kiriman/kiriman-foto.ts'
import { showKiriman } from './kiriman-page.tsx'
import { getKiriman } from '../../../fieldwork/kiriman/kiriman-store.ts'
import { INBOX } from '../../../fieldwork/kiriman/look-kiriman.ts'
import { SENDERS, SUPERVISORS } from '../../../fieldwork/kiriman/roles.ts'
import { mayAddFoto, viewKiriman } from '../../../fieldwork/kiriman/view-kiriman.ts'

const params = Type.Object({ terima_id: Uuid })
const Result = Type.Enum(['ada', 'kosong', 'bukan_foto', 'terlalu_besar', 'terlalu_rinci', 'cukup', 'ramai'])

/** One submission: what came of it, its photos, and for who settles it both versions. */
export function addKirimanPage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: `${INBOX}/lihat/:terima_id`,
    peran: [...SENDERS, ...SUPERVISORS],
    params,
    query: Type.Object({ foto: Type.Optional(Result) }),
    isIndonesian: true,
    async show(act, { params: { terima_id }, query, frame }) {
      const view = await viewKiriman(act, deps.wilayah, terima_id)
      return showKiriman({ frame, view, foto: query.foto, peristiwa_id: uuid7(act.now) })
    },
  })
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  const upload = { schema: { params }, ...limitToFile(LIMITS.fotoBytes) }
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
  addOfficerRoute(scope, deps, {
    path: `${INBOX}/foto/:foto_id`,
    peran: [...PERAN_FOTO, 'perguruan_tinggi'],
    params: Type.Object({ foto_id: Uuid }),
    query: Type.Object({ kecil: Type.Optional(Type.Literal('ya')) }),
    answer: async (act, { params: { foto_id }, query }) =>
      imageAnswer(await openFotoKiriman(act, foto_id, 'foto', query.kecil === 'ya')),
  })
}
