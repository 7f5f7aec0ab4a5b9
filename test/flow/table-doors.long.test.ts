import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, beforeEach, test } from 'node:test'
import ExcelJS from 'exceljs'
import * as fc from 'fast-check'
import { readButir, getJawaban } from '../../src/benefits/jawaban/jawaban-store.ts'
import { findReceives } from '../../src/core/kepesertaan/receives.ts'
import { listOpen } from '../support/files/berkas.ts'
import { hashWord } from '../../src/core/table/table-words.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { runAct } from '../../src/platform/audit/act.ts'
import type { TableQuestion } from '../../src/platform/lib/formats/table/table-question.ts'
import { BANYUMAS, createDoorDesk, sampleFile } from '../support/files/door-desk.ts'
import { sendTable } from '../support/files/table-form.ts'
import { workbookOf } from '../support/files/workbook.ts'
import { fileForm, resultsOf } from '../support/files/impor.ts'
import { termsOf } from '../support/aid/anggaran.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'

const desk = await createDoorDesk(['01', '02', '03', '04', '19'])
after(() => desk.close())
beforeEach(() => desk.testDb.owner.query('delete from susunan'))
const { app, rowsOf } = desk

const peopleOf = (name: string) =>
  String(sampleFile(`awal/${name}.csv`))
    .trim()
    .split(/\r?\n/)
    .slice(1)
    .map((line) => line.split(','))
    .map(([no_kk = '', nik = '', nama = '', , , hubungan, desa = '']) => ({
      no_kk,
      nik,
      nama,
      hubungan,
      desa,
    }))
const HEADS = peopleOf('01').filter(({ hubungan }) => hubungan === 'kepala keluarga')
const [DASIM = '', SARWO = '', WARSIM = ''] = HEADS.map(({ nik }) => nik)
const csv = (...rows: (readonly string[])[]) => Buffer.from(rows.map((row) => `${row.join(',')}\n`).join(''))
const parametersOf = (body: { pertanyaan?: TableQuestion[] }) => body.pertanyaan?.map((one) => one.parameter)

const ANSWER = {
  cakupan: 'lengkap',
  program_jawaban: 'PKH',
  wilayah: '3302202009',
  tanggal_jawaban: '2026-11-10',
}
const sendAnswer = (berkas_jawaban: Buffer, more: object = {}) =>
  sendTable(app, 'budi', '/petugas/jawaban/checkJawaban', { ...ANSWER, ...more, berkas_jawaban })
const callAnswer = (file: Buffer, more: object = {}) =>
  desk.call('budi', 'jawaban/checkJawaban', 'berkas_jawaban', file, { ...ANSWER, ...more })
const idOf = ({ html }: { html: string }) => /name="peristiwa_id" value="([^"]+)"/.exec(html)?.[1] ?? ''
const asHead = <T>(fn: Parameters<typeof runAct<T>>[2]) => runAct(desk.setara, desk.hendra, fn)
const countsOf = async (id: string) => (await asHead((act) => getJawaban(act, id))).ringkasan?.jumlah
const countPkh = async () =>
  (await asHead((act) => findReceives(act, { kode_kabkota: BANYUMAS, program: 'PKH' }))).filter(
    ({ status }) => status === 'ikut',
  ).length

test('every act that keeps a table has the chooser', () => {
  const takesTable = ACTS.filter(({ fields }) =>
    Object.values(fields).some((one) =>
      /"contentMediaType":"text\/csv.*"x-erasure":"(rewritten|nobody)"/.test(JSON.stringify(one)),
    ),
  )
  assert.ok(takesTable.length >= 9)
  assert.deepEqual(
    takesTable.filter(({ sentTable }) => !sentTable).map(({ tindakan }) => tindakan),
    [],
  )
})

test('01: STATUS DISABILITAS = TIDAK stops nobody; an officer who names it is first told what it does', async () => {
  const before = await countPkh()
  const page = await sendAnswer(sampleFile('01-jawaban-status-lain.xlsx'))
  assert.match(page.words, /tampak seperti SIKS-NG/)
  const named = await page.answer({ 'kolom.17': 'status' })
  assert.match(named.words, /Pilihan Anda berubah.*"TIDAK" di sini menghentikan penerima di 3 baris/)
  assert.deepEqual(await rowsOf('select from jawaban_kementerian'), [])
  await page.confirm()
  assert.deepEqual(await countsOf(idOf(page)), { terdaftar: 3 })
  await desk.record(idOf(page))
  assert.equal(await countPkh(), before)
})

test('a column that may be the answer stops nobody until it is named; the office keeps the choice, for that programme only', async () => {
  const file = csv(
    ['No KK', 'Status Akhir'],
    ...HEADS.map(({ no_kk }, n) => [no_kk, n === 0 ? 'TIDAK' : 'YA']),
  )
  const refused = await callAnswer(file)
  assert.deepEqual([refused.status, listOpen(refused.body)], [422, ['kolom.1']])
  const page = await sendAnswer(file)
  assert.match(page.words, /"TIDAK" di sini menghentikan penerima di 1 baris/)
  const untouched = await sendAnswer(file)
  await untouched.confirm()
  const { berhenti, hilang } = (await countsOf(idOf(untouched))) ?? assert.fail()
  assert.deepEqual([berhenti, hilang], [undefined, undefined])
  await (await page.answer({ 'kolom.1': 'status', baca_lagi: 'ya' })).confirm()
  assert.equal((await countsOf(idOf(page)))?.berhenti, 1)
  assert.match(
    (await sendAnswer(file)).words,
    /susunan yang disimpan kantor.*menghentikan penerima di 1 baris/,
  )
  assert.equal((await callAnswer(file, { program_jawaban: 'BPNT' })).status, 422)
})

test('an unknown word stops nobody until the officer maps it, and the job of a large file reads it as she chose', async () => {
  const rows = [
    [DASIM, 'EXCLUDE JUDOL'],
    [SARWO, 'Aktif'],
    [WARSIM, 'Aktif'],
  ]
  const file = csv(
    ['Nomor Orang', 'Status', 'Lain'],
    ...rows.map((row) => [...row, uuidFrom(row.join()).repeat(800)]).flatMap((row) => [row, row, row]),
  )
  const page = await (await sendAnswer(file)).answer({ 'kolom.nik': '0', baca_lagi: 'ya' })
  assert.match(page.words, /EXCLUDE JUDOL \(3\).*tidak dimengerti/)
  const [parameter = ''] = /kata\.status\.\w+/.exec(page.html) ?? []
  await (await page.answer({ [parameter]: 'berhenti', baca_lagi: 'ya' })).confirm()
  assert.equal(await countsOf(idOf(page)), undefined)
  await desk.work()
  const stops = await asHead(async (act) =>
    readButir(act, await getJawaban(act, idOf(page)), { efek: 'berhenti', after: 0, most: 9 }),
  )
  assert.deepEqual(
    stops.map(({ kata }) => kata),
    ['EXCLUDE JUDOL'],
  )
})

test('a note under a complete list stops its person only if the officer says so', async () => {
  const note = 'Catatan: nomor 2 graduasi mandiri'
  const file = csv(['NIK', 'Status'], ...HEADS.map(({ nik }) => [nik, 'Aktif']), [note])
  for (const said of ['ya', 'tidak', 'berhenti']) {
    const { id } = await callAnswer(file, { bacaan: { [`saring.kaki.${hashWord(note)}`]: said } })
    const { berhenti = 0, hilang = 0 } = (await countsOf(id)) ?? assert.fail(said)
    assert.deepEqual([berhenti, hilang], [Number(said === 'berhenti'), 0])
  }
})

