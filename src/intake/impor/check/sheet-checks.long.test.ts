import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { berkas, createDesk, listOpen } from '../../../../test/support/files/berkas.ts'
import { sql } from 'kysely'
import { runAct } from '../../../platform/audit/act.ts'
import { hashWord } from '../../../core/table/table-words.ts'
import { findBeda } from '../compare/beda-store.ts'
import { findBundles } from '../../../benefits/pembayaran/catatan/catatan-store.ts'
import { confirmCatatan } from '../../../benefits/pembayaran/catatan/decide-catatan.ts'
import { continueImpor } from '../impor-jobs.ts'
import { actor } from '../../../../test/support/regency.ts'
import { xlsxOf } from '../../../../test/support/aid/invented-lists.ts'
import { textOf } from '../../../../test/support/files/berkas-doors.ts'
import { fieldsOf } from '../../../../test/support/files/impor.ts'
import { wordField } from '../susunan/apply-answers.ts'

const BANYUMAS = '3302'
const DESA = '3302162002'
const desk = await createDesk()
after(() => desk.close())

type Sent = Parameters<typeof desk.send>[1]
type Answers = Record<string, string>

const sample = (name: string): string => berkas(`../berkas-4/${name}`)
const csv = (...lines: string[]): Sent => ({ name: 'daftar.csv', bytes: `${lines.join('\n')}\n` })
const nik = (n: number): string => `330216${41 + (n % 28)}03${50 + (n % 40)}${String(n).padStart(4, '0')}`
const sending = (jawaban: Answers) => ({ wilayah: BANYUMAS, tanggal: '2026-11-21', jawaban })
const sendPage = (sent: Sent, jawaban: Answers = {}) => desk.sendPage('register', sent, sending(jawaban))
const register = (sent: Sent) => desk.send('register', sent, { wilayah: BANYUMAS, tanggal: '2026-10-01' })
/** The sheet with these answers. It stores nothing. */
const look = async (sent: Sent, jawaban: Answers = {}) =>
  (await sendPage(sent, { ...jawaban, tampilkan: '.1.' })).text
const storedIn = async (kode_desa: string) =>
  (await desk.stored(BANYUMAS)).filter((one) => one.kode_desa === kode_desa)

async function namesOf(...numbers: number[]): Promise<string[]> {
  const stored = await storedIn(DESA)
  return numbers.map((n) => stored.flatMap((one) => (one.nik === nik(n) ? one.nama_lengkap : [])).join())
}

async function answerLater(impor_id: string, answers: Answers): Promise<void> {
  const admin = await desk.officer('admin_kabkota', BANYUMAS)
  const at = `/petugas/impor/${impor_id}/kolom`
  const { body } = await desk.doors.request(admin, at)
  const payload = String(new URLSearchParams({ ...fieldsOf(body), ...answers }))
  const { headers } = await desk.doors.request(admin, at, {
    type: 'application/x-www-form-urlencoded',
    payload,
  })
  await desk.doors.finish(admin, String(headers.location).split('/').at(-1) ?? '')
}

async function readResult(impor_id: string): Promise<string> {
  const admin = await desk.officer('admin_kabkota', BANYUMAS)
  const { body } = await desk.doors.request(admin, `/petugas/impor/${impor_id}/hasil.csv`)
  assert.doesNotMatch(body, /KABAR_PERGI|TANPA_NAMA|BUKAN_PENDUDUK/)
  return body
}

async function listEvents(impor_id: string): Promise<string[]> {
  const found = await runAct(desk.deps, await desk.officer('verifikator', BANYUMAS), (act) =>
    findBeda(act, sql`b.impor_id = ${impor_id} and b.tenggat is not null order by b.baris`),
  )
  return found.map(({ hal, menjadi }) => `${hal} ${menjadi.tanggal_meninggal ?? '-'}`)
}

