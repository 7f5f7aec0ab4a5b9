import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { PassThrough } from 'node:stream'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { MATCH_PATH } from '../../src/channels/office/bnba/match/match-pages.tsx'
import { hasFile } from '../../src/channels/office/forms/take-form.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { imporRoutes } from '../../src/intake/impor/pages/impor-routes.tsx'
import { createImporFiles } from '../../src/intake/impor/store/impor-files.ts'
import { createOfficeDeps } from '../../src/main/assembly/office.ts'
import { LIMITS } from '../../src/platform/lib/limits.ts'
import { createTestDatabase } from '../support/database.ts'
import { readNote } from '../support/citizen/notes.ts'
import { createOfficeApp, createOfficeClient, doorsOf, tokenOf } from '../support/office-client.ts'
import { createRegency, DESA, type OfficerName } from '../support/regency.ts'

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

test("a file has its field's limit on the page and through the API, and a refusal names that limit", async (t) => {
  const testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  const app = createOfficeApp(doorsOf(regency))
  t.after(() => app.close().then(() => testDb.close()))
  const unguarded = createOfficeDeps(regency.setara, loadWilayah()).acts.filter(
    (one) => 'kind' in one && hasFile(one),
  )
  assert.deepEqual(
    unguarded.map(({ tindakan }) => tindakan),
    [],
    'an act on cases must call checkFileSizes before it takes a file',
  )
  const post = (nama: OfficerName, url: string, payload: object, more: object = {}) => {
    const headers = { authorization: `Bearer ${tokenOf(nama)}`, ...more }
    return app.inject({ method: 'POST', url, headers, payload })
  }
  const call = (nama: OfficerName, path: string, body: object) =>
    post(nama, `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...body })
  const store = async (nama: OfficerName, bytes: Buffer): Promise<string> =>
    (await post(nama, '/api/v1/berkas', bytes, { 'content-type': 'application/octet-stream' })).json().sidik
  const said = { halaman_panduan: 'hak', nama_pengisyarat: 'Bu Wulan', transkrip: 'Anda boleh bertanya.' }
  const sheet = { program: 'TIDAK_ADA', periode: '2026-11', desa_lembar: DESA }
  const over = { batas: 'fileBytes', paling_banyak: LIMITS.fileBytes }
  for (const isOver of [false, true]) {
    const video = Buffer.concat([readNote('video.webm')], LIMITS.fileBytes + Number(isOver))
    const berkas_video = await store('agus', video)
    const stored = await call('agus', 'kantor/recordVideoIsyarat', { ...said, berkas_video })
    assert.deepEqual(stored.json().data, isOver ? { ...over, isian: 'berkas_video' } : undefined)
    assert.equal(stored.statusCode, isOver ? 413 : 200)

    const form = new FormData()
    for (const [name, value] of Object.entries({ ...said, peristiwa_id: randomUUID() })) form.set(name, value)
    form.set('berkas_video', new Blob([new Uint8Array(video)]), 'hak.webm')
    const page = await post('agus', '/petugas/kantor/recordVideoIsyarat', form, { accept: 'text/html' })
    assert.equal(page.statusCode, isOver ? 413 : 303)
    if (isOver) assert.match(page.body, /batas 20 MB.*Perkecil.*Bu Wulan/s)

    const inline = await call('rina', 'anggaran/attachTandaTerima', {
      ...sheet,
      foto_lembar: video.toString('base64'),
    })
    if (isOver) assert.deepEqual(inline.json().data, { ...over, isian: 'foto_lembar' })
    else assert.deepEqual(inline.json().isian, { program: 'galat.program_lain' })

    const large = await call('agus', 'batas_wilayah/loadBatas', {
      berkas_batas: berkas_video,
      sumber_batas: 'BIG',
    })
    assert.equal(large.json().code, 'batas.tidak_terbaca')
    const minutes = { musyawarah_id: randomUUID(), berkas: await store('rina', video) }
    const scan = await call('rina', 'musyawarah/recordBeritaAcara', minutes)
    assert.match(scan.json().code, /^musyawarah\./, 'a scan may be as large as any upload')
  }
  for (const [nama, url, type, most] of [
    ['rina', '/api/v1/anggaran/attachTandaTerima', 'application/json', LIMITS.fileBytes],
    ['budi', `/petugas/kasus/${randomUUID()}/foto`, 'multipart/form-data; boundary=b', LIMITS.fotoBytes],
    ['budi', MATCH_PATH, 'multipart/form-data; boundary=b', LIMITS.matchBytes],
  ] as const) {
    const headers = { 'content-type': type, 'content-length': '100000000' }
    assert.equal((await post(nama, url, new PassThrough(), headers)).json().data.batas_bita, most, url)
  }
})
