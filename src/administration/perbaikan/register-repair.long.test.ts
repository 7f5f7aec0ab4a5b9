import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, beforeEach, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { fillForm } from '../../../test/support/acts/forms.ts'
import { clientOf } from '../../../test/support/office-client.ts'
import { act, actor, createRegency, DESA, DESA_LAIN, runWithout } from '../../../test/support/regency.ts'
import { createRegisterDesk } from '../../../test/support/files/register-files.ts'
import { runUnmatched } from '../../benefits/penetapan/sample/skip-checks.ts'
import { changeIndividu, sealIndividu } from '../../core/penduduk/change-individu.ts'
import { runRegisterAnomali } from '../../intake/impor/register/register-anomali.ts'
import { confirmNotes } from '../../../test/support/aid/catatan-bantuan.ts'
import { NOVEMBER } from '../../../test/support/aid/kelayakan.ts'
import { playMonth } from '../../../test/support/aid/ministry.ts'
import { readItems } from '../../core/work/read-work.ts'
import { dueAfter, type Work, type WorkItem } from '../../core/work/work.ts'
import { DECLARED } from '../../main/assembly/features.ts'
import { readMatters } from '../tugas/matters.ts'
import { visitsWork } from '../../records/individu/ranking/look-due.ts'
import { fieldsOf } from '../../../test/support/files/impor.ts'
import { createBlocked } from '../../../test/support/records/blocked.ts'
import { createPasangan, judge, triageAll } from '../../../test/support/records/pasangan.ts'
import { SECOND_HOLDER_JOB } from '../../core/penduduk/search/second-holder.ts'
import { runQueued } from '../../../test/support/queued-jobs.ts'
import { blockedAidWork, blockedBatchWork } from './blocked-work.ts'
import { findBlocked } from './find-blocked.ts'
import { anomaliesWork, unreferredWork } from './village-store.ts'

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
const itemsOf = (nama: 'rina' | 'budi' | 'sri' | 'asep', work: Work): Promise<WorkItem[]> =>
  act(regency, nama, (own) => readItems(own, work))
const countByVillage = async (nama: 'rina' | 'budi', work = unreferredWork): Promise<unknown[]> =>
  (await itemsOf(nama, work)).map(({ jumlah }) => jumlah)

// the desk runs only an import's jobs, and would wait for those of a repair
beforeEach(() => read('delete from graphile_worker._private_jobs'))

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
  assert.deepEqual([await countByVillage('rina'), await countByVillage('budi')], [[2], [2, 1]])
  const village = await open('budi', (await itemsOf('budi', unreferredWork))[0]?.href ?? '')
  assert.deepEqual(village.match(/Petrus|Yohana|Siti|Mince/g), ['Petrus', 'Yohana'])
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
  assert.deepEqual([await countByVillage('rina'), await countByVillage('budi')], [[], [1]])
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
    (await open('rina', `${BOARD}?macam=anomali&kode_desa=${DESA}`)).match(
      /(Ketut|Made|Nyoman|Wayan|Komang) \w+/g,
    )
  assert.deepEqual(
    await listed(),
    ['Ketut Sari', 'Made Asih', 'Nyoman Rai', 'Wayan Murni'],
    'one task for a family',
  )
  assert.deepEqual(
    [await countByVillage('rina', anomaliesWork), await itemsOf('budi', blockedAidWork)],
    [[4], []],
  )
  assert.doesNotMatch(await open('mimin', `${BOARD}?kode_desa=${DESA}`), /Ketut/)
  const url = `${BOARD}/${await idOf('Ketut Sari')}`
  assert.equal(
    (await fillForm(app, 'rina', url, [['nama_ibu_kandung', 'IBU']])).headers.location,
    `${url}?masih=ya`,
  )
  assert.equal(
    (await fillForm(app, 'rina', url, [['nama_ibu_kandung', 'Ni Luh']])).headers.location,
    `${BOARD}?macam=anomali&kode_desa=${DESA}&beres=ya`,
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
  assert.deepEqual(await countByVillage('rina', anomaliesWork), [2])
})

