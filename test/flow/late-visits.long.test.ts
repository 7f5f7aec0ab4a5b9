import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import sharp from 'sharp'
import { runAct } from '../../src/platform/audit/act.ts'
import { findFakta } from '../../src/core/penduduk/open-individu.ts'
import { getRow } from '../../src/core/perkara/perkara-store.ts'
import { addFoto } from '../../src/intake/usulan/foto-store.ts'
import { requirePast } from '../../src/benefits/verifikasi/verifikasi.ts'
import { actOn, createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { act, appointElsewhere, createCitizen, createRegency } from '../support/regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

function sendVisit(perkara_id: string, tanggal: string, more: object) {
  return ask('asep', 'POST', `/api/v1/perkara/${perkara_id}/recordVerifikasiLapangan`, {
    peristiwa_id: randomUUID(),
    hasil: 'ditemui',
    kunjungan: [{ tanggal, cara: 'kunjungan' }],
    ...more,
  })
}

function correct(individu_id: string, mulai: string, more: object) {
  const said = { peristiwa_id: randomUUID(), individu_id, menurut: 'kunjungan', bukti: 'Dilihat di rumah.' }
  return ask('asep', 'POST', '/api/v1/individu/correctIndividu', { ...said, mulai, ...more })
}

async function fotoForm(fields: Record<string, string>, background: string): Promise<FormData> {
  const jpeg = await sharp({ create: { width: 40, height: 30, channels: 3, background } })
    .jpeg()
    .toBuffer()
  const form = new FormData()
  for (const [name, value] of Object.entries(fields)) form.set(name, value)
  form.set('foto', new Blob([new Uint8Array(jpeg)]), 'rumah.jpg')
  return form
}

test('the newest visit stays the current one in either order of arrival, and what it did not ask is kept', async () => {
  const visits = [
    ['2026-11-03', { lantai_tanah: false, tanpa_jamban: true }],
    ['2026-11-09', { lantai_tanah: true, dinding_bambu: true }],
  ] as const
  for (const [n, order] of [visits, visits.toReversed()].entries()) {
    const cases = [
      await createCase(regency, `Ibu ${n}`, 'daftar_akhir'),
      await createCase(regency, `Anak ${n}`, 'daftar_akhir'),
    ]
    const ids = cases.map(({ perkara_id }) => perkara_id)
    const { rows: families } = await testDb.owner.query<{ keluarga_id: string }>(
      `update perkara set keluarga_id = (select keluarga_id from perkara where perkara_id = $1 and kode_kabkota = '3201')
       where perkara_id = $2 and kode_kabkota = '3201' returning keluarga_id`,
      ids,
    )
    for (const [at, [tanggal, kriteria]] of order.entries())
      assert.equal((await sendVisit(ids[at] ?? '', tanggal, { kriteria })).statusCode, 200)
    const { rows } = await testDb.owner.query(
      `select tanggal_sumber::text, lantai_tanah, dinding_bambu, tanpa_jamban from hunian
       where keluarga_id = $1 order by versi desc`,
      [families[0]?.keluarga_id],
    )
    assert.deepEqual(rows.slice(0, 2), [
      { tanggal_sumber: '2026-11-09', lantai_tanah: true, dinding_bambu: true, tanpa_jamban: true },
      { tanggal_sumber: '2026-11-03', lantai_tanah: false, dinding_bambu: null, tanpa_jamban: true },
    ])
  }
})

test('a job seen on an earlier day does not replace a later one; other facts of that day are taken', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Karta')
  assert.equal((await correct(individu_id, '2026-11-09', { pekerjaan: 9 })).statusCode, 200)
  for (const menurut of ['kunjungan', 'warga']) {
    const late = await correct(individu_id, '2026-11-08', { pekerjaan: 1, menurut })
    assert.equal(late.statusCode, 409)
    assert.match(late.body, /individu.lebih_baru/)
  }
  assert.equal((await correct(individu_id, '2026-11-08', { pendidikan: 3 })).statusCode, 200)
  assert.equal((await correct(individu_id, '2026-11-08', { pekerjaan: 1 })).statusCode, 409)
  assert.equal((await act(regency, 'budi', (a) => findFakta(a, individu_id))).pekerjaan, 9)
  assert.equal((await correct(individu_id, '2026-11-09', { pekerjaan: 1 })).statusCode, 200)
})

