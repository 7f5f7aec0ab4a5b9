import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { createCase, holderOf } from '../../../test/support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
  type Regency,
} from '../../../test/support/regency.ts'
import { readXlsx } from '../../../test/support/files/workbook.ts'
import { submitPengaduan } from '../../oversight/pengaduan/submit-pengaduan.ts'
import { countProgress } from './count-progress.ts'
import { findWorst, showStation, type Station } from './progress.ts'

let testDb: TestDatabase
let regency: Regency
let ask: ReturnType<typeof createOfficeClient>
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  ask = createOfficeClient(regency)
  for (let n = 0; n < 9; n++) await createCase(regency, `Warga ${n}`, 'daftar_awal')
  await createCase(regency, 'Bu Karadenan', 'diajukan', 'desa', DESA_LAIN)
  await createCase(regency, 'Bunga', 'diajukan', 'khusus')
  await count()
})
after(() => testDb.close())

const count = () => countProgress(regency.setara, actor('sistem'))
const PROGRESS = '/petugas/kemajuan'

/** The lines of the file: place, status, waiting, late. */
async function linesFor(who: OfficerName, wilayah = '') {
  const { body, statusCode } = await ask(who, 'GET', `${PROGRESS}.csv${wilayah && `?wilayah=${wilayah}`}`)
  assert.equal(statusCode, 200, body)
  const [, ...lines] = body.trim().split('\n')
  return lines.map((line) => {
    const cells = line.slice(1, -1).split('","')
    return [cells[0], cells[3], cells[5], cells[6]].join(' ')
  })
}

test('each level sees what waits in its own place and in the places inside', async () => {
  assert.deepEqual(await linesFor('rina'), [`${DESA} Daftar awal desa 9 0`])
  const district = await linesFor('darma')
  assert.ok(district.includes(`${DESA_LAIN} Diajukan 1 0`))
  const whole = await linesFor('hendra')
  assert.ok(whole.includes('3201 Diajukan 2 0'), 'the special path counts in the sum')
  assert.ok(whole.includes('320101 Diajukan 1 0'), 'and in no village')
})

test('neither the village nor the office can count a complaint about it', async () => {
  const readBoth = async (): Promise<string[][]> => [await linesFor('rina'), await linesFor('hendra')]
  const earlier = await readBoth()
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID() }
  const said = { kode_desa: DESA, jenis_pengaduan: 'potongan', isi: 'Bantuan saya dipotong.' } as const
  await act(regency, holderOf(ids.perkara_id), (a) =>
    submitPengaduan.take(a, [{ ...ids, ...said, ke: 'diterima', kanal: 'web' }]),
  )
  await count()
  assert.deepEqual(await readBoth(), earlier)
})

test('nobody looks beyond their own place, and the province and the ministry never below a regency', async () => {
  for (const [who, wilayah] of [
    ['rina', DESA_LAIN],
    ['darma', '3201'],
    ['hendra', '3202'],
    ['gita', '33'],
    ['gita', '320101'],
    ['lestari', DESA],
  ] as const)
    assert.equal(
      (await ask(who, 'GET', `${PROGRESS}?wilayah=${wilayah}`)).statusCode,
      403,
      `${who} ${wilayah}`,
    )
  assert.equal((await ask('asep', 'GET', PROGRESS)).statusCode, 403)
})

test('for the province, nine are too few to tell and ten are shown; the office itself sees both', async () => {
  assert.ok((await linesFor('gita')).includes('3201 Daftar awal desa  '))
  await createCase(regency, 'Warga ke sepuluh', 'daftar_awal')
  await count()
  assert.ok((await linesFor('gita')).includes('3201 Daftar awal desa 10 0'))
  assert.ok((await linesFor('lestari')).includes('32 Daftar awal desa 10 0'))
  const { body } = await ask('gita', 'GET', PROGRESS)
  assert.match(body, /di bawah 10/)
  assert.doesNotMatch(body, /Warga|\/petugas\/kasus/)
})

