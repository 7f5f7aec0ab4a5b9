// The requests are those that the tests of version 0.1.0 sent, and so are the answers unless a test says why not.
import assert from 'node:assert/strict'
import { createHash, randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createCase, readCase } from '../../../test/support/cases.ts'
import { assertDescribed, schemaAt } from '../../../test/support/pages/described.ts'
import { createMitra } from '../../../test/support/aid/mitra.ts'
import { createPasangan } from '../../../test/support/records/pasangan.ts'
import { createByNik, REASON } from '../../../test/support/aid/pbi.ts'
import { createPendampingForTest, dampinganOf, dampingi } from '../../../test/support/citizen/pendamping.ts'
import {
  BUPATI,
  createCases,
  createPengesahanTest,
  readStatusList,
  scan,
  sign,
} from '../../../test/support/aid/pengesahan.ts'
import {
  act,
  appointElsewhere,
  createCitizen,
  DESA,
  type OfficerName,
  WINDOW_OPEN,
} from '../../../test/support/regency.ts'
import { objectTo } from '../../../test/support/citizen/sanggahan.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { createToken } from '../../core/petugas/token-store.ts'
import { getRow } from '../../core/perkara/perkara-store.ts'
import { addFoto } from '../../intake/usulan/foto-store.ts'
import { commitPanggilan, drawPanggilan } from '../../fieldwork/pendamping/callback/draw-callbacks.ts'

const { testDb, regency } = await createPengesahanTest()
const { app } = createWholeApp(regency, 'contoh')
after(() => app.close())

type Who = OfficerName | 'bandung' | ''
const bandung = await appointElsewhere(regency, 'Verifikator Bandung', '3204')
const tokens = new Map<Who, string>()
await act(regency, 'sistem', async (a) => {
  for (const [nama, petugas_id] of Object.entries({ ...regency.petugas, bandung: bandung.petugas_id ?? '' }))
    tokens.set(nama as Who, await createToken(a, { petugas_id, hari: 30 }))
})

function ask(who: Who, url: string, payload?: object, type?: string) {
  const headers = {
    ...(who && { authorization: `Bearer ${tokens.get(who)}` }),
    ...(type && { 'content-type': type }),
  }
  return app.inject({ method: payload ? 'POST' : 'GET', url, headers, ...(payload && { payload }) })
}

/** The status of an answer, with the code of a refusal. */
async function tell(...request: Parameters<typeof ask>): Promise<string> {
  const answer = await ask(...request)
  return answer.statusCode < 400 ? String(answer.statusCode) : `${answer.statusCode} ${answer.json().code}`
}

function sendForm(url: string, fields: Record<string, string>, who: Who = '') {
  const headers = {
    'content-type': 'application/x-www-form-urlencoded',
    accept: 'text/html',
    'sec-fetch-site': 'same-origin',
    ...(who && { authorization: `Bearer ${tokens.get(who)}` }),
  }
  return app.inject({ method: 'POST', url, headers, payload: String(new URLSearchParams(fields)) })
}

/** What the page of a case sends along with its forms. */
async function openPage(
  { tiket, pin }: { tiket: string; pin: string },
  url = '/kasus',
): Promise<string | undefined> {
  const page = await sendForm(url, { tiket, pin })
  return /name="sesi" value="([^"]+)"/.exec(page.body)?.[1]
}

const langkah = (tindakan: string, more: object = {}) => ({ tindakan, peristiwa_id: randomUUID(), ...more })
const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status

async function submit(nama: string) {
  await createCitizen(regency, nama)
  return objectTo(regency, nama, { perkara_id: uuidFrom('sanggahan', nama), penyanggah: `Rahasia ${nama}` })
}

