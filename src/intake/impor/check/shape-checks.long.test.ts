import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, beforeEach, test } from 'node:test'
import { sql } from 'kysely'
import { berkas, createDesk } from '../../../../test/support/files/berkas.ts'
import { textOf } from '../../../../test/support/files/berkas-doors.ts'
import { fieldsOf, findButton } from '../../../../test/support/files/impor.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { findBeda } from '../compare/beda-store.ts'
import { splitPrograms } from '../read/values/received-programs.ts'
import { readDisabilitas } from '../read/values/disability-words.ts'
import { listPairwise } from '../../../../test/support/pairwise.ts'

// Ordinary lists, sent by a clerk who answers red checks and passes over the rest.
const BANYUMAS = '3302'
const desk = await createDesk()
after(() => desk.close())
beforeEach(() => desk.testDb.owner.query('delete from susunan'))

type Sent = Parameters<typeof desk.send>[1]
type Answers = Record<string, string>

const sample = (name: string): string => berkas(`../berkas-5/${name}`)
const csv = (...lines: string[]): Sent => ({ name: 'daftar.csv', bytes: `${lines.join('\n')}\n` })
const nik = (n: number): string => `330216${41 + (n % 28)}03${50 + (n % 40)}${String(n).padStart(4, '0')}`
const register = (sent: Sent) => desk.send('register', sent, { wilayah: BANYUMAS, tanggal: '2026-10-01' })
const storedIn = async (kode_desa: string) =>
  (await desk.stored(BANYUMAS)).filter((one) => one.kode_desa === kode_desa)

/** The sheet of a new file, with these answers and none to its checks. */
async function open(door: 'register' | 'usulan' | 'desil', sent: Sent, answers: Answers = {}, isi?: string) {
  const impor_id = await desk.sendForm(door, sent, { wilayah: BANYUMAS, ...(isi && { isi }) })
  const sender = await desk.officer(door === 'usulan' ? 'operator_desa' : 'admin_kabkota', BANYUMAS)
  let page = (await desk.doors.request(sender, `/petugas/impor/${impor_id}/kolom`)).body
  const submit = (more: Answers) =>
    desk.doors.request(sender, `/petugas/impor/${impor_id}/kolom`, {
      type: 'application/x-www-form-urlencoded',
      payload: String(new URLSearchParams({ ...fieldsOf(page), ...more })),
    })
  if (Object.keys(answers).length > 0) page = (await submit({ ...answers, tampilkan: 'lagi' })).body
  return {
    impor_id,
    text: () => textOf(page),
    placeOf: (name: string) =>
      Number(
        Object.entries(fieldsOf(page))
          .find(([one, as]) => /^kolom\.\d/.test(one) && as === name)?.[0]
          .slice(6),
      ),
    count: (state: string) => page.split(`<li class="${state}"`).length - 1,
    async press(label: RegExp) {
      page = (await submit({ jawab: findButton(page, label) })).body
    },
    async choose(more: Answers) {
      page = (await submit({ ...more, tampilkan: 'lagi' })).body
    },
    async store() {
      const { statusCode, body } = await submit({})
      assert.equal(statusCode, 303, textOf(body))
      await desk.doors.finish(sender, impor_id)
      return textOf((await desk.doors.request(sender, `/petugas/impor/${impor_id}`)).body)
    },
  }
}

const openRecipients = (sent: Sent, more: Answers = {}) =>
  open('register', sent, { daftar: 'pkh', ...more }, 'penerima')

/** `isOfHeads`: the right values name only the heads. */
async function assertRecipients(number: string, kode_desa: string, isOfHeads = false): Promise<void> {
  const [head = '', ...lines] = readFileSync(sample(`bersih/${number}.csv`), 'utf8')
    .trim()
    .split(/\r?\n/)
  const at = head.split(',').indexOf('nik')
  const right = lines
    .filter((line) => line.endsWith(',ya'))
    .map((line) =>
      line
        .split(',')
        .slice(at, at + 2)
        .join(),
    )
  const stored = (await storedIn(kode_desa)).filter(({ bantuan }) => bantuan.includes('PKH'))
  const found = stored.filter((one) => !isOfHeads || (one.hubungan ?? 1) === 1)
  assert.deepEqual(found.map((one) => `${one.nik ?? ''},${one.nama_lengkap}`).toSorted(), right.toSorted())
}

test('a plain list of recipients needs no answer', async () => {
  await register(sample('awal/00.csv'))
  const sheet = await openRecipients(sample('00-kendali.xlsx'))
  assert.deepEqual([sheet.count('gagal'), sheet.count('perhatikan')], [0, 0])
  await sheet.store()
  await assertRecipients('00', '3302082001')
})

test('values that nobody has confirmed give no aid, and one press leaves out the former member', async () => {
  await register(sample('awal/01.csv'))
  const sheet = await openRecipients(sample('01-tidak-lagi-peserta.xlsx'))
  assert.equal(sheet.count('gagal'), 1)
  assert.match(sheet.text(), /Keikutsertaan Aktif \(5\) Tidak Aktif \(1\).*Semua 6 Perlu dilihat 6/)
  await sheet.press(/^Yang "Tidak Aktif": tidak ikut/)
  assert.match(sheet.text(), /5 baris ikut \(Penerima PKH\), 1 tidak/)
  assert.equal(sheet.count('gagal'), 0)
  await sheet.store()
  await assertRecipients('01', '3302082002')
})

