import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createPasangan, mergePasangan, unmergePasangan } from '../../../test/support/records/pasangan.ts'
import { act, createRegency, createCitizen } from '../../../test/support/regency.ts'
import { enterValues } from '../../platform/db/session.ts'
import { readFacts } from './facts/facts.ts'
import { insertDtks } from './list/lines.ts'
import { findRules } from './programs.ts'
import { confirmNotes } from '../../../test/support/aid/catatan-bantuan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

const SCOPE = { periode: '2026-11', benih: 'b', kode_kabkota: '3201', lalu: null, keluar: [] }

/** The lines that the register would get if the month were decided now: person and reason. Rolled back. */
async function determine(): Promise<string[]> {
  let lines: { individu_id: string; alasan: string }[] = []
  const undo = new Error('undo')
  const run = act(regency, 'lestari', async (a) => {
    enterValues(a.tx, { 'app.tetap': SCOPE.kode_kabkota })
    await readFacts(a, SCOPE, await findRules(a, SCOPE))
    await insertDtks(a, SCOPE)
    lines = (await sql<(typeof lines)[0]>`select individu_id, alasan from penetapan_butir`.execute(a.tx)).rows
    throw undo
  })
  await assert.rejects(run, undo)
  return lines.map((row) => `${row.individu_id} ${row.alasan}`).toSorted()
}

const give = (column: string, value: unknown, individu_id: string) =>
  testDb.owner.query(`update individu set ${column} = $1 where individu_id = $2`, [value, individu_id])

test('when a listed provisional record is merged into one with a NIK, the person stays on the list, once', async () => {
  const [lama, baru] = [await createCitizen(regency, 'Sariyem'), await createCitizen(regency, 'Sarijem')]
  await give('terdaftar_sejak', '2026-01', lama.individu_id)
  await give('nik_bi', Buffer.from('nik'), baru.individu_id)
  const alone = await determine()
  assert.deepEqual(alone, [`${lama.individu_id} dtks.ditetapkan`])
  const pasangan_id = await createPasangan(regency, lama.individu_id, baru.individu_id)
  await mergePasangan(regency, pasangan_id)
  assert.deepEqual(await determine(), [`${baru.individu_id} dtks.ditetapkan`])
  await testDb.owner.query('alter table individu drop constraint individu_kematian')
  await give('kematian_id', lama.individu_id, lama.individu_id)
  assert.deepEqual(await determine(), [`${baru.individu_id} dtks.dikeluarkan_meninggal`])
  await give('kematian_id', null, lama.individu_id)
  await unmergePasangan(regency, pasangan_id)
  assert.deepEqual(await determine(), [`${baru.individu_id} dtks.ditetapkan`], 'not by one officer')
  await confirmNotes(regency)
  assert.deepEqual(await determine(), alone)
  await give('terdaftar_sejak', null, lama.individu_id)
})

test('a case of a provisional record counts for the record that it was merged into', async () => {
  const { warga } = await createCase(regency, 'Made', 'lolos')
  const baru = await createCitizen(regency, 'I Made')
  await give('nik_bi', Buffer.from('nik lain'), baru.individu_id)
  const pasangan_id = await createPasangan(regency, warga.individu_id, baru.individu_id)
  await mergePasangan(regency, pasangan_id)
  assert.deepEqual(await determine(), [`${baru.individu_id} dtks.ditetapkan`])
})
