import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { signIn } from '../../../test/support/accounts.ts'
import { termsOf } from '../../../test/support/aid/anggaran.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFamily, type Family, nextNik } from '../../../test/support/aid/jawaban.ts'
import { reportDeath } from '../../../test/support/records/kematian.ts'
import { send } from '../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { readPaymentList } from '../../../test/support/aid/payment-list.ts'
import { readAnyText } from '../../../test/support/files/pdf-text.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
  runWithout,
} from '../../../test/support/regency.ts'
import { readSheets, type Sheets } from '../../../test/support/files/sheets.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import type { NewIndividu } from '../../core/penduduk/individu.ts'
import { findAnggaran } from '../../core/kepesertaan/anggaran.ts'
import { getDecrees } from '../../core/kepesertaan/keputusan.ts'
import { findUsul } from '../../core/perkara/approval/usul-store.ts'
import { actorOf } from '../../core/petugas/petugas.ts'
import { sealIndividu } from '../../records/individu/protection/seal-individu.ts'
import { recordKeputusan } from '../anggaran/record-keputusan.ts'
import { runRecount } from '../pembayaran/reconcile/recount.ts'
import { AMOUNTS, readTotals } from '../pembayaran/reconcile/totals.ts'
import { recordPembayaran } from '../pembayaran/laporan/record-pembayaran.ts'

// A regency without the ministry. November's BPNT has a list, and December has only a report.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const ask = createOfficeClient(regency)

const HEADS: Readonly<Record<string, Partial<NewIndividu>>> = {
  Lunas: { telepon: '081234567890', pekerjaan: 9 },
  Sewarung: { telepon: '+6281234567890' },
  Almarhum: {},
  '=Pamong': { pekerjaan: 85 },
  Lipat: {},
  Sepi: { pekerjaan: 5 },
  Sembunyi: { pekerjaan: 5, telepon: '081234567890' },
}
const families = new Map<string, Family>()
for (const [nama, head] of Object.entries(HEADS))
  families.set(
    nama,
    await createFamily(regency, nama, nama === 'Lipat' ? DESA_LAIN : DESA, { program: 'BPNT', head }),
  )
families.set('Bocah', await createFamily(regency, 'Bocah', DESA, { head: { tanggal_lahir: '2012-03-15' } }))
families.set('Harapan', await createFamily(regency, 'Harapan', DESA, { program: 'PKH' }))
const familyOf = (nama: string) => families.get(nama) ?? assert.fail(nama)

let minutes = 0
const setDay = (day: string) =>
  testDb.setJam(new Date(Date.parse(`${day}T01:00:00Z`) + (minutes += 1) * 60_000).toISOString())

async function report(
  day: string,
  rows: [string, number, string?][],
  what = 'BPNT,2026-11',
  sender: OfficerName = 'agus',
) {
  await setDay(day)
  const lines = rows.map(([nama, jumlah, keadaan = 'dibayar']) =>
    [families.get(nama)?.nik ?? nextNik(), what, keadaan, day, jumlah].join(),
  )
  const table = ['nik,program,periode,keadaan,tanggal,jumlah', ...lines].join('\n')
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await send(regency, sender, recordPembayaran, { berkas_pembayaran })
}

async function post(officers: OfficerName[], path: string, input: object): Promise<void> {
  const sent = { peristiwa_id: randomUUID(), ...input }
  for (const nama of officers) {
    const answer = await ask(nama, 'POST', `/api/v1/${path}`, sent)
    assert.ok(answer.statusCode < 300, answer.body)
  }
}

async function download(
  reader: OfficerName,
  program = 'BPNT',
  file = 'laporan-nama.xlsx?tahun=2026',
): Promise<Sheets> {
  const { statusCode, rawPayload, body } = await ask(reader, 'GET', `/petugas/program/${program}/${file}`)
  assert.equal(statusCode, 200, body)
  return readSheets(rawPayload)
}

const column = (rows: Sheets[string] | undefined, name: string) =>
  (rows ?? assert.fail()).map((row) => row[name])