test('officers carry an objection from the list to the result, and nobody reads who objected', async () => {
  const { id: nomor } = await submit('Bu Sariyem')
  assert.equal(await tell('', '/sanggahan'), '401 sesi.tidak_ada')
  assert.equal(await tell('rina', '/sanggahan'), '403 sesi.peran_salah')
  assert.equal(await tell('hendra', `/sanggahan/${nomor}`), '403 sanggahan.bukan_pemeriksa')
  assert.equal(await tell('bandung', `/sanggahan/${nomor}`), '404 sanggahan.tidak_ada')
  assert.deepEqual((await ask('bandung', '/sanggahan')).json(), [])
  const listed = {
    sanggahan_id: nomor,
    kode_desa: DESA,
    alasan_sanggahan: 'aset',
    induk_id: null,
    jawab_sampai: null,
  }
  const created_at = new Date(WINDOW_OPEN).toISOString()
  assert.deepEqual((await ask('budi', '/sanggahan')).json(), [{ ...listed, status: 'diajukan', created_at }])
  const read = await ask('budi', `/sanggahan/${nomor}`)
  assert.equal(read.headers['cache-control'], 'no-store')
  assert.deepEqual(read.json(), {
    individu_id: uuidFrom('individu', 'Bu Sariyem'),
    sasaran: { nama_lengkap: 'Bu Sariyem', tanggal_lahir: null, kode_desa: DESA },
    cerita: 'Ia punya dua mobil.',
    jawaban: [],
  })
  const url = `/sanggahan/${nomor}/langkah`
  assert.equal(await tell('budi', url, langkah('screenSanggahan')), '204')
  const asked = langkah('askAnswer')
  assert.equal(await tell('budi', url, { ...asked, hari: 6 }), '422 masukan.tidak_sah')
  const receipt = (await ask('budi', url, asked)).json()
  assert.equal(receipt.jawab_sampai, '2026-11-17')
  assert.equal(await tell('budi', url, asked), '204', 'sent twice it is one')
  assert.equal(await tell('asep', url, langkah('verifySanggahan')), '409 sanggahan.belum_dijawab')
  const said = langkah('answerSanggahan', { kata: 'Mobil itu milik majikan saya.' })
  assert.equal(
    await tell('rina', url, said),
    '403 sanggahan.bukan_lewat_desa',
    'the village office are neighbours',
  )
  const kunci = (await openPage(receipt, '/sanggah/kasus')) ?? ''
  const own = await sendForm('/su/sanggah/kasus/jawab', { kunci, id: randomUUID(), isi: 'Saya hanya sopir.' })
  assert.equal(own.statusCode, 200)
  assert.equal(await tell('dewi', url, said), '204')
  const { jawaban } = (await ask('asep', `/sanggahan/${nomor}`)).json()
  assert.deepEqual(jawaban, ['Saya hanya sopir.', 'Mobil itu milik majikan saya.'])
  assert.equal((await ask('budi', '/sanggahan')).json()[0].status, 'menunggu_jawaban')
  assert.equal(await tell('asep', url, langkah('verifySanggahan')), '204')
  const result = { hasil: 'tidak_terbukti', kata: 'Mobil bukan miliknya.' }
  assert.equal(await tell('budi', url, langkah('concludeSanggahan', result)), '409 sanggahan.orang_sama')
  assert.equal(await tell('sri', url, langkah('concludeSanggahan', result)), '204')
  assert.deepEqual((await ask('sri', '/sanggahan')).json(), [])
  const opened = await testDb.owner.query("select from audit where jenis = 'sanggahan.open'")
  assert.equal(opened.rowCount, 2, 'who opened it can be asked')
})

test('an appeal on paper is kept, reviewed and granted by two', async () => {
  const { perkara_id: usulan_id } = await createCase(regency, 'Pak Made', 'tidak_disepakati')
  const keberatan_id = uuidFrom('keberatan', 'Pak Made')
  const baru = { keberatan_id, usulan_id, kanal: 'kertas', isi: 'Saya tidak diundang.' }
  assert.equal(await tell('rina', '/keberatan', { ...baru, isi: '' }), '422 masukan.tidak_sah')
  assert.equal(await tell('mimin', '/keberatan', baru), '404 usulan.tidak_ada')
  for (const _ of [1, 2]) {
    const kept = await ask('rina', '/keberatan', baru)
    assert.deepEqual([kept.statusCode, kept.json()], [201, { keberatan_id }])
  }
  const created_at = new Date(WINDOW_OPEN).toISOString()
  assert.deepEqual((await ask('sri', '/keberatan')).json(), [
    { keberatan_id, usulan_id, status: 'diajukan', created_at },
  ])
  assert.deepEqual((await ask('sri', `/keberatan/${keberatan_id.toUpperCase()}`)).json(), { isi: baru.isi })
  assert.equal(await tell('bandung', `/keberatan/${keberatan_id}`), '404 sanggahan.tidak_ada')
  assert.equal(await tell('sri', `/sanggahan/${keberatan_id}`), '404 sanggahan.tidak_ada')
  const url = `/keberatan/${keberatan_id}/langkah`
  const grant = langkah('decideKeberatan', { hasil: 'dikabulkan', kata: 'Undangan tidak sampai.' })
  assert.equal(await tell('hendra', url, grant), '409 sanggahan.langkah_salah', 'nobody has reviewed it')
  assert.equal(await tell('sri', url, langkah('reviewKeberatan', { usul: 'kabul' })), '204')
  assert.equal(await tell('hendra', url, grant), '204')
  assert.deepEqual((await ask('hendra', '/keberatan')).json(), [])
  assert.equal(await statusOf(usulan_id), 'daftar_akhir')
})