test('hidden and struck rows that are left out of a complete list stop nobody', async () => {
  const book = new ExcelJS.Workbook()
  const sheet = book.addWorksheet('KPM')
  sheet.addRows([
    ['NIK', 'Status'],
    [DASIM, 'Aktif'],
    [SARWO, 'Nonaktif'],
    [WARSIM, 'Nonaktif'],
  ])
  sheet.getRow(3).hidden = true
  for (const cell of ['A4', 'B4']) sheet.getCell(cell).font = { strike: true }
  const file = Buffer.from(await book.xlsx.writeBuffer())
  const stopsWith = async (bacaan: object) => {
    const { berhenti = 0, hilang = 0 } = (await countsOf((await callAnswer(file, { bacaan })).id)) ?? {}
    return berhenti + hilang
  }
  assert.deepEqual(
    [await stopsWith({}), await stopsWith({ tersembunyi: 'tidak' }), await stopsWith({ dicoret: 'ya' })],
    [1, 0, 2],
  )
})

test('one damaged NIK does not refuse a complete list, and stops nobody as absent', async () => {
  const { id } = await callAnswer(csv(['NIK'], [DASIM], [SARWO], ['3.3022E+15']))
  const { tak_jelas, tertahan, hilang } = (await countsOf(id)) ?? {}
  assert.deepEqual([tak_jelas, tertahan, hilang], [1, 1, undefined])
})

test('columns that are renamed or added at random never stop anybody in silence', async () => {
  const known = new Set(['status', 'hasil', 'keputusan', 'kepesertaan', 'pkh', 'keterangan', 'alasan'])
  const topic = fc.constantFrom(
    'Disabilitas',
    'Hamil',
    'Rekening',
    'Akhir',
    'Tahap 3',
    'Lama',
    'Verval',
    'Kartu',
    'Usaha',
  )
  const start = fc.constantFrom(...known, 'Tgl Nonaktif', 'Layak', 'Program', 'Ket', 'Catatan')
  const heading = fc
    .tuple(start, topic, fc.constantFrom('$1 $2', '$2 $1', '$1 ($2)', '$1_$2'))
    .map(([one, other, form]) => form.replace('$1', one).replace('$2', other))
  const cell = fc.constantFrom(
    'TIDAK',
    '0',
    'NONAKTIF',
    'Ditolak',
    'YA',
    '',
    '05/11/2026',
    'BPNT',
    'Meninggal',
  )
  const column = fc.record({ heading, cells: fc.tuple(cell, cell, cell) })
  const renamed = fc.tuple(fc.option(heading), fc.option(heading, { freq: 2 }))
  const property = fc.property(fc.array(column, { maxLength: 3 }), renamed, async (added, [status, nama]) => {
    const head = ['NIK', nama ?? 'Nama', status ?? 'Status', ...added.map((one) => one.heading)]
    const file = csv(
      head,
      ...HEADS.map((one, n) => [one.nik, one.nama, 'Aktif', ...added.map(({ cells }) => cells[n] ?? '')]),
    )
    const { id, status: code, body } = await callAnswer(file)
    if (code !== 200)
      return assert.ok(
        body.pertanyaan.some(({ bawaan }: TableQuestion) => bawaan === null),
        String(file),
      )
    const { berhenti, hilang } = (await countsOf(id)) ?? {}
    assert.deepEqual([berhenti, hilang], [undefined, undefined], String(file))
  })
  await fc.assert(property, { seed: 52, numRuns: 60 })
})

test('02: an exclusion list stops its people with the ministry’s words, and is refused as a complete list', async () => {
  const file = sampleFile('02-jawaban-daftar-keluar.xlsx')
  const complete = await (await sendAnswer(file, { wilayah: BANYUMAS })).answer({})
  assert.match(complete.words, /bukan daftar lengkap/)
  const form = await complete.answer({ kembali: 'ya' })
  const page = await form.answer({ ...ANSWER, wilayah: BANYUMAS, cakupan: 'sebagian' })
  const before = await countPkh()
  await page.confirm()
  await desk.record(idOf(page), { jumlah_berhenti: 2, penegasan_jawaban: 'Dipastikan ke Pusdatin.' })
  assert.equal(await countPkh(), before - 2)
  const stops = await asHead(async (act) =>
    readButir(act, await getJawaban(act, idOf(page)), { efek: 'berhenti', after: 0, most: 9 }),
  )
  assert.deepEqual(
    stops.map(({ kata }) => kata),
    ['Terindikasi judi daring', 'Keluarga ASN'],
  )
})

const MEMBERS = { kode_kabkota: BANYUMAS, tanggal: '2026-11-01' }
const sendMembers = (peserta_bpjs: Buffer) =>
  sendTable(app, 'budi', '/petugas/peserta/recordPeserta', { ...MEMBERS, peserta_bpjs })
const callMembers = (file: Buffer, bacaan?: object) =>
  desk.call('budi', 'peserta/recordPeserta', 'peserta_bpjs', file, { ...MEMBERS, bacaan })
async function findInsured(name: string): Promise<string[]> {
  await desk.confirmNotes()
  const names =
    await rowsOf(`select i.nama_lengkap from kepesertaan k join individu i using (individu_id, kode_kabkota)
    where k.program = 'PBI' and i.kode_desa = '${peopleOf(name)[0]?.desa}' order by 1`)
  return names.flat()
}

test('03: members who are NONAKTIF are not recorded as insured', async () => {
  const page = await sendMembers(sampleFile('03-bpjs-tidak-aktif.xlsx'))
  assert.match(page.words, /3 baris dengan "NONAKTIF" tidak dicatat/)
  assert.match(await page.confirm(), /bukan peserta PBI yang aktif 3/)
  assert.deepEqual(await findInsured('03'), ['DASIM REKASENA', 'KARSEM REKAMURTI', 'KARSO REKAMULYA'])
})

test('04: a baby without a NIK is named, to officers and to programs, and the others are recorded', async () => {
  const file = sampleFile('04-bpjs-bayi-tanpa-nik.xlsx')
  const page = await sendMembers(file)
  assert.match(page.words, /7 Perlu dilihat: NIK/)
  await page.confirm()
  assert.equal((await findInsured('04')).length, 5)
  const { hasil } = (await callMembers(file)).body
  assert.deepEqual(
    [hasil.jumlah_keliru, hasil.isian_keliru],
    [1, { 'peserta_bpjs.6.nik': 'galat.enam_belas' }],
  )
})

