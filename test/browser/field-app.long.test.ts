import assert from 'node:assert/strict'
import type { AddressInfo } from 'node:net'
import { after, afterEach, test } from 'node:test'
import sharp from 'sharp'
import type { Kiriman } from '../../src/fieldwork/kiriman/protocol.ts'
import { step } from '../support/cases.ts'
import { openChromium } from '../support/chromium.ts'
import type { Mischief } from '../support/field/field-line.ts'
import { createFieldOffice, type Family } from '../support/field/field-office.ts'
import { type OfficerName, runWithout, WINDOW_OPEN } from '../support/regency.ts'
import { Phone } from './field-phone.ts'

// Ten ways in which field apps have lost data, in a regency on its own.
const office = await createFieldOffice()
await runWithout(office.regency)
await office.app.listen({ port: 0, host: '127.0.0.1' })
const { port } = office.app.server.address() as AddressInfo
const browser = await openChromium()
const phones: Phone[] = []
afterEach(async () => {
  for (const phone of phones.splice(0)) await phone.close()
  await office.testDb.setJam(WINDOW_OPEN)
})
after(async () => {
  await browser.close()
  await office.close()
})

/** A phone that took its list this morning, and has no signal now. */
async function setOut(
  nama: OfficerName = 'asep',
  from: typeof browser | 'killable' = browser,
): Promise<Phone> {
  const phone = await Phone.create(port, from)
  phones.push(phone)
  await phone.install(await office.signIn(nama))
  phone.setSignal(false)
  return phone
}

async function begin(phone: Phone, { nama }: Family): Promise<void> {
  await phone.tap(new RegExp(nama))
  await phone.choose('hasil', 'Ditemui')
  await phone.choose('setuju', 'Ya')
  await phone.tap('Lanjut', 'Masih sama', 'Lanjut', 'Lewati, tidak ditanyakan')
}

/** From the criteria to the last screen. Without a home there is no screen about it. */
async function answer(
  phone: Phone,
  at: { foto?: () => Promise<void>; letak?: () => Promise<void> } = {},
): Promise<void> {
  await phone.choose('tanpa_tempat_tinggal', 'Tidak punya')
  await phone.tap('Lanjut', 'Lanjut')
  await at.foto?.()
  await phone.tap('Lanjut')
  await at.letak?.()
  await phone.tap('Lanjut')
  await phone.choose('rekomendasi', 'Layak')
  await phone.tap('Lanjut')
}

async function finish(phone: Phone): Promise<void> {
  await phone.tap(/^Selesai/)
  await phone.rest()
}

async function visit(phone: Phone, family: Family, at: Parameters<typeof answer>[1] = {}): Promise<void> {
  await begin(phone, family)
  await answer(phone, at)
  await finish(phone)
}

async function takeFoto(phone: Phone, label: string, background: string): Promise<void> {
  const buffer = await sharp({ create: { width: 2000, height: 1500, channels: 3, background } })
    .jpeg()
    .toBuffer()
  await phone.page.setInputFiles(`#${label}`, { name: 'foto.jpg', mimeType: 'image/jpeg', buffer })
  await phone.page.locator(`fieldset:has(#${label}) canvas`).waitFor()
  await saved(phone)
}

const saved = (phone: Phone) =>
  phone.page.getByRole('status').getByText('Tersimpan', { exact: true }).waitFor()
/** Chromium's own name for the room that a site gets. */
const SIZE = 'quotaSize'
const isAnswers = (path: string) => /\/kiriman\/[^/]+$/.test(path)
const sentBy = ({ line }: Phone) => line.passed.filter(({ path }) => isAnswers(path))
const answersOf = (phone: Phone): Kiriman[] => sentBy(phone).map(({ body }) => JSON.parse(body.toString()))
const post = (path: string, body: Buffer) =>
  office.ask('asep', path, body, { 'content-type': 'application/octet-stream' })

async function sendWithSignal(phone: Phone): Promise<void> {
  phone.setSignal(true)
  await phone.send()
}

/** What the phone says about each of this family's forms, newest first. */
async function readFates(phone: Phone, { nama }: Family): Promise<string> {
  await phone.tap('Kiriman')
  await phone.page.locator('li.card').first().waitFor()
  const told = await phone.page.locator('li.card', { hasText: nama }).allInnerTexts()
  await phone.tap('Ke daftar')
  await phone.rest()
  return told.join('\n')
}

