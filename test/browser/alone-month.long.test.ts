import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test, type TestContext } from 'node:test'
import { parse } from 'csv-parse/sync'
import { readBoldText, readPlainText } from '../support/files/pdf-text.ts'
import { formatVillageFile, generateFamilies } from './alone-families.ts'
import {
  agree,
  at,
  check,
  confirmImport,
  confirmOffice,
  copyReceipt,
  DESA,
  findTicket,
  importRegister,
  invite,
  printDecisions,
  printLetter,
  reads,
  readTicket,
  recordAnswer,
  signLetter,
  takeHandOver,
  useLink,
} from './alone-office.ts'
import { openSite } from './alone-site.ts'
import type { Clerk } from './clerk.ts'
import { addCounts, type Counts, countSteps, formatCounts, Tally } from './tally.ts'
import { IS_FULL } from '../support/pairwise.ts'

// November and December of a social office on its own, by family. Hendra is the head and Nining his deputy; Budi visits, Sri and
// Dewi verify, Rina is the operator of a village, and Lilis the administrator. The tests follow each other as their days do.
// `at` begins an officer's sitting on the home page; every other move is counted.
const site = await openSite('2026-11-02', readFileSync('test/support/program/beras.yaml', 'utf8'))
after(() => site.close())

const MOST_STEPS = { month: 200, pbi: 15 }
const OFFICERS = [
  ['Hendra', 'kepala_opd', '3201'],
  ['Nining', 'kepala_opd', '3201'],
  ['Budi', 'petugas_lapangan', '3201'],
  ['Sri', 'verifikator', '3201'],
  ['Dewi', 'verifikator', '3201'],
  ['Rina', 'operator_desa', DESA],
] as const

/** Each further family costs one click, for its visit. So only `--full` plays all hundred. */
const families = generateFamilies(100).filter(
  ({ anggota }, n) =>
    IS_FULL ||
    n < 12 ||
    anggota.some(({ nama_lengkap }) => /^(Otong Kosasih|Nur Mawaddah Fadilah)$/.test(nama_lengkap)),
)
const rich = families.find(({ anggota }) => anggota[0]?.nama_lengkap === 'Otong Kosasih') ?? assert.fail()
const poor = families.filter((one) => one !== rich)
const peopleOf = (some: typeof families) => some.flatMap(({ anggota }) => anggota)
const formatSize = (some: typeof families) => `${some.length} keluarga (${peopleOf(some).length} orang)`
const RICH = 'Otong Kosasih'
const TRUCK = 'Punya truk dan toko.'

const REGISTER_COLUMNS =
  'no_kk,nik,nama_lengkap,tanggal_lahir,jenis_kelamin,hubungan_keluarga,status_kawin,kode_desa,bpnt'
const WRONG_REGISTER = `${REGISTER_COLUMNS}
3201010101100001,3201015708610001,Sariyem,1961-08-17,P,kepala keluarga,cerai mati,${DESA},YA
`
const REGISTER = `${REGISTER_COLUMNS}
3201010101100003,3201010203650003,Karto Wiyono,1965-03-02,L,kepala keluarga,kawin,${DESA},YA
3201010101100003,3201014403720002,Darsih Painem,1972-03-04,P,istri,kawin,${DESA},
3201010101100004,3201011506900004,Ujang Barnas,1990-06-15,L,kepala keluarga,kawin,${DESA},YA
3201010101100004,3201015102940008,Euis Kokom,1994-02-11,P,istri,kawin,${DESA},
`
const SARIYEM = { nama_lengkap: 'Sariyem', hari: '17', bulan: '8', tahun: '1961' }
const LISTED = 'Nama, desa, dan tanggal lahir ini ada di daftar.'
const NOT_FOUND = 'Nama ini belum kami temukan'

const tally = new Tally()
const month: Counts[] = []

/** Counts and prints the steps of `work`. */
async function count(t: TestContext, name: string, work: () => Promise<unknown>): Promise<Counts> {
  const counts = await tally.during(work)
  t.diagnostic(`${name}: ${formatCounts(counts)}`)
  return counts
}

/** The same for a stage of the month. */
async function stage(t: TestContext, name: string, work: () => Promise<unknown>): Promise<void> {
  month.push(await count(t, name, work))
}

