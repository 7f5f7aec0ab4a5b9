import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { orang } from '../../../../test/support/people.ts'
import { DESA } from '../../../../test/support/regency.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { addKey } from '../../../platform/keys/key-file.ts'
import { type Keystore, openKeystore } from '../../../platform/keys/keys.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { changeIndividu } from '../change-individu.ts'
import { createIndividuBulk } from '../individu-store.ts'
import { createKeluargaBulk, findKeluargaByNoKkBulk } from '../keluarga/keluarga-store.ts'
import { findIndividuByNik } from '../nik-store.ts'
import { type Reindexed, reindexFamilies, reindexPeople } from './reindex.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const dir = mkdtempSync(join(tmpdir(), 'setara-kunci-'))
after(() => rmSync(dir, { recursive: true, force: true }))

const rina: Actor = {
  petugas_id: uuidFrom('Rina'),
  peran: 'operator_desa',
  tugas: [],
  kabkota: '3201',
  desa: '',
}
const sistem: Actor = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '', dasar: 'uji' }
const as = <T>(keystore: Keystore, fn: (act: Act) => Promise<T>, who = rina) =>
  runAct({ db: testDb.db, keystore }, who, fn)
const findId = async (keystore: Keystore, nik: string) =>
  (await as(keystore, (act) => findIndividuByNik(act, nik)))?.individu_id

const NIK = { siti: '3201015505900001', ujang: '3201010101800002', made: '3201010101800003' }
const KK = '3201011212120001'
const people = {
  siti: orang('Siti Aminah', { nik: NIK.siti, nama_ibu_kandung: 'Sri Wahyuni', tanggal_lahir: '1990-05-15' }),
  kembar: orang('Siti Lain', { nik: NIK.siti }),
  tanpa: orang('Mbah Karto', { nik: null }),
  ujang: orang('Ujang', { nik: NIK.ujang }),
}

test('the key of the search is replaced while people work: nobody is lost or doubled, and the old key finds nobody', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() })
  const old = openKeystore(dir)
  const keluarga_id = uuidFrom('keluarga')
  await as(old, async (act) => {
    await createIndividuBulk(act, [people.siti, people.kembar, people.tanpa])
    await createKeluargaBulk(act, [{ keluarga_id, no_kk: KK, kode_desa: DESA, sumber: 'usulan' }])
  })
  const copy = join(dir, 'salinan')
  cpSync(join(dir, 'induk'), join(copy, 'induk'))
  assert.equal(addKey(dir, 'indeks'), 2)
  const fresh = openKeystore(dir)

  // before anybody was moved, the new program finds all, and gives no NIK away twice
  assert.equal(await findId(fresh, NIK.siti), people.siti.individu_id)
  const late = orang('Siti Ketiga', { nik: NIK.siti })
  const taken = await as(fresh, (act) => createIndividuBulk(act, [late, people.ujang]))
  assert.deepEqual([...taken], [[late.individu_id, people.siti.individu_id]])
  assert.equal((await as(fresh, (act) => findKeluargaByNoKkBulk(act, [KK]))).get(KK), keluarga_id)

  const move = (step: (act: Act, after: string | null) => Promise<Reindexed>) =>
    as(fresh, (act) => step(act, null), sistem)
  assert.deepEqual(await move(reindexPeople), { last: null, jumlah: 2 })
  assert.deepEqual(await move(reindexFamilies), { last: null, jumlah: 1 })
  assert.deepEqual(await move(reindexPeople), { last: null, jumlah: 0 }, 'done once')

  assert.equal(await findId(fresh, NIK.siti), people.siti.individu_id)
  assert.equal(await findId(fresh, NIK.ujang), people.ujang.individu_id)
  assert.equal((await as(fresh, (act) => findKeluargaByNoKkBulk(act, [KK]))).get(KK), keluarga_id)
  const again = orang('Siti Keempat', { nik: NIK.siti })
  const refused = await as(fresh, (act) => createIndividuBulk(act, [again]))
  assert.deepEqual([...refused.values()], [people.siti.individu_id])

  // a program that runs since before learns of the new key by itself
  const stolen = openKeystore(copy)
  assert.equal(await findId(old, NIK.siti), undefined)
  t.mock.timers.tick(5_000)
  assert.equal(await findId(old, NIK.siti), people.siti.individu_id)
  // who stole the old key finds nobody by trying all numbers
  assert.equal(await findId(stolen, NIK.siti), undefined)
  assert.equal((await as(stolen, (act) => findKeluargaByNoKkBulk(act, [KK]))).size, 0)
  const { rows } = await testDb.owner.query(`
    select nik_bi as bi from individu union all select nik_bi from nik_indeks union all select lahir_nama_bi from individu
    union all select unnest(nama_ibu_kandung_bi) from individu union all select no_kk_bi from keluarga`)
  const kept = rows.flatMap(({ bi }) => (bi ? [Buffer.from(bi)] : []))
  assert.ok(kept.length > 8)
  assert.ok(kept.every((bi) => bi.length === 17 && bi[0] === 2))
})

test('a NIK can be corrected, and given to somebody else, while its index is still an old one', async () => {
  const before = openKeystore(dir)
  const made = orang('Made', { nik: NIK.made })
  await as(before, (act) => createIndividuBulk(act, [made]))
  addKey(dir, 'indeks')
  const fresh = openKeystore(dir)
  const said = { sumber: 'dukcapil', tanggal_sumber: '2026-11-01' } as const
  const { individu_id } = made
  await as(fresh, (act) => changeIndividu(act, { individu_id, ...said, fakta: { nik: '3201010101800009' } }))
  const heir = orang('Wayan', { nik: NIK.made })
  assert.equal((await as(fresh, (act) => createIndividuBulk(act, [heir]))).size, 0)
  assert.equal(await findId(fresh, NIK.made), heir.individu_id)
})
