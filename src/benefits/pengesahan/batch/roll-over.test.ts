import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { readCase, sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, WINDOW_OPEN, createRegency } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { extendWindow } from '../extend-window.ts'
import { createCases, freeze, readStatusList } from '../../../../test/support/aid/pengesahan.ts'
import { rollOver } from './roll-over.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const close = (periode = '2026-11') =>
  act(regency, 'sistem', (a) => rollOver(a, { kode_kabkota: '3201', periode, kegiatan: 'usulan' }))

const frozen = await createCases(regency, ['Bu Sariyem', 'Pak Karto'])
const gempa = await createCases(regency, ['Pak Lambok Sihombing'], 'layak', 'kemensos')
const others = await createCases(regency, ['Bu Marni'], 'terverifikasi_lapangan')
const batch = await freeze(regency, 'November')
const loose = await createCases(regency, ['Bu Ngatinem'])
const moved = [...frozen, ...loose]

/** All data of a case except its status, its month and the records about the move. */
async function dumpBeside(): Promise<string> {
  const { rows } = await testDb.owner.query<{ isi: string }>(
    `select string_agg(x, E'\\n' order by x) as isi from (
       select (to_jsonb(u) - 'status' - 'urutan' - 'periode' - 'tenggat')::text as x from perkara u
       union all select to_jsonb(p)::text from peristiwa p where tindakan <> 'rollOver'
       union all select to_jsonb(v)::text from verifikasi v
       union all select to_jsonb(m)::text from musyawarah m
       union all select to_jsonb(b)::text from pengesahan_butir b
       union all select to_jsonb(h)::text from hunian h) s`,
  )
  return rows[0]?.isi ?? ''
}

test('nothing is moved before the close, not even in its last second', async () => {
  await testDb.setJam('2026-11-17T23:59:59+07:00')
  await assert.rejects(close(), { code: 'perkara.jendela_tutup' })
  await testDb.setJam('2026-11-18T00:00:00+07:00')
  await assert.rejects(close('2026-12'), { code: 'perkara.jendela_tutup' }, 'December has not even opened')
})

test('only the system can move cases to the next month', async () => {
  await assert.rejects(
    act(regency, 'hendra', (a) =>
      rollOver(a, { kode_kabkota: '3201', periode: '2026-11', kegiatan: 'usulan' }),
    ),
    { code: 'perkara.peran_lain' },
  )
})

test('at the close all cases move to December with all their findings, people are told, and the batch is dissolved', async () => {
  await testDb.setJam('2026-11-18T00:00:00+07:00')
  const before = await dumpBeside()
  assert.deepEqual(await close(), { menunggu_pengesahan: 2, siap: 1, periode: '2026-12' })
  assert.equal(await dumpBeside(), before)
  assert.deepEqual(await readStatusList(testDb, moved), ['layak', 'layak', 'layak'])
  for (const { perkara_id } of moved) assert.equal((await readCase(regency, perkara_id)).periode, '2026-12')
  const { rows } = await testDb.owner.query<{ individu_id: string; periode: string }>(
    "select individu_id, periode from kabar where kode = 'usulan.bergeser'",
  )
  assert.deepEqual(
    rows.map((row) => row.individu_id).toSorted(),
    moved.map((kasus) => kasus.warga.individu_id).toSorted(),
  )
  assert.ok(rows.every((row) => row.periode === '2026-12'))
  const { rows: after } = await testDb.owner.query<{ status: string }>(
    'select status from pengesahan where pengesahan_id = $1',
    [batch.pengesahan_id],
  )
  assert.deepEqual(after, [{ status: 'bubar' }])
})

test('a second run finds nothing to do and writes nothing', async () => {
  const count = async () => (await testDb.owner.query('select from audit')).rowCount ?? 0
  const before = await count()
  assert.deepEqual(await close(), { menunggu_pengesahan: 0, siap: 0, periode: '2026-12' })
  assert.equal(await count(), before)
})

test('jalur kemensos has no close, and cases that are still being verified don’t move', async () => {
  assert.deepEqual(await readStatusList(testDb, [...gempa, ...others]), ['layak', 'terverifikasi_lapangan'])
  assert.equal((await readCase(regency, gempa[0]?.perkara_id ?? '')).periode, '2026-11')
})

test('in December they are frozen again, with complete data', async () => {
  await testDb.setJam('2026-12-03T09:00:00+07:00')
  const december = await freeze(regency, 'Desember', { periode: '2026-12' })
  assert.equal(december.jumlah, 3)
})

test('when it runs late, cases move to the next month that is still open', async () => {
  await testDb.setJam('2027-01-20T09:00:00+07:00')
  assert.deepEqual(await close('2026-12'), { menunggu_pengesahan: 3, siap: 0, periode: '2027-02' })
  await testDb.setJam(WINDOW_OPEN)
})

test('when usulan closes before pengesahan, the batch stays and only cases outside it move', async () => {
  // kepmensos 150/2022, February 2023: usulan until the 23rd, pengesahan until the 27th
  await testDb.owner.query("update perkara set periode = '2023-02' where status = 'layak'")
  await testDb.setJam('2023-02-20T09:00:00+07:00')
  const { jumlah } = await freeze(regency, 'Februari', { periode: '2023-02' })
  assert.equal(jumlah, 3)
  const late = await createCases(regency, ['Bu Endang'])
  await testDb.owner.query("update perkara set periode = '2023-02' where perkara_id = $1", [
    late[0]?.perkara_id,
  ])
  await testDb.setJam('2023-02-24T00:00:00+07:00')
  assert.deepEqual(await close('2023-02'), { menunggu_pengesahan: 0, siap: 1, periode: '2023-03' })
  assert.deepEqual(await readStatusList(testDb, moved), Array(3).fill('menunggu_pengesahan'))
  await testDb.setJam('2023-02-28T00:00:00+07:00')
  assert.deepEqual(await close('2023-02'), { menunggu_pengesahan: 3, siap: 0, periode: '2023-03' })
})

test('an extension by decree delays the close of its own month', async () => {
  for (const jendela of ['usulan', 'pengesahan'])
    await sendOffice(regency, 'ratna', extendWindow, {
      ...{ peristiwa_id: uuidFrom(jendela), nomor_surat: `S-${jendela}`, periode: '2026-11', jendela },
      ...{ hari_pertama: '2026-11-18', hari_terakhir: '2026-11-20', kode_kabkota: '3201' },
    })
  await testDb.owner.query("update perkara set periode = '2026-11' where status = 'layak' and jalur = 'desa'")
  await testDb.setJam('2026-11-20T23:59:59+07:00')
  await assert.rejects(close(), { code: 'perkara.jendela_tutup' })
  const { jumlah } = await freeze(regency, 'diperpanjang')
  await testDb.setJam('2026-11-21T00:00:00+07:00')
  assert.deepEqual(await close(), { menunggu_pengesahan: jumlah, siap: 0, periode: '2026-12' })
})