test('a missing NIK is a task where no member of an aided family has one, until one is referred', async () => {
  const [stuck, paid] = [
    { no_kk: '3201010101100021', pkh: 'YA' },
    { no_kk: '3201010101100022', pkh: 'YA' },
  ]
  const child = { hubungan_keluarga: 'anak', tanggal_lahir: '2005-01-03' }
  await store([
    { ...stuck, nama_lengkap: 'Debora Murib' },
    { ...stuck, ...child, nama_lengkap: 'Ester Murib' },
    { ...paid, nama_lengkap: 'Lince Yikwa', nik: '3201014207800022', nama_ibu_kandung: '-' },
    { ...paid, ...child, nama_lengkap: 'Orpa Yikwa' },
  ])
  await confirmNotes(regency)
  const [task, ...others] = await itemsOf('budi', blockedAidWork)
  assert.deepEqual([task?.individu_id, others], [await idOf('Debora Murib'), []])
  assert.match(await open('budi', BOARD), /menahan bantuan.*Debora Murib/)
  await fillForm(app, 'budi', task?.href ?? '', [])
  assert.deepEqual(await itemsOf('budi', blockedAidWork), [])

  const [{ keluarga_id }] = await read(
    'select keluarga_id from anggota_keluarga where individu_id = $1',
    await idOf('Lince Yikwa'),
  )
  const visit = {
    peristiwa_id: keluarga_id,
    kode_desa: DESA,
    jumlah_kunjungan: 1,
    keluarga_dipilih: [keluarga_id],
    pengunjung_id: regency.petugas.asep,
  }
  const given = await clientOf(app)('budi', 'POST', '/api/v1/kunjungan/assignFamilies', visit)
  assert.equal(given.statusCode, 200, given.body)
  assert.match(
    await open('asep', '/petugas/giliran'),
    /Lince Yikwa: cocokkan.*ibu.*Orpa Yikwa: apakah sudah punya NIK/,
  )
  assert.equal((await itemsOf('asep', visitsWork))[0]?.keluarga_id, keluarga_id)
})

test('a payee whose NIK is cut short is a task, although her child has one', async () => {
  const family = { no_kk: '3201010101100023', pkh: 'YA' }
  const child = { hubungan_keluarga: 'anak', tanggal_lahir: '2005-01-03', nik: '3201014301050023' }
  await store([
    { ...family, nama_lengkap: 'Yuliana Magai', nik: '32010142' },
    { ...family, ...child, nama_lengkap: 'Naomi Magai' },
  ])
  await confirmNotes(regency)
  assert.deepEqual(
    (await itemsOf('budi', blockedAidWork)).map((one) => one.individu_id),
    [await idOf('Yuliana Magai')],
  )
})

test('blocked payees are one decision, which refers only those whom its page has named', async () => {
  const aided = { pkh: 'YA' }
  await store([
    { ...aided, no_kk: '3201010101100041', nama_lengkap: 'Agustina Dogopia' },
    { ...aided, no_kk: '3201010101100042', nama_lengkap: 'Bertha Kayame', nik: '32010143' },
    { ...aided, no_kk: '3201010101100043', nama_lengkap: 'Dorkas Tebai' },
    { ...aided, no_kk: '3201010101100044', nama_lengkap: 'Hana Yeimo', kode_desa: DESA_LAIN },
    { no_kk: '3201010101100045', nama_lengkap: 'Rut Nawipa' },
  ])
  await confirmNotes(regency)
  const individu_id = await idOf('Dorkas Tebai')
  await act(regency, 'budi', (a) => sealIndividu(a, { ...SAID, individu_id }))
  const [{ href = '', jumlah = 0 } = assert.fail(), ...others] = await itemsOf('budi', blockedBatchWork)
  const page = await open('budi', href)
  assert.deepEqual(
    [page.match(/Agustina|Bertha|Dorkas|Hana |Rut /g), others],
    [['Agustina', 'Bertha', 'Hana '], []],
  )
  assert.ok((await open('budi', BOARD)).includes(href))
  const send = (fields: object) => clientOf(app)('budi', 'POST', '/api/v1/anomali/referTerhalang', fields)
  const sent = { ...(await createBlocked(regency, 'Menyusul')), peristiwa_id: randomUUID() }
  assert.match(
    (await send({ ...sent, daftar_rujukan: fieldsOf(page)['daftar_rujukan'] })).body,
    /daftar_berubah/,
  )
  assert.match((await send({ ...sent, kode_kabkota: '3202' })).body, /di_luar_wilayah/)
  const alone = await itemsOf('budi', blockedAidWork)
  const before = (await read('select from rujukan')).length
  for (const answer of [await send(sent), await send(sent)])
    assert.equal(answer.json().hasil.dirujuk, jumlah + 2)
  assert.equal((await read('select from rujukan')).length, before + jumlah + 2)
  assert.deepEqual(
    [await itemsOf('budi', blockedBatchWork), await itemsOf('budi', blockedAidWork)],
    [[], alone],
  )
  const hasReferral = async (nama: 'rina' | 'budi'): Promise<boolean> =>
    (await act(regency, nama, (own) => readMatters(own, DECLARED))).some(
      ({ name }) => name === 'rujukan.dibuka',
    )
  assert.deepEqual(
    [await hasReferral('rina'), await hasReferral('budi')],
    [true, false],
    'the village’s turn',
  )
  const today = await act(regency, 'budi', ({ now }) => Promise.resolve(now))
  await testDb.setJam(dueAfter(today, 20).toISOString())
  assert.ok(await hasReferral('budi'), 'until it is late')
  await testDb.setJam(today.toISOString())
})

