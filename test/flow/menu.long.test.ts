import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { USUAL_OPERATIONS } from '../../src/channels/office/api/api-page.tsx'
import { PLACES } from '../../src/channels/office/frame/menu.ts'
import { PERAN_PETUGAS, type PeranPetugas } from '../../src/core/petugas/petugas.ts'
import { PIHAK } from '../../src/platform/db/installation/pihak.ts'
import { openKejadian } from '../../src/intake/kejadian/acts.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { signIn } from '../support/accounts.ts'
import { createCase } from '../support/cases.ts'
import { linksOf, navOf, openEveryRole } from '../support/pages/menu.ts'
import { act, runWithout } from '../support/regency.ts'
import { mainOf } from '../support/pages/visitor.ts'

const LATIHAN = 'https://latihan.example.go.id'
const { regency, app, ask } = await openEveryRole({ SETARA_LATIHAN: LATIHAN })
const read = async (peran: PeranPetugas, url: string) => (await ask(peran, url)).body

/** The pages in each role's menu: with all parties, and in a regency on its own. */
const PAGES: Readonly<Record<PeranPetugas, readonly [all: number, alone: number]>> = {
  operator_desa: [20, 20],
  camat: [3, 2],
  petugas_lapangan: [11, 11],
  verifikator: [21, 31],
  kepala_opd: [23, 34],
  penandatangan: [3, 3],
  admin_kabkota: [12, 11],
  pengawas: [3, 3],
  dpo: [3, 3],
  auditor: [6, 6],
  provinsi: [3, 3],
  kemendagri: [1, 0],
  perguruan_tinggi: [4, 0],
  peneliti: [1, 1],
  dukcapil: [2, 0],
  petugas_faskes: [2, 2],
  pemilik_program: [2, 0],
  pusdatin: [28, 0],
  menteri: [8, 0],
}

for (const [way, luar, column] of [
  ['with all parties', [], 0],
  ['in a regency on its own', PIHAK, 1],
] as const)
  test(`${way}, every role has at most seven entries and its number of pages, each once`, async (t) => {
    await runWithout(regency, luar)
    t.after(() => runWithout(regency, []))
    const counts = new Map<string, number>()
    for (const peran of PERAN_PETUGAS) {
      const menu = navOf(await read(peran, '/petugas'))
      assert.ok(menu.length >= 1 && menu.length <= 7, `${peran}: ${menu.length}`)
      assert.equal(new Set(menu.map(({ text }) => text)).size, menu.length, peran)
      const pages: string[] = []
      for (const { href } of menu.slice(1)) {
        const { statusCode, body } = await ask(peran, href)
        assert.equal(statusCode, 200, `${peran}: ${href}`)
        assert.deepEqual(navOf(body), menu, 'the menu is the same on every page')
        const sisters = navOf(body, 'sisters').map((one) => one.href)
        pages.push(...(sisters.length > 0 ? sisters : [href]))
      }
      assert.equal(new Set(pages).size, pages.length, `${peran}: a page stands twice`)
      assert.deepEqual(
        pages.filter((href) => !PLACES.has(href)),
        [],
        'name these pages in ENTRIES of src/channels/office/frame/menu.ts',
      )
      for (const href of pages) assert.doesNotMatch(href, /[A-Z]/, 'the name of an act')
      counts.set(peran, pages.length)
    }
    assert.deepEqual(counts, new Map(PERAN_PETUGAS.map((peran) => [peran, PAGES[peran][column]])))
  })

test('who has four roles sees the menu of the chosen one only', async () => {
  const { browser } = await signIn(regency, app, 'yanto')
  for (const peran of ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'] as const) {
    await browser.post('/petugas/peran', { peran })
    assert.deepEqual(navOf((await browser.get('/petugas')).body), navOf(await read(peran, '/petugas')))
    const inbox = (await browser.get('/petugas/tugas')).body
    assert.equal(inbox.match(/Bekerja sebagai /g)?.length, 3, 'the frame leads to the other roles')
  }
})

test('the minister’s page has the name that the handbook gives it, also when nothing waits', async () => {
  const entry = navOf(await read('menteri', '/petugas/bulan'), 'sisters').find(
    ({ href }) => href === '/petugas/penetapan',
  )
  assert.equal(entry?.text, 'Penetapan bulanan')
  assert.match(await read('menteri', '/petugas/penetapan'), /<h1[^>]*>Penetapan bulanan</)
})

