import assert from 'node:assert/strict'
import { hash, randomUUID } from 'node:crypto'
import { after, afterEach, test } from 'node:test'
import sharp from 'sharp'
import { readCase, step } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import {
  createFieldClient,
  createWaitingFamily,
  MET,
  rescueOf,
} from '../../../test/support/field/lapangan.ts'
import {
  act,
  createRegency,
  type OfficerName,
  runWithout,
  WINDOW_OPEN,
} from '../../../test/support/regency.ts'
import { sealIndividu } from '../../core/penduduk/change-individu.ts'
import { tickedKriteria } from '../../core/penduduk/keluarga/keluarga.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { recordHunian262 } from '../../core/penduduk/hunian/record-hunian.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { eraseOldKiriman } from '../../fieldwork/kiriman/erase-old.ts'
import { storeKiriman } from '../../fieldwork/kiriman/kiriman-store.ts'
import { getOwnPonsel } from '../../fieldwork/kiriman/ponsel-store.ts'
import { API, type Kiriman } from '../../fieldwork/kiriman/protocol.ts'

// The server's half of the ways in which field apps lose data, in a regency on its own.
const testDb = await createTestDatabase()
after(() => testDb.close())
afterEach(() => testDb.setJam(WINDOW_OPEN))
const regency = await createRegency(testDb)
await runWithout(regency)
const { app, ask, upload, openPhone } = createFieldClient(regency)
const phone = await openPhone('asep')
const read = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body
const query = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows
const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status
const setDay = (day: string) => testDb.setJam(`${day}T09:00:00+07:00`)
const ATTEMPT = { jawaban: { hasil: 'belum_ditemui', cara: 'kunjungan' } }

async function begin(...names: string[]) {
  const { keluarga_id, members } = await createWaitingFamily(regency, names)
  const { perkara_id = '', individu_id = '' } = members[0] ?? {}
  const page = (who: OfficerName = 'budi') => read(who, `/petugas/kasus/${perkara_id}`)
  return { keluarga_id, members, perkara_id, individu_id, page, make: await phone.begin(keluarga_id) }
}

async function heldOf({ kiriman_id }: Pick<Kiriman, 'kiriman_id'>) {
  const [{ terima_id }] = await query(
    'select terima_id from kiriman where kiriman_id = $1 order by kembar desc',
    kiriman_id,
  )
  const settle = (putusan_kiriman: string, who: OfficerName = 'budi') =>
    ask(who, 'POST', '/petugas/kiriman/settleKiriman', {
      peristiwa_id: randomUUID(),
      terima_id,
      putusan_kiriman,
      kata: 'Sudah dibaca.',
    })
  return { url: `/petugas/kiriman/lihat/${terima_id}`, settle }
}

const pictureOf = (background: string) =>
  sharp({ create: { width: 64, height: 48, channels: 3, background } })
    .jpeg()
    .toBuffer()

test('a phone gets the same key again, and another officer on it gets neither its key nor its work', async () => {
  const perangkat_id = randomUUID()
  const [first, again, other] = [
    await openPhone('asep', perangkat_id),
    await openPhone('asep', perangkat_id),
    await openPhone('dewi', perangkat_id),
  ]
  assert.deepEqual(again.ponsel, first.ponsel)
  assert.equal(Buffer.from(first.ponsel.kunci, 'base64').length, 32)
  assert.notEqual(other.ponsel.kunci, first.ponsel.kunci)
  assert.equal((await ask('dewi', 'POST', `${first.url}/keadaan`, { belum_terkirim: 0 })).statusCode, 404)
  assert.equal(
    (await upload('dewi', `${first.url}/kiriman/${randomUUID()}`, Buffer.from('{}'))).statusCode,
    404,
  )
  const signedOut = await app.inject({
    method: 'POST',
    url: `${API}/ponsel`,
    headers: { 'sec-fetch-site': 'same-origin' },
  })
  assert.equal(signedOut.statusCode, 401)
  assert.equal((await ask('melati', 'POST', `${API}/ponsel`, { perangkat_id })).statusCode, 403)
})