test('signs around 16 digits are no part of a NIK or card, on the page and for a program', async () => {
  const { preview } = await sendPage(sample('04-tanda-di-depan-nik.csv'))
  assert.match(preview, /Semua 16 nomor 16 angka dibaca/)
  const stored = (await storedIn('3302052008')).map((one) =>
    [one.nik, one.nama_lengkap, one.kode_desa, one.no_kk].join(),
  )
  assert.deepEqual(
    stored.toSorted(),
    readFileSync(sample('bersih/04.csv'), 'utf8').trim().split(/\r?\n/).slice(1).toSorted(),
  )
  const signed = [`#${nik(1)}`, `${nik(2)}'`, `´${nik(3)}`, `[${nik(4)}]`, `_${nik(5)}.`, `*${nik(6)}`]
  const names = ['Warsih', 'Darmi', 'Enah', 'Tukiyem', 'Ponirah', 'Lasmini']
  await desk.sendApi(
    'register',
    csv('nik,nama_lengkap,kode_desa', ...signed.map((one, n) => `${one},${names[n]},${DESA}`)),
    sending({}),
  )
  assert.deepEqual(await namesOf(1, 2, 3, 4, 5, 6), names)
})

test('a number that is not read holds its own row until it is dismissed, and a program is asked', async () => {
  const file = (n: number): Sent =>
    csv(
      `Susulan ${nik(n + 5)},,,,`,
      'nik,nama_lengkap,kode_desa,NIK Ayah,zz',
      `${nik(n)},Sariyem,${DESA},${nik(n + 3)},-7.3302164103500001`,
      `${nik(n + 1)},Kasinah,${DESA},,lihat ${nik(n + 4)}`,
    )
  const { preview, text, impor_id } = await sendPage(file(10))
  assert.match(preview, /4 Perlu dilihat: ada nomor yang tidak dibaca/)
  assert.match(
    preview,
    /Perhatikan: 1 nomor 16 angka ada di judul.*2 dari 5 nomor 16 angka dibaca. Tidak dibaca: NIK Ayah/,
  )
  assert.match(text, /1 baris ditahan karena ada nomor yang tidak dibaca: baris 4/)
  assert.deepEqual(await namesOf(10, 11), ['Sariyem', ''])
  assert.match(await readResult(impor_id), /\n4,.*DITAHAN_NOMOR.*ada nomor yang tidak dibaca/)
  await answerLater(impor_id, { 'periksa.nomor.4': 'lewati' })
  const { answer } = await desk.sendApi('register', file(30), sending({}))
  assert.deepEqual(listOpen(answer), ['saring.4=semua'])
  assert.deepEqual(await namesOf(10, 11, 30, 31), ['Sariyem', 'Kasinah', '', ''])
})

test('the count of numbers names the cards, the repeats and the rows that are left out', async () => {
  const rows = [901, 902, 903].map(
    (n) => `3302160101200${n},${nik(n)},Sariyem,${DESA},${n === 901 ? nik(n) : ''}`,
  )
  const file = csv('no_kk,nik,nama_lengkap,kode_desa,zz', ...rows)
  assert.match(
    await look(file, { 'rentang.0.4.4.ikut': 'tidak' }),
    /4 dari 7 nomor 16 angka dibaca, termasuk 2 nomor KK. 1 hanya mengulang nomor di barisnya. 2 ada di baris yang tidak ikut/,
  )
})