/** Who, what, the words that are clicked from the home page, and where they lead. */
// biome-ignore format: one task, one line
const EVERYDAY: readonly (readonly [PeranPetugas, string, readonly string[], string])[] = [
  ['operator_desa', 'propose somebody', ['Usulkan seseorang'], 'desa/startUsulan'],
  ['operator_desa', 'enter a paper form', ['Masukkan formulir kertas'], 'formulir'],
  ['operator_desa', 'import a list', ['Warga', 'Impor daftar'], 'impor'],
  ['operator_desa', 'record a village meeting', ['Catat musyawarah'], 'musyawarah/recordMusyawarah'],
  ['operator_desa', 'give a new PIN', ['Buat PIN baru'], 'tiket/givePin'],
  ['operator_desa', 'have health cover restored', ['Minta jaminan aktif lagi'], 'pbi/startReaktivasi'],
  ['operator_desa', 'hand over letters', ['Tugas', 'Surat untuk diserahkan'], 'kabar'],
  ['operator_desa', 'repair data', ['Tugas', 'Perbaiki data'], 'perbaiki'],
  ['petugas_lapangan', 'see the visits of today', ['Tugas', 'Kunjungan hari ini'], 'rute'],
  ['petugas_lapangan', 'confirm a death', ['Tugas', 'Laporan kematian yang perlu dipastikan'], 'kematian'],
  ['verifikator', 'verify proposals', ['Tugas', 'Usulan'], 'tugas?jenis=usulan'],
  ['verifikator', 'share out visits', ['Bagi kunjungan'], 'kunjungan/assignVisits'],
  ['verifikator', 'answer objections', ['Tugas', 'Sanggahan'], 'tugas?jenis=sanggahan'],
  ['verifikator', 'judge duplicates', ['Tugas', 'Catatan yang mungkin satu orang'], 'telaah'],
  ['verifikator', 'check health cover', ['Tugas', 'Jaminan kesehatan (PBI-JKN)'], 'tugas?jenis=pbi'],
  ['kepala_opd', 'have the list signed', ['Bulan ini', 'Surat pengesahan'], 'pengesahan'],
  ['kepala_opd', 'judge appeals', ['Tugas', 'Keberatan'], 'tugas?jenis=keberatan'],
  ['kepala_opd', 'see what is late', ['Laporan', 'Kemajuan'], 'kemajuan'],
  ['admin_kabkota', 'invite an officer', ['Undang petugas'], 'petugas/invitePetugas'],
  ['pusdatin', 'determine the month', ['Bulan ini', 'Hitung dampaknya dulu'], 'penetapan/previewMonth'],
]

test('twenty everyday tasks are each at most two clicks from home, also when nothing waits', async () => {
  assert.equal(new Set(EVERYDAY.map(([, , , page]) => page)).size, 20)
  for (const [peran, task, clicks, page] of EVERYDAY) {
    assert.ok(clicks.length <= 2, task)
    let at = '/petugas'
    for (const words of clicks) {
      const link = linksOf(await read(peran, at)).find(({ text }) => text === words)
      assert.ok(link, `${task}: ${at} has no "${words}"`)
      at = link.href
    }
    assert.equal(at.replace(/\?periode=.*/, ''), `/petugas/${page}`, task)
    assert.equal((await ask(peran, at)).statusCode, 200, task)
  }
})

test('the addresses of removed pages lead to where their things are, for the same roles', async () => {
  for (const [peran, from, to] of [
    ['dukcapil', 'anomali', '/petugas/perbaiki'],
    ['verifikator', 'pasangan', '/petugas/telaah'],
    ['operator_desa', 'pasangan', '/petugas/lintas'],
    ['operator_desa', 'persetujuan', '/petugas/cari'],
    ['operator_desa', 'tiket', '/petugas/tiket/givePin'],
    ['kepala_opd', 'penelaah', '/petugas'],
    ['kepala_opd', 'penandatangan', '/petugas/kantor#penandatangan'],
    ['admin_kabkota', 'kerja', '/petugas/kantor#kerja'],
    ['admin_kabkota', 'sambungan', '/petugas/kantor#sambungan'],
  ] as const) {
    assert.equal((await ask(peran, `/petugas/${from}`)).headers.location, to)
    const [path = '', part = 'halaman'] = to.split('#')
    const { statusCode, body } = await ask(peran, path)
    assert.ok(statusCode === 200 && body.includes(`id="${part}"`), to)
    assert.equal((await ask('camat', `/petugas/${from}`)).statusCode, 403)
  }
})

