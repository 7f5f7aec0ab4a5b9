import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { decideReaktivasi } from '../../src/benefits/pbi/judge-pbi.ts'
import { createIndividuBulk } from '../../src/core/penduduk/individu-store.ts'
import { recordDesilBulk } from '../../src/core/penduduk/hunian/hunian-store.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { NOVEMBER, take } from '../support/aid/kelayakan.ts'
import { createKeystoreForTest } from '../support/keystore.ts'
import { playMonth } from '../support/aid/ministry.ts'
import { createMitra } from '../support/aid/mitra.ts'
import { orang } from '../support/people.ts'
import { act, createCitizen, DESA, DESA_LAIN } from '../support/regency.ts'
import { paymentsOf } from '../support/twin/history.ts'
import { enterFamily, enterProtected, NEIGHBOUR, woman } from '../support/twin/people.ts'
import { openRegister } from '../support/twin/registers.ts'
import { confirmChanges } from '../support/aid/catatan-bantuan.ts'

// twin.long.test.ts shows that an outside role's answers tell nothing. This shows that what it sent is not lost.
const register = await openRegister(createKeystoreForTest())
after(() => register.close())
const { owner } = register.testDb
const her = await enterProtected(register, woman('Wartini Ibunda', 3))
const nobody = woman('Tidak Ada', 9)
await enterFamily(register, [NEIGHBOUR])

let sent = 0
async function ask(role: string, url: string, payload?: object | string) {
  const headers = { authorization: `Bearer ${register.tokens.get(role)}` }
  if (payload === undefined) return register.app.inject({ url, headers })
  sent += 1
  const answer = await register.app.inject({
    method: 'POST',
    url,
    headers: { ...headers, ...(typeof payload === 'string' && { 'content-type': 'text/csv' }) },
    payload: typeof payload === 'string' ? payload : { peristiwa_id: uuidFrom(`${sent}`), ...payload },
  })
  await register.work()
  return answer
}

async function count(from: string, id = her.individu_id): Promise<number> {
  return (await owner.query(`select from ${from}`, [id])).rowCount ?? 0
}

const EMERGENCY = { keperluan_reaktivasi: 'darurat', bukti: 'Surat RSUD 445/12.' }

test('a village or hospital hears that her NIK is unknown, and her case team gets what they sent', async () => {
  const doors = [
    ['petugas_faskes', `perkara/${uuidFrom('darurat')}/startReaktivasi`, EMERGENCY],
    ['operator_desa', `perkara/${uuidFrom('pbi')}/startPbi`, { sumber_pbi: 'phk' }],
    ['operator_desa', 'peserta/recordPerawatan', { dirawat_sampai: '2026-12-01' }],
  ] as const
  for (const [role, path, said] of doors) {
    const unknown = await ask(role, `/api/v1/${path}`, { ...said, nik: nobody.nik })
    const hidden = await ask(role, `/api/v1/${path}`, { ...said, nik: her.nik })
    assert.deepEqual([hidden.statusCode, hidden.json().code], [404, unknown.json().code], path)
  }
  const queue = async (role: string) =>
    (await ask(role, '/api/v1/pbi'))
      .json<{ perkara: { status: string }[] }>()
      .perkara.map(({ status }) => status)
  assert.deepEqual(await queue('verifikator'), ['reaktivasi_diusulkan', 'calon'])
  assert.deepEqual(await queue('operator_desa'), [])
  assert.equal(await count('perawatan where individu_id = $1'), 1)
  assert.equal(
    await count(`audit where subject_id = $1 and jenis = 'individu.find'`),
    3,
    'she can read who asked',
  )
})

test('a hospital that names the illness is told so for any NIK, so that no emergency is lost to it', async () => {
  const said = { ...EMERGENCY, nik: her.nik, bukti: 'Pasien HIV.' }
  const answer = await ask('petugas_faskes', `/api/v1/perkara/${uuidFrom('peka')}/startReaktivasi`, said)
  assert.equal(answer.json().code, 'catatan.peka')
})