test('the next file of that layout is asked only about a value that is new, or for another programme', async () => {
  const listOf = (first: number, ...values: string[]): Sent =>
    csv(
      'nik,nama_lengkap,kode_desa,Regu',
      ...values.map((value, n) => `${nik(first + n)},Warga ${'ABCDE'[n]}${first},3302162002,${value}`),
    )
  const sheet = await openRecipients(listOf(10, 'Dahlia', 'Dahlia', 'Melati'))
  await sheet.press(/^Melati/)
  await sheet.press(/^Benar: 2 baris ikut \(Penerima PKH\), 1 tidak/)
  await sheet.store()
  const same = await openRecipients(listOf(20, 'Dahlia', 'Melati', 'Dahlia'))
  assert.equal(same.count('gagal'), 0)
  assert.match(same.text(), /seperti di berkas sebelumnya: Regu "Melati".*3 Tidak ikut/)
  const grown = await openRecipients(listOf(30, 'Dahlia', 'Dahlia', 'Mawar'))
  assert.match(await grown.store(), /1 baris ditahan karena isinya belum dipastikan: baris 4/)
  const other = await openRecipients(listOf(40, 'Dahlia', 'Dahlia', 'Melati'), { daftar: 'bpnt' })
  assert.match(other.text(), /Semua 3 Perlu dilihat 3/)
})

test('a value that speaks against its row is held among many values too', async () => {
  const values = ['Keluar', ...Array.from('ABCDEFGHIJK', (one) => `Regu ${one}${one}`)]
  const rows = values.map((value, n) => `${nik(500 + n)},Warga Ramai,3302162002,${value}`)
  const sheet = await openRecipients(csv('nik,nama_lengkap,kode_desa,Keikutsertaan', ...rows))
  await sheet.press(/^Yang "Keluar": tidak ikut/)
  assert.match(sheet.text(), /11 baris ikut \(Penerima PKH\), 1 tidak/)
})

test('who was left out of one register is asked about again in the next', async () => {
  const listOf = (first: number): Sent =>
    csv(
      'nik,nama_lengkap,kode_desa,pkh,Regu',
      ...['Dahlia', 'Dahlia', 'Melati'].map(
        (regu, n) => `${nik(first + n)},Warga Lagi${first + n},3302162002,ya,${regu}`,
      ),
    )
  const sheet = await open('register', listOf(520))
  await sheet.press(/^Melati/)
  await sheet.press(/^Benar/)
  await sheet.store()
  assert.match((await open('register', listOf(530))).text(), /Semua 3 Perlu dilihat 1/)
})

test('a program is asked about such values, uses what a page has answered, and teaches nothing', async () => {
  const listOf = (from: number) =>
    csv(
      'nik,nama_lengkap,kode_desa,pkh,Regu',
      ...['Dahlia', 'Dahlia', 'Melati'].map(
        (regu, n) => `${nik(from + n)},Skrip ${regu}${from + n},3302162003,ya,${regu}`,
      ),
    )
  const send = async (from: number, jawaban = {}) =>
    (await desk.sendApi('register', listOf(from), { wilayah: BANYUMAS, jawaban })).tahap
  assert.deepEqual(
    [await send(50), await send(50, { 'periksa.isi': 'lewati' }), await send(53)],
    ['disusun', 'selesai', 'disusun'],
  )
  assert.equal((await storedIn('3302162003')).length, 3)
  await desk.sendPage('register', listOf(56), { wilayah: BANYUMAS })
  assert.equal(await send(53), 'selesai')
})

test('no card becomes a NIK', async () => {
  await register(sample('awal/02.csv'))
  const sheet = await openRecipients(sample('02-kk-di-kolom-nik.xlsx'), { kode_desa: '3302082003' })
  assert.match(sheet.text(), /Pada 5 baris, NIK sama dengan nomor KK.*Semua 5 Perlu dilihat 5/)
  await sheet.press(/^Itu nomor KK/)
  await sheet.store()
  await assertRecipients('02', '3302082003', true)
})

test('a NIK that fills the card’s column in one row holds that row only, and becomes no card', async () => {
  const rows = [`3302160101209999,${nik(60)},Punya Kartu`, `${nik(61)},${nik(61)},Tanpa Kartu`]
  const sheet = await open('register', csv('no_kk,nik,nama_lengkap', ...rows), { kode_desa: '3302162004' })
  assert.match(sheet.text(), /Semua 2 Perlu dilihat 1 Baru 1/)
  await sheet.press(/^Itu NIK/)
  await sheet.store()
  const stored = (await storedIn('3302162004')).map((one) => [one.nik, one.no_kk])
  assert.deepEqual(stored, [
    [nik(60), '3302160101209999'],
    [nik(61), null],
  ])
})

test('several answers with spaces between them are all stored', async () => {
  await (await open('usulan', sample('04-dua-disabilitas.csv'))).store()
  const stored = (await storedIn('3302082005')).map((one) => (one.disabilitas ?? []).toSorted().join(' '))
  assert.deepEqual(stored, ['fisik', 'fisik melihat', '', 'melihat mendengar'])
  const rows = [
    `${nik(70)},Kobo Satu,3302162005,tuna_netra tuna_daksa,pkh bpnt`,
    `${nik(71)},Kobo Dua,3302162005,2 4,pbi`,
  ]
  const kobo = csv('nik,nama_lengkap,kode_desa,disabilitas,bantuan', ...rows)
  await (await open('register', kobo, { 'kolom.4': 'program_diterima' })).store()
  const other = (await storedIn('3302162005')).map((one) =>
    [one.disabilitas?.toSorted(), one.bantuan.toSorted()].join(' '),
  )
  assert.deepEqual(other, ['melihat,mental PBI', 'fisik,melihat BPNT,PKH'])
  for (const cell of ['ada cacat fisik', 'Ya fisik', 'tuna netra 1'])
    assert.equal(readDisabilitas(cell), null)
  assert.deepEqual(splitPrograms('BLT Sembako'), [{ text: 'BLT Sembako', aid: undefined }])
})

