import type { FastifyReply } from 'fastify'
import type { Routes } from '../../core/perkara/declare-feature.ts'
import type { Database } from '../../platform/db/pool.ts'
import { sendAnswer } from '../../platform/http/answer.ts'
import { readTablePart, TABLES } from './table-leaves.ts'
import { cutTile, readPath } from './tiles.ts'

const ANYBODY = { 'access-control-allow-origin': '*' }
const TEXT = { ...ANYBODY, 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' }
/** Not for ever: after a restore a new log has other entries at the same paths. */
const TILE = {
  ...ANYBODY,
  'content-type': 'application/octet-stream',
  'cache-control': 'public, max-age=3600',
}

/** The log as c2sp.org/tlog-tiles has it, its verifier key, and the published tables as their leaves hash them. */
export function logRoutes({ publik }: Database): Routes {
  const send = (reply: FastifyReply, body: string | Buffer | null | undefined): FastifyReply =>
    body
      ? sendAnswer(reply, { status: 200, headers: typeof body === 'string' ? TEXT : TILE, body })
      : sendAnswer(reply, { status: 404, headers: TEXT, body: 'not found\n' })
  const readHead = async (): Promise<{ catatan: string; vkey: string } | undefined> =>
    (await publik.query(`select catatan, vkey || E'\\n' as vkey from log_checkpoint`)).rows[0]
  return (app) => {
    app.get('/log/checkpoint', async (_request, reply) => send(reply, (await readHead())?.catatan))
    app.get('/log/vkey', async (_request, reply) => send(reply, (await readHead())?.vkey))
    app.get<{ Params: { '*': string } }>('/log/tabel/*', async (request, reply) => {
      const [, name, periode = '', kode_kabkota = ''] =
        /^(\w+)\/(\d{4}-[\dT]\d)\/(\d{4})$/.exec(request.params['*']) ?? []
      const nama = TABLES.find((one) => one === name)
      return send(reply, nama && (await readTablePart(publik, { nama, periode, kode_kabkota })))
    })
    app.get<{ Params: { '*': string } }>('/log/tile/*', async (request, reply) => {
      const place = readPath(`tile/${request.params['*']}`)
      if (!place) return send(reply, null)
      const { rows } = await publik.query<{ isi: Buffer }>(
        'select isi from log_tile where tingkat = $1 and nomor = $2',
        [place.level, place.index],
      )
      return send(reply, rows[0] && cutTile(rows[0].isi, place))
    })
  }
}
