import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, actor, createRegency, DESA } from '../../../../test/support/regency.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { findCatatan } from '../../../core/perkara/catatan.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { withdrawUsulan } from '../../usulan/small-acts.ts'
import { usulan } from '../../usulan/steps.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { createImporFiles } from './impor-files.ts'
import type { Impor } from './impor-store.ts'
import { resultRows } from '../result.ts'
import { openResult } from '../result-store.ts'
import { runImpor } from '../run-impor.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
after(() => testDb.close())
const deps = { ...regency.setara, wilayah: loadWilayah(), files: createImporFiles(testDb.db) }

type Row = Partial<Record<'nik' | 'no_kk' | 'nama_lengkap' | 'lahir' | 'ibu' | 'hubungan' | 'alasan', string>>
const HEAD = 'nik;no_kk;nama_lengkap;tanggal_lahir;nama_ibu_kandung;hubungan_keluarga;alasan;kode_desa\n'

async function send(...rows: Row[]): Promise<Impor> {
  const lines = rows.map(({ nik = '', no_kk = '', nama_lengkap = '', lahir = '', ...row }) =>
    [nik, no_kk, nama_lengkap, lahir, row.ibu ?? '', row.hubungan ?? '', row.alasan ?? '', DESA].join(';'),
  )
  const file = async function* () {
    yield Buffer.from(HEAD + lines.join('\n'))
  }
  return runImpor(deps, actor('rina'), { chunks: file(), nama_berkas: 'a.csv', tanggal: '2026-11-10' })
}
const made = ({ jumlah_tersimpan, jumlah_diperbarui }: Impor) => [jumlah_tersimpan, jumlah_diperbarui]

async function caseOf(nama_lengkap: string) {
  const { rows } = await testDb.owner.query(
    `select p.perkara_id, p.akar_id, p.individu_id, p.kode_kabkota, p.status, array(select a.kode from anomali a
       where a.perkara_id = p.perkara_id and a.kode_kabkota = p.kode_kabkota and a.status = 'terbuka' and a.keras order by a.kode) as anomali
     from perkara p join individu i using (individu_id, kode_kabkota) where i.nama_lengkap = $1`,
    [nama_lengkap],
  )
  assert.equal(rows.length, 1, `${nama_lengkap} has one case`)
  return rows[0]
}

const SITI = {
  ...{ nik: '3201014505900001', no_kk: '3201010101100001', nama_lengkap: 'Siti Aminah', lahir: '05-05-1990' },
  ...{ ibu: 'Nur Hasanah', hubungan: 'kepala keluarga', alasan: 'sakit' },
}

test('a corrected row updates the person and the proposal, creates no second ones, and closes its anomaly', async () => {
  assert.deepEqual(made(await send({ ...SITI, nik: '12', no_kk: '34' })), [1, 0])
  const before = await caseOf('Siti Aminah')
  assert.deepEqual(before.anomali, ['A01', 'A07'])
  assert.deepEqual(made(await send({ ...SITI, alasan: 'sakit, sudah sebulan' })), [0, 1])
  const now = await caseOf('Siti Aminah')
  assert.deepEqual([now.perkara_id, now.anomali], [before.perkara_id, []])
  const fakta = await act(regency, 'rina', (a) => findFakta(a, now.individu_id))
  assert.deepEqual([fakta.nik, fakta.versi], [SITI.nik, 2])
  const said = await act(regency, 'rina', (a) => findCatatan(a, usulan, now))
  assert.deepEqual(
    said.map(({ isi }) => isi),
    ['sakit, sudah sebulan'],
  )
  const { rows } = await testDb.owner.query(
    `select k.no_kk_bi is not null as has_card, a.sampai from anggota_keluarga a join keluarga k using (keluarga_id, kode_kabkota)
     where a.individu_id = $1`,
    [now.individu_id],
  )
  assert.deepEqual(rows, [{ has_card: true, sampai: null }], 'on the card, since the same day')
})

