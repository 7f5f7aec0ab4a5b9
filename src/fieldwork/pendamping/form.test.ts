import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import fastify from 'fastify'
import { acceptFiles, readForm } from '../../platform/http/upload.ts'
import { readFormulir } from './read-form.ts'
import { type FieldErrors, FORM_FIELDS, type TypedForm, readIsian } from './form.ts'

const DESA = '3201011001'
const context = { today: '2026-11-10', isDesa: (kode: string) => kode === DESA }
const GOOD: TypedForm = {
  id: '01900000-0000-7000-8000-000000000001',
  kode_desa: DESA,
  nama_lengkap: 'Bu Sariyem',
  hari: '17',
  bulan: '8',
  tahun: '1961',
  cara: 'dua_saksi',
  saksi_satu: 'Pak Udin',
  saksi_dua: 'Bu Iis',
}

function read(change: TypedForm, bukti: Uint8Array | null = null) {
  const hasil = readIsian({ ...GOOD, ...change }, bukti, context)
  assert.ok(hasil)
  return hasil
}
function galat(change: TypedForm, bukti: Uint8Array | null = null): FieldErrors {
  const hasil = read(change, bukti)
  return 'galat' in hasil ? hasil.galat : {}
}
function input(change: TypedForm, bukti: Uint8Array | null = null) {
  const hasil = read(change, bukti)
  assert.ok('input' in hasil, JSON.stringify(hasil))
  return hasil.input
}

test('the minimum for a case: a village, a name, two witnesses', () => {
  const made = input({ hari: '', bulan: '', tahun: '' })
  assert.deepEqual(made.klien, {
    kode_desa: DESA,
    nama_lengkap: 'Bu Sariyem',
    nik: null,
    tanggal_lahir: null,
    presisi_tanggal: 'perkiraan',
    jenis_kelamin: null,
    telepon: null,
    alamat: null,
  })
  assert.equal(made.jalur, 'langsung')
  assert.deepEqual(made.persetujuan.keperluan, ['mengusulkan'])
})

test('a year alone is accepted; a day without its month, an impossible date and a future date are asked for again', () => {
  const { klien } = input({ hari: '', bulan: '', tahun: '1961' })
  assert.deepEqual([klien.tanggal_lahir, klien.presisi_tanggal], ['1961-01-01', 'tahun'])
  const wrong: TypedForm[] = [
    { hari: '17', bulan: '', tahun: '1961' },
    { hari: '31', bulan: '2', tahun: '1961' },
    { hari: '17', bulan: '8', tahun: '961' },
    { hari: '17', bulan: '8', tahun: '1879' },
    { hari: '11', bulan: '11', tahun: '2026' },
  ]
  for (const change of wrong) assert.deepEqual(galat(change), { tanggal_lahir: true }, JSON.stringify(change))
  assert.equal(input({ hari: '10', bulan: '11', tahun: '2026' }).klien.tanggal_lahir, '2026-11-10')
})

test('a date and a telephone number are read as on every other form', () => {
  const { klien } = input({ bulan: 'agustus', tahun: '60', telepon: '81234567890' })
  assert.deepEqual([klien.tanggal_lahir, klien.telepon], ['1960-08-17', '6281234567890'])
  assert.equal(input({ telepon: 'gak punya' }).klien.telepon, null)
  assert.deepEqual(galat({ telepon: '0812' }), { telepon: true })
})

test('a NIK is optional and may contain dots, but must have sixteen digits', () => {
  assert.equal(input({ nik: '3201.0117.0861.0001' }).klien.nik, '3201011708610001')
  for (const nik of ['320101170861000', '32010117086100012', '1'.repeat(16), 'NIK'])
    assert.deepEqual(galat({ nik }), { nik: true }, nik)
})

test('each of these gives an error: a village of another organisation, no name, a sensitive note, no form of consent', () => {
  assert.deepEqual(galat({ kode_desa: '3201021001', nama_lengkap: ' - ', catatan: 'waria', cara: 'lisan' }), {
    kode_desa: true,
    nama_lengkap: true,
    catatan: true,
    cara: true,
  })
  assert.deepEqual(galat({ saksi_dua: ' ' }), { bukti: true })
  assert.deepEqual(galat({ cara: 'cap_jempol' }), { bukti: true })
  assert.deepEqual(input({ cara: 'cap_jempol' }, Buffer.from('x')).persetujuan.saksi, [])
})

test('a month is thirty days including today, and an unknown option falls back to the default', () => {
  assert.equal(input({ lama: '30' }).persetujuan.sampai, '2026-12-11')
  assert.equal(input({ lama: '365' }).persetujuan.sampai, '2027-11-11')
  assert.equal(input({ lama: '9999' }).persetujuan.sampai, '2027-02-09')
  assert.equal(input({ bahasa: 'MAD' }).persetujuan.bahasa, 'id')
  assert.equal(input({ jalur: 'khusus' }).jalur, 'khusus')
  assert.equal(input({ jalur: 'kemensos' }).jalur, 'langsung')
})

test('a form without its id is refused', () => {
  for (const id of ['', 'x', `${GOOD.id}0`]) assert.equal(readIsian({ ...GOOD, id }, null, context), null)
})

test('any input gives either a case or a list of fields to correct', async () => {
  const anyForm = fc.record(
    Object.fromEntries(FORM_FIELDS.map((name) => [name, fc.string({ unit: 'binary', maxLength: 200 })])),
    { requiredKeys: [] },
  )
  await fc.assert(
    fc.property(anyForm, (typed) => {
      const hasil = readIsian({ ...GOOD, ...typed, id: GOOD.id ?? '' }, null, context)
      assert.ok(hasil && ('input' in hasil || Object.keys(hasil.galat).length > 0))
    }),
  )
})

function receive(payload: Buffer, type: string): Promise<ReturnType<typeof readFormulir>> {
  return new Promise((resolve, reject) => {
    const app = fastify()
    acceptFiles(app)
    app.post('/', (request) => readForm(request).then(readFormulir).then(resolve, reject))
    app.inject({ method: 'POST', url: '/', payload, headers: { 'content-type': type } }).catch(reject)
  })
}

test('a form with a file is read as the browser sent it; a damaged one or another content type is refused', async () => {
  const form = new FormData()
  form.set('nama_lengkap', 'Bu Sariyem')
  form.set('lain', 'x')
  form.set('bukti', new File(['foto'], '../../jempol.png', { type: 'image/png' }))
  const sent = new Response(form)
  const type = sent.headers.get('content-type') ?? ''
  const bytes = Buffer.from(await sent.arrayBuffer())
  const { isian, bukti } = await receive(bytes, type)
  assert.deepEqual(isian, { nama_lengkap: 'Bu Sariyem' })
  assert.equal(Buffer.from(bukti ?? []).toString(), 'foto')
  await assert.rejects(receive(bytes.subarray(0, 80), type), { code: 'masukan.tidak_sah' })
  await assert.rejects(receive(Buffer.from('{}'), 'application/json'), { code: 'masukan.tidak_sah' })
  const empty = new FormData()
  empty.set('bukti', new File([], '', { type: 'application/octet-stream' }))
  const none = new Response(empty)
  const { bukti: nothing } = await receive(
    Buffer.from(await none.arrayBuffer()),
    none.headers.get('content-type') ?? '',
  )
  assert.equal(nothing, null, 'a file field that was left empty')
})