const namesIn = (rows: Sheets[string] | undefined) => column(rows, 'Nama').map(String).toSorted()
const HEADINGS = ['Hak', 'Dibayar', 'Kelebihan bayar', 'Belum dibayar', 'Gugur atau pindah', 'Dikembalikan']
const sumsOf = (rows: Sheets[string] | undefined) => HEADINGS.map((name) => sumBy(column(rows, name), Number))

/** The summary, the rounds, the villages and the recipients each add up to what the programme's page shows. */
async function assertBalanced(reader: OfficerName, sheets: Sheets, program = 'BPNT') {
  await runRecount(regency.setara, actor('sistem'), {})
  const stored = await act(regency, reader, (own) =>
    readTotals(own, sql`program = ${program} and periode like '2026%'`),
  )
  const totals = AMOUNTS.map((name) => sumBy(stored, (one) => one[name]))
  const summary = new Map(sheets['Ringkasan']?.map((row) => [row['Uraian'], row['Rupiah']]))
  assert.deepEqual(
    HEADINGS.map((name) => summary.get(name)),
    totals,
    reader,
  )
  assert.deepEqual(sumsOf(sheets['Per tahap']?.slice(0, -1)), totals, reader)
  for (const name of ['Per desa', 'Penerima'])
    if (name in sheets) assert.deepEqual(sumsOf(sheets[name]), totals, `${reader} ${name}`)
}

const readPdf = async (reader: OfficerName, program: string) =>
  readAnyText(
    (await ask(reader, 'GET', `/petugas/program/${program}/laporan.pdf?tahun=2026`)).rawPayload,
  ).join()

test('every reader’s account adds up to the totals of the programme’s page', async () => {
  await setDay('2026-11-05')
  await readPaymentList(ask, 'BPNT')
  await setDay('2026-11-06')
  await send(regency, 'budi', sealIndividu, {
    individu_id: familyOf('Sembunyi').individu_id,
    diminta_oleh: 'diri',
  })
  const paid = ['Lunas', 'Sewarung', 'Almarhum', '=Pamong', 'Bocah', 'Entah'].map(
    (nama): [string, number] => [nama, 200_000],
  )
  await report('2026-11-12', [...paid, ['Lipat', 2_000_000], ['Sembunyi', 150_000]])
  await report('2026-11-14', [['Lipat', 800_000, 'dikembalikan']])
  await report('2026-12-03', [['Lunas', 200_000]], 'BPNT,2026-12')
  await reportDeath(regency, familyOf('Almarhum').individu_id, '2026-11-08')
  const answer = {
    program: 'BPNT',
    periode: '2026-11',
    jawaban_temuan: 'dibawa',
    keterangan_temuan: 'Bank sudah disurati.',
  }
  await post(['budi', 'hendra'], 'pembayaran/resolveTemuan', { ...answer, jenis_temuan: 'lebih' })
  for (const reader of ['hendra', 'budi', 'tuti', 'melati'] as const)
    await assertBalanced(reader, await download(reader))
  await assertBalanced('agus', await download('agus', 'BPNT', 'laporan.xlsx'))
})

test('the auditor reads each recipient and finding by name, and each of them can read that', async () => {
  const opened = async () =>
    (
      await testDb.owner.query(
        `select subject_id from audit where jenis = 'individu.open' and peran = 'auditor'`,
      )
    ).rows.map((row) => row.subject_id)
  const before = (await opened()).length
  const sheets = await download('melati')
  const lipat = sheets['Temuan per nama']?.find((row) => row['Nama'] === 'Lipat' && row['Keterangan'])
  assert.deepEqual(
    ['NIK', 'Temuan', 'Rupiah', 'Keterangan'].map((name) => lipat?.[name]),
    [familyOf('Lipat').nik, 'Dibayar lebih', 1_000_000, 'Bank sudah disurati.'],
  )
  const named = [...new Set(namesIn(sheets['Penerima']))]
  assert.deepEqual(named, ['=Pamong', 'Almarhum', 'Bocah', 'Lipat', 'Lunas', 'Sepi', 'Sewarung'])
  assert.equal((await opened()).length - before, named.length)
  assert.deepEqual(new Set(await opened()), new Set(named.map((nama) => familyOf(nama).individu_id)))
})

