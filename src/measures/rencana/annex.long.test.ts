import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { WORKED } from '../../../test/support/board.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createRegency } from '../../../test/support/regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const ask = createOfficeClient(await createRegency(testDb))

const NO_GNUMERIC = spawnSync('ssconvert', ['--version']).error && 'needs ssconvert, of the package gnumeric'

test('Gnumeric recomputes the annex to our numbers, also after an input is changed', {
  skip: NO_GNUMERIC,
}, async (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'setara-annex-'))
  t.after(() => rmSync(dir, { recursive: true }))
  const download = async (input: object, name: string) => {
    const sent = { peristiwa_id: randomUUID(), ...input }
    assert.equal((await ask('hendra', 'POST', '/api/v1/rencana/recordRencana', sent)).statusCode, 200)
    writeFileSync(join(dir, name), (await ask('hendra', 'GET', '/petugas/rencana/lampiran.xlsx')).rawPayload)
  }
  const convert = (name: string, ...flags: string[]) => {
    execFileSync('ssconvert', [...flags, name, 'out.csv'], { cwd: dir, stdio: 'pipe' })
    const lines = readFileSync(join(dir, 'out.csv'), 'utf8').split('\n')
    const results = lines.flatMap((line) => /,([\d.]+),[^,]+,rumus/.exec(line)?.[1] ?? [])
    return results.map((value) => Number(value).toFixed(4))
  }
  await download(WORKED, 'first.xlsx')
  await download({ ...WORKED, keluarga_rencana: 123_457 }, 'second.xlsx')
  await download(
    { ...WORKED, cara_bayar: 'per_kunjungan', khusus_setahun: 70, sekali_jalan: 3 },
    'third.xlsx',
  )
  assert.ok(convert('first.xlsx', '--recalc').includes('2114990000.0000'))
  assert.deepEqual(convert('third.xlsx', '--recalc'), convert('third.xlsx'))
  assert.deepEqual(convert('first.xlsx', '--recalc', '--set=C3=123457'), convert('second.xlsx'))
})
