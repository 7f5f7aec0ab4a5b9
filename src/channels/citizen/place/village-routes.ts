import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { jsonAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { networkOf, RateLimit } from '../../../platform/http/rate-limit.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { CariDesa } from '../../../core/wilayah/village-search.ts'
import { readKode } from '../../../core/wilayah/wilayah.ts'
import { SearchBody } from './choose-place.tsx'

/** One network gets a tenth of a processor core. */
const SEARCH_MS_A_MINUTE = 6_000

/**
 * POST /desa `cari=`, with the code of a known region in `di=`: villages that match the typed text, as `VillageSearch` in JSON, for a page that suggests them
 * while the reader types. POST, because where somebody lives must not be in a URL.
 */
export function addDesaRoutes(app: FastifyInstance, desa: CariDesa, most_ms = SEARCH_MS_A_MINUTE): void {
  const spent = new RateLimit({ most: most_ms, window_ms: 60_000 })
  app
    .withTypeProvider<TypeBoxTypeProvider>()
    .post('/desa', { schema: { body: SearchBody } }, async (request, reply) => {
      const network = networkOf(request.ip)
      if (spent.count(network) >= most_ms)
        throw new Problem('batas.terlalu_sering', { tunggu_s: spent.waitS(network) })
      const start = performance.now()
      const { cari, di = '' } = request.body
      const found = desa.find(cari, readKode(di) ?? request.server.service().home?.kode_kabkota ?? '')
      spent.take(network, Math.ceil(performance.now() - start))
      return sendAnswer(reply, jsonAnswer(found))
    })
}
