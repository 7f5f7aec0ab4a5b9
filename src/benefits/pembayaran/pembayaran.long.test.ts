import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import { after, test } from 'node:test'
import { parquetReadObjects } from 'hyparquet'
import { openCase } from '../../../test/support/browser.ts'
import { caseWeb } from '../../../test/support/citizen/case-web.ts'
import { createCase, handAtOffice, type TestCase } from '../../../test/support/cases.ts'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { giveOwnTicket } from '../../../test/support/aid/pelayanan.ts'
import { createMitra, createMitraApp } from '../../../test/support/aid/mitra.ts'
import { playMonth } from '../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import {
  act,
  createCitizen,
  createRegency,
  listCitizen,
  type OfficerName,
} from '../../../test/support/regency.ts'
import { reviewKeberatan, decideKeberatan } from '../../oversight/keberatan/decide-keberatan.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { readXlsx } from '../../../test/support/files/workbook.ts'
import { writeXlsx } from '../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { sealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { findWritten } from './payees/find-written.ts'
import { isLongerThan } from './payees/count-rows.ts'
import { CODES, KEADAAN } from './keadaan.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { berkas } = regency.setara
const ask = createOfficeClient(regency)
const app = createSampleApp({ cases: caseWeb(regency.setara) })
after(async () => {
  await app.close()
  await testDb.close()
})

// thirteen places: twelve families get Sembako, Mama Yohana is too well off by her rank, Kak Sinta's data are protected
const RECEIVING = [
  ...['Bu Sariyem', 'Pak Slamet', 'Bu Painem', 'Pak Made', 'Bu Halimah', 'Pak Karto', 'Bu Rosmawati'],
  ...['Pak Ujang', 'Siti Aminah', 'Bu Yati', 'Pak Dedi', 'Bu Nunung'],
]
const NAMES = [...RECEIVING, 'Kak Sinta', 'Mama Yohana']
const nikOf = (nama: string) => `320101570861${String(NAMES.indexOf(nama) + 1).padStart(4, '0')}`
/** Those who were proposed, and have a ticket from the counter. The others are in the register already. */
const WITH_TICKET = ['Bu Sariyem', 'Pak Made', 'Mama Yohana']
const cases = new Map<string, TestCase>()
for (const nama of NAMES) {
  if (WITH_TICKET.includes(nama))
    cases.set(nama, await handAtOffice(regency, await createCase(regency, nama, 'lolos')))
  const { individu_id, keluarga_id } = cases.get(nama)?.warga ?? (await createCitizen(regency, nama))
  if (!WITH_TICKET.includes(nama)) await listCitizen(regency, individu_id, '2026-10')
  await act(regency, 'sistem', (a) =>
    changeIndividu(a, {
      individu_id,
      fakta: { nik: nikOf(nama) },
      sumber: 'dukcapil',
      tanggal_sumber: '2026-11-01',
    }),
  )
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
    [keluarga_id, nama === 'Mama Yohana' ? 7 : 1],
  )
}
for (const [nama, kasus] of cases)
  cases.set(nama, { ...kasus, ...(await giveOwnTicket(regency, kasus.warga)) })
const kasusOf = (nama: string) => cases.get(nama) ?? assert.fail(nama)
await playMonth(regency, { periode: '2026-11', benih: 'padi menguning', dasar: 'SK 1/2026', kuota: 13 })
await act(regency, 'budi', (a) =>
  sealIndividu.call(a, {
    ...{ peristiwa_id: uuidFrom('segel'), individu_id: uuidFrom('individu', 'Kak Sinta') },
    ...{ diminta_oleh: 'diri' },
  }),
)

const plain = (body: string) => body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
const read = async (nama: string, path = '/kasus') => plain((await openCase(app, kasusOf(nama), path)).body)