test('bad input is refused, and what is not there is not there', async () => {
  const { id: nomor } = await submit('Pak Karto')
  const url = `/sanggahan/${nomor}/langkah`
  assert.equal(await tell('budi', url, langkah('dropSanggahan')), '422 masukan.tidak_sah')
  assert.equal(await tell('budi', url, langkah('closeSanggahan')), '422 masukan.tidak_sah', 'without words')
  assert.equal(await tell('asep', url, langkah('screenSanggahan')), '409 sanggahan.langkah_salah')
  for (const kind of ['sanggahan', 'keberatan'])
    assert.equal(await tell('budi', `/${kind}/${randomUUID()}`), '404 sanggahan.tidak_ada')
  assert.equal(await tell('budi', url, langkah('closeSanggahan', { kata: 'Tidak bisa diperiksa.' })), '204')
  assert.equal(await statusOf(nomor), 'tidak_cukup_bukti')
})

const SURAT = { nomor_surat: '460/1/XI/2026', tanggal_surat: '2026-11-10', penandatangan_id: BUPATI }
const batchOf = (pengesahan_id: string, kegiatan = 'usulan') => ({
  pengesahan_id,
  periode: '2026-11',
  kegiatan,
})
const FREEZE = '/pengesahan/3201/bekukan'

test('a batch is frozen, dissolved, frozen again and printed; its signed letter needs two officers', async () => {
  const [first, id] = [randomUUID(), randomUUID()]
  assert.equal(await tell('sri', FREEZE, batchOf(id)), '403 sesi.peran_salah')
  assert.equal(await tell('hendra', FREEZE, batchOf(id)), '422 pengesahan.kosong')
  assert.equal(await tell('hendra', FREEZE, batchOf(id, 'lain')), '422 masukan.tidak_sah')
  const list = await createCases(regency, ['Bu Wati', 'Pak Udin'])
  assert.equal(await tell('hendra', FREEZE, batchOf(first)), '201')
  assert.equal((await ask('hendra', `/pengesahan/${first}/bubarkan`, {})).json().status, 'bubar')
  const { akar, kode_cek, ...frozen } = (await ask('hendra', FREEZE, batchOf(id))).json()
  assert.match(akar, /^[0-9a-f]{64}$/)
  const unprinted = { nomor_surat: null, tanggal_surat: null, jaminan: null }
  assert.deepEqual(frozen, { ...batchOf(id), ...unprinted, kode_kabkota: '3201', status: 'beku', jumlah: 2 })
  assert.equal(await tell('bandung', `/pengesahan/${id}`), '404 pengesahan.tidak_ada')
  assert.equal(await tell('hendra', `/pengesahan/${id}/surat.pdf`), '409 pengesahan.belum_dicetak')
  assert.equal((await ask('hendra', `/pengesahan/${id}/surat`, SURAT)).json().nomor_surat, SURAT.nomor_surat)
  const letter = await ask('hendra', `/pengesahan/${id}/surat.pdf`)
  assert.equal(letter.headers['content-type'], 'application/pdf')
  const url = `/pengesahan/${id}/unggah?tanda_tangan=elektronik`
  const signed = sign(letter.rawPayload)
  assert.equal(
    await tell('hendra', url, letter.rawPayload, 'application/pdf'),
    '422 pengesahan.bukan_surat_asli',
  )
  assert.equal(await tell('hendra', url, signed, 'application/pdf'), '409 pengesahan.belum_dibandingkan')
  const compare = `/pengesahan/${id}/bandingkan?tanda_tangan=elektronik&kode_cek=${encodeURIComponent(kode_cek)}`
  assert.equal(await tell('hendra', compare, signed, 'application/pdf'), '409 pengesahan.belum_dibandingkan')
  assert.equal(await tell('sri', compare, signed, 'application/pdf'), '200')
  for (const _ of [1, 2])
    assert.deepEqual((await ask('hendra', url, signed, 'application/pdf')).json(), { disahkan: 2, keluar: 0 })
  assert.deepEqual(await readStatusList(testDb, list), ['disahkan', 'disahkan'])
  assert.equal((await ask('hendra', `/pengesahan/${id}`)).json().jaminan, 'tinggi')
  assert.equal(await tell('hendra', `/pengesahan/${id}/bubarkan`, {}), '409 pengesahan.tidak_beku')
})