test('a family for whose NIK a decided list waits is a task, and one that would not qualify is not', async () => {
  await runWithout(regency, [])
  const rows = [
    { no_kk: '3201010101100031', nama_lengkap: 'Marta Gobai', desil: '1' },
    { no_kk: '3201010101100032', nama_lengkap: 'Selfina Pigome', desil: '9' },
  ]
  await store(rows, { terdaftar_sejak: '2026-09' })
  await store([{ no_kk: '3201010101100033', nama_lengkap: 'Mama Paniai', nik: '3201014207800033' }])
  await playMonth(regency, NOVEMBER)
  const blocked = (await itemsOf('budi', blockedAidWork)).map((one) => one.individu_id)
  assert.deepEqual(
    [blocked.includes(await idOf('Marta Gobai')), blocked.includes(await idOf('Selfina Pigome'))],
    [true, false],
  )

  // her NIK may be on another record, and could then not be entered
  const marta = await idOf('Marta Gobai')
  const pasangan_id = await createPasangan(regency, marta, await idOf('Mama Paniai'))
  await triageAll(regency)
  const findStep = async (nama: 'budi' | 'sri'): Promise<string | undefined> =>
    (await itemsOf(nama, blockedAidWork)).find((one) => one.individu_id === marta)?.href
  const pair = `/petugas/telaah/${pasangan_id}`
  assert.deepEqual(
    [await read('select pilahan from pasangan'), await findStep('budi')],
    [[{ pilahan: 'bantuan' }], undefined],
    'the pair is the task',
  )
  // as it is sorted while she receives nothing
  await read(`update pasangan set pilahan = 'luang'`)
  assert.equal(await findStep('budi'), pair)
  await judge(regency, 'budi', pasangan_id, 'sama')
  assert.deepEqual([await findStep('budi'), await findStep('sri')], [undefined, pair])
  await judge(regency, 'sri', pasangan_id, 'beda')
  assert.match((await findStep('budi')) ?? '', /openRujukan/)
})

test('a payee whose NIK is on a record that the search has missed is compared with it, which ends her task', async () => {
  await runWithout(regency)
  const nik = '3201014207800052'
  await store([
    { no_kk: '3201010101100051', nama_lengkap: 'Mama Enarotali', pkh: 'YA' },
    { no_kk: '3201010101100052', nama_lengkap: 'Yosina Degei', nik },
  ])
  await confirmNotes(regency)
  const individu_id = await idOf('Mama Enarotali')
  const isBlocked = async (): Promise<boolean> =>
    (await act(regency, 'budi', (own) => findBlocked(own, '3201'))).some(
      (one) => one.individu_id === individu_id,
    )
  const send = async (tindakan: string, fields: object): Promise<string> => {
    const sent = { peristiwa_id: randomUUID(), individu_id, ...fields }
    return (await clientOf(app)('budi', 'POST', `/api/v1/individu/${tindakan}`, sent)).body
  }
  assert.ok(await isBlocked())
  assert.match(
    await send('correctIndividu', {
      nik,
      menurut: 'dokumen',
      mulai: '2026-11-01',
      bukti: 'Sesuai kartu keluarga',
    }),
    /Bandingkan dengan pemilik NIK/,
  )
  assert.match(await send('compareHolder', { nik: '3201014207800059' }), /telaah.tanpa_pemilik/)
  await send('compareHolder', { nik })
  await runQueued(regency, SECOND_HOLDER_JOB)
  const [{ pasangan_id }] = await read(
    'select pasangan_id from pasangan where $1 in (individu_id, individu_id_lain)',
    individu_id,
  )
  assert.equal(await judge(regency, 'budi', pasangan_id, 'sama'), 'terbuka')
  assert.equal(await judge(regency, 'sri', pasangan_id, 'sama'), 'sama')
  assert.equal(await isBlocked(), false)
})

test('the board’s filters count every repair, however many', async () => {
  const syllables = ['ba', 'di', 'ku', 'le', 'mo', 'na', 'ri', 'su']
  const nameOf = (n: number): string =>
    n.toString(8).replaceAll(/./g, (digit) => syllables[Number(digit)] ?? '')
  await store(Array.from({ length: 401 }, (_, n) => ({ nama_lengkap: `Yunus Wa${nameOf(n)}` })))
  await fillForm(app, 'budi', `/petugas/anomali/referDesa?kode_desa=${DESA}`, [['kode_desa', DESA]])
  const referrals = await read(`select from perkara where jenis = 'rujukan' and tenggat is not null`)
  assert.ok(referrals.length > 400)
  assert.match(await open('budi', BOARD), new RegExp(`Tanpa NIK ${referrals.length}<`))
})