const HEAD = 'nik;program;periode;keadaan;tanggal;jumlah;lewat'
let files = 0
async function upload(table: string | Buffer, who: OfficerName = 'agus', bacaan = {}) {
  const berkas_pembayaran = await berkas.put(Buffer.from(table), 'expires')
  const sent = {
    peristiwa_id: uuidFrom('berkas', String((files += 1))),
    berkas_pembayaran,
    bacaan: { 'semua.ralat': 'tidak', ...bacaan },
  }
  const { statusCode, body } = await ask(who, 'POST', '/api/v1/pembayaran/recordPembayaran', sent)
  // laporan.long.test.ts is about the findings
  const isFinding = (name: string) => ['daftar_temuan', 'temuan_berkas'].includes(name)
  return {
    statusCode,
    body: JSON.parse(body, (name, value: unknown) => (isFinding(name) ? undefined : value)),
  }
}
const countRows = async () =>
  (await testDb.owner.query<{ n: number }>('select count(*)::int as n from pembayaran')).rows[0]?.n

test('with one wrong cell nothing is stored, and each is named by row and column', async () => {
  const [sariyem = ''] = RECEIVING
  const good = `${nikOf(sariyem)};BPNT;2026-11;SI;2026-11-20;;`
  const wrong = [
    '32010;BPNT;2026-11;dibayar;2026-11-20;;',
    `${nikOf(sariyem)};XYZ;2026-13;#N/A;2026-02-30;-5;kurir`,
  ]
  const { statusCode, body } = await upload([HEAD, good, ...wrong].join('\n'), 'agus', {
    'periksa.keadaan': 'lewati',
  })
  assert.equal(statusCode, 422)
  assert.deepEqual(Object.keys(body.isian).toSorted(), [
    'berkas_pembayaran',
    ...['jumlah', 'nik'].map((column) => `berkas_pembayaran.2.${column}`),
    ...['jumlah', 'keadaan', 'lewat', 'periode', 'program', 'tanggal'].map(
      (column) => `berkas_pembayaran.3.${column}`,
    ),
  ])
  assert.equal(await countRows(), 0)
  const tomorrow = await upload(`${HEAD}\n${nikOf(sariyem)};BPNT;2026-11;SI;2026-11-21;;`)
  assert.deepEqual(Object.keys(tomorrow.body.isian), ['berkas_pembayaran', 'berkas_pembayaran.1.tanggal'])
})

test('every status of SIKS-NG is stored and has its own words; the same file, as CSV or XLSX, changes nothing again', async () => {
  const rows = CODES.map((kode, n) => {
    const { siks } = KEADAAN[kode]
    const jumlah = kode === 'dibayar' ? 'Rp200.000' : ''
    return [nikOf(RECEIVING[n % 3] ?? ''), 'bpnt', '2026-11', siks ?? kode, '2026-11-20', jumlah, 'bank']
  })
  const unknown = ['3201015708619999', 'BPNT', '2026-11', 'SI', '2026-11-20', '', '']
  const sealed = [nikOf('Kak Sinta'), 'BPNT', '2026-11', 'SI', '2026-11-20', '', '']
  const table = [...rows, unknown, sealed]
  const first = await upload([HEAD, ...table.map((row) => row.join(';'))].join('\n'))
  assert.deepEqual(first.body.hasil, { pembayaran_dicatat: 18, sudah_tercatat: 0, tanpa_orang: '20, 21' })
  assert.equal(await countRows(), 19, 'also what is known about somebody whose data are protected')
  const again = writeXlsx({ nama: 'Pembayaran', widths: [], rows: [HEAD.split(';'), ...table] })
  const second = await upload(await buffer(again))
  assert.deepEqual(second.body.hasil, { pembayaran_dicatat: 0, sudah_tercatat: 18, tanpa_orang: '20, 21' })
  assert.equal(await countRows(), 19)
  assert.match(plain((await ask('agus', 'GET', '/petugas/pembayaran')).body), /20 18 baris 20, 21/)
  assert.equal((await ask('asep', 'GET', '/petugas/pembayaran')).statusCode, 403)
})

