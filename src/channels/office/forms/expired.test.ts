import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pino } from 'pino'
import { createApp } from '../../../platform/http/app.ts'
import { acceptFiles, acceptForms } from '../../../platform/http/upload.ts'
import { addGate } from './expired.tsx'

test('a form with a file that is sent after the session has ended comes back with what was typed', async () => {
  const form = new FormData()
  form.set('catatan', 'Rumah di tepi kali')
  form.set('berkas', new File(['isi'], 'a.csv'))
  const sent = new Response(form)
  const headers = {
    'content-type': sent.headers.get('content-type') ?? '',
    accept: 'text/html',
    'sec-fetch-site': 'same-origin',
  }
  const payload = Buffer.from(await sent.arrayBuffer())
  for (const accept of [acceptForms, acceptFiles]) {
    const app = createApp({
      logger: pino({ enabled: false }),
      findActor: async () => null,
      checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
      routes: [],
      isDemo: false,
      proxies: 0,
    })
    app.register(async (gated) => {
      addGate(gated)
      gated.register(async (scope) => {
        accept(scope)
        scope.post('/petugas/uji', async () => 'diterima')
      })
    })
    const { statusCode, body } = await app.inject({ method: 'POST', url: '/petugas/uji', headers, payload })
    assert.equal(statusCode, 401)
    assert.match(body, /name="catatan" value="Rumah di tepi kali"/)
    assert.match(body, /type="file" id="berkas"/)
    await app.close()
  }
})
