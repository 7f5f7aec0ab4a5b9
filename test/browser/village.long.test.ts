import assert from 'node:assert/strict'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { codeAt } from '../../src/platform/lib/codes/totp.ts'
import { readBase32 } from '../support/accounts.ts'
import { root } from '../support/cluster.ts'
import { inventOpenSidRows } from '../support/files/opensid-export.ts'
import { readText } from '../support/files/pdf-text.ts'
import { readSheets } from '../support/files/read-sheets.ts'
import { shapeOf } from '../support/pages/crawl.ts'
import { openSite } from './alone-site.ts'
import type { Clerk } from './clerk.ts'

// A village's own register, by its guide. Sri is the operator and has only a password; Sugeng is the head and has a passkey.
// The steps follow each other. With SETARA_PICTURES=ya the guide's pictures are taken anew.
const DAY = '2027-01-12'
const MOST_SUBMISSIONS = 15
const PASSWORD = 'kopi gula jendela sawah'
const site = await openSite(DAY, undefined, ['', 'Pekuncen', '3', 'Sri Lestari', 'Sugeng Riyadi'])
after(() => site.close())

const [sri, sugeng, citizen] = [
  await site.browserOf('Sri'),
  await site.browserOf('Sugeng'),
  await site.browserOf('warga'),
]
const rows = inventOpenSidRows(40)
const heads = rows.filter(({ kk_level }) => kk_level === '1')
const submissions: string[] = []
let [minute, secret] = [0, Buffer.alloc(0)]
let deathForm = ''
const roleChanges: string[] = []
const scriptErrors: string[] = []
for (const { page } of [sri, sugeng]) page.on('pageerror', ({ message }) => scriptErrors.push(message))
for (const { page } of [sri, sugeng])
  page.on('request', (request) => {
    // a task's button is a link that names its role
    if (request.method() === 'POST' && !/\/(peran|mulai|cari)$/.test(request.url()))
      submissions.push(new URL(request.url()).pathname)
    if (request.method() === 'GET' && request.url().endsWith('/petugas/peran'))
      roleChanges.push(request.url())
  })

const rowAt = (n: number) => rows[n] ?? assert.fail()
const headOf = (family: number) => rowAt(family * 3)
const csvOf = (list: readonly object[]) =>
  `${[Object.keys(list[0] ?? {}), ...list.map(Object.values)].map((row) => row.join()).join('\n')}\n`

/** Each code works once, so the clock moves on first. */
async function nextCode(day = DAY) {
  await site.setMinute(day, (minute += 1))
  return codeAt(secret, Math.floor((Date.parse(`${day}T09:00:00+07:00`) + minute * 60_000) / 30_000))
}

async function home(who: Clerk) {
  await who.page.goto('/petugas')
}

async function openTask(who: Clerk, words: string) {
  await home(who)
  await who.press(who.page.locator('main form button.item', { hasText: words }).first())
}

async function openFamily(nik: string) {
  await home(sri)
  await sri.page.fill('.find input[name=nama]', nik)
  await Promise.all([sri.page.waitForEvent('load'), sri.page.keyboard.press('Enter')])
  await sri.go('Orangnya datang')
}

async function importList(isi: string, name: string, content: string) {
  await sri.page.goto(`/petugas/impor?isi=${isi}`)
  await sri.attach('berkas', name, content)
  for (const button of ['Kirim berkas', 'Lihat perubahannya', 'Simpan ke register']) {
    await sri.go(button)
    await site.work()
    await sri.page.reload()
  }
}

async function downloadByPassword(words: string) {
  await sri.go(words)
  await sri.enter({ tanda_sandi: PASSWORD, tanda: await nextCode() })
  const [file] = await Promise.all([sri.page.waitForEvent('download'), sri.page.click('button.send')])
  return Buffer.concat(await (await file.createReadStream()).toArray())
}

async function signIn(day: string) {
  const angka = await nextCode(day)
  await sri.page.goto('/petugas/masuk/sandi')
  await sri.enter({ nama_masuk: 'sri', sandi: PASSWORD, angka })
  await sri.press('main form button')
}

