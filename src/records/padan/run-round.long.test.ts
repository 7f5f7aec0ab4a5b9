import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { root } from '../../../test/support/cluster.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { runAct } from '../../platform/audit/act.ts'
import { roleUrls } from '../../platform/db/prepare-database.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { openKeystore } from '../../platform/keys/keys.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'
import { generatePopulation } from '../../demo/simulasi/population/generate-populasi.ts'
import { spawnDukcapil } from '../../demo/simulasi/dukcapil/spawn-dukcapil.ts'
import { writePopulation } from '../../demo/simulasi/population/write-population.ts'
import { createDukcapilClient } from './dukcapil/dukcapil-client.ts'
import type { Putaran } from './round-store.ts'
import { type PutaranInput, runPutaran } from './run-round.ts'
import { PADAN_VALIDITY } from './tasks.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'

const OPTIONS = { kode_kabkota: '9501', keluarga: IS_FULL ? 300 : 190, seed: 7 }
const home = mkdtempSync(join(tmpdir(), 'setara-putaran-'))
await writePopulation(OPTIONS, home)
const dukcapil = await spawnDukcapil(join(home, 'dukcapil.jsonl'))
const testDb = await createTestDatabase()
after(async () => {
  await dukcapil.stop()
  await testDb.close()
  rmSync(home, { recursive: true })
})
const setara = { db: testDb.db, keystore: openKeystore(home) }
const sistem: Actor = {
  petugas_id: null,
  peran: 'sistem',
  tugas: [],
  kabkota: '9501',
  desa: '',
  dasar: 'SK Uji 1/2026',
}
await testDb.setJam('2026-11-10T01:00:00+07:00')
await runAct(setara, sistem, async (act) => {
  const families = [...generatePopulation(OPTIONS)]
  const members = families.flatMap(({ anggota }) => anggota)
  await createKeluargaBulk(act, families)
  await createIndividuBulk(act, members)
  await addAnggotaBulk(
    act,
    members.map((row) => ({ ...row, dari: row.tanggal_sumber, kode_kabkota: OPTIONS.kode_kabkota })),
  )
})

const find = createDukcapilClient({ url: dukcapil.url, timeoutMs: 3000, pauseMs: 5, perSecond: 1000 })
const deps = { ...setara, findDukcapil: find, masa: PADAN_VALIDITY }
const run = (nama: string, change: Partial<PutaranInput> = {}, findDukcapil = find) =>
  runPutaran({ ...deps, findDukcapil }, sistem, {
    putaran_id: uuidFrom('putaran uji', nama),
    kode_kabkota: '9501',
    jenis: 'permintaan',
    semua: false,
    ...change,
  })

const list = async <T extends object>(text: string) => (await testDb.owner.query<T>(text)).rows
const count = async (query: string) =>
  Number((await list<{ n: number }>(`select count(*) as n from ${query}`))[0]?.n)
const everything = async () => ({
  pemadanan: await list('select * from pemadanan order by pemadanan_id'),
  tugas: await list('select * from peristiwa order by perkara_id, urutan'),
  individu: await list('select individu_id, status_padan, status_hidup from individu order by individu_id'),
  kematian: await list('select * from kematian_keterangan order by individu_id, urutan'),
})
const people = await count('individu')
/** The result of each person, with the answer that it came from. */
const STAND = `(select p.individu_id, p.kode_kabkota, p.diperiksa_pada, m.status from padan_individu p
  join pemadanan m using (pemadanan_id, individu_id, kode_kabkota)) s`

test('when the registry is down, the round stops, no person is affected, and nothing is recorded', async () => {
  await dukcapil.setControl({ mode: 'mati' })
  const before = await everything()
  const patient = createDukcapilClient({ url: dukcapil.url, timeoutMs: 500, pauseMs: 1, tries: 2 })
  const { putaran, postponed } = await run('gangguan', { halaman: 50 }, patient)
  assert.equal(postponed, true)
  assert.deepEqual([putaran.kursor_desa, putaran.hitungan], ['', {}])
  assert.deepEqual(await everything(), before)
  await dukcapil.setControl({ mode: 'hidup' })
})

