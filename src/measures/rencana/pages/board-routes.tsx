import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { findBoardFigures, findBoardLimaT } from '../board-figures.ts'
import { computeKebutuhan } from '../kebutuhan-store.ts'
import { BOARD_READERS, PLANNERS } from '../laporan.ts'
import { writeLaporanFile } from '../laporan-file.ts'
import { listKebijakan, regencyOf } from '../laporan-store.ts'
import {
  BOARD,
  type BoardRow,
  listBoardRows,
  listShown,
  lookObstacles,
  lookRegencies,
  lookRegency,
} from '../look-board.ts'
import { lookNeed, lookNeeds } from '../look-kebutuhan.ts'
import { lookLimaT, lookLimaTs } from '../look-lima-t.ts'
import { lookAnswers, lookKebijakan, lookKebijakanList } from '../look-kebijakan.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import { showBoard } from './board-page.tsx'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

const querystring = Type.Object({
  wilayah: Type.Optional(Type.String({ pattern: '^([0-9]{2}|[0-9]{4})?$' })),
  kebijakan: Type.Optional(Uuid),
})

/**
 * GET /petugas/papan: the board of the officer's region, or of ?wilayah= inside it; ?kebijakan= shows the answers to one
 * policy. GET /petugas/papan/laporan.json: a regency's file for a board elsewhere.
 */
export function addBoardPages(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path: BOARD,
    peran: [...BOARD_READERS, ...PLANNERS],
    query: querystring,
    isIndonesian: true,
    async show(act, { query }) {
      const isOwn = !BOARD_READERS.includes(act.actor.peran)
      const regions = isOwn ? [regencyOf(act)] : act.actor.tugas.map((one) => one.slice(0, 4))
      const kode = query.wilayah || (regions[0] ?? '')
      if (!regions.some((one) => kode.startsWith(one)) || (kode !== '' && !deps.wilayah.find(kode)))
        throw new Problem('sesi.di_luar_wilayah')
      const rows = await listBoardRows(act, kode)
      return showBoard({
        actor: act.actor,
        place: { kode, nama: kode === '' ? null : deps.wilayah.nama(kode) },
        provinces: regions.includes('') ? deps.wilayah.children(null) : [],
        own: isOwn ? rows[0] : undefined,
        isAlone: act.luar.includes('kementerian'),
        sections: await lookBoard(act, rows, { kode, kebijakan_id: query.kebijakan, isOwn }),
      })
    },
  })
  addOfficerRoute(scope, deps, {
    path: `${BOARD}/laporan.json`,
    peran: PLANNERS,
    async answer(act) {
      const kode = regencyOf(act)
      const counted = await findBoardFigures(act, kode)
      const body = await writeLaporanFile(act, {
        ...(counted.get(kode) ?? { angka: null, batas: null }),
        lima_t: (await findBoardLimaT(act, kode, counted))(kode),
        kebutuhan: await computeKebutuhan(act, kode),
      })
      return { name: `laporan-${kode}-${dateOf(act.now)}.json`, type: 'application/json', body }
    },
  })
}

async function lookBoard(
  act: Act,
  rows: readonly BoardRow[],
  { kode, kebijakan_id, isOwn }: { kode: string; kebijakan_id: string | undefined; isOwn: boolean },
): Promise<Section[]> {
  const announced = await listKebijakan(act, kode)
  const today = dateOf(act.now)
  if (kebijakan_id) {
    const chosen = announced.find((one) => one.kebijakan_id === kebijakan_id)
    if (!chosen) throw new Problem('papan.kebijakan_tidak_ada')
    return lookKebijakan(rows, chosen, today)
  }
  const [row] = rows
  if (kode.length === 4 && row)
    return [
      lookAnswers(row, announced, today, isOwn),
      lookLimaT(row),
      ...lookNeed(row),
      ...lookRegency(row, isOwn),
    ]
  const shown = listShown(rows, kode === '')
  return [
    lookRegencies(shown, rows.length - shown.length),
    lookLimaTs(shown),
    lookNeeds(shown),
    lookObstacles(rows),
    lookKebijakanList(rows, announced, kode),
  ]
}
