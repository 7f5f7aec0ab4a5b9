import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { rowsOf } from '../../../../test/support/measures/board.ts'
import {
  appointSecondAdmin,
  confirmNotes,
  secondTakeBack,
} from '../../../../test/support/aid/catatan-bantuan.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { clientOf } from '../../../../test/support/office-client.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA_LAIN,
  listCitizen,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { createRegisterDesk } from '../../../../test/support/files/register-files.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { runUnranked } from '../ranking/unranked-store.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app, close, drain, open, store, takeBack } = await createRegisterDesk(regency)
await runWithout(regency)
after(async () => {
  await close()
  await testDb.close()
})

const readListed = async (nama: OfficerName) =>
  /^Keluarga terdaftar \| .*/m.exec(rowsOf(await open(nama, '/petugas/rencana')))?.[0] ?? ''

async function addListed(nama: string, desa?: string) {
  const { individu_id } = await createCitizen(regency, nama, desa)
  await listCitizen(regency, individu_id, '2026-10')
  return individu_id
}

const individu_id = await addListed('Siti Sembunyi')
await act(regency, 'budi', (a) =>
  sealIndividu(a, { sumber: 'desa', tanggal_sumber: '2026-11-10', individu_id }),
)
const impor_id = await store(
  Array.from({ length: 1_000 }, (_, n) => ({
    no_kk: `320101010120${1_000 + n}`,
    nik: `320101420780${1_000 + n}`,
    nama_lengkap: `Sari ${String(n).replaceAll(/\d/g, (digit) => `${'bdgklmnprt'[Number(digit)]}a`)}`,
    pkh: n < 600 ? 'YA' : '',
  })),
)
await confirmNotes(regency)
await drain()

test('a large register is counted after its recipients are listed, and its pages say when', async () => {
  assert.match(await readListed('hendra'), /\| 601 keluarga .*, dihitung \d+ November 2026 pukul/)
})

test('an outside role gets no count that has a protected person', async () => {
  assert.match(await readListed('agus'), /\| 600 keluarga .*, dihitung/)
  const { rows } = await act(regency, 'agus', ({ tx }) =>
    sql`select terdaftar from jumlah_keluarga`.execute(tx),
  )
  assert.deepEqual(rows, [{ terdaftar: 600 }])
})

test('a village can be chosen as soon as it has a family', async () => {
  await addListed('Ponirah', DESA_LAIN)
  const page = await open('budi', '/petugas/giliran')
  assert.match(
    page,
    /: datanya lama, 1001 keluarga<.*Karadenan[^<]*: [a-z ]+, 1 keluarga<.*Jumlah keluarga dihitung/s,
  )
})

test('a count of yesterday is not shown', async () => {
  await testDb.setJam('2026-11-20T09:00:00+07:00')
  assert.match(await readListed('hendra'), /\| 602 keluarga (?!.*dihitung)/)
  await runUnranked(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  assert.match(await readListed('hendra'), /\| 602 keluarga .*, dihitung 20 November/)
})

test('a register that is taken back leaves the count', async () => {
  await appointSecondAdmin(regency)
  await takeBack(impor_id)
  await secondTakeBack(clientOf(app), impor_id)
  await drain()
  assert.match(await readListed('hendra'), /\| 2 keluarga (?!.*dihitung)/)
})