test('the person reads how much, when, through whom, and what to do; the register knows who takes part', async () => {
  const pakMade = RECEIVING[3] ?? ''
  assert.match(await read(pakMade), /November 2026 (Rp200\.000 )?Belum ada kabar/)
  const row = (keadaan: string, tanggal: string, jumlah = '') =>
    `${nikOf(pakMade)};BPNT;2026-11;${keadaan};${tanggal};${jumlah};pos`
  await upload([HEAD, row('dibayar', '2026-11-18', '400000')].join('\n'))
  assert.match(
    await read(pakMade),
    /Sembako .*November 2026 (sudah dibayar )?Rp400\.000\. 18 November 2026, lewat kantor pos\./,
  )
  await upload([HEAD, row('TIDAK LAYAK GIS', '2026-11-20')].join('\n'), 'ratna')
  assert.match(
    await read(pakMade, '/en/kasus'),
    /There is a problem .*November 2026 .*Not paid, after a visit to the home/,
  )
  assert.match(
    (await openCase(app, kasusOf(pakMade))).body,
    /name="kolom" value="ditandai"\/><input type="hidden" name="program" value="BPNT"/,
    'the list gave the place, so there is no appeal against it',
  )
  const { rows } = await testDb.owner.query(
    'select status from kepesertaan where keluarga_id = $1 order by tanggal_sumber',
    [kasusOf(pakMade).warga.keluarga_id],
  )
  assert.deepEqual(rows, [], 'a report neither creates a place nor ends a decided one')
  const page = await ask(
    'budi',
    'GET',
    `/petugas/keluarga/${kasusOf(pakMade).warga.individu_id}?keperluan=diperiksa`,
  )
  assert.match(plain(page.body), /Riwayat .*TIDAK LAYAK GIS 20 November 2026 · untuk November 2026 · pos/)
})

test('a status that we don’t know is kept in the sender’s words, ends no aid, and can be contested', async () => {
  const { keluarga_id, individu_id } = kasusOf('Pak Made').warga
  const served = async () =>
    (await testDb.owner.query('select from kepesertaan where keluarga_id = $1', [keluarga_id])).rowCount
  const before = await served()
  await testDb.setJam('2026-11-21T09:00:00+07:00')
  const table = `${HEAD}\n${nikOf('Pak Made')};BPNT;2026-11;EXCLUDE JUDOL <b>{kata};21/11/2026;0;`
  const { hasil } = (await upload(table)).body
  assert.equal(hasil.pembayaran_dicatat, 1)
  assert.match(hasil.rincian, /Arti "EXCLUDE JUDOL <b>\{kata\}" \(1 baris\): Dikeluarkan/)
  assert.equal((await upload(table)).body.hasil.sudah_tercatat, 1)
  assert.equal(await served(), before)
  for (const path of ['/kasus', '/en/kasus', '/jv/kasus', '/su/kasus'])
    assert.match(
      (await openCase(app, kasusOf('Pak Made'), path)).body,
      /id="bantuan-BPNT".{0,600}“EXCLUDE JUDOL &lt;b>\{kata\}”.*name="program" value="BPNT"/s,
    )
  const page = await ask('budi', 'GET', `/petugas/keluarga/${individu_id}?keperluan=diperiksa`)
  assert.match(page.body, /EXCLUDE JUDOL/)
  await testDb.setJam('2026-11-20T09:00:00+07:00')
})

test('who answers for a programme sends news of that one only, and sees only their own files', async () => {
  const row = (program: string, nama = 'Pak Ujang') =>
    `${nikOf(nama)};${program};2026-11;dibayar;2026-11-20;600000;bank`
  await testDb.owner.query(
    `insert into penetapan_butir select keluarga_id, individu_id, 1, true, periode, periode, 'PKH', 'program.masuk_kuota', null, kode_desa,
       kode_kabkota from penetapan_butir where individu_id = $1 and program = 'BPNT'`,
    [uuidFrom('individu', 'Pak Ujang')],
  )
  // Bu Yati is registered and gets no PKH: for this programme she is as unknown as anybody
  const { body } = await upload([HEAD, row('PKH'), row('PKH', 'Bu Yati')].join('\n'), 'galih')
  await testDb.owner.query(`delete from penetapan_butir where program = 'PKH'`)
  assert.partialDeepStrictEqual(body.hasil, { pembayaran_dicatat: 1, sudah_tercatat: 0, tanpa_orang: '3' })
  const other = await upload([HEAD, row('BPNT')].join('\n'), 'galih')
  assert.deepEqual(
    [other.statusCode, Object.keys(other.body.isian).at(-1)],
    [422, 'berkas_pembayaran.1.program'],
  )
  const page = plain((await ask('galih', 'GET', '/petugas/pembayaran')).body)
  assert.match(page, /2 1 baris 3/)
  assert.doesNotMatch(page, /baris 20, 21/)
})