test('the checks find a late-recorded death, an official, a child and a shared telephone among the paid only', async () => {
  const sheets = await download('melati')
  assert.deepEqual(
    ['meninggal', 'pekerjaan', 'umur', 'telepon'].map((name) => namesIn(sheets[`Periksa ${name}`])),
    [['Almarhum'], ['=Pamong'], ['Bocah'], ['Lunas', 'Sewarung']],
  )
  assert.deepEqual(column(sheets['Periksa meninggal'], 'Tanggal meninggal'), ['2026-11-08'])
  assert.deepEqual(column(sheets['Pemeriksaan'], 'Banyaknya'), [1, 1, 1, 2, 'tidak diperiksa', 0])
  assert.doesNotMatch(JSON.stringify(sheets), /1234567890/)
  const { body } = await ask('melati', 'GET', '/petugas/program/BPNT/laporan?tahun=2026')
  assert.match(body, /Pekerjaan tercatat untuk 2 dari 5 anggota/)
  assert.doesNotMatch(body, /Almarhum|Pamong/)
  assert.ok(!('Pemeriksaan' in (await download('budi'))))
})

test('a sealed recipient is named to the head, a bare row for the case team, and absent for the auditor', async () => {
  const keterangan_temuan = 'Sisanya diantar kepada Bu Sembunyi.'
  await post(['budi', 'hendra'], 'pembayaran/resolveTemuan', {
    program: 'BPNT',
    periode: '2026-11',
    jenis_temuan: 'kurang',
    jawaban_temuan: 'dibawa',
    keterangan_temuan,
  })
  const head = await download('hendra')
  assert.ok(column(head['Temuan per nama'], 'Keterangan').includes(keterangan_temuan))
  assert.ok(
    namesIn(head['Penerima']).includes('Sembunyi') && namesIn(head['Periksa pekerjaan']).includes('Sembunyi'),
  )
  for (const reader of ['budi', 'tuti'] as const) {
    const sheets = await download(reader)
    const row = sheets['Penerima']?.find((one) => one['Dibayar'] === 150_000)
    assert.deepEqual(
      ['Nama', 'NIK', 'Desa', 'Laporan pembayaran'].map((name) => row?.[name]),
      ['Dirahasiakan', null, null, null],
    )
    assert.doesNotMatch(JSON.stringify(sheets), new RegExp(`Sembunyi|${familyOf('Sembunyi').nik}`))
  }
  const outside = await download('melati')
  assert.doesNotMatch(JSON.stringify(outside), /Sembunyi|Dirahasiakan|150000|Dibayar kurang/)
  assert.equal(
    Object.values(outside['Berkas laporan yang dibaca']?.[0] ?? {}).at(-1),
    '2 baris: 7, 9. Dilaporkan dibayar Rp350.000.',
  )
})

test('the head’s outside copy is what an outside role gets', async () => {
  const { Tentang: _own, ...copy } = await download('hendra', 'BPNT', 'laporan.xlsx?untuk=luar')
  const { Tentang: _theirs, ...outside } = await download('agus', 'BPNT', 'laporan.xlsx')
  assert.deepEqual(copy, outside)
  assert.equal((await ask('rina', 'GET', '/petugas/program/BPNT/laporan.pdf?untuk=luar')).statusCode, 403)
})

test('a reversed file counts no longer, and stands in the account with its reason', async () => {
  await report(
    '2026-12-03',
    [
      ['Sepi', 900_000],
      ['Sembunyi', 50_000],
    ],
    'BPNT,2026-12',
  )
  const { rows } = await testDb.owner.query(
    'select berkas_id from pembayaran_berkas order by waktu desc limit 1',
  )
  const reversal = { berkas_laporan_id: rows[0].berkas_id, sebab_batal_laporan: 'Berkas bulan lain.' }
  await post(['budi', 'hendra'], 'pembayaran/reverseLaporan', reversal)
  for (const [reader, count, rupiah] of [
    ['hendra', 2, 950_000],
    ['melati', 1, 900_000],
  ] as const) {
    const sheets = await download(reader)
    const [row = {}] = sheets['Laporan yang dibatalkan'] ?? []
    assert.deepEqual(Object.values(row).slice(-3), [count, rupiah, 'Berkas bulan lain.'])
    assert.ok(!column(sheets['Penerima'], 'Dibayar').includes(900_000))
  }
})

