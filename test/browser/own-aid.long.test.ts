import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { readDocx } from '../support/files/docx-text.ts'
import { parse } from 'csv-parse/sync'
import { csvLine } from '../../src/platform/lib/formats/csv/csv-write.ts'
import { assertFit } from '../support/axe.ts'
import { readBoldText } from '../support/files/pdf-text.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { at, confirmOffice, DESA, importRegister, invite, useLink } from './alone-office.ts'
import { openSite } from './alone-site.ts'
import type { Clerk } from './clerk.ts'

// From an empty register to the year's account: a regency pays by bank, and Rina's village pays its BLT in cash, on a telephone.
// Hendra is the head, and Budi verifies. The tests follow each other as their days do.
const site = await openSite('2026-11-02')
after(() => site.close())

const [TODAY, NEXT_DAY] = ['2026-11-02', '2026-11-03']
const [LANSIA, BLT] = ['Bantuan Lansia', 'BLT Kelurahan']
const HEADS = ['Sariyem', 'Darsih', 'Karto', 'Ujang', 'Inah', 'Wati', 'Yadi', 'Slamet', 'Maryam', 'Euis']
const nikOf = (nama: string) => `32010141016000${10 + HEADS.indexOf(nama)}`
const cardOf = (nama: string) => `32010101011000${10 + HEADS.indexOf(nama)}`
const REGISTER = [
  'no_kk,nik,nama_lengkap,tanggal_lahir,jenis_kelamin,hubungan_keluarga,alamat,kode_desa',
  ...HEADS.map(
    (nama, n) =>
      `${cardOf(nama)},${nikOf(nama)},${nama},1960-01-01,P,kepala keluarga,Jl. Melati ${n + 1},${DESA}`,
  ),
  `${cardOf('Karto')},3201014101900001,Tini,1990-01-01,P,anak,Jl. Melati 3,${DESA}`,
].join('\n')

const bookmarks = new Map<string, string>()

/** Takes the way from the home page once, and then its address. `--full` takes the way each time. */
async function open(officer: string, program: string): Promise<Clerk> {
  const clerk = await site.browserOf(officer)
  const { page } = clerk
  const bookmark = bookmarks.get(`${officer} ${program}`)
  // a session may have ended
  if (bookmark && (await page.goto(bookmark))?.ok() && page.url() === bookmark) return clerk
  await at(site, officer)
  if (officer === 'Rina') await page.setViewportSize({ width: 360, height: 640 })
  await clerk.go('Program', program)
  if (!IS_FULL && !page.url().includes('?')) bookmarks.set(`${officer} ${program}`, page.url())
  return clerk
}

const fits = ({ page }: Clerk) => assertFit(page, page.url(), 'main')

/** The page's first main button says these words, and it and those `beside` it are whole on the first screen. */
async function leads({ page }: Clerk, words: string, ...beside: string[]): Promise<void> {
  const main = page.locator('main :is(.button:not(.quiet), button.send):visible').first()
  assert.match(await main.innerText(), new RegExp(`^${words}`))
  const { width, height } = page.viewportSize() ?? assert.fail()
  await page.evaluate('scrollTo(0, 0)')
  for (const control of [
    main,
    ...beside.map((name) => page.locator('main :is(a, button):visible', { hasText: name }).first()),
  ]) {
    const box = (await control.boundingBox()) ?? assert.fail()
    assert.ok(box.y + box.height <= height && box.x + box.width <= width, `${words}: ${JSON.stringify(box)}`)
  }
}

async function follow(clerk: Clerk, words: string): Promise<void> {
  await leads(clerk, words)
  await clerk.go(words)
}

async function confirm(officer: string, program: string): Promise<void> {
  await (await open(officer, program)).go('Setujui')
}