test('a late status is named with whose turn it is, how long it waits, and what would help', async () => {
  await testDb.setJam('2026-11-24T08:59:59+07:00')
  await count()
  const before = (await ask('hendra', 'GET', PROGRESS)).body
  assert.doesNotMatch(before, /terlambat pada &quot;Daftar awal desa/)
  await testDb.setJam('2026-11-24T09:00:00+07:00')
  await count()
  const { body } = await ask('hendra', 'GET', PROGRESS)
  assert.match(
    body,
    /Cibinong: <\/strong>10 Usulan terlambat[^<]*paling lama 14 hari\. Menunggu operator desa\. Tetapkan hari/,
  )
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('the province is not told that no place has ten late cases when several kinds of work add up to ten', async () => {
  const late = (status: string) => ({ jenis: 'usulan', status, jumlah: 5, terlambat: 5, sejak: '2026-11-01' })
  const show = async (isi: object[]) => {
    await testDb.owner.query('update kemajuan set isi = $1', [JSON.stringify(isi)])
    return (await ask('gita', 'GET', PROGRESS)).body
  }
  assert.match(await show([late('diajukan')]), /Tidak ada tempat dengan sepuluh kasus terlambat/)
  const body = await show([late('diajukan'), late('daftar_awal')])
  assert.match(body, /Ada sepuluh kasus terlambat atau lebih, tersebar[\s\S]*class="tag bad">10</)
  assert.doesNotMatch(body, /Tidak ada tempat dengan/)
  await count()
})

test('the spreadsheet has the same lines, with numbers as numbers', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'setara-kemajuan-'))
  const answer = await ask('hendra', 'GET', `${PROGRESS}.xlsx`)
  await writeFile(join(dir, 'a.xlsx'), answer.rawPayload)
  const rows: string[][] = []
  for await (const batch of readXlsx(join(dir, 'a.xlsx'))) rows.push(...batch.map(({ cells }) => cells))
  await rm(dir, { recursive: true })
  assert.equal(rows.length, (await linesFor('hendra')).length + 1)
  assert.equal(rows[0]?.[5], 'menunggu')
})

test('a place whose last case has ended shows nothing', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Made', 'diajukan', 'desa', DESA_LAIN)
  await count()
  assert.deepEqual(await linesFor('mimin'), [`${DESA_LAIN} Diajukan 2 0`])
  await testDb.owner.query('update perkara set tenggat = null where kode_desa = $1', [DESA_LAIN])
  await count()
  assert.deepEqual(await linesFor('mimin'), [], perkara_id)
})

const at = (kode: string, jumlah: number, terlambat: number, sejak = '2026-11-01T00:00:00Z'): Station => ({
  ...{ kode, jenis: 'usulan', status: 'diajukan', jumlah, terlambat, sejak },
})

test('counts are rounded down to tens by the public rule, and zero is shown because it is about nobody', () => {
  const now = new Date('2026-11-11T00:00:00Z')
  const shown = (jumlah: number, terlambat: number) => {
    const { jumlah: all, terlambat: late, hari } = showStation(at('3201', jumlah, terlambat), now, true)
    return [all, late, hari]
  }
  assert.deepEqual(shown(9, 0), [null, null, null])
  assert.deepEqual(shown(10, 0), [10, 0, 10])
  assert.deepEqual(shown(19, 9), [10, null, 10])
  assert.deepEqual(shown(20, 10), [20, 10, 10])
})

test('help goes where most are late, then where somebody has waited longest', () => {
  const list = [at('a', 50, 0), at('b', 9, 2), at('c', 9, 2, '2026-10-01T00:00:00Z'), at('d', 9, 3)]
  assert.deepEqual(
    findWorst(list, 3).map(({ kode }) => kode),
    ['d', 'c', 'b'],
  )
})

test('a list that waits to be frozen waits for the head, and nobody is told to call the program', async () => {
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  await createCase(regency, 'Bu Layak', 'layak')
  await count()
  const { body } = await ask('hendra', 'GET', `${PROGRESS}.csv`)
  assert.match(body, /"Layak[^"]*","kepala dinas sosial"/)
  assert.doesNotMatch(body, /"program"/)
})
