import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { orang } from '../../../../test/support/people.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { createKeystoreForTest } from '../../../../test/support/keystore.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createHunianBulk, recordDesilBulk } from '../hunian/hunian-store.ts'
import { createIndividuBulk } from '../individu-store.ts'
import { HUBUNGAN, type NewHunian, tellHubungan, tickedKriteria } from './keluarga.ts'
import { recordHunian262 } from '../hunian/record-hunian.ts'
import { addAnggotaBulk, createKeluargaBulk, endAnggota, findKeluargaByNoKkBulk } from './keluarga-store.ts'
import { relationsTo } from './new-head.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const setara = { db: testDb.db, keystore: createKeystoreForTest() }
const rina: Actor = {
  petugas_id: uuidFrom('Rina'),
  peran: 'operator_desa',
  tugas: [],
  kabkota: '3201',
  desa: '',
}
const run = <T>(fn: (act: Act) => Promise<T>) => runAct(setara, rina, fn)
const no_kk = '3201011203150007'
const keluarga_id = uuidFrom('keluarga', no_kk)
const ali = orang('Ali', { nik: '3201010101800001', tanggal_lahir: '1980-01-02', jenis_kelamin: 'L' })
const siti = orang('Siti', { nik: '3201014101850001', tanggal_lahir: '1985-01-01', presisi_tanggal: 'tahun' })
const anggota = (individu_id: string, hubungan_keluarga: number) => ({
  keluarga_id,
  individu_id,
  hubungan_keluarga,
  dari: '2020-03-12',
  kode_kabkota: '3201',
})

await run(async (act) => {
  await createIndividuBulk(act, [ali, siti])
  await createKeluargaBulk(act, [
    { keluarga_id, no_kk, kode_desa: '3201012001', sumber: 'musdes' },
    { keluarga_id: uuidFrom('tanpa kartu'), no_kk: null, kode_desa: '3201012001', sumber: 'musdes' },
    { keluarga_id: uuidFrom('salah'), no_kk: '32010112', kode_desa: '3201012001', sumber: 'impor' },
  ])
  await addAnggotaBulk(act, [
    anggota(ali.individu_id, HUBUNGAN.kepala_keluarga),
    anggota(siti.individu_id, HUBUNGAN.istri),
  ])
})

test('a family card is found by its number, only in scope, and the number is nowhere in clear text', async () => {
  assert.deepEqual(
    [...(await run((act) => findKeluargaByNoKkBulk(act, [no_kk, '3201011203150008'])))],
    [[no_kk, keluarga_id]],
  )
  const elsewhere = { ...rina, kabkota: '3202' }
  assert.equal((await runAct(setara, elsewhere, (act) => findKeluargaByNoKkBulk(act, [no_kk]))).size, 0)
  const { rows } = await testDb.owner.query('select * from keluarga')
  assert.equal(rows.length, 3)
  assert.equal(
    rows.some((row) => row.no_kk_enc?.toString('latin1').includes(no_kk)),
    false,
  )
})

test('a person is in one family at a time, and can join another after leaving', async () => {
  const other = uuidFrom('tanpa kartu')
  const move = {
    ...anggota(siti.individu_id, HUBUNGAN.kepala_keluarga),
    keluarga_id: other,
    dari: '2026-11-20',
  }
  await assert.rejects(
    run((act) => addAnggotaBulk(act, [move])),
    { code: '23505', constraint: 'anggota_keluarga_satu' },
  )
  await run(async (act) => {
    await endAnggota(act, siti.individu_id, '2026-11-20')
    await addAnggotaBulk(act, [move])
  })
  const { rows } = await testDb.owner.query(
    `select keluarga_id, sampai::text from anggota_keluarga where individu_id = $1 order by dari`,
    [siti.individu_id],
  )
  assert.deepEqual(rows, [
    { keluarga_id, sampai: '2026-11-20' },
    { keluarga_id: other, sampai: null },
  ])
})

