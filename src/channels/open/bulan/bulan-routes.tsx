import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { keep, KEEP_S } from '../keep.ts'
import { type BulanSummary, readPeriodeText } from '../../../measures/published/bulan/bulan.ts'
import { BulanPage, KabkotaPage } from './bulan-pages.tsx'

export interface BulanDeps {
  wilayah: WilayahList
  /** findBulan of bulan-store.ts, bound to its database pool. */
  findBulan: (periode: string, kode_kabkota: string) => Promise<BulanSummary>
  findKabkotaList: (periode: string) => Promise<string[]>
  /** The month that /bulan redirects to. */
  findCurrentPeriode: () => Promise<string>
}

const Params = Type.Object({ periode: Type.String(), kode_kabkota: Type.Optional(Type.String()) })

/** GET /bulan, /bulan/:periode, /bulan/:periode/:kode_kabkota in each language. */
export function addBulanRoutes(app: FastifyInstance, deps: BulanDeps): void {
  const findBulan = keep(deps.findBulan)
  const findKabkotaList = keep(deps.findKabkotaList)
  const findCurrentPeriode = keep(deps.findCurrentPeriode)
  const answer = async (request: FastifyRequest, reply: FastifyReply, periode: string, kode: string) => {
    if (deps.wilayah.find(kode)?.tingkat !== 2) throw new Problem('halaman.tidak_ada')
    const page = <BulanPage context={pageContext(request)} bulan={await findBulan(periode, kode)} />
    return sendAnswer(reply, htmlAnswer(renderPage(page), 200, KEEP_S))
  }
  for (const bahasa of BAHASA) {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(addressOf(bahasa, '/bulan'), async (_request, reply) =>
      sendAnswer(reply, redirectAnswer(addressOf(bahasa, `/bulan/${await findCurrentPeriode()}`))),
    )
    routes.get(
      addressOf(bahasa, '/bulan/:periode'),
      { schema: { params: Params } },
      async (request, reply) => {
        const periode = requirePeriode(request.params.periode)
        const list = await findKabkotaList(periode)
        const [only] = list
        if (only !== undefined && list.length === 1) return answer(request, reply, periode, only)
        const kabkota = list.map((kode) => ({ kode, nama: deps.wilayah.nama(kode) }))
        const page = <KabkotaPage context={pageContext(request)} periode={periode} kabkota={kabkota} />
        return sendAnswer(reply, htmlAnswer(renderPage(page), 200, KEEP_S))
      },
    )
    routes.get(
      addressOf(bahasa, '/bulan/:periode/:kode_kabkota'),
      { schema: { params: Params } },
      (request, reply) =>
        answer(request, reply, requirePeriode(request.params.periode), request.params.kode_kabkota ?? ''),
    )
  }
}

function requirePeriode(text: string): string {
  const periode = readPeriodeText(text)
  if (periode === null) throw new Problem('halaman.tidak_ada')
  return periode
}