test('the same data in another file change nothing; an error that comes back opens its anomaly again', async () => {
  const ratmi = { ...SITI, nik: '3201014505900017', no_kk: '3201010101100017', nama_lengkap: 'Ratmi' }
  const anomaliAfter = async (row: Row) => {
    await send(row)
    return (await caseOf('Ratmi')).anomali
  }
  await send(ratmi)
  await send({ ...ratmi, hubungan: 'kepala keluarga ' })
  const { individu_id, perkara_id } = await caseOf('Ratmi')
  assert.equal((await act(regency, 'rina', (a) => findFakta(a, individu_id))).versi, 1)
  assert.deepEqual(await anomaliAfter({ ...ratmi, ibu: '-' }), ['A15'])
  assert.deepEqual(await anomaliAfter({ ...ratmi, alasan: 'sakit lagi' }), [])
  assert.deepEqual(await anomaliAfter({ ...ratmi, ibu: '--' }), ['A15'], 'it has come back')
  await testDb.owner.query(
    `update anomali set status = 'dijelaskan', ditutup_pada = jam() where perkara_id = $1 and kode = 'A15'`,
    [perkara_id],
  )
  assert.deepEqual(await anomaliAfter({ ...ratmi, ibu: 'tidak tahu' }), [], 'a human has explained it')
})

test('a misspelt name with the same NIK is corrected', async () => {
  const joko = { nik: '3201010505800002', nama_lengkap: 'Joko Susillo', lahir: '05-05-1980', ibu: 'Sri' }
  await send(joko)
  const before = await caseOf('Joko Susillo')
  await send({ ...joko, nama_lengkap: 'Joko Susilo' })
  const now = await caseOf('Joko Susilo')
  assert.deepEqual([now.perkara_id, now.anomali], [before.perkara_id, []])
})

test('people of whom only the name is known: each record counts as one of them', async () => {
  const slamet = { nama_lengkap: 'Slamet' }
  const countOf = async () =>
    (await testDb.owner.query(`select count(*)::int as n from individu where nama_lengkap = 'Slamet'`))
      .rows[0].n
  assert.deepEqual(made(await send(slamet, slamet)), [2, 0])
  assert.deepEqual(made(await send(slamet, slamet, { nama_lengkap: 'Wagiman' })), [1, 2])
  assert.equal(await countOf(), 2)
  assert.deepEqual(made(await send(slamet, slamet, slamet)), [1, 2], 'a third one is a third one')
})

test('a namesake is another person', async () => {
  const other = { nik: '3201014505750009', nama_lengkap: 'Siti Aminah', lahir: '05-05-1975', ibu: 'Entin' }
  assert.deepEqual(made(await send(other)), [1, 0])
})

test('an ended proposal stays ended; the next record creates a new one', async () => {
  const tuti = { nik: '3201014505700003', nama_lengkap: 'Tuti', lahir: '05-05-1970' }
  await send(tuti)
  const { perkara_id, individu_id } = await caseOf('Tuti')
  await act(regency, 'rina', (a) =>
    withdrawUsulan.take(a, [{ perkara_id, peristiwa_id: uuidFrom(perkara_id, 'ditarik'), ke: 'ditarik' }]),
  )
  assert.deepEqual(made(await send({ ...tuti, ibu: 'Sri' })), [1, 0])
  const { rows } = await testDb.owner.query(
    'select status from perkara where individu_id = $1 order by status',
    [individu_id],
  )
  assert.deepEqual(
    rows.map(({ status }) => status),
    ['diajukan', 'ditarik'],
  )
})

test('the result of a corrected file has the tickets that were given out before', async () => {
  const run = { ...deps, act: <T>(fn: Parameters<typeof runAct<T>>[2]) => runAct(deps, actor('rina'), fn) }
  const tiketOf = async (impor: Impor) => {
    const rows: string[][] = []
    for await (const batch of resultRows(await openResult(run, impor))) rows.push(...batch)
    return rows[1]?.[4]
  }
  const ujang = { nama_lengkap: 'Ujang Suherman', ibu: 'Entin' }
  const first = await tiketOf(await send(ujang))
  assert.match(first ?? '', /^3201/)
  assert.equal(await tiketOf(await send({ ...ujang, lahir: '1961' })), first)
})