test('numbers outside the lists are asked about again when they are others than those that were dismissed', async () => {
  const listOf = (n: number): string[][] => [
    ['nik', 'nama_lengkap', 'kode_desa'],
    [nik(n), 'Sariyem', DESA],
  ]
  const file = await xlsxOf({ Satu: listOf(911), Dua: listOf(912), Panduan: [[`Contoh: ${nik(913)}`]] })
  const { impor_id, fields } = await sendPage(file, { tampilkan: '.1.' })
  const admin = await desk.officer('admin_kabkota', BANYUMAS)
  const show = async (answers: Answers): Promise<string> => {
    const payload = String(new URLSearchParams({ ...fields, ...answers, tampilkan: '.1.' }))
    const sent = { type: 'application/x-www-form-urlencoded', payload }
    return (await desk.doors.request(admin, `/petugas/impor/${impor_id}/kolom`, sent)).body
  }
  const dismiss = async (answers: Answers): Promise<Answers> => ({
    'periksa.nomor': /value="(lewati[^"]*)"[^>]*>tidak perlu dibaca/.exec(await show(answers))?.[1] ?? '',
  })
  const isDismissed = async (answers: Answers): Promise<boolean> =>
    /Beres: \d nomor 16 angka ada di judul/.test(textOf(await show(answers)))
  const [example, second] = [await dismiss({}), await dismiss({ 'lembar.1': 'tidak' })]
  assert.equal(await isDismissed(example), true)
  assert.equal(await isDismissed({ ...example, 'lembar.1': 'tidak' }), false)
  assert.equal(await isDismissed({ ...second, 'lembar.1': 'tidak' }), true)
  assert.equal(await isDismissed({ ...second, 'lembar.0': 'tidak' }), false)
  assert.equal(await isDismissed({ 'periksa.nomor': 'lewati' }), true)
})

test('of two people in a row, a name stays with its own NIK under either answer', async () => {
  const right = readFileSync(sample('bersih/03.csv'), 'utf8')
  const answers = [{ 'saring.2': 'semua' }, { 'saring.2': 'ambil.4.3', 'saring.6.milik': 'lama' }]
  for (const answer of answers) {
    const own = await createDesk()
    try {
      const sent = await own.sendPage(
        'register',
        sample('03-dua-orang-sebaris.xlsx'),
        sending({ daftar: 'pkh', kode_desa: '3302052007', ...answer }),
      )
      assert.match(sent.preview, /4 nomor 16 angka di kolom "NIK" tidak dibaca/)
      const stored = await own.stored(BANYUMAS)
      const found = stored.map((one) =>
        [right.includes(`${one.nik},${one.nama_lengkap},`), ...one.bantuan].join(),
      )
      assert.deepEqual(found, Array(5).fill('true,PKH'), sent.text)
    } finally {
      await own.close()
    }
  }
})

test('a mix that she chooses holds its rows and is not remembered; one that was saved does no harm', async () => {
  const file = (n: number): Sent =>
    csv(
      'kode_desa,NIK,Pemilik rumah,NIK penghuni,Nama',
      `${DESA},${nik(n)},Wagiyem,${nik(n + 1)},Rukmini`,
      `${DESA},${nik(n + 2)},Jumirah,${nik(n + 2)},Hj. Jumirah`,
      `${DESA},${nik(n + 3)},Sutinah,${nik(n + 4)},Maryati`,
    )
  const countLayouts = async () => (await desk.testDb.owner.query('select from susunan')).rowCount
  const dismissed = { 'saring.1': 'semua', 'saring.3': 'semua' }
  const before = await countLayouts()
  const mix = { 'kolom.1': 'nik', 'kolom.3': '' }
  const { text, impor_id: mixed } = await sendPage(file(40), { ...dismissed, ...mix })
  assert.match(await readResult(mixed), /\n2,.*DITAHAN_ORANG/)
  assert.match(text, /2 baris ditahan karena dua orang tercampur: baris 2, 4/)
  assert.deepEqual(await namesOf(40, 42), ['', 'Hj. Jumirah'])
  assert.equal(await countLayouts(), before)
  const { impor_id } = await sendPage(file(50), dismissed)
  const saved = await desk.testDb.owner.query(
    `update susunan set isi = jsonb_set(isi, '{kolom}', '["kode_desa", "nik", "", "", "nama_lengkap"]') where isi->>'impor_id' = $1`,
    [impor_id],
  )
  assert.equal(saved.rowCount, 1)
  await desk.sendApi('register', file(60), sending(dismissed))
  assert.deepEqual(await namesOf(50, 51, 60, 61), ['', 'Rukmini', '', 'Rukmini'])
  const unsure = csv(
    'kode_desa,NIK,Kepala Keluarga,Nama Penerima,No Identitas',
    `${DESA},${nik(65)},Agus,Dahlia,${nik(66)}`,
  )
  assert.match(await look(unsure, { 'saring.4': 'semua' }), /2 Perlu dilihat: dua orang tercampur/)
})