test('an amount that nobody knows is never zero, and a year without data says so', async () => {
  await setDay('2026-12-04')
  await readPaymentList(ask, 'PKH', '2026-12')
  const sheets = await download('hendra', 'PKH')
  assert.deepEqual(
    [column(sheets['Penerima'], 'Hak'), sheets['Ringkasan']?.[0]?.['Rupiah']],
    [['tidak diketahui'], 'tidak diketahui'],
  )
  const empty = await download('hendra', 'BPNT', 'laporan-nama.xlsx?tahun=2024')
  assert.deepEqual([column(empty['Ringkasan'], 'Rupiah'), empty['Penerima']], [['tidak diketahui'], []])
})

test('auditor and inspectorate read a family’s amount of PKH only where its payment is in question', async () => {
  for (const nama of ['Hamil', 'Rangkap'])
    families.set(nama, await createFamily(regency, nama, DESA_LAIN, { program: 'PKH' }))
  await report(
    '2026-12-04',
    [
      ['Harapan', 600_000],
      ['Hamil', 750_000],
      ['Rangkap', 225_000],
      ['Rangkap', 225_000],
    ],
    'PKH,2026-10',
  )
  await report('2026-12-04', [['Hamil', 750_000, 'KKS belum dibagikan']], 'PKH,2026-10')
  for (const reader of ['melati', 'tuti'] as const) {
    const sheets = await download(reader, 'PKH')
    assert.deepEqual(
      Object.fromEntries(sheets['Penerima']?.map((row) => [row['Nama'], row['Dibayar']]) ?? []),
      {
        Harapan: 'tidak dirinci',
        Hamil: 'tidak dirinci',
        Rangkap: 450_000,
        'Jumlah yang tidak dirinci': 1_350_000,
      },
    )
    assert.deepEqual(column(sheets['Per desa'], 'Dibayar'), [1_800_000])
    assert.doesNotMatch(JSON.stringify(sheets), /\b(750|600)\.?000/)
  }
  const findings = '/petugas/program/PKH/temuan?periode=2026-10&kode_kabkota=3201&jenis=kartu'
  const { body } = await ask('tuti', 'GET', findings)
  assert.ok(body.includes('tidak dirinci') && !body.includes('750.000'))
  assert.match((await ask('budi', 'GET', findings)).body, /750\.000/)
})

test('the auditor reads a year from before the ledger row by row, and nobody is called not owed', async () => {
  await report(
    '2026-12-04',
    [
      ['Lunas', 200_000],
      ['Sembunyi', 200_000],
    ],
    'BPNT,2025-06',
  )
  // as an earlier release stored it
  await testDb.owner.query(`update pembayaran set baris = null where periode = '2025-06'`)
  const sheets = await download('melati', 'BPNT', 'laporan-nama.xlsx?tahun=2025')
  assert.deepEqual(
    sheets['Penerima']?.map((row) => [row['Nama'], row['Hak'], row['Dibayar']]),
    [['Lunas', 'tidak diketahui', 200_000]],
  )
  assert.deepEqual(sheets['Temuan per nama'], [])
})

test('the PDF is provisional while a round is open, and names nobody', async () => {
  const text = await readPdf('hendra', 'BPNT')
  assert.match(text, /Laporan sementara/)
  assert.match(text, /Kepala Dinas Sosial/)
  assert.doesNotMatch(text, /Almarhum|Sembunyi/)
})

