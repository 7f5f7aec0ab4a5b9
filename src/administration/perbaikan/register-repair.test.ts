import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { fillForm } from '../../../test/support/acts/forms.ts'
import { clientOf } from '../../../test/support/office-client.ts'
import { act, actor, createRegency, DESA, DESA_LAIN, runWithout } from '../../../test/support/regency.ts'
import { createRegisterDesk } from '../../../test/support/files/register-files.ts'
import { runUnmatched } from '../../benefits/penetapan/sample/skip-checks.ts'
import { changeIndividu, sealIndividu } from '../../core/penduduk/change-individu.ts'
import { runRegisterAnomali } from '../../intake/impor/register/register-anomali.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app, close, open, store } = await createRegisterDesk(regency)
await runWithout(regency)
after(async () => {
  await close()
  await testDb.close()
})

const BOARD = '/petugas/perbaiki'
const SAID = { sumber: 'desa', tanggal_sumber: '2026-11-10' }
const read = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows
const idOf = async (nama: string): Promise<string> =>
  (await read('select individu_id from individu where nama_lengkap = $1', nama))[0]?.individu_id
const countOnHome = async (nama: 'rina' | 'budi') =>
  /href="\/petugas\/perbaiki"[^>]*>[^<]*<\/a><\/td><td class="n">(\d+)</.exec(
    await open(nama, '/petugas'),
  )?.[1]

test('people of a register who have no NIK get no case until the office takes up their village', async () => {
  await store([
    { nama_lengkap: 'Petrus Wenda', pbi: 'YA' },
    { nama_lengkap: 'Yohana Kogoya' },
    { nama_lengkap: 'Siti Sembunyi', pbi: 'YA' },
    { nama_lengkap: 'Mince Tabuni', pbi: 'YA', kode_desa: DESA_LAIN },
  ])
  const individu_id = await idOf('Siti Sembunyi')
  await act(regency, 'budi', (a) => sealIndividu(a, { ...SAID, individu_id }))
  await runUnmatched(regency.setara, actor('sistem'))
  assert.deepEqual(await read('select from perkara'), [])
  assert.deepEqual([await countOnHome('rina'), await countOnHome('budi')], ['2', '3'])
  const url = `/petugas/anomali/referDesa?kode_desa=${DESA}`
  const board = await open('rina', BOARD)
  assert.ok(
    board.includes('2 orang tanpa NIK belum dibantu') && board.includes(url) && !board.includes(DESA_LAIN),
  )
  const other = { peristiwa_id: individu_id, kode_desa: DESA_LAIN }
  assert.match(
    (await clientOf(app)('rina', 'POST', '/api/v1/anomali/referDesa', other)).body,
    /di_luar_wilayah/,
  )
  await Promise.all(
    (['rina', 'budi'] as const).map((nama) => fillForm(app, nama, url, [['kode_desa', DESA]])),
  )
  assert.deepEqual(await read('select jenis, kode_desa, count(*)::int from perkara group by 1, 2'), [
    { jenis: 'rujukan', kode_desa: DESA, count: 2 },
  ])
  assert.deepEqual([await countOnHome('rina'), await countOnHome('budi')], [undefined, '1'])
  assert.match(await open('rina', BOARD), /Tanpa NIK 2[^]*Petrus Wenda/)
})

test('the findings of a register reach the board, and leave when they are mended there or anywhere', async () => {
  const rowOf = (n: number, nama_lengkap: string) => ({
    no_kk: `320101010110000${n}`,
    nik: `320101420780000${n}`,
    nama_lengkap,
  })
  const headless = { no_kk: '3201010101100009', hubungan_keluarga: 'famili lain' }
  await store([
    { ...rowOf(1, 'Ketut Sari'), nama_ibu_kandung: '-' },
    { ...rowOf(2, 'Made Asih'), jenis_kelamin: 'L' },
    { ...rowOf(3, 'Nyoman Rai'), tanggal_lahir: '1980-02-31' },
    { ...rowOf(4, 'Wayan Murni'), ...headless },
    { ...rowOf(5, 'Komang Ayu'), ...headless },
  ])
  const listed = async () =>
    (await open('rina', `${BOARD}?macam=anomali`)).match(/(Ketut|Made|Nyoman|Wayan|Komang) \w+/g)
  assert.deepEqual(
    await listed(),
    ['Ketut Sari', 'Made Asih', 'Nyoman Rai', 'Wayan Murni'],
    'one task for a family',
  )
  assert.equal(await countOnHome('rina'), '4')
  assert.doesNotMatch(await open('mimin', BOARD), /Ketut/)
  const url = `${BOARD}/${await idOf('Ketut Sari')}`
  assert.equal(
    (await fillForm(app, 'rina', url, [['nama_ibu_kandung', 'IBU']])).headers.location,
    `${url}?masih=ya`,
  )
  assert.equal(
    (await fillForm(app, 'rina', url, [['nama_ibu_kandung', 'Ni Luh']])).headers.location,
    `${BOARD}?beres=ya`,
  )
  await fillForm(app, 'rina', `${BOARD}/${await idOf('Wayan Murni')}`, [['sudah_benar', 'A10']])
  const individu_id = await idOf('Made Asih')
  await act(regency, 'budi', (a) =>
    changeIndividu(a, { ...SAID, individu_id, fakta: { jenis_kelamin: 'P' } }),
  )
  assert.deepEqual(await listed(), ['Nyoman Rai'])

  // as an earlier version left it
  await read('delete from anomali_individu')
  await read('update impor set anomali_dibuka = null')
  await runRegisterAnomali(regency.setara, actor('sistem'))
  assert.equal(await countOnHome('rina'), '2')
})
