import { buffer } from 'node:stream/consumers'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { sendDownload } from '../../../platform/http/download.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { markEntries } from '../../../platform/lib/formats/demo-mark.ts'
import { writeZip } from '../../../platform/lib/formats/spreadsheet/zip-write.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { NATION } from '../angka/angka-words.ts'
import { type AngkaDeps, namesIn } from '../angka/read-place.ts'
import { keep } from '../keep.ts'
import { getKajian } from './kajian-store.ts'
import { packKajian } from './pack-kajian.ts'
import { printKajian } from './print-kajian.ts'

const TYPES = { pdf: 'application/pdf', zip: 'application/zip' } as const
const Params = Type.Object({
  triwulan: Type.String({ maxLength: 7 }),
  kode: Type.String({ maxLength: 10 }),
  jenis: Type.Enum(['pdf', 'zip']),
})

/** /angka/kajian/2026-T4/3201/pdf in each language: the joint study; with /zip, together with its data. */
export function addKajianRoutes(app: FastifyInstance, deps: AngkaDeps): void {
  for (const bahasa of BAHASA) {
    const make = keep(async (triwulan = '', kode = '', demo = '') => {
      const kajian = await getKajian(deps, triwulan, kode === NATION ? '' : kode)
      const study = {
        ...kajian,
        bahasa,
        isDemo: demo !== '',
        names: await namesIn(deps, bahasa, kajian.periode),
      }
      const pdf = printKajian(study)
      return {
        tanggal: kajian.tanggal,
        pdf,
        zip: await buffer(writeZip(markEntries(packKajian(study, pdf)))),
      }
    })
    const route = addressOf(bahasa, '/angka/kajian/:triwulan/:kode/:jenis')
    app
      .withTypeProvider<TypeBoxTypeProvider>()
      .get(route, { schema: { params: Params } }, async (request, reply) => {
        const { triwulan, kode, jenis } = request.params
        const isPlace = kode === NATION || /^(\d\d){1,2}$/.test(kode)
        if (!isPlace || !/^\d{4}-T[1-4]$/.test(triwulan)) throw new Problem('halaman.tidak_ada')
        const made = await make(triwulan, kode, pageContext(request).isDemo ? 'demo' : '')
        const name = `setara-kajian-${triwulan}-${kode}-${made.tanggal}.${jenis}`
        return sendDownload(reply, { name, type: TYPES[jenis], body: made[jenis], isPublic: true })
      })
  }
}
