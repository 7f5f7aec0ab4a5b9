import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { Act, ActDeps } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { jsonAnswer } from '../../../platform/http/answer.ts'
import { addFeaturePage, addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { Page } from '../../../platform/web/page.tsx'
import { lookDifferences } from '../../../core/perkara/differences.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { describeLine } from '../compare/open-differences.ts'
import { readDifferences } from '../compare/read-differences.ts'
import { BedaQuery } from '../describe-impor.ts'
import { findImpor, type Impor } from '../store/impor-store.ts'
import { IMPOR } from './impor-pages.tsx'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { say } from '../../../platform/lib/language.ts'

const HEAD = 'kepala_opd'
const ADDRESS = {
  peran: ['operator_desa', 'verifikator', 'pusdatin', 'admin_kabkota', HEAD],
  params: Type.Object({ impor_id: Uuid }),
  query: BedaQuery,
}

/** A file's differences alone, page by page: for whoever may read the file, and for the head who approves its aid. */
export function addBedaRoutes(app: FastifyInstance, deps: ActDeps): void {
  addFeaturePage(app, deps, {
    ...ADDRESS,
    path: `${IMPOR}/:impor_id/beda`,
    async show(act, { context, params: { impor_id }, query }) {
      const impor = await getCompared(act, impor_id)
      const kembali = act.actor.peran === HEAD ? '/petugas/catatan_bantuan' : `${IMPOR}/${impor_id}`
      return (
        <Page context={context} judul={impor.nama_berkas} kembali={kembali}>
          <h1 lang="id">{impor.nama_berkas}</h1>
          <Sections
            sections={lookDifferences(await readDifferences(act, impor, { ...query, withNew: true }))}
            isAlone
          />
          {act.actor.peran === HEAD && impor.susunan?.kolom.includes('desil') && (
            <a href={`${kembali}?cari=${act.actor.kabkota.slice(0, 4)}-0`}>{say('beda.semua_desil')}</a>
          )}
        </Page>
      )
    },
  })
  addOfficerRoute(app, deps, {
    ...ADDRESS,
    path: '/impor/:impor_id/beda',
    async answer(act, { params, query }) {
      const {
        counts,
        lines,
        more = {},
      } = await readDifferences(act, await getCompared(act, params.impor_id), query)
      const lanjut = Object.values(more).map((href) => href.replace('/petugas', ''))
      return jsonAnswer({ ringkasan: counts, beda: lines.map(describeLine), lanjut })
    },
  })
}

/** Of the ministry's file a head sees only the lines about his own people. */
async function getCompared(act: Act, impor_id: string): Promise<Impor> {
  const { peran, kabkota } = act.actor
  const find = (): Promise<Impor | null> => findImpor(act, impor_id)
  const impor = await (peran === HEAD
    ? withScope(act, SCOPE.notedFiles(`${kabkota},${NASIONAL}`), find)
    : find())
  if (!impor || (peran === HEAD && impor.tujuan === 'usulan')) throw new Problem('impor.tidak_ada')
  return peran === HEAD && impor.kode_kabkota === NASIONAL
    ? { ...impor, ringkasan: null, rincian_enc: null }
    : impor
}