test('the work list has whole families without NIK or protected people; a refresh opens only what changed', async () => {
  const { keluarga_id, members } = await createWaitingFamily(regency, [
    'Bu Daftar',
    'Anak Daftar',
    'Kak Terlindung',
  ])
  const source = {
    sumber: 'petugas',
    tanggal_sumber: '2026-11-10',
    individu_id: members[2]?.individu_id ?? '',
  }
  await act(regency, 'budi', (own) => sealIndividu(own, source))
  const opened = async () => (await query(`select from audit where jenis = 'individu.open'`)).length
  const before = await opened()
  const daftar = await phone.download()
  assert.deepEqual(daftar.urutan, [keluarga_id])
  assert.deepEqual(
    daftar.tugas[0]?.anggota.map(({ nama, awal }) => [nama, awal['pekerjaan']]),
    [
      ['Bu Daftar', 19],
      ['Anak Daftar', 19],
    ],
  )
  assert.doesNotMatch(JSON.stringify(daftar), new RegExp(`"nik"|${members[2]?.perkara_id}`))
  assert.equal(daftar.berlaku_sampai, '2026-11-17')
  const again = await phone.download(daftar.tugas.map(({ cap }) => cap))
  assert.deepEqual([again.urutan, again.tugas, (await opened()) - before], [[keluarga_id], [], 2])
})

test('one visit steps all five cases and writes job, class and dwelling; who decides sees advice and place', async () => {
  const { members, keluarga_id, individu_id, make, page } = await begin(
    'Bu Lima',
    'Eka',
    'Dwi',
    'Tri',
    'Catur',
  )
  const titik = { lintang: -6.48231, bujur: 106.83117, akurasi_m: 8 }
  const home = { lantai_tanah: true, lantai: 8, aset: ['sepeda'], bahan_bakar: 10, setuju_titik: true, titik }
  const sent = make({
    jawaban: { ...MET, ...home, rekomendasi: 'tidak_layak', alasan: 'Punya <b>toko</b>.' },
  })
  const anggota = sent.anggota.map((one) =>
    one['individu_id'] === individu_id ? { ...one, pekerjaan: 84 } : { ...one, kelas: 4 },
  )
  const bytes = Buffer.from(JSON.stringify({ ...sent, anggota }))
  const { sidik, status } = await phone.sendBytes(sent.kiriman_id, bytes)
  assert.deepEqual([sidik, status], [hash('sha256', bytes), 'diterapkan'])
  for (const { perkara_id } of members) assert.equal(await statusOf(perkara_id), 'terverifikasi_lapangan')
  const factsOf = (id = '') => act(regency, 'budi', (own) => findFakta(own, id))
  assert.equal((await factsOf(individu_id)).pekerjaan, 84)
  assert.equal((await factsOf(members[1]?.individu_id)).mulai_sekolah, 2023)
  assert.deepEqual(
    await query(
      'select lantai, aset, lantai_tanah, khawatir_makan from hunian where keluarga_id = $1 order by versi desc limit 1',
      keluarga_id,
    ),
    [{ lantai: 8, aset: ['sepeda'], lantai_tanah: true, khawatir_makan: null }],
  )
  assert.match(await page(), /tidak layak[^]*geo:-6.48231,106.83117[^]*Punya &lt;b>toko[^]*Kayu bakar/)
  assert.doesNotMatch(await page('rina'), /106\.83|toko/)
  assert.deepEqual(await query('select isi_enc from kiriman where kiriman_id = $1', sent.kiriman_id), [
    { isi_enc: null },
  ])
})