/** The verifikator's page about this family's newest submission. */
async function readInbox({ keluarga_id }: Family): Promise<string> {
  const newest = 'select terima_id from kiriman where $1 = any (tentang) order by waktu desc limit 1'
  const { rows } = await office.testDb.owner.query(newest, [keluarga_id])
  return (await office.ask('budi', `/petugas/kiriman/lihat/${rows[0]?.terima_id}`)).body
}

async function uploadRescueFile(nama: OfficerName, file: Buffer): Promise<void> {
  const form = new FormData()
  form.set('berkas', new Blob([new Uint8Array(file)]), 'setara-lapangan.txt')
  const sent = new Response(form)
  const headers = { 'content-type': sent.headers.get('content-type') }
  const { statusCode, body } = await office.ask(
    nama,
    '/petugas/kiriman/berkas',
    Buffer.from(await sent.arrayBuffer()),
    headers,
  )
  assert.ok(statusCode < 400, body)
}

test('1. the camera kills the app: without a signal it opens again with every answer, also the one being typed', async () => {
  const family = await office.createFamily('Sariyem')
  const phone = await setOut('asep', 'killable')
  await begin(phone, family)
  await answer(phone, { foto: () => takeFoto(phone, 'foto_depan', '#7a5') })
  await phone.tap('Kembali')
  await phone.page.locator('#catatan').pressSequentially('Atap boc')
  await saved(phone)
  assert.doesNotMatch(await phone.readStorage(), /Sariyem|Melati|Atap|ditemui/, 'all of it is encrypted')
  await phone.kill()
  await phone.open()
  await phone.enterPin('Buka', '111111')
  await phone.see('PIN tidak cocok')
  await phone.enterPin('Buka')
  await phone.tap(/Sariyem/)
  assert.equal(await phone.page.inputValue('#catatan'), 'Atap boc')
  await phone.tap('Lanjut')
  await finish(phone)
  await phone.signIn(await office.signIn('asep'))
  await sendWithSignal(phone)
  const jawaban = {
    hasil: 'ditemui',
    setuju: true,
    tanpa_tempat_tinggal: true,
    rekomendasi: 'layak',
    catatan: 'Atap boc',
  }
  assert.deepEqual(
    answersOf(phone).map((one) => one.jawaban),
    [jawaban],
  )
  assert.match(await readFates(phone, family), /Diterima dan dicatat[^]*1 dari 1/)
  const { width, exif } = await sharp(
    phone.line.passed.find(({ path }) => path.includes('/foto/'))?.body,
  ).metadata()
  assert.deepEqual([width, exif], [1280, undefined])
  assert.deepEqual(await office.countSteps(family), [1])
})

test('2. storage fails: "saved" never appears, earlier work still sends, and the rescue file has the rest', async () => {
  const [early, late] = [await office.createFamily('Darsih'), await office.createFamily('Tukiman')]
  const phone = await setOut('asep', 'killable')
  await visit(phone, early)
  await phone.see('Peramban boleh menghapus pekerjaan')
  // a new browser, because Chromium remembers for a while that there was room
  await phone.kill()
  const cdp = await phone.context.newCDPSession(phone.page)
  await cdp.send('Storage.overrideQuotaForOrigin', { origin: phone.line.base, [SIZE]: 1 })
  await phone.reopen()
  await phone.tap(/Tukiman/)
  await phone.page.evaluate(`self.said = []; new MutationObserver(() => said.push(document.querySelector('header [role=status]')?.textContent))
    .observe(document.body, { subtree: true, characterData: true, childList: true })`)
  await phone.choose('hasil', 'Ditemui')
  await phone.choose('setuju', 'Ya')
  await phone.see('Gagal disimpan')
  assert.deepEqual([...new Set(await phone.page.evaluate<string[]>('said'))].sort(), [
    'Gagal disimpan',
    'Menyimpan…',
  ])
  await phone.tap('Ke daftar')
  await phone.rest()
  await phone.signIn(await office.signIn('asep'))
  await sendWithSignal(phone)
  assert.deepEqual(await phone.counts(), [0, 0, 1])
  assert.deepEqual(await office.countSteps(early), [1])
  await uploadRescueFile('dewi', await phone.saveRescueFile())
  assert.match(await readInbox(late), /Tukiman/)
  await cdp.send('Storage.overrideQuotaForOrigin', { origin: phone.line.base })
  await phone.tap(/Tukiman/, 'Coba simpan lagi')
  await saved(phone)
})

