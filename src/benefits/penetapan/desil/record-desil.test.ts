import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sendOffice, type Who } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, DESA } from '../../../../test/support/regency.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createKeluargaBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { recordDesil } from './record-desil.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const [ranked, unranked, elsewhere] = ['3201011203150007', '3201011203150015', '3301011203150007'] as const
const families = [
  [ranked, DESA],
  [unranked, DESA],
  [elsewhere, '3301012001'],
] as const
await act(regency, 'sistem', (a) =>
  createKeluargaBulk(
    a,
    families.map(([no_kk, kode_desa]) => ({
      ...{ keluarga_id: uuidFrom('keluarga', no_kk), no_kk, kode_desa, sumber: 'impor' },
    })),
  ),
)

const send = (tabel: string, versi: string, who: Who = 'agus') =>
  sendOffice(regency, who, recordDesil, {
    peristiwa_id: uuidFrom(versi, tabel),
    kode_kabkota: '3201',
    sumber_desil: 'DTSEN',
    versi,
    ...{ tanggal: '2026-11-01', tabel },
  })
const readAll = async () => {
  const { rows } = await testDb.owner.query<{ keluarga_id: string; desil: number | null }>(
    'select keluarga_id, desil from desil order by desil',
  )
  return rows.map((row) => [row.keluarga_id, row.desil])
}

test('families of the regency get their desil, or none; families that are not in its register are counted and skipped', async () => {
  const tabel = `\uFEFFdesil;pendata;no_kk\n4;Sariyem;${ranked}\n;;${unranked}\n\n2;;${elsewhere}\n1;;3201011203150023\n`
  assert.deepEqual(await send(tabel, 'v1'), {
    dicatat: 2,
    dilewati: 2,
    rincian:
      '5 baris: 4 baris data, 1 judul.\nKolom yang dibaca: "desil", "no_kk".\nKolom berisi yang tidak dibaca: "pendata".',
  })
  const stored = [
    [uuidFrom('keluarga', ranked), 4],
    [uuidFrom('keluarga', unranked), null],
  ]
  assert.deepEqual(await readAll(), stored)
  assert.deepEqual(await send(`no_kk,desil\n${ranked},9`, 'v1'), { dicatat: 0, dilewati: 1 })
  assert.deepEqual(await readAll(), stored)
})

test('with one error nothing is stored; each error has its row and column', async () => {
  const before = await readAll()
  const faults = async (tabel: string) => {
    const refused = await send(tabel, 'v2').catch((error: unknown) => error)
    assert.ok(refused instanceof Problem && refused.code === 'masukan.tidak_sah')
    const { tabel: _all, ...rows } = refused.fields
    return rows
  }
  assert.deepEqual(await faults(`no_kk,desil\n${ranked},11\n12,\n${unranked},3\n${unranked},0`), {
    ...{ 'tabel.1.desil': 'galat.desil', 'tabel.2.no_kk': 'galat.enam_belas' },
    ...{ 'tabel.4.no_kk': 'galat.dua_kali', 'tabel.4.desil': 'galat.desil' },
  })
  assert.deepEqual(await faults(`no_kk,desil\n"${ranked},1`), { 'tabel.1': 'galat.kutip' })
  assert.deepEqual(await faults(`kk,desil\n${ranked},1`), {})
  assert.deepEqual(await readAll(), before)
})

test('an admin for their own regency, the ministry for any', async () => {
  const tabel = `no_kk,desil\n${ranked},5`
  assert.deepEqual(await send(tabel, 'v3', 'ratna'), { dicatat: 1, dilewati: 0 })
  await assert.rejects(send(tabel, 'v4', 'budi'), { code: 'perkara.peran_lain' })
  const far = { kode_kabkota: '3301', sumber_desil: 'DTSEN', versi: 'v5', tanggal: '2026-11-01', tabel }
  await assert.rejects(sendOffice(regency, 'agus', recordDesil, { peristiwa_id: uuidFrom('v5'), ...far }), {
    code: 'sesi.di_luar_wilayah',
  })
})
