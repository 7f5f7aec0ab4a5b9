import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { sendDownload } from '../../../platform/http/download.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { PANDUAN, showGuide } from './guide-page.tsx'
import { readGuide, readPicture, VILLAGE_GUIDE } from '../frame/guides.ts'
import { printGuide } from './print-guide.ts'
import { PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

const Name = { params: Type.Object({ panduan: Type.String({ pattern: '^[\\w.-]{1,60}$' }) }) }
const HOUR_S = 3_600

/** /petugas/panduan/:panduan: a procedure of docs/panduan; .../cetak.pdf: the same to print. */
export function addGuidePages(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: `${PANDUAN}/:panduan`,
    peran: PERAN_PETUGAS,
    params: Name.params,
    isIndonesian: true,
    show(act, { params }) {
      const panduan = isVillageRegister(act) ? VILLAGE_GUIDE : params.panduan
      const blocks = readGuide(panduan)
      if (!blocks) throw new Problem('halaman.tidak_ada')
      return showGuide(panduan, blocks, !isVillageRegister(act))
    },
  })
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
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
