import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import { takeOrRefuse } from '../../../platform/http/rate-limit.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import type { CariDesa } from '../../../core/wilayah/village-search.ts'
import { takesNoCase } from '../place/outside-pages.tsx'
import { CONTESTS, renderContest } from './print-contest.ts'
import { renderFormulir } from './print-form.ts'

const Query = Type.Object({
  desa: Type.Optional(Type.String({ maxLength: 20 })),
  jenis: Type.Optional(Type.Enum([...CONTESTS])),
  besar: Type.Optional(Type.String({ maxLength: 4 })),
})
const FORMS_PER_HOUR = 60

/** GET /formulir.pdf in each language: an empty proposal, objection or appeal with its own new number on each download. */
export function addFormulirRoutes(app: FastifyInstance, desa: CariDesa, sharedCounts: SharedCounts): void {
  const batas = sharedCounts.createLimit('formulir', { most: FORMS_PER_HOUR, window_ms: HOUR_MS })
  for (const bahasa of BAHASA)
    app
      .withTypeProvider<TypeBoxTypeProvider>()
      .get(addressOf(bahasa, '/formulir.pdf'), { schema: { querystring: Query } }, async (request, reply) => {
        takeOrRefuse(batas, request.ip)
        const { desa: typed, besar, jenis } = request.query
        const only = typed === undefined ? null : desa.findOnly(typed)
        if (typed !== undefined && only === null) throw new Problem('masukan.tidak_sah', { isian: 'desa' })
        if (only && takesNoCase(pageContext(request), only.kode)) throw new Problem('wilayah.tidak_dilayani')
        const { nomorSms = '', hasSms = false } = pageContext(request).service ?? {}
        const form = { bahasa, desa: only, isLarge: besar === 'ya', jumlah: 1, nomorSms, hasSms }
        const pdf = await (jenis ? renderContest(jenis, form) : renderFormulir(form))
        return sendDownload(reply, {
          name: `formulir-${jenis ?? 'usulan'}.pdf`,
          type: 'application/pdf',
          body: pdf,
          isInline: true,
        })
      })
}
