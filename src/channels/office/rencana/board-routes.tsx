import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { dateOf } from '../../../core/periode/wib.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { findBoardFigures } from '../../../measures/rencana/board-figures.ts'
import { BOARD_READERS } from '../../../measures/rencana/laporan.ts'
import { writeLaporanFile } from '../../../measures/rencana/laporan-file.ts'
import { listKebijakan, regencyOf } from '../../../measures/rencana/laporan-store.ts'
import {
  BOARD,
  type BoardRow,
  listBoardRows,
  lookObstacles,
  lookRegencies,
  lookRegency,
} from '../../../measures/rencana/look-board.ts'
import { lookAnswers, lookKebijakan, lookKebijakanList } from '../../../measures/rencana/look-kebijakan.ts'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { BoardPage } from './board-page.tsx'
import { requirePlanner } from './rencana-routes.tsx'

const querystring = Type.Object({
  wilayah: Type.Optional(Type.String({ pattern: '^([0-9]{2}|[0-9]{4})?$' })),
  kebijakan: Type.Optional(Uuid),
})

/**
 * GET /petugas/papan: the board of the officer's region, or of ?wilayah= inside it; ?kebijakan= shows the answers to one
 * policy. GET /petugas/papan/laporan.json: a regency's file for a board elsewhere.
 */
export function addBoardPages(scope: FastifyInstance, deps: OfficeDeps): void {
  scope
    .withTypeProvider<TypeBoxTypeProvider>()
    .get(BOARD, { schema: { querystring } }, async (request, reply) => {
      const actor = requireActor(request)
      const isOwn = !BOARD_READERS.includes(actor.peran)
      if (isOwn) requirePlanner(request)
      const regions = isOwn ? [regencyOf({ actor })] : actor.tugas.map((one) => one.slice(0, 4))
      const kode = request.query.wilayah || (regions[0] ?? '')
      if (!regions.some((one) => kode.startsWith(one)) || (kode !== '' && !deps.wilayah.find(kode)))
        throw new Problem('sesi.di_luar_wilayah')
      const html = await runAct(deps, actor, async (act) => {
        const rows = await listBoardRows(act, kode)
        const places = regions.includes('') ? deps.wilayah.children(null) : []
        return renderPage(
          <BoardPage
            frame={await readFrame(act, deps, atOf(request))}
            place={{ kode, nama: kode === '' ? null : deps.wilayah.nama(kode) }}
            provinces={places}
            own={isOwn ? rows[0] : undefined}
            isAlone={act.luar.includes('kementerian')}
            sections={await lookBoard(act, rows, { kode, kebijakan_id: request.query.kebijakan, isOwn })}
          />,
        )
      })
      return sendAnswer(reply, htmlAnswer(html))
    })
  scope.get(`${BOARD}/laporan.json`, async (request, reply) => {
    const actor = requirePlanner(request)
    const kode = regencyOf({ actor })
    const download = await runAct(deps, actor, async (act) => ({
      name: `laporan-${kode}-${dateOf(act.now)}.json`,
      type: 'application/json',
      body: await writeLaporanFile(act, (await findBoardFigures(act, kode)).get(kode) ?? null),
    }))
    return sendDownload(reply, download)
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
  if (kode.length === 4 && row) return [lookAnswers(row, announced, today, isOwn), ...lookRegency(row, isOwn)]
  return [lookRegencies(rows, kode === ''), lookObstacles(rows), lookKebijakanList(rows, announced, kode)]
}