test('only its readers get an account, and only in their region', async () => {
  const statusOf = async (reader: OfficerName, file: string) =>
    (await ask(reader, 'GET', `/petugas/program/BPNT/${file}`)).statusCode
  for (const reader of ['agus', 'rina', 'darma', 'ratna', 'asep'] as const)
    assert.equal(await statusOf(reader, 'laporan-nama.xlsx?kode_kabkota=3201'), 403, reader)
  for (const reader of ['rina', 'galih', 'asep'] as const)
    assert.equal(await statusOf(reader, 'laporan.pdf?kode_kabkota=3201'), 403, reader)
  assert.equal(await statusOf('melati', 'laporan-nama.xlsx?kode_kabkota=3301'), 404)
  assert.deepEqual(
    [await statusOf('ratna', 'laporan'), await statusOf('ratna', 'laporan.xlsx?kode_kabkota=3201')],
    [200, 200],
  )
  assert.equal(await statusOf('hendra', 'laporan?tahun=dua'), 422)
})

const BLT = `D${DESA}_2026_1`

test('a village’s account stays whole, and shows a mover and a sealed recipient as one unnamed row', async () => {
  await setDay('2026-12-05')
  for (const nama of ['Lari', 'Merantau']) families.set(nama, await createFamily(regency, nama, DESA))
  const anggaran_id = randomUUID()
  const terms = {
    ...termsOf(2026),
    bulan_pertama: 12,
    jumlah_tahap: 1,
    pagu_program: 1_500_000,
    disalurkan: 'bank',
  }
  await post(['rina'], 'anggaran/createAnggaran', { ...terms, peristiwa_id: anggaran_id })
  const accounts = { Lunas: '7770001', Sewarung: '7770001', Lari: '7770001', Merantau: '7770002' }
  const rows = Object.entries(accounts).map(([nama, nomor]) => `${familyOf(nama).nik},BRI,${nomor}`)
  await post(['rina'], 'anggaran/uploadPenerima', {
    anggaran_id,
    tabel: ['nik,nama_bank,nomor_rekening', ...rows].join('\n'),
  })
  await post(['rina'], 'anggaran/freezeKeputusan', { anggaran_id })
  const { frozen } = await act(regency, 'rina', async (own) =>
    getDecrees(own, (await findAnggaran(own, BLT)) ?? assert.fail()),
  )
  const paper = {
    draf_id: frozen?.sidik,
    nomor_sk: '141/7/2026',
    tanggal_sk: '2026-12-05',
    tanggal_musdes: '2026-12-04',
  }
  await post(['rina', 'darma'], 'anggaran/recordKeputusan', { anggaran_id, ...paper })
  await post(['rina'], 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: 1 })
  await report(
    '2026-12-06',
    [
      ['Lunas', 300_000],
      ['Sewarung', 300_000],
      ['Lari', 300_000],
    ],
    `${BLT},2026-12`,
    'hendra',
  )
  await send(regency, 'budi', sealIndividu, {
    individu_id: familyOf('Lari').individu_id,
    diminta_oleh: 'diri',
  })
  await testDb.owner.query('update individu set kode_desa = $1 where individu_id = $2', [
    DESA_LAIN,
    familyOf('Merantau').individu_id,
  ])
  for (const reader of ['rina', 'melati'] as const) {
    const sheets = await download(reader, BLT)
    await assertBalanced(reader, sheets, BLT)
    assert.deepEqual(namesIn(sheets['Penerima']), ['Lunas', 'Sewarung', 'Tidak lagi di desa ini'])
    assert.deepEqual(
      column(sheets['Ringkasan'], 'Rupiah'),
      [1_500_000, 1_200_000, 900_000, 0, 300_000, 0, 0, 600_000],
    )
    assert.deepEqual([sheets['Temuan per nama'], column(sheets['Keputusan'], 'Nomor')], [[], ['141/7/2026']])
  }
  assert.equal((await ask('mimin', 'GET', `/petugas/program/${BLT}/laporan-nama.xlsx`)).statusCode, 404)
})

test('families that share an account are named, and its number is not', async () => {
  const sheets = await download('melati', BLT)
  assert.deepEqual(namesIn(sheets['Periksa rekening']), ['Lunas', 'Sewarung'])
  assert.doesNotMatch(JSON.stringify(sheets), /7770001/)
  assert.deepEqual(namesIn((await download('hendra', BLT))['Periksa rekening']), [
    'Lari',
    'Lunas',
    'Sewarung',
  ])
})

