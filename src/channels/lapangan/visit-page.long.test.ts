import assert from 'node:assert/strict'
import { hash } from 'node:crypto'
import { after, test } from 'node:test'
import sharp from 'sharp'
import { textOf } from '../../platform/lib/words/words.ts'
import { KRITERIA_262 } from '../../core/penduduk/keluarga/keluarga.ts'
import { readCase, step } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { beginCase } from '../../../test/support/acts/first-case.ts'
import { findHtmlFaults } from '../../../test/support/pages/html.ts'
import { createFieldClient, createWaitingFamily } from '../../../test/support/field/lapangan.ts'
import { seal } from '../../../test/support/aid/penyerahan.ts'
import { createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import type { Step } from '../../core/perkara/steps.ts'
import { kejadian } from '../../intake/kejadian/steps.ts'
import { DWELLING_WORDS } from '../../core/table/vocabulary/dwelling-words.ts'
import { blocksFor } from '../../fieldwork/kiriman/instrumen/check-answers.ts'
import { findInstrumen, INSTRUMEN } from '../../fieldwork/kiriman/instrumen/instrumen.ts'
import { listYesNo } from './pages/sheet.tsx'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { ask, upload } = createFieldClient(regency)
const read = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body
const QUESTIONS = blocksFor(INSTRUMEN, 'kunjungan').flatMap(({ soal }) => soal)
const MET = { hasil: 'ditemui', setuju: 'true', tanpa_tempat_tinggal: 'false', rekomendasi: 'layak' }

/** Opens the form, and returns a function that sends it with what it had filled in already. */
async function openForm(tugas_id: string) {
  const url = `/petugas/rute/${tugas_id}`
  const page = await read('asep', url)
  assert.deepEqual(findHtmlFaults(page), [])
  const inputs = [
    ...page.matchAll(/<input (?:type="hidden"|id="tanggal") name="([^"]+)"[^>]*? value="([^"]*)"/g),
  ]
  const chosen = [...page.matchAll(/name="([^"]+)"><option[^>]*>—<\/option><option value="(\w+)" selected/g)]
  const filled = [...inputs, ...chosen].map(([, name, value = '']) => [name, value.replaceAll('&quot;', '"')])
  return (typed: object) => ask('asep', 'POST', url, { ...Object.fromEntries(filled), ...typed })
}

test('a family of five is saved once, also when the button is pressed twice, and its photo comes afterwards', async () => {
  const { keluarga_id, members } = await createWaitingFamily(regency, [
    'Bu Polos',
    'Ani',
    'Budi',
    'Cici',
    'Dodi',
  ])
  const caseUrl = `/petugas/kasus/${members[1]?.perkara_id}`
  assert.equal((await read('asep', '/petugas/rute')).match(/Catat hasil/g)?.length, 1)
  assert.ok((await read('asep', caseUrl)).includes(`/petugas/rute/${keluarga_id}`))
  assert.doesNotMatch(await read('asep', `/petugas/rute/${keluarga_id}`), /type="file"/)
  const send = await openForm(keluarga_id)
  const typed = { ...MET, aset: '-', titik: '-6.48231, 106.83117', setuju_titik: 'true' }
  const { location = '' } = (await send(typed)).headers
  assert.equal((await send(typed)).headers.location, location)
  for (const { perkara_id } of members)
    assert.equal((await readCase(regency, perkara_id)).status, 'terverifikasi_lapangan')
  const form = new FormData()
  const jpeg = await sharp({ create: { width: 64, height: 48, channels: 3, background: 'red' } })
    .jpeg()
    .toBuffer()
  form.set('label', 'foto_dalam')
  form.set('foto', new Blob([new Uint8Array(jpeg)]), 'rumah.jpg')
  assert.equal((await upload('dewi', `${location}/foto`, form)).statusCode, 404)
  assert.equal((await upload('asep', `${location}/foto`, form)).headers.location, `${location}?foto=ada`)
  assert.match(
    await read('budi', caseUrl),
    /Ruang dalam[^]*geo:-6.48231,106.83117[^]*Yang dimiliki keluarga<\/th><td>Tidak ada/,
  )
})

test('saving opens the next family, passes over one that was not met today, and ends on the route', async () => {
  const ids: string[] = []
  for (const nama of ['Bu Pertama', 'Bu Kedua'])
    ids.push((await createWaitingFamily(regency, [nama, `Anak ${nama}`])).keluarga_id)
  const [first = '', second = ''] = ids
  const missed = await (await openForm(first))({ hasil: 'belum_ditemui', cara: 'kunjungan', lanjut: 'ya' })
  const { location = '' } = missed.headers
  assert.ok(location.startsWith(`/petugas/rute/${second}?sesudah=`), location)
  assert.match(await read('asep', location), /Kunjungan tadi tersimpan[^]*Usulan Anak Bu Kedua/)
  const last = await (await openForm(second))({ ...MET, lanjut: 'ya' })
  assert.match(last.headers.location ?? '', /^\/petugas\/rute\?sesudah=/)
})

test('a wrong answer is named at its place, and everything typed comes back', async () => {
  const { keluarga_id } = await createWaitingFamily(regency, ['Bu Keliru'])
  const send = await openForm(keluarga_id)
  const typed = {
    ...MET,
    tanggal: '1970-01-01',
    rekomendasi: 'ragu',
    luas_lantai: 'tiga puluh',
    catatan: 'Atap <bocor>',
  }
  const { statusCode, body } = await send({ ...typed, aset: ['sapi', 'mobil'], 'anggota.2.umur': '3' })
  assert.equal(statusCode, 422)
  const named = [...body.matchAll(/<li><a href="#([^"]+)"/g)].map(([, tempat]) => tempat)
  assert.deepEqual(named, [
    'tanggal',
    'anggota.2.nama_lengkap',
    'anggota.2.jenis_kelamin',
    'anggota.2.hubungan_keluarga',
    'luas_lantai',
    'alasan',
  ])
  assert.match(
    body,
    /value="tiga puluh"[^]*value="mobil" checked[^]*value="ragu" selected[^]*Atap &lt;bocor>/,
  )
  const skipped = await send({ hasil: 'belum_ditemui', cara: 'kunjungan', lantai_tanah: 'true' })
  assert.match(skipped.body, /Lantai tanah atau plesteran: Tidak ditanyakan/)
  assert.equal((await send({ hasil: 'belum_ditemui', cara: 'kunjungan' })).statusCode, 303)
  assert.match(await read('asep', '/petugas/rute'), /Bu Keliru[^]*Belum ditemui: 10 November 2026/)
})

test('a form that is sent after its case was withdrawn is kept, and says that it is held', async () => {
  const { keluarga_id, members } = await createWaitingFamily(regency, ['Bu Keburu'])
  const send = await openForm(keluarga_id)
  await step(regency, members[0]?.perkara_id ?? '', 'warga', 'withdrawUsulan', 'ditarik')
  const { location = '' } = (await send({ ...MET, catatan: 'Sakit keras.', lanjut: 'ya' })).headers
  assert.match(await read('asep', location), /ditahan[^]*Sakit keras/)
})

test('contradictions, a difficulty that nobody has and a birth after the visit are asked back', async () => {
  const send = await openForm((await createWaitingFamily(regency, ['Bu Marmer'])).keluarga_id)
  const { body } = await send({
    ...MET,
    kesehatan: 'melihat',
    lantai_tanah: 'true',
    lantai: '1',
    'anggota.1.nama_lengkap': 'Dik Baru',
    'anggota.1.jenis_kelamin': 'L',
    'anggota.1.tanggal_lahir': '2026-11-11',
    'anggota.1.nik': '3201 0101',
    'anggota.1.hubungan_keluarga': '3',
  })
  assert.deepEqual(findHtmlFaults(body), [])
  const named = [...body.matchAll(/<li><a href="#([^"]+)"/g)].map(([, tempat = '']) => tempat)
  const member = ['tanggal_lahir', 'nik', 'hubungan_keluarga'].map((nama) => `anggota.1.${nama}`)
  assert.deepEqual(named, [...member, 'sulit_melihat', 'lantai'])
  for (const tempat of named) assert.ok(body.includes(`id="${tempat}"`), tempat)
  assert.match(body, /Lantai: Tidak cocok dengan “Lantai tanah atau plesteran: Ya”/)
})

test('a protected person is visited by the same form, which names nobody and keeps no place or family', async () => {
  const { keluarga_id, members } = await createWaitingFamily(regency, ['Bu Sembunyi'])
  const { perkara_id = '', individu_id = '' } = members[0] ?? {}
  await seal(regency, individu_id)
  assert.ok((await read('asep', `/petugas/kasus/${perkara_id}`)).includes(`/petugas/rute/${perkara_id}`))
  assert.doesNotMatch(await read('asep', `/petugas/rute/${perkara_id}`), /Sembunyi|Pondok Rajeg/)
  assert.equal((await ask('asep', 'GET', `/petugas/rute/${keluarga_id}`)).statusCode, 404)
  const health = { kesehatan: 'berjalan', 'anggota.0.sulit_berjalan': 'tidak_bisa' }
  const typed = { ...MET, ...health, titik: '-6.48231, 106.83117', setuju_titik: 'true' }
  const { location = '' } = (await (await openForm(perkara_id))(typed)).headers
  assert.doesNotMatch(await read('asep', location), /Sembunyi|tidak diterapkan/)
  assert.equal((await readCase(regency, perkara_id)).status, 'terverifikasi_lapangan')
  const kept = 'select keluarga_id, bertitik from temuan where perkara = array[$1::uuid]'
  assert.deepEqual((await testDb.owner.query(kept, [perkara_id])).rows, [
    { keluarga_id: null, bertitik: false },
  ])
})

test('the released versions of the instrument are as they were released', () => {
  const marks = [1, 2, 3, 4].map((versi) => hash('sha256', JSON.stringify(findInstrumen(versi))).slice(0, 16))
  assert.deepEqual(marks, ['e6ca724b9147fac4', 'e1b1108f1a877b10', 'a76084256c0e34b7', 'a8e3fc296bcde66d'])
})

test('the same page lists the people of a disaster and shows their tickets', async () => {
  const send = await openForm(await beginCase(regency, kejadian, kejadian.steps[0] as Step, 'Banjir'))
  assert.match((await send({ kode_desa: DESA })).body, /Isi 1 sampai 40 orang/)
  const { location = '' } = (await send({ kode_desa: DESA, 'anggota.0.nama_lengkap': 'Mak Iyah' })).headers
  assert.match(await read('asep', location), /Mak Iyah<\/td><td>3201\w{8}/)
})

test('the paper sheet has every question, and the instrument has the register’s criteria and codes', async () => {
  const sheet = await read('asep', '/petugas/rute?lembar=ya')
  for (const { teks } of QUESTIONS) assert.ok(sheet.includes(teks), teks)
  const soalOf = (name: string) => QUESTIONS.find(({ nama }) => nama === name)
  for (const nama of KRITERIA_262.filter((one) => !soalOf(one)?.kata))
    assert.equal(soalOf(nama)?.teks, textOf('id', `kantor.isi_kolom.${nama}`))
  assert.deepEqual(listYesNo(soalOf('tanpa_jamban') ?? assert.fail()), [
    ['true', 'Tidak punya'],
    ['false', 'Punya'],
  ])
  for (const [nama, words] of Object.entries(DWELLING_WORDS))
    assert.equal(soalOf(nama)?.pilihan?.length, words.length, nama)
})