test('on paper: a second person types the code, then the head uploads the scan', async () => {
  await createCases(regency, ['Pak Lambok Sihombing'], 'layak', 'kemensos')
  const id = randomUUID()
  const typed = encodeURIComponent(
    (await ask('hendra', FREEZE, batchOf(id, 'usulan_kemensos'))).json().kode_cek,
  )
  assert.equal(await tell('hendra', `/pengesahan/${id}/surat`, SURAT), '409 pengesahan.nomor_dipakai')
  await ask('hendra', `/pengesahan/${id}/surat`, { ...SURAT, nomor_surat: '460/2/XI/2026' })
  const paper = scan('kertas')
  const url = `/pengesahan/${id}/unggah?tanda_tangan=basah&kode_cek=${typed}`
  assert.equal(await tell('hendra', url, paper, 'image/jpeg'), '409 pengesahan.belum_dibandingkan')
  const compared = await ask('sri', `/pengesahan/${id}/bandingkan?kode_cek=${typed}`, paper, 'image/jpeg')
  assert.deepEqual(compared.json(), { pindaian_hash: createHash('sha256').update(paper).digest('hex') })
  assert.equal(await tell('hendra', url, scan('lain'), 'image/jpeg'), '409 pengesahan.belum_dibandingkan')
  assert.equal(
    await tell('hendra', url.replace(/&.*/, ''), paper, 'image/jpeg'),
    '422 pengesahan.kode_cek_salah',
  )
  assert.deepEqual((await ask('hendra', url, paper, 'image/jpeg')).json(), { disahkan: 1, keluar: 0 })
  assert.equal((await ask('hendra', `/pengesahan/${id}`)).json().jaminan, 'rendah')
  assert.equal(
    await tell('hendra', url, Buffer.alloc(20_000_001), 'application/pdf'),
    '413 masukan.terlalu_besar',
  )
  assert.equal(await tell('hendra', url, { berkas: 'teks' }), '422 masukan.tidak_sah')
})

test('the forms behind a ticket are taken at their former addresses', async () => {
  const send = async (path: string, ticket: { tiket: string; pin: string }, isi = '') => {
    const kunci = (await openPage(ticket)) ?? ''
    return (await sendForm(path, { kunci, id: randomUUID(), isi })).statusCode
  }
  const own = await createCase(regency, 'Bu Halimah', 'perlu_dilengkapi', 'langsung')
  assert.equal(await send('/kasus/bukti', own), 422, 'without words')
  assert.equal(await send('/kasus/bukti', own, 'Atap rumah bocor.'), 200)
  assert.equal(await send('/en/kasus/lengkapi', own, 'Lahir tahun 1961.'), 200)
  assert.notEqual(await statusOf(own.perkara_id), 'perlu_dilengkapi')
  assert.equal(await send('/kasus/rujukan', own), 200)
  assert.equal(await send('/kasus/pin', own, '830 517'), 200)
  assert.equal(await openPage(own), undefined)
  assert.equal(await send('/jv/kasus/tarik', { ...own, pin: '830517' }), 200)
  assert.equal(await statusOf(own.perkara_id), 'ditarik')
  assert.equal(await send('/kasus/belum-selesai', { ...own, pin: '830517' }, 'Belum dibantu.'), 200)
  const notes = await testDb.owner.query('select jenis from catatan where perkara_id = $1 order by 1', [
    own.perkara_id,
  ])
  assert.deepEqual(
    notes.rows.map(({ jenis }) => jenis),
    ['belum_selesai', 'bukti', 'jawaban'],
  )
  const refused = await createCase(regency, 'Pak Ujang', 'tidak_disepakati')
  assert.equal(await send('/kasus/keberatan', refused, 'Saya tidak diundang.'), 200)
  assert.equal((await ask('sri', '/keberatan')).json()[0].usulan_id, refused.perkara_id)
  const sanggahan = await submit('Bu Yanti')
  assert.equal(await send('/sanggah/kasus/tarik', { ...sanggahan, pin: sanggahan.pin ?? '' }), 200)
  assert.equal(await statusOf(sanggahan.id), 'ditarik')
  const late = await sendForm('/kasus/tarik', { kunci: 'lama', id: randomUUID() })
  assert.deepEqual([late.statusCode, late.body.includes('name="tiket"')], [422, true])
})

