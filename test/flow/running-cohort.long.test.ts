import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { runAngka } from '../../src/measures/published/angka/angka-jobs.ts'
import { runIndikator } from '../../src/measures/indikator/indikator-jobs.ts'
import { readClaims } from '../../src/benefits/log/check-table.ts'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

// A new office: 50 people are proposed in November 2026, and 21 of them pass verification. Like 29, that is a count that no key shifts.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})
for (let n = 0; n < 50; n += 1) await createCase(regency, `Warga ${n}`, n < 21 ? 'layak' : 'diajukan')

async function countOn(day: string): Promise<void> {
  await testDb.setJam(`${day}T00:25:00+07:00`)
  await runAngka(regency.setara, actor('sistem'))
  await runIndikator(regency.setara, actor('sistem'))
}

async function readFunnel(periode: string): Promise<string> {
  const { body } = await app.inject(`/en/angka/${periode}/3201?bagian=corong`)
  return (/<section id="corong">[^]*?<\/section>/.exec(body)?.[0] ?? '').replace(/(<[^>]+>)+/g, ' ')
}

/** Everybody's lines about verification. */
async function readLines(): Promise<string[]> {
  const { body } = await app.inject('/angka/indikator/3201/csv')
  return parse<Record<string, string>>(body, { columns: true })
    .filter((row) => row['indikator']?.startsWith('corong_diverifikasi') && row['kelompok'] === '')
    .map((row) =>
      ['periode', 'indikator', 'diusulkan_pada', 'bagian', 'dari'].map((name) => row[name]).join(' '),
    )
}

test('a new office has a funnel after its first month, marked as unfinished on the page and in the file', async () => {
  await countOn('2026-12-01')
  assert.match(
    await readFunnel('2026-11'),
    /So far, unfinished\. +People proposed in quarter 4 of 2026, up to the end of November 2026.* Proposed +50 +\w+ +21 \(42%\) /,
  )
  assert.deepEqual(await readLines(), ['2026-11 corong_diverifikasi_berjalan 2026-T4 21 50'])
})

test('a month is published once, and its lines are those whose hash goes into the log', async () => {
  await testDb.owner.query(`update perkara set created_at = '2025-11-10T09:00+07:00'`)
  await countOn('2026-12-02')
  await testDb.owner.query(`update perkara set created_at = '2026-11-10T09:00+07:00'`)
  assert.deepEqual(await readLines(), ['2026-11 corong_diverifikasi_berjalan 2026-T4 21 50'])
  const { claims } = await readClaims((await app.inject('/angka/indikator/3201/csv')).rawPayload)
  const logged = (await app.inject('/log/tabel/corong_berjalan/2026-11/3201')).body.trim().split('\n')
  const own = claims.filter(({ nama }) => nama === 'corong_berjalan').map(({ line }) => line)
  assert.deepEqual(own.toSorted(), logged)
})

test('the final funnel takes the place of the one so far, which earlier months keep', async () => {
  await countOn('2027-07-01')
  assert.doesNotMatch(await readFunnel('2027-06'), /unfinished/)
  assert.match(await readFunnel('2027-06'), /quarter 4 of 2026, and how far they got in 180 days/)
  assert.match(await readFunnel('2026-11'), /unfinished/)
  assert.deepEqual(await readLines(), [
    '2027-T2 corong_diverifikasi 2026-T4 21 50',
    '2026-11 corong_diverifikasi_berjalan 2026-T4 21 50',
  ])
})
