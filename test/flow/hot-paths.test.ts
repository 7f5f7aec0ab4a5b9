import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { writeForms } from '../../bench/isian.ts'
import { writeOrang } from '../../bench/orang-massal.ts'
import { createSampleApp } from '../support/citizen-app.ts'
import { countWork, settle, type Work } from '../support/count-work.ts'
import { createTestDatabase } from '../support/database.ts'
import { createKeystoreForTest } from '../support/keystore.ts'

// The pages that most people use, held by what the database does for them. A change that needs more raises a limit
// here, after `npm run bench -- publik --banding HEAD` has shown what it costs.

const testDb = await createTestDatabase()
const { owner, db } = testDb
const setara = { db, keystore: createKeystoreForTest() }
const app = createSampleApp({ publik: db.publik, setara })
after(async () => {
  await app.close()
  await testDb.close()
})
await writeOrang(owner, 6_000, ['3201'])
const forms = await writeForms(setara, 99)
await settle(owner)

const FORM = { 'content-type': 'application/x-www-form-urlencoded' }
const skip = process.env['SETARA_CITUS_URL'] ? 'the counts are those of PostgreSQL' : false

function assertWithin(work: Work, most: Work): void {
  for (const name of ['statements', 'plans', 'buffers'] as const)
    assert.ok(work[name] <= most[name], `${name}: ${JSON.stringify(work)}, at most ${JSON.stringify(most)}`)
  assert.ok(work.statements > 0 && work.buffers > 0, 'nothing was counted')
}

async function check(kode_desa: string, nama_lengkap: string, lahir: string, says: RegExp): Promise<void> {
  const [tahun = '', bulan = '', hari = ''] = lahir.split('-')
  const payload = new URLSearchParams({ kode_desa, nama_lengkap, hari, bulan, tahun }).toString()
  const { statusCode, body } = await app.inject({ method: 'POST', url: '/cek', headers: FORM, payload })
  assert.equal(statusCode, 200)
  assert.match(body, says)
}

async function send(): Promise<void> {
  const headers = { ...FORM, cookie: `isian_usul=${forms.pop()?.kode}` }
  const answer = await app.inject({ method: 'POST', url: '/usul/kirim', headers, payload: '' })
  assert.equal(answer.headers.location, '/usul/tanda-terima')
}

test('the check is one statement with kept plans, and reads a few pages whoever is asked for', {
  skip,
}, async () => {
  const { rows } = await owner.query(
    `select kode_desa, nama_norm, tanggal_lahir::text from individu order by individu_id limit 1`,
  )
  const [{ kode_desa, nama_norm, tanggal_lahir }] = rows
  const listed = await countWork(owner, () => check(kode_desa, nama_norm, tanggal_lahir, /banner--success"/))
  const unknown = await countWork(owner, () => check(kode_desa, 'Tidak Ada', tanggal_lahir, /<h1/))
  for (const work of [listed, unknown]) assertWithin(work, { statements: 1, plans: 0, buffers: 12 })
})

test('a proposal takes a fixed number of statements, with kept plans', { skip }, async () => {
  assertWithin(await countWork(owner, send), { statements: 37, plans: 0, buffers: 320 })
})

test('ten proposals at once take the statements of two', { skip }, async () => {
  const work = await countWork(owner, () => Promise.all(Array.from({ length: 10 }, send)))
  assertWithin(work, { statements: 74, plans: 0, buffers: 3_200 })
})
