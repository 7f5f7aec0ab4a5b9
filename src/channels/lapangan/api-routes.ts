import { hash } from 'node:crypto'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { sql } from 'kysely'
import { Type } from 'typebox'
import { runAct } from '../../platform/audit/act.ts'
import { jsonAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { requireActor, requireRole } from '../../platform/http/session.ts'
import { describeError } from '../../platform/lib/describe-error.ts'
import { LIMITS } from '../../platform/lib/limits.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { Jumlah, Uuid } from '../../core/perkara/fields.ts'
import type { OfficeDeps } from '../office/frame/office.ts'
import { downloadDaftar } from '../../fieldwork/kiriman/tugas/find-tugas.ts'
import { receiveFoto } from '../../fieldwork/kiriman/kiriman-foto.ts'
import { reopenKiriman } from '../../fieldwork/kiriman/reopen-kiriman.ts'
import { getKiriman, listKiriman } from '../../fieldwork/kiriman/kiriman-store.ts'
import { getOwnPonsel, openPonsel } from '../../fieldwork/kiriman/ponsel-store.ts'
import { API } from '../../fieldwork/kiriman/protocol.ts'
import { Sidik } from '../../fieldwork/kiriman/read-kiriman.ts'
import {
  readReceipts,
  receiveKiriman,
  reportPonsel,
  type Sender,
} from '../../fieldwork/kiriman/receive-kiriman.ts'
import { SENDERS } from '../../fieldwork/kiriman/roles.ts'

const PONSEL = `${API}/ponsel/:ponsel_id`
const OfPonsel = Type.Object({ ponsel_id: Uuid })

/** What the field app asks of the server (docs/reference/lapangan.md). */
export function apiRoutes(deps: OfficeDeps): (app: FastifyInstance) => void {
  return (app) => {
    app.register(async (scope) => {
      // before the body is read, so that only officers can upload
      scope.addHook('onRequest', async (request) => void requireRole(request, SENDERS))
      scope.addContentTypeParser('application/octet-stream', { parseAs: 'buffer' }, (_request, body, done) =>
        done(null, body),
      )
      addPonselRoutes(scope, deps)
      addKirimanRoutes(scope, deps)
    })
  }
}

export function senderOf(request: FastifyRequest, deps: OfficeDeps): Sender {
  const onError = (error: unknown) => request.log.error(describeError(error), 'gagal')
  return { deps, actor: requireActor(request), onError }
}

function addPonselRoutes(scope: FastifyInstance, deps: OfficeDeps): void {
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  const device = { body: Type.Object({ perangkat_id: Uuid }) }
  typed.post(`${API}/ponsel`, { schema: device }, async (request, reply) => {
    const ponsel = await runAct(deps, requireActor(request), (act) =>
      openPonsel(act, request.body.perangkat_id),
    )
    return sendAnswer(reply, jsonAnswer(ponsel))
  })
  const list = { params: OfPonsel, body: Type.Object({ punya: Type.Optional(Type.Array(Type.String())) }) }
  typed.post(`${PONSEL}/daftar`, { schema: list, bodyLimit: LIMITS.formBytes }, async (request, reply) => {
    const daftar = await runAct(deps, requireActor(request), async (act) =>
      downloadDaftar(
        act,
        deps.wilayah,
        await getOwnPonsel(act, request.params.ponsel_id),
        request.body.punya ?? [],
      ),
    )
    return sendAnswer(reply, jsonAnswer(daftar))
  })
  const state = { params: OfPonsel, body: Type.Object({ belum_terkirim: Jumlah }) }
  typed.post(`${PONSEL}/keadaan`, { schema: state }, async (request, reply) => {
    const { params, body } = request
    return sendAnswer(
      reply,
      jsonAnswer(await reportPonsel(senderOf(request, deps), params.ponsel_id, body.belum_terkirim)),
    )
  })
}

function addKirimanRoutes(scope: FastifyInstance, deps: OfficeDeps): void {
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  const params = Type.Object({ ponsel_id: Uuid, kiriman_id: Uuid })
  const answers = { schema: { params }, bodyLimit: LIMITS.formBytes }
  typed.post(`${PONSEL}/kiriman/:kiriman_id`, answers, async (request, reply) => {
    const terima_id = await receiveKiriman(senderOf(request, deps), {
      ...request.params,
      bytes: bytesOf(request),
    })
    const [receipt] = await runAct(deps, requireActor(request), async (act) =>
      readReceipts(act, [await getKiriman(act, terima_id)]),
    )
    return sendAnswer(reply, jsonAnswer(receipt))
  })
  typed.post(`${PONSEL}/kiriman/:kiriman_id/buka`, { schema: { params } }, async (request, reply) => {
    const { ponsel_id, kiriman_id } = request.params
    const reopened = await runAct(deps, requireActor(request), async (act) => {
      const where = sql`k.kiriman_id = ${kiriman_id} and k.ponsel_id = ${ponsel_id} and k.tujuan is not null`
      const [row] = await listKiriman(act, where)
      if (!row) throw new Problem('kiriman.tidak_ada')
      return reopenKiriman(act, deps.wilayah, row)
    })
    return sendAnswer(reply, jsonAnswer(reopened))
  })
  const foto = {
    schema: { params: Type.Object({ ...params.properties, sidik: Sidik }) },
    bodyLimit: LIMITS.fotoBytes,
  }
  typed.post(`${PONSEL}/kiriman/:kiriman_id/foto/:sidik`, foto, async (request, reply) => {
    const { ponsel_id, kiriman_id, sidik } = request.params
    const actor = requireActor(request)
    const bytes = bytesOf(request)
    await runAct(deps, actor, (act) => getOwnPonsel(act, ponsel_id))
    if (hash('sha256', bytes) !== sidik) throw new Problem('kiriman.foto_terpotong')
    return sendAnswer(reply, jsonAnswer(await receiveFoto(deps, actor, { ponsel_id, kiriman_id, bytes })))
  })
}

function bytesOf({ body }: FastifyRequest): Buffer {
  if (!Buffer.isBuffer(body)) throw new Problem('masukan.tidak_sah', { isian: 'content-type' })
  return body
}