test('former pages lead to today’s', async () => {
  const { perkara_id: id } = await createCase(regency, 'Bu Rosmawati', 'terverifikasi_lapangan')
  for (const [from, to] of [
    ['/kasus/keberatan', '/kasus'],
    ['/en/sanggah/kasus', '/en/kasus'],
    [`/petugas/usulan/${id}`, `/petugas/kasus/${id}`],
    [`/petugas/sanggahan/${id}`, `/petugas/kasus/${id}`],
    [`/petugas/sanggahan/keberatan/${id}`, `/petugas/kasus/${id}`],
    ['/petugas/sanggahan/keberatan?saringan=semua', '/petugas/keberatan?bagian=semua'],
  ] as const)
    assert.equal((await ask('budi', from)).headers.location, to)
  assert.equal(await tell('budi', '/petugas/usulan/lain'), '404 halaman.tidak_ada')
  const queueOf = async (query: string) => {
    const { location = '' } = (await ask('hendra', `/petugas/usulan?${query}`)).headers
    const { statusCode, body } = await ask('hendra', location)
    assert.equal(statusCode, 200)
    return body.includes(id)
  }
  assert.deepEqual(
    [await queueOf('saringan=giliran&halaman=1'), await queueOf('saringan=semua')],
    [false, true],
  )
  await act(regency, 'sistem', async (a) =>
    addFoto(a, await getRow(a, id), { jpeg: Buffer.from('gambar'), kecil: null }),
  )
  const [foto] = (await ask('asep', `/petugas/usulan/${id}/foto`)).json().foto
  assert.deepEqual(Object.keys(foto), ['foto_id', 'waktu', 'isAda'])
  assert.equal((await ask('asep', `/petugas/foto/${foto.foto_id}`)).body, 'gambar')
})

test('the officers’ former forms are taken', async () => {
  const { id } = await submit('Pak Wayan')
  const send = (url: string, who: Who, fields: Record<string, string>) =>
    sendForm(url, { peristiwa_id: randomUUID(), ...fields }, who)
  const url = `/petugas/sanggahan/${id}`
  assert.equal((await send(url, 'budi', { tindakan: 'closeSanggahan', kata: ' ' })).statusCode, 422)
  const screened = await send(url, 'budi', { tindakan: 'screenSanggahan', individu_id: '' })
  assert.equal(screened.headers.location, `/petugas/kasus/${id}`)
  const asked = await send(url, 'budi', { tindakan: 'askAnswer' })
  const [tiket = '', pin = ''] = [...asked.body.matchAll(/<dd>([^<]+)</g)].map(([, text]) => text)
  assert.ok(await openPage({ tiket, pin }))
  const [{ keberatan_id }] = (await ask('sri', '/keberatan')).json()
  await send(`/petugas/sanggahan/keberatan/${keberatan_id}`, 'sri', {
    tindakan: 'reviewKeberatan',
    pilihan: 'tolak',
  })
  assert.equal(await statusOf(keberatan_id), 'ditelaah')
  const [one, other] = [await createCitizen(regency, 'Bu Siti'), await createCitizen(regency, 'Bu Sitti')]
  const pair = `/petugas/telaah/${await createPasangan(regency, one.individu_id, other.individu_id)}`
  const judged = await sendForm(pair, { telaah_id: randomUUID(), putusan: 'beda' }, 'budi')
  assert.equal(judged.statusCode, 303)
})

