import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { YEAR_S } from '../../../platform/lib/duration.ts'
import { nullIfWorkerLost } from '../../../platform/db/outage.ts'
import { htmlAnswer, imageAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Kantor } from '../../../core/petugas/kantor-store.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { addressOf, BAHASA, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { PlaceChooser, SearchBody } from '../place/choose-place.tsx'
import type { PlaceAsker } from '../place/place-pages.tsx'
import { KANTOR_DESA, KantorDesaPage, KantorListPage } from './kantor-pages.tsx'
import { readSigns, type SignDeps } from './sign-routes.ts'

export interface KantorDeps {
  wilayah: WilayahList
  /** The contact data of all social offices that have some, or of this place's. */
  listKantor(wilayah?: string): Promise<Kantor[]>
  findKantorDesa(kode_desa: string): Promise<Kantor | null>
  /** A logo as JPEG. */
  findLogo(logo_id: string): Promise<Buffer | null>
}

const KEEP_S = 60
const Short = Type.Optional(Type.String({ maxLength: 20 }))

/** A new logo has another name. */
const KEEP_LOGO_S = YEAR_S

/** GET /logo/:logo_id: the logo of the office that runs the service. */
function addLogoRoute(app: FastifyInstance, { findLogo }: KantorDeps): void {
  const schema = { params: Type.Object({ logo_id: Uuid }) }
  app.withTypeProvider<TypeBoxTypeProvider>().get('/logo/:logo_id', { schema }, async ({ params }, reply) => {
    const logo = await findLogo(params.logo_id)
    if (logo === null) throw new Problem('halaman.tidak_ada')
    const headers = {
      ...imageAnswer(logo).headers,
      'cache-control': `public, max-age=${KEEP_LOGO_S}, immutable`,
    }
    return sendAnswer(reply, { status: 200, headers, body: logo })
  })
}

/** /bantuan/kantor: the social offices. /bantuan/kantor/desa: the office of a village, which is chosen or in the link. */
export function addKantorRoutes(app: FastifyInstance, deps: KantorDeps & SignDeps): void {
  const { wilayah, listKantor, findKantorDesa } = deps
  addLogoRoute(app, deps)
  const tempat = new PlaceChooser(wilayah)
  for (const bahasa of BAHASA) {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    const query = { schema: { querystring: Type.Object({ wilayah: Short, di: Short }) } }
    routes.get(addressOf(bahasa, '/bantuan/kantor'), query, async (request, reply) => {
      const list = await listKantor().catch(nullIfWorkerLost)
      // The list needs each worker of a cluster. A village's page needs one, and names the social office too.
      if (!list) return sendAnswer(reply, redirectAnswer(addressOf(bahasa, KANTOR_DESA)))
      const chosen = list.find(({ kode_kabkota }) => kode_kabkota === request.query.wilayah)
      const nameOf = (kode: string) => wilayah.nama(kode)
      const signs = await readSigns(deps, request, 'kantor')
      const page = <KantorListPage {...{ context: pageContext(request), list, chosen, nameOf, signs }} />
      return sendAnswer(reply, htmlAnswer(renderPage(page), 200, KEEP_S))
    })
    const path = addressOf(bahasa, KANTOR_DESA)
    const asal = askerOf(bahasa)
    routes.get(path, query, async (request, reply) => {
      const context = pageContext(request)
      const chosen = tempat.ask(context, asal, request.query)
      if ('page' in chosen) return sendAnswer(reply, htmlAnswer(renderPage(chosen.page), chosen.status))
      const { kode } = chosen
      const [dinas] = await listKantor(kode)
      const shown = { context, dinas, tempat: wilayah.path(kode).toReversed().join(', ') }
      const page = <KantorDesaPage {...shown} desa={await findKantorDesa(kode)} />
      return sendAnswer(reply, htmlAnswer(renderPage(page), 200, KEEP_S))
    })
    routes.get(`${path}/desa`, async (_request, reply) => sendAnswer(reply, redirectAnswer(path)))
    routes.post(`${path}/desa`, { schema: { body: SearchBody } }, async (request, reply) => {
      const { status, page } = tempat.search(pageContext(request), asal, request.body)
      return sendAnswer(reply, htmlAnswer(renderPage(page), status))
    })
  }
}

function askerOf(bahasa: Bahasa): PlaceAsker {
  const { judul, kata } = wordsIn(bahasa).bantuan.kantorDesa
  const path = KANTOR_DESA
  return { path, judul, pembuka: kata, kembali: '/bantuan/kantor', mulai: path }
}