test('the office is set up', async () => {
  await useLink(site, 'Lilis', site.screen)
  await invite(site, OFFICERS)
  const names = OFFICERS.map(([nama]) => nama)
  await confirmOffice(site, names.slice(1))
  for (const nama of ['Lilis', ...names]) await tally.watch((await site.browserOf(nama)).page)
})

test('the count misses no click, key, choice, field or typed address', async () => {
  const sri = await at(site, 'Sri')
  const counts = await tally.during(async () => {
    await sri.page.goto('/petugas/individu/startKeluarga')
    await sri.enter({
      kode_desa: DESA,
      'anggota_keluarga.0.nama_lengkap': 'Wagiyem',
      program_keluarga: 'BPNT',
    })
    await sri.page.locator('.find input').pressSequentially('Wagiyem')
    await Promise.all([sri.page.waitForEvent('load'), sri.page.keyboard.press('Enter')])
    await sri.go('Beranda')
    await sri.page.reload()
  })
  assert.deepEqual(counts, { address: 2, choice: 2, field: 2, key: 1, click: 1 })
})

test('the village’s file becomes its first list', async (t) => {
  const rina = await at(site, 'Rina')
  await stage(t, 'file', async () => {
    await rina.go('Impor daftar')
    await rina.enter({ isi: 'usulan' })
    await rina.attach('berkas', 'desa.csv', formatVillageFile(families, DESA))
    await rina.go('Kirim berkas', 'Periksa dan simpan')
    await site.work()
    await rina.page.reload()
  })
  await rina.sees(`Usulan baru ${peopleOf(families).length}`)
  await stage(t, 'first list', async () => {
    await rina.go('masukkan usulannya ke daftar awal desa', 'Tandai semua')
    await rina.send()
  })
  await rina.sees(`Tersimpan: ${formatSize(families)}`, 'Tidak ada yang menunggu di sini.')
})

test('the meeting agrees to all of them, and its minutes are signed', async (t) => {
  const rina = await site.browserOf('Rina')
  await stage(t, 'meeting', async () => {
    await rina.go('Bulan ini', 'Musyawarah desa')
    await rina.sees(formatSize(families))
    await rina.download('Cetak agenda')
    await rina.go('Catat siapa yang hadir')
    for (const n of [0, 1, 2, 3]) await rina.enter({ [`kehadiran.${n}.hadir`]: 'Ya' })
    await rina.send({
      nomor: '140/1/2026',
      tanggal: '2026-11-02',
      hadir_perempuan: '11',
      hadir_laki_laki: '19',
    })
    await rina.go('Lanjut', 'Tandai semua')
    await rina.send()
    await rina.sees(`Tersimpan: ${formatSize(families)}`)
    await rina.go('Bulan ini', 'Musyawarah desa')
    const minutes = await rina.download('Cetak')
    await rina.go('Unggah')
    await rina.attach('berkas', 'berita-acara.pdf', minutes)
    await rina.send()
  })
})

test('Budi visits every family once, and advises against one', async (t) => {
  const budi = await at(site, 'Budi')
  await budi.sees(`lewat desa · ${families.length} `)
  await stage(t, 'visits', async () => {
    await budi.go('Kunjungi keluarga', 'Catat hasil')
    for (const n of families.keys()) {
      const isRich = (await budi.page.innerText('h1')) === RICH
      const advice = isRich ? { rekomendasi: 'tidak_layak', alasan: TRUCK } : { rekomendasi: 'layak' }
      const answers = { hasil: 'ditemui', setuju: 'true', tanpa_tempat_tinggal: 'false', ...advice }
      // the answers are no counted steps, and the same form need not be filled field by field a hundred times
      await (isRich || n < 3 ? budi.enter(answers) : budi.chooseAtOnce(answers))
      await budi.send()
    }
  })
  await budi.sees('Kunjungan tadi tersimpan', 'Tidak ada yang menunggu di sini.')
})

