import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { addDays } from '../../platform/lib/date.ts'
import { loadCalendar } from './load-calendar.ts'
import { isOpen } from './periode.ts'
import { WINDOWED_KEGIATAN } from './rezim.ts'
import { startOfDate } from './wib.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const readDays = async () => {
  const rows = await testDb.db.petugas
    .selectFrom('jendela_hari')
    .select(['jendela', 'hari', 'periode', 'kode_wilayah'])
    .execute()
  return new Set(rows.map((row) => `${row.jendela} ${row.hari} ${row.periode} ${row.kode_wilayah}`))
}

test('the days in the database are those of the rules, on every day from 2022 to 2035', async () => {
  const expected = new Set<string>()
  for (let hari = '2022-01-01'; hari < '2036-01-01'; hari = addDays(hari, 1))
    for (const kegiatan of WINDOWED_KEGIATAN)
      if (isOpen(kegiatan, startOfDate(hari))) expected.add(`${kegiatan} ${hari} ${hari.slice(0, 7)} 0000`)
  assert.deepEqual(await readDays(), expected)
})

test('a changed rule applies from tomorrow on; past days stay as they were', async () => {
  const before = await readDays()
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  await testDb.owner.query(`delete from jendela_hari where jendela = 'pbi' and hari = '2026-12-03'`)
  await testDb.owner.query(`insert into jendela_hari (jendela, kode_wilayah, hari, periode) values
    ('pbi', '0000', '2026-11-30', '2026-11'), ('pbi', '0000', '2026-10-30', '2026-10')`)
  await loadCalendar(testDb.owner)
  assert.deepEqual(await readDays(), before.add('pbi 2026-10-30 2026-10 0000'))
})
