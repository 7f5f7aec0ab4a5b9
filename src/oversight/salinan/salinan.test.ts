import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { DENIED, direct } from '../../../test/guards/guard.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { actor, createRegency, runWithout } from '../../../test/support/regency.ts'
import { openSalinanDoors } from '../../../test/support/acts/salinan.ts'
import { createRecoveryKey } from '../../platform/cadangan/recovery-key.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { playList } from '../../../test/support/aid/daerah.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const { owner } = testDb
const regency = await createRegency(testDb)
await testDb.setJam('2026-11-10T09:00:00+07:00')
await playList(regency, { kode_program: 'BLT_DESA', periode: '2026-11' })
await runWithout(regency)
const { ask, request, release, download } = openSalinanDoors(regency)
const { publik, rahasia } = createRecoveryKey()
const LIST = '3201 2026-11 BLT_DESA'
const pageOf = async (nama: 'melati' | 'budi' | 'hendra') => (await ask(nama, 'GET', '/petugas/salinan')).body

test('only an auditor asks, with a whole public key, for a list that was computed here', async () => {
  assert.equal((await request('hendra', uuidFrom('a'), LIST, publik)).statusCode, 403)
  for (const key of [rahasia, publik.slice(0, -1)])
    assert.equal((await request('melati', uuidFrom('b', key), LIST, key)).statusCode, 422)
  assert.match(
    (await request('melati', uuidFrom('c'), '3201 2026-11', publik)).body,
    /salinan.bukan_hitungan/,
  )
  assert.match((await request('melati', uuidFrom('d'), '3202 2026-11', publik)).body, /di_luar_wilayah/)
  assert.equal((await owner.query('select from salinan')).rowCount, 0)
  assert.match(
    await pageOf('melati'),
    /dicatat dari jawaban kementerian tidak bisa dihitung ulang.*Minta salinannya/s,
  )
})

test('a copy needs two officers, goes to its auditor alone for 14 days, and all of it is on record', async () => {
  const id = uuidFrom('salinan')
  assert.equal((await request('melati', id, LIST, ` ${publik}\n`)).statusCode, 200)
  assert.match(await pageOf('budi'), /Usulkan izinnya/)
  assert.match((await release('hendra', id)).body, /perkara.tanpa_paraf/)
  assert.equal((await release('yanto.verifikator', id)).statusCode, 200)
  assert.match((await release('yanto.kepala_opd', id)).body, /perkara.orang_sama/)
  assert.equal((await download('melati', id)).statusCode, 404)
  assert.equal((await release('hendra', id)).statusCode, 200)
  assert.match(await pageOf('melati'), /yanto dan hendra; Surat Tugas 7\/2026.*Unduh salinannya/s)
  for (const other of ['hendra', 'budi', 'intan'] as const)
    assert.equal((await download(other, id)).statusCode, 404)
  const { body } = await download('melati', id)
  assert.ok(body.startsWith('age-encryption.org/v1') && !body.includes('BLT_DESA'))
  await testDb.setJam('2026-11-24T08:55:00+07:00')
  assert.equal((await download('melati', id)).statusCode, 200)
  await testDb.setJam('2026-11-24T09:05:00+07:00')
  assert.equal((await download('melati', id)).statusCode, 404)
  const { rows } = await owner.query("select jenis from audit where jenis like 'salinan.%' order by n")
  assert.deepEqual(
    rows.map(({ jenis }) => jenis),
    ['salinan.request', 'salinan.release', 'salinan.open', 'salinan.open'],
  )
})

test('the database refuses a release by one officer, and shows the facts to no officer', async () => {
  const id = uuidFrom('alone')
  await request('melati', id, LIST, publik)
  const { hendra, budi, melati } = regency.petugas
  const insert = `insert into salinan_izin (salinan_id, auditor_id, usul_id, dasar, petugas_pertama, petugas_id, peran, tugas, kode_kabkota)
    values ($1, $2, $1, 'SK', $3, $4, 'kepala_opd', '3201', '3201')`
  const releaseWith = (first: string) =>
    direct(testDb, actor('hendra'), [[insert, id, melati, first, hendra]])
  await assert.rejects(releaseWith(hendra), { constraint: 'salinan_tiga_orang' })
  await assert.rejects(releaseWith(budi), { constraint: 'salinan_diusulkan' })
  await assert.rejects(direct(testDb, actor('melati'), [['select isi_enc from penetapan_fakta']]), DENIED)
})

test('nothing is released to an auditor whose appointment has ended', async () => {
  const id = uuidFrom('ended')
  await request('melati', id, LIST, publik)
  await release('budi', id)
  await owner.query("update penugasan set sampai = '2026-11-24' where peran = 'auditor'")
  assert.match((await release('hendra', id)).body, /salinan.bukan_auditor/)
  await owner.query("update penugasan set sampai = null where peran = 'auditor'")
})

test('a month whose facts are gone says so', async () => {
  await owner.query('delete from penetapan_fakta')
  assert.match(await pageOf('melati'), /datanya tidak tersimpan lagi/)
  assert.match((await request('melati', uuidFrom('gone'), LIST, publik)).body, /salinan.tidak_disimpan/)
})