test('an id that comes again with other answers is refused, and with the same answers it is the same act', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Bu Sarmi', 'daftar_akhir')
  const doors = [
    (peristiwa_id: string, bukti: string) => sendVisit(perkara_id, '2026-11-10', { peristiwa_id, bukti }),
    (peristiwa_id: string, alamat: string) =>
      correct(warga.individu_id, '2026-11-10', { peristiwa_id, alamat }),
  ]
  for (const send of doors) {
    const id = randomUUID()
    const statuses = []
    for (const words of ['Rumah bambu.', 'Rumah bambu.', 'Rumah tembok.'])
      statuses.push((await send(id, words)).statusCode)
    assert.deepEqual(statuses, [200, 200, 409])
  }
})

test('on a page, the other answers come back with a new id and can be sent as a new act', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Tarmi')
  const said = { individu_id, menurut: 'warga', bukti: 'Katanya sendiri.', mulai: '2026-11-10' }
  const send = (peristiwa_id: string, alamat: string) =>
    ask('rina', 'POST', '/petugas/individu/correctIndividu', { ...said, peristiwa_id, alamat })
  const id = randomUUID()
  assert.equal((await send(id, 'RT 1')).statusCode, 303)
  const { statusCode, body } = await send(id, 'RT 2')
  assert.equal(statusCode, 409)
  assert.match(body, /belum disimpan[^]*value="RT 2"/)
  const [, fresh = ''] = /name="peristiwa_id" value="([^"]+)"/.exec(body) ?? []
  assert.equal((await send(fresh, 'RT 2')).statusCode, 303)
})

test('"Simpan foto" keeps what was typed, also when the citizen has sent three photos, and each side is named', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Ponirah', 'daftar_akhir')
  for (const words of ['lantai', 'dinding', 'atap'])
    await actOn(regency, perkara_id, 'warga', async (a) =>
      addFoto(a, await getRow(a, perkara_id), { jpeg: Buffer.from(words), kecil: null }),
    )
  const typed = {
    [`${perkara_id}.bukti`]: 'Atapnya bocor.',
    [`${perkara_id}.kunjungan.0.tanggal`]: '2026-11-07',
    simpan_foto: 'ya',
  }
  const { statusCode, body } = await ask(
    'asep',
    'POST',
    `/petugas/kasus/${perkara_id}`,
    await fotoForm(typed, '#963'),
  )
  assert.equal(statusCode, 200)
  for (const part of [
    /Foto tersimpan/,
    /Atapnya bocor\.<\/textarea>/,
    /value="2026-11-07"/,
    /<input id="foto"[^>]* form="formulir-langkah"/,
  ])
    assert.match(body, part)
  assert.match(body, /Foto dari petugas: Foto 1[^]*Yang disampaikan[^]*Foto 3/)
  assert.doesNotMatch(body, /Foto 4/)
})

test('a visit is at most 180 days old, and on a day that has begun where the officer is', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Minah', 'daftar_akhir')
  const send = async (tanggal: string) =>
    (await sendVisit(perkara_id, tanggal, { bukti: 'Ditemui.' })).statusCode
  // 01:00 on the 11th in Papua
  await testDb.setJam('2026-11-10T23:00:00+07:00')
  assert.deepEqual(
    [await send('1970-01-01'), await send('2026-05-13'), await send('2026-11-11')],
    [422, 422, 422],
  )
  assert.equal(await send('2026-05-14'), 200)
  const papuan = await appointElsewhere(regency, 'Yohana Wenda', '9103')
  const visitOn = (tanggal: string) =>
    runAct(regency.setara, papuan, async (a) => requirePast(a, [{ tanggal, cara: 'kunjungan' }]))
  await visitOn('2026-11-11')
  await assert.rejects(visitOn('2026-11-12'), { code: 'masukan.tidak_sah' })
})