async function take(who: OfficerName, bentuk: string, periode = '2026-11', isi_daftar = 'semua') {
  const berkas_id = uuidFrom('daftar', who, bentuk, periode, isi_daftar)
  const sent = { peristiwa_id: berkas_id, program: 'BPNT', periode, isi_daftar, bentuk }
  const asked = await ask(who, 'POST', '/api/v1/penerima/takePenerima', sent)
  assert.equal(asked.statusCode, 200, asked.body)
  const url = `/petugas/penerima/${berkas_id}/daftar.${bentuk}`
  const { rawPayload, statusCode } = await ask(who, 'GET', url)
  assert.equal(statusCode, 200)
  return { url, file: rawPayload }
}
const csvRows = (file: Buffer) =>
  [...file.toString('utf8').slice(1).trimEnd().split('\n')].map((line) => line.slice(1, -1).split('","'))

test('the head alone takes a list of the protected recipients, and no outside role reads that it was taken', async () => {
  const [head = [], ...rows] = csvRows((await take('hendra', 'csv', '2026-11', 'dilindungi')).file)
  assert.deepEqual(
    rows.map((row) => row[head.indexOf('nama_lengkap')]),
    ['Kak Sinta'],
  )
  await assert.rejects(take('agus', 'csv', '2026-11', 'dilindungi'), /galat\.hanya_kepala/)
  const isListed = async (who: OfficerName) =>
    (await ask(who, 'GET', '/petugas/penerima')).body.includes(', yang dilindungi')
  assert.deepEqual([await isListed('hendra'), await isListed('agus')], [true, false])
})

test('the rows of a list are counted exactly, so that only one that no .xlsx holds is refused', async () => {
  const list = { program: 'BPNT', periode: '2026-11', wilayah: '', isi_daftar: 'semua' } as const
  const isLonger = (most: number) =>
    act(regency, 'agus', async (a) => isLongerThan(a, list, await findWritten(a, list), most))
  assert.deepEqual([await isLonger(RECEIVING.length - 1), await isLonger(RECEIVING.length)], [true, false])
})

