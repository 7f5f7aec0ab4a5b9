import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { orang } from '../../../test/support/people.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { type Act, runAct } from '../../platform/audit/act.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { changeIndividu, sealIndividu, unsealIndividu } from './change-individu.ts'
import { createIndividuBulk } from './individu-store.ts'
import { findIndividuByNik } from './nik-store.ts'
import { findFakta, findFaktaRiwayat } from './open-individu.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const setara = { db: testDb.db, keystore: createKeystoreForTest() }
const budi: Actor = {
  petugas_id: uuidFrom('Budi'),
  peran: 'verifikator',
  tugas: [],
  kabkota: '3201',
  desa: '',
}
const run = <T>(fn: (act: Act) => Promise<T>) => runAct(setara, budi, fn)
const dukcapil = { sumber: 'dukcapil', tanggal_sumber: '2026-11-18' }
const nik = (serial: number) => String(3201014101900000 + serial)
const row = async (individu_id: string) =>
  (await testDb.owner.query('select * from individu where individu_id = $1', [individu_id])).rows[0]

const siti = orang('Siti Aminah', { nik: nik(1), tanggal_lahir: '1990-01-01', alamat: 'Kp. Sawah' })
const joko = orang('Joko Susilo', { nik: nik(2) })
const ujang = orang('Ujang', { nama_ibu_kandung: 'Entin' })
await run((act) => createIndividuBulk(act, [siti, joko, ujang]))

test('a new fact makes a new version; facts that the source does not mention stay, and older versions are kept', async () => {
  const fakta = { nama_lengkap: 'Siti Aminah binti Ali', alamat: 'Jl. Mawar 3' }
  assert.equal(
    await run((act) => changeIndividu(act, { individu_id: siti.individu_id, ...dukcapil, fakta })),
    2,
  )
  const [newest, oldest] = await run((act) => findFaktaRiwayat(act, siti.individu_id))
  assert.deepEqual(newest, { ...siti, ...fakta, ...dukcapil, versi: 2, sampai: null })
  assert.deepEqual({ ...oldest, sampai: null }, { ...siti, versi: 1, sampai: null })
  const { nama_lengkap, nama_norm, tanggal_lahir } = await row(siti.individu_id)
  assert.deepEqual([nama_lengkap, nama_norm], ['Siti Aminah binti Ali', 'siti aminah'])
  assert.ok(tanggal_lahir)
})

test('the audit entry of the change names the columns, but no value in clear text', async () => {
  const { rows } = await testDb.owner.query(`select isi, isi_enc from audit where jenis = 'individu.change'`)
  assert.equal(rows.length, 1)
  assert.equal(rows[0].isi, null)
  assert.ok(rows[0].isi_enc)
})

test('a person who gets a NIK claims it and loses the provisional number', async () => {
  await run((act) =>
    changeIndividu(act, { individu_id: ujang.individu_id, ...dukcapil, fakta: { nik: nik(3) } }),
  )
  assert.equal((await row(ujang.individu_id)).nomor_sementara, null)
  assert.equal((await run((act) => findIndividuByNik(act, nik(3))))?.individu_id, ujang.individu_id)
})

test('a corrected NIK frees the wrong one', async () => {
  await run((act) =>
    changeIndividu(act, { individu_id: ujang.individu_id, ...dukcapil, fakta: { nik: nik(4) } }),
  )
  await run(async (act) => {
    assert.equal(await findIndividuByNik(act, nik(3)), null)
    assert.equal((await findIndividuByNik(act, nik(4)))?.individu_id, ujang.individu_id)
  })
})

test("another person's NIK is refused and nothing changes", async () => {
  const before = await row(ujang.individu_id)
  await assert.rejects(
    run((act) =>
      changeIndividu(act, { individu_id: ujang.individu_id, ...dukcapil, fakta: { nik: joko.nik } }),
    ),
    { code: 'individu.nik_dipakai' },
  )
  assert.deepEqual(await row(ujang.individu_id), before)
})

