import type { FastifyInstance, FastifyRequest } from 'fastify'
import { isSilenced } from '../../../core/kabar/silence.ts'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import { htmlAnswer, redirectAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { addFeaturePage, addOfficerRoute } from '../../../platform/http/officer-route.ts'
import type { ActDeps, Act } from '../../../platform/audit/act.ts'
import { uuid7, uuidFrom } from '../../../platform/lib/uuid.ts'
import { takesNoCalls } from '../../../core/penduduk/akomodasi/akomodasi.ts'
import { formatInstructions } from '../../../core/penduduk/akomodasi/instructions.ts'
import { openIndividu } from '../../../core/penduduk/open-individu.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import {
  PANGGILAN,
  PanggilanDaftarPage,
  CallRevokedPage,
  type PanggilanIsian,
  PanggilanPage,
} from './callback-pages.tsx'
import {
  getPanggilan,
  CALL_RESULTS,
  listPanggilan,
  listContradicted,
  recordPanggilan,
  PERAN_PANGGILAN,
  waysOf,
} from './callback-store.ts'
import { revokeConsent } from '../client/revoke-persetujuan.ts'
import { takeHanded } from '../../../core/perkara/act.ts'

interface CallDeps extends ActDeps {
  wilayah: WilayahList
}

const Params = Type.Object({
  perkara_id: Type.String({ pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' }),
})
const Short = Type.Optional(Type.String({ maxLength: 20 }))
/** The channel of a withdrawal, by the way in which the client was asked. */
const REVOKED_BY = { telepon: 'telepon', video: 'telepon', tertulis: 'surat', kunjungan: 'loket' } as const
const Body = Type.Object({ cara: Short, hasil: Short })

/**
 * Pages for the verifikator: GET /petugas/panggilan (list of people to call back), GET and POST .../:perkara_id
 * (contact data, and the client's answer), POST .../cabut (the client withdraws consent). They are in Indonesian; the
 * paths of other languages redirect to them.
 */
export function panggilanPetugasRoutes(deps: CallDeps): (app: FastifyInstance) => void {
  return (app) => {
    const peran = [PERAN_PANGGILAN]
    const one = { path: `${PANGGILAN}/:perkara_id`, peran, params: Params }
    addFeaturePage(app, deps, {
      path: PANGGILAN,
      peran,
      isIndonesian: true,
      async show(act, { request }) {
        const lists = { menunggu: await listPanggilan(act), contradicted: await listContradicted(act) }
        return <PanggilanDaftarPage {...propsOf(deps, act, request)} {...lists} />
      },
    })
    addFeaturePage(app, deps, {
      ...one,
      isIndonesian: true,
      show: (act, { params, request }) => look(deps, act, request, params.perkara_id),
    })
    addOfficerRoute(app, deps, {
      ...one,
      method: 'POST',
      body: Body,
      async answer(act, { params: { perkara_id }, body, request }) {
        const cara = waysOf(await getPanggilan(act, perkara_id)).find((way) => way === body.cara)
        const hasil = CALL_RESULTS.find((result) => result === body.hasil)
        if (!cara || !hasil) {
          const page = await look(deps, act, request, perkara_id, { cara: cara ?? '', hasil: hasil ?? '' })
          return htmlAnswer(renderPage(page), 422)
        }
        const sent = { peristiwa_id: uuidFrom(perkara_id, cara, hasil), perkara_id, cara, hasil }
        await recordPanggilan.call(act, sent)
        return redirectAnswer(`${PANGGILAN}/${perkara_id}`)
      },
    })
    addOfficerRoute(app, deps, {
      ...one,
      path: `${one.path}/cabut`,
      method: 'POST',
      async answer(act, { params, request }) {
        const { perkara_id, cara } = await getPanggilan(act, params.perkara_id)
        const lewat = REVOKED_BY[cara ?? 'kunjungan']
        const tanda = await takeHanded(act, revokeConsent, {
          peristiwa_id: uuid7(act.now),
          perkara_id,
          lewat,
        })
        return htmlAnswer(renderPage(<CallRevokedPage context={pageContext(request)} tanda={tanda} />))
      },
    })
  }
}

/** One call-back with the client's name, telephone number and address. Opening them is logged in the jejak. */
async function look(
  deps: CallDeps,
  act: Act,
  request: FastifyRequest,
  perkara_id: string,
  isian?: PanggilanIsian,
): Promise<VNode> {
  const panggilan = await getPanggilan(act, perkara_id)
  const opened = await openIndividu(act, panggilan.individu_id, 'panggilan', perkara_id)
  const isSilent = await isSilenced(act, opened.telepon ?? '')
  const isWritten = opened.telepon !== null && takesNoCalls(panggilan.akomodasi)
  const number = isWritten ? `${opened.telepon} (jangan telepon suara)` : opened.telepon
  const telepon = isSilent ? 'Jangan telepon atau kirimi pesan' : number
  const klien = { ...opened, telepon, instructions: formatInstructions(act, panggilan.akomodasi) }
  const props = { ...propsOf(deps, act, request), panggilan, klien, isian }
  return <PanggilanPage {...props} hasError={isian !== undefined} />
}

function propsOf({ wilayah }: CallDeps, act: Act, request: FastifyRequest) {
  const namaDesa = (kode: string) => wilayah.nama(kode)
  return { context: pageContext(request), now: act.now, namaDesa }
}