test('"Tandai semua" leaves out the family that Budi advised against, and those with an anomaly', async (t) => {
  const sri = await at(site, 'Sri')
  await sri.sees(`Verifikasi usulan · ${families.length} `)
  await stage(t, 'verification', async () => {
    await sri.go('Verifikasi usulan', 'Verifikasi', 'Tandai semua')
    await sri.send()
  })
  const doubted = await sri.page
    .locator('main .steps', { hasText: 'data perlu dicek', hasNotText: RICH })
    .all()
  assert.ok(doubted.length > 0)
  await sri.sees(`Tersimpan: ${poor.length - doubted.length} keluarga`)
  await count(t, 'apart: anomalies', async () => {
    for (const family of doubted) await family.locator('.pilih').first().click()
    await sri.send()
  })
  await sri.sees('1 keluarga perlu dilihat dulu', RICH, `saran: tidak layak ${TRUCK}`)
})

test('Sri finds that family eligible by mistake, and takes it back for all its members', async (t) => {
  const sri = await site.browserOf('Sri')
  await count(t, 'apart: a wrong "Layak", taken back', async () => {
    await sri.tick('Layak')
    await sri.send()
    await sri.sees(`Tersimpan: ${formatSize([rich])}`, 'Tidak ada yang menunggu di sini.')
    await sri.findFamily(RICH)
    await sri.sees(`semuanya, ${rich.anggota.length} orang · Layak`)
    await sri.go('Usulan')
    await sri.tick('Tarik kembali langkah terakhir')
    await sri.send({ sebab_ditarik: 'Salah tandai.' })
    await sri.go('Beranda')
    await sri.sees('Verifikasi usulan · 1 ')
    // back to where she stood before the mistake
    await sri.go('Verifikasi usulan', 'Verifikasi')
  })
})

test('Sri refuses the family as a whole, and Hendra confirms it', async (t) => {
  await stage(t, 'one refusal', async () => {
    const sri = await site.browserOf('Sri')
    await sri.go(RICH)
    await sri.send({ langkah: 'verifyUsulan.usul_tidak_layak', alasan: 'mampu', bukti: TRUCK })
    const hendra = await at(site, 'Hendra')
    await hendra.sees('Periksa penolakan usulan · 1 ')
    await hendra.go('Mulai dari yang paling mendesak')
    await hendra.tick('Tegaskan tidak layak')
    await hendra.send({ bukti: 'Catatan kunjungan.' })
  })
})

test('the regent reads the families’ names in the annex before he signs', async (t) => {
  await site.turnTo('2026-11-09')
  const hendra = await at(site, 'Hendra')
  await stage(t, 'freeze', async () => {
    await hendra.go('Kunci daftar')
    await hendra.send()
  })
  await hendra.sees(`Isi daftar ${formatSize(poor)}`)
  await stage(t, 'regent’s letter', async () => {
    await hendra.go('Cetak surat')
    const letter = await printLetter(hendra, '460/1/2026')
    assert.ok(readBoldText(letter.lampiran).join().includes(formatSize(poor)))
    // a line may break anywhere in a name
    const annex = readPlainText(letter.lampiran).join('').replaceAll(' ', '')
    const isNamed = ({ nama_lengkap }: { nama_lengkap: string }) =>
      annex.includes(nama_lengkap.replaceAll(' ', ''))
    assert.deepEqual(
      peopleOf(poor).filter((one) => !isNamed(one)),
      [],
    )
    assert.ok(!isNamed({ nama_lengkap: RICH }))
    await signLetter(site, 'usulan', letter)
  })
})

test('every member of the other families is handed over, and nobody of the refused one', async (t) => {
  await site.turnTo('2026-11-10')
  await stage(t, 'hand-over', async () => {
    const rows = parse<{ nik: string }>(await takeHandOver(site, 'usulan'), { columns: true, bom: true })
    const nikOf = (people: readonly { nik?: string | null }[]) => new Set(people.map(({ nik }) => nik))
    assert.deepEqual(nikOf(rows), nikOf(peopleOf(poor)))
    assert.equal(rows.length, peopleOf(poor).length)
  })
  await stage(t, 'its receipt', async () => {
    await copyReceipt(site, 'usulan', { nomor_dokumen: 'TT/1', tanggal_dokumen: '2026-11-10' })
    await agree(site, 'Catat penyerahan')
  })
  await (await site.browserOf('Nining')).sees(formatSize(poor))
})