test('a person who was stored with a NIK that another has can be changed; only setting the NIK again is refused', async () => {
  const budi = orang('Budi', { nik: joko.nik })
  await run((act) => createIndividuBulk(act, [budi]))
  const input = { individu_id: budi.individu_id, ...dukcapil }
  await run((act) => changeIndividu(act, { ...input, fakta: { alamat: 'Jl. Melati' } }))
  assert.ok((await row(budi.individu_id)).nik_bi)
  await assert.rejects(
    run((act) => changeIndividu(act, { ...input, fakta: { nik: joko.nik } })),
    { code: 'individu.nik_dipakai' },
  )
  await run((act) => changeIndividu(act, { ...input, fakta: { nik: nik(5) } }))
  await run(async (act) => {
    assert.equal((await findIndividuByNik(act, nik(5)))?.individu_id, budi.individu_id)
    assert.equal((await findIndividuByNik(act, joko.nik ?? ''))?.individu_id, joko.individu_id)
  })
})

test('a person whose key is out of scope is not found', async () => {
  const fakta = { alamat: 'x' }
  await assert.rejects(
    run((act) => changeIndividu(act, { individu_id: uuidFrom('nobody'), ...dukcapil, fakta })),
    { code: 'individu.tidak_ada' },
  )
})

test('two changes at the same time make two versions', async () => {
  const versi = await Promise.all(
    ['A', 'B', 'C'].map((alamat) =>
      run((act) => changeIndividu(act, { individu_id: joko.individu_id, ...dukcapil, fakta: { alamat } })),
    ),
  )
  assert.deepEqual(
    versi.toSorted((a, b) => a - b),
    [2, 3, 4],
  )
})

test('a move within the regency is a fact; to another regency it is refused', async () => {
  const input = { individu_id: joko.individu_id, ...dukcapil }
  await run((act) => changeIndividu(act, { ...input, fakta: { kode_desa: '3201022001' } }))
  assert.equal((await row(joko.individu_id)).kode_desa, '3201022001')
  await assert.rejects(
    run((act) => changeIndividu(act, { ...input, fakta: { kode_desa: '3202012001' } })),
    { code: 'individu.pindah_kabkota' },
  )
})

test('a sealed person is not found by name, the log shows an ordinary change, and unsealing restores everything', async () => {
  const { individu_id } = siti
  const before = await row(individu_id)
  await run((act) => sealIndividu(act, { individu_id, ...dukcapil }))
  const sealed = await row(individu_id)
  assert.deepEqual([sealed.nama_lengkap, sealed.nama_norm], [null, null])
  const { rows } = await testDb.owner.query('select distinct jenis from audit where subject_id = $1', [
    individu_id,
  ])
  assert.deepEqual(rows, [{ jenis: 'individu.change' }])
  await run(async (act) => {
    assert.equal((await findFakta(act, individu_id)).nama_lengkap, 'Siti Aminah binti Ali')
    await changeIndividu(act, { individu_id, ...dukcapil, fakta: { telepon: '0812' } })
  })
  assert.equal((await row(individu_id)).nama_lengkap, null)
  await run((act) => unsealIndividu(act, { individu_id, ...dukcapil }))
  const open = await row(individu_id)
  assert.deepEqual([open.nama_lengkap, open.nama_norm], [before.nama_lengkap, before.nama_norm])
})

test('the public check finds a listed person, but not while the person is sealed', async () => {
  const { individu_id } = siti
  await testDb.owner.query(`update individu set terdaftar_sejak = '2026-11' where individu_id = $1`, [
    individu_id,
  ])
  const listed = async () =>
    (
      await testDb.db.publik.query('select cek_status($1, $2, $3) as ada', [
        siti.kode_desa,
        'siti aminah',
        '1990-01-01',
      ])
    ).rows[0].ada
  assert.equal(await listed(), true)
  await run((act) => sealIndividu(act, { individu_id, ...dukcapil }))
  assert.equal(await listed(), false)
})