test('a row waits when the register has its NIK under another name, unless that person is sealed', async () => {
  const head = 'nik,nama_lengkap,tanggal_lahir,kode_desa,tersegel'
  await register(
    csv(head, `${nik(70)},Suparti,1980-03-15,${DESA},`, `${nik(71)},Ngatini,1981-03-16,${DESA},sendiri`),
  )
  const row = `${nik(70)},Komariah,1955-08-02,${DESA},`
  assert.doesNotMatch(await look(csv(head, row.replace(nik(70), nik(71)))), /nama lain|milik orang lain/)
  const { preview, text, impor_id } = await sendPage(csv(head, row, `${nik(72)},Yatimah,,${DESA},`))
  assert.match(preview, /Pada 1 baris, NIK-nya tercatat.*2 Perlu dilihat: NIK milik orang lain/)
  assert.match(text, /1 baris ditahan karena NIK milik orang lain: baris 2/)
  assert.match(await readResult(impor_id), /\n2,.*DITAHAN_NIK/)
  assert.deepEqual(await namesOf(70, 72), ['Suparti', 'Yatimah'])
  await sendPage(csv(head, row), { 'periksa.nik': 'lewati' })
  assert.deepEqual(await namesOf(70), ['Komariah,Suparti'])
})

test('a list for aid is stored only with the count of its covering letter', async () => {
  const file = (n: number): Sent => {
    const twice = `${nik(n)},Painah,${DESA},ya`
    return csv(
      'nik,nama_lengkap,kode_desa,bst',
      twice,
      twice,
      `,Mbah Karto,${DESA},ya`,
      `${nik(n + 1)},Sumi,${DESA},`,
    )
  }
  const wrong = await sendPage(file(80), { 'periksa.jumlah': '3' })
  assert.match(wrong.text, /belum sama dengan surat pengantar.*penerima 2 orang. Surat pengantar menyebut 3/)
  const { answer } = await desk.sendApi('register', file(90), sending({ 'periksa.jumlah': '3' }))
  assert.match(JSON.stringify(answer.pertanyaan), /periksa\.jumlah/)
  assert.deepEqual(await namesOf(80, 90), ['', ''])
  await sendPage(file(80), { 'periksa.jumlah': '2' })
  await desk.sendApi('register', file(90), sending({ 'periksa.jumlah': '2' }))
  assert.deepEqual(await namesOf(80, 90), ['Painah', 'Painah'])
})

test('a list of recipients that gives some or all of its rows nothing fails a check, and its review says so', async () => {
  const file = (n: number, mark: string): Sent =>
    csv(
      'nik,nama_lengkap,kode_desa,pkh,Hasil',
      `${nik(n)},Sanem${mark},${DESA},,MS`,
      `${nik(n + 1)},Riwen${mark},${DESA},ya,${mark}`,
    )
  const send = (sent: Sent, jawaban: Answers = {}) =>
    desk.sendPage('register', sent, { ...sending(jawaban), isi: 'penerima' })
  const nobody = await send(file(700, 'TMS'))
  assert.match(nobody.preview, /Perhatikan: [^.]* tidak mencatat bantuan bagi siapa pun: 1 baris.*Daftar ini/)
  assert.match(nobody.preview, /(?<!Beres: )Yang dicatat sebagai penerima 0 orang/)
  assert.match(nobody.text, /tidak mencatat bantuan bagi siapa pun[^.]*. Jawab pertanyaannya/)
  const some = await send(file(710, 'MS'), { 'periksa.penerima': 'lewati' })
  assert.match(some.preview, /Perhatikan: 1 baris di daftar penerima ini tidak mendapat bantuan/)
  assert.doesNotMatch(some.text, /tidak mendapat bantuan/)
  const named = await send(file(720, 'TMS'), { daftar: 'blt_desa', tampilkan: '.1.' })
  assert.doesNotMatch(named.text + (await look(file(730, 'MS'))), /hanya sebagai penduduk/)
})

