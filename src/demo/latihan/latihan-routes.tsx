import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { requireActor, setSessionCookie } from '../../platform/http/session.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { addPage } from '../../platform/http/add-page.ts'
import type { OfficeDeps } from '../../channels/office/frame/office.ts'
import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import { startSession } from '../../core/petugas/session-store.ts'
import { exercisesOf } from './exercises.ts'
import { LATIHAN, OPEN_ROLES, showLatihan } from './latihan-pages.tsx'
import type { Practice } from './practice.ts'

const Entry = Type.Object({
  nama: Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' }),
  peran: Type.Enum([...OPEN_ROLES]),
})
const Kode = Type.Object({ kode: Type.String({ maxLength: 60 }) })

/**
 * Only in a practice register. POST /latihan lets anybody in who gives a name and a role. /petugas/latihan: the officer's
 * exercises; POST /petugas/latihan/:kode starts one, also again.
 */
export function latihanRoutes(practice: Practice, deps: OfficeDeps): (app: FastifyInstance) => void {
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.post('/latihan', { schema: { body: Entry } }, async (request, reply) => {
      const token = await practice.enter(request.body.nama.trim(), request.body.peran)
      const begun = await startSession(deps.db, token)
      if (!begun) throw new Problem('latihan.disiapkan')
      setSessionCookie(request, reply, begun.session)
      return sendAnswer(reply, redirectAnswer(LATIHAN))
    })
    addPage(app, deps, {
      path: LATIHAN,
      peran: PERAN_PETUGAS,
      isIndonesian: true,
      async prepare({ request }) {
        const actor = requireActor(request)
        const own = await practice.attempts(actor.petugas_id)
        const all = actor.peran === 'admin_kabkota' ? await practice.attempts(null) : null
        return { own, all }
      },
      show: (_, { frame, prepared }) => showLatihan({ frame, luar: practice.luar, ...prepared }),
    })
    routes.post(`${LATIHAN}/:kode`, { schema: { params: Kode } }, async (request, reply) => {
      const actor = requireActor(request)
      const exercise = exercisesOf(actor.peran, practice.luar).find(
        ({ kode }) => kode === request.params.kode,
      )
      if (!exercise) throw new Problem('halaman.tidak_ada')
      return sendAnswer(reply, redirectAnswer(await practice.start(actor, exercise)))
    })
  }
}
