import assert from 'node:assert/strict'
import type { FastifyInstance } from 'fastify'
import { tokenOf } from './office-client.ts'

/** Sends a form with a file as a browser does. Returns the words of the preview, and a function that confirms it. */
export async function sendTable(
  app: FastifyInstance,
  who: Parameters<typeof tokenOf>[0],
  url: string,
  fields: Readonly<Record<string, string | Buffer>>,
) {
  const headers = { cookie: `petugas=${tokenOf(who)}`, accept: 'text/html', origin: 'http://localhost:80' }
  const send = async (page: string, more: typeof fields) => {
    const form = new FormData()
    for (const [, name = '', value = ''] of page.matchAll(
      /<input type="hidden" name="([^"]+)" value="([^"]*)"/g,
    ))
      form.set(name, value)
    for (const [name, value] of Object.entries(more))
      form.set(name, typeof value === 'string' ? value : new File([new Uint8Array(value)], 'berkas.xls'))
    return app.inject({ method: 'POST', url, headers, payload: form })
  }
  const { statusCode, body } = await send((await app.inject({ url, headers })).body, fields)
  const confirm = async () => {
    assert.ok(body.includes('name="dilihat"'), wordsOf(body))
    const done = await send(body, {})
    assert.ok([200, 303].includes(done.statusCode), wordsOf(done.body))
    return wordsOf(done.body)
  }
  return { statusCode, words: wordsOf(body), confirm }
}

function wordsOf(page: string): string {
  const main = page.slice(page.indexOf('<main'))
  return main
    .replaceAll(/<[^>]+>/g, ' ')
    .replaceAll('&quot;', '"')
    .replaceAll(/\s+/g, ' ')
}