test('a whole list names the recipients whom it lacks, but nobody sealed, and ends no aid', async () => {
  const kaliwedi = '3302052005'
  await register(sample('awal/02.csv'))
  await register(
    csv('nik,nama_lengkap,kode_desa,pkh,tersegel', `${nik(100)},Tersembunyi,${kaliwedi},ya,sendiri`),
  )
  await runAct(desk.deps, await desk.officer('kepala_opd', BANYUMAS), async (act) => {
    const sent = { peristiwa_id: randomUUID(), catatan_dipilih: await findBundles(act, 100) }
    await confirmCatatan.call(act, sent)
  })
  const list = sample('02-tidak-lagi-tercantum.xlsx')
  assert.match(
    await look(list, { daftar: 'pkh' }),
    /2 keluarga penerima [^.]*PKH. tidak ada di daftar ini.*2 nama RUSLI REKAGUNA [^)]*\) SLAMET REKAWIJAYA/,
  )
  const admin = await desk.officer('admin_kabkota', BANYUMAS)
  const url = '/impor/usulan?tujuan=register&asal=Dinas&tanggal=2026-11-21&daftar=pkh&kolom_benar=ya'
  const file = { type: 'application/octet-stream', payload: readFileSync(list) }
  const { impor_id } = (await desk.doors.request(admin, url, file)).json()
  await continueImpor(desk.deps, actor('sistem'), { impor_id })
  assert.match((await desk.doors.request(admin, `/petugas/impor/${impor_id}`)).body, /RUSLI REKAGUNA/)
  assert.equal(await desk.doors.finish(admin, impor_id), 'selesai')
  const rusli = (await storedIn(kaliwedi)).find((one) => one.nama_lengkap === 'RUSLI REKAGUNA')
  assert.deepEqual(rusli?.bantuan, ['PKH'])
  // a wife without her NIK lists her family
  const part = csv('nik,nama_lengkap,kode_desa,pkh', `,ACIH REKAJAYA,${kaliwedi},ya`)
  assert.doesNotMatch(await look(part), /tidak ada di daftar ini/)
  assert.match(await look(part, { 'periksa.lengkap': 'ya' }), /5 keluarga penerima [^.]*PKH. tidak ada/)
  const residents = readFileSync(sample('awal/02.csv'), 'utf8').trim().split(/\r?\n/)
  assert.match(
    await look(csv(...residents.toSpliced(3, 1))),
    /1 orang di register tidak ada.*IKIN REKAKUSUMA/,
  )
})

test('a death reaches the verifier with its day from a column that no word names', async () => {
  await register(sample('awal/06.csv'))
  const sent = await sendPage(sample('06-tanggal-kejadian.xlsx'), {
    daftar: 'pergi',
    'kolom.3': 'status_dasar',
  })
  assert.deepEqual(
    await listEvents(sent.impor_id),
    ['meninggal 2026-10-04', 'pindah -', 'meninggal 2026-11-02'],
    sent.text,
  )
  const file = csv(
    'kode_desa,nik,nama_lengkap,status_dasar,Masuk,Kapan',
    '3302052010,3302052006819812,DADANG REKALAKSANA,mati,20/10/2026,13/10/2026',
    '3302052010,3302052305797785,KOSASIH REKASANA,mati,,',
    '3302052010,3302051012708647,YAYAN REKAMANAH,hilang,21/10/2026,14/10/2026',
  )
  assert.match(
    await look(file),
    /2 kematian tanpa tanggal.*2 Perlu dilihat: tanggalnya belum dibaca.*3 Berubah/,
  )
  const { impor_id } = await sendPage(file, { 'kolom.tanggal_meninggal': '5' })
  assert.deepEqual(await listEvents(impor_id), ['meninggal 2026-10-13', 'meninggal -', 'pindah -'])
  const kept = await desk.testDb.owner.query(
    `select from susunan where concat(isi, layout) like '%tanggal_meninggal%'`,
  )
  assert.equal(kept.rowCount, 0)
})