test('every role has one list of programmes, and the address of the second leads to it', async () => {
  for (const peran of PERAN_PETUGAS) {
    const page = await read(peran, '/petugas/program')
    assert.equal(page.split('sudah berakhir')[0]?.match(/<table/g)?.length, 1, peran)
    assert.doesNotMatch(page, /Program (daerah|sendiri|lainnya)/i, peran)
  }
  for (const peran of ['operator_desa', 'camat', 'verifikator', 'kepala_opd'] as const)
    assert.equal((await ask(peran, '/petugas/anggaran')).headers.location, '/petugas/program')
})

const TASKS = /id="tugas">.*?<\/section>/s

async function search(peran: PeranPetugas, nama: string) {
  const { statusCode, body } = await ask(peran, '/petugas/cari', { nama })
  assert.equal(statusCode, 200, nama)
  return linksOf(TASKS.exec(body)?.[0] ?? '')
}

// biome-ignore format: one search, one line
const TYPED: readonly (readonly [PeranPetugas, string, string])[] = [
  ['operator_desa', 'warga meninggal', 'Catat laporan kematian'],
  ['operator_desa', 'cara melaporkan kematian', 'Catat laporan kematian'],
  ['operator_desa', 'bayi baru lahir', 'Kelahiran'],
  ['operator_desa', 'menikah', 'Perkawinan'],
  ['operator_desa', 'LUPA PIN', 'Buat PIN baru'],
  ['operator_desa', 'musdes', 'Musyawarah desa'],
  ['operator_desa', 'musyawarh', 'Musyawarah desa'],
  ['operator_desa', 'KIS mati', 'Minta jaminan aktif lagi'],
  ['operator_desa', 'upload excel', 'Impor daftar'],
  ['operator_desa', 'sktm', 'Buat surat keterangan terdaftar'],
  ['operator_desa', 'mengusulkan warga miskin', 'Usulkan seseorang'],
  ['operator_desa', 'orang pindah', 'Catat permintaan perbaikan'],
  ['operator_desa', 'ganti password', 'Akun'],
  ['verifikator', 'data dobel', 'Catatan yang mungkin satu orang'],
  ['verifikator', 'uang tidak cair', 'Perbaikan data atas permintaan'],
  ['verifikator', 'verval', 'Verifikasi'],
  ['verifikator', 'pindah alamat', 'Pindah desa'],
  ['kepala_opd', 'ttd bupati', 'Surat pengesahan'],
  ['admin_kabkota', 'tambah user', 'Undang petugas'],
  ['admin_kabkota', 'tanggal merah', 'Tambah hari libur'],
  ['pengawas', 'pungli', 'Pengaduan'],
  ['pusdatin', 'kuota', 'Kuota program'],
  ['verifikator', 'bencana', 'Data orang karena kejadian'],
  ['operator_desa', 'banjir', 'Data orang karena kejadian'],
  ['pusdatin', 'kebakaran', 'Buka pendataan kejadian'],
  ['petugas_lapangan', 'wawancara', 'Kunjungan hari ini'],
  ['verifikator', 'gagal bayar', 'Pembayaran bantuan'],
  ['kepala_opd', 'laporan bank', 'Unggah laporan pembayaran'],
  ['verifikator', 'ralat hak', 'Ralat hak satu tahap'],
  ['operator_desa', 'cap jempol', 'Catat penyaluran'],
  ['kepala_opd', 'laporan tahunan', 'Program bantuan'],
]

test('the search box finds a task by everyday words, among its first three', async () => {
  for (const [peran, typed, title] of TYPED) {
    const found = (await search(peran, typed)).map(({ text }) => text)
    assert.ok(
      found.slice(0, 3).some((text) => text.startsWith(title)),
      `${typed}: ${found.join('; ')}`,
    )
  }
})

test('it finds only what the role may do here, and no task for a name', async () => {
  assert.doesNotMatch(JSON.stringify(await search('operator_desa', 'undang')), /invitePetugas/)
  for (const { href, text } of await search('camat', 'meninggal')) {
    assert.doesNotMatch(text, /kematian/)
    assert.equal((await ask('camat', href)).statusCode, 200, href)
  }
  assert.doesNotMatch(JSON.stringify(await search('verifikator', 'templat')), /uploadTemplat/)
  for (const nama of ['Siti Aminah', 'Budi Santoso', 'Sariyem', '<b>xx</b>'])
    assert.deepEqual(await search('verifikator', nama), [], nama)
  await runWithout(regency)
  assert.equal((await search('verifikator', 'templat'))[0]?.href, '/petugas/penyerahan/uploadTemplat')
  await runWithout(regency, [])
})

