import type { FastifyInstance } from 'fastify'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import type { Database } from '../../../platform/db/pool.ts'
import { htmlAnswer, redirectAnswer } from '../../../platform/http/answer.ts'
import { readPage } from '../../../platform/http/page-number.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { addFeaturePage, addOfficerRoute } from '../../../platform/http/officer-route.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { renderPage, type PageContext } from '../../../platform/web/page.tsx'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { findUkuran } from '../quality/find-quality.ts'
import { judgePasangan } from '../judge-pasangan.ts'
import { listPasangan, FILTERS } from '../list-pasangan.ts'
import { unmergeIndividu } from '../merge-individu.ts'
import type { OpenModel } from '../../linkage/score-online.ts'
import { openPasangan } from '../open-pasangan.ts'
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
const Query = Type.Object({ saringan: Short, halaman: Short, wilayah: Short })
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
  addFeaturePage(app, deps, {
    path: DAFTAR,
    peran: PERAN_TELAAH,
    query: Query,
    isIndonesian: true,
    async show(act, { query, context }) {
      const saringan = FILTERS.find((kind) => kind === query.saringan) ?? 'terbuka'
      const halaman = readPage(query.halaman)
      const wilayah = /^\d{4}(\d{6})?$/.exec(query.wilayah ?? '')?.[0] ?? ''
      const found = await listPasangan(act, saringan, halaman, wilayah)
      const props = { ...found, saringan, halaman, wilayah, now: act.now, namaDesa: namaDesaOf(deps) }
      return <DaftarPage context={context} {...props} />
    },
  })
  addFeaturePage(app, deps, {
    path: `${DAFTAR}/ukuran`,
    peran: PERAN_TELAAH,
    isIndonesian: true,
    show: async (act, { context }) => (
      <UkuranPage context={context} ukuran={await findUkuran(act, deps.padan())} />
    ),
  })
}

function addPasanganRoutes(app: FastifyInstance, deps: TelaahDeps): void {
  const one = { path: `${DAFTAR}/:pasangan_id`, peran: PERAN_TELAAH, params: Params }
  addFeaturePage(app, deps, {
    ...one,
    query: AlsoBody,
    isIndonesian: true,
    show: (act, { params, query, context }) =>
      look(deps, act, context, { ...params, asked: [query.juga ?? []].flat() }),
  })
  addOfficerRoute(app, deps, {
    ...one,
    method: 'POST',
    body: Body,
    async answer(act, { params, body, request }) {
      if (body.putusan === undefined) {
        const page = await look(deps, act, pageContext(request), { ...params, asked: [] }, true)
        return htmlAnswer(renderPage(page), 422)
      }
      await judgePasangan.call(act, { ...body, ...params })
      return redirectAnswer(`${DAFTAR}/${params.pasangan_id}`)
    },
  })
  addOfficerRoute(app, deps, {
    ...one,
    path: `${one.path}/lepas`,
    method: 'POST',
    body: UnmergeBody,
    async answer(act, { params, body }) {
      await unmergeIndividu.call(act, { ...body, ...params })
      return redirectAnswer(`${DAFTAR}/${params.pasangan_id}`)
    },
  })
}

async function look(
  deps: TelaahDeps,
  act: Act,
  context: PageContext,
  { pasangan_id, asked }: { pasangan_id: string; asked: readonly string[] },
  hasError = false,
): Promise<VNode> {
  const padan = deps.padan()
  const terbuka = await openPasangan(act, pasangan_id, padan, asked)
  const props = {
    terbuka,
    hasError,
    model: padan.model,
    peristiwa_id: uuid7(act.now),
    namaDesa: namaDesaOf(deps),
  }
  return <PasanganPage context={context} {...props} />
}

function namaDesaOf({ wilayah }: TelaahDeps): (kode: string) => string {
  return (kode) => wilayah.nama(kode)
}
