import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { KodeDesa, Uuid } from '../../../core/perkara/fields.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../../office/frame/office.ts'
import { describeFamilies } from '../../../fieldwork/kiriman/tugas/describe-families.ts'
import { findFamilies } from '../../../fieldwork/kiriman/tugas/find-families.ts'
import {
  auditTugas,
  findLists,
  findOffers,
  findOwnVillages,
  listProposing,
} from '../../../fieldwork/kiriman/tugas/find-tugas.ts'
import { isResearcher, WALKERS } from '../../../fieldwork/kiriman/roles.ts'
import { showRoute } from './route-page.tsx'

/** More families than one officer can visit in a few days; the others appear when these are done. */
const MOST = 30
/** The interviews of a regency, which a university shares out among several people. */
const MOST_INTERVIEWS = 200

const RouteQuery = Type.Object({
  desa: Type.Optional(KodeDesa),
  /** Shows the sheet to print, for places without a network. */
  lembar: Type.Optional(Type.Literal('ya')),
  /** The case that was saved just before. */
  baru: Type.Optional(Type.String({ maxLength: 20 })),
  sesudah: Type.Optional(Uuid),
})

/** GET /petugas/rute: an officer's families in the order of a route, then the open events or survey areas. */
export function addRoutePage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: '/petugas/rute',
    peran: WALKERS,
    query: RouteQuery,
    isIndonesian: true,
    async show(act, { query: { desa, lembar, baru: saved, sesudah: previous } }) {
      const isInterview = isResearcher(act)
      const own = await findOwnVillages(act)
      const villages = desa ? [desa] : own.map(({ kode_desa }) => kode_desa)
      const { families, sealed } = await findFamilies(act, villages, isInterview ? MOST_INTERVIEWS : MOST)
      const here = families.filter(({ kode_desa }) => (desa ?? kode_desa) === kode_desa)
      const visits = await describeFamilies(act, deps.wilayah, here)
      await auditTugas(act, visits)
      const tasks = [
        ...visits,
        ...(await findOffers(act, deps.wilayah, villages)).slice(0, MOST),
        ...(await findLists(act, deps.wilayah)),
      ]
      return showRoute({
        isInterview,
        tasks,
        proposing: listProposing(act, deps.wilayah),
        sealed,
        own,
        desa,
        saved,
        previous,
        isSheet: lembar !== undefined,
      })
    },
  })
}
