import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { FILE_TYPES } from '../../../measures/indikator/indikator-files.ts'
import { JENIS_BERKAS } from '../angka/angka-files.ts'
import type { AngkaDeps } from '../angka/read-place.ts'
import { keep } from '../keep.ts'
import { writeBantuan } from './bantuan-files.ts'
import { BantuanPage, pathOfBantuan } from './bantuan-page.tsx'
import { findPublicPrograms } from '../../../measures/published/bantuan/bantuan-store.ts'

const KEEP_S = 300
const REGENCY_OR_VILLAGE = /^\d{4}(\d{6})?$/

const Kode = Type.String({ maxLength: 10 })
const Place = Type.Object({ kode: Kode })
const File = Type.Object({ kode: Kode, jenis: Type.Enum([...JENIS_BERKAS]) })
const querystring = Type.Object({ tahun: Type.Optional(Type.String({ pattern: '^2[0-9]{3}$' })) })

/**
 * GET /angka/bantuan/:kode and its files, for anybody: what the programmes of a regency or a village owe and have paid in a year.
 * That changes daily, so it is no part of a month's figures, which never do.
 */
export function addBantuanRoutes(app: FastifyInstance, { publik, wilayah }: AngkaDeps): void {
  const find = keep(async (kode) => {
    if (!REGENCY_OR_VILLAGE.test(kode) || !wilayah.find(kode)) throw new Problem('halaman.tidak_ada')
    return findPublicPrograms(publik, kode)
  })
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  for (const bahasa of BAHASA) {
    const path = addressOf(bahasa, pathOfBantuan(':kode'))
    routes.get(path, { schema: { params: Place, querystring } }, async (request, reply) => {
      const { kode } = request.params
      const all = await find(kode)
      const tahun = request.query.tahun ? Number(request.query.tahun) : all[0]?.tahun
      const page = (
        <BantuanPage context={pageContext(request)} wilayah={wilayah} kode={kode} tahun={tahun} all={all} />
      )
      return sendAnswer(reply, htmlAnswer(renderPage(page), 200, KEEP_S))
    })
    routes.get(`${path}/:jenis`, { schema: { params: File, querystring } }, async (request, reply) => {
      const { kode, jenis } = request.params
      const { tahun } = request.query
      const programs = (await find(kode)).filter((one) => !tahun || one.tahun === Number(tahun))
      const name = `${['setara-bantuan', kode, tahun ?? []].flat().join('-')}.${jenis}`
      const body = writeBantuan(jenis, wilayah, kode, programs)
      return sendDownload(reply, { name, type: FILE_TYPES[jenis], body, isPublic: true })
    })
  }
}
