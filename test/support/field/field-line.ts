import { createServer, request as ask, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'

/** What the line does with one request. Without any of these it passes. */
export interface Mischief {
  /** The request never reaches the server. */
  isCut?: true
  /** The server answers, and the phone never hears it. */
  isAnswerLost?: true
  /** Something else answers in the server's place. */
  instead?: { status: number; headers?: Record<string, string>; body?: string }
  /** Changes a text that the server answers with, and its headers. */
  rewrite?: (text: string, headers: Record<string, unknown>) => string
}

export interface FieldLine {
  base: string
  /** Asked for each request. */
  mischief: (path: string) => Mischief
  /** What was posted and reached the server. */
  passed: { path: string; body: Buffer }[]
  close(): Promise<void>
}

/** The network between one phone and the server on this port. Unlike Playwright's routes it also carries the service worker's requests. */
export async function openFieldLine(port: number): Promise<FieldLine> {
  const server = createServer((request, reply) => {
    const { method, url: path = '', headers } = request
    const mischief = line.mischief(path)
    const pass = (body: Buffer) => {
      if (mischief.isCut) return void reply.destroy()
      if (mischief.instead)
        return void reply
          .writeHead(mischief.instead.status, mischief.instead.headers)
          .end(mischief.instead.body)
      if (method === 'POST') line.passed.push({ path, body })
      const plain = { ...headers, 'accept-encoding': 'identity', connection: 'close' }
      ask({ host: '127.0.0.1', port, method, path, headers: plain }, (answer) => {
        void answer
          .toArray()
          .then((chunks) =>
            relay(reply, mischief, answer.statusCode ?? 502, answer.headers, Buffer.concat(chunks)),
          )
      })
        .on('error', () => reply.destroy())
        .end(body)
    }
    // on a connection that was used before, Chromium repeats a cut request by itself
    reply.shouldKeepAlive = false
    request.toArray().then(
      (chunks) => pass(Buffer.concat(chunks)),
      () => reply.destroy(),
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const line: FieldLine = {
    base: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    mischief: () => ({}),
    passed: [],
    async close() {
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    },
  }
  return line
}

function relay(
  reply: ServerResponse,
  { isAnswerLost, rewrite }: Mischief,
  status: number,
  headers: Record<string, string | string[] | undefined>,
  body: Buffer,
): void {
  if (isAnswerLost) return void reply.destroy()
  const isText = !String(headers['content-type']).startsWith('image/')
  const changed = rewrite?.(isText ? body.toString() : '', headers)
  const sent = isText && changed !== undefined ? Buffer.from(changed) : body
  delete headers['transfer-encoding']
  reply.writeHead(status, { ...headers, 'content-length': sent.length }).end(sent)
}