test('whatever says that a member is not insured is obeyed or asked', async () => {
  const asked = [
    [csv(['NIK', 'Kondisi'], [DASIM, 'NON AKTIF']), 'kolom.1'],
    [csv(['NIK', 'Sts Peserta'], [DASIM, '0']), 'kolom.1'],
    [csv(['NIK', 'FLAG'], [DASIM, 'Y'], [SARWO, 'N']), 'kolom.1'],
    [csv(['NIK', 'Jns'], [DASIM, 'PBI APBN'], [SARWO, 'PBPU']), 'kolom.1'],
    [csv(['DAFTAR PESERTA NONAKTIF'], ['NIK', 'Nama'], [DASIM, 'Dasim']), 'semua.status'],
    [workbookOf(['Aktif', 'Nonaktif'].map((nama) => ({ nama, rows: [['NIK'], [DASIM]] }))), 'lembar.1'],
  ] as const
  for (const [file, parameter] of asked) {
    const { status, body } = await callMembers(file)
    const open = body.pertanyaan.filter(({ bawaan }: TableQuestion) => bawaan === null)
    assert.deepEqual([status, parametersOf({ pertanyaan: open })], [422, [parameter]])
  }
  for (const [heading, cell] of [
    ['Status Peserta', 'Tidak Aktif karena premi'],
    ['Segmen', 'PPU'],
    ['Keterangan', 'Meninggal dunia'],
    ['Catatan', 'ybs sdh wafat'],
    ['TMT Nonaktif', '01/10/2026'],
  ]) {
    const { hasil } = (await callMembers(csv(['NIK', heading ?? ''], [DASIM, cell ?? '']))).body
    assert.deepEqual([hasil.peserta_dicatat, hasil.peserta_nonaktif], [0, 1], heading)
  }
  const twice = csv(
    ['NIK', 'Status'],
    [DASIM, 'AKTIF'],
    [DASIM, 'NONAKTIF'],
    [SARWO, ''],
    [WARSIM, 'NONAKTIF'],
  )
  const { hasil } = (await callMembers(twice)).body
  assert.deepEqual([hasil.peserta_dicatat, hasil.baris_keliru], [0, '2, 3, 4'])
})

test('members whom the region pays for get no place of the state’s, and the sheet says so', async () => {
  const file = csv(['NIK', 'Segmen'], [DASIM, 'PBI APBD'], [SARWO, 'PBPU Pemda'], [WARSIM, 'PBI APBN'])
  const page = await sendMembers(file)
  assert.match(page.words, /Iuran 2 peserta dibayar daerah.*2 Tidak ikut: iurannya dibayar daerah.*4 Baru/)
  assert.match(page.words, /Cek status tidak berubah/)
  const { body } = await callMembers(csv(['NIK', 'Segmen'], [DASIM, 'PBI APBD'], [SARWO, 'PPU']))
  assert.deepEqual([body.hasil.peserta_dicatat, body.hasil.isian_keliru], [0, undefined])
})

test('a column of end dates has one order, in BPJS’s list and in the ministry’s', async () => {
  const file = csv(
    ['NIK', 'Tanggal Nonaktif'],
    [DASIM, '12/01/2026'],
    [SARWO, '09/30/2026'],
    [WARSIM, '12/02/2026'],
  )
  const { hasil } = (await callMembers(file)).body
  assert.equal(hasil.peserta_nonaktif, 1)
  assert.match(hasil.rincian, /12\/01\/2026 berarti 1 Desember 2026/)
  const { id } = await callAnswer(file, { cakupan: 'sebagian' })
  assert.equal((await countsOf(id))?.berhenti, 1)
})

test('of a list with the month first, only who is insured until December is recorded', async () => {
  const before = { name: 'awal.csv', bytes: sampleFile('../berkas-3/awal/23.csv') }
  await desk.send('register', before, { wilayah: BANYUMAS, tanggal: '2026-10-01' })
  await (await sendMembers(sampleFile('../berkas-3/23-bpjs-bulan-dulu.csv'))).confirm()
  assert.deepEqual(await findInsured('../../berkas-3/awal/23'), ['RIZKI REKAHARJA'])
})

test('a value of an unread column can be left out, and its rows say so', async () => {
  const send = (last: string) => {
    const peserta_bpjs = csv(
      ['NIK', 'Cek'],
      [DASIM, 'ok'],
      [SARWO, last === 'ok' ? 'ragu' : 'ok'],
      [WARSIM, last],
    )
    return sendTable(
      app,
      'budi',
      '/petugas/peserta/recordPeserta',
      { ...MEMBERS, peserta_bpjs },
      { waits: true },
    )
  }
  const page = await send('ok')
  assert.match(
    page.words,
    /Perlu dijawab: .*Cek ok \(2\) ragu \(1\).*3 Perlu dilihat: isinya belum dipastikan/,
  )
  const chosen = await page.press(/^ragu/)
  assert.match(chosen.words, /3 Tidak ikut: Cek "ragu"/)
  await chosen.confirm()
  assert.equal((await findInsured('01')).length, 2)
  const again = await send('ok')
  assert.match(again.words, /seperti di berkas sebelumnya: Cek "ragu".*3 Tidak ikut: Cek "ragu"/)
  assert.doesNotMatch(again.words, /Perlu dijawab/)
  assert.doesNotMatch((await again.answer({ [`saring.1.${hashWord('ragu')}`]: 'ya' })).words, /Tidak ikut/)
  assert.match((await send('nanti')).words, /Perlu dijawab: .*4 Perlu dilihat: isinya belum dipastikan/)
})

test('the dead and the refused are left out unasked, until the officer says otherwise', async () => {
  for (const [judul, cell, parameter] of [
    ['Info', 'sudah wafat', `saring.1.${hashWord('sudah wafat')}`],
    ['Hasil Verval', 'TMS', `saring.1.${hashWord('TMS')}`],
    ['Nama', `${HEADS[1]?.nama} (batal)`, `saring.kaki.${hashWord('(batal)')}`],
  ] as const) {
    const page = await sendMembers(csv(['NIK', judul], [DASIM, ''], [SARWO, cell], [WARSIM, '']))
    assert.match(page.words, /3 Tidak ikut: [^:]*(wafat|TMS|batal)/)
    assert.doesNotMatch((await page.answer({ [parameter]: 'ya' })).words, /Tidak ikut:/)
    await page.confirm()
  }
  assert.equal((await findInsured('01')).length, 2)
  assert.deepEqual(await rowsOf('select from susunan'), [])
  const widow = await sendMembers(csv(['NIK', 'Info'], [DASIM, ''], [SARWO, 'istri meninggal']))
  assert.doesNotMatch(widow.words, /Tidak ikut:/)
})

test('a stop counts beside an unread "dead", and a range’s status stands over the row’s own', async () => {
  const page = await sendAnswer(
    csv(
      ['NIK', 'Status', 'Info'],
      [DASIM, 'Aktif', ''],
      [SARWO, 'Nonaktif', 'meninggal'],
      [WARSIM, 'Nonaktif', ''],
    ),
  )
  await (await page.answer({ 'rentang.dari': '4', 'rentang.status': 'menerima' })).confirm()
  assert.equal((await countsOf(idOf(page)))?.berhenti, 1)
})

test('a column that may name each row’s programme must be answered', async () => {
  const page = await sendAnswer(
    csv(['NIK', 'Status', 'Program Diterima'], [DASIM, 'Aktif', 'PKH'], [SARWO, 'Nonaktif', 'BPNT']),
  )
  assert.match(page.words, /Apa isi kolom "Program Diterima"/)
  const untouched = await (await page.answer({})).answer({ baca_lagi: 'ya' })
  assert.doesNotMatch(page.html + untouched.html, /name="dilihat"/)
  assert.match((await untouched.answer({ 'kolom.2': '-' })).html, /name="dilihat"/)
})

test('codes that may be the status are named above the sheet, and a title among the NIKs is no row', async () => {
  const { words, html } = await sendMembers(
    csv(['NIK', 'Sts Peserta'], [DASIM, '1'], [SARWO, '0'], ['B. Susulan', ''], [WARSIM, '1']),
  )
  assert.match(words, /"Sts Peserta" tidak dibaca.*Isinya: "1" \(2\), "0" \(1\)\..*Semua 3 /)
  assert.deepEqual(Object.keys(resultsOf(html)), ['2', '3', '5'])
})