test('once its last round is closed the village head signs a final account, and a later report is an adjustment', async () => {
  const round = { program: BLT, periode: '2026-12' }
  const answer = {
    jenis_temuan: 'tanpa_kabar',
    jawaban_temuan: 'dibawa',
    keterangan_temuan: 'Diantar minggu depan.',
  }
  await post(['budi', 'hendra'], 'pembayaran/resolveTemuan', { ...round, ...answer })
  await post(['rina'], 'pembayaran/closeTahap', round)
  await report('2026-12-10', [['Merantau', 300_000]], `${BLT},2026-12`, 'hendra')
  const text = await readPdf('rina', BLT)
  assert.match(text, /Semua tahap yang dihitung sudah ditutup/)
  assert.doesNotMatch(text, /sementara/i)
  assert.match(text, /Kepala Desa|Lurah/)
  assert.deepEqual(
    column((await download('darma', BLT, 'laporan.xlsx'))['Per tahap'], 'Penyesuaian'),
    [300_000, 300_000],
  )
})

test('a large year shows its stored totals until it is asked to count, and has a sheet for each round', async () => {
  await runRecount(regency.setara, actor('sistem'), {})
  await testDb.owner.query(
    `update rekonsiliasi set isi = jsonb_set(isi, '{states,belum}', '600000') where program = 'BPNT'`,
  )
  const read = async (query: string) =>
    (await ask('melati', 'GET', `/petugas/program/BPNT/laporan?${query}`)).body
  assert.match(await read(''), /Program ini besar.*Jumlah setahun/s)
  assert.match(await read('hitung=ya'), /Adakah pembayaran/)
  assert.doesNotMatch(await read('tahun=2024'), /Program ini besar/, 'another year has none of these totals')
  assert.ok(namesIn((await download('melati'))['Penerima 2026-11']).includes('Lipat'))
})

test('an officer with a passkey gets names only for a signature over that very file', async () => {
  const { app } = createWholeApp(regency)
  const { browser, send: sign } = await signIn(regency, app, 'nani')
  const count = async () =>
    (
      await testDb.owner.query('select from audit where petugas_id = $1 and jenis ~ $2', [
        regency.petugas.nani,
        'open|export',
      ])
    ).rowCount
  const path = '/petugas/program/BPNT/laporan-nama.xlsx?tahun=2026'
  assert.match((await browser.get(path)).body, /Unduh dengan kunci sandi/)
  const headers = { cookie: browser.cookieHeader(), accept: 'application/json' }
  assert.match((await app.inject({ url: path, headers })).body, /Unduh dengan kunci sandi/)
  assert.equal(await count(), 0)
  const signed = { peristiwa_id: randomUUID(), isi_tanda: '', tanda: '' }
  assert.ok((await sign(path, signed)).body.startsWith('PK'))
  assert.equal(await count(), 8)
  assert.match((await browser.post(path.replace('2026', '2025'), signed)).body, /Unduh dengan kunci sandi/)
  assert.ok((await browser.get('/petugas/program/BPNT/laporan.pdf')).body.startsWith('%PDF'))
  await app.close()
})

test('the auditor can’t tell a sealed person’s row in the head’s file from a row about nobody', async () => {
  const rows = ['Lunas', 'Sembunyi', 'Entah'].map((nama): [string, number] => [nama, 200_000])
  await report('2026-12-11', rows, 'BPNT,2026-10', 'hendra')
  const toldTo = async (reader: OfficerName) => {
    const files = (await download(reader, 'BPNT', 'laporan.xlsx'))['Berkas laporan yang dibaca']
    return String(Object.values(files?.at(-1) ?? {}).at(-1))
  }
  assert.match(await toldTo('hendra'), /1 baris: 4/)
  assert.equal(await toldTo('melati'), 'Tidak dimuat di ringkasan.')
})