async function tickAll() {
  for (const box of await sri.page.locator('main input[type=checkbox]:visible').all()) await box.check()
}

async function takePicture(name: string) {
  if (process.env.SETARA_PICTURES === 'ya')
    await sri.page.screenshot({ path: join(root, 'docs/panduan/gambar', `register-desa-${name}.png`) })
}

test('pasang lets a shared name be chosen, asks five things, and prints two links', async () => {
  assert.match(site.screen, /3\. Pekuncen, Pekuncen, Kabupaten Banyumas[^]*Register Desa Pekuncen terpasang/)
  const asked = site.screen.match(/(Benar|kota mana|operator desa|kepala desa|Sudah ditulis)\?/g)
  assert.equal(new Set(asked).size, 5)
  const [own = '', heads = '', ...more] = site.screen.match(/\/petugas\/undangan\/\w+/g) ?? []
  assert.deepEqual(more, [])
  await sri.page.goto(own)
  await sri.go('Pakai sandi')
  secret = readBase32(await sri.page.innerText('.kode'))
  await sri.enter({ nama_masuk: 'sri', sandi: PASSWORD, angka: await nextCode() })
  await sri.press('main form button')
  await sri.sees('Desa Pekuncen', 'Belum bisa dihitung')
  assert.doesNotMatch(await sri.read(), /Belum ada cadangan/)
  await sugeng.page.goto(heads)
  await sugeng.go('Buat kunci')
  assert.match(await sugeng.page.innerText('.who summary'), /Kepala desa, Desa Pekuncen/)
})

test('from the links to a paid round of BLT takes few submissions, and no change of role', async () => {
  await importList('penduduk', 'penduduk.csv', csvOf(rows))
  await home(sri)
  await sri.sees('120 orang dalam 40 keluarga')
  await sri.go('Buat BLT')
  await sri.send({ pagu_program: '36000000' })
  await sri.go('Unggah daftar nama')
  await sri.attach('tabel', 'blt.csv', csvOf(heads.slice(0, 4).map(({ nik, nama }) => ({ nik, nama }))))
  await sri.send()
  await sri.send()
  await sri.go('Lanjut', 'Siapkan SK')
  const blt = sri.page.url()
  assert.equal((await downloadByPassword('Cetak lampiran')).subarray(0, 4).toString(), '%PDF')
  await sri.page.goto(blt)
  await sri.go('Catat SK')
  await sri.send({ nomor_sk: '141/01/2027', tanggal_sk: DAY, tanggal_musdes: '2027-01-08' })
  assert.equal(await sri.page.locator('main button.send', { hasText: /Tegaskan|Setujui/ }).count(), 0)
  await openTask(sugeng, 'Catat SK')
  await sugeng.send()
  await sri.page.goto(blt)
  await sri.go('Buka tahap')
  await sri.send()
  await downloadByPassword('Cetak daftar tanda terima')
  await sri.page.goto(blt)
  await sri.go('Catat penyaluran')
  for (const box of await sri.page.locator('[name=serah]').all()) await box.check()
  await sri.send()
  await sri.sees('Tersalur Rp1.200.000', 'Tahap 1 (Januari 2027): ditutup')
  assert.ok(submissions.length <= MOST_SUBMISSIONS, submissions.join('\n'))
  assert.deepEqual(roleChanges, [])
  await takePicture('blt')
})

test('a wrong password signs nothing, and is not shown again; a code works once', async () => {
  await sri.go('Laporan tahunan', 'Unduh Excel dengan nama')
  const code = await nextCode()
  await sri.enter({ tanda_sandi: 'bukan sandinya sama sekali', tanda: code })
  await sri.press('button.send')
  await sri.sees('belum cocok', 'Samakan tanggal, jam')
  assert.doesNotMatch(await sri.page.content(), /bukan sandinya/)
  await sri.enter({ tanda_sandi: PASSWORD, tanda: code })
  await Promise.all([sri.page.waitForEvent('download'), sri.page.click('button.send')])
  await sri.page.waitForFunction(() => !document.querySelector('[type=password]:valid, [name=tanda]:valid'))
  assert.deepEqual(scriptErrors, [])
  await sri.page.goto(sri.page.url())
  await sri.enter({ tanda_sandi: PASSWORD, tanda: code })
  await sri.press('button.send')
  await sri.sees('belum cocok')
})