test('the inbox counts what waits, and a role that searches for nobody finds nobody', async () => {
  await createCase(regency, 'Bu Sariyem', 'terverifikasi_lapangan')
  const home = await read('verifikator', '/petugas')
  assert.match(home, /Tugas <span class="count">1</)
  assert.ok(linksOf(mainOf(home)).some(({ href }) => href === LATIHAN))
  assert.doesNotMatch((await ask('camat', '/petugas/cari', { nama: 'Sariyem' })).body, /Bu Sariyem/)
})

test('the acts on an officer or a holiday start from their row, and no button asks whom they are about', async () => {
  const links = linksOf(mainOf(await read('admin_kabkota', '/petugas/petugas')))
  const acts = ['createToken', 'revokeToken', 'handOverWork']
  for (const tindakan of [...acts, 'removeHoliday', 'endPenandatangan'])
    assert.ok(!links.some(({ href }) => href.endsWith(`/${tindakan}`)), tindakan)
  assert.match(await read('admin_kabkota', '/petugas/hari_libur'), /removeHoliday\?tanggal=\d{4}-08-17"/)
  const { href: own } = links.find(({ text }) => text === 'budi') ?? assert.fail('no row')
  const offered = linksOf(await read('admin_kabkota', own))
  for (const tindakan of acts) {
    const link = offered.find(({ href }) => href.includes(`/${tindakan}?`)) ?? assert.fail(tindakan)
    assert.match(await read('admin_kabkota', link.href), /<option[^>]* selected[^>]*>budi,/, tindakan)
  }
})

test('the inbox offers the paper forms that begin a case, and the menu marks the page of a form', async () => {
  const papers = async (url: string) =>
    linksOf(mainOf(await read('verifikator', url))).flatMap(
      ({ href }) => /formulir\/(\w+)/.exec(href)?.[1] ?? [],
    )
  assert.deepEqual(await papers('/petugas/tugas'), ['sanggahan', 'keberatan'])
  assert.deepEqual(await papers('/petugas/tugas?jenis=keberatan'), ['keberatan'])
  const form = await read('kepala_opd', '/petugas/pengesahan/freezeBatch')
  assert.match(form, /<a href="\/petugas\/bulan" aria-current="true"><svg.*?<\/svg>Bulan ini/)
  assert.equal(navOf(form).length, 7)
})

const ROLE_OF: Readonly<Record<string, PeranPetugas>> = {
  'operator desa': 'operator_desa',
  'petugas lapangan': 'petugas_lapangan',
  verifikator: 'verifikator',
  'kepala dinas sosial': 'kepala_opd',
  'admin kabupaten/kota': 'admin_kabkota',
}

test('each name of the ministry in the handbook finds a task of the roles that it names, and no resident', async () => {
  for (const nama of ['Siks Ningsih', 'Residu Wati', 'Finalisa']) await createCase(regency, nama, 'diajukan')
  const table = readFileSync('docs/panduan/siks-ng.md', 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('| '))
  assert.ok(table.length > 15)
  const faults: string[] = []
  for (const [, names = '', , roles = ''] of table.slice(2).map((line) => line.split('|')))
    for (const nama of names.trim().split(', '))
      for (const peran of roles
        .trim()
        .split(', ')
        .map((one) => ROLE_OF[one] ?? assert.fail(one))) {
        const { body } = await ask(peran, '/petugas/cari', { nama })
        const [first] = linksOf(TASKS.exec(body)?.[0] ?? '')
        if (!first || first.href.includes('/panduan/') || body.includes('id="hasil"'))
          faults.push(`${peran}: ${nama}`)
        else assert.ok((await ask(peran, first.href)).statusCode < 400, first.href)
      }
  assert.deepEqual(faults, [])
  await createCase(regency, 'Angga Galih', 'diajukan')
  for (const nama of ['unggah surat pengesahan', 'gagal burekol'])
    assert.match(
      mainOf((await ask('kepala_opd', '/petugas/cari', { nama })).body),
      /^(?!.*Angga).*id="tugas"/s,
      nama,
    )
  assert.match(
    (await search('verifikator', 'Verifikasi Usulan Kementerian Sosial'))[0]?.href ?? '',
    /siapa=kementerian/,
  )
  assert.equal(
    (await search('operator_desa', 'menu Manajemen Pengguna'))[0]?.href,
    '/petugas/panduan/siks-ng',
  )
})

test('somebody who is called like a task is listed when asked for, and nonsense finds nobody', async () => {
  await createCase(regency, 'Bulan Purnama', 'diajukan')
  await createCase(regency, 'Agus Sari', 'diajukan')
  const find = async (fields: object) => mainOf((await ask('verifikator', '/petugas/cari', fields)).body)
  const tasks = await find({ nama: 'bulan' })
  assert.match(tasks, /id="tugas".*Belum ada warga yang dicari.*name="warga" value="bulan"/s)
  assert.doesNotMatch(tasks, /Purnama/)
  assert.match(await find({ nama: 'bulan', warga: 'bulan' }), /Bulan Purnama/)
  for (const nama of ['sari', 'Agoes Sarri']) assert.match(await find({ nama }), /Agus Sari/, nama)
  for (const nama of ['gis xyz', 'ks qwerty']) assert.doesNotMatch(await find({ nama }), /Agus Sari/, nama)
})

test('the last result is the handbook’s section, and leads to its heading', async () => {
  const { body } = await ask('kepala_opd', '/petugas/cari', { nama: 'laporan bank' })
  const [, page = '', id] = /href="(\/petugas\/panduan\/[\w-]+)#([^"]+)"/.exec(mainOf(body)) ?? []
  assert.ok((await read('kepala_opd', page)).includes(`id="${id}">Laporan dari bank<`))
})