test('December: the ministry’s answer lists them all', async (t) => {
  await site.turnTo('2026-12-02')
  const rows = peopleOf(poor).map(({ nik, nama_lengkap }) => `${nik},"${nama_lengkap}",Diterima\n`)
  await stage(t, 'ministry’s answer', async () => {
    const sri = await at(site, 'Sri')
    await sri.go('Kirim berkas jawaban')
    await sri.attach('berkas_jawaban', 'jawaban.csv', `NIK,Nama,Status\n${rows.join('')}`)
    await sri.send({
      cakupan: 'sebagian',
      program_jawaban: 'DTKS',
      wilayah: '3201',
      tanggal_jawaban: '2026-11-30',
    })
    await sri.send()
    await sri.sees(`Kasus yang terjawab ${rows.length} `)
    assert.doesNotMatch(await sri.read(), /tidak cocok|tetap menunggu/)
    await recordAnswer(site, sri, '12/HUK/2026')
  })
})

test('each family gets one letter, and one press records them all', async (t) => {
  const rina = await at(site, 'Rina')
  let letters: string[] = []
  await stage(t, 'letters', async () => {
    letters = (await printDecisions(site, 'Sri')).map((page) => page.replace(/ +/g, ' '))
    await (await at(site, 'Rina')).go('Serahkan surat')
    await rina.send()
  })
  assert.equal(letters.join().match(/Kabar untuk /g)?.length, families.length)
  assert.equal(letters.join().match(/3201 \w{4} \w{4} \d{6}/g)?.length, families.length)
  await rina.go('Lanjut')
  assert.doesNotMatch(await rina.read(), /Cetak \d+ surat/)
  const keyOf = (nama: string) => {
    const names = families
      .map(({ anggota }) => anggota.map((one) => one.nama_lengkap))
      .find((members) => members.includes(nama))
    return findTicket(letters, `(?:keluarga )?(?:${names?.join('|')})`)
  }
  await reads(site, keyOf('Nur Mawaddah Fadilah'), 'Status sekarang Baru masuk daftar calon penerima')
  const son = await reads(
    site,
    keyOf('Rendi Nurjaman'),
    'Status sekarang Belum memenuhi syarat',
    /anggota yang lahir tahun \d{4}: Belum memenuhi syarat/,
  )
  assert.doesNotMatch(await son.read(), /Memenuhi syarat|Salah tandai/)
})

test('the month took at most 200 clicks, choices and fields, apart from the visits’ answers and anomalies', (t) => {
  const all = addCounts(month)
  t.diagnostic(`the month of ${formatSize(families)}: ${formatCounts(all)}`)
  assert.equal(month.length, 12, 'every stage was played')
  assert.ok(countSteps(all) + 100 - families.length <= MOST_STEPS.month, formatCounts(all))
})

test('a wrong register file lists nobody and is taken back; the right one counts when the head has confirmed it', async (t) => {
  const lilis = await importRegister(site, 'keliru.csv', WRONG_REGISTER)
  await (await check(site, SARIYEM)).sees(NOT_FOUND)
  await count(t, 'apart: a register file, taken back', async () => {
    await lilis.go('Tarik kembali berkas')
    await lilis.send({ sebab_ditarik: 'Berkas desa lain.' })
    await lilis.sees('1 orang baru Keluar dari register')
    await lilis.send()
  })
  await site.work()
  const warga = await check(site, SARIYEM)
  await warga.sees(NOT_FOUND)
  await importRegister(site, 'siks.csv', REGISTER)
  await confirmImport(site)
  await (await check(site, { nama_lengkap: 'Karto Wiyono', hari: '2', bulan: '3', tahun: '1965' })).sees(
    LISTED,
  )
})

/** An officer records what somebody says about a person's life. */
async function recordNews(
  officer: string,
  nama: string,
  news: Readonly<Record<string, string>>,
): Promise<Clerk> {
  const clerk = await at(site, officer)
  await clerk.findFamily(nama)
  await clerk.go('Catat laporan kematian')
  await clerk.send(news)
  return clerk
}

async function recordDeath(nama: string): Promise<void> {
  const death = {
    arah: 'Orangnya sudah meninggal',
    bukti: 'Surat keterangan desa.',
    tanggal_meninggal: '2026-12-01',
  }
  await recordNews('Rina', nama, { ...death, sumber: 'Pemerintah desa' })
  await (await recordNews('Sri', nama, { ...death, sumber: 'Keluarganya' })).sees(
    'Orangnya tercatat meninggal.',
  )
  await site.work()
}