test('without consent a place is kept to about 100 m, and on the special path not at all', async () => {
  const titik = { lintang: -6.48231, bujur: 106.83117 }
  const { make, page } = await begin('Bu Segan')
  await phone.send(make({ jawaban: { ...MET, titik } }))
  assert.match(await page(), /geo:-6.482,106.831"/)
  assert.doesNotMatch(await page(), /6\.48231/)
  const { members } = await createWaitingFamily(regency, ['Kak Khusus'], 'khusus')
  const perkara_id = members[0]?.perkara_id ?? ''
  const special = await phone.begin(perkara_id)
  assert.equal(
    (await phone.send(special({ jawaban: { ...MET, titik, setuju_titik: true } }))).status,
    'diterapkan',
  )
  assert.doesNotMatch(await read('budi', `/petugas/kasus/${perkara_id}`), /106\.83/)
})

test('sent twice at once it is one attempt and one notice; other content under its id is held', async () => {
  const { perkara_id, make } = await begin('Bu Ganda')
  const sent = make(ATTEMPT)
  const [first, second] = await Promise.all([phone.send(sent), phone.send(sent)])
  assert.deepEqual([first.status, second], ['diterapkan', first])
  const count = async (table: string) =>
    (await query(`select from ${table} where perkara_id = $1`, perkara_id)).length
  assert.deepEqual([await count('verifikasi'), await count('kabar')], [1, 1])
  const other = await phone.send({ ...sent, jawaban: MET })
  assert.deepEqual([other.status, await statusOf(perkara_id)], ['ditahan', 'diajukan'])
  assert.match(await read('budi', (await heldOf(sent)).url), /Versi lain[^]*isinya berbeda/)
})

test('when the second of three photos is cut off, the answers count, both sides say 1 of 3, and a retry sends two', async () => {
  const { make, page, perkara_id } = await begin('Bu Potret')
  const [front, inside, kitchen] = [await pictureOf('red'), await pictureOf('green'), await pictureOf('blue')]
  const labelled = Object.entries({ foto_depan: front, foto_dalam: inside, foto_dapur: kitchen })
  const sent = make({ foto: labelled.map(([label, bytes]) => ({ label, sidik: hash('sha256', bytes) })) })
  assert.equal((await phone.sendFoto(sent.kiriman_id, front)).statusCode, 404)
  await phone.send(sent)
  assert.equal((await phone.sendFoto(sent.kiriman_id, front)).json().status, 'diterima')
  assert.equal(
    (await phone.sendFoto(sent.kiriman_id, inside.subarray(0, 99), hash('sha256', inside))).statusCode,
    422,
  )
  assert.deepEqual((await phone.send(sent)).foto, { jumlah: 3, diterima: [hash('sha256', front)] })
  assert.match(await page(), /Rumah dari depan[^]*1 dari 3 sudah sampai/)
  assert.equal(
    (await query('select from foto where perkara_id = $1', perkara_id)).length,
    1,
    'for the ministry',
  )
  await step(regency, perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  for (const bytes of [inside, kitchen, kitchen])
    assert.equal((await phone.sendFoto(sent.kiriman_id, bytes)).statusCode, 200)
  const [, href = ''] = /3 dari 3 sudah sampai[^]*?href="([^"]+)"><img /.exec(await page()) ?? []
  assert.equal((await ask('budi', 'GET', href)).headers['content-type'], 'image/jpeg')
  assert.deepEqual(
    [(await ask('wayan', 'GET', href)).statusCode, (await ask('rina', 'GET', href)).statusCode],
    [404, 403],
  )
  assert.equal((await phone.sendFoto(sent.kiriman_id, Buffer.from('bukan gambar'))).json().status, 'rusak')
})

test('an attempt and the visit are both kept, in either order', async () => {
  for (const isReversed of [false, true]) {
    const { make, page, perkara_id } = await begin(`Bu Urutan ${isReversed ? 'Terbalik' : 'Lurus'}`)
    const both = [make(ATTEMPT), make({ tanggal: '2026-11-11' })]
    await setDay('2026-11-12')
    for (const one of isReversed ? both.toReversed() : both)
      assert.equal((await phone.send(one)).status, 'diterapkan')
    assert.equal(await statusOf(perkara_id), 'terverifikasi_lapangan')
    assert.match(await page(), /keluarga, 11 November 2026[^]*keluarga, 10 November 2026[^]*akan dicoba lagi/)
    await testDb.setJam(WINDOW_OPEN)
  }
})

