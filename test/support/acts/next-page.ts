import assert from 'node:assert/strict'
import { after } from 'node:test'
import type { LightMyRequestResponse } from 'fastify'
import { createToken } from '../../../src/core/petugas/token-store.ts'
import { act, type OfficerName, type Regency } from '../regency.ts'
import { createWholeApp } from '../whole-app.ts'

type Saved = Pick<LightMyRequestResponse, 'headers' | 'body'>

/**
 * Returns an assertion that the page after a saved form opens in the whole program, for who saved it: by a redirect, or by
 * the button of its result. `who`: name.role.
 */
export function openNextPages(regency: Regency): (who: string, saved: Saved) => Promise<void> {
  const { app } = createWholeApp(regency)
  after(() => app.close())
  let asked = 0
  return async (who, saved) => {
    const [nama, peran] = who.split('.')
    const petugas_id = regency.petugas[nama as OfficerName]
    const token = await act(regency, 'sistem', (own) => createToken(own, { petugas_id, hari: 1 }))
    const headers = { authorization: `Bearer ${token}`, 'setara-peran': peran, accept: 'text/html' }
    let next = saved.headers.location ?? /<a class="button" href="([^"]+)">Lanjut/.exec(saved.body)?.[1]
    while (next !== undefined) {
      const url: string = next.replaceAll('&amp;', '&').replace(/#.*/, '')
      asked += 1
      const page = await app.inject({ url, headers, remoteAddress: `10.${asked >> 8}.${asked & 255}.1` })
      assert.ok(page.statusCode < 400, `${who} is led to ${url}: ${page.statusCode}`)
      next = page.headers.location
    }
  }
}