test('in a book of changes, who came or was born waits with open fields until a value or the check frees the row', async () => {
  const head = 'kode_desa,nik,nama_lengkap'
  const people = ['Wagiyem', 'Sukesih', 'Kinanti', 'Marfuah', 'Arunika'].map(
    (nama, n) => `${DESA},${nik(760 + n)},${nama}`,
  )
  await register(csv(head, ...people.slice(0, 2)))
  const events = ['Meninggal', 'Pindah keluar', 'Pindah masuk', 'Lahir', 'Pindah masuk']
  const file = csv(
    `${head},Tanggal,Jenis mutasi`,
    ...people.map((one, n) => `${one},1${n} Oktober 2026,${events[n]}`),
  )
  const send = (jawaban: Answers) => desk.sendPage('register', file, { ...sending(jawaban), isi: 'pergi' })
  const came = { [`saring.4.${hashWord('Pindah masuk')}`]: 'hidup' }
  const first = await send(came)
  assert.match(
    first.preview,
    /Perlu dijawab: 3 baris tidak menyebut[^?]*Masih di sini\? ikut sebagai penduduk/,
  )
  assert.match(
    first.preview,
    /Pindah masuk \(2\) belum diputuskan.* 4 Perlu dilihat: jawab "Masih di sini\?"/,
  )
  assert.match(first.text, /Baris itu menunggu. Jawab pertanyaannya.*Menunggu jawaban: 1 baris/)
  assert.doesNotMatch(first.text, /Status dasar/)
  assert.match(first.text, /Sukesih[^:]*Pindah · Tanggal: 11 Oktober 2026/)
  assert.deepEqual(await namesOf(762, 763), ['Kinanti', ''])
  await answerLater(first.impor_id, { 'periksa.tinggal': 'lewati' })
  assert.deepEqual(await namesOf(762, 763), ['Kinanti', 'Marfuah'])
})

test('a place with a date gives a death its day, unless it is the birth in the NIK', async () => {
  const cases = [
    ['Lokasi dan Hari Kematian', 'Ajibarang 10/14/2026', '2026-10-14'],
    ['Peristiwa', '"Wangon, 3 November 2026"', '2026-11-03'],
    ['Asal', '"Wangon, 3 Maret 1952"', '-'],
  ]
  for (const [n, [judul, cell, day]] of cases.entries()) {
    const person = `${DESA},${nik(840 + n)},${['Painem', 'Tukiyem', 'Ngatirah'][n]}`
    await register(csv('kode_desa,nik,nama_lengkap', person))
    const file = csv(n ? 'Warga meninggal' : '', `kode_desa,nik,nama_lengkap,${judul}`, `${person},${cell}`)
    const { impor_id, preview } = await desk.sendPage('register', file, { ...sending({}), isi: 'pergi' })
    assert.deepEqual(await listEvents(impor_id), [`meninggal ${day}`], preview)
  }
})

test('the pages of a file say that its deciles wait for the head', async () => {
  const file = csv(
    'kode_desa,no_kk,nik,nama_lengkap,shdk,desil',
    `${DESA},3302160101100780,${nik(780)},Turiyah,kepala keluarga,2`,
  )
  const { preview, text } = await sendPage(file)
  const waits = /Desil dari berkas ini baru dipakai setelah kepala dinas menyetujuinya/
  assert.match(preview, waits)
  assert.match(text, waits)
  assert.match(text, /Keadaan Tersimpan, menunggu kepala dinas /)
})