test('a visit to a withdrawn case is held beside the register, changes nothing, and can be attached', async () => {
  const { make, page, perkara_id, individu_id } = await begin('Bu Batal')
  await step(regency, perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  const sent = make({ anggota: [{ individu_id, keberadaan: 'tinggal', pekerjaan: 9 }] })
  assert.match((await phone.send(sent)).pesan.join(), /sudah berubah/)
  assert.equal((await act(regency, 'budi', (own) => findFakta(own, individu_id))).pekerjaan, 19)
  const { url, settle } = await heldOf(sent)
  assert.ok((await read('budi', '/petugas/kiriman')).includes(url))
  assert.match(await read('budi', '/petugas'), /Periksa kiriman lapangan yang ditahan/)
  assert.match(
    await read('budi', url),
    /Di register sekarang[^]*Petani\/Pekebun[^]*beda[^]*Buruh Harian Lepas/,
  )
  for (const who of ['dewi', 'rina', 'wayan'] as const)
    assert.equal((await ask(who, 'GET', url)).statusCode, 404)
  assert.equal((await settle('dilampirkan', 'asep')).statusCode, 403)
  assert.equal((await settle('diterapkan')).statusCode, 409)
  for (const _ of [1, 2]) assert.equal((await settle('dilampirkan')).statusCode, 303)
  assert.equal((await settle('disisihkan', 'sri')).statusCode, 409)
  assert.match(await page(), /Ditahan, lalu dilampirkan[^]*Sudah dibaca[^]*Petani\/Pekebun/)
})

test('an older visit that arrives later replaces neither the newer job nor the newer dwelling', async () => {
  const { make, keluarga_id, individu_id } = await begin('Bu Terlambat')
  const anggota = [{ individu_id, keberadaan: 'tinggal', pekerjaan: 9 }]
  const older = make({ jawaban: { ...MET, lantai_tanah: true, lantai: 8 }, anggota })
  await setDay('2026-11-19')
  const newer = { individu_id, menurut: 'warga', bukti: 'Ceritanya.', mulai: '2026-11-19', pekerjaan: 84 }
  await ask('rina', 'POST', '/api/v1/individu/correctIndividu', { ...newer, peristiwa_id: randomUUID() })
  const home = { keluarga_id, kode_kabkota: '3201', sumber: 'kunjungan', tanggal_sumber: '2026-11-19' }
  await act(regency, 'dewi', (own) =>
    recordHunian262(own, [{ ...tickedKriteria([]), ...home, lantai_tanah: false }]),
  )
  assert.equal((await phone.send(older)).status, 'ditahan')
  assert.equal((await act(regency, 'budi', (own) => findFakta(own, individu_id))).pekerjaan, 84)
  const current = 'select lantai_tanah, lantai from hunian where keluarga_id = $1 order by versi desc limit 1'
  assert.deepEqual(await query(current, keluarga_id), [{ lantai_tanah: false, lantai: null }])
  assert.match(await read('budi', (await heldOf(older)).url), /Petani\/Pekebun[^]*beda[^]*Pedagang/)
})

test('work that was stored and not judged, because the server stopped, is resumed and waits in the list meanwhile', async () => {
  const { make, perkara_id } = await begin('Bu Terputus')
  const sent = make()
  await act(regency, 'asep', async (own) => {
    const ponsel = await getOwnPonsel(own, phone.ponsel.ponsel_id)
    await storeKiriman(own, { ...sent, bytes: Buffer.from(JSON.stringify(sent)), ponsel, dari_berkas: false })
  })
  assert.ok((await read('budi', '/petugas/kiriman')).includes((await heldOf(sent)).url))
  await phone.report()
  assert.equal(await statusOf(perkara_id), 'terverifikasi_lapangan')
})

test('a second officer’s visit is held, and when it is returned the phone learns why', async () => {
  const { make, keluarga_id } = await begin('Bu Dua Tamu')
  const colleague = await openPhone('dewi')
  const late = (await colleague.begin(keluarga_id))()
  await phone.send(make())
  assert.equal((await colleague.send(late)).status, 'ditahan')
  await (await heldOf(late)).settle('dikembalikan')
  const [{ status, pesan } = { status: '', pesan: [] }] = await colleague.report()
  assert.deepEqual([status, pesan], ['dikembalikan', ['Sudah dibaca.']])
})

test('damaged work, an unknown version and wrong answers are stored and held, and block nothing', async () => {
  const { make, perkara_id } = await begin('Bu Rusak')
  const sound = make()
  const cut = await phone.sendBytes(sound.kiriman_id, Buffer.from(JSON.stringify(sound).slice(0, -40)))
  const others = [
    await phone.sendBytes(randomUUID(), Buffer.of(0xff, 0, 0xfe)),
    await phone.send(make({ versi: 99 })),
    await phone.send(make({ jawaban: { ...MET, lantai: 77, titik: 'di sana' } })),
    await phone.send(make({ jawaban: { ...MET, warna_pagar: 'biru' } })),
    await phone.send(make({ jawaban: { hasil: 'ditemui', setuju: false } })),
    await phone.send(make({ sasaran: { tujuan: 'kunjungan', kode_wilayah: '9999' } })),
  ]
  for (const one of [cut, ...others]) {
    assert.equal(one.status, 'ditahan')
    assert.equal((await ask('budi', 'GET', (await heldOf(one)).url)).statusCode, 200)
  }
  assert.equal(await statusOf(perkara_id), 'diajukan')
  assert.equal((await phone.send(sound)).status, 'diterapkan')
})

test('a day outside download to arrival is held, and its correction replaces it', async () => {
  const { make } = await begin('Bu Jam')
  const wrong = ['1970-01-01', '2026-11-09', '2026-11-21', '2027-11-10'].map((tanggal) => make({ tanggal }))
  await setDay('2026-11-20')
  for (const one of wrong) assert.match((await phone.send(one)).pesan.join(), /jam ponselnya/)
  const mended = make({ mengganti: wrong[0]?.kiriman_id ?? '' })
  assert.equal((await phone.send(mended)).status, 'diterapkan', 'ten days late')
  assert.equal((await phone.report()).find((one) => one.kiriman_id === mended.mengganti)?.status, 'diganti')
  assert.match((await phone.send(make({ mengganti: mended.kiriman_id }))).pesan.join(), /koreksi/)
})

test('a colleague uploads a rescue file: its work is held, a damaged line is named, and the officer’s own send counts', async () => {
  const { make, perkara_id } = await begin('Bu Selamat')
  const picture = await pictureOf('white')
  const sent = make({ foto: [{ label: 'foto_depan', sidik: hash('sha256', picture) }] })
  const file = () =>
    rescueOf(phone.ponsel, [
      ['foto', sent.kiriman_id, picture],
      '{"jenis":"kir',
      ['kiriman', sent.kiriman_id, Buffer.from(JSON.stringify(sent))],
    ])
  assert.match(
    (await upload('dewi', '/petugas/kiriman/berkas', file())).body,
    /ditahan<\/th><td>1<[^]*Baris 3/,
  )
  assert.match((await upload('budi', '/petugas/kiriman/berkas', file())).body, /sebelumnya<\/th><td>1</)
  assert.equal((await upload('wayan', '/petugas/kiriman/berkas', file())).statusCode, 404)
  await phone.report()
  assert.equal(await statusOf(perkara_id), 'diajukan')
  assert.match(await read('budi', (await heldOf(sent)).url), /asep[^]*1 dari 1[^]*berkas penyelamat/)
  assert.equal((await phone.send(sent)).status, 'diterapkan')
})

test('a supervisor sees silent phones, and visits that are too short or too far away', async () => {
  const visit = async (nama: string, lintang: number, lama_detik: number) => {
    const sent = (await begin(nama)).make({
      lama_detik,
      jawaban: { ...MET, titik: { lintang, bujur: 106.83 } },
    })
    await phone.send(sent)
    return (await heldOf(sent)).url
  }
  const usual = [await visit('Bu Wajar', -6.481, 180), await visit('Bu Biasa', -6.483, 900)]
  const [short, far] = [await visit('Bu Kilat', -6.484, 179), await visit('Bu Nun', -6.7, 900)]
  await phone.report(4)
  const page = await read('hendra', '/petugas/kiriman')
  assert.match(page, new RegExp(`${short}[^]*?Hanya 179 detik`))
  assert.match(page, new RegExp(`${far}[^]*?24,[0-9] km dari kunjungan lain`))
  assert.ok(usual.every((url) => !page.includes(url)))
  await testDb.setJam('2026-11-13T08:59:59+07:00')
  assert.doesNotMatch(await read('hendra', '/petugas/kiriman'), /hari tidak mengirim/)
  await setDay('2026-11-13')
  assert.match(await read('hendra', '/petugas/kiriman'), /3 hari tidak mengirim/)
  assert.doesNotMatch(await read('dewi', '/petugas/kiriman'), /asep|Hanya 179/)
})

test('erasing a person reaches held work, findings and photos; work that was set aside loses its photos', async () => {
  const { make, perkara_id, individu_id } = await begin('Bu Lenyap')
  const [taken, held] = [
    make({ jawaban: { ...MET, alasan: 'Atapnya bocor.' } }),
    make({ tanggal: '1970-01-01' }),
  ]
  for (const one of [taken, held]) await phone.send(one)
  await phone.sendFoto(held.kiriman_id, await pictureOf('black'))
  const { url, settle } = await heldOf(held)
  const [, href = ''] = /href="([^"]+\/foto\/[^"]+)"/.exec(await read('budi', url)) ?? []
  await step(regency, perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  await act(regency, 'sistem', (sistem) => eraseIndividu(sistem, individu_id))
  const keys =
    'select from keys.subject_key join kiriman on terima_id = subject_id where kiriman_id = any ($1)'
  assert.equal((await query(keys, [taken.kiriman_id, held.kiriman_id])).length, 0)
  assert.match(await read('budi', url), /sudah dihapus/)
  assert.equal((await ask('budi', 'GET', href)).statusCode, 404)
  assert.equal((await settle('disisihkan')).statusCode, 303)
  const kept = async () => (await query('select from kiriman_foto where isi_enc is not null')).length
  const before = await kept()
  await setDay('2026-12-11')
  await act(regency, 'sistem', eraseOldKiriman)
  assert.equal(await kept(), before - 1)
})
