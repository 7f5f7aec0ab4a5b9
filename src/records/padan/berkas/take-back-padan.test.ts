import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, actor, createRegency, type OfficerName, runWithout } from '../../../../test/support/regency.ts'
import { runTakeBack } from '../../../core/perkara/unggahan/take-back-file.ts'
import { correctIndividu } from '../perbaikan/correct-individu.ts'
import { PADAN_VALIDITY } from '../tasks.ts'
import { runBerkasPadan } from './apply-berkas-padan.ts'
import { planPadan } from './take-back-padan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { setara } = regency
const ask = createOfficeClient(regency)

async function call(officers: OfficerName[], path: string, sent: object): Promise<string> {
  const peristiwa_id = randomUUID()
  for (const who of officers) {
    const { statusCode, body } = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id, ...sent })
    assert.equal(statusCode, 200, body)
  }
  return peristiwa_id
}

test('after a take-back no page says that the registry answered, and the family’s own report still waits', async () => {
  const [nik, kode_kabkota] = ['3201015708610001', '3201']
  const { perkara_id, warga } = await createCase(regency, 'Bu Sariyem', 'dikirim')
  const { individu_id } = warga
  await act(regency, 'rina', (own) => correctIndividu(own, individu_id, { nik }))
  await runWithout(regency)
  await call(['budi'], 'pemadanan/takeDaftarPadan', { isi_padan: 'semua' })
  await call(['rina'], 'individu/tellKematian', {
    individu_id,
    arah: 'meninggal',
    sumber: 'keluarga',
    bukti: 'Anaknya datang ke kantor desa.',
  })
  const unggahan_id = await call(['budi', 'hendra'], 'pemadanan/recordBerkasPadan', {
    nomor_dokumen: '470/12/2026',
    tanggal_dokumen: '2026-11-10',
    berkas_padan: await setara.berkas.put(Buffer.from(`NIK,Hasil\n${nik},Meninggal\n`), 'expires'),
  })
  await runBerkasPadan(setara, actor('sistem'), { pencatatan_id: unggahan_id, kode_kabkota }, PADAN_VALIDITY)
  await testDb.setJam('2026-11-11T09:00:00+07:00')
  await call(['budi', 'hendra'], 'pemadanan/takeBackPadan', {
    unggahan_id,
    sebab_ditarik: 'Berkasnya tertukar.',
  })
  await runTakeBack(setara, actor('sistem'), { unggahan_id, kode_kabkota }, planPadan)

  const { body: usulan } = await ask('budi', 'GET', `/petugas/kasus/${perkara_id}`)
  assert.match(usulan, /Berkas jawabannya ditarik kembali/)
  assert.doesNotMatch(usulan, /tidak terbaca/)
  const { body: person } = await ask('budi', 'GET', `/petugas/individu/${individu_id}?keperluan=dilayani`)
  assert.match(person, /Kabar meninggal dicabut/)
  assert.match(person, /menunggu sumber kedua dari luar keluarga/)
  assert.doesNotMatch(person, /Kabar masih hidup/)
})