test('3. a failed send erases nothing: a page with 200, a redirect, 413, 500, the receipt of something else', async () => {
  const family = await office.createFamily('Halimah')
  const phone = await setOut()
  await visit(phone, family)
  const other = (path: string) =>
    JSON.stringify({ kiriman_id: path.slice(-36), sidik: '0'.repeat(64), status: 'diterapkan' })
  const answers: ((path: string) => NonNullable<Mischief['instead']>)[] = [
    () => ({ status: 200, headers: { 'content-type': 'text/html' }, body: '<h1>Beli paket data</h1>' }),
    () => ({ status: 307, headers: { location: '/petugas/masuk' } }),
    () => ({ status: 413 }),
    () => ({ status: 500, body: '{}' }),
    (path) => ({ status: 200, body: other(path) }),
  ]
  for (const instead of answers) {
    phone.line.mischief = (path) => (isAnswers(path) ? { instead: instead(path) } : {})
    await phone.send()
    await phone.see('tidak dijawab kantor dengan semestinya')
    assert.deepEqual(await phone.counts(), [0, 1, 0])
  }
  assert.match(await readFates(phone, family), /Dikirim, belum ada tanda terima/)
  await sendWithSignal(phone)
  assert.deepEqual([await phone.counts(), await office.countSteps(family)], [[0, 0, 1], [1]])
  assert.doesNotMatch(await phone.readStorage(), /\/kiriman\//, 'the receipt erases it')
})

test('4. a lost receipt and two sends at once make one visit and no second notice; other content under that id is held', async () => {
  const family = await office.createFamily('Ujang')
  const phone = await setOut()
  await visit(phone, family)
  phone.line.mischief = (path) => (isAnswers(path) ? { isAnswerLost: true } : {})
  await phone.send()
  assert.deepEqual([await phone.counts(), await office.countSteps(family)], [[0, 1, 0], [1]])
  const countNotices = () => office.count('kabar where perkara_id = $1', family.cases[0])
  const notices = await countNotices()
  const [sent] = sentBy(phone)
  assert.ok(sent)
  await Promise.all([sendWithSignal(phone), post(sent.path, sent.body), post(sent.path, sent.body)])
  const changed = await post(sent.path, Buffer.from(sent.body.toString().replace('"layak"', '"ragu"')))
  assert.equal(changed.json().status, 'ditahan')
  assert.deepEqual(
    [await phone.counts(), await office.countSteps(family), await countNotices()],
    [[0, 0, 1], [1], notices],
  )
  await phone.tap('Ambil daftar')
  await phone.rest()
  assert.match(await readFates(phone, family), /Diterima dan dicatat/)
})

test('5. the second of three photos is cut: the answers count, both sides say 1 of 3, and a retry sends two', async () => {
  const family = await office.createFamily('Rohimah')
  const phone = await setOut()
  const foto = async () => {
    await takeFoto(phone, 'foto_depan', '#7a5')
    await takeFoto(phone, 'foto_dalam', '#a57')
    await takeFoto(phone, 'foto_dapur', '#57a')
  }
  await visit(phone, family, { foto })
  const countFoto = () => phone.line.passed.filter(({ path }) => path.includes('/foto/')).length
  phone.line.mischief = (path) => (path.includes('/foto/') && countFoto() === 1 ? { isCut: true } : {})
  await phone.send()
  assert.deepEqual([await phone.counts(), await office.countSteps(family)], [[0, 1, 0], [1]])
  assert.match(await readFates(phone, family), /Foto diterima: 1 dari 3/)
  assert.match(await readInbox(family), /1 dari 3/)
  await sendWithSignal(phone)
  assert.deepEqual([countFoto(), sentBy(phone).length, await phone.counts()], [3, 1, [0, 0, 1]])
  assert.match(await readInbox(family), /3 dari 3/)
})

test('6. an attempt after its visit is kept, a withdrawn case holds the visit, and older answers replace no newer ones', async () => {
  const [turned, gone, twice] = [
    await office.createFamily('Wagiyem'),
    await office.createFamily('Paijo'),
    await office.createFamily('Lastri'),
  ]
  const phone = await setOut()
  await phone.tap(/Wagiyem/)
  await phone.choose('hasil', 'Belum, akan dicoba lagi')
  await phone.choose('cara', 'Datang ke rumah')
  await phone.tap('Lanjut', 'Lanjut')
  await finish(phone)
  for (const family of [turned, gone, twice]) await visit(phone, family)
  await step(office.regency, gone.cases[0] ?? '', 'warga', 'withdrawUsulan', 'ditarik')

  await office.testDb.setJam('2026-11-12T09:00:00+07:00')
  const colleague = await setOut('dewi')
  await begin(colleague, twice)
  await colleague.choose('tanpa_tempat_tinggal', 'Punya')
  await colleague.tap('Lanjut', 'Lanjut', 'Lanjut', 'Lanjut', 'Lanjut')
  await colleague.choose('rekomendasi', 'Layak')
  await colleague.tap('Lanjut')
  await finish(colleague)
  await sendWithSignal(colleague)

  await phone.signIn(await office.signIn('asep'))
  let seen = 0
  phone.line.mischief = (path) => (isAnswers(path) && ++seen === 1 ? { isCut: true } : {})
  await phone.send()
  await sendWithSignal(phone)
  assert.deepEqual(
    answersOf(phone).map(({ nomor }) => nomor),
    [2, 3, 4, 1],
  )
  assert.deepEqual(
    [await phone.counts(), await office.countSteps(turned), await office.countSteps(gone)],
    [[0, 0, 4], [1], [0]],
  )
  assert.match(await readFates(phone, turned), /Diterima dan dicatat[^]*belum ditemui[^]*Diterima/)
  for (const family of [gone, twice]) assert.match(await readFates(phone, family), /menunggu diperiksa/)
  const current = 'select tanpa_tempat_tinggal from hunian where keluarga_id = $1 order by versi desc limit 1'
  assert.deepEqual((await office.testDb.owner.query(current, [twice.keluarga_id])).rows, [
    { tanpa_tempat_tinggal: false },
  ])
})

test('7. an upgrade with work waiting: old drafts open and arrive, and a bad submission blocks no other', async () => {
  const [done, begun, fresh] = [
    await office.createFamily('Marni'),
    await office.createFamily('Karta'),
    await office.createFamily('Ningsih'),
  ]
  const phone = await setOut()
  await visit(phone, done)
  await begin(phone, begun)
  await saved(phone)
  // the next release, with a question changed and a version that this server has never heard of
  const rewrite: Mischief['rewrite'] = (text, headers) => {
    const versi = String(headers['setara-versi'])
    headers['setara-versi'] = 'berikutnya'
    return text
      .replace(versi, 'berikutnya')
      .replace(/versi:\d+,blok/g, 'versi:999,blok')
      .replace('Tempat tinggal tetap', 'Tunawisma')
  }
  phone.line.mischief = (path) => (path.includes('/api/') ? { isCut: true } : { rewrite })
  await phone.page.evaluate(`caches.open('setara-lain').then(() => navigator.serviceWorker.ready).then((own) => new Promise((resolve) => {
    navigator.serviceWorker.oncontrollerchange = () => resolve()
    own.update()
  }))`)
  phone.setSignal(false)
  await phone.reopen()
  assert.deepEqual((await phone.page.evaluate<string[]>('caches.keys()')).sort(), [
    'lapangan-berikutnya',
    'setara-lain',
  ])
  await begin(phone, fresh)
  await phone.see('Tunawisma')
  await answer(phone)
  await finish(phone)
  await phone.tap(/Karta/)
  await phone.see('Tempat tinggal tetap')
  await answer(phone)
  await finish(phone)
  await sendWithSignal(phone)
  assert.deepEqual(
    answersOf(phone).map(({ versi }) => versi === 999),
    [false, true, false],
  )
  assert.deepEqual(await Promise.all([done, fresh, begun].map((one) => office.countSteps(one))), [
    [1],
    [0],
    [1],
  ])
  assert.match(await readFates(phone, fresh), /menunggu diperiksa/)
})

test('8. the clock says 1970, then next year: the officer confirms the day, an impossible one is held, no work is erased', async () => {
  const [right, wrong, begun] = [
    await office.createFamily('Sumini'),
    await office.createFamily('Jaelani'),
    await office.createFamily('Enok'),
  ]
  const phone = await setOut()
  await phone.context.clock.setFixedTime(new Date('1970-01-02'))
  await phone.reopen()
  await phone.see('Jam telepon ini mundur')
  for (const [family, tanggal] of [
    [right, '2026-11-10'],
    [wrong, '1970-01-02'],
  ] as const) {
    await begin(phone, family)
    await answer(phone)
    assert.ok(await phone.button('Selesai').isDisabled())
    await phone.page.fill('#tanggal', tanggal)
    await finish(phone)
  }
  await begin(phone, begun)
  await saved(phone)
  await phone.context.clock.setFixedTime(Date.now() + 365 * 86_400_000)
  await phone.open()
  await phone.see('2 kiriman belum diterima')
  assert.doesNotMatch(await phone.readStorage(), /\/daftar/, 'the list expires without a PIN')
  await phone.enterPin('Buka')
  await phone.tap(/Enok/)
  await answer(phone)
  await phone.page.fill('#tanggal', '2027-11-10')
  await phone.see('diperiksa kantor dahulu')
  await finish(phone)
  await sendWithSignal(phone)
  assert.deepEqual(await phone.counts(), [0, 0, 3])
  assert.deepEqual(await Promise.all([right, wrong, begun].map((one) => office.countSteps(one))), [
    [1],
    [0],
    [0],
  ])
  for (const family of [wrong, begun]) assert.match(await readFates(phone, family), /menunggu diperiksa/)
})

test('9. after three days signing in sends everything, another officer sees nothing, and a rescue file outlives the role', async () => {
  const [first, last] = [await office.createFamily('Komariah'), await office.createFamily('Sobari')]
  const phone = await setOut('dewi')
  await visit(phone, first)
  await office.testDb.setJam('2026-11-13T09:00:00+07:00')
  await sendWithSignal(phone)
  await phone.page.getByRole('link', { name: 'Masuk' }).waitFor()

  await phone.signIn(await office.signIn('asep'))
  await phone.send()
  await phone.see('Yang sedang masuk adalah petugas lain')
  await phone.tap('Kunci', 'Lupa PIN, atau petugas baru')
  await phone.enterPin('Simpan PIN', '135791')
  await phone.see('Daftar berlaku sampai')
  await phone.rest()
  assert.deepEqual([await phone.counts(), sentBy(phone)], [[0, 0, 0], []])

  await phone.signIn(await office.signIn('dewi'))
  await phone.tap('Kunci', 'Lupa PIN, atau petugas baru')
  await phone.enterPin('Simpan PIN', '999000')
  await phone.see('1 diterima')
  await phone.rest()
  assert.deepEqual(await office.countSteps(first), [1], 'also with a forgotten PIN')

  phone.setSignal(false)
  await visit(phone, last, { foto: () => takeFoto(phone, 'foto_depan', '#7a5') })
  await office.testDb.owner.query("update penugasan set sampai = '2026-11-12' where petugas_id = $1", [
    office.regency.petugas.dewi,
  ])
  await sendWithSignal(phone)
  assert.deepEqual(await phone.counts(), [1, 0, 1])
  const file = await phone.saveRescueFile()
  assert.doesNotMatch(file.toString(), /Sobari|ditemui/)
  await uploadRescueFile('asep', file)
  assert.match(await readInbox(last), /ditahan[^]*1 dari 1[^]*berkas penyelamat[^]*Sobari/)
  assert.deepEqual(await office.countSteps(last), [0], 'it waits for a verifikator')
})

test('10. two houses 500 m apart get fresh points with their accuracy, and without GPS the form still finishes', async () => {
  const [exact, rounded, without] = [
    await office.createFamily('Yayah'),
    await office.createFamily('Dudung'),
    await office.createFamily('Icih'),
  ]
  const phone = await setOut()
  await phone.context.grantPermissions(['geolocation'])
  const locate = (latitude: number, accuracy: number, consent: string) => async () => {
    await phone.context.setGeolocation({ latitude, longitude: 106.831123, accuracy })
    assert.doesNotMatch(await phone.read(), /106\.8/, 'no point is there before it is asked for')
    await phone.choose('setuju_titik', consent)
    await phone.tap('Ambil letak di sini')
    await phone.see(`±${accuracy} m`)
  }
  await visit(phone, exact, { letak: locate(-6.482312, 8, 'Ya') })
  await visit(phone, rounded, { letak: locate(-6.486812, 25, 'Tidak') })
  await phone.context.clearPermissions()
  await phone.context.grantPermissions([])
  const fail = async () => {
    await phone.tap('Ambil letak di sini')
    await phone.see('Letak tidak didapat')
  }
  await visit(phone, without, { letak: fail })
  await sendWithSignal(phone)
  assert.deepEqual(
    answersOf(phone).map(({ jawaban }) => jawaban.titik),
    [
      { lintang: -6.482312, bujur: 106.831123, akurasi_m: 8 },
      { lintang: -6.487, bujur: 106.831, akurasi_m: 25 },
      undefined,
    ],
  )
  assert.deepEqual(await Promise.all([exact, rounded, without].map((one) => office.countSteps(one))), [
    [1],
    [1],
    [1],
  ])
})