test('a wrong death is taken back: Ujang is the head again, and Euis is married', async (t) => {
  await recordDeath('Ujang Barnas')
  const dewi = await at(site, 'Dewi')
  await dewi.findFamily('Euis Kokom')
  await dewi.sees('Keluarga: 1 orang', 'Euis Kokom kepala keluarga')
  await dewi.go('Euis Kokom')
  await dewi.sees('Status kawin cerai mati')
  const alive = { arah: 'Orangnya masih hidup', sumber: 'Keluarganya', bukti: 'Ia datang sendiri.' }
  await count(t, 'apart: a death, taken back', () => recordNews('Sri', 'Ujang Barnas', alive))
  await site.work()
  await dewi.findFamily('Euis Kokom')
  await dewi.sees(
    'Keluarga: 2 orang',
    'Ujang Barnas kepala keluarga',
    'Euis Kokom istri',
    '2 dari 2 terdaftar',
  )
  await dewi.go('Euis Kokom')
  await dewi.sees('Status kawin kawin')
})

test('one member is ready for the list of PBI-JKN within 15 clicks, choices and fields', async (t) => {
  const counts = await count(t, 'one member for PBI-JKN', async () => {
    const dewi = await at(site, 'Dewi')
    await dewi.findFamily('Nur Mawaddah Fadilah')
    await dewi.go('Usulkan jaminan kesehatan anggotanya')
    await dewi.send({ sumber_pbi: 'Miskin dan terdaftar' })
    const sri = await at(site, 'Sri')
    await sri.go('Periksa calon', 'Nur Mawaddah Fadilah')
    await sri.tick('Berhak')
    await sri.send()
  })
  assert.ok(countSteps(counts) <= MOST_STEPS.pbi, formatCounts(counts))
  await (await at(site, 'Hendra')).sees('Kunci daftar')
})

test('her list goes to the ministry, and with it Karto’s death, but not Ujang’s', async (t) => {
  await recordDeath('Karto Wiyono')
  await count(t, 'the list of PBI-JKN, from freeze to receipt', async () => {
    const hendra = await at(site, 'Hendra')
    await hendra.go('Kunci daftar')
    await hendra.send()
    await hendra.go('Cetak surat')
    await signLetter(site, 'PBI-JKN', await printLetter(hendra, '460/2/2026'))
    await site.turnTo('2026-12-03')
    assert.match(await takeHandOver(site, 'PBI-JKN'), /"Nur Mawaddah Fadilah"/)
    await hendra.go('Kembali')
    const deaths = String(await hendra.download('mutasi.csv'))
    assert.match(deaths, /"Karto Wiyono".*"Meninggal".*"DTKS"/)
    assert.match(deaths, /"Karto Wiyono".*"Meninggal".*"BPNT".*Darsih Painem/)
    assert.doesNotMatch(deaths, /Ujang/)
    await copyReceipt(site, 'PBI-JKN', { nomor_dokumen: 'TT/2', tanggal_dokumen: '2026-12-03' })
    await agree(site, 'Catat penyerahan')
  })
})

test('a family walks in; Dewi enters it, and its receipt opens its case', async (t) => {
  const dewi = await at(site, 'Dewi')
  await count(t, 'a family of two at the counter', async () => {
    await dewi.go('Masukkan keluarga baru')
    await dewi.send({
      kode_desa: DESA,
      'anggota_keluarga.0.nama_lengkap': 'Wagiyem',
      'anggota_keluarga.1.nama_lengkap': 'Tole',
      'anggota_keluarga.1.hubungan': 'anak',
      program_keluarga: 'BPNT',
    })
  })
  await dewi.sees(
    'Tanda terima usulan',
    /Wagiyem Masuk daftar.* Tole Masuk daftar.* Program Sembako \(BPNT\)/,
  )
  await reads(site, await readTicket(dewi), 'Sudah sampai di petugas')
  await (await at(site, 'Budi')).sees('Kunjungi keluarga yang mengusulkan · 1 ')
})
