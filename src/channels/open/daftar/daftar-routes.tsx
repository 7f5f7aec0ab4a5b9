import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { type RateLimit, takeOrRefuse } from '../../../platform/http/rate-limit.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { readPage } from '../../../platform/http/page-number.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { addressOf, BAHASA, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import type { Wilayah, WilayahList } from '../../../core/wilayah/wilayah.ts'
import { PlaceChooser, SearchBody } from '../../citizen/place/choose-place.tsx'
import type { PlaceAsker } from '../../citizen/place/place-pages.tsx'
import { DaftarPage, ClosedListPage } from './daftar-pages.tsx'
import type { Recipient } from '../../../measures/published/daftar/daftar-store.ts'

export interface DaftarDeps {
  wilayah: WilayahList
  /** The legal basis on which a regency's lists are open; null when they are closed. */
  findDasar(kode_kabkota: string): Promise<string | null>
  listRecipients(kode_desa: string, halaman: number): Promise<{ penerima: Recipient[]; semua: number }>
  sharedCounts: SharedCounts
  /** How many lists one network may open in an hour. */
  perHour?: number
}

/** Rate limit for opening lists, per network and hour: enough to read one's own list. */
export const LISTS_AN_HOUR = 30
const MAX_PAGES = 1_000
const Short = Type.Optional(Type.String({ maxLength: 20 }))
const Query = Type.Object({ wilayah: Short, di: Short, halaman: Short })

/**
 * GET /daftar in each language: who receives a programme in a village, when its regency has opened the lists.
 * Otherwise the page says that the list is closed, and why. Search engines are told not to index it.
 */
export function addDaftarRoutes(app: FastifyInstance, deps: DaftarDeps): void {
  const tempat = new PlaceChooser(deps.wilayah)
  const batas = deps.sharedCounts.createLimit('daftar', {
    most: deps.perHour ?? LISTS_AN_HOUR,
    window_ms: HOUR_MS,
  })
  for (const bahasa of BAHASA) {
    const path = addressOf(bahasa, '/daftar')
    const asal = placeAskerOf(bahasa)
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(path, { schema: { querystring: Query } }, async (request, reply) => {
      const chosen = tempat.ask(pageContext(request), asal, request.query)
      if ('page' in chosen) return sendAnswer(reply, htmlAnswer(renderPage(chosen.page), chosen.status))
      return show({ ...deps, batas }, request, reply, chosen, readPage(request.query.halaman, MAX_PAGES))
    })
    routes.get(`${path}/desa`, async (_request, reply) => sendAnswer(reply, redirectAnswer(path)))
    routes.post(`${path}/desa`, { schema: { body: SearchBody } }, async (request, reply) => {
      const { status, page } = tempat.search(pageContext(request), asal, request.body)
      return sendAnswer(reply, htmlAnswer(renderPage(page), status))
    })
  }
}

async function show(
  { wilayah, batas, findDasar, listRecipients }: DaftarDeps & { batas: RateLimit },
  request: FastifyRequest,
  reply: FastifyReply,
  { kode }: Wilayah,
  halaman: number,
) {
  takeOrRefuse(batas, request.ip)
  const context = { ...pageContext(request), path: '/daftar' }
  const tempat = wilayah.path(kode).toReversed().join(', ')
  const dasar = await findDasar(kode.slice(0, 4))
  const page =
    dasar === null ? (
      <ClosedListPage {...{ context, tempat }} />
    ) : (
      <DaftarPage
        {...{ context, tempat, dasar, halaman }}
        kode_desa={kode}
        {...(await listRecipients(kode, halaman))}
      />
    )
  return sendAnswer(reply.header('x-robots-tag', 'noindex'), htmlAnswer(renderPage(page)))
}

function placeAskerOf(bahasa: Bahasa): PlaceAsker {
  const { judul, pembuka } = wordsIn(bahasa).daftar
  return { path: '/daftar', judul, pembuka, kembali: '/', mulai: '/daftar' }
}
