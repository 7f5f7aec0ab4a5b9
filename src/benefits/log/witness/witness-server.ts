import { createServer, type IncomingMessage, type Server } from 'node:http'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { readPath, widthAt } from '../tiles.ts'
import type { LogWitness } from './witness.ts'

const NOT_FOUND = { status: 404, body: 'not found\n' }

/** POST /add-checkpoint for the log, POST /janji for a citizen's promise, and the copy under /log, at the same paths as on the site. */
export function createWitnessServer(witness: LogWitness): Server {
  return createServer((request, response) => {
    answer(witness, request).then(
      ({ status, body }) => {
        const text = status === 409 ? 'text/x.tlog.size' : 'text/plain; charset=utf-8'
        response.writeHead(status, {
          'content-type': typeof body === 'string' ? text : 'application/octet-stream',
        })
        response.end(body)
      },
      () => response.writeHead(500).end(),
    )
  })
}

async function answer(
  witness: LogWitness,
  request: IncomingMessage,
): Promise<{ status: number; body: string | Buffer }> {
  const { method, url = '' } = request
  if (method === 'POST' && ['/add-checkpoint', '/janji'].includes(url)) {
    let text = ''
    for await (const chunk of request.setEncoding('utf8')) {
      text += chunk
      if (text.length > LIMITS.checkpointBytes) return { status: 413, body: 'too long\n' }
    }
    if (url === '/add-checkpoint') return witness.addCheckpoint(text)
    return (await witness.takePromise(text))
      ? { status: 202, body: 'Janji diterima, dan diperiksa sesudah batas waktunya.\n' }
      : { status: 422, body: 'TIDAK SAH: ini bukan janji dari log yang diikuti.\n' }
  }
  const { copied } = witness
  if (method !== 'GET' || !copied) return NOT_FOUND
  if (url === '/log/checkpoint') return { status: 200, body: copied.note }
  if (url === '/log/vkey') return { status: 200, body: witness.folder.read('vkey') }
  const place = readPath(url.replace(/^\/log\//, ''))
  if (!place || place.width > widthAt(copied.size, place.level, place.index)) return NOT_FOUND
  return { status: 200, body: await witness.readTile(place) }
}
