import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { assertHtmlFits } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { fillForm } from '../support/acts/forms.ts'
import { findHtmlFaults } from '../support/pages/html.ts'
import { createFamily, type Family } from '../support/aid/jawaban.ts'
import { linksOf } from '../support/pages/menu.ts'
import { send } from '../support/aid/ministry.ts'
import { clientOf, createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { actor, createRegency, DESA, DESA_LAIN, type OfficerName, runWithout } from '../support/regency.ts'
import { mainOf, textOf } from '../support/pages/visitor.ts'
import { runRecount } from '../../src/benefits/pembayaran/reconcile/recount.ts'
import { recordPembayaran } from '../../src/benefits/pembayaran/laporan/record-pembayaran.ts'
import { sealIndividu } from '../../src/records/individu/protection/seal-individu.ts'
import { storeTotals } from '../../src/measures/bnba/stored-totals.ts'

// A regency without the ministry, in November 2026. Its recorded recipients are expected from October on.
const testDb = await createTestDatabase()
const browser = await openChromium()
const regency = await createRegency(testDb)
await runWithout(regency)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})
const tab = await browser.newPage()
await tab.goto(`${await app.listen({ host: '127.0.0.1', port: 0 })}/axe`)
const { owner } = testDb

const INDEX = '/petugas/program'
const BPNT = `${INDEX}/BPNT`
const BLT = `D${DESA}_2026_1`
const families = new Map<string, Family>()
const familyOf = (nama: string) => families.get(nama) ?? assert.fail(nama)
const recount = () => runRecount(regency.setara, actor('sistem'), {})

async function open(who: OfficerName, url: string, bahasa = 'id'): Promise<string> {
  const headers = { cookie: `petugas=${tokenOf(who)}; bahasa=${bahasa}` }
  const { statusCode, body } = await app.inject({ url, headers })
  assert.equal(statusCode, 200, `${who}: ${url}`)
  assert.deepEqual(findHtmlFaults(body), [])
  return body
}

const read = async (who: OfficerName, url: string, bahasa?: string) =>
  textOf(mainOf(await open(who, url, bahasa)), ' ')
const statusOf = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).statusCode

async function follow(who: OfficerName, url: string, text: string): Promise<string> {
  const link = linksOf(mainOf(await open(who, url))).find((one) => one.text === text)
  return link?.href ?? assert.fail(`${url} has no link "${text}"`)
}

async function assertFits(who: OfficerName, url: string): Promise<void> {
  const html = await open(who, url)
  await assertHtmlFits(tab, html, url, 'main', { width: 360, height: 740 })
}

/** Sends the card of the one request that waits on a page. */
const confirm = (who: OfficerName, url: string) =>
  fillForm(app, who, url, [], '/petugas/pembayaran/resolveTemuan')

test('an empty register shows no amount, and a real one offers neither the example nor an ended programme', async () => {
  assert.match(await read('hendra', BPNT), /November 2026: daftar belum diserahkan/)
  assert.doesNotMatch(await read('hendra', BPNT), /Rp0/)
  await assertFits('hendra', BPNT)
  const pages = [INDEX, '/petugas/daerah', '/petugas/penerima/takePenerima', '/petugas/bnba']
  const offers = () => Promise.all(pages.map(async (url) => /BLT_DESA|BST\b/.test(await open('hendra', url))))
  assert.deepEqual(await offers(), [true, true, true, true])
  await owner.query(`update installation set jenis = 'nyata'`)
  assert.deepEqual(await offers(), [false, false, false, false])
  assert.doesNotMatch(await read('hendra', INDEX), /Penetapan oleh bupati/)
  await owner.query(`update installation set jenis = 'contoh'`)
  await createFamily(regency, 'Bu Lama', DESA, { program: 'BLT_DESA' })
  await owner.query(`update installation set jenis = 'nyata'`)
  assert.deepEqual(await offers(), [true, true, true, true])
  await owner.query(`update installation set jenis = 'contoh'`)
})

