import type { FastifyInstance } from 'fastify'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import type { Database } from '../../../platform/db/pool.ts'
import { htmlAnswer, redirectAnswer } from '../../../platform/http/answer.ts'
import { readPage } from '../../../platform/http/page-number.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { addFeaturePage, addOfficerRoute } from '../../../platform/http/officer-route.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { openIndividu } from '../../../core/penduduk/open-individu.ts'
import { renderPage, type PageContext } from '../../../platform/web/page.tsx'
import { KodeDesa, Uuid } from '../../../core/perkara/fields.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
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
const Query = Type.Object({ halaman: Short, luang: Type.Optional(KodeDesa) })
const Body = Type.Object({ peristiwa_id: Uuid, kabar: Short })

/**
 * GET /petugas/lintas (list), GET and POST /petugas/lintas/:pasangan_id (see the own record, answer): for the
 * officers of each of the two regencies. Only in Indonesian; the addresses of other languages redirect here.
 */
export function lintasRoutes(deps: LintasDeps): (app: FastifyInstance) => void {
  return (app) => {
    const one = { path: `${LINTAS}/:pasangan_id`, peran: PERAN_LINTAS, params: Params }
    addFeaturePage(app, deps, {
      path: LINTAS,
      peran: PERAN_LINTAS,
      query: Query,
      isIndonesian: true,
      async show(act, { query, context }) {
        const halaman = readPage(query.halaman)
        const found = await listTugasLintas(act, halaman, query.luang)
        const props = {
          ...found,
          halaman,
          luang: query.luang,
          now: act.now,
          namaWilayah: namaWilayahOf(deps),
        }
        return <DaftarLintasPage context={context} {...props} />
      },
    })
    addFeaturePage(app, deps, {
      ...one,
      isIndonesian: true,
      show: (act, { params, context }) => look(deps, act, context, params.pasangan_id),
    })
    addOfficerRoute(app, deps, {
      ...one,
      method: 'POST',
      body: Body,
      async answer(act, { params, body, request }) {
        if (body.kabar === undefined)
          return htmlAnswer(
            renderPage(await look(deps, act, pageContext(request), params.pasangan_id, true)),
            422,
          )
        await tellLintas.call(act, { ...body, ...params })
        return redirectAnswer(LINTAS)
      },
    })
  }
}

async function look(
  deps: LintasDeps,
  act: Act,
  context: PageContext,
  pasangan_id: string,
  hasError = false,
): Promise<VNode> {
  const tugas = await getTugasLintas(act, pasangan_id)
  const fakta = await openIndividu(act, tugas.individu_id, PURPOSE)
  const props = { tugas, fakta, hasError, peristiwa_id: uuid7(act.now), namaWilayah: namaWilayahOf(deps) }
  return <TugasLintasPage context={context} {...props} />
}

function namaWilayahOf({ wilayah }: LintasDeps): (kode: string) => string {
  return (kode) => wilayah.nama(kode)
}