test('a list of recipients: the same in each format, without protected people, with its fingerprint, marked for who took it', async () => {
  const { file, url } = await take('agus', 'csv')
  const [head = [], ...rows] = csvRows(file)
  assert.deepEqual(rows.map((row) => row[head.indexOf('nama_lengkap')]).toSorted(), RECEIVING.toSorted())
  const sidik = (await ask('agus', 'GET', url.replace('daftar.csv', 'sidik'))).body
  assert.equal(sidik, `${createHash('sha256').update(file).digest('hex')}  bpnt-2026-11-semua-semua.csv\n`)
  const sheet = []
  const xlsx = (await take('agus', 'xlsx')).file
  for await (const batch of readXlsx(async function* () {
    yield xlsx
  }))
    sheet.push(...batch)
  assert.deepEqual(
    // a sheet stores no empty cells at the end of a row
    sheet.map(({ cells }) => [...cells, ...head.slice(cells.length).fill('')]),
    [head, ...rows],
  )
  const { buffer: bytes, byteOffset, byteLength } = (await take('agus', 'parquet')).file
  const objects = await parquetReadObjects({
    file: bytes.slice(byteOffset, byteOffset + byteLength) as ArrayBuffer,
  })
  assert.deepEqual(
    objects.map((row) => head.map((name) => String(row[name] ?? ''))),
    rows,
  )
  assert.equal(
    (await ask('hendra', 'GET', url)).statusCode,
    404,
    'nobody downloads what another officer took',
  )
  assert.match(await read(RECEIVING[0] ?? ''), /Menyiapkan daftar penerima bantuan/)

  const other = csvRows((await take('hendra', 'csv')).file).slice(1)
  const trace = async (potongan: string) =>
    JSON.parse(
      (
        await ask('intan', 'POST', '/api/v1/penerima/traceDaftar', {
          peristiwa_id: uuidFrom(potongan),
          potongan,
        })
      ).body,
    )
  assert.match((await trace(`bocor: ${other[4]?.join(' ')}`)).hasil.penerima_daftar, /^hendra \(/)
  const nikList = (list: readonly string[][]) => list.map((row) => row[head.indexOf('nik')]).join('\n')
  assert.match((await trace(nikList(rows))).hasil.penerima_daftar, /^agus \(/, 'by the order alone')
  const moved = [...rows.slice(1), ...rows.slice(0, 1)]
  assert.match(
    (await trace(nikList(moved))).hasil.penerima_daftar,
    /^agus \(/,
    'one of them stands elsewhere',
  )
  assert.equal((await trace(nikList(rows.toReversed()))).hasil.penerima_daftar, 'Bukan dari daftar kami')
  // what a programme sends back may name people by the reference of the list
  const back = await upload(`${HEAD}\n${other[0]?.[0]};BPNT;2026-11;dibayar;2026-11-20;190000;bank`)
  assert.deepEqual(back.body.hasil, { pembayaran_dicatat: 1, sudah_tercatat: 0 })
})

test('another system reads its lists and tells what it paid, with its own key and within its permission', async () => {
  const partner = createMitraApp(regency)
  after(() => partner.close())
  const key = await createMitra(regency, { kolom_mitra: ['nik', 'nama_lengkap'] })
  const call = (url: string, payload?: string, as = key) =>
    partner.inject({
      ...{ method: payload === undefined ? 'GET' : 'POST', url },
      headers: { authorization: `Bearer ${as}`, 'content-type': 'text/csv' },
      ...(payload !== undefined && { payload }),
    })
  const fresh = (await call('/mitra/penerima?sejak=2026-01-01T00:00:00Z')).json()
  assert.deepEqual(
    fresh.daftar.map(({ ditulis: _time, ...list }: { ditulis: string }) => list),
    [{ program: 'BPNT', periode: '2026-11', wilayah: '3201' }],
  )
  const url = '/mitra/penerima/daftar.csv?program=BPNT&periode=2026-11&wilayah=3201'
  const { rawPayload, headers } = await call(url)
  const [head, ...rows] = csvRows(rawPayload)
  assert.deepEqual(head, ['acuan', 'perubahan', 'program', 'periode', 'nik', 'nama_lengkap'])
  assert.deepEqual(rows.map((row) => row[5]).toSorted(), RECEIVING.toSorted())
  const sidik = await call(/<(.+)>/.exec(String(headers['link']))?.[1] ?? '')
  assert.ok(sidik.body.startsWith(createHash('sha256').update(rawPayload).digest('hex')))
  for (const more of [url.replace('BPNT', 'PKH'), url.replace('3201', '3301'), url.replace('=3201', '=')])
    assert.equal((await call(more)).statusCode, 403)

  const acuan = rows.find((row) => row[5] === 'Bu Painem')?.[0]
  const paid = [acuan, nikOf('Kak Sinta'), nikOf('Mama Yohana')].map(
    (who) => `${who};BPNT;2026-11;dibayar;2026-11-19;200000;bank`,
  )
  const news = [HEAD, ...paid].join('\n')
  const before = await countRows()
  const send = async () => (await call('/mitra/pembayaran', news)).json()
  assert.deepEqual(await send(), { dicatat: 1, sudah_tercatat: 0, tanpa_orang: [3, 4] })
  assert.deepEqual(await send(), { dicatat: 0, sudah_tercatat: 1, tanpa_orang: [3, 4] })
  assert.equal(await countRows(), (before ?? 0) + 2, 'the row about the sealed woman is stored in silence')
  assert.equal((await call('/mitra/pembayaran', news.replaceAll('BPNT', 'PKH'))).statusCode, 422)
  const bare = `Nomor;Status;Tanggal;Nominal\n${acuan};SUDAH SALUR;19/11/2026;200000\n1;SI;19/11/2026;`
  assert.equal((await call('/mitra/pembayaran', bare)).json().pertanyaan[0].parameter, 'kolom.nik')
  const answers = 'kolom.nik=0&semua.program=BPNT&semua.periode=Nov+2026&keliru=lewati'
  const { dicatat, isian_keliru } = (await call(`/mitra/pembayaran?${answers}`, bare)).json()
  assert.deepEqual([dicatat, isian_keliru], [1, { 'berkas_pembayaran.2.nik': 'galat.nik_acuan' }])
  const blind = await createMitra(regency, { kode_mitra: 'tanpa-nik', kolom_mitra: [] })
  const probe = await call('/mitra/pembayaran', [HEAD, paid[1]].join('\n'), blind)
  assert.match(
    `${probe.statusCode} ${probe.body}`,
    /^422 .*galat\.tanpa_nik/,
    'or it could find out who receives',
  )
  assert.match(await read(RECEIVING[0] ?? ''), /Bank Contoh Menyalurkan bantuan sembako/)
  assert.match(plain((await ask('agus', 'GET', '/petugas/penerima')).body), /Bank Contoh \([0-9A-Z]{8}\)/)
  const galih = plain((await ask('galih', 'GET', '/petugas/penerima')).body)
  assert.doesNotMatch(galih, /Sembako/, 'who answers for PKH')
})

test('“why not me”: contested from the case page until a day that it names; granted by two humans, the next month gives the place', async () => {
  const yohana = kasusOf('Mama Yohana')
  const { body, press } = await openCase(app, yohana)
  assert.match(plain(body), /Ajukan keberatan sampai 7 Januari 2027/)
  assert.match(plain((await press('contestAid', { program: 'BPNT' })).body), /Tulis dulu alasannya/)
  const sent = await press('contestAid', { program: 'BPNT', isi: 'Rumah itu milik kakak saya.' })
  assert.match(plain(sent.body), /Keberatan Anda sudah kami terima/)
  assert.doesNotMatch(
    (await openCase(app, yohana)).body,
    /name="isi.program" value="BPNT"/,
    'one appeal for each month and programme',
  )
  const { rows } = await testDb.owner.query<{ perkara_id: string }>(
    'select perkara_id from keberatan where program is not null',
  )
  const perkara_id = rows[0]?.perkara_id ?? ''
  const about = (who: string) => ({ perkara_id, peristiwa_id: uuidFrom(perkara_id, who) })
  const page = await ask('ratna', 'GET', `/petugas/kasus/${perkara_id}`)
  assert.match(plain(page.body), /Program Sembako \(BPNT\), November 2026: tidak menerima/)
  await act(regency, 'ratna', (a) =>
    reviewKeberatan.take(a, [{ ...about('ratna'), ke: 'ditelaah', alasan: 'kabul' }]),
  )
  await act(regency, 'joko', (a) =>
    decideKeberatan.take(a, [{ ...about('joko'), ke: 'dikabulkan', kata: 'Anda benar.' }]),
  )
  await playMonth(regency, { periode: '2026-12', benih: 'jagung muda', dasar: 'SK 2/2026', kuota: null })
  const { rows: lines } = await testDb.owner.query(
    "select nomor is not null as dapat from penetapan_butir where program = 'BPNT' and periode = '2026-12' and individu_id = $1",
    [yohana.warga.individu_id],
  )
  assert.deepEqual(lines, [{ dapat: true }])
  const [head = [], ...changes] = csvRows((await take('agus', 'csv', '2026-12', 'perubahan')).file)
  assert.deepEqual(
    changes.map((row) => `${row[head.indexOf('nama_lengkap')]} ${row[head.indexOf('perubahan')]}`).toSorted(),
    // two were reported as paid before November's list, which had 0 for them
    ['Bu Sariyem berubah', 'Mama Yohana baru', 'Pak Made berubah'],
  )
  const [, ...arrears] = csvRows((await take('agus', 'csv', '2026-12', 'susulan')).file)
  assert.deepEqual(
    arrears.map((row) => [row[head.indexOf('nama_lengkap')], row[head.indexOf('periode')]]),
    [['Mama Yohana', '2026-11']],
  )
})

test('who asked for SMS hears of a payment or a problem, once a month and programme; nobody gets a letter about it', async () => {
  const askForSms = (nama: string) =>
    testDb.owner.query(
      `insert into sms_tujuan (individu_id, pengirim_bi, nomor_enc, kode_kabkota) values ($1, 'x', 'x', '3201')`,
      [uuidFrom('individu', nama)],
    )
  await askForSms('Pak Karto')
  // their telephone is that of the house; Kak Sinta's data are protected, also from who lives there
  for (const [nama, head] of [['Mas Danu', 'Bu Halimah'] as const, ['Mas Eko', 'Kak Sinta'] as const]) {
    const { individu_id } = await createCitizen(regency, nama)
    await testDb.owner.query(
      'update anggota_keluarga set keluarga_id = $1, hubungan_keluarga = 4 where individu_id = $2',
      [uuidFrom('keluarga', head), individu_id],
    )
    await askForSms(nama)
  }
  const tell = async (
    jam: string,
    ...news: readonly (readonly [nama: string, keadaan: string, tanggal: string])[]
  ) => {
    await testDb.setJam(`${jam}:00+07:00`)
    const rows = news.map(
      ([nama, keadaan, tanggal]) => `${nikOf(nama)};BPNT;2026-11;${keadaan};${tanggal};200000;bank`,
    )
    assert.equal((await upload([HEAD, ...rows].join('\n'))).statusCode, 200)
    const { rows: told } = await testDb.owner.query<{ nama: string }>(
      `select nama_lengkap || ' ' || kanal || ' ' || kode as nama from kabar join individu using (individu_id)
       where kode like 'pembayaran.%' order by kabar.created_at, 1`,
    )
    return told.map((one) => one.nama)
  }
  const karto = 'Pak Karto'
  assert.deepEqual(
    await tell('2026-12-20T09:00', [karto, 'SI', '2026-12-20'], [karto, 'dibayar', '2026-11-18']),
    [],
    'nothing that only goes its way, and nothing older than 31 days',
  )
  const problem = ['Pak Karto sms pembayaran.tertahan']
  assert.deepEqual(
    await tell(
      '2026-12-20T10:00',
      [karto, 'dibayar', '2026-12-18'],
      [karto, 'TIDAK TRANSAKSI', '2026-12-19'],
    ),
    problem,
  )
  assert.deepEqual(await tell('2026-12-31T23:59', [karto, 'dibayar', '2026-12-31']), problem)
  assert.deepEqual(
    await tell(
      '2027-01-01T00:00',
      ...[karto, 'Bu Halimah', 'Kak Sinta', 'Bu Rosmawati'].map(
        (nama) => [nama, 'dibayar', '2027-01-01'] as const,
      ),
    ),
    [...problem, 'Mas Danu sms pembayaran.dibayar', 'Pak Karto sms pembayaran.dibayar'],
  )
})

test('who received a programme that has ended reads that it has, not nothing', async () => {
  await playMonth(regency, { periode: '2027-01', benih: 'ubi manis', dasar: 'SK 3/2027', kuota: null })
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    `select individu_id from penetapan_butir where program = 'BLT_DESA' and periode = '2026-12' and nomor is not null`,
  )
  const nama = [...cases.keys()].find((one) =>
    rows.some((row) => row.individu_id === uuidFrom('individu', one)),
  )
  assert.match(
    await read(nama ?? ''),
    /BLT Desa Program ini sudah selesai, jadi tidak ada lagi yang menerimanya/,
  )
})

test('aid and payments whose recipient is sealed leave the page of the family', async () => {
  await testDb.setJam('2026-11-21T09:00:00+07:00')
  const [individu_id, keluarga_id] = [uuidFrom('individu', 'Bu Nunung'), uuidFrom('keluarga', 'Bu Nunung')]
  const husband = await createCitizen(regency, 'Pak Nunung')
  await testDb.owner.query('update anggota_keluarga set keluarga_id = $1 where individu_id = $2', [
    keluarga_id,
    husband.individu_id,
  ])
  await upload([HEAD, `${nikOf('Bu Nunung')};BPNT;2026-11;dibayar;2026-11-18;400000;pos`].join('\n'))
  const page = async () =>
    plain((await ask('sri', 'GET', `/petugas/keluarga/${keluarga_id}?keperluan=dilayani`)).body)
  assert.match(await page(), /\(BPNT\) keluarganya menerima .*Riwayat .*Sembako: .* · untuk /)
  const sealed = { peristiwa_id: uuidFrom('segel Nunung'), individu_id, diminta_oleh: 'diri' }
  await act(regency, 'budi', (a) => sealIndividu.call(a, sealed))
  assert.doesNotMatch(await page(), /BPNT|Sembako|· untuk |Bu Nunung/)
})

test('officers of the nation map a column too, each time that a program sends the file', async () => {
  const table = `Nomor;program;periode;keadaan;tanggal\n3201015708619999;PKH;2026-11;SI;2026-11-20`
  const berkas_pembayaran = await berkas.put(Buffer.from(table), 'expires')
  for (const who of ['galih', 'ratna'] as const)
    for (const bacaan of [{ 'kolom.nik': '0' }, undefined]) {
      const sent = { peristiwa_id: uuidFrom('nasional', who, String(!bacaan)), berkas_pembayaran, bacaan }
      const { statusCode, body } = await ask(who, 'POST', '/api/v1/pembayaran/recordPembayaran', sent)
      assert.equal(statusCode, bacaan ? 200 : 422, body)
    }
})

test('news under a NIK that two records have is about the one with the place, and about nobody if both have one', async (t) => {
  const share = (nama: string, owner: string) =>
    testDb.owner.query('update individu set nik_bi = $2 where individu_id = $1', [
      uuidFrom('individu', nama),
      regency.setara.keystore.blindIndex('nik', nikOf(owner)),
    ])
  await share('Pak Karto', 'Mama Yohana')
  await share('Pak Dedi', 'Bu Yati')
  const news = (jumlah: number, program = 'BPNT') =>
    [
      HEAD,
      ...['Mama Yohana', 'Bu Yati'].map(
        (nama) => `${nikOf(nama)};${program};2026-11;dibayar;2026-11-18;${jumlah};pos`,
      ),
    ].join('\n')
  const { body } = await upload(news(123_001))
  assert.deepEqual(body.hasil, { pembayaran_dicatat: 1, sudah_tercatat: 0, tanpa_orang: '3' })
  await upload(news(123_002), 'ratna')
  const bank = createMitraApp(regency)
  t.after(() => bank.close())
  const authorization = `Bearer ${await createMitra(regency, { kode_mitra: 'bank-kedua' })}`
  const headers = { authorization, 'content-type': 'text/csv' }
  const sent = await bank.inject({
    method: 'POST',
    url: '/mitra/pembayaran',
    headers,
    payload: news(123_003),
  })
  const { daftar_temuan, ...counts } = sent.json()
  assert.deepEqual(counts, { dicatat: 1, sudah_tercatat: 0, tanpa_orang: [3] })
  assert.equal(daftar_temuan[0].jenis, 'dua_kali')
  const { rows } = await testDb.owner.query(
    'select keluarga_id, count(*)::int from pembayaran where jumlah between 123001 and 123003 group by 1',
  )
  assert.deepEqual(rows, [{ keluarga_id: uuidFrom('keluarga', 'Pak Karto'), count: 3 }])
  assert.equal((await upload(news(123_004, 'PKH'), 'galih')).statusCode, 200)
})