/** From the page of the names: the draft is frozen, printed, recorded as signed, and confirmed. */
async function decree(
  clerk: Clerk,
  second: string,
  program: string,
  paper: Record<string, string>,
): Promise<void> {
  await follow(clerk, 'Siapkan SK')
  await leads(clerk, 'Unduh SK', 'Cetak lampiran', 'Catat SK')
  assert.match(await readDocx(await clerk.download('Unduh SK')), /Menimbang.*MEMUTUSKAN/)
  await clerk.download('Cetak lampiran')
  await clerk.go('Kembali', 'Catat SK')
  await clerk.send(paper)
  await confirm(second, program)
}

/** Ticks these rows of the table and presses their action, by keyboard. */
async function change({ page }: Clerk, action: string, names: readonly string[]): Promise<void> {
  for (const name of names) await page.getByRole('checkbox', { name }).press('Space')
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: action }).press('Enter')])
}

async function recordDeath(nama: string, tanggal_meninggal: string): Promise<void> {
  const death = { arah: 'Orangnya sudah meninggal', bukti: 'Surat keterangan desa.', tanggal_meninggal }
  for (const [officer, sumber] of [
    ['Rina', 'Pemerintah desa'],
    ['Budi', 'Keluarganya'],
  ] as const) {
    const clerk = await at(site, officer)
    await clerk.findFamily(nama)
    await clerk.go('Catat laporan kematian')
    await clerk.send({ ...death, sumber })
  }
  await site.work()
}

async function answer(
  [first, second]: [string, string],
  program: string,
  finding: string,
  jawaban_temuan: string,
): Promise<void> {
  const clerk = await open(first, program)
  await clerk.go(finding, 'Jawab')
  await clerk.send({ jawaban_temuan, keterangan_temuan: 'Sudah ditanyakan kepada orangnya.' })
  await confirm(second, program)
}

/** Prints the sheet, and ticks everybody who is not `absent`. Returns the sheet's bold words. */
async function handOver(clerk: Clerk, absent?: string): Promise<string> {
  if (clerk.page.viewportSize()?.width === 360) await leads(clerk, 'Cetak daftar tanda terima')
  const sheet = readBoldText(await clerk.download('Cetak daftar tanda terima')).join(' ')
  await clerk.go('Kembali')
  if (clerk.page.viewportSize()?.width === 360) await leads(clerk, 'Catat penyaluran')
  await clerk.go('Catat penyaluran')
  await leads(clerk, 'Catat penyaluran', 'Tandai semua')
  const date = clerk.page.locator('#tanggal_serah')
  const today = await date.inputValue()
  await date.fill('2026-10-30')
  if (absent) {
    const row = clerk.page.locator('main li', { hasText: absent })
    await row.locator('summary').click()
    await row.getByLabel('Tidak diambil').check()
  }
  await clerk.go('Tandai semua')
  assert.equal(await date.inputValue(), '2026-10-30')
  await date.fill(today)
  await fits(clerk)
  await clerk.send()
  return sheet
}

async function closeRound(clerk: Clerk): Promise<void> {
  await clerk.go('Tutup tahap')
  await clerk.send()
}

type Transfer = Record<string, string>

async function takeFile(): Promise<Transfer[]> {
  return parse(await (await open('Budi', LANSIA)).download('Ambil sebagai CSV'), { columns: true, bom: true })
}

/** The bank's own report, without NIKs or leading zeros: transferred unless `said` differs. Hendra stands on its preview. */
async function sendBack(file: readonly Transfer[], said: Record<string, Transfer> = {}): Promise<Clerk> {
  const rows = file.map(({ nama_lengkap = '', nomor_rekening, jumlah: ordered = '' }) => {
    const { jumlah = ordered, tanggal = TODAY, status = 'BERHASIL' } = said[nama_lengkap] ?? {}
    return [
      '0070001112223',
      String(Number(nomor_rekening)),
      nama_lengkap.toUpperCase(),
      jumlah,
      tanggal,
      status,
    ]
  })
  const head = ['Rekening Debet', 'Rekening Tujuan', 'Nama Penerima', 'Nominal', 'Tanggal Transfer', 'Status']
  const hendra = await open('Hendra', LANSIA)
  await hendra.go('Unggah laporan pembayaran')
  await hendra.attach(
    'berkas_pembayaran',
    'bank.csv',
    [['LAPORAN TRANSFER MASSAL'], head, ...rows].map(csvLine).join(''),
  )
  await hendra.send()
  return hendra
}

