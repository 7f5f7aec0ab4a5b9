import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { type Answer, htmlAnswer, redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { requireActor } from '../../platform/http/session.ts'
import { type ActDeps, type Act, runAct } from '../../platform/audit/act.ts'
import { uuid7, uuidFrom } from '../../platform/lib/uuid.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { renderPage } from '../../platform/web/page.tsx'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import {
  PANGGILAN,
  PanggilanDaftarPage,
  CallRevokedPage,
  type PanggilanIsian,
  PanggilanPage,
} from './callback-pages.tsx'
import {
  CALL_WAYS,
  getPanggilan,
  CALL_RESULTS,
  listPanggilan,
  listContradicted,
  recordPanggilan,
} from './callback-store.ts'
import { revokeConsent } from './revoke-persetujuan.ts'
import { takeHanded } from '../../core/perkara/act.ts'

interface CallDeps extends ActDeps {
  wilayah: WilayahList
}

const Params = Type.Object({
  perkara_id: Type.String({ pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' }),
})
const Short = Type.Optional(Type.String({ maxLength: 20 }))
const Body = Type.Object({ cara: Short, hasil: Short })

/**
 * Pages for the verifikator: GET /petugas/panggilan (list of people to call back), GET and POST .../:perkara_id
 * (contact data, and the client's answer), POST .../cabut (the client withdraws consent). They are in Indonesian; the
 * paths of other languages redirect to them.
 */
export function panggilanPetugasRoutes(deps: CallDeps): (app: FastifyInstance) => void {
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    const path = `${PANGGILAN}/:perkara_id`
    routes.get(PANGGILAN, async (request, reply) => {
      const page = await runAct(deps, requireActor(request), async (act) => {
        const lists = { menunggu: await listPanggilan(act), contradicted: await listContradicted(act) }
        return <PanggilanDaftarPage {...propsOf(deps, act, request)} {...lists} />
      })
      return sendAnswer(reply, htmlAnswer(renderPage(page)))
    })
    routes.get(path, { schema: { params: Params } }, async (request, reply) =>
      sendAnswer(reply, await look(deps, request, request.params.perkara_id)),
    )
    routes.post(path, { schema: { params: Params, body: Body } }, async (request, reply) => {
      const { perkara_id } = request.params
      const cara = CALL_WAYS.find((one) => one === request.body.cara)
      const hasil = CALL_RESULTS.find((one) => one === request.body.hasil)
      if (!cara || !hasil)
        return sendAnswer(
          reply,
          await look(deps, request, perkara_id, { cara: cara ?? '', hasil: hasil ?? '' }),
        )
      const sent = { peristiwa_id: uuidFrom(perkara_id, cara, hasil), perkara_id, cara, hasil }
      await runAct(deps, requireActor(request), (act) => recordPanggilan.call(act, sent))
      return sendAnswer(reply, redirectAnswer(`${PANGGILAN}/${perkara_id}`))
    })
    routes.post(`${path}/cabut`, { schema: { params: Params } }, async (request, reply) => {
      const tanda = await runAct(deps, requireActor(request), async (act) => {
        const { perkara_id, cara } = await getPanggilan(act, request.params.perkara_id)
        const lewat = cara === 'telepon' ? 'telepon' : 'loket'
        return takeHanded(act, revokeConsent, { peristiwa_id: uuid7(act.now), perkara_id, lewat })
      })
      const page = <CallRevokedPage context={pageContext(request)} tanda={tanda} />
      return sendAnswer(reply, htmlAnswer(renderPage(page)))
    })
  }
}

/** One call-back with the client's name, telephone number and address. Opening them is logged in the jejak. */
async function look(
  deps: CallDeps,
  request: FastifyRequest,
  perkara_id: string,
  isian?: PanggilanIsian,
): Promise<Answer> {
  const page = await runAct(deps, requireActor(request), async (act) => {
    const panggilan = await getPanggilan(act, perkara_id)
    const klien = await openIndividu(act, panggilan.individu_id, 'panggilan', perkara_id)
    const props = { ...propsOf(deps, act, request), panggilan, klien, isian }
    return <PanggilanPage {...props} hasError={isian !== undefined} />
  })
  return htmlAnswer(renderPage(page), isian === undefined ? 200 : 422)
}

function propsOf({ wilayah }: CallDeps, act: Act, request: FastifyRequest) {
  const namaDesa = (kode: string) => wilayah.nama(kode)
  return { context: pageContext(request), now: act.now, namaDesa }
}
