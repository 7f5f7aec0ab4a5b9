import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import type { Database } from '../../platform/db/pool.ts'
import { type Answer, htmlAnswer, redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { readPage } from '../../platform/http/page-number.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { requireActor } from '../../platform/http/session.ts'
import { type Act, runAct } from '../../platform/audit/act.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { Uuid } from '../../core/perkara/fields.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { findUkuran } from './find-quality.ts'
import { judgePasangan } from './judge-pasangan.ts'
import { listPasangan, FILTERS } from './list-pasangan.ts'
import { unmergeIndividu } from './merge-individu.ts'
import type { OpenModel } from '../linkage/score-online.ts'
import { openPasangan } from './open-pasangan.ts'
import { DAFTAR, PasanganPage } from './pasangan-pages.tsx'
import { PERAN_TELAAH } from './telaah.ts'
import { DaftarPage, UkuranPage } from './telaah-pages.tsx'

export interface TelaahDeps {
  db: Database
  keystore: Keystore
  wilayah: WilayahList
  /** The current model. */
  padan: () => OpenModel
}

const Params = Type.Object({ pasangan_id: Uuid })
const Short = Type.Optional(Type.String({ maxLength: 20 }))
const Query = Type.Object({ saringan: Short, halaman: Short })
const AlsoBody = Type.Object({ juga: Type.Optional(Type.Union([Uuid, Type.Array(Uuid, { maxItems: 10 })])) })
const Body = Type.Object({ peristiwa_id: Uuid, putusan: Short, catatan: Type.Optional(Type.String()) })
const UnmergeBody = Type.Object({ peristiwa_id: Uuid })

/**
 * GET /petugas/telaah (list), /petugas/telaah/ukuran (quality figures), GET and POST /petugas/telaah/:pasangan_id
 * (view, judge), POST .../lepas (undo a merge): for verifikator and pusdatin. Only in Indonesian; the addresses of
 * other languages redirect here.
 */
export function telaahRoutes(deps: TelaahDeps): (app: FastifyInstance) => void {
  return (app) => {
    addDaftarRoutes(app, deps)
    addPasanganRoutes(app, deps)
  }
}

function addDaftarRoutes(app: FastifyInstance, deps: TelaahDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(DAFTAR, { schema: { querystring: Query } }, async (request, reply) => {
    const saringan = FILTERS.find((kind) => kind === request.query.saringan) ?? 'terbuka'
    const halaman = readPage(request.query.halaman)
    const answer = await run(deps, request, async (act) => {
      const found = await listPasangan(act, saringan, halaman)
      const props = { ...found, saringan, halaman, now: act.now, namaDesa: namaDesaOf(deps) }
      return htmlAnswer(renderPage(<DaftarPage context={pageContext(request)} {...props} />))
    })
    return sendAnswer(reply, answer)
  })
  routes.get(`${DAFTAR}/ukuran`, async (request, reply) => {
    const answer = await run(deps, request, async (act) => {
      const ukuran = await findUkuran(act, deps.padan())
      return htmlAnswer(renderPage(<UkuranPage context={pageContext(request)} ukuran={ukuran} />))
    })
    return sendAnswer(reply, answer)
  })
}

function addPasanganRoutes(app: FastifyInstance, deps: TelaahDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const path = `${DAFTAR}/:pasangan_id`
  routes.get(path, { schema: { params: Params, querystring: AlsoBody } }, async (request, reply) => {
    const asked = [request.query.juga ?? []].flat()
    const input = { pasangan_id: request.params.pasangan_id, asked }
    return sendAnswer(reply, await run(deps, request, (act) => look(deps, act, request, input)))
  })
  routes.post(path, { schema: { params: Params, body: Body } }, async (request, reply) => {
    const { pasangan_id } = request.params
    const { putusan } = request.body
    const answer = await run(deps, request, async (act) => {
      if (putusan === undefined) return look(deps, act, request, { pasangan_id, asked: [] }, true)
      await judgePasangan.call(act, { ...request.body, ...request.params })
      return redirectAnswer(`${DAFTAR}/${pasangan_id}`)
    })
    return sendAnswer(reply, answer)
  })
  routes.post(`${path}/lepas`, { schema: { params: Params, body: UnmergeBody } }, async (request, reply) => {
    const { pasangan_id } = request.params
    const answer = await run(deps, request, async (act) => {
      await unmergeIndividu.call(act, { ...request.body, ...request.params })
      return redirectAnswer(`${DAFTAR}/${pasangan_id}`)
    })
    return sendAnswer(reply, answer)
  })
}

function run(deps: TelaahDeps, request: FastifyRequest, handle: (act: Act) => Promise<Answer>) {
  const actor = requireActor(request)
  if (!PERAN_TELAAH.some((peran) => peran === actor.peran)) throw new Problem('sesi.peran_salah')
  return runAct(deps, actor, handle)
}

async function look(
  deps: TelaahDeps,
  act: Act,
  request: FastifyRequest,
  { pasangan_id, asked }: { pasangan_id: string; asked: readonly string[] },
  hasError = false,
): Promise<Answer> {
  const padan = deps.padan()
  const terbuka = await openPasangan(act, pasangan_id, padan, asked)
  const props = {
    terbuka,
    hasError,
    model: padan.model,
    peristiwa_id: uuid7(act.now),
    namaDesa: namaDesaOf(deps),
  }
  const page = <PasanganPage context={pageContext(request)} {...props} />
  return htmlAnswer(renderPage(page), hasError ? 422 : 200)
}

function namaDesaOf({ wilayah }: TelaahDeps): (kode: string) => string {
  return (kode) => wilayah.nama(kode)
}