test('an open event is found by its name, by those who work on events', async () => {
  const event = {
    perkara_id: uuidFrom('erupsi'),
    peristiwa_id: uuidFrom('erupsi', 'buka'),
    ke: 'pendataan',
    jenis_kejadian: 'bencana',
    nama: 'Erupsi Gunung Salak',
    nomor_kejadian: '12',
    dasar: 'SK 12/2026',
    berlaku_sampai: '2027-06-30',
    kode_kabkota: '3201',
  } as const
  await act(regency, 'ratna', (own) => openKejadian.take(own, [event]))
  for (const peran of ['operator_desa', 'verifikator', 'pusdatin'] as const)
    for (const typed of ['erupsi', 'gunung salak']) {
      const [first] = await search(peran, typed)
      assert.match(first?.text ?? '', /^Erupsi Gunung Salak/, `${peran}: ${typed}`)
      assert.match(await read(peran, first?.href ?? ''), /Erupsi Gunung Salak/)
    }
  assert.deepEqual(await search('camat', 'erupsi'), [])
})

test('a word before a ticket, and a village after a name, lose no result', async () => {
  const { perkara_id, tiket } = await createCase(regency, 'Tukinem', 'diajukan')
  await createCase(regency, 'Neneng Sukahati', 'diajukan')
  for (const nama of [`tiket ${tiket}`, `cek No. tiket: ${tiket}, PIN 123456`])
    assert.equal(
      (await ask('verifikator', '/petugas/cari', { nama })).headers.location,
      `/petugas/kasus/${perkara_id}`,
    )
  const find = async (nama: string) =>
    /id="hasil".*/s.exec((await ask('verifikator', '/petugas/cari', { nama })).body)?.[0] ?? ''
  for (const nama of ['Tukinem Pondok Rajeg', 'tukinem, desa pondok rajeg', 'Tukinem di Cibinong'])
    assert.match(await find(nama), />Tukinem</, nama)
  assert.match(await find('Neneng Sukahati'), />Neneng Sukahati</, 'she is called like another village')
})

test('the API page lists twenty operations that exist, in two languages', async () => {
  const { paths } = (await app.inject('/api/openapi.json')).json()
  const operations = Object.values(USUAL_OPERATIONS).flatMap((own) => Object.values<string>(own))
  assert.equal(operations.length, 20)
  for (const [method = '', path = ''] of operations.map((one) => one.split(' ')))
    assert.ok(paths[path]?.[method.toLowerCase()], path)
  for (const [url, words] of [
    ['/api', /kunci mitra/],
    ['/en/api', /a partner.s key/],
  ] as const) {
    const { body } = await app.inject(url)
    assert.match(body, words)
  }
  assert.equal((await app.inject('/jv/api')).headers.location, '/api')
  assert.equal((await app.inject('/en/api/openapi.json')).headers.location, '/api/openapi.json')
})