test('a walk-in proposal is interviewed, agreed and typed, and then waits for nobody', async () => {
  await openFamily(headOf(10).nik)
  const family = sri.page.url()
  await sri.go('Usulkan keluarga ini')
  await sri.sees('SAPA 129')
  await sri.send()
  await sri.sees('Untuk menanyakan kabarnya, bawa kertas ini ke kantor desa')
  const [, tiket = '', pin = ''] = /Tiket (\w+), PIN (\d+)/.exec(await sri.read()) ?? []
  await sri.page.goto(family)
  await sri.go('Catat wawancara')
  await sri.send({ rumah_lantai: 'Tanah' })
  await openTask(sri, 'Susun daftar awal')
  await sri.page.goto('/petugas/usulan/listUsulan')
  await tickAll()
  await sri.send()
  await sri.go('Musyawarah', 'Catat SPTJM')
  await sri.send({ nomor: '1/2027', tanggal: DAY })
  await tickAll()
  await sri.send()
  await sri.page.goto('/petugas/musyawarah')
  const sheets = await readSheets(await downloadByPassword('Keluarga yang disepakati'))
  assert.ok(
    sheets['Disepakati']?.some((row) => row.includes(headOf(10).nik) && row.includes(headOf(10).no_kk)),
  )
  assert.match(String(sheets['Isian DTSEN']), /Tanah/)
  await home(sri)
  await sri.sees('Ketik ke SIKS-NG')
  await sri.go('Usulan', 'Catat sudah diketik')
  await tickAll()
  await sri.enter({ diketik_pada: '2027-01-11' })
  await sri.press(sri.page.locator('main button.send'))
  await sri.sees('sebelum usulannya dicatat')
  await tickAll()
  await sri.send({ diketik_pada: DAY })
  await sri.go('Usulan')
  await sri.sees('Diketik ke SIKS-NG pada 12 Januari 2027. Belum ada daftar yang lebih baru')
  await home(sri)
  await sri.sees('Tidak ada yang menunggu Anda', '3 sudah diketik')
  await citizen.page.goto('/bantuan-saya')
  await citizen.enter({ tiket, pin })
  await citizen.go('Buka bantuan')
  await citizen.sees('Desa sudah mengetik usulan ini')
})

test('a laptop offers no cards, and its letters send nobody to a site', async () => {
  assert.equal(await sri.page.locator('a[href^="/petugas/kartu"]').count(), 0)
  assert.equal((await sri.page.goto('/petugas/kartu'))?.status(), 404)
  await sri.sees('menanyakan bantuannya di kantor desa')
  await openFamily(headOf(11).nik)
  await sri.go('Usulkan keluarga ini')
  await sri.send()
  await sri.page.goto('/petugas/usulan/listUsulan')
  await tickAll()
  await sri.send()
  await openTask(sri, 'musyawarah')
  await sri.send({ langkah: 'decideMusyawarah.tidak_disepakati', alasan: 'mampu' })
  await site.work()
  await openTask(sri, 'Cetak surat keputusan')
  const [file] = await Promise.all([
    sri.page.waitForEvent('download'),
    sri.page.click('main :is(a, button):has-text("Cetak")'),
  ])
  const letters = readText(Buffer.concat(await (await file.createReadStream()).toArray())).join(' ')
  assert.match(letters, /Datanglah ke kantor desa/)
  assert.doesNotMatch(letters, /localhost|Tiket|PIN|situs|Menurut pemeriksaan/)
})