async function importBefore(name: string): Promise<void> {
  const before = { name: 'awal.csv', bytes: sampleFile(`../berkas-4/awal/${name}.csv`) }
  await desk.send('register', before, { wilayah: BANYUMAS, tanggal: '2026-10-01' })
}

test('columns of small numbers need no answer', async () => {
  await importBefore('09')
  await (await sendMembers(sampleFile('../berkas-4/09-pertanyaan-sia-sia.xlsx'))).confirm()
  await desk.confirmNotes()
  const insured =
    await rowsOf(`select i.nama_lengkap from kepesertaan k join individu i using (individu_id, kode_kabkota)
    where k.program = 'PBI' and i.kode_desa = '3302052011' order by 1`)
  assert.deepEqual(
    insured.flat(),
    String(sampleFile('../berkas-4/bersih/09.csv'))
      .match(/[A-Z]+ [A-Z]+/g)
      ?.toSorted(),
  )
})

test('an act’s page asks which of two columns of NIKs is meant', async () => {
  const page = await sendMembers(csv(['NIK', 'NIK Penerus'], [DASIM, SARWO]))
  assert.doesNotMatch(page.html, /name="dilihat"/)
  const chosen = await page.press(/^Yang berlaku: NIK Penerus/)
  assert.match(chosen.words, /B\. NIK Penerus.*sebagai ganti NIK\./)
  await chosen.confirm()
})

test('an act’s page asks again about unread numbers once more rows take part', async () => {
  const rows = [DASIM, SARWO].map((nik, n) => [nik, `lihat 990000000000000${n}`, n ? 'ditolak' : 'layak'])
  const page = await sendMembers(csv(['NIK', 'Lain', 'Hasil'], ...rows))
  const refused =
    /name="(saring\.2\.\w+)"[^>]*>(?:(?!<\/select).)*<option(?=[^>]* selected)[^>]*value="tidak"/
  const dismissed = await page.answer({ 'periksa.nomor.1': 'lewati' })
  assert.match(dismissed.words, /Beres: 1 nomor 16 angka di kolom "Lain"/)
  const more = await dismissed.answer({ [refused.exec(dismissed.html)?.[1] ?? '']: 'ya' })
  assert.match(more.words, /Perlu dijawab: 2 nomor 16 angka di kolom "Lain"/)
})

const PAYMENTS = '/petugas/pembayaran/recordPembayaran'
const sendPayments = (berkas_pembayaran: Buffer) => sendTable(app, 'hendra', PAYMENTS, { berkas_pembayaran })
async function takePayments(): Promise<unknown[][]> {
  const rows = await rowsOf(
    'select program, periode, jumlah_bulan, keadaan, tanggal::text, jumlah from pembayaran order by keadaan',
  )
  await desk.testDb.owner.query('delete from pembayaran')
  return rows
}
const PAYEES = String(sampleFile('20-bayar-sembako-tahap.csv')).match(/\d{16}/g) ?? []

test('20 and 21: SEMBAKO, OKT-DES 2026 and a bank’s headings are read', async () => {
  const people = PAYEES.map((nik, n) => [
    `330221010110000${n + 1}`,
    nik,
    ['Warsim Rekadana', 'Darto Rekanata', 'Tohir Rekawan'][n] ?? '',
    'kepala keluarga',
    '3302212001',
  ])
  const bytes = csv(['no_kk', 'nik', 'nama_lengkap', 'hubungan_keluarga', 'kode_desa'], ...people)
  await desk.send('register', { name: 'penerima.csv', bytes }, { wilayah: BANYUMAS, tanggal: '2026-10-01' })
  for (const [name, months] of [
    ['20-bayar-sembako-tahap.csv', 3],
    ['21-bayar-judul-bank.xlsx', null],
  ] as const) {
    const page = await sendPayments(sampleFile(name))
    // 21 reports three months' money for one month
    const [, asked = ''] = /for="(kolom\.\d+)">Di 3 baris/.exec(page.html) ?? []
    await (months ? page : await page.answer({ [asked]: 'jumlah' })).confirm()
    const paid = ['BPNT', '2026-10', months, 'dibayar', '2026-10-21', 600_000]
    assert.deepEqual(await takePayments(), [paid, paid, paid])
  }
})

test('beside a stated status a remark leaves nobody out, and can be given a status', async () => {
  const berkas_pembayaran = csv(
    [...REPORT, 'Tindak Lanjut'],
    [...paidOn(DASIM), 'disetor ke kas negara'],
    [...paidOn(SARWO), 'hangus'],
  )
  const page = await sendTable(app, 'hendra', `${PAYMENTS}?program=PKH&periode=2026-10`, {
    berkas_pembayaran,
  })
  await (await page.answer({ [`saring.4.${hashWord('hangus')}`]: 'dikembalikan' })).confirm()
  assert.equal(await takeStatuses(), 'dibayar,dikembalikan')
})

test('a report’s column is guessed by its cells, and the office does not keep the guess', async () => {
  const file = csv(
    ['NIK', 'Program', 'Periode', 'Status', 'Tanggal', 'Jumlah', '7. Penyalur yang dipakai'],
    [DASIM, 'PKH', '2026-10', 'dibayar', '2026-10-21', '600000', 'pos'],
  )
  await (await sendPayments(file)).confirm()
  assert.deepEqual(await rowsOf('select lewat, jumlah from pembayaran'), [['pos', 600_000]])
  assert.deepEqual(await rowsOf('select from susunan'), [])
  await takePayments()
})

const takeStatuses = async (): Promise<string> => (await takePayments()).map((row) => row[3]).join()

const waitForPayments = (berkas_pembayaran: Buffer) =>
  sendTable(app, 'hendra', PAYMENTS, { berkas_pembayaran }, { waits: true })

test('days of payment under an unknown heading hold their rows until one press reads them, and the next file needs none', async () => {
  const before = { name: 'awal.csv', bytes: sampleFile('../berkas-5/awal/03.csv') }
  await desk.send('register', before, { wilayah: BANYUMAS, tanggal: '2026-10-01' })
  const file = sampleFile('../berkas-5/03-hari-bayar.xlsx')
  const oneDay = await (await waitForPayments(file)).answer({ 'semua.tanggal': '2026-10-30' })
  assert.match(oneDay.words, /Perlu dijawab: Tanggal belum dibaca.*Semua 4 Perlu dilihat 4/)
  assert.doesNotMatch(oneDay.html, /name="dilihat"/)
  await (await oneDay.press(/^Baca "Tanggal Penyerahan"/)).confirm()
  const days = await rowsOf('select tanggal::text from pembayaran order by 1')
  assert.deepEqual(days.flat(), ['2026-10-13', '2026-10-16', '2026-10-19', '2026-10-22'])
  assert.doesNotMatch((await waitForPayments(file)).words, /Perlu dijawab/)
  await takePayments()
})

