import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import Fastify, { type FastifyInstance } from 'fastify'
import pg from 'pg'
import { openSetara } from '../../../src/main/assembly/setara.ts'
import { readConfig } from '../../../src/main/settings/config.ts'
import { SUPERUSER } from '../../../src/platform/db/embedded/embedded-init.ts'
import { findPostmaster } from '../../../src/platform/db/embedded/embedded-process.ts'
import { setClock } from '../../../src/platform/db/schema/clock.ts'
import type { Role } from '../../../src/platform/db/schema/roles.ts'
import { openFileStore } from '../../../src/platform/keys/file-store.ts'
import { createRegency } from '../regency.ts'

/**
 * Gives the register in `data`, which another program serves at `address`, the test's officers and clock. `app` passes each
 * request on to that program, for the helpers that take an app. `close` gives the register its real clock back.
 */
export async function joinSite(data: string, address: string) {
  // as a server of its own: joining the embedded one would leave this user's files in another's folder
  const password = readFileSync(join(data, 'kunci', 'pg-inti'), 'utf8').trim()
  const port = findPostmaster(join(data, 'pg', 'data'))?.port
  const DATABASE_URL = `postgres://${SUPERUSER}:${password}@127.0.0.1:${port}/setara`
  const setara = await openSetara(readConfig({ SETARA_DATA: data, SETARA_LOG: 'silent', DATABASE_URL }))
  const { db, keystore, urls } = setara
  const owner = new pg.Client(urls.setara_migrasi)
  await owner.connect()
  const setJam = (iso: string | null) => setClock(owner, iso === null ? 'now()' : `timestamptz '${iso}'`)
  const close = async () => {
    await setJam(null)
    await owner.end()
    await setara.close()
  }
  const made = await createRegency({ db, owner, setJam, url: (role: Role) => urls[role], close })
  const regency = { ...made, setara: { ...made.setara, keystore, berkas: openFileStore(db, keystore) } }
  return { regency, app: createRelay(address), close }
}

function createRelay(address: string): FastifyInstance {
  const app = Fastify({ bodyLimit: 10_000_000 })
  app.removeAllContentTypeParsers()
  app.addContentTypeParser('*', { parseAs: 'buffer' }, async (_: unknown, body: Buffer) => body)
  app.all('/*', async ({ method, url, headers, body }, reply) => {
    const { cookie = '', accept = '*/*', 'content-type': type } = headers
    const answer = await fetch(address + url, {
      method,
      redirect: 'manual',
      headers: { cookie, accept, 'sec-fetch-site': 'same-origin', ...(type && { 'content-type': type }) },
      ...(Buffer.isBuffer(body) && { body: new Uint8Array(body) }),
    })
    for (const [name, value] of answer.headers)
      if (['content-type', 'content-disposition', 'location', 'set-cookie'].includes(name))
        reply.header(name, value)
    return reply.code(answer.status).send(Buffer.from(await answer.arrayBuffer()))
  })
  return app
}