test('RT and RW under unknown headings hold their rows until they are read', async () => {
  const sheet = await open('register', sample('05-rt-rw-tanpa-nama.csv'), { kode_desa: '3302082006' })
  assert.match(sheet.text(), /Perlu dijawab: .*"Lokasi".*Semua 9 Perlu dilihat 9/)
  await sheet.press(/^Baca "Lokasi"/)
  await sheet.store()
  const wards = (await storedIn('3302082006')).map(({ alamat }) => alamat?.match(/[1-9]/g)?.join() ?? '')
  assert.deepEqual(
    wards.toSorted(),
    ['1,1', '2,2', '4,1'].flatMap((one) => [one, one, one]),
  )
  for (const [head, cells, name] of [
    ['Satuan,Rukun', '004,01', 'rt'],
    ['Letak', '004/001', 'rt_rw'],
    ['Posisi', 'Kp. Sawah RT 3/7', 'alamat'],
  ] as const) {
    const rows = [80, 81].map((n) => `${nik(n)},Warga Letak${n},3302162006,${cells}`)
    const other = await open('register', csv(`nik,nama_lengkap,kode_desa,${head}`, ...rows))
    if (other.placeOf(name) !== 3) await other.press(/^Baca /)
    assert.deepEqual([other.placeOf(name), other.count('gagal')], [3, 0], head)
  }
})

test('whatever two people of a row are called, no name is stored under the other’s NIK unasked', async () => {
  const couples = ['Agus,Iis', 'Ujang,Dedeh', 'Kosasih,Neneng', 'Ikin,Tuminah'].map((two, n) => {
    const [he = '', she = ''] = two.split(',')
    return {
      A: `3302161${n}0470000${n}`,
      a: `${he} Rekapura`,
      B: `3302165${n}0575000${n}`,
      b: `${she} Rekanata`,
    }
  })
  const headings = [
    { A: 'NIK', a: 'Penanggung', B: 'NIK Istri', b: 'Nama' },
    { A: 'NIK', a: 'Nama Suami', B: 'Identitas', b: 'Nama Penerima' },
    { A: 'No KTP', a: 'Atas Rumah', B: 'NIK Ibu', b: 'Nama Lengkap' },
    { A: 'NIK', a: 'Pemilik', B: 'NIK Pengurus', b: 'Nama' },
  ]
  for (const [order, heads] of listPairwise(0, ['AaBb', 'aAbB', 'Aab', 'aAb', 'ABb'], headings)) {
    const keys = Array.from(order) as (keyof typeof heads)[]
    const lines = [heads, ...couples].map((one) => keys.map((key) => one[key]).join())
    const sheet = await open('register', csv(...lines), { kode_desa: '3302162007' })
    const [own, named] = ['nik', 'nama_lengkap'].map((name) => order[sheet.placeOf(name)])
    assert.ok(sheet.count('gagal') > 0 || own?.toLowerCase() === named, lines[0])
  }
})

test('rows that wait for two people to be told apart always have a line that asks', async () => {
  const rows = [0, 1, 2, 3].map(
    (n) => `3302161${n}0470000${n},Suami Ke${'abcd'[n]},3302165${n}0575000${n},Istri Ke${'efgh'[n]}`,
  )
  const sheet = await open('register', csv('NIK,Nama Suami,Identitas,Nama Penerima', ...rows), {
    kode_desa: '3302162007',
  })
  await sheet.press(/orangnya sama/)
  await sheet.press(/^Yang berlaku: NIK/)
  await sheet.press(/^"Nama Penerima" dan "Identitas"/)
  assert.match(sheet.text(), /Semua 4 Baru 4/)
})

test('one press takes the name that belongs to the NIK, and parents’ names need none', async () => {
  const rows = ['Agus Rekapura,Iis Rekanata', 'Ujang Rekaharja,Dedeh Rekasari'].map(
    (two, n) => `${nik(90 + n)},${two}`,
  )
  const sheet = await open('register', csv('NIK,Penanggung,Nama', ...rows), { kode_desa: '3302162008' })
  await sheet.press(/^"Penanggung" dan "NIK"/)
  await sheet.store()
  const names = (await storedIn('3302162008')).map(({ nama_lengkap }) => nama_lengkap)
  assert.deepEqual(names, ['Agus Rekapura', 'Ujang Rekaharja'])
  const plain = [92, 93].map((n) => `Anak Nomor${n},${nik(n)},Bapak ${n > 92 ? 'Karta' : 'Suma'}`)
  const parents = await open('register', csv('Nama,NIK,Nama Ayah', ...plain), { kode_desa: '3302162008' })
  assert.equal(parents.count('gagal'), 0)
  const named = rows.map((row) => row.replace(/^(\d+),([^,]+)/, '$2,$1'))
  const owned = await open('register', csv('Kepala Keluarga,NIK KPM,Nama KPM', ...named), {
    kode_desa: '3302162008',
  })
  assert.equal(owned.count('gagal'), 0)
})

test('proposals of most of a village wait, and can become its residents', async () => {
  const listOf = (count: number): Sent =>
    csv(
      'nik,nama_lengkap,kode_desa',
      ...Array.from({ length: count }, (_, n) => `${nik(100 + n)},Warga Desa,3302162009`),
    )
  assert.equal((await open('usulan', listOf(30))).count('gagal'), 0)
  const whole = await open('usulan', listOf(300))
  assert.match(whole.text(), /Perlu dijawab: Berkas ini mengusulkan 300 orang.*Perlu dilihat 300/)
  await whole.press(/^Ini daftar penduduk/)
  assert.match(whole.text(), /Teruskan berkas ini/)
  await register(listOf(40))
  const most = await open('usulan', listOf(31))
  await most.press(/^Usulkan 31 orang/)
  assert.equal(most.count('gagal'), 0)
})

