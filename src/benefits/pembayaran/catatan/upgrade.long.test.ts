import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { root } from '../../../../test/support/cluster.ts'
import { createEarlierDatabase } from '../../../../test/support/database.ts'
import { createFamily } from '../../../../test/support/aid/jawaban.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { readPaymentList } from '../../../../test/support/aid/payment-list.ts'
import { createRegency, DESA, runWithout } from '../../../../test/support/regency.ts'
import { migrate, readMigrations } from '../../../platform/db/schema/migrate.ts'

const migrations = readMigrations(join(root, 'migrations'))
const testDb = await createEarlierDatabase(
  migrations.filter(
    ({ nama }) =>
      !/^(012[3-6]|0131|0205|0210|0261|0279|0289|029[5-7]|030[236]|0317|0320|0329|0399|0405)-/.test(nama),
  ),
)
after(() => testDb.close())

test('whoever was on a list before the upgrade is on it afterwards, and the head confirms the earlier notes together', async () => {
  const regency = await createRegency(testDb)
  await runWithout(regency)
  const said = {
    Sariyem: ['impor ikut'],
    Painem: ['petugas ikut'],
    Euis: ['program ikut'],
    Ketut: ['impor ikut', 'petugas berhenti'],
  }
  const lines: string[] = []
  for (const [nama, words] of Object.entries(said)) {
    const { keluarga_id, nik } = await createFamily(regency, nama, DESA)
    if (nama !== 'Ketut') lines.push(`${nama} ${nik}`)
    for (const [day, word] of words.entries())
      await testDb.owner.query(
        `insert into kepesertaan (kepesertaan_id, keluarga_id, petugas_id, tanggal_sumber, sumber, status, program, kode_kabkota)
         values ($1, $2, $3, $4, $5, $6, 'BPNT', '3201')`,
        [randomUUID(), keluarga_id, regency.petugas.budi, `2026-10-0${day + 1}`, ...word.split(' ')],
      )
  }

  await migrate(testDb.owner, migrations)

  const ask = createOfficeClient(regency)
  assert.deepEqual(await readPaymentList(ask, 'BPNT'), lines.toSorted())
  const { body } = await ask('hendra', 'GET', '/petugas/catatan_bantuan')
  assert.match(body, /1 keluarga atau berkas[^]*sebelum pembaruan[^]*menerima: 2 menurut berkas yang diimpor/)
  const catatan_dipilih = [/catatan_dipilih=([0-9a-f-]{36})/.exec(body)?.[1]]
  const decide = (tindakan: string) =>
    ask('hendra', 'POST', `/api/v1/catatan_bantuan/${tindakan}`, {
      peristiwa_id: randomUUID(),
      catatan_dipilih,
    })
  assert.match((await decide('refuseCatatan')).body, /catatan\.lama/)
  assert.equal((await decide('confirmCatatan')).statusCode, 200)
  assert.deepEqual(await readPaymentList(ask, 'BPNT'), lines.toSorted())
  assert.match((await ask('hendra', 'GET', '/petugas/catatan_bantuan')).body, /Tidak ada catatan/)
})