async function openRound(): Promise<void> {
  const budi = await open('Budi', LANSIA)
  await budi.go('Buka tahap')
  await budi.send()
  await confirm('Hendra', LANSIA)
}

const OFFICE: [string, string] = ['Budi', 'Hendra']
const VILLAGE: [string, string] = ['Rina', 'Budi']
let first: Transfer[]

test('the office comes in, and imports its register', async () => {
  await useLink(site, 'Lilis', site.screen)
  await invite(site, [
    ['Hendra', 'kepala_opd', '3201'],
    ['Budi', 'verifikator', '3201'],
    ['Rina', 'operator_desa', DESA],
  ])
  await confirmOffice(site, ['Budi', 'Rina'])
  await importRegister(site, 'warga.csv', REGISTER)
})

test('the form for every list hands a file of payments on to its own form', async () => {
  const lilis = await at(site, 'Lilis', 'admin_kabkota')
  await lilis.go('Warga', 'Impor daftar')
  await lilis.enter({ isi: 'pembayaran' })
  await lilis.attach('berkas', 'bayar.csv', `NIK,Tanggal Bayar\n${nikOf('Karto')},${TODAY}\n`)
  await lilis.go('Kirim berkas')
  assert.match(lilis.page.url(), /recordPembayaran\?berkas_pembayaran=/)
})

test("a regency's decree names five, and the first bank file leaves out who has died or has no account", async () => {
  const budi = await open('Budi', 'Buat program')
  await budi.sees('Jangan sebut nama orang')
  await budi.send({
    nama_program: LANSIA,
    untuk_siapa: 'keluarga',
    nilai_tahap: '500000',
    bulan_pertama: '11',
    bulan_tahap: '1',
    jumlah_tahap: '2',
    pagu_program: '6000000',
    disalurkan: 'bank',
    sumber_dana: 'APBD',
  })
  await budi.go('Unggah daftar nama')
  const accounts = HEADS.slice(0, 4).map((nama, n) => `${nikOf(nama)},BJB,00123456${n}`)
  await budi.attach(
    'tabel',
    'nama.csv',
    ['NIK,Bank,No Rekening', ...accounts, `${nikOf('Inah')},,`].join('\n'),
  )
  await budi.send()
  await budi.send()
  await decree(await open('Budi', LANSIA), 'Hendra', LANSIA, { nomor_sk: '460/1/2026' })
  await openRound()
  await recordDeath('Karto', TODAY)
  await (await open('Budi', LANSIA)).sees(
    'Ambil berkas bank (3)',
    'Cetak daftar tanda terima (1)',
    '1 bantuan ditahan',
  )
  first = await takeFile()
  assert.deepEqual(
    first.map((row) =>
      [row['nama_lengkap'], row['nomor_rekening'], row['jumlah'], row['sudah_keluar']].join(),
    ),
    ['Darsih,001234561,500000,', 'Sariyem,001234560,500000,', 'Ujang,001234563,500000,'],
  )
})

test("the bank's file comes back with a failed transfer and a wrong amount, and is corrected", async () => {
  const returned = { Ujang: { status: 'retur' } }
  const hendra = await sendBack(first, { ...returned, Sariyem: { jumlah: '50000' } })
  await hendra.sees('Periksa dulu', 'Dilaporkan dibayar Rp550.000', 'Dibayar kurang')
  await hendra.send()
  await (await open('Hendra', LANSIA)).sees('Tersalur Rp550.000')
  await sendBack(first, returned)
  await hendra.page.getByLabel('Ralat atau tambahan').selectOption({ label: 'Ralat' })
  await hendra.go('Baca lagi')
  await hendra.send()
  await (await open('Hendra', LANSIA)).sees('Tersalur Rp1.000.000', 'Dikembalikan Rp500.000')
  await fits(hendra)
})

