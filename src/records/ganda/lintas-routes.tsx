import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import type { Database } from '../../platform/db/pool.ts'
import { type Answer, htmlAnswer, redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { readPage } from '../../platform/http/page-number.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { requireActor } from '../../platform/http/session.ts'
import { type Act, runAct } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { Uuid } from '../../core/perkara/fields.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { DaftarLintasPage, LINTAS, TugasLintasPage } from './lintas-pages.tsx'
import { getTugasLintas, listTugasLintas, PERAN_LINTAS, tellLintas } from './lintas-tasks.ts'

export interface LintasDeps {
  db: Database
  keystore: Keystore
  wilayah: WilayahList
}

/** The purpose of opening the record; the person can read it. */
const PURPOSE: Keperluan = 'lintas'
const Params = Type.Object({ pasangan_id: Uuid })
const Short = Type.Optional(Type.String({ maxLength: 20 }))
const Query = Type.Object({ halaman: Short })
const Body = Type.Object({ peristiwa_id: Uuid, kabar: Short })

/**
 * GET /petugas/lintas (list), GET and POST /petugas/lintas/:pasangan_id (see the own record, answer): for the
 * officers of each of the two regencies. Only in Indonesian; the addresses of other languages redirect here.
 */
export function lintasRoutes(deps: LintasDeps): (app: FastifyInstance) => void {
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    const path = `${LINTAS}/:pasangan_id`
    routes.get(LINTAS, { schema: { querystring: Query } }, async (request, reply) => {
      const halaman = readPage(request.query.halaman)
      const answer = await run(deps, request, async (act) => {
        const found = await listTugasLintas(act, halaman)
        const props = { ...found, halaman, now: act.now, namaWilayah: namaWilayahOf(deps) }
        return htmlAnswer(renderPage(<DaftarLintasPage context={pageContext(request)} {...props} />))
      })
      return sendAnswer(reply, answer)
    })
    routes.get(path, { schema: { params: Params } }, async (request, reply) => {
      const { pasangan_id } = request.params
      return sendAnswer(reply, await run(deps, request, (act) => look(deps, act, request, pasangan_id)))
    })
    routes.post(path, { schema: { params: Params, body: Body } }, async (request, reply) => {
      const { pasangan_id } = request.params
      const answer = await run(deps, request, async (act) => {
        if (request.body.kabar === undefined) return look(deps, act, request, pasangan_id, true)
        await tellLintas.call(act, { ...request.body, ...request.params })
        return redirectAnswer(LINTAS)
      })
      return sendAnswer(reply, answer)
    })
  }
}

function run(deps: LintasDeps, request: FastifyRequest, handle: (act: Act) => Promise<Answer>) {
  const actor = requireActor(request)
  if (!PERAN_LINTAS.some((peran) => peran === actor.peran)) throw new Problem('sesi.peran_salah')
  return runAct(deps, actor, handle)
}

async function look(
  deps: LintasDeps,
  act: Act,
  request: FastifyRequest,
  pasangan_id: string,
  hasError = false,
): Promise<Answer> {
  const tugas = await getTugasLintas(act, pasangan_id)
  const fakta = await openIndividu(act, tugas.individu_id, PURPOSE)
  const props = { tugas, fakta, hasError, peristiwa_id: uuid7(act.now), namaWilayah: namaWilayahOf(deps) }
  const page = <TugasLintasPage context={pageContext(request)} {...props} />
  return htmlAnswer(renderPage(page), hasError ? 422 : 200)
}

function namaWilayahOf({ wilayah }: LintasDeps): (kode: string) => string {
  return (kode) => wilayah.nama(kode)
}