test('the dwelling counts its criteria, the desil may be unknown, and recording it twice changes nothing', async () => {
  const hunian: NewHunian = {
    hunian_id: uuidFrom('hunian'),
    keluarga_id,
    sumber: 'musdes',
    tanggal_sumber: '2026-11-02',
    tanpa_tempat_tinggal: false,
    kepala_tidak_bekerja: null,
    khawatir_makan: true,
    pangan_lebih_separuh: true,
    tanpa_belanja_pakaian: false,
    lantai_tanah: true,
    dinding_bambu: null,
    tanpa_jamban: false,
    listrik_450: false,
    lantai: 8,
    dinding: null,
    atap: 2,
    air: null,
    penerangan: 1,
    daya: null,
    jamban: 1,
    luas_lantai: 36,
    aset: ['sepeda', 'ka"mbing'],
    kode_kabkota: '3201',
  }
  const desil = {
    keluarga_id,
    sumber: 'dtsen',
    versi: '2026-10',
    tanggal: '2026-10-01',
    kode_kabkota: '3201',
  }
  await run((act) => createHunianBulk(act, [hunian]))
  await runAct(setara, { ...rina, peran: 'admin_kabkota' }, async (act) => {
    await recordDesilBulk(act, [{ ...desil, desil: null }])
    await recordDesilBulk(act, [{ ...desil, desil: 4 }])
  })
  const { rows } = await testDb.owner.query('select kriteria_262, aset, dinding_bambu, versi from hunian')
  assert.deepEqual(rows, [{ kriteria_262: 3, aset: hunian.aset, dinding_bambu: null, versi: 1 }])
  assert.deepEqual((await testDb.owner.query('select desil from desil')).rows, [{ desil: null }])
})

test('a visit makes a new version of the dwelling: facts that it does not ask for keep their last value', async () => {
  const unseen = uuidFrom('tanpa kartu')
  const seen = { ...tickedKriteria(['lantai_tanah', 'tanpa_jamban']), kode_kabkota: '3201' }
  const visit = { ...seen, sumber: 'verifikasi', tanggal_sumber: '2026-11-12' }
  const both = [keluarga_id, unseen].map((id) => ({ ...visit, keluarga_id: id }))
  const ids = await run((act) => recordHunian262(act, both))
  const { rows } = await testDb.owner.query(
    `select hunian_id, versi, kriteria_262, atap, aset from hunian where sumber = 'verifikasi' order by versi desc`,
  )
  assert.deepEqual(rows, [
    { hunian_id: uuidFrom('hunian'), versi: 2, kriteria_262: 2, atap: 2, aset: ['sepeda', 'ka"mbing'] },
    { hunian_id: ids.get(unseen), versi: 1, kriteria_262: 2, atap: null, aset: null },
  ])
})

test('two visits of one family at the same time make two versions', async () => {
  const visit = {
    ...tickedKriteria([]),
    keluarga_id,
    kode_kabkota: '3201',
    sumber: 'uji',
    tanggal_sumber: '2026-11-13',
  }
  await Promise.all([1, 2, 3].map(() => run((act) => recordHunian262(act, [visit]))))
  const { rows } = await testDb.owner.query(`select versi from hunian where sumber = 'uji' order by versi`)
  assert.deepEqual(
    rows.map((row) => row.versi),
    [3, 4, 5],
  )
})

test('a new head: everybody is told by what they are to them, and the household of an only child stays one', () => {
  /** "istri P, anak L": members by relation and sex. The first one becomes the head. */
  const follow = (text: string) => {
    const members = text.split(', ').map((one) => {
      const [relation = '', jenis_kelamin = null] = one.split(' ')
      return { individu_id: one, hubungan_keluarga: HUBUNGAN[relation as 'anak'], jenis_kelamin }
    })
    const [head] = members
    return head ? [...relationsTo(head, members).values()].map(tellHubungan).join(', ') : ''
  }
  assert.equal(
    follow('istri P, anak L, cucu P, orang_tua P, mertua L'),
    'anak, cucu, mertua, orang tua, kepala keluarga',
  )
  assert.equal(follow('anak L, anak P, cucu P'), 'famili lain, famili lain, kepala keluarga')
  assert.equal(follow('anak L, menantu P, cucu P'), 'istri, anak, kepala keluarga')
  assert.equal(follow('menantu L, anak P, cucu P'), 'istri, anak, kepala keluarga')
  assert.equal(follow('orang_tua P, anak L, pembantu P'), 'cucu, pembantu, kepala keluarga')
})