test('a reading that is read again before storing was not taken back', async () => {
  const admin = await desk.officer('admin_kabkota', BANYUMAS)
  const file = csv('kode_desa,nik,nama_lengkap,tempat_lahir', `${DESA},${nik(790)},Darsinah,Wangon`)
  const { impor_id } = await sendPage(file, { tampilkan: '.1.' })
  const at = `/petugas/impor/${impor_id}`
  const fields = fieldsOf((await desk.doors.request(admin, `${at}/kolom`)).body)
  const payload = String(new URLSearchParams(fields))
  await desk.doors.request(admin, `${at}/kolom`, { type: 'application/x-www-form-urlencoded', payload })
  await continueImpor(desk.deps, actor('sistem'), { impor_id })
  await answerLater(impor_id, { 'kolom.3': '' })
  assert.match((await desk.doors.request(admin, at)).body, /Ditutup tanpa disimpan/)
})

test('a file without a column of streets adds its hamlet to a known street, and keeps that street in a move', async () => {
  const people = ['Sarinem', 'Kustiah'].map((nama, n) => `${DESA},${nik(795 + n)},${nama}`)
  await register(
    csv(
      'kode_desa,nik,nama_lengkap,alamat',
      `${people[0]},Jl. Dahlia 6`,
      `${people[1]},Jl. Dahlia 7 Dusun Lor RT 2`,
    ),
  )
  const { text } = await sendPage(
    csv('kode_desa,nik,nama_lengkap,Dusun,RT', ...people.map((one) => `${one},Kidul,1`)),
  )
  assert.match(text, /Alamat: Jl. Dahlia 7 Dusun Kidul RT 0*1 Pindah alamat/)
  const stored = (await storedIn(DESA)).find((one) => one.nik === nik(795))
  assert.match(String(stored?.alamat), /^Jl. Dahlia 6 Dusun Kidul RT 0*1$/)
})

test('a fuller address without the hamlet’s label keeps the hamlet', async () => {
  const head = 'kode_desa,nik,nama_lengkap,alamat'
  await register(csv(head, `${DESA},${nik(871)},Painem,Dusun Kandang Roda RT 03`))
  await sendPage(csv(head, `${DESA},${nik(871)},Painem,Kandang Roda RT 03/02 Nanggewer`))
  const stored = (await storedIn(DESA)).find((one) => one.nik === nik(871))
  assert.equal(stored?.alamat, 'Dusun Kandang Roda RT 03 RW 02')
})

test('a school’s name beside a child is no finished education', async () => {
  const rows = [
    ['3302164103180872', 'Dindawati', '2018-03-01', 'SD'],
    ['3302164203130873', 'Belinda', '2013-03-02', 'SMP'],
    ['3302164303130874', 'Cantika', '2013-03-03', 'SD'],
  ]
  await sendPage(
    csv('kode_desa,nik,nama_lengkap,tanggal_lahir,pendidikan', ...rows.map((row) => `${DESA},${row.join()}`)),
  )
  const stored = await storedIn(DESA)
  assert.deepEqual(
    rows.map(([own]) => stored.find((one) => one.nik === own)?.pendidikan),
    [null, null, 3],
  )
})

test('the numbers of a column that she names show what they are read as, and take another meaning', async () => {
  const file = csv(
    'kode_desa,nik,nama_lengkap,tanggal_lahir,Yang ke',
    `${DESA},3302164403980875,Ngatirah,1998-03-04,2`,
  )
  assert.match(await look(file, { 'kolom.4': 'hamil' }), /2 \(1\) tidak hamil/)
  await sendPage(file, { 'kolom.4': 'hamil', [wordField('hamil', '2')]: 'hamil' })
  assert.ok((await storedIn(DESA)).find((one) => one.nik === '3302164403980875')?.hamil_sampai)
})

