import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, readCase, step } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFieldClient } from '../../../test/support/field/lapangan.ts'
import { act, actor, createRegency } from '../../../test/support/regency.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { recordVerifikasiLapangan } from '../../benefits/verifikasi/record-verifikasi-lapangan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { ask } = createFieldClient(regency)

test('a university asks again without seeing the first answers, and sees afterwards how far both agree', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Halimah', 'daftar_akhir')
  const visit = { perkara_id, peristiwa_id: uuidFrom('kunjungan'), ke: 'terverifikasi_lapangan' as const }
  const kriteria = { lantai_tanah: true, tanpa_jamban: true, listrik_450: false }
  await act(regency, actor('asep'), (a) =>
    recordVerifikasiLapangan.take(a, [
      {
        ...{ ...visit, hasil: 'ditemui', kriteria },
        kunjungan: [{ tanggal: '2026-11-10', cara: 'kunjungan' }],
      },
    ]),
  )
  const way = [
    ['budi', 'verifyUsulan', 'layak'],
    ['hendra', 'freezeBatch', 'menunggu_pengesahan'],
    ['hendra', 'recordPengesahan', 'disahkan'],
    ['sistem', 'sendBatch', 'dikirim'],
    ['sistem', 'recordPemadanan', 'padan'],
    ['sistem', 'drawSample', 'qa'],
  ] as const
  for (const [who, tindakan, ke] of way) await step(regency, perkara_id, who, tindakan, ke)
  const url = `/petugas/kasus/${perkara_id}`
  const route = (await ask('wayan', 'GET', '/petugas/rute')).body
  assert.match(route, /Halimah/, 'who, and where, without opening each case')
  assert.doesNotMatch(route, /Tanyakan juga/)
  assert.match((await ask('wayan', 'GET', '/petugas/rute?lembar=ya')).body, /Lantai tanah atau plesteran/)
  const page = await ask('wayan', 'GET', url)
  assert.match(page.body, /Halimah[\s\S]*Lantai tanah atau plesteran/)
  assert.doesNotMatch(page.body, /Ditemui|Kriteria Kepmensos 262: /, 'nothing of what the visit found')
  const { urutan } = await readCase(regency, perkara_id)
  const answer = await ask('wayan', 'POST', url, {
    peristiwa_id: uuidFrom('wawancara'),
    [`${perkara_id}.langkah`]: 'recordQa.lolos',
    [`${perkara_id}.urutan`]: String(urutan),
    [`${perkara_id}.bukti`]: 'Ditemui di rumah.',
    [`${perkara_id}.kriteria.lantai_tanah`]: 'true',
    [`${perkara_id}.kriteria.tanpa_jamban`]: 'false',
    [`${perkara_id}.kriteria.khawatir_makan`]: 'true',
  })
  assert.equal(answer.statusCode, 303)
  for (const who of ['wayan', 'hendra'] as const) {
    const { body } = await ask(who, 'GET', '/petugas/mutu')
    assert.match(body, /1 wawancara[\s\S]*Lantai tanah atau plesteran<\/td><td[^>]*>1<\/td><td[^>]*>100%/)
    assert.match(body, /Tidak punya jamban sendiri<\/td><td[^>]*>1<\/td><td[^>]*>0%/)
    assert.match(body, /sesuai<\/td><td[^>]*>1 dari 2<\/td><td[^>]*>Tidak punya jamban sendiri/)
  }
  const { rows } = await testDb.owner.query('select versi, tanpa_jamban from hunian where keluarga_id = $1', [
    warga.keluarga_id,
  ])
  assert.deepEqual(rows, [{ versi: 1, tanpa_jamban: true }], 'an interview changes no fact of the register')
})

test('Cohen’s κ takes away what agrees by chance: 7 of 10 with half of the visits saying yes is 0.40', async () => {
  for (const [n, [visit, interview]] of [
    'YY',
    'YY',
    'YY',
    'YY',
    'YN',
    'NY',
    'NY',
    'NN',
    'NN',
    'NN',
  ].entries()) {
    const { perkara_id, warga } = await createCase(regency, `Berdinding ${n}`, 'qa')
    await testDb.owner.query(
      `insert into hunian (hunian_id, keluarga_id, versi, sumber, tanggal_sumber, dinding_bambu, kode_kabkota)
       values ($1, $1, 9, 'kunjungan', '2026-11-10', $2, '3201')`,
      [warga.keluarga_id, visit === 'Y'],
    )
    const answer = await ask('wayan', 'POST', `/api/v1/perkara/${perkara_id}/recordQa`, {
      peristiwa_id: uuidFrom('dinding', perkara_id),
      ke: 'lolos',
      bukti: 'Ditemui di rumah.',
      kriteria: { dinding_bambu: interview === 'Y' },
    })
    assert.equal(answer.statusCode, 200, answer.body)
  }
  const { body } = await ask('hendra', 'GET', '/petugas/mutu')
  assert.match(body, />10<\/td><td[^>]*>70%<\/td><td[^>]*>0,40</)
  assert.match(body, />100%<\/td><td[^>]*>tidak terhitung/)
})