test('killed in the middle with kill -9: the next process continues at the cursor; nothing is lost or done twice', async () => {
  await dukcapil.setControl({ mode: 'hidup', lambat_ms: 30 })
  const urls = roleUrls(testDb.url)
  const script = join(root, 'test', 'support', 'records', 'round-child.ts')
  const child = spawn(process.execPath, [script, home, urls.setara_pekerja, dukcapil.url, '9501'], {
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  while ((await count('padan_individu')) === 0) {
    assert.equal(child.exitCode, null)
    await sleep(20)
  }
  child.kill('SIGKILL')
  await once(child, 'exit')
  const cut = await count('padan_individu')
  assert.ok(cut > 0 && cut < people, `${cut} of ${people} at the kill`)
  await dukcapil.setControl({ mode: 'hidup' })

  const { putaran, postponed } = await run('setelah mati', { halaman: 100 })
  assert.equal(postponed, false)
  assert.equal(await count('pemadanan_putaran'), 1, 'one round from the first outage to the end')
  assert.equal(await count('padan_individu'), people)
  assert.equal(await count('(select individu_id from pemadanan group by 1 having count(*) > 1) t'), 0)
  assert.equal(await count('pemadanan'), people)
  const asked = Object.values(putaran.hitungan).reduce((sum, jumlah) => sum + jumlah, 0)
  assert.equal(asked, people)
})

test('history, register and summary give the same result for each person', async () => {
  assert.equal(
    await count(
      `${STAND} join individu i using (individu_id, kode_kabkota) where i.status_padan <> s.status`,
    ),
    0,
  )
  const [row] = await list<{ ringkasan: Record<string, number> }>('select ringkasan from pemadanan_putaran')
  const counted = await list<{ status: string; n: string }>(
    `select status, count(*) as n from ${STAND} group by status`,
  )
  assert.deepEqual(row?.ringkasan, Object.fromEntries(counted.map(({ status, n }) => [status, Number(n)])))
  assert.ok((row?.ringkasan['padan'] ?? 0) > people / 2)
})

test('nobody was removed, refused or marked as dead; each person with a difference has exactly one task', async () => {
  assert.equal(await count('individu'), people)
  assert.equal(await count(`individu where status_hidup <> 'hidup'`), 0)
  const without = await count(`${STAND} where s.status not in ('padan', 'tanpa_dokumen') and not exists (
    select from perkara k where k.individu_id = s.individu_id and k.kode_kabkota = s.kode_kabkota
      and k.status = 'terbuka' and k.jalur = s.status and k.tenggat > '2026-11-10')`)
  assert.equal(without, 0)
  // people without a NIK wait until the office takes up their village
  assert.equal(await count('perkara'), await count(`${STAND} where status not in ('padan', 'tanpa_dokumen')`))
  assert.equal(
    await count('kematian_keterangan'),
    await count(`${STAND} where status = 'meninggal'`),
    'the registry’s word stands on record, as one source',
  )
})

test('the same round again asks nothing and changes nothing; neither does another one in the same night', async () => {
  const before = await everything()
  await dukcapil.setControl({ mode: 'hidup' })
  await run('gangguan', { halaman: 50 })
  await run('malam yang sama')
  assert.equal(await dukcapil.countCalls(), 0)
  assert.deepEqual(await everything(), before)
})

test('when everybody is asked about again, equal answers change only the date', async () => {
  const before = await everything()
  await testDb.setJam('2026-11-11T01:00:00+07:00')
  await run('semua', { semua: true })
  assert.ok((await dukcapil.countCalls()) > 0)
  assert.deepEqual(await everything(), before)
  assert.equal(await count(`padan_individu where diperiksa_pada < '2026-11-11T01:00:00+07:00'`), 0)
})

test('people with a difference are asked about again after three days, people who match after thirty', async () => {
  await testDb.setJam('2026-11-14T01:00:01+07:00')
  const asked = async (nama: string) => {
    const { putaran } = await run(nama)
    return Object.entries(putaran.hitungan).filter(([, jumlah]) => jumlah > 0)
  }
  const soon = new Map(await asked('tiga hari'))
  assert.equal(soon.has('padan'), false)
  assert.equal(
    [...soon.values()].reduce((sum, jumlah) => sum + jumlah, 0),
    await count(`${STAND} where status <> 'padan'`),
  )
  await testDb.setJam('2026-12-11T01:00:01+07:00')
  assert.ok(new Map(await asked('tiga puluh hari')).has('padan'))
})

test('changed data are asked about at once', async () => {
  const [one] = await list<{ individu_id: string }>(
    `select individu_id from ${STAND} where status = 'padan' order by 1 limit 1`,
  )
  const change = { individu_id: one?.individu_id ?? '', sumber: 'desa', tanggal_sumber: '2026-12-11' }
  await runAct(setara, sistem, (act) => changeIndividu(act, { ...change, fakta: { pekerjaan: 9 } }))
  const { putaran } = await run('fakta baru')
  assert.deepEqual(putaran.hitungan, { padan: 1 })
})

test('one page that makes the service fail does not stop the round', async () => {
  await testDb.setJam('2026-12-20T01:00:00+07:00')
  let calls = 0
  const choking: typeof find = async (asked) => {
    calls += 1
    return calls === 2 ? new Map() : find(asked)
  }
  const { putaran, postponed } = await run('tersedak', { semua: true, halaman: 100 }, choking)
  assert.equal(postponed, false)
  const reached = await count(`padan_individu where diperiksa_pada >= '2026-12-20T01:00:00+07:00'`)
  assert.ok(reached >= people - 100 && reached < people)
  assert.equal(putaran.hitungan['layanan_gangguan'], undefined)
})

test('one answer in ten is about somebody else: all people get their right answer, and nobody is left out', async () => {
  await testDb.setJam('2026-12-20T13:00:00+07:00')
  const before = await everything()
  await dukcapil.setControl({ mode: 'sebagian' })
  const { postponed } = await run('sepersepuluh', { semua: true })
  await dukcapil.setControl({ mode: 'hidup' })
  assert.equal(postponed, false)
  const after = await everything()
  assert.deepEqual(after.individu, before.individu)
  assert.deepEqual(after.tugas, before.tugas)
  assert.deepEqual(after.pemadanan, before.pemadanan)
})

test('memory holds at most one page of people, for any number of people', async () => {
  await testDb.setJam('2026-12-20T14:00:00+07:00')
  const sizes: number[] = []
  const measured: typeof find = (asked) => {
    sizes.push(asked.length)
    return find(asked)
  }
  await run('ukuran', { semua: true }, measured)
  assert.ok(people > 500 && sizes.length === 2)
  assert.ok(sizes.every((size) => size <= 500))
})

test('two processes can work on one round', async () => {
  await testDb.setJam('2026-12-21T01:00:00+07:00')
  const before = await everything()
  const both = await Promise.all([
    run('berdua', { semua: true, halaman: 40 }),
    run('berdua', { semua: true, halaman: 40 }),
  ])
  assert.ok(both.every(({ putaran }) => putaran.selesai_pada !== null))
  assert.equal(await count(`padan_individu where diperiksa_pada < '2026-12-21T01:00:00+07:00'`), 0)
  assert.deepEqual(await everything(), before)
  const [row] = await list<{ hitungan: Record<string, number> }>(
    `select hitungan from pemadanan_putaran where mulai_pada = '2026-12-21T01:00:00+07:00'`,
  )
  assert.equal(
    Object.values(row?.hitungan ?? {}).reduce((sum, jumlah) => sum + jumlah, 0),
    people,
  )
})

test('a slow process can’t move the cursor back when others have passed its page', async () => {
  await testDb.setJam('2026-12-22T01:00:00+07:00')
  const gate = Promise.withResolvers<void>()
  const waiting = Promise.withResolvers<void>()
  const slow: typeof find = async (asked) => {
    waiting.resolve()
    await gate.promise
    return find(asked)
  }
  const seen: string[] = []
  const placeOf = ({ kursor_desa, kursor_individu }: Putaran) => `${kursor_desa} ${kursor_individu}`
  const first = run('lambat', { semua: true, halaman: 40, onProgress: (at) => seen.push(placeOf(at)) }, slow)
  await waiting.promise
  let last = ''
  const second = run('lambat', {
    semua: true,
    halaman: 40,
    onProgress: (at) => {
      last = placeOf(at)
      gate.resolve()
    },
  })
  await Promise.all([first, second])
  const { kursor_desa, kursor_individu } = (
    await list<Putaran>(`select * from pemadanan_putaran where mulai_pada = '2026-12-22T01:00:00+07:00'`)
  )[0] ?? { kursor_desa: '', kursor_individu: '' }
  assert.equal(`${kursor_desa} ${kursor_individu}` >= last, true)
  assert.ok(seen.every((place, at) => at === 0 || place >= (seen[at - 1] ?? '')))
  const [row] = await list<{ n: number }>(
    `select (select sum(value::int) from jsonb_each_text(hitungan))::int as n from pemadanan_putaran
     where mulai_pada = '2026-12-22T01:00:00+07:00'`,
  )
  assert.equal(row?.n, people, 'each counted once')
})