test('the upload form preselects no purpose, and a list of deciles with amounts is not called payments', async () => {
  const { body } = await desk.doors.request(await desk.officer('admin_kabkota', BANYUMAS), '/petugas/impor')
  assert.match(body, /<input(?=[^>]*name="isi")[^>]* required/)
  assert.doesNotMatch(body, /<input(?=[^>]*name="isi")[^>]* checked/)
  const sheet = await open('desil', csv('No KK,Kelompok,Nominal', '3302160101209999,2,600000'))
  assert.doesNotMatch(sheet.text(), /Tampaknya: Laporan pembayaran/)
})

test('unread columns that may hold a fact share one line, and a press reads one', async () => {
  const rows = ['LOR', 'LOR', 'KIDUL', 'KIDUL'].map((side, n) => {
    const card = `330216150312099${side.length}`
    return `${card},${nik(900 + n)},Warga ${'ABCD'[n]} Lestari,Jalan Mawar ${side.length},KARANG ${side},SD/SEDERAJAT,SLTP/SEDERAJAT`
  })
  const file = csv('noKK,nik,namaLengkap,alamat,daerah,pend_kk,pend_ditempuh', ...rows)
  const sheet = await open('register', file, { kode_desa: '3302162010' })
  assert.match(sheet.text(), /Perlu dijawab: Dusun belum dibaca.*Tidak dibaca: "pend_kk", "pend_ditempuh"\./)
  assert.equal(sheet.count('perhatikan'), 1)
  await sheet.press(/^Baca "daerah" sebagai Dusun/)
  await sheet.press(/^Baca "pend_kk" sebagai Pendidikan/)
  assert.deepEqual([sheet.placeOf('dusun'), sheet.placeOf('pendidikan'), sheet.count('gagal')], [4, 5, 0])
})

const VILLAGE = { kode_desa: '3302162010' }
const GIVEN = ['Satem', 'Darsih', 'Tumini', 'Ruminah', 'Kasiyem', 'Suwarti']
/** A row for each of `rests`, behind a NIK and a name. */
const rowsOf = (first: number, family: string, ...rests: string[]): string[] =>
  rests.map((rest, n) => `${nik(first + n)},${GIVEN[n]} ${family},${rest}`)
const aidOf = async (family: string): Promise<string[]> =>
  (await desk.stored(BANYUMAS))
    .filter(({ nama_lengkap }) => nama_lengkap.endsWith(family))
    .map(({ nama_lengkap, bantuan }) => `${nama_lengkap.split(' ')[0]} ${bantuan.join()}`)
    .toSorted()
const sectioned = (...between: string[]): Sent => {
  const [head, rows] = [
    'NIK,Nama Calon Penerima,Periode',
    rowsOf(1000, 'Sastra', '2026', '2026', '2026', '2026'),
  ]
  return csv('Dusun: Krajan', head, ...rows.slice(0, 2), ...between, head, ...rows.slice(2))
}

test('counts before a new section hold nobody, the only names are read, and the hamlets are named', async () => {
  for (const title of ['Dusun: Kalisari', 'Dusun Kalisari']) {
    const sheet = await open('register', sectioned('Layak: 2 orang | Tidak Layak: 1 orang', title), VILLAGE)
    assert.deepEqual([sheet.count('gagal'), sheet.placeOf('nama_lengkap')], [0, 1])
    assert.doesNotMatch(sheet.text(), /Perlu dilihat/)
    assert.match(sheet.text(), /Judul "Dusun: Krajan", "Dusun:? Kalisari" tidak dimasukkan ke alamat/)
  }
})

test('a title that holds its rows is red, and a press decides them', async () => {
  const sheet = await open('register', sectioned('Tidak Layak: 2 orang', 'Dusun: Kalisari'), VILLAGE)
  assert.match(sheet.text(), /Perlu dijawab: 2 orang di bawah baris 5.*Perlu dilihat 2/)
  await sheet.press(/^Tidak dibaca/)
  assert.deepEqual([sheet.count('gagal'), sheet.count('perhatikan')], [0, 0])
  await sheet.store()
  assert.deepEqual(await aidOf('Sastra'), ['Darsih ', 'Satem '])
})

test('an unknown status of life is red, and a press gives its meaning', async () => {
  const rows = rowsOf(1010, 'Wana', 'hidup', 'merantau')
  const sheet = await open('register', csv('nik,nama_lengkap,status_dasar', ...rows), VILLAGE)
  assert.match(sheet.text(), /Perlu dijawab: Kata yang belum dikenal: "merantau"/)
  await sheet.press(/^"merantau": .*hidup/i)
  assert.equal(sheet.count('gagal'), 0)
})

test('a title or a column that names another village gets one line with both', async () => {
  const both = /menyebut desa "Pekuncen", tetapi orangnya dicatat di "Pasiraman Kidul, Pekuncen"/
  const titled = (desa: string): Sent =>
    csv(`Desa ${desa}`, 'NIK,Nama,RT', ...rowsOf(1020, 'Tirta', '1', '2'))
  assert.match((await open('register', titled('Pekuncen'), VILLAGE)).text(), both)
  assert.equal((await open('register', titled('Pasiraman Kidul'), VILLAGE)).count('perhatikan'), 0)
  const coded = csv('NIK,Nama,kode_desa,Desa/Kelurahan', ...rowsOf(1020, 'Tirta', '3302162010,Pekuncen'))
  assert.match((await open('register', coded)).text(), both)
})

const APPLICATIONS = ['Disetujui,Admin,-', 'Ditolak,Admin,Sudah mampu', 'Diajukan,-,-', 'Disetujui,Admin,-']
const applications = (first: number, family: string): Sent =>
  csv(
    'NIK / Nomor KK,Nama Penerima,Status Permohonan,Diverifikasi Oleh,Catatan Verifikasi',
    ...rowsOf(first, family, ...APPLICATIONS),
  )