test('a sick person’s request for BPJS stands first on the home page, until it is typed', async () => {
  await openFamily(headOf(12).nik)
  await sri.go('Minta BPJS diaktifkan lagi')
  await sri.tick(headOf(12).nama)
  await sri.send({ perlu_berobat: 'ya' })
  await sri.sees('Desa Pekuncen', 'tidak menunggu musyawarah')
  await home(sri)
  await sri.sees(/orang sakit.*Kotak tugas/)
  await sri.go('Ketik dahulu')
  await tickAll()
  await sri.send({ diketik_pada: DAY })
  await home(sri)
  assert.doesNotMatch(await sri.read(), /orang sakit/)
})

test('a request for secrecy is refused, and nothing of it is stored', async () => {
  const form = { kode_desa: '3302162013', tersegel: 'ya', 'anggota_keluarga.0.nama_lengkap': 'Wulan Rahasia' }
  const headers = { origin: new URL(sri.page.url()).origin, accept: 'text/html' }
  const answer = await sri.page.request.post('/petugas/individu/startKeluarga', { form, headers })
  assert.match(await answer.text(), /tidak bisa merahasiakan/)
  await home(sri)
  await sri.sees('120 orang dalam 40 keluarga')
})

test('the head confirms recorded aid and a death, and both take a wrong list back', async () => {
  await importList(
    'desil',
    'desil.csv',
    csvOf(heads.map(({ no_kk, nik, nama }, n) => ({ no_kk, nik, nama, desil: 1 + (n % 10) }))),
  )
  await importList(
    'penerima',
    'pkh.csv',
    `DAFTAR PENERIMA PKH\n${csvOf([headOf(20), headOf(30)].map(({ nik, nama }) => ({ nik, nama })))}`,
  )
  const file = sri.page.url()
  await sri.sees('menunggu kepala desa')
  for (const about of ['Berkas desil.csv', 'Berkas pkh.csv']) {
    await openTask(sugeng, about)
    await sugeng.go('Lihat dulu isinya')
    await sugeng.sees(headOf(20).nama)
    await sugeng.page.goBack()
    await sugeng.go('Periksa akibatnya')
    await sugeng.send()
    await sugeng.send()
  }
  await home(sri)
  await sri.sees('40 keluarga punya desil', /\d keluarga di desil 1 dan 2 tidak tercatat/)
  await takePicture('beranda')
  await openFamily(rowAt(61).nik)
  await sri.go(rowAt(61).nama)
  await sri.sees(/Bantuan keluarganya [\w, ]*PKH/)
  await openFamily(headOf(0).nik)
  await sri.go('Catat laporan kematian')
  await sri.send({ arah: 'meninggal', sumber: 'keluarga', bukti: 'Istrinya datang', tanggal_meninggal: DAY })
  await openTask(sugeng, 'Pastikan laporan kematian')
  await sugeng.go('Catat kata')
  deathForm = sugeng.page.url().replace(/&.*/, '')
  await sugeng.send({ arah: 'meninggal', sumber: 'desa', bukti: 'Surat kematian' })
  await sugeng.sees('Orangnya tercatat meninggal')
  await sri.page.goto(file)
  await sri.go('Tarik kembali')
  await sri.send({ sebab_ditarik: 'Daftar tahun yang lalu' })
  await sri.send()
  await openTask(sugeng, 'Setujui penarikan berkas')
  await sugeng.send()
  if ((await sugeng.read()).startsWith('Periksa dulu')) await sugeng.send()
  await site.work()
  await home(sri)
  await sri.sees(/ditegaskan kepala desa untuk: PKH/)
})

test('the operator confirms the head’s word that somebody lives', async () => {
  await sugeng.page.goto(deathForm)
  await sugeng.send({ arah: 'hidup', sumber: 'kunjungan', bukti: 'Bertemu orangnya' })
  await site.work()
  await openTask(sri, 'Periksa catatan bantuan dari kepala desa')
  await sri.go('Periksa akibatnya')
  await sri.send()
  await sri.enter({ tanda_sandi: PASSWORD, tanda: await nextCode() })
  await sri.send()
  await site.work()
  await home(sri)
  await sri.sees('120 orang')
  assert.doesNotMatch(await sri.read(), /Periksa catatan/)
})