test('an amendment gives the heir her place and Ujang a new account, and the round is closed', async () => {
  const budi = await open('Budi', LANSIA)
  await change(budi, 'Ubah', ['Karto'])
  await budi.send({ calon_id: 'Tini', mulai_tahap: '1' })
  await change(budi, 'Ubah', ['Ujang'])
  await budi.send({ nama_bank: 'BRI', nomor_rekening: '0099887766' })
  await decree(budi, 'Hendra', LANSIA, { nomor_sk: '460/2/2026' })
  assert.match(await handOver(await open('Budi', LANSIA)), /Inah.*Tini.*2 bantuan, Rp1\.000\.000/)
  await answer(OFFICE, LANSIA, 'Laporan diralat', 'sesuai')
  await answer(OFFICE, LANSIA, 'Gagal atau dikembalikan', 'dibawa')
  await leads(await open('Budi', LANSIA), 'Ambil berkas bank')
  await closeRound(budi)
  await leads(budi, 'Ambil berkas bank')
  await budi.sees(
    'Tersalur Rp2.000.000',
    'Belum tersalur Rp500.000',
    '1 bantuan tahap 1 (Rp500.000) bisa dibayar sekarang',
    'Tahap 2 baru mulai Desember 2026',
  )
})

test('the last round carries the failed transfer, and the year balances', async () => {
  await openRound()
  const file = await takeFile()
  assert.deepEqual(
    file
      .filter((row) => row['nama_lengkap'] === 'Ujang')
      .map((row) => `${row['periode']} ${row['nomor_rekening']}`),
    ['2026-11 0099887766', '2026-12 0099887766'],
  )
  // a payment on the day of its failure could be a correction
  await site.turnTo(NEXT_DAY)
  const later = Object.fromEntries(HEADS.map((nama) => [nama, { tanggal: NEXT_DAY }]))
  await (await sendBack(file, later)).send()
  const budi = await open('Budi', LANSIA)
  await handOver(budi)
  await budi.sees(
    'Tahun 2026 selesai',
    'Tersalur Rp5.000.000',
    'Belum tersalur Rp0',
    'Dikembalikan Rp500.000',
  )
  await budi.go('Buka laporan tahunan')
  await budi.sees(
    'Semua tahap yang dihitung sudah ditutup',
    'Jumlah setahun 5.000.000 5.000.000 0 0 0 500.000 500.000',
    'Sisa anggaran 1.000.000',
  )
})