test('a village’s row without a name fares alike whether its NIK is free, sealed or of another village', async () => {
  const own = { wilayah: DESA }
  const operator = await desk.officer('operator_desa', DESA)
  const names = ['Wasilah', 'Karsiyem', 'Dumilah', 'Tarwen', 'Sopiyah', 'Lastri']
  const taken = [910, 911, 940, 941].flatMap((n) => [
    `${nik(n)},Rasiti,${DESA},sendiri`,
    `${nik(n + 10)},Runtah,3302162003,`,
  ])
  await register(csv('nik,nama_lengkap,kode_desa,tersegel', ...taken))
  const file = (n: number): Sent =>
    csv('nik,nama_lengkap', `${nik(n)},${names.pop()}`, `${nik(n)},`, `${nik(n + 1)},`)
  const told = []
  for (const n of [900, 910, 920]) {
    const { preview, impor_id } = await desk.sendPage('usulan', file(n), own)
    const { body } = await desk.doors.request(operator, `/petugas/impor/${impor_id}/hasil.csv`)
    const sent = await desk.sendApi('usulan', file(n + 30), own)
    const { rows: counts } = await desk.testDb.owner.query(
      'select jumlah_tersimpan, jumlah_diperbarui, jumlah_ditolak from impor where impor_id = any ($1)',
      [[impor_id, sent.answer.impor_id]],
    )
    const rows = body
      .split('\n')
      .slice(2, 4)
      .map((line) => line.replace(/\d{16}|"[0-9A-Z-]{8,}"/g, 'N'))
    told.push({ sheet: preview.match(/ [34] (Ikut|Perlu dilihat)\D*/g), rows, counts })
  }
  assert.deepEqual(
    told[0]?.rows.map((line) => line.includes('TANPA_NAMA')),
    [false, true],
  )
  assert.match(String(told[0]?.sheet), / 3 Ikut.* 4 Perlu dilihat: tanpa nama/)
  assert.deepEqual(told.slice(1), [told[0], told[0]])
})

test('a rejected move waits, a move keeps its own words, and the review names the column that decided', async () => {
  const head = 'kode_desa,nik,nama_lengkap'
  const people = ['Galuh', 'Larasati', 'Rukmini', 'Umiyati', 'Bawon'].map(
    (nama, n) => `${DESA},${nik(1760 + n)},${nama}`,
  )
  const plain = csv(
    `${head},Status`,
    ...people.map((one, n) => `${one},${n === 1 ? 'Ditolak' : 'Disetujui'}`),
  )
  assert.match((await sendPage(plain)).preview, /Ditolak \(1\) ikut/)
  const events = ['Pindah Keluar', 'Pindah Keluar', 'Pindah Antar RT', 'Meninggal', 'Pindah Masuk']
  const file = csv(
    `${head},Jenis Mutasi,Tanggal Mutasi,Status`,
    ...people.map((one, n) => `${one},${events[n]},2026-10-1${n},${n === 1 ? 'Ditolak' : 'Disetujui'}`),
  )
  const { preview, text, impor_id } = await desk.sendPage('register', file, { ...sending({}), isi: 'pergi' })
  assert.match(preview, /Ditolak \(1\) belum diputuskan.* 3 Perlu dilihat: [^:]*Ditolak/)
  assert.doesNotMatch(preview, /isi lain/)
  assert.match(text, /Rukmini[^:]*Pindah · Tanggal: 12 Oktober 2026 · tertulis "Pindah Antar RT"/)
  assert.match(text, /Jenis Mutasi 5 menentukan hasil baris Tanggal Mutasi \d Tanggal meninggal atau pindah/)
  assert.deepEqual(await listEvents(impor_id), ['pindah -', 'pindah -', 'meninggal 2026-10-13'])
})
