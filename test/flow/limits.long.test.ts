import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { PassThrough } from 'node:stream'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { imporRoutes } from '../../src/intake/impor/pages/impor-routes.tsx'
import { createImporFiles } from '../../src/intake/impor/store/impor-files.ts'
import { LIMITS } from '../../src/platform/lib/limits.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeApp, createOfficeClient, tokenOf } from '../support/office-client.ts'
import { createRegency } from '../support/regency.ts'

test('the manual has the same limits as the program', () => {
  const rows = readFileSync('docs/reference/limits.md', 'utf8').matchAll(/^\| `(\w+)` \| ([\d,]+) \|/gm)
  const written = [...rows].map(([, name, most = '']) => [name, Number(most.replaceAll(',', ''))])
  assert.deepEqual(Object.fromEntries(written), LIMITS)
})

test('JSON and YAML beyond a limit are refused by its name, in a small heap and with little work', async () => {
  const argv = [
    '--max-old-space-size=160',
    '--import',
    './bin/tsx-hook.mjs',
    'test/support/files/limits-child.ts',
  ]
  const { stdout } = await promisify(execFile)(process.execPath, argv)
  const results: Record<string, { said: string; cpu_ms: number }> = JSON.parse(stdout)
  const expected = {
    longestList: /^read$/,
    list: /daftar melewati batas 10\.000 butir/,
    oneMore: /10\.000 butir/,
    values: /500\.000 nilai/,
    nesting: /64 tingkat/,
    bytes: /Batasnya 8 MB/,
    yamlBytes: /100 kB/,
    yamlKeys: /500 kunci/,
    yamlAliases: /50 alias/,
    yamlGrowing: /terlalu sering diulang/,
    yamlUnknownAlias: /alias .* tidak dikenal/,
    yamlNesting: /64 tingkat/,
    yamlBlockNesting: /64 tingkat/,
    ruleNesting: /4\.000 huruf/,
  }
  for (const [name, pattern] of Object.entries(expected)) {
    const { said, cpu_ms } = results[name] ?? assert.fail(name)
    assert.match(said, pattern, name)
    // the processor's time, which other work on the machine does not lengthen
    assert.ok(cpu_ms < 1_500, `${name}: ${cpu_ms} ms`)
  }
})

test('the API refuses a long list, and an upload that declares too much is refused before it is sent', async (t) => {
  const testDb = await createTestDatabase({ hasRealPlans: true })
  const regency = await createRegency(testDb)
  const files = createImporFiles(regency.setara.db)
  const app = createOfficeApp(imporRoutes({ ...regency.setara, wilayah: loadWilayah(), files }))
  t.after(() => app.close().then(() => testDb.close()))
  const body = { kunjungan: Array(700_000).fill(1) }
  const sent = await createOfficeClient(regency)('budi', 'POST', '/api/v1/usulan/verifyUsulan', body)
  assert.deepEqual(
    [sent.statusCode, sent.json().code, sent.json().data.batas],
    [413, 'masukan.lewat_batas', 'listItems'],
  )
  for (const [url, type] of [
    ['/impor/usulan', 'text/csv'],
    ['/impor/usulan', 'multipart/form-data; boundary=b'],
    ['/petugas/impor', 'multipart/form-data; boundary=b'],
  ] as const) {
    const headers = {
      authorization: `Bearer ${tokenOf('rina')}`,
      'content-type': type,
      'content-length': '523000000',
    }
    const answer = await app.inject({ method: 'POST', url, headers, payload: new PassThrough() })
    assert.equal(answer.json().code, 'impor.berkas_terlalu_besar', url)
    assert.match(answer.json().title, /Batasnya 500 MB/)
  }
})