test("a village's meeting chooses four, and a wrong tick is corrected at once", async () => {
  const rina = await open('Rina', `Buat ${BLT}`)
  await rina.send({ bulan_pertama: '8', jumlah_tahap: '5', pagu_program: '6000000' })
  await follow(rina, 'Tambah penerima')
  await leads(rina, 'Masukkan')
  await rina.go('Masukkan')
  await rina.sees('Belum ada yang dicentang')
  for (const nama of ['Wati', 'Yadi', 'Slamet']) await rina.tick(nama)
  await rina.enter({ cari: 'mary' })
  await Promise.all([rina.page.waitForEvent('load'), rina.page.keyboard.press('Enter')])
  await rina.sees('Sudah dicentang, belum dimasukkan (3)')
  await rina.tick('Maryam')
  await fits(rina)
  await rina.send()
  await decree(rina, 'Budi', BLT, { nomor_sk: '141/1/2026', tanggal_musdes: TODAY })
  await (await at(site, 'Rina')).go('Program')
  const next = await rina.page.getByRole('link', { name: 'Buka tahap' }).boundingBox()
  assert.ok(next && next.y + next.height < 640, 'the list has the next step on its first screen')
  await rina.go('Buka tahap')
  await rina.send()
  assert.match(await handOver(rina), /Maryam.*Slamet.*Wati.*Yadi.*4 bantuan, Rp1\.200\.000/)
  await rina.sees('Tersalur Rp1.200.000', ': ditutup')
  await rina.go('Lihat atau ralat')
  await rina.goBeside('Maryam', 'Ralat')
  await rina.page.getByLabel('Tidak diambil').check()
  await fits(rina)
  await rina.send()
  await rina.sees('Tersalur Rp900.000', 'Belum tersalur Rp300.000', '2 temuan')
  await leads(rina, 'Periksa temuan')
  await answer(VILLAGE, BLT, 'Laporan diralat', 'sesuai')
  await answer(VILLAGE, BLT, 'Belum diambil', 'dibawa')
  await open('Rina', BLT)
  await rina.sees('1 bantuan tahap 1 (Rp300.000) bisa dibayar sekarang')
  await leads(rina, 'Buka tahap')
  await fits(rina)
})

test('the village replaces who has died, pays a quarter with one officer, and stops before its last round', async () => {
  await recordDeath('Slamet', NEXT_DAY)
  const rina = await open('Rina', BLT)
  await change(rina, 'Ganti', ['Slamet', 'Wati'])
  await rina.sees('Ganti penerima', 'Slamet', 'Wati')
  await fits(rina)
  await rina.go(`‹ ${BLT}`)
  await rina.page.getByRole('searchbox', { name: 'Cari nama atau NIK' }).fill('slam')
  await Promise.all([rina.page.waitForEvent('load'), rina.page.keyboard.press('Enter')])
  await rina.go('Meninggal atau pindah 1')
  await rina.sees('Semua 1')
  await fits(rina)
  await change(rina, 'Ganti', ['Slamet'])
  await rina.goBeside('Euis', 'Pilih')
  await rina.send()
  await decree(rina, 'Budi', BLT, { nomor_sk: '141/2/2026', tanggal_musdes: TODAY })
  await follow(await open('Rina', BLT), 'Buka tahap')
  await leads(rina, 'Buka tahap')
  await rina.sees('Tahap 2–4: total Rp3.600.000, 4 penerima')
  await rina.send({ nomor_tahap: '4' })
  assert.match(await handOver(rina, 'Yadi'), /Euis Maryam Wati Yadi .*4 bantuan, Rp3\.900\.000/)
  await fits(rina)
  await answer(VILLAGE, BLT, 'Belum diambil', 'dibawa')
  await open('Rina', BLT)
  await rina.sees('Perlu dijawab 0 temuan', '1 bantuan tahap 2 (Rp300.000) bisa dibayar sekarang')
  await rina.go('Catat penyaluran')
  await rina.tick('Yadi')
  await Promise.all([rina.page.waitForEvent('load'), rina.page.press('#tanggal_serah', 'Enter')])
  await rina.sees('Tahap 5 baru mulai Desember 2026', 'Buka tahap')
  assert.equal(await rina.page.locator('main .heading :is(.button:not(.quiet), .send)').count(), 0)
  await site.turnTo('2027-01-04')
  await (await open('Rina', '2026')).go(BLT)
  await rina.sees('Tahun 2026 selesai', '4 dari 5 tahap', 'Tersalur Rp4.800.000', 'Belum tersalur Rp0')
  await fits(rina)
  await follow(rina, 'Buka laporan tahunan')
  await rina.sees(
    'Semua tahap yang dihitung sudah ditutup',
    /Hak \D*4\.800\.000 Dibayar \D*4\.800\.000 .* Belum dibayar \D*0 .* Sisa anggaran \D*1\.200\.000/,
  )
  await fits(rina)
})
