import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { takeHanded } from '../../core/perkara/act.ts'
import {
  listPanggilan,
  PERAN_PANGGILAN,
  recordPanggilan,
} from '../../fieldwork/pendamping/callback/callback-store.ts'
import { revokeConsent } from '../../fieldwork/pendamping/client/revoke-persetujuan.ts'
import type { OfficeDeps } from '../office/frame/office.ts'
import { Id, onlyFor, runAdapted } from './adapt.ts'
import { USULAN_CODES } from './keberatan-routes.ts'

const params = Type.Object({ usulan_id: Id })
const Text = Type.String()
const Calls = Type.Array(
  Type.Object({ usulan_id: Text, tiket: Text, kode_desa: Text, sebab: Type.Array(Text), created_at: Text }),
)
const Receipt = Type.Object({ tiket: Text, pin: Text })

/** GET /panggilan (whom to call back), POST /panggilan/:usulan_id (what they said) and POST /persetujuan/:usulan_id/cabut. */
export function addPanggilanRoutes(app: FastifyInstance, deps: OfficeDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const calling = onlyFor([PERAN_PANGGILAN])
  routes.get('/panggilan', { ...calling, schema: { response: { 200: Calls } } }, async (request, reply) => {
    const calls = await runAdapted(deps, request, USULAN_CODES, listPanggilan)
    const told = calls.map(({ perkara_id: usulan_id, tiket, kode_desa, sebab, created_at }) => {
      return { usulan_id, tiket, kode_desa, sebab, created_at: created_at.toISOString() }
    })
    return reply.send(told)
  })
  const Said = Type.Object({ cara: recordPanggilan.fields.cara, hasil: recordPanggilan.fields.hasil })
  routes.post(
    '/panggilan/:usulan_id',
    { ...calling, schema: { params, body: Said } },
    async (request, reply) => {
      const { cara, hasil } = request.body
      const sent = { perkara_id: request.params.usulan_id.toLowerCase(), cara, hasil }
      const [verdict] = await runAdapted(deps, request, USULAN_CODES, (act) =>
        recordPanggilan.call({ ...act, mayWait: true }, { ...sent, peristiwa_id: uuid7(act.now) }),
      )
      // this answer has no body
      if (verdict?.menunggu) void reply.header('Setara-Menunggu', verdict.menunggu)
      return reply.code(204).send()
    },
  )
  const schema = {
    params,
    body: Type.Object({ lewat: revokeConsent.fields.lewat }),
    response: { 200: Receipt },
  }
  routes.post('/persetujuan/:usulan_id/cabut', { ...onlyFor(revokeConsent.oleh), schema }, (request) => {
    const sent = { perkara_id: request.params.usulan_id.toLowerCase(), lewat: request.body.lewat }
    return runAdapted(deps, request, USULAN_CODES, (act) =>
      takeHanded(act, revokeConsent, { ...sent, peristiwa_id: uuid7(act.now) }),
    )
  })
}