test('a token opens the pages only among invented people; elsewhere the answer says how to sign in', async () => {
  const token = tokens.get('budi') ?? ''
  const demo = await sendForm('/en/petugas/masuk', { token })
  assert.deepEqual([demo.statusCode, demo.headers.location], [307, '/petugas/masuk/token'])
  const real = createWholeApp(regency).app
  const headers = { 'sec-fetch-site': 'same-origin' }
  const refused = await real.inject({ method: 'POST', url: '/petugas/masuk', headers, payload: { token } })
  await real.close()
  assert.deepEqual(
    [refused.json().code, refused.headers['set-cookie']],
    ['petugas.token_bukan_untuk_masuk', undefined],
  )
  assert.match(refused.json().detail, /\/petugas\/masuk/)
})

test('the answers about an import, a permission and a removal are as the API describes them', async () => {
  const { paths } = (await ask('', '/api/openapi.json')).json()
  const fit = (answer: { json(): unknown }, path: string, method: string, status = '200') =>
    assertDescribed(schemaAt(paths, path, method, 'responses', status), answer.json())
  for (const text of [
    `nik,nama_lengkap,kode_desa,nama_ibu_kandung\n12,Orang Impor,${DESA},Nur\n`,
    'a;b\n1;2\n',
  ]) {
    const sent = await ask('rina', '/impor/usulan?nama_berkas=desa.csv', Buffer.from(text), 'text/csv')
    fit(sent, '/impor/usulan', 'post', '202')
    fit(await ask('rina', String(sent.headers.location)), '/impor/{impor_id}', 'get')
  }
  const authorization = `Bearer ${await createMitra(regency)}`
  fit(await app.inject({ url: '/mitra/izin', headers: { authorization } }), '/mitra/izin', 'get')
  const nik = '3201015708610009'
  await createByNik(regency, 'Bu Maria', nik, true)
  const path = '/api/v1/perkara/{perkara_id}/proposePenghapusan'
  const removal = await ask('budi', path.replace(/\{.*\}/, randomUUID()), {
    peristiwa_id: randomUUID(),
    nik,
    ...REASON,
  })
  fit(removal, path, 'post')
  assert.deepEqual(
    [removal.json().hasil.tiket, removal.json().hasil.pin],
    [null, null],
    'they are in the letter only',
  )
})

test('consent is taken back at the counter, and a verifikator notes what clients say when called', async () => {
  const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
  const satu = await dampingi(regency, regency.setara.berkas, ningsih, dampinganOf('Bu Iis'))
  const dua = await dampingi(regency, regency.setara.berkas, ningsih, dampinganOf('Pak Nyoman'))
  const url = `/persetujuan/${satu.perkara_id}/cabut`
  assert.equal(await tell('', url, { lewat: 'loket' }), '401 sesi.tidak_ada')
  assert.equal(await tell('rina', url, { lewat: 'burung' }), '422 masukan.tidak_sah')
  const taken = await ask('rina', url, { lewat: 'loket' })
  assert.equal(taken.headers['cache-control'], 'no-store')
  assert.ok(await openPage(taken.json()))
  assert.equal(await openPage(satu), undefined)
  assert.equal((await ask('rina', url, { lewat: 'sms' })).json().code, 'persetujuan.tidak_ada')
  const undian = { kode_kabkota: '3201', hari: '2026-11-10', benih: 'x' }
  await act(regency, 'sistem', (a) => commitPanggilan(a, undian))
  await testDb.setJam('2026-11-10T17:10:00Z')
  await act(regency, 'sistem', (a) => drawPanggilan(a, undian))
  const list: { usulan_id: string; tiket: string; sebab: string[] }[] = (
    await ask('budi', '/panggilan')
  ).json()
  assert.deepEqual(list.map(({ tiket }) => tiket).toSorted(), [satu.tiket, dua.tiket].toSorted())
  assert.equal(list[0]?.sebab[0], 'cepat')
  const call = `/panggilan/${list[0]?.usulan_id}`
  const said = { cara: 'telepon', hasil: 'sesuai' }
  assert.equal(await tell('rina', call, said), '403 sesi.peran_salah')
  assert.equal(await tell('budi', call, said), '204')
  assert.equal(await tell('budi', call, said), '404 panggilan.tidak_ada')
  assert.equal((await ask('budi', '/panggilan')).json().length, 1)
})