test('a count without data says so, on the home page and on its list, and a true zero stays', async () => {
  await storeTotals(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  const home = await read('hendra', '/petugas')
  for (const title of ['Gagal dibayar', 'Hamil, tanpa jaminan PBI']) {
    assert.ok(home.includes(`${title} Belum tercatat`), home)
    const link = linksOf(await open('hendra', '/petugas')).find(({ text }) => text.startsWith(title))
    assert.match(await open('hendra', link?.href ?? ''), /<strong>Belum tercatat/)
  }
  assert.match(home, /Anak tidak sekolah 0/, 'there is no child')
})

test('a list is taken from the page, and its download stands there afterwards', async () => {
  for (const nama of ['Lunas', 'Lipat', 'Sepi', 'Retur', 'Sembunyi'])
    families.set(nama, await createFamily(regency, `Bu ${nama}`, DESA, { program: 'BPNT' }))
  families.set('Asing', await createFamily(regency, 'Bu Asing', DESA))
  const form = await follow('hendra', BPNT, 'Serahkan kepada penyalur: November 2026')
  assert.match(await open('hendra', form), /value="BPNT" selected/)
  const typed = Object.entries({ program: 'BPNT', periode: '2026-11', isi_daftar: 'semua', bentuk: 'csv' })
  const landed = String((await fillForm(app, 'hendra', form, typed)).headers.location)
  assert.equal(landed, `${BPNT}?periode=2026-11`)
  assert.equal(
    await statusOf('hendra', await follow('hendra', landed, 'Unduh daftar November 2026 untuk dibayarkan')),
    200,
  )
  await recount()
  const page = await read('hendra', BPNT)
  assert.match(page, /Rp1\.000\.000 Perkiraan .* Tersalur Belum ada laporan Belum dilaporkan Rp1\.000\.000/)
  assert.match(
    page,
    /Unggah laporan pembayaran .* November 2026: menunggu laporan .* Daftar yang sudah diambil/,
  )
})

test('an amount that only the ministry knows is unknown, never zero', async () => {
  await createFamily(regency, 'Bu Harapan', DESA, { program: 'PKH' })
  const taken = { peristiwa_id: randomUUID(), program: 'PKH', periode: '2026-11' }
  await ask('hendra', 'POST', '/api/v1/penerima/takePenerima', {
    ...taken,
    isi_daftar: 'semua',
    bentuk: 'csv',
  })
  await ask('hendra', 'GET', `/petugas/penerima/${taken.peristiwa_id}/daftar.csv`)
  await recount()
  const page = await read('hendra', `${INDEX}/PKH`)
  assert.match(page, /Hak penerima Tidak diketahui .* Belum dilaporkan Tidak diketahui .* Okt–Des/)
  assert.doesNotMatch(page, /Rp0/)
})

test('a report shows what reached those who are owed, the excess apart, and its findings by kind', async () => {
  const rows = [
    ['Lunas', 'dibayar', 200_000],
    ['Lipat', 'dibayar', 2_000_000],
    ['Asing', 'dibayar', 200_000],
    ['Retur', 'dikembalikan', 200_000],
  ].map(([nama, ...said]) => [familyOf(String(nama)).nik, 'BPNT', '2026-11', '2026-11-10', ...said].join())
  const table = ['nik,program,periode,tanggal,keadaan,jumlah', ...rows].join('\n')
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await send(regency, 'agus', recordPembayaran, { berkas_pembayaran })
  await recount()
  const page = await read('hendra', BPNT)
  assert.match(
    page,
    /Tersalur Rp400\.000 Di luar itu, kelebihan bayar Rp2\.000\.000 Belum tersalur atau dilaporkan Rp600\.000/,
  )
  assert.match(
    page,
    /Dibayar tanpa hak 1 Rp200\.000 Dibayar lebih 1 Rp1\.800\.000 Belum dilaporkan dibayar 2 Rp400\.000/,
  )
  assert.match(
    await read('budi', INDEX),
    /\(BPNT\) Rp400\.000 dari Rp1\.000\.000 perkiraan Rp600\.000 5 temuan 4 tugas Anda/,
  )
  assert.deepEqual(
    mainOf(await open('budi', INDEX)).match(/(?<=<progress class="meter" )value="[\d.]+" max="\d+"/g),
    ['value="0.4" max="1"'],
    'the excess fills no meter, and an unknown amount has none',
  )
  assert.match(await read('gita', BPNT), /Tersalur Rp400\.000/)
  assert.match(await read('hendra', BPNT, 'en'), /Check the findings .* Paid Rp400,000/)
  const failed = await follow('hendra', BPNT, 'Gagal atau dikembalikan')
  const decide = linksOf(await open('hendra', failed)).find(({ href }) => href.includes('decideSusulan'))
  assert.match(await read('hendra', decide?.href ?? ''), /Bu Retur/)
  for (const url of [INDEX, BPNT, failed]) await assertFits('hendra', url)
})

test('a sealed person is named only to her case team, and an outside role does not count her', async () => {
  await send(regency, 'budi', sealIndividu, {
    individu_id: familyOf('Sembunyi').individu_id,
    diminta_oleh: 'diri',
  })
  await recount()
  const url = await follow('budi', BPNT, 'Belum dilaporkan dibayar')
  assert.match(await read('budi', url), /Bu Sembunyi Pondok Rajeg/)
  assert.match(await read('sri', url), /\(nama tidak ditampilkan\) Rp200\.000/)
  assert.match(await read('tuti', url), /Bu Sepi Pondok Rajeg Rp200\.000 Belum ada laporan/)
  assert.doesNotMatch(await read('tuti', url), /Sembunyi|Jawab/)
  assert.match(await read('melati', BPNT), /Penerima 4 .* Belum dilaporkan dibayar 1 Rp200\.000/)
  const opened = `select from audit where subject_id = $1 and petugas_id = $2 and jenis = 'individu.find_listed'`
  assert.equal((await owner.query(opened, [familyOf('Sepi').individu_id, regency.petugas.tuti])).rowCount, 1)
  assert.deepEqual([await statusOf('gita', url), await statusOf('rina', url)], [403, 404])
  assert.equal(await statusOf('budi', url.replace('tanpa_kabar', 'dipotong')), 403)
})

test('both officers read whom and how much an answer is about, and a wrong answer is reopened', async () => {
  const form = await follow('budi', await follow('budi', BPNT, 'Dibayar lebih'), 'Jawab')
  const about =
    /\(BPNT\) Tahap November 2026 Temuan Dibayar lebih Nama Bu Lipat .* Nilai temuan Rp1\.800\.000/
  assert.match(await read('budi', form), about)
  assert.doesNotMatch(await open('budi', form), /type="text"|value="gugur"|value="dibuka"/)
  await assertFits('budi', form)
  const keterangan_temuan = 'Bank sudah disurati.'
  await fillForm(app, 'budi', form, Object.entries({ jawaban_temuan: 'dibawa', keterangan_temuan }))
  assert.match(await read('hendra', BPNT), about)
  assert.doesNotMatch(await read('hendra', `${INDEX}/PKH`), /Bu Lipat/)
  assert.equal((await confirm('hendra', BPNT)).headers.location, `${BPNT}?periode=2026-11`)
  assert.doesNotMatch(await read('budi', BPNT), /Dibayar lebih/)
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  const again = await follow('budi', await follow('budi', BPNT, '1 sudah dijawab'), 'Buka lagi')
  assert.doesNotMatch(await open('budi', again), /value="sesuai"/)
  await fillForm(app, 'budi', again, Object.entries({ jawaban_temuan: 'dibuka', keterangan_temuan }))
  await confirm('hendra', BPNT)
  const all = await follow(
    'budi',
    await follow('budi', BPNT, 'Belum dilaporkan dibayar'),
    'Jawab semuanya sekaligus',
  )
  assert.match(await read('budi', all), /2 yang menunggu Nilai temuan Rp400\.000/)
  assert.match(await read('budi', BPNT), /Dibayar lebih 1/)
})

test('who has complained is named to the head, and not to the officer who confirms the answer', async () => {
  await owner.query(
    `insert into penilaian (penilaian_id, program, keluarga_id, perkara_id, urutan, sampai, utuh, kanal, kode_desa, kode_kabkota)
     values (gen_random_uuid(), 'BPNT', $1, gen_random_uuid(), 1, true, false, 'web', $2, '3201')`,
    [familyOf('Lunas').keluarga_id, DESA],
  )
  await recount()
  const form = await follow('hendra', await follow('hendra', BPNT, 'Kata warga: dipotong'), 'Jawab')
  assert.match(await read('hendra', form), /Bu Lunas/)
  await fillForm(
    app,
    'hendra',
    form,
    Object.entries({ jawaban_temuan: 'dibawa', keterangan_temuan: 'Agen sudah dipanggil.' }),
  )
  for (const url of [BPNT, form, '/petugas/usul_tindakan']) {
    assert.match(await read('budi', url), /dipotong Nama Hanya petugas yang menanganinya yang tahu/)
    assert.doesNotMatch(await read('budi', url), /Bu Lunas|Pondok Rajeg/)
  }
})

test('health insurance leads to its own pages and quota, and the ministry chooses a regency', async () => {
  const insurance = await read('budi', `${INDEX}/PBI`)
  assert.match(insurance, /Peserta PBI-JKN .* Catat kuota dari SK kementerian .* Syaratnya/)
  assert.match(await read('ratna', `${BPNT}?kode_kabkota=3201`), /Tersalur Rp400\.000/)
  assert.match(await read('ratna', `${BPNT}?kode_kabkota=3202`), /Tersalur Belum ada laporan/)
  assert.equal(await statusOf('gita', `${BPNT}?kode_kabkota=3302`), 404)
  assert.match(await read('ratna', INDEX), /\(BPNT\) Rp400\.000/)
  assert.doesNotMatch(await read('galih', BPNT), /Tersalur/)
  assert.match(await read('hendra', `${BPNT}?tahun=2024`), /tidak punya daftar atau laporan/)
  assert.equal(await statusOf('budi', await follow('budi', BPNT, 'Penerima')), 200)
  await assertFits('ratna', BPNT)
})

test('a village reads its own programme and only the rules of others, and a district finds one among many', async () => {
  await owner.query(
    `insert into anggaran (anggaran_id, program, nama, kode_desa, unit, nilai, pagu, mulai, bulan_tahap, jumlah_tahap, kode_kabkota)
     select gen_random_uuid(), 'D' || kode || '_2026_1', 'BLT Dana Desa', kode, 'keluarga', 300000, 36000000, '2026-01', 1, 12, '3201'
     from wilayah where kode like '3201______' order by kode limit 30`,
  )
  await owner.query(
    `insert into anggaran_tahap (program, periode, jatuh_tempo, kode_kabkota) values ($1, '2026-10', '2026-10-31', '3201')`,
    [BLT],
  )
  const { keluarga_id, individu_id } = familyOf('Asing')
  await owner.query(
    `insert into hak (tempat_id, keluarga_id, individu_id, urutan, berjalan, program, periode, sebab, kode_desa, kode_kabkota)
     values ($1, $1, $2, 1, true, $3, '2026-10', 'dibuka', $4, '3201')`,
    [keluarga_id, individu_id, BLT, DESA],
  )
  await recount()
  const page = await follow('rina', INDEX, 'BLT Dana Desa, Pondok Rajeg, Cibinong')
  assert.match(
    await read('rina', page),
    /Anggaran Rp36\.000\.000 12 tahap .* Tahap 10 \(Oktober 2026\): 1 temuan/,
  )
  await assertFits('rina', page)
  assert.match(await open('rina', page), /"Perlu diperhatikan"><ul.*?Kelurahan tidak punya Dana Desa/)
  assert.match(await read('rina', page, 'en'), /Rp36,000,000 12 rounds/)
  assert.match(
    await read('rina', INDEX),
    /Buat BLT Kelurahan .* Keterangan BLT Dana Desa, [\w ,]+ .* 1 temuan .*Tambah penerima/,
  )
  const form = await follow('rina', await follow('rina', page, 'Periksa temuan'), 'Jawab')
  await fillForm(
    app,
    'rina',
    form,
    Object.entries({ jawaban_temuan: 'gugur', keterangan_temuan: 'Ia menolak bantuannya.' }),
  )
  assert.match(await read('darma', page), /BLT Dana Desa Tahap Tahap 10 .* Bu Asing .* Rp300\.000/)
  await confirm('darma', page)
  await fillForm(app, 'rina', await follow('rina', page, 'Tutup tahap'), [])
  assert.match(await read('rina', page), /✓ Tahap 10/)
  assert.equal(await statusOf('rina', `${INDEX}/D${DESA_LAIN}_2026_1`), 404)
  assert.match(await read('rina', BPNT), /Syaratnya/)
  assert.doesNotMatch(await read('rina', BPNT), /Tersalur/)
  assert.match(await read('budi', INDEX), /Ada 30 program desa/)
  assert.doesNotMatch(await read('budi', INDEX), /BLT Dana Desa/)
  assert.equal((await read('budi', `${INDEX}?cari=karadenan`)).match(/BLT Dana Desa/g)?.length, 1)
})

test('a village’s programme is folded once its last round is past and closed', async () => {
  const folded = async () =>
    (await read('darma', `${INDEX}?cari=pondok+rajeg`)).split('sudah berakhir')[1] ?? ''
  assert.doesNotMatch(await folded(), /BLT Dana Desa/)
  await owner.query(`update anggaran set mulai = '2026-10', jumlah_tahap = 1 where program = $1`, [BLT])
  assert.match(await folded(), /BLT Dana Desa, Pondok Rajeg/)
  assert.match(await read('darma', `${INDEX}/${BLT}`, 'en'), /Rp36,000,000 1 round /)
})

test('in January the programmes and the head’s home show last year’s rupiah, and name that year', async () => {
  await testDb.setJam('2027-01-02T09:00:00+07:00')
  await storeTotals(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  const [, paid = ''] =
    /Tersalur (Rp[\d.]+)/.exec(await read('hendra', `${BPNT}?tahun=2026`)) ?? assert.fail()
  const [, before = '', now = '', ended = ''] = (await read('hendra', INDEX)).split(
    /Tahun 2026|Tahun 2027|2 program sudah berakhir/,
  )
  assert.ok(before.includes(`(BPNT) ${paid} dari`), before)
  assert.match(before, /\(BPNT\) .*\d temuan/)
  assert.match(now, /\(BPNT\) Belum ada laporan/)
  assert.doesNotMatch(now, /temuan|Tunai/)
  assert.match(ended, /Bantuan Langsung Tunai Desa .* berakhir Desember 2026/)
  assert.match(await read('hendra', `${INDEX}?tahun=2026`), /Langsung Tunai Desa .* 1 program sudah berakhir/)
  const page = await read('hendra', BPNT)
  assert.ok(page.includes(`Tersalur (tahun 2026) ${paid}`), page)
  assert.match(page, /Serahkan kepada penyalur: Januari 2027/)
  assert.match(await read('hendra', `${BPNT}?tahun=2027`), /Tersalur Belum ada laporan/)
  assert.match(
    await read('hendra', '/petugas'),
    new RegExp(`Gagal dibayar \\d+ keluarga.*Tersalur 2026 ${paid}`),
  )
})