test('an administrator does not see what the case team asks to reverse', async () => {
  const { rows } = await testDb.owner.query(
    'select pembayaran_id as laporan_id from pembayaran where segel = 2 and berlaku and program = $1',
    ['BPNT'],
  )
  for (const officer of ['hendra', 'budi'] as const)
    await post([officer], 'pembayaran/reverseLaporan', {
      ...rows[0],
      program: 'BPNT',
      sebab_batal_laporan: 'Ia di rumah aman.',
    })
  for (const page of ['usul_tindakan', 'pembayaran', 'program/BPNT']) {
    assert.match((await ask('sri', 'GET', `/petugas/${page}`)).body, /rumah aman/, page)
    assert.doesNotMatch((await ask('agus', 'GET', `/petugas/${page}`)).body, /rumah aman/, page)
  }
})

test('neither an amount nor a stored id tells a verifier who has complained', async () => {
  const { keluarga_id } = familyOf('Lipat')
  await testDb.owner.query(
    `insert into penilaian (penilaian_id, program, keluarga_id, perkara_id, urutan, sampai, kanal, waktu, kode_desa, kode_kabkota)
     values ($1, 'BPNT', $1, $1, 1, false, 'web', '2026-11-20', $2, '3201')`,
    [keluarga_id, DESA_LAIN],
  )
  await runRecount(regency.setara, actor('sistem'), {})
  const [stored] = await act(regency, 'budi', (own) =>
    readTotals(own, sql`program = 'BPNT' and periode = '2026-11'`),
  )
  const { count, rupiah, holders } = stored?.open.find(({ jenis }) => jenis === 'tidak_sampai') ?? {}
  const summary = Object.values(await download('budi', 'BPNT', 'laporan.xlsx')).flat()
  const told = summary.find((row) => String(row['Temuan']).startsWith('Kata warga'))
  assert.deepEqual([count, rupiah, holders, told?.['Rupiah']], [1, 0, [], 'tidak diketahui'])
  const page = await ask('hendra', 'GET', '/petugas/program/BPNT/temuan?periode=2026-11&jenis=tidak_sampai')
  assert.match(page.body, /Lipat/)
})

test('the request of an operator who serves two villages is read only in the village that it is about', async () => {
  const anggaran_id = randomUUID()
  await post(['mimin'], 'anggaran/createAnggaran', { ...termsOf(2026), peristiwa_id: anggaran_id })
  await post(['mimin'], 'anggaran/addPenerima', {
    anggaran_id,
    calon_dipilih: [familyOf('Lipat').individu_id],
  })
  await post(['mimin'], 'anggaran/freezeKeputusan', { anggaran_id })
  const { frozen } = await act(regency, 'mimin', async (own) =>
    getDecrees(own, (await findAnggaran(own, `D${DESA_LAIN}_2026_1`)) ?? assert.fail()),
  )
  await testDb.owner.query(
    `insert into penugasan (penugasan_id, petugas_id, peran, kode_wilayah, mulai, dasar)
     values (gen_random_uuid(), $1, 'operator_desa', $2, '2022-01-01', 'SK 2/2022')`,
    [regency.petugas.mimin, DESA],
  )
  const serving = (nama: OfficerName, villages: readonly string[]) => {
    const own = villages.map((kode_wilayah) => ({ peran: 'operator_desa', kode_wilayah, kabkota: null }))
    return actorOf(regency.petugas[nama], 'operator_desa', own) ?? assert.fail()
  }
  const peristiwa_id = randomUUID()
  const paper = { nomor_sk: '141/8/2026', tanggal_sk: '2026-12-05', tanggal_musdes: '2026-12-04' }
  const sent = { ...paper, peristiwa_id, anggaran_id, draf_id: frozen?.sidik }
  await act(regency, serving('mimin', [DESA, DESA_LAIN]), (own) => recordKeputusan.call(own, sent))
  const isSeenIn = async (kode_desa: string) =>
    (await act(regency, serving('rina', [kode_desa]), (own) => findUsul(own, peristiwa_id))) !== null
  assert.deepEqual([await isSeenIn(DESA), await isSeenIn(DESA_LAIN)], [false, true])
})