test('a paid row beside a remark that it failed waits, and a failed row with that remark does not', async () => {
  const before = { name: 'awal.csv', bytes: sampleFile('../berkas-3/awal/19.csv') }
  await desk.send('register', before, { wilayah: BANYUMAS, tanggal: '2026-10-01' })
  const file = sampleFile('../berkas-3/19-bayar-keterangan-gagal.csv')
  const failed = Buffer.from(String(file).replace(/Sudah salur(?=.*Gagal)/, 'Dikembalikan'))
  assert.doesNotMatch((await waitForPayments(failed)).words, /Perlu dijawab/)
  const page = await waitForPayments(file)
  assert.match(page.words, /3 Perlu dilihat: isinya belum dipastikan/)
  await (await page.press(/^Yang "Gagal bayar/)).confirm()
  assert.equal(await takeStatuses(), 'dibayar,tidak_transaksi')
})

test('payments of people whom the register does not know are not said to be counted', async () => {
  const strangers = [1, 2, 3].map((n) => paidOn(`330220171277990${n}`))
  const page = await (await sendPayments(csv(REPORT, ...strangers))).answer({
    'semua.periode': '2026-10',
    'semua.program': 'PKH',
  })
  assert.match(
    page.words,
    / 0 baris dihitung dibayar\. 3 baris lain yang disebut dibayar tidak ikut dihitung/,
  )
})

test('"no" under a status of something else leaves nobody out of the ministry’s list', async () => {
  const berkas_jawaban = csv(['No KK', 'STATUS PINDAH'], ...HEADS.map(({ no_kk }) => [no_kk, 'TIDAK']))
  const page = await sendTable(
    app,
    'budi',
    '/petugas/jawaban/checkJawaban',
    { ...ANSWER, berkas_jawaban },
    { waits: true },
  )
  const confirmed = await page.press(/^Benar: 3 baris ikut, 0 tidak/)
  assert.doesNotMatch(confirmed.words, /Tidak ikut|Perlu dilihat/)
})

test('"paid" for all rows records a row without money as not paid', async () => {
  await importBefore('08')
  const page = await sendPayments(sampleFile('../berkas-4/08-bayar-nol.xlsx'))
  await (await page.answer({ 'semua.keadaan': 'dibayar' })).confirm()
  assert.equal(await takeStatuses(), 'dibayar,dibayar,dibayar,lain')
  for (const unpaid of [
    ['2026-10-21', 'Rp0'],
    ['', ''],
    ['-', '-'],
  ]) {
    const file = csv(['NIK', 'Tanggal', 'Nominal'], [DASIM, '2026-10-21', '600000'], [SARWO, ...unpaid])
    await callReport(file, { 'semua.keadaan': 'dibayar' })
    assert.equal(await takeStatuses(), 'dibayar,lain', unpaid.join())
  }
})

test('ranges give rows a programme or a status, or leave them out; a wrong one says why', async () => {
  const file = csv(REPORT, paidOn(DASIM), paidOn(SARWO), paidOn(WARSIM))
  let page = await (await sendPayments(file)).answer({ 'semua.periode': '2026-10' })
  const give = async (dari: string, sampai: string, name: string, value: string): Promise<string> => {
    page = await page.answer({ 'rentang.dari': dari, 'rentang.sampai': sampai, [`rentang.${name}`]: value })
    return page.words
  }
  assert.match(await give('4', '2', 'program', 'PKH'), /melewati baris terakhirnya/)
  assert.match(await give('9', '12', 'program', 'PKH'), /tidak sepanjang itu/)
  assert.match(await give('2', '3', 'periode', 'kapan'), /isinya tidak dikenal/)
  await give('2', '4', 'program', 'PKH')
  await give('3', '', 'program', 'BPNT')
  await give('3', '', 'keadaan', 'dikembalikan')
  assert.match(await give('4', '', 'ikut', 'tidak'), /4 Tidak ikut: pilihan Anda/)
  await page.confirm()
  assert.deepEqual(
    (await takePayments()).map((row) => [row[0], row[3]]),
    [
      ['PKH', 'dibayar'],
      ['BPNT', 'dikembalikan'],
    ],
  )
  assert.equal((await callReport(file, { 'rentang.0.3.4.nik': DASIM })).status, 422)
  await callReport(file, { 'rentang.0.3.4.keadaan': 'tidak_transaksi' })
  assert.equal(await takeStatuses(), 'dibayar,tidak_transaksi,tidak_transaksi')
})

test('a missing column is named and pointed at, and programme and period are given once', async () => {
  const file = csv(
    ['ID Penerima', 'Status Salur', 'Tgl Salur', 'Nominal'],
    [DASIM, 'SUDAH SALUR', '21/10/2026', '750000'],
    [SARWO, 'DANA KEMBALI', '22/10/2026', ''],
    ['', 'SUDAH SALUR', '21/10/2026', '750000'],
  )
  const page = await sendPayments(file)
  assert.match(page.words, /Kolom NIK.*Program, semua baris.*Bulan atau periode, semua baris/)
  const [word = ''] = /kata\.keadaan\.\w+/.exec(page.html) ?? []
  const given = { 'semua.program': 'PKH', 'semua.periode': 'Tahap 4' }
  const read = await page.answer({ ...given, 'kolom.nik': '0', [word]: 'dikembalikan' })
  assert.match(await read.confirm(), /Nomor baris yang keliru 4/)
  const stored = [
    ['PKH', '2026-10', 3, 'dibayar', '2026-10-21', 750_000],
    ['PKH', '2026-10', 3, 'dikembalikan', '2026-10-22', null],
  ]
  assert.deepEqual(await takePayments(), stored)

  // the office has kept the columns and the word; a program's file is still all or nothing until it says otherwise
  const call = (bacaan: object) =>
    desk.call('hendra', 'pembayaran/recordPembayaran', 'berkas_pembayaran', file, { bacaan })
  assert.ok(parametersOf((await call({})).body)?.includes('semua.program'))
  assert.equal(parametersOf((await call(given)).body)?.at(-1), 'keliru')
  assert.deepEqual(await takePayments(), [])
  assert.equal((await call({ ...given, keliru: 'lewati' })).body.hasil.baris_keliru, '4')
  assert.deepEqual(await takePayments(), stored)
})

test('a report’s title fills in its programme, "paid" is offered first, and a signature’s day is no payment', async () => {
  const reportOf = (title: string, last: string[]) =>
    csv([title], ['No', 'NIK', 'Nama', 'Tanggal', 'Nominal'], ['1', DASIM, '', '2026-10-21', '200000'], last)
  const file = reportOf('Penyaluran Bantuan Pangan Non Tunai dari DTSEN', ['', '', '', 'Tanggal: 22-10-2026'])
  const page = await sendPayments(file)
  assert.equal(/name="semua.keadaan".*?<option value="(\w+)"/s.exec(page.html)?.[1], 'dibayar')
  const given = { 'semua.periode': '2026-10', 'semua.keadaan': 'dibayar' }
  const read = await page.answer(given)
  assert.doesNotMatch(read.words, /baris keliru/)
  await read.confirm()
  assert.deepEqual(
    (await takePayments()).map(([program]) => program),
    ['BPNT'],
  )
  const two = await sendPayments(reportOf('Penyaluran PKH dan Sembako', ['', '', 'Sarwo', '22-10-2026']))
  assert.doesNotMatch(two.html, /value="(PKH|BPNT)" selected/)
  assert.match((await two.answer({ ...given, 'semua.program': 'PKH' })).words, /1 baris keliru/)
})

test('"paid" for the whole file does not pass over a column that says who was not paid', async () => {
  const file = csv(
    ['NIK', 'TAHAP', 'NOMINAL', 'TGL CAIR', 'KET'],
    [DASIM, '3', '600000', '14/09/2026', 'CAIR'],
    [SARWO, 'III', '600000', '14/09/2026', 'GAGAL'],
  )
  const bacaan = { 'semua.program': 'PKH', 'semua.keadaan': 'dibayar' }
  await desk.call('hendra', 'pembayaran/recordPembayaran', 'berkas_pembayaran', file, { bacaan })
  assert.deepEqual(
    (await takePayments()).map((row) => row[3]),
    ['dibayar', 'lain'],
  )
})

const REPORT = ['NIK', 'Status', 'Tanggal', 'Nominal']
const paidOn = (nik: string, day = '2026-10-21') => [nik, 'dibayar', day, '600000']
const callReport = (file: Buffer, more: object = {}) =>
  desk.call('hendra', 'pembayaran/recordPembayaran', 'berkas_pembayaran', file, {
    bacaan: { 'semua.program': 'PKH', 'semua.periode': '2026-09', ...more },
  })

test('under "not collected" a program’s payment is a finding, and under "dead" its rows insure nobody', async () => {
  const file = csv(REPORT, paidOn(DASIM), ['Belum diambil'], paidOn(SARWO), [
    WARSIM,
    'dikembalikan',
    '2026-10-21',
    '',
  ])
  assert.deepEqual((await callReport(file)).body.hasil.baris_diragukan, [4])
  assert.equal((await takePayments()).length, 3)
  await callReport(file, { 'bagian.3': 'sesuai' })
  assert.deepEqual(
    (await takePayments()).map((row) => row[3]),
    ['dibayar', 'dikembalikan'],
  )
  const members = await callMembers(csv(['NIK'], [DASIM], ['Meninggal'], [SARWO]))
  assert.match(members.body.hasil.rincian, /1 baris data.*1 di bagian yang tidak dibaca/)
  const mixed = await callMembers(csv(['NIK'], [DASIM], ['Aktif dan nonaktif'], [SARWO]))
  assert.match(mixed.body.hasil.rincian, /2 baris data/)
  const { id, status, body } = await callAnswer(csv(['NIK'], [DASIM], [WARSIM], ['Meninggal'], [SARWO]))
  assert.equal(status, 200, JSON.stringify(body))
  const { ringkasan } = await asHead((act) => getJawaban(act, id))
  assert.deepEqual([ringkasan?.jumlah.berhenti, ringkasan?.jumlah.hilang], [undefined, undefined])
  assert.match(String(ringkasan?.rincian), /2 baris data.*1 di bagian yang tidak dibaca/)
})

test('a paid row marked "not collected" is a finding, unless its sender leaves it out', async () => {
  const rows = [[...REPORT, 'No'], [...paidOn(DASIM), '1'], [...paidOn(SARWO), '2 *)'], ['*) belum diambil']]
  assert.deepEqual((await callReport(csv(...rows))).body.hasil.baris_diragukan, [3])
  assert.equal((await takePayments()).length, 2)
  await callReport(csv(...rows), { [`saring.kaki.${hashWord('belum diambil')}`]: 'tidak' })
  assert.equal((await takePayments()).length, 1)
  const page = await (await sendPayments(csv(...rows))).answer({
    'semua.program': 'PKH',
    'semua.periode': '2026-09',
  })
  await page.confirm()
  assert.equal((await rowsOf(`select from pembayaran where ditandai = 'keterangan'`)).length, 1)
  await takePayments()
  const titled = csv(REPORT, paidOn(DASIM), ['Belum diambil'], paidOn(SARWO))
  const answered = await callReport(titled, { saring: 'tanya', 'bagian.3': 'tidak' })
  assert.match(answered.body.hasil.rincian, /judul pada baris 3\.(?! Jawaban)/)
  await takePayments()
})

test('a note, a title or an empty cell can be given a status', async () => {
  const head = ['No', ...REPORT]
  const [first, second] = [
    ['1', ...paidOn(DASIM)],
    ['2', ...paidOn(SARWO)],
  ]
  const note = '1. No. urut 2 diretur'
  for (const [rows, answers, unpaid] of [
    [[first, second, ['Catatan:'], [note]], { [`saring.kaki.${hashWord(note)}`]: 'Gagal salur' }, 'lain'],
    [
      [['I. SUDAH'], first, ['II. SISANYA'], second],
      { 'bagian.2': 'ya', 'bagian.4': 'dikembalikan' },
      'dikembalikan',
    ],
    [[first.with(2, ''), second.with(2, 'KPM tidak hadir')], { 'semua.kosong': 'dibayar' }, 'lain'],
  ] as const) {
    const { status, body } = await callReport(csv(head, ...rows), { saring: 'tanya', ...answers })
    assert.equal(status, 200, JSON.stringify(body))
    assert.deepEqual(
      (await takePayments()).map((row) => row[3]),
      ['dibayar', unpaid],
    )
  }
})

test('a remark against a payment beside a name in a program’s report is a finding', async () => {
  const { body } = await callReport(
    csv([...REPORT, 'Nama'], [...paidOn(DASIM), `${HEADS[0]?.nama} (belum diambil)`]),
  )
  assert.deepEqual(body.hasil.baris_diragukan, [2])
  await takePayments()
})

test('in a column with both orders, a date that fits both waits for an answer', async () => {
  const file = csv(
    REPORT,
    paidOn(DASIM, '21/10/2026'),
    paidOn(SARWO, '10/22/2026'),
    paidOn(WARSIM, '10/09/2026'),
  )
  assert.match((await sendPayments(file)).words, /03\/04 berarti/)
  const daysOf = async (answers: object) => {
    await callReport(file, { keliru: 'lewati', ...answers })
    return (await takePayments()).map((row) => String(row[4])).toSorted()
  }
  assert.deepEqual(await daysOf({}), ['2026-10-21'])
  assert.deepEqual(await daysOf({ 'semua.urutan.tanggal': 'bulan' }), ['2026-10-09', '2026-10-22'])
})

test('a report from a programme’s page is not asked for programme and month', async () => {
  const berkas_pembayaran = csv(REPORT, paidOn(DASIM))
  await (
    await sendTable(app, 'hendra', `${PAYMENTS}?program=PKH&periode=2026-10`, { berkas_pembayaran })
  ).confirm()
  assert.deepEqual((await takePayments())[0]?.slice(0, 2), ['PKH', '2026-10'])
})

test('a list of another kind is shown the way to its form, and one of the dead is held', async () => {
  const page = await sendMembers(csv(['DAFTAR USULAN BARU'], ['NIK'], [DASIM]))
  assert.match(page.words, /tampak seperti daftar usulan/)
  assert.match(page.html, /href="\/petugas\/impor\?isi=usulan"/)
  await page.confirm()
  const dead = await sendMembers(csv(['DATA KEMATIAN'], ['NIK'], [DASIM]))
  assert.doesNotMatch(dead.html, /name="dilihat"/)
})

test('the second officer sees the reading that the first chose, and can’t change it', async () => {
  const url = '/petugas/pemadanan/recordBerkasPadan'
  const berkas_padan = csv(['NIK', 'Kesan'], [DASIM, 'Sesuai'])
  const page = await sendTable(app, 'budi', url, {
    nomor_dokumen: '470/1',
    tanggal_dokumen: '2026-11-10',
    berkas_padan,
  })
  await (await page.answer({ 'kolom.1': 'hasil' })).confirm()
  const peristiwa_id = idOf(page)
  assert.deepEqual(
    await rowsOf(
      `select isi #>> '{bacaan,kolom.0}', isi #>> '{bacaan,kolom.1}' from usul_tindakan where usul_id = '${peristiwa_id}'`,
    ),
    [['nik', 'hasil']],
  )
  const second = await sendTable(app, 'hendra', url, { peristiwa_id })
  assert.match(second.words, /Cara berkas dibaca NIK NIK Kesan Hasil pemadanan/)
  const other = await desk.ask('hendra', 'POST', '/api/v1/pemadanan/recordBerkasPadan', {
    peristiwa_id,
    bacaan: { 'kolom.1': '-' },
  })
  assert.match(other.body, /perkara\.isi_lain/)
})

test('the one upload form leads the names of a local programme to its own form', async () => {
  const terms = { peristiwa_id: randomUUID(), ...termsOf(2027) }
  const made = await desk.ask('budi', 'POST', '/api/v1/anggaran/createAnggaran', terms)
  assert.equal(made.statusCode, 200, made.body)
  const verifier = await desk.officer('verifikator', BANYUMAS)
  assert.match((await desk.doors.request(verifier, '/petugas/impor')).body, /Penerima Bantuan Uji/)
  const upload = (isi: string) =>
    desk.doors.request(verifier, '/petugas/impor', {
      type: 'multipart/form-data; boundary=--batas',
      payload: fileForm('nama.csv', `NIK\n${DASIM}\nMeninggal\n${SARWO}\n`, { isi }),
    })
  assert.equal((await upload(randomUUID())).statusCode, 422)
  const page = await sendTable(app, 'budi', String((await upload(terms.peristiwa_id)).headers.location), {})
  assert.match(page.words, /4 Tidak ikut: Meninggal/)
  await page.confirm()
})

test('a receipt list without days offers that of its signature, and not that of its decree', async () => {
  const berkas_pembayaran = csv(
    ['"Keputusan Kepala Desa, 12 Januari 2026"'],
    ['NIK', 'Program', 'Periode', 'Status', 'Jumlah'],
    [DASIM, 'BLT Desa', '2026-10', 'dibayar', '300000'],
    ['', '', '', '', '"Pekuncen, 15 Oktober 2026"'],
  )
  const url = '/petugas/pembayaran/recordPembayaran'
  const page = await sendTable(app, 'hendra', url, { berkas_pembayaran }, { waits: true })
  assert.doesNotMatch(page.words, /Pakai tanggal "Keputusan/)
  const dated = await page.press(/^Pakai tanggal "Pekuncen, 15 Oktober 2026"/)
  assert.match(dated.words, /dibayar, Rp300\.000, 15 Oktober 2026/)
  assert.match(dated.words, /Bantuan Langsung Tunai Desa, Oktober 2026: 1 baris/)
})

const listPaid = () =>
  rowsOf('select program, periode, keadaan, tanggal::text, jumlah from pembayaran order by 3, 4')

test('one press says what a report leaves unsaid: who was paid, when, and for which month', async () => {
  await takePayments()
  const rests = ['diberikan,09/10/2026,Tunai', 'diberikan,13/10/2026,Transfer', 'ditolak,,Tunai']
  const rows = [DASIM, SARWO, WARSIM].map((nik, n) => [nik, 'BLT', '300000', rests[n] ?? ''])
  const page = await waitForPayments(csv(['NIK,Jenis Bantuan,Nominal,Status,Waktu,Metode'], ...rows))
  assert.doesNotMatch(page.html, /name="dilihat"/)
  await (
    await page.press(/^Hanya "diberikan" yang dibayar\. Baca "Waktu".*Desa\. Untuk Oktober 2026$/)
  ).confirm()
  assert.deepEqual(await listPaid(), [
    ['BLT_DESA', '2026-10', 'dibayar', '2026-10-09', 300_000],
    ['BLT_DESA', '2026-10', 'dibayar', '2026-10-13', 300_000],
    ['BLT_DESA', '2026-10', 'lain', '2026-10-13', 300_000],
  ])
  await takePayments()
})

test('that press never calls all rows paid beside a column or a title that may say otherwise', async () => {
  const listOf = (title: string, ...rests: string[]) =>
    csv(
      [title],
      ['NIK,Jumlah,Tanggal,Hasil'],
      ...[DASIM, SARWO, WARSIM].map((nik, n) => [nik, '300000', '2026-10-09', rests[n] ?? '']),
    )
  const divided = await waitForPayments(listOf('Penyaluran BLT Desa', 'Hijau', 'Hijau', 'Kuning'))
  assert.match((await divided.press(/^Semua dibayar\. Untuk Oktober 2026$/)).words, /Semua 3 Perlu dilihat 3/)
  assert.doesNotMatch((await waitForPayments(listOf('BLT Desa gagal salur'))).words, /Semua dibayar/)
})

test('a report’s month, programme and statuses are offered from its title and its cells, and never assumed', async () => {
  const rows = [DASIM, SARWO, WARSIM].map((nik, n) => [
    nik,
    'BLT Dana Desa',
    '300000',
    n < 2 ? 'Tersalurkan' : 'Diproses',
    '2026-11-03',
  ])
  const titles = [['Laporan bulan Oktober'], ['Perdes Nomor 3 Tahun 2025'], ['Dicetak 10 November 2026']]
  const page = await waitForPayments(
    csv(...titles, ['NIK,Program Bantuan,Nominal,Penyaluran,Tanggal'], ...rows),
  )
  assert.match(page.words, /Semua 3 Perlu dilihat 3/)
  await (await page.press(/^Baca "Penyaluran".*Baca "Program Bantuan".*Untuk "bulan Oktober"$/)).confirm()
  const stored = (await listPaid()).map((row) => row.slice(0, 3).join())
  assert.deepEqual(
    stored,
    ['dibayar', 'dibayar', 'lain'].map((one) => `BLT_DESA,2026-10,${one}`),
  )
  await takePayments()
  const monthly = [DASIM, SARWO].map((nik, n) => [
    nik,
    n ? 'Juli 2026' : 'Agustus 2026',
    'dibayar',
    '2026-10-09',
  ])
  const arrears = await waitForPayments(
    csv(['BLT Desa Bulan Oktober 2026'], ['NIK,Untuk,Status,Tanggal'], ...monthly),
  )
  assert.match(arrears.words, /Baca "Untuk" sebagai Bulan atau periode/)
  assert.doesNotMatch(arrears.words, /Untuk "?(Bulan )?Oktober/)
})

test('an approval is not offered as the payment, a stage of monthly aid asks for its month, and so does a missing amount', async () => {
  const rests = [
    'Disetujui,Sudah,07 October 2026',
    'Disetujui,Sudah,08 October 2026',
    'Disetujui,Belum,01 January 1970',
  ]
  const rows = [DASIM, SARWO, WARSIM].map((nik, n) => [nik, 'BLT Desa', 'Tahap 4', rests[n] ?? ''])
  const page = await waitForPayments(csv(['NIK,Program,Tahap,Status,Di ambil,Tanggal'], ...rows))
  const bare = await page.press(/^Baca "Di ambil".*Hanya "Sudah" yang dibayar\. Untuk Oktober 2026$/)
  assert.match(bare.words, /Perlu dijawab: 2 baris berstatus dibayar tidak menyebut jumlah/)
  await (await bare.answer({ 'semua.jumlah': '300000' })).confirm()
  assert.equal(await takeStatuses(), 'dibayar,dibayar,tidak_transaksi')
})

test('of two words that may say "paid" neither is the likely one, and of two sheets that with the days is read', async () => {
  const rows = [DASIM, SARWO, WARSIM].map((nik, n) => [
    nik,
    '300000',
    n ? 'Dijadwalkan' : 'Diberikan',
    '2026-10-09',
  ])
  const berkas_pembayaran = workbookOf([
    { nama: 'Penyaluran BLT', rows: [['NIK', 'Jumlah', 'Status', 'Tanggal'], ...rows] },
    {
      nama: 'KPM',
      rows: [['NIK', 'Periode', 'Status'], ...rows.map(([nik = '']) => [nik, '2026-10', 'dibayar'])],
    },
  ])
  const page = await (await waitForPayments(berkas_pembayaran)).press(
    /^Bantuan Langsung Tunai Desa\. Untuk Oktober 2026$/,
  )
  await (await page.press(/^Hanya "Diberikan" yang dibayar$/)).confirm()
  assert.equal(await takeStatuses(), 'dibayar,lain,lain')
})

test('occupations decide no payment, and a list of nothing but days asks for the amount in red', async () => {
  const rows = [DASIM, SARWO, WARSIM].map((nik, n) => [nik, n ? 'Buruh Tani' : 'Pedagang', '2026-10-09'])
  const page = await waitForPayments(csv(['Penyaluran BLT Desa'], ['NIK,Pekerjaan,Tanggal'], ...rows))
  const bare = await page.press(/^Semua dibayar/)
  assert.deepEqual(bare.words.match(/Perlu dijawab: \w+/g), ['Perlu dijawab: Jumlah'])
  await (await bare.answer({ 'semua.jumlah': '300000' })).confirm()
  assert.equal(await takeStatuses(), 'dibayar,dibayar,dibayar')
})

test('another month’s column, a source and a month’s section are not offered as the report’s own', async () => {
  const rows = [DASIM, SARWO].map((nik) => [nik, '300000,2026-10-09,Sudah cair,DTKS'])
  const head = ['NIK,Jumlah,Tanggal,September,Sumber Data']
  const plain = await waitForPayments(csv(head, ...rows))
  assert.match(plain.words, /Untuk Oktober 2026/)
  assert.doesNotMatch(plain.words, /Baca "(September|Sumber Data)"/)
  const sectioned = await waitForPayments(csv(head, rows[0] ?? [], ['AGUSTUS'], rows[1] ?? []))
  assert.doesNotMatch(sectioned.words, /Untuk Oktober 2026/)
})

test('a count beside a paid status is asked about', async () => {
  const rows = [DASIM, SARWO, WARSIM].map((nik, n) => [
    nik,
    'PKH,2026-10,dibayar,2026-10-09,600000',
    `${Math.min(n, 1)} kali`,
  ])
  const page = await waitForPayments(csv(['NIK,Program,Periode,Status,Tanggal,Jumlah,Pengambilan'], ...rows))
  assert.match(page.words, /Perlu dijawab: .*Pengambilan.*0 kali \(1\)/)
})

test('a report with cards and no NIKs says what it needs', async () => {
  const rows = HEADS.map(({ no_kk, nama }) => [no_kk, nama, '300000'])
  const page = await waitForPayments(csv(['No KK,Nama,Jumlah'], ...rows))
  assert.match(page.words, /Perlu dijawab: Daftar ini perlu NIK.*Tambahkan kolom NIK/)
})

test('a year under the heading of periods is the year of the stage', async () => {
  const rows = [DASIM, SARWO].map((nik) => [nik, 'PKH,2025,Tahap 1,dibayar,2026-02-03,600000'])
  await (await waitForPayments(csv(['NIK,Program,Periode,Tahap,Status,Tanggal,Jumlah'], ...rows))).confirm()
  assert.deepEqual(
    (await takePayments()).map((row) => row[1]),
    ['2025-01', '2025-01'],
  )
})

const sendCollected = (periode: string, born = 'Tanggal Lahir') => {
  const dayOf = (nik: string) => `19${nik.slice(10, 12)}-${nik.slice(8, 10)}-${nik.slice(6, 8)}`
  const rows = [DASIM, SARWO, WARSIM].map((nik, n) => [
    ...[nik, dayOf(nik), 'PKH', periode, '300000', 'Disetujui'],
    ...(n === 1 ? ['Belum', ''] : ['Sudah', `1${n} October 2026`]),
  ])
  const head = ['NIK', born, 'Program', 'Periode', 'Jumlah', 'Status', 'Di ambil', 'Tanggal diambil']
  const berkas_pembayaran = csv(head, ...rows)
  const url = '/petugas/pembayaran/recordPembayaran'
  return sendTable(app, 'hendra', url, { berkas_pembayaran }, { waits: true })
}
const statesOf = async (periode: string) =>
  (await rowsOf(`select keadaan from pembayaran where periode = '${periode}' order by 1`)).join()

test('an unknown status holds its payments until the column that tells who was paid is read', async () => {
  const asked = await sendCollected('2026-03')
  assert.doesNotMatch(asked.words, /Baca "Tanggal Lahir"/)
  const dated = await asked.press(/^Baca "Tanggal diambil"/)
  assert.match(dated.words, /Perlu dijawab: Setara tidak mengerti "Disetujui".*Semua 3 Perlu dilihat 3/)
  const read = await dated.press(/^Baca "Di ambil" sebagai Keadaan/)
  const page = await read.press(/^"Sudah": dibayar/)
  assert.doesNotMatch(page.words, /Perlu dijawab/)
  await page.confirm()
  assert.equal(await statesOf('2026-03'), 'dibayar,dibayar,tidak_transaksi')
})

test('whatever an unknown status is said to mean, a column that divides its rows is asked about', async () => {
  const asked = await sendCollected('2026-02', 'DOB')
  assert.doesNotMatch(asked.words, /Baca "DOB"/)
  const dated = await asked.press(/^Baca "Tanggal diambil"/)
  const kept = await dated.press(/^"Disetujui": simpan seperti tertulis/)
  assert.doesNotMatch(kept.words, /tidak mengerti "Disetujui"/)
  assert.match(kept.words, /Perlu dijawab: .*Di ambil Sudah \(2\) Belum \(1\)/)
  const paid = await dated.press(/^"Disetujui": dibayar/)
  await (await paid.press(/^Yang "Belum": belum diambil/)).confirm()
  assert.equal(await statesOf('2026-02'), 'dibayar,dibayar,tidak_transaksi')
})

test('counts under one hamlet leave nobody of the next out, and a programme may be named twice', async () => {
  const paid = (nik: string) => [
    nik,
    'Program Keluarga Harapan (PKH)',
    '2026-01',
    'dibayar',
    '2026-10-21',
    '750000',
  ]
  const head = ['NIK', 'Program', 'Periode', 'Keadaan', 'Tanggal', 'Jumlah']
  const foot = ['Berhasil: 2 orang | Gagal: 0 orang']
  const berkas_pembayaran = csv(head, paid(DASIM), paid(SARWO), foot, ['Dusun: Kalisari'], head, paid(WARSIM))
  const page = await sendTable(
    app,
    'hendra',
    '/petugas/pembayaran/recordPembayaran',
    { berkas_pembayaran },
    { waits: true },
  )
  assert.doesNotMatch(page.words, /Perlu dijawab/)
  await page.confirm()
  assert.equal(await statesOf('2026-01'), 'dibayar,dibayar,dibayar')
})