test('BPJS’s file has her like anybody else, the administrator can’t open it, and its answer insures her', async () => {
  await createCitizen(register, 'Bu Seberang', DESA_LAIN)
  const { rows } = await owner.query(`select perkara_id from perkara where jalur = 'darurat'`)
  await take(register, rows[0].perkara_id, 'budi', decideReaktivasi, { ke: 'didaftarkan_bpjs' })
  await register.work()
  const url = `/petugas/peserta/${(await owner.query('select berkas_id from bpjs_berkas')).rows[0].berkas_id}.csv`
  assert.match(
    (await ask('verifikator', url)).body,
    new RegExp(`"${her.nik}","Wartini Ibunda",.*,"${DESA_LAIN}"`),
  )
  assert.equal((await ask('admin_kabkota', url)).statusCode, 404)
  const jawaban_bpjs = `acuan,nik,status,keterangan\n${rows[0].perkara_id}-2,${her.nik},AKTIF,`
  await ask('admin_kabkota', '/api/v1/peserta/recordBerkasBpjs', { kode_kabkota: '3201', jawaban_bpjs })
  assert.equal(await count('pbi_tempat where individu_id = $1 and aktif_sejak is not null'), 1)
})

test('a record that the village makes with her NIK is the NIK’s owner for the village, and a pair for the verifiers', async () => {
  const { nik, nama_lengkap } = her
  for (let times = 0; times < 2; times++)
    await ask('operator_desa', '/api/v1/desa/startUsulan', { kode_desa: DESA, nik, nama_lengkap })
  assert.equal(await count('individu where nama_lengkap = $1', nama_lengkap), 1)
  assert.equal(await count('pasangan where $1 in (individu_id, individu_id_lain)'), 1)
  assert.equal(await count('nik_indeks where individu_id = $1'), 1, 'the NIK stays hers')
})

test('when she is protected in another regency, only the case team reads that the NIK is in use', async () => {
  const { nik, nama_lengkap } = woman('Sekar Jauh', 10)
  const far = orang(nama_lengkap, { nik, kode_desa: '3301012001', protection_level: 'tersegel' })
  await act(register, 'sistem', (a) => createIndividuBulk(a, [far]))
  const marks = (who: 'rina' | 'budi') =>
    act(register, who, (a) => a.tx.selectFrom('anomali').select('kode').execute())
  const before = await marks('budi')
  await ask('operator_desa', '/api/v1/desa/startUsulan', { kode_desa: DESA, nik, nama_lengkap })
  assert.deepEqual(await marks('budi'), [...before, { kode: 'NIK_DI_TEMPAT_LAIN' }])
  assert.deepEqual(await marks('rina'), [])
})

test('she gets her decile, her aid by the head’s own list, and the news of its payment; no answer counts her', async () => {
  const poor = await enterProtected(register, woman('Lestari Laman', 11))
  const rank = { kode_kabkota: '3201', versi: '1', tanggal: '2026-11-01' }
  const ranked = await ask('admin_kabkota', '/api/v1/desil/recordDesil', {
    ...rank,
    sumber_desil: 'DTSEN',
    tabel: `no_kk,desil\n${poor.no_kk},1`,
  })
  assert.equal(ranked.json().hasil.dicatat, 0)
  await act(register, 'sistem', (a) =>
    recordDesilBulk(a, [{ ...rank, sumber: 'DTSEN', keluarga_id: NEIGHBOUR.keluarga_id, desil: 1 }]),
  )
  await confirmChanges(register)
  await playMonth(register, NOVEMBER)
  const takeList = async (role: string, isi_daftar: string) => {
    const peristiwa_id = uuidFrom(role, isi_daftar)
    const asked = { peristiwa_id, program: 'BPNT', periode: '2026-11', isi_daftar, bentuk: 'csv' }
    const answer = await ask(role, '/api/v1/penerima/takePenerima', asked)
    return answer.statusCode === 200
      ? (await ask(role, `/petugas/penerima/${peristiwa_id}/daftar.csv`)).body
      : answer.json().code
  }
  const own = await takeList('kepala_opd', 'dilindungi')
  assert.match(own, new RegExp(`"${poor.nik}"`))
  assert.doesNotMatch(await takeList('kepala_opd', 'semua'), /Lestari/)
  const lists = await act(register, 'agus', (a) =>
    a.tx.selectFrom('penerima_berkas').select('isi_daftar').execute(),
  )
  assert.deepEqual(lists, [{ isi_daftar: 'semua' }])

  register.tokens.set('mitra', await createMitra(register))
  const reported = await ask('mitra', '/mitra/pembayaran', paymentsOf([poor], 'BPNT', '2026-11-19'))
  assert.deepEqual([reported.json().dicatat, reported.json().tanpa_orang], [0, [2]])
  assert.equal(await count('pembayaran where keluarga_id = $1', poor.keluarga_id), 1)
})