test('the confirming button stores what it shows, and no refusal', async () => {
  const sheet = await openRecipients(applications(1030, 'Candra'), VILLAGE)
  assert.deepEqual([sheet.count('gagal'), sheet.placeOf('nik')], [1, 0])
  assert.match(sheet.text(), /tidak mengerti isi 2 kolom/)
  await sheet.press(/^Benar: 3 baris ikut \(Penerima PKH\), 1 tidak/)
  await sheet.store()
  assert.deepEqual(await aidOf('Candra'), ['Ruminah PKH', 'Satem PKH', 'Tumini PKH'])
})

test('a second button leaves out all whose status does not say yes', async () => {
  const sheet = await openRecipients(applications(1040, 'Wikarta'), VILLAGE)
  assert.match(sheet.text(), /Benar: 3 baris ikut.*Yang [^:]*"Diajukan"/)
  await sheet.press(/^Yang .*"Ditolak", "Diajukan": tidak ikut/)
  await sheet.store()
  assert.deepEqual(await aidOf('Wikarta'), ['Ruminah PKH', 'Satem PKH'])
  const rows = rowsOf(1050, 'Mulya', 'Aktif', 'Dicabut', 'Aktif', 'Nonaktif', 'Aktif')
  const members = await openRecipients(csv('NIK,Nama,Status', ...rows), VILLAGE)
  assert.deepEqual([members.count('gagal'), members.count('perhatikan')], [1, 0])
  assert.match(members.text(), /Yang "Nonaktif": tidak ikut.*Yang "Nonaktif", "Dicabut"/)
  await members.press(/^Yang "Nonaktif", "Dicabut": tidak ikut/)
  await members.store()
  assert.deepEqual(await aidOf('Mulya'), ['Kasiyem PKH', 'Satem PKH', 'Tumini PKH'])
})

test('numbers that may be cards are not read as NIKs until the clerk presses for it', async () => {
  const rows = GIVEN.map((nama, n) => `${n > 0 ? `330216090564077${n}` : '3302161503120770'},${nama} Kerta`)
  const sheet = await openRecipients(csv('NIK / Nomor KK,Nama', ...rows), VILLAGE)
  await sheet.press(/^Baca "NIK \/ Nomor KK" sebagai NIK/)
  assert.deepEqual([sheet.count('gagal'), sheet.placeOf('nik')], [0, 0])
})

test('facts of residents, places, deciles and an address with its ward raise no question', async () => {
  const facts = rowsOf(1060, 'Sari', 'YA,YA,LANSIA', 'TIDAK,YA,BUKAN LANSIA', 'TIDAK,TIDAK,BUKAN LANSIA')
  assert.equal((await open('register', csv('NIK,Nama,PKH,P3KE,Lansia', ...facts), VILLAGE)).count('gagal'), 0)
  const ended = rowsOf(1060, 'Sari', 'YA,Aktif', 'YA,Dicabut', 'TIDAK,Aktif')
  assert.equal(
    (await open('register', csv('NIK,Nama,PKH,Keikutsertaan', ...ended), VILLAGE)).count('gagal'),
    1,
  )
  const ranks = rowsOf(1070, 'Dipa', 'Blok Manis,1', 'Blok Pahing,3', 'Blok Manis,2')
  assert.equal((await open('desil', csv('NIK,Nama,Blok,Desil', ...ranks))).count('gagal'), 0)
  const rests = [1, 2, 1].map((n) => `3302162010,Dusun Krajan RT 00${n}/002,Desil ${n}`)
  const head = 'NIK,Nama,kode_desa,Alamat / RT,Skor Desil / Keterangan'
  const proposed = await open('usulan', csv(head, ...rowsOf(1080, 'Purwa', ...rests)))
  assert.deepEqual(
    [proposed.count('gagal'), proposed.count('perhatikan'), proposed.placeOf('alamat')],
    [0, 0, 3],
  )
})

test('no ready-made button drops the very poor, or proposals under review', async () => {
  const rests = ['sangat_miskin,aktif', 'miskin,graduasi', 'sangat_miskin,nonaktif', 'miskin,aktif']
  const head = 'NIK,Nama,kategori_ekonomi,status_kepesertaan'
  const members = await openRecipients(csv(head, ...rowsOf(1100, 'Yuda', ...rests)), VILLAGE)
  await members.press(/^Yang /)
  await members.store()
  assert.deepEqual(await aidOf('Yuda'), ['Ruminah PKH', 'Satem PKH'])
  const states = ['Diajukan', 'Dalam Verifikasi', 'Disetujui', 'Ditolak', 'Diajukan', 'Dibatalkan']
  const rows = rowsOf(1110, 'Ganda', ...states.map((one) => `3302162010,${one}`))
  const proposed = await open('usulan', csv('NIK,Nama,kode_desa,Status', ...rows))
  assert.doesNotMatch(proposed.text(), /Yang [^:]*"(Diajukan|Dalam Verifikasi)"/)
  await proposed.press(/^Benar: 4 baris ikut \(Diusulkan\), 2 tidak/)
})

