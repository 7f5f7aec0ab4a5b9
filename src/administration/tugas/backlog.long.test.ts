import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, beforeEach, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { readMenuCount } from '../../../test/support/pages/inbox.ts'
import { orang } from '../../../test/support/people.ts'
import { createBlocked } from '../../../test/support/records/blocked.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  DESA_LAIN,
  runWithout,
} from '../../../test/support/regency.ts'
import { storeEarlier } from '../../../test/support/aid/catatan-bantuan.ts'
import { runQueued } from '../../../test/support/queued-jobs.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { KEPT_MS, LARGE_BACKLOG } from '../../core/work/backlog.ts'
import { countItems } from '../../core/work/read-work.ts'
import { closeRujukan } from '../../intake/rujukan/acts.ts'
import { DECLARED } from '../../main/assembly/features.ts'
import { rebuildOutdated } from '../../measures/bnba/derived/refresh.ts'
import { readStoredTotals, TOTALS_JOB } from '../../measures/bnba/stored-totals.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { referPeople } from '../../records/padan/public.ts'
import { BLOCKED_JOB, storeBlocked } from '../perbaikan/blocked-store.ts'
import { findBlocked } from '../perbaikan/find-blocked.ts'
import { digestOf, findReferable } from '../perbaikan/refer-blocked.ts'
import { readMatters } from './matters.ts'

const testDb = await createTestDatabase({ hasRealPlans: true })
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
after(() => testDb.close())
await runWithout(regency)

const people = Array.from({ length: LARGE_BACKLOG + 500 }, (_, n) =>
  orang(`Warga ${n}`, { kode_desa: DESA_LAIN, sumber: 'impor' }),
)
await act(regency, 'sistem', async (own) => {
  await createIndividuBulk(own, people)
  const notice = {
    kode: 'kelayakan.berhenti',
    pembawa: 'desa',
    periode: '2026-11',
    kode_kabkota: '3201',
  } as const
  await insertKabar(
    own,
    people.map(({ individu_id, kode_desa }) => ({ ...notice, individu_id, kode_desa })),
  )
})
await testDb.owner.query('analyze individu, kabar')

let clock = Date.parse('2026-11-19T09:00:00+07:00')
async function letMinutesPass() {
  clock += KEPT_MS
  await testDb.setJam(new Date(clock).toISOString())
}
beforeEach(letMinutesPass)

async function runSearch() {
  await storeBlocked(regency.setara, actor('sistem'), {})
  await runQueued(regency, BLOCKED_JOB)
}

async function readNamed(who: 'budi' | 'sri' | 'hendra' | 'rina', name: string) {
  const matters = await act(regency, who, (own) => readMatters(own, DECLARED))
  return matters.filter((one) => one.name.startsWith(name))
}

async function isBlocked(nama: string, who: 'budi' | 'sri' = 'budi') {
  const rows = (await readNamed(who, 'terhalang')).flatMap((one) => [one, ...(one.rows ?? [])])
  return rows.some(({ individu_id }) => individu_id === uuidFrom('individu', nama))
}

test('a referred payee leaves a large backlog at once', async () => {
  const fields = await createBlocked(regency, 'Dirujuk')
  await runSearch()
  assert.equal(await isBlocked('Bu Dirujuk'), true)
  await ask('budi', 'POST', '/api/v1/anomali/referTerhalang', { ...fields, peristiwa_id: randomUUID() })
  assert.equal(await isBlocked('Bu Dirujuk'), false)
})

test('a payee whom a colleague seals leaves it at once, and stays that colleague’s task', async () => {
  await createBlocked(regency, 'Sembunyi')
  await runSearch()
  assert.equal(await isBlocked('Bu Sembunyi'), true)
  const individu_id = uuidFrom('individu', 'Bu Sembunyi')
  const sealing = { individu_id, diminta_oleh: 'diri', peristiwa_id: randomUUID() }
  await ask('sri', 'POST', '/api/v1/individu/sealIndividu', sealing)
  assert.deepEqual([await isBlocked('Bu Sembunyi'), await isBlocked('Pak Sembunyi')], [false, true])
  await runSearch()
  assert.deepEqual([await isBlocked('Bu Sembunyi'), await isBlocked('Bu Sembunyi', 'sri')], [false, true])
})

test('a newly blocked payee is found by the job’s next search, or by the page when the job has stopped', async () => {
  await runSearch()
  await createBlocked(regency, 'Baru')
  assert.equal(await isBlocked('Bu Baru'), false)
  await runSearch()
  assert.equal(await isBlocked('Bu Baru'), true)
  await createBlocked(regency, 'Lambat')
  for (const isFound of [false, false, true]) {
    await letMinutesPass()
    assert.equal(await isBlocked('Bu Lambat'), isFound)
  }
})

test('checking the stored people again does not read everybody', async () => {
  const some = people.slice(-50).map(({ individu_id }) => individu_id)
  const count = sql<{ n: number }>`
    select (seq_tup_read + idx_tup_fetch)::int as n from pg_stat_xact_user_tables where relname = 'individu'`
  await act(regency, 'budi', async (own) => {
    const [before] = (await count.execute(own.tx)).rows
    await findBlocked(own, '3201', some)
    const [now] = (await count.execute(own.tx)).rows
    assert.ok(before && now && now.n - before.n < people.length / 2, `${before?.n} → ${now?.n} rows`)
  })
})

