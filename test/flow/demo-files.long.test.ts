import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { Readable } from 'node:stream'
import { buffer, text } from 'node:stream/consumers'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { parquetMetadata } from 'hyparquet'
import { fromBufferPromise } from 'yauzl'
import { inDemo, markText } from '../../src/platform/lib/formats/demo-mark.ts'
import { writeParquet } from '../../src/platform/lib/formats/parquet-write.ts'
import { tokenPetugas } from '../../src/core/petugas/petugas-command.ts'
import { readClaims } from '../../src/benefits/log/check-table.ts'
import { createTestDatabase } from '../support/database.ts'
import { storeCounts, storeFigures } from '../support/measures/figures.ts'
import { readAnyText } from '../support/files/pdf-text.ts'
import { readSheets } from '../support/files/read-sheets.ts'
import { createRegency } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await storeCounts(regency, '2026-10')
await storeFigures(regency, '2026-10')
const [demo, practice, real] = [
  createWholeApp(regency, 'contoh'),
  createWholeApp(regency, 'latihan'),
  createWholeApp(regency, 'nyata'),
]
after(async () => {
  for (const { app } of [demo, practice, real]) await app.close()
  await testDb.close()
})

const NOTE = /CONTOH: data buatan/
const PARAMS: Readonly<Record<string, readonly string[]>> = {
  periode: ['2026-10'],
  triwulan: ['2026-T4'],
  kode: ['3201'],
  jenis: ['csv', 'xlsx', 'json', 'pdf', 'zip'],
}

/** The addresses of a route with each value of its parameters; none if one is unknown. */
function fillIn(path: string): string[] {
  const [whole, name = ''] = /:(\w+)/.exec(path) ?? []
  return whole ? (PARAMS[name] ?? []).flatMap((value) => fillIn(path.replace(whole, value))) : [path]
}

/** Fails unless each row, feature or page of the file has the note. */
async function assertMarked(name: string, bytes: Buffer): Promise<void> {
  const ending = name.split('.').at(-1)
  const said: unknown[] = []
  if (ending === 'csv') {
    const [head = [], ...rows] = parse(bytes, { bom: true })
    assert.equal(head.at(-1), 'contoh', name)
    for (const row of rows) assert.match(row.at(-1) ?? '', NOTE, name)
    return
  }
  if (ending === 'json' || ending === 'geojson') {
    const { contoh, features = [] } = JSON.parse(bytes.toString())
    said.push(contoh, ...features.map((one: { properties: { contoh: string } }) => one.properties.contoh))
  } else if (ending === 'xlsx') said.push(Object.values(await readSheets(bytes)).at(-1))
  else if (ending === 'pdf') said.push(...readAnyText(bytes))
  else if (ending === 'zip')
    for await (const [inside, file] of unzip(bytes))
      if (inside === 'CONTOH.txt') said.push(file)
      else if (inside !== 'datapackage.json') await assertMarked(inside, file)
  assert.ok(said.length > 0, name)
  for (const one of said) assert.match(String(one), NOTE, name)
}

async function* unzip(bytes: Buffer): AsyncGenerator<[string, Buffer]> {
  const zip = await fromBufferPromise(bytes)
  for await (const entry of zip.eachEntry())
    yield [entry.fileName, await buffer(await zip.openReadStreamPromise(entry))]
}

const nameIn = (headers: Readonly<Record<string, unknown>>) =>
  /filename="(.*?)"/.exec(String(headers['content-disposition']))?.[1]

test('every public download of a demo says so, in its name and in its content', async () => {
  const paths = demo.routes.flatMap(
    (route) => /^GET (?!\/(?:en|jv|su|id|petugas|api|coba)\b)([^*]+)$/.exec(route)?.[1] ?? [],
  )
  const endings = new Set<string | undefined>()
  for (const url of paths.flatMap(fillIn)) {
    const { statusCode, headers, rawPayload } = await demo.app.inject(url)
    assert.ok(statusCode < 500, url)
    const name = nameIn(headers)
    if (name === undefined) {
      assert.doesNotMatch(String(headers['content-type']), /csv|pdf|zip|sheet|geo\+json|parquet/, url)
      continue
    }
    assert.match(name, /^contoh-/, url)
    await assertMarked(name, rawPayload)
    endings.add(name.split('.').at(-1))
  }
  assert.deepEqual(endings, new Set(['csv', 'xlsx', 'json', 'geojson', 'pdf', 'zip']))
})

test('a practice register marks its files too, an officer’s as well; a real one beside it marks none', async () => {
  const headers = { authorization: `Bearer ${await tokenPetugas(regency.setara, regency.petugas.hendra, 1)}` }
  for (const url of ['/angka/indikator/3201/xlsx', '/petugas/kemajuan.csv', '/petugas/kemajuan.xlsx']) {
    const [marked, plain] = await Promise.all([
      practice.app.inject({ url, headers }),
      real.app.inject({ url, headers }),
    ])
    assert.equal(nameIn(marked.headers), `contoh-${nameIn(plain.headers)}`, marked.body.slice(0, 200))
    await assertMarked(nameIn(marked.headers) ?? '', marked.rawPayload)
    assert.doesNotMatch(JSON.stringify(await readSheets(plain.rawPayload)), /contoh/i)
  }
})

test('a program reads the same numbers from a marked file', async () => {
  for (const jenis of ['csv', 'xlsx', 'json']) {
    const read = async ({ app }: typeof demo) =>
      readClaims((await app.inject(`/angka/indikator/3201/${jenis}`)).rawPayload)
    assert.deepEqual(await read(demo), await read(real))
  }
})

test('a CSV that arrives byte by byte keeps its letters', async () => {
  const pieces = [...Buffer.from('"nama"\n"Désa ’"\n')].map((byte) => Buffer.of(byte))
  const marked = markText('text/csv', Readable.from(pieces))
  assert.ok(marked instanceof Readable)
  assert.match(await text(marked), /^"nama","contoh"\n"Désa ’","CONTOH[^"\n]*"\n$/)
})

test('a Parquet file has the note in its metadata', async () => {
  const write = () => buffer(writeParquet([['nama', 'STRING']], Readable.from([[{ nama: 'Sariyem' }]])))
  const read = (bytes: Buffer) => parquetMetadata(new Uint8Array(bytes).buffer).key_value_metadata
  assert.match(read(await inDemo(write))?.[0]?.value ?? '', NOTE)
  assert.equal(read(await write()), undefined)
})

test('the upgrade takes from a demo the figures before its first officer and their funnel, and nothing from another register', async () => {
  const upgrade = readFileSync(new URL('../../migrations/0182-contoh-dihitung.sql', import.meta.url), 'utf8')
  const upgradeAs = async (jenis: string) => {
    await testDb.owner.query('update installation set jenis = $1', [jenis])
    await testDb.owner.query(upgrade)
    const { rows } = await testDb.owner.query<{ periode: string }>(
      'select periode from angka union select periode from indikator order by 1',
    )
    return rows.map(({ periode }) => periode)
  }
  await testDb.owner.query(`update petugas set created_at = '2026-10-01T00:00+07:00'`)
  assert.deepEqual(await upgradeAs('nyata'), ['2026-08', '2026-09', '2026-10', '2026-T3'])
  assert.deepEqual(await upgradeAs('contoh'), ['2026-10'])
})