test('the only names and NIKs are read wherever they stand, unless they are somebody else’s', async () => {
  const placesIn = async (head: string): Promise<number[]> => {
    const rows = GIVEN.map((nama, n) => `${nama} Wirya,${n + 1},${nik(1120 + n)},${GIVEN[5 - n]} Utusan`)
    const sheet = await open('register', csv(`${head},RT`, ...rows.map((row) => `${row},1`)), VILLAGE)
    return ['nama_lengkap', 'nik'].map(sheet.placeOf)
  }
  for (const head of [
    'Nama Calon Penerima,RW,NIK Calon Penerima,Pengusul',
    'Penerima,RW,NIK,Dibuat Oleh',
    'Nama Alternatif,RW,NIK Pengurus,Petugas Survei',
  ])
    assert.deepEqual(await placesIn(head), [0, 2], head)
  for (const head of ['Pengusul,RW,NIK,Petugas', 'Nama Sekolah,RW,NIK,Dibuat Oleh'])
    assert.deepEqual(await placesIn(head), [Number.NaN, 2], head)
  assert.deepEqual(await placesIn('Nama,RW,NIK Ayah,Petugas'), [0, Number.NaN])
})

test('a second address is offered where the first has gaps, and a status is no hamlet', async () => {
  const openFamilies = (head: string, ...rests: string[]) => {
    const cells = [0, 0, 1, 1].map((n) => `330216150312088${n},1,2,${rests[n]}`)
    return open('register', csv(`NIK,Nama,No KK,RT,RW,${head}`, ...rowsOf(1130, 'Wangsa', ...cells)), VILLAGE)
  }
  const head = 'Alamat Tetap (KK),Alamat Domisili'
  const gaps = await openFamilies(head, 'Jl. Mawar 2,-', 'Jl. Melati 7,Jl. Kenanga 9')
  await gaps.press(/^Baca "Alamat Tetap \(KK\)" sebagai Alamat/)
  assert.deepEqual([gaps.placeOf('alamat'), gaps.count('perhatikan')], [5, 0])
  const full = await openFamilies(head, 'Jl. Mawar 2,Jl. Dahlia 1', 'Jl. Melati 7,Jl. Kenanga 9')
  const status = await openFamilies('Alamat,Status Domisili', 'Jl. Mawar 2,Tetap', 'Jl. Melati 7,Sementara')
  for (const sheet of [full, status]) assert.doesNotMatch(sheet.text(), /Baca "/)
})

test('"NIK KK" beside a NIK is the card unless it may be a head’s NIK, and "belum ada NIK" is no number', async () => {
  const listOf = (number: (n: number) => string): Sent =>
    csv(
      'NIK KTP,Nama,NIK KK',
      ...rowsOf(1100, 'Wirya', number(1), number(2), number(3)),
      `Belum ada NIK,Bayi Wirya,${number(1)}`,
    )
  assert.ok(
    Number.isNaN(
      (
        await open(
          'register',
          listOf((n) => `33021601017000${n}1`),
          VILLAGE,
        )
      ).placeOf('no_kk'),
    ),
  )
  const sheet = await open(
    'register',
    listOf((n) => `33021601031500${n}1`),
    VILLAGE,
  )
  assert.deepEqual([sheet.placeOf('no_kk'), sheet.count('gagal')], [2, 0])
  await sheet.store()
  const baby = (await desk.stored(BANYUMAS)).find(({ nama_lengkap }) => nama_lengkap === 'Bayi Wirya')
  assert.equal(baby?.nik ?? null, null)
  assert.equal(baby?.no_kk, '3302160103150011')
})

const peopleOf = async (family: string) =>
  (await desk.stored(BANYUMAS)).filter(({ nama_lengkap }) => nama_lengkap.endsWith(family))

test('hamlets that are named like villages put nobody into those', async () => {
  const listOf = (...places: string[]): Sent => csv('NIK,Nama,Daerah', ...rowsOf(1200, 'Dukuh', ...places))
  const villages = await open('register', listOf('Krajan', 'Cikawung', 'Krajan'))
  assert.deepEqual([villages.count('gagal'), villages.placeOf('nama_desa')], [0, 2])
  const sheet = await open('register', listOf('Krajan', 'Kalisari', 'Krajan'))
  assert.match(sheet.text(), /Perlu dijawab: Dusun belum dibaca.*Semua 3 Perlu dilihat 3/)
  await sheet.press(/^Baca "Daerah" sebagai Dusun/)
  await sheet.choose(VILLAGE)
  await sheet.store()
  const homes = (await peopleOf('Dukuh')).map(({ kode_desa, alamat }) => `${kode_desa} ${alamat}`)
  assert.match(homes.join(), /^3302162010 .*Kalisari,3302162010 .*Krajan,3302162010 .*Krajan$/)
})

test('hamlets under any heading wait for a press, and other facts of residents do not', async () => {
  const openWith = (head: string, ...rests: string[]) =>
    open('register', csv(`NIK,Nama,${head}`, ...rowsOf(1210, 'Jaga', ...rests)), VILLAGE)
  for (const [head = '', ...rests] of [
    ['Jaga', 'Jaga 1', 'Jaga II', 'Jaga 1'],
    ['Letak', 'Dusun Manis', 'Kampung Baru', 'Dusun Manis'],
  ]) {
    const sheet = await openWith(head, ...rests)
    await sheet.press(/^Baca .* sebagai Dusun/)
    assert.deepEqual([sheet.placeOf('dusun'), sheet.count('gagal')], [2, 0], head)
  }
  const plain = await openWith('Agama,Nomor RT', 'Islam,1', 'Kristen,2', 'Islam,2')
  assert.deepEqual([plain.placeOf('rt'), plain.count('gagal')], [3, 0])
})

test('an unknown relation in several rows waits, and a single slip does not', async () => {
  const openWith = (first: number, ...relations: string[]) => {
    const rests = relations.map((one, n) => `33021615031${first}${n >> 1},${one}`)
    return open('register', csv('NIK,Nama,No KK,SHDK', ...rowsOf(first, `Rabi${first}`, ...rests)), VILLAGE)
  }
  const slip = await openWith(1220, 'Kepala Keluarga', 'Aank', 'Kepala Keluarga', 'Anak')
  assert.deepEqual([slip.count('gagal'), slip.count('perhatikan')], [0, 1])
  const sheet = await openWith(1230, 'Kepala Keluarga', 'Momongan', 'Kepala Keluarga', 'Momongan')
  assert.match(sheet.text(), /Perlu dijawab: Kata yang belum dikenal: "Momongan".*Perlu dilihat 2/)
  await sheet.press(/^"Momongan": anak/)
  await sheet.store()
  assert.deepEqual((await peopleOf('Rabi1230')).map(({ hubungan }) => hubungan).toSorted(), [1, 1, 4, 4])
  const kept = await openWith(1240, 'Kepala Keluarga', 'Anggota Lama', 'Kepala Keluarga', 'Anggota Lama')
  await kept.press(/simpan tanpa hubungan keluarga/)
  await kept.store()
  assert.equal((await peopleOf('Rabi1240')).length, 4)
  const next = await openWith(1250, 'Kepala Keluarga', 'Anggota Lama', 'Kepala Keluarga', 'Anggota Lama')
  assert.equal(next.count('gagal'), 0)
})

test('a column that ticks the heads of families is read', async () => {
  const rests = ['Ya', 'Tidak', 'Ya', 'Tidak'].map((tick, n) => `330216150312077${n >> 1},${tick}`)
  const file = csv('NIK,Nama,No KK,Kepala Keluarga', ...rowsOf(1260, 'Sirah', ...rests))
  await (await open('register', file, VILLAGE)).store()
  const heads = (await peopleOf('Sirah')).map(({ nama_lengkap, hubungan }) => `${nama_lengkap[0]}${hubungan}`)
  assert.deepEqual(heads, ['Dnull', 'Rnull', 'S1', 'T1'])
})

test('one press gives several unknown statuses their meanings', async () => {
  const rows = rowsOf(1270, 'Lawang', 'aktif', 'masuk', 'keluar', 'meninggal', 'aktif', 'aktif')
  const sheet = await open('register', csv('NIK,Nama,Status', ...rows), VILLAGE)
  await sheet.press(/^"masuk": hidup\. "keluar": pindah/)
  assert.doesNotMatch(sheet.text(), /menunggu/)
  await sheet.store()
  assert.deepEqual(await aidOf('Lawang'), ['Darsih ', 'Kasiyem ', 'Satem ', 'Suwarti '])
})

test('the new person of a list whose others live in one village lives there too, and no signer or total is a person', async () => {
  const rows = rowsOf(1280, 'Tangga', '1', '1', '2', '2', '3', '3')
  await register(csv('nik,nama_lengkap,rt,kode_desa', ...rows.slice(1).map((row) => `${row},3302162011`)))
  const foot = [
    'Ringkasan,Total: 6 orang,,',
    ',Mengetahui,,',
    ',Wali Nagari,,"Operator,"',
    ',,Tugiyo Tangga,Sarno',
  ]
  const sheet = await openRecipients(
    csv('No,NIK,Nama,RT', ...rows.map((row, n) => `${n + 1},${row}`), ...foot),
  )
  assert.match(sheet.text(), /Desa orang baru.*Semua 6 /)
  await sheet.store()
  const stored = (await peopleOf('Tangga')).map(({ kode_desa, bantuan }) => `${kode_desa} ${bantuan.join()}`)
  assert.deepEqual(stored, Array(6).fill('3302162011 PKH'))
  const half = await openRecipients(csv('NIK,Nama,RT', ...rows, ...rowsOf(1290, 'Anyar', '1', '1', '1')))
  assert.match(half.text(), /Perlu dijawab: 3 orang belum cocok/)
  const sectioned = csv('NIK,Nama,RT', ...rows, 'Cikawung', `${nik(1299)},Warga Jauh,1`)
  assert.match((await openRecipients(sectioned)).text(), /1 orang belum cocok/)
  const others = rows.map((row) => `${row},Jl. Mawar`)
  for (const far of [
    `${nik(1299)},Warga Jauh,1,Desa Cikawung RT 2`,
    '3302204101700001,Warga Jauh,1,Jl. Mawar',
  ])
    assert.match(
      (await openRecipients(csv('NIK,Nama,RT,Alamat', ...others, far))).text(),
      /1 orang belum cocok/,
    )
})

test('a list of moves keeps their days, and the villages that they went to hold nobody unasked', async () => {
  const known = rowsOf(1300, 'Lunga', '3302162012', '3302162012')
  await register(csv('nik,nama_lengkap,kode_desa', ...known))
  const rows = rowsOf(1300, 'Lunga', 'Kober,07/09/2026', 'Dukuhturi,18/09/2026')
  const sheet = await open('register', csv('NIK,Nama,Kelurahan,Tanggal Pindah', ...rows), {}, 'pergi')
  assert.match(sheet.text(), /Perlu dijawab: Desanya belum diketahui: "Dukuhturi/)
  await sheet.press(/^Kolom itu bukan tempat tinggal/)
  assert.deepEqual([sheet.count('gagal'), sheet.count('perhatikan')], [0, 0])
  await sheet.store()
  const found = await runAct(desk.deps, await desk.officer('verifikator', BANYUMAS), (act) =>
    findBeda(act, sql`b.impor_id = ${sheet.impor_id} order by b.baris`),
  )
  const events = found.map(({ hal, menjadi }) => `${hal} ${menjadi.tanggal_pindah}`)
  assert.deepEqual(events, ['pindah 2026-09-07', 'pindah 2026-09-18'])
  const came = csv(
    'Daftar Pindah Datang',
    'NIK,Nama,Tanggal Pindah',
    ...rows.map((row) => row.replace(/,\w+(?=,\d)/, '')),
  )
  assert.doesNotMatch((await open('register', came, {}, 'pergi')).text(), /dilaporkan pindah/)
})

test('the proposer is not proposed in place of the person', async () => {
  const rows = GIVEN.map((nama, n) => `${nama} Usul,${GIVEN[5 - n]} Kadus,${nik(1310 + n)}`)
  const sheet = await open('usulan', csv('Nama,Pengusul,NIK Pengusul', ...rows), VILLAGE)
  assert.deepEqual(['nama_lengkap', 'nik'].map(sheet.placeOf), [0, Number.NaN])
  assert.match(sheet.text(), /Perlu dijawab: 6 nomor 16 angka di kolom "NIK Pengusul" tidak dibaca/)
})

test('a yes or no beside the kinds of disability is offered only where it says more', async () => {
  const openWith = (...rests: string[]) =>
    open(
      'usulan',
      csv('NIK,Nama,Status Disabilitas,Jenis Disabilitas', ...rowsOf(1320, 'Netra', ...rests)),
      VILLAGE,
    )
  assert.doesNotMatch((await openWith('Iya,Tuna daksa', 'Tidak,', 'Tidak,')).text(), /Tidak dibaca: /)
  assert.match((await openWith('Iya,Tuna daksa', 'Iya,', 'Tidak,')).text(), /Tidak dibaca: "Status Dis/)
})

test('registered cards in the only column of numbers become no NIKs, and a hidden family’s card tells nothing', async () => {
  const cards = ['3302161503120661', '3302161503120662']
  const heads = rowsOf(1330, 'Kartu', ...cards.map((card) => `${card},kepala keluarga`))
  await (await open('register', csv('nik,nama_lengkap,no_kk,hubungan_keluarga', ...heads), VILLAGE)).store()
  const rows = cards.map((card, n) => `${card},${GIVEN[n]} Kartu`)
  const mixed = await openRecipients(csv('NIK,Nama', `${nik(1335)},Warga Ber-NIK`, ...rows), VILLAGE)
  assert.match(mixed.text(), /Perlu dijawab: Kolom "NIK" memuat nomor .* Tulis NIK.*Semua 3 Perlu dilihat 2/)
  assert.match((await openRecipients(csv('NIK,Nama,No KK', ...rows), VILLAGE)).text(), /memuat nomor/)
  const sheet = await openRecipients(csv('NIK,Nama', ...rows), VILLAGE)
  await sheet.press(/^Baca "NIK" sebagai Nomor KK/)
  assert.deepEqual([sheet.placeOf('no_kk'), sheet.count('gagal')], [0, 0])
  const { rows: people } = await desk.testDb.owner.query(
    `select individu_id from individu where nama_lengkap like '% Kartu' and kode_desa = '3302162010'`,
  )
  await runAct(desk.deps, await desk.officer('verifikator', BANYUMAS), async (act) => {
    for (const { individu_id } of people)
      await sealIndividu(act, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' })
  })
  assert.equal((await openRecipients(csv('NIK,Nama', ...rows), VILLAGE)).count('gagal'), 0)
})

test('a village that every address names is not asked for', async () => {
  const openAt = (...villages: string[]) =>
    open(
      'register',
      csv(
        'NIK,Nama,Alamat',
        ...rowsOf(1340, 'Omah', ...villages.map((one, n) => `"Jl. Mawar ${n}, Desa ${one}, Kec. Pekuncen"`)),
      ),
    )
  assert.match((await openAt('Cikawung', 'Cikawung')).text(), /Desa Cikawung, Pekuncen.*Semua 2 Baru 2/)
  assert.match((await openAt('Cikawung', 'Krajan')).text(), /Semua 2 Perlu dilihat 2/)
  const moved = csv('NIK,Nama,Alamat', ...rowsOf(1340, 'Omah', '"Desa Cikawung, Kec. Pekuncen"'))
  assert.doesNotMatch((await open('register', moved, {}, 'pergi')).text(), /Cikawung, Pekuncen/)
  const hamlets = csv('NIK,Nama,Alamat', ...rowsOf(1340, 'Omah', 'Ds. Krajan RT 01', 'Ds. Krajan RT 02'))
  assert.match((await open('register', hamlets)).text(), /Semua 2 Perlu dilihat 2/)
})

test('remarks with gaps are not taken for the column of verdicts', async () => {
  const rests = ['Aktif,Tahap 3', 'Nonaktif,-', 'Dicabut,Sudah mampu', 'Aktif,Ganti kartu', 'Aktif,-']
  const sheet = await openRecipients(
    csv('NIK,Nama,Status,Keterangan', ...rowsOf(1350, 'Sela', ...rests)),
    VILLAGE,
  )
  assert.doesNotMatch(sheet.text(), /Yang [^:]*"Ganti kartu"/)
  assert.match(sheet.text(), /Yang [^:]*"Dicabut"/)
})

test('who is only proposed gets no aid unasked, and a proposal’s unknown programme is named', async () => {
  const rows = rowsOf(1360, 'Calon', 'Aktif', 'Usulan Baru', 'Aktif')
  const sheet = await openRecipients(csv('NIK,Nama,Status', ...rows), VILLAGE)
  assert.match(sheet.text(), /Perlu dijawab: .*Semua 3 Perlu dilihat 1/)
  const programs = rowsOf(
    1360,
    'Calon',
    'Program Keluarga Harapan (PKH)',
    'Belum Ditentukan',
    'DTSEN',
    'PKH Lansia',
    'Bantuan Langsung Tunai Desa',
  )
  const proposed = await open('usulan', csv('NIK,Nama,Program', ...programs), VILLAGE)
  assert.match(proposed.text(), /Program "Belum Ditentukan", "PKH Lansia" tidak dikenal/)
})