test('a large regency’s totals are counted as soon as its lists are rebuilt', async () => {
  await act(regency, 'sistem', (own) => rebuildOutdated(own, '3201'))
  await runQueued(regency, TOTALS_JOB)
  const stored = await act(regency, 'hendra', readStoredTotals)
  assert.ok((stored?.totals.get('penduduk')?.total ?? 0) >= people.length)
})

test('the home page and the inbox cap a large count and say so, and its own page has the whole number', async () => {
  const read = async (url: string) => (await ask('budi', 'GET', url)).body.replaceAll(/<[^>]+>/g, ' ')
  assert.match(await read('/petugas'), /lebih dari \d+ jam[^]*tanpa NIK mengurusnya +500\+/)
  assert.match(await read('/petugas/tugas?golongan=surat'), /500\+ sekaligus/)
  assert.match(await read('/petugas/perbaiki'), /5\.?5\d\d/)
  assert.match(await read('/petugas/kabar'), /5\.?500/)
})

test('a village counts only its own people, and exactly', async () => {
  const before = countItems(await readNamed('rina', 'tanpa_nik'))
  await createCitizen(regency, 'Bu Tambahan')
  const after = await readNamed('rina', 'tanpa_nik')
  assert.deepEqual([after.map(({ kode_desa }) => kode_desa), countItems(after)], [[DESA], before + 1])
})

test('a capped stack of letters is due with its oldest', async () => {
  const [stack] = await readNamed('budi', 'surat_keputusan')
  const { rows } = await testDb.owner.query('select min(created_at) as since from kabar')
  assert.deepEqual([stack?.jumlah, stack?.isCapped, stack?.since], [500, true, rows[0].since])
})

test('the head’s print of late letters is a task of its own at once', async () => {
  const before = await readNamed('hendra', 'kabar')
  await ask('hendra', 'GET', `/petugas/kabar/surat.pdf?cetakan=${randomUUID()}`)
  assert.equal((await readNamed('hendra', 'kabar')).length, before.length + 1)
})

test('a batch of over 500 payees is capped, and shrinks at once with what colleagues finish', async () => {
  const pupils = people.slice(0, 510).map(({ individu_id }) => individu_id)
  const record = (ids: readonly string[], status: string, tanggal_sumber: string) => {
    const aid = { program: 'PIP', status, sumber: 'impor', tanggal_sumber, kode_kabkota: '3201' }
    return storeEarlier(
      regency,
      ids.map((individu_id) => ({ ...aid, individu_id, kepesertaan_id: randomUUID() })),
    )
  }
  const readInbox = async () => (await ask('budi', 'GET', '/petugas/tugas?golongan=identitas')).body
  const findAll = () => act(regency, 'sri', (own) => findReferable(own, '3201'))
  await record(pupils, 'ikut', '2026-11-01')
  await runSearch()
  assert.match(await readInbox(), /500\+ sekaligus/)
  assert.match((await ask('budi', 'GET', '/petugas/perbaiki')).body, /500\+ orang yang bantuannya/)
  const form = await ask('budi', 'GET', '/petugas/anomali/referTerhalang?kode_kabkota=3201')
  assert.match(form.body, new RegExp(`${(await findAll()).length} orang yang bantuannya`))

  await act(regency, 'sri', (own) => referPeople(own, randomUUID(), DESA_LAIN, pupils.toSorted().slice(-20)))
  assert.match(await readInbox(), new RegExp(`\\b${(await findAll()).length} sekaligus`))

  await record(pupils.toSorted().slice(0, 485), 'berhenti', '2026-11-02')
  const left = await findAll()
  assert.match(await readInbox(), new RegExp(`\\b${left.length} sekaligus`))

  const fields = { kode_kabkota: '3201', daftar_rujukan: digestOf(left), peristiwa_id: randomUUID() }
  await ask('sri', 'POST', '/api/v1/anomali/referTerhalang', fields)
  assert.doesNotMatch(await readInbox(), /referTerhalang/)
})

test('the home page of a very long queue drops its most urgent case when others have ended it', async () => {
  const villagers = Array.from({ length: LARGE_BACKLOG }, (_, n) =>
    orang(`Tetangga ${n}`, { kode_desa: DESA }),
  )
  await act(regency, 'sistem', (own) => createIndividuBulk(own, villagers))
  await ask('budi', 'POST', '/api/v1/anomali/referDesa', { kode_desa: DESA, peristiwa_id: randomUUID() })
  const before = (await ask('rina', 'GET', '/petugas')).body
  const [, first = ''] = /href="\/petugas\/kasus\/([\w-]+)/.exec(before) ?? []
  assert.ok(readMenuCount(before) >= LARGE_BACKLOG)
  for (const who of ['sri', 'rina'] as const)
    await act(regency, who, (own) =>
      closeRujukan.take(own, [
        { perkara_id: first, peristiwa_id: randomUUID(), ke: 'ditutup_atas_permintaan' },
      ]),
    )
  const { body } = await ask('rina', 'GET', '/petugas')
  assert.deepEqual([body.includes(first), readMenuCount(body)], [false, readMenuCount(before) - 1])
})
