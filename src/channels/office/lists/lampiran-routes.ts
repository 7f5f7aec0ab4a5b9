import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { type Static, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { DAERAH_PAGE } from '../../../benefits/penetapan/daerah-store.ts'
import { readLampiranDaerah } from '../../../benefits/penetapan/lampiran-daerah.ts'
import { getDaerah } from '../../../benefits/penetapan/propose-daerah.ts'
import { LETTER_READERS } from '../../../benefits/pengesahan/pengesahan-routes.ts'
import { getPengesahan } from '../../../benefits/pengesahan/pengesahan-store.ts'
import { type Lampiran, printLampiran, readLampiran } from '../../../benefits/pengesahan/print-lampiran.ts'
import type { Member } from '../../../benefits/verifikasi/families.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { sendExport, Signature } from './export-routes.tsx'

const params = Type.Object({ id: Uuid })
const querystring = Type.Object({ wilayah: Type.Optional(Type.String({ pattern: '^[0-9]{6}$' })) })

/**
 * GET /petugas/pengesahan/:id/lampiran.pdf and /petugas/daerah/:id/lampiran.pdf: the names on a list, by family, to read
 * before signing. `wilayah` gives one district. As for every file with names, the officer signs for it.
 */
export function addLampiranRoutes(scope: FastifyInstance, deps: OfficeDeps): void {
  addLampiran(scope, deps, {
    page: '/petugas/pengesahan',
    read: async (act, id) => readLampiran(act, await getPengesahan(act, id)),
    backTo: (id) => `/petugas/pengesahan/${id}`,
  })
  addLampiran(scope, deps, {
    page: DAERAH_PAGE,
    read: async (act, id) => readLampiranDaerah(act, await getDaerah(act, id)),
    backTo: () => DAERAH_PAGE,
  })
}

interface Source<M extends Member> {
  page: string
  read(act: Act, id: string): Promise<Lampiran<M>>
  backTo(id: string): string
}

function addLampiran<M extends Member>(scope: FastifyInstance, deps: OfficeDeps, source: Source<M>): void {
  const print =
    (id: string, { wilayah }: Static<typeof querystring>) =>
    async (act: Act) => {
      if (!LETTER_READERS.includes(act.actor.peran)) throw new Problem('sesi.peran_salah')
      const lampiran = await source.read(act, id)
      return {
        nama: `lampiran-nama-${wilayah ?? lampiran.kode_kabkota}.pdf`,
        isi: await printLampiran(act, deps.wilayah, lampiran, wilayah),
        type: 'application/pdf',
        kode_kabkota: lampiran.kode_kabkota,
        from: source.backTo(id),
      }
    }
  const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
  const path = `${source.page}/:id/lampiran.pdf`
  routes.get(path, { schema: { params, querystring } }, (request, reply) =>
    sendExport(request, reply, deps, print(request.params.id, request.query)),
  )
  routes.post(path, { schema: { params, querystring, body: Signature } }, (request, reply) =>
    sendExport(request, reply, deps, print(request.params.id, request.query), request.body),
  )
}
