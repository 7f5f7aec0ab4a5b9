import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createSharedCountsForTest } from '../support/citizen/shared-counts.ts'
import { pino } from 'pino'
import { createApp } from '../../src/platform/http/app.ts'
import { createTiket } from '../../src/platform/lib/codes/crockford.ts'
import { pendampingRoutes } from '../../src/channels/companion/companion-routes.tsx'
import { CASE_ACTS } from '../../src/main/assembly/features.ts'
import { revokePersetujuan } from '../../src/fieldwork/pendamping/client/revoke-persetujuan.ts'
import { runPendamping } from '../../src/fieldwork/pendamping/run-pendamping.ts'
import { createSesi } from '../../src/fieldwork/pendamping/session/session-store.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { createTestDatabase } from '../support/database.ts'
import { createCase } from '../support/cases.ts'
import { orang } from '../support/people.ts'
import { act, createRegency, DESA } from '../support/regency.ts'
import {
  createLimited,
  createPendampingForTest,
  dampingi,
  dampinganOf,
} from '../support/citizen/pendamping.ts'
import { createIndividuBulk } from '../../src/core/penduduk/individu-store.ts'

// A threat of SECURITY.md: a false companion collects identity numbers.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { berkas } = regency.setara
const forgedRow = await createPendampingForTest(regency, 'Pak Palsu')
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const app = createApp({
  logger: pino({ level: 'silent' }),
  findActor: async () => null,
  checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
  isDemo: false,
  proxies: 0,
  perMinute: 1e9,
  routes: [
    pendampingRoutes({
      caseActs: CASE_ACTS,
      ...{ ...regency.setara, berkas, wilayah: loadWilayah(), sharedCounts: createSharedCountsForTest() },
      asal: { origin: 'http://localhost:8080', rpID: 'localhost' },
    }),
  ],
})
after(() => app.close())
const token = await runPendamping(regency.setara, forgedRow, ({ tx }) =>
  createSesi(tx, forgedRow.pendamping_id),
)
const look = (tiket: string) =>
  app.inject({
    url: `/pendamping/kasus/${tiket}`,
    headers: { cookie: `pendamping=${token}`, accept: 'text/html' },
  })

test('threat 6: every ticket that is not of an own client gives the same 404, byte for byte', async () => {
  const own = await dampingi(regency, berkas, forgedRow, dampinganOf('Klien Palsu'))
  const other = await dampingi(regency, berkas, ningsih, dampinganOf('Bu Sariyem'))
  const revoked = await dampingi(regency, berkas, forgedRow, dampinganOf('Pak Made'))
  const sendiri = await createCase(regency, 'Mama Yohana', 'diajukan', 'langsung')
  assert.equal((await look(own.tiket)).statusCode, 200)
  await act(regency, 'rina', (a) => revokePersetujuan(a, { perkara_id: revoked.perkara_id, lewat: 'loket' }))
  const answers = await Promise.all(
    [other.tiket, revoked.tiket, sendiri.tiket, createTiket('3201'), 'bukan-tiket'].map(look),
  )
  const bare = ({ body, statusCode }: (typeof answers)[number]) => [
    statusCode,
    body
      .replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, '')
      .replace(/\/pendamping\/kasus\/[\w-]+/g, ''),
  ]
  for (const answer of answers) assert.deepEqual(bare(answer), bare(answers[0] ?? answer))
  assert.equal(answers[0]?.statusCode, 404)
  assert.equal(new Set(answers.map(({ headers }) => Object.keys(headers).join())).size, 1)
})

test('threat 6: a NIK in the register and an unknown one get the same receipt', async () => {
  const nik = '3201011708610001'
  await act(regency, 'sistem', (a) =>
    createIndividuBulk(a, [orang('Nenek Asih', { kode_desa: DESA, nik, tanggal_lahir: '1961-08-17' })]),
  )
  const about = (nama: string, digits: string) => {
    const baru = dampinganOf(nama)
    return dampingi(regency, berkas, forgedRow, { ...baru, klien: { ...baru.klien, nik: digits } })
  }
  const known = await about('Nenek Asih', nik)
  const unknown = await about('Nenek Lain', '3201011708610002')
  const shape = (receipt: object | null) =>
    Object.entries(receipt ?? {}).map(([key, value]) => [key, String(value).length])
  assert.deepEqual(shape(known), shape(unknown))
  for (const receipt of [known, unknown]) {
    const { body } = await look(receipt?.tiket ?? '')
    assert.doesNotMatch(body, /32010117086100/, 'a NIK is never shown')
  }
})

test('threat 6: a case beyond three full days of open ones is refused', async () => {
  const tono = await createLimited(regency, 'Mas Tono', 2)
  for (let i = 0; i < 6; i++) {
    await testDb.setJam(`2026-11-${10 + Math.floor(i / 2)}T02:00:00Z`)
    assert.ok(await dampingi(regency, berkas, tono, dampinganOf(`Orang ${i}`)))
  }
  await testDb.setJam('2026-11-14T02:00:00Z')
  await assert.rejects(dampingi(regency, berkas, tono, dampinganOf('Orang 30')), {
    code: 'pendamping.penuh',
  })
})
