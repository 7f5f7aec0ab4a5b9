import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { GuidePage, PANDUAN } from './guide-page.tsx'
import { readGuide, readPicture } from '../frame/guides.ts'
import { printGuide } from './print-guide.ts'

const Name = { params: Type.Object({ panduan: Type.String({ pattern: '^[\\w.-]{1,60}$' }) }) }
const HOUR_S = 3_600

/** /petugas/panduan/:panduan: a procedure of docs/panduan; .../cetak.pdf: the same to print. */
export function addGuidePages(scope: FastifyInstance, deps: OfficeDeps): void {
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  typed.get(`${PANDUAN}/:panduan`, { schema: Name }, async (request, reply) => {
    const blocks = readGuide(request.params.panduan)
    if (!blocks) throw new Problem('halaman.tidak_ada')
    const frame = await runAct(deps, requireActor(request), (act) => readFrame(act, deps, atOf(request)))
    const page = <GuidePage frame={frame} name={request.params.panduan} blocks={blocks} />
    return sendAnswer(reply, htmlAnswer(renderPage(page)))
  })
  typed.get(`${PANDUAN}/:panduan/cetak.pdf`, { schema: Name }, async (request, reply) => {
    const blocks = readGuide(request.params.panduan)
    if (!blocks) throw new Problem('halaman.tidak_ada')
    const name = `${request.params.panduan}.pdf`
    return sendDownload(reply, { name, type: 'application/pdf', body: printGuide(blocks), isPublic: true })
  })
  typed.get(`${PANDUAN}/gambar/:panduan`, { schema: Name }, async (request, reply) => {
    const picture = readPicture(request.params.panduan)
    if (!picture) throw new Problem('halaman.tidak_ada')
    return reply.type('image/png').header('cache-control', `private, max-age=${HOUR_S}`).send(picture)
  })
}