test('a name that is not to be printed does not come back with the next import', async () => {
  const { nik, nama } = rowAt(100)
  await openFamily(nik)
  await sri.go(nama)
  await sri.go('Jangan cetak namanya')
  await sri.send({ diminta_oleh: 'diri' })
  const again = rows.map((row) => (row.nik === nik ? { ...row, rt: '009' } : row))
  await importList('penduduk', 'penduduk-baru.csv', csvOf(again))
  await sri.sees('Orang baru 0')
  await home(sri)
  await sri.sees('119 orang')
  await home(sugeng)
  await sugeng.page.fill('.find input[name=nama]', nik)
  await Promise.all([sugeng.page.waitForEvent('load'), sugeng.page.keyboard.press('Enter')])
  await sugeng.go('Orangnya datang')
  await sugeng.sees(nama)
})

test('no page that they can reach speaks for a social office, or leads to a closed door', async () => {
  await openFamily(headOf(1).nik)
  const family = new URL(sri.page.url())
  const faults: string[] = []
  for (const [who, starts] of [
    [
      sri,
      [
        '/petugas',
        family.pathname + family.search,
        '/petugas/beda',
        '/petugas/kabar',
        '/petugas/individu/startKeluarga',
      ],
    ],
    [
      sugeng,
      ['/petugas', family.pathname + family.search, '/petugas/catatan_bantuan', '/petugas/usul_tindakan'],
    ],
    [citizen, ['/']],
  ] as const) {
    const waiting: string[] = [...starts]
    const seen = new Set<string>()
    for (const url of waiting) {
      const shape = shapeOf(url).replace(/bnba\?.*/, 'bnba?')
      if (seen.has(shape)) continue
      seen.add(shape)
      // the quick exit leads off the site
      const answer = await who.page.request.get(url, { headers: { accept: 'text/html' }, maxRedirects: 0 })
      if (answer.status() >= 400) faults.push(`${answer.status()} ${url}`)
      if (!answer.headers()['content-type']?.includes('html')) continue
      const html = await answer.text()
      waiting.push(
        ...[...html.matchAll(/ href="(\/(?!en\b|jv\b|su\b)[^"#]*)/g)].map(([, link = '']) =>
          link.replaceAll('&amp;', '&'),
        ),
      )
      const texts = html.replaceAll(/<(option|style)[^]*?<\/\1>/g, '').split(/<[^>]+>/)
      const spoken = texts.filter((text) =>
        /dinas sosial|kepala dinas|verifikator|\b(camat|admin|pusdatin)\b|desa kab|menu Kantor/i.test(text),
      )
      faults.push(...spoken.filter((text) => !text.includes('171')).map((text) => `${url}: ${text}`))
    }
    assert.ok(seen.size > (who === citizen ? 3 : 30), `${seen.size} pages`)
  }
  assert.deepEqual(faults, [])
})

test('closed doors say whom to ask, and the head is given none of the operator’s', async () => {
  for (const path of ['/usul', '/en/aduan', '/cek', '/kasus/cabut', '/api/openapi.json']) {
    const answer = await citizen.page.goto(path)
    assert.equal(answer?.status(), 404, path)
    await citizen.sees('171', 'SAPA 129')
  }
  for (const [who, path] of [
    [sri, '/petugas/pertolongan'],
    [sri, '/petugas/petugas/invitePetugas'],
    [sugeng, '/petugas/impor'],
    [sugeng, '/petugas/individu/correctIndividu'],
  ] as const)
    assert.equal((await who.page.goto(path))?.status(), 404, path)
})

test('a refusal has the village’s words, and an old invitation mentions the clock', async () => {
  await citizen.page.goto(/\/petugas\/undangan\/\w+/.exec(site.screen)?.[0] ?? '')
  await citizen.sees('Periksa tanggal komputer ini')
})

test('a month switched off asks nothing, and the man who lives is paid again', async () => {
  await site.turnTo('2027-02-20')
  await signIn('2027-02-20')
  await sri.sees('1. Penduduk')
  await sri.go('Buka BLT', 'Buka tahap')
  await sri.send()
  await sri.sees('Cetak daftar tanda terima (4)')
  assert.doesNotMatch(await sri.read(), /ditahan|meninggal/i)
})

test('after a jump of 45 days the pages wait, until the clock is mended', async () => {
  await site.setMinute('2027-04-06', minute + 2)
  assert.equal((await sri.page.goto('/petugas/cari'))?.status(), 409)
  await sri.sees('Benarkah hari ini 6 April 2027?', 'tanggalnya 20 Februari 2027', 'Masuk untuk')
  assert.equal((await sri.page.request.get('/sehat')).status(), 200)
  const headers = { origin: new URL(sri.page.url()).origin }
  await citizen.page.request.post('/petugas/jam', { form: { hari: '2027-04-06' }, headers })
  await sri.go('Periksa lagi')
  await sri.sees('Benarkah')
  await site.setMinute('2027-02-20', minute)
  await sri.go('Periksa lagi')
  await sri.sees('1. Penduduk')
})

test('what was saved a year ahead yields to a correction once the clock is mended', async () => {
  const { nik, nama } = headOf(5)
  async function save(day: string, words: string, status_kepesertaan: string) {
    await signIn(day)
    await sri.go('Tegaskan: hari ini')
    await openFamily(nik)
    const family = sri.page.url()
    await sri.go('Catat wawancara')
    await sri.send({ rumah_lantai: words })
    await sri.page.goto(family)
    await sri.go(nama)
    const person = sri.page.url()
    const about = `?individu_id=${/individu\/([\w-]+)/.exec(person)?.[1]}`
    await sri.page.goto(`/petugas/individu/correctIndividu${about}`)
    await sri.send({ alamat: `Gang ${words}`, menurut: 'warga', bukti: 'Katanya', mulai: day })
    await sri.page.goto(`/petugas/individu/recordKepesertaan${about}`)
    await sri.send({ program_bantuan: 'PKH', status_kepesertaan, bukti: 'Kartunya', mulai: day })
    await sugeng.page.context().clearCookies({ name: /petugas/ })
    await sugeng.page.goto('/petugas/masuk')
    await sugeng.press(sugeng.page.locator('form[data-kunci] button'))
    await sugeng.page.goto('/petugas/catatan_bantuan')
    await sugeng.go('Periksa akibatnya')
    await sugeng.send()
    await sugeng.send()
    await sri.page.goto('/petugas/desa/recordKantorDesa')
    await sri.send({ nama_kantor: 'Balai desa', alamat_kantor: `Jalan ${words}`, jam_buka: 'Pagi' })
    await site.work()
    await citizen.page.goto('/')
    await citizen.sees(`Jalan ${words}`)
    await sri.page.goto(person)
    await sri.sees(`Alamat Gang ${words}`, 'Data diperbaiki 20 Februari 2028')
    await sri.page.goto(family)
    for (const fold of await sri.page.locator('.fold > summary').all()) await fold.click()
    await sri.sees(
      `Lantai: ${words}`,
      status_kepesertaan === 'ikut' ? 'keluarganya menerima' : 'keluarganya berhenti',
    )
  }
  await save('2028-02-20', 'Tanah', 'ikut')
  await save('2027-02-21', 'Keramik', 'berhenti')
})

test('the year’s account lists a recovery, and another name hands a post over', async () => {
  await site.command('petugas', 'undang', 'Sugeng Riyadi')
  await home(sri)
  await sri.go('Buka BLT', 'Laporan tahunan')
  await sri.sees('Tidak ada pihak luar', 'diganti lewat perintah tahun ini: Sugeng Riyadi, 21 Februari 2027.')
  await site.turnTo('2027-02-22')
  const screen = await site.reinstall(['', 'Dewi Anggraeni', ''])
  assert.match(screen, /Dewi Anggraeni, operator desa/)
  await sugeng.page.goto(/\/petugas\/undangan\/\w+/.exec(screen)?.[0] ?? '')
  await sugeng.go('Buat kunci')
  await sugeng.go('Buka BLT', 'Laporan tahunan')
  await sugeng.sees('Dewi Anggraeni, 22 Februari 2027')
  assert.notEqual((await sri.page.goto('/petugas/cari'))?.status(), 200)
})
