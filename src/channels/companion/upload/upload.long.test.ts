import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { xlsxOf } from '../../../../test/support/aid/invented-lists.ts'
import { photographSheet } from '../../../../test/support/aid/anggaran.ts'
import { createNumbered } from '../../../../test/support/aid/large-anggaran.ts'
import { openCase } from '../../../../test/support/browser.ts'
import {
  checkClientFile,
  readMain,
  readSlips,
  sendClients,
} from '../../../../test/support/citizen/client-upload.ts'
import {
  createLimited,
  createPendampingForTest,
  signInPendamping,
} from '../../../../test/support/citizen/pendamping.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { countWork } from '../../../../test/support/operation/count-work.ts'
import { act, createRegency, DESA, WINDOW_OPEN } from '../../../../test/support/regency.ts'
import { readAnswer } from '../../../../test/support/twin/twins.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { commitPanggilan, drawPanggilan } from '../../../fieldwork/pendamping/callback/draw-callbacks.ts'
import type { Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})

async function begin(nama: string, batas?: number) {
  await testDb.setJam(WINDOW_OPEN)
  const pendamping = await (batas
    ? createLimited(regency, nama, batas)
    : createPendampingForTest(regency, nama, nama))
  return { pendamping, reader: await signInPendamping(regency, app, pendamping) }
}

async function countCases({ pendamping_id }: Pendamping, from = 'persetujuan'): Promise<number> {
  return (
    (await testDb.owner.query(`select from ${from} where pendamping_id = $1`, [pendamping_id])).rowCount ?? 0
  )
}

const namesOf = (count: number, first: string) =>
  Array.from(
    { length: count },
    (_, at) => `${first} ${String.fromCodePoint(65 + (at % 26), 97 + Math.floor(at / 26))}ni`,
  )

const KOBO_HEAD =
  'start;end;identitas/Nama responden;identitas/Umur;identitas/Desa;Anggota keluarga;Apakah Anda setuju didampingi?;Saksi 1;Saksi 2;_id;_uuid;_submission_time;_validation_status;_notes;_status;_submitted_by;__version__;_tags;_index'
const koboRow = (nama: string, at: number, setuju = 'Ya') =>
  `2026-11-09T08:1${at % 10}:00.000+07:00;2026-11-09T09:00:00.000+07:00;${nama};${30 + at};Pondok Rajeg;"Asep, 8 tahun, anak";${setuju};Pak Udin;Bu Iis;${4100 + at};3b1f${at}c2e-1111-4222-8333-444455556666;2026-11-09T02:00:00;;;submitted_via_web;;vAbc;;${at + 1}`

test('twenty families of a Kobo export take two submissions; who did not consent is not sent, and nobody twice', async () => {
  const { pendamping, reader } = await begin('Kobo')
  const names = namesOf(20, 'Sari')
  const rows = [
    ...names.map((nama, at) => koboRow(nama, at)),
    koboRow('Euis Menolak', 20, 'Tidak'),
    koboRow('Iis Diam', 21, ''),
  ]
  const file = [KOBO_HEAD, ...rows].join('\r\n')
  const { sheet, send } = await checkClientFile(reader, file)
  assert.match(readMain(sheet), /20 keluarga siap dikirim, 0 sudah pernah dikirim, 2 tidak akan dikirim/)
  assert.equal(await countCases(pendamping), 0)
  const done = await send()
  assert.match(
    readMain(done),
    /20 keluarga terkirim.*Baris 22: Euis Menolak Tidak dikirim: tidak ada persetujuan.*Iis Diam/,
  )
  const slips = readSlips(done)
  assert.deepEqual([...slips.keys()], names)
  const own = await openCase(app, slips.get(names[0] ?? '') ?? assert.fail())
  assert.match(own.body, /Pendamping Anda.*Kobo/s)
  assert.match(readMain(await reader.get(`/pendamping/kasus/${slips.get(names[0] ?? '')?.tiket}`)), /2 orang/)

  assert.deepEqual(readSlips(await (await checkClientFile(reader, file)).send()), slips, 'the print was lost')
  await testDb.setJam('2026-11-17T09:00:00+07:00')
  const next = await signInPendamping(regency, app, pendamping)
  const later = await checkClientFile(next, `${file}\r\n${koboRow('Tuti Baru', 22)}`)
  assert.match(readMain(later.sheet), /1 keluarga siap dikirim, 20 sudah.*Sudah dikirim 10 November 2026/)
  assert.deepEqual([...readSlips(await later.send()).keys()], ['Tuti Baru'])
  assert.equal(await countCases(pendamping), 21)
})

test('clients whom the register knows are recognised, without a statement for each', async () => {
  const { pendamping, reader } = await begin('Dikenal', 100)
  const known = (await createNumbered(regency, 28)).filter(({ kode_desa }) => kode_desa === DESA)
  const rows = known.map(({ nama_lengkap, nik }) => `${nama_lengkap};${nik};1961-08-17`)
  const countStatements = async (clients: number): Promise<number> =>
    (await countWork(testDb.owner, () => sendClients(reader, rows.splice(0, clients)), 0)).statements
  assert.equal(await countStatements(5), await countStatements(2))
  const found = await testDb.owner.query('select individu_id from persetujuan where pendamping_id = $1', [
    pendamping.pendamping_id,
  ])
  assert.deepEqual(
    new Set(found.rows.map(({ individu_id }) => individu_id)),
    new Set(known.map(({ individu_id }) => individu_id)),
  )
})

test('a workbook with a repeat group gives each form its members', async () => {
  const { reader } = await begin('Ulang')
  const { bytes } = await xlsxOf({
    Pendataan: [
      ['Nama responden', 'Desa', 'Setuju', 'Saksi 1', 'Saksi 2', '_index'],
      ['Wati Induk', 'Pondok Rajeg', 'ya', 'Udin', 'Iis', 1],
      ['Karto Sendiri', 'Pondok Rajeg', 'ya', 'Udin', 'Iis', 2],
    ],
    anggota: [
      ['Nama anggota', 'Umur', 'Hubungan', '_index', '_parent_table_name', '_parent_index'],
      ['Dedi', 9, 'anak', 1, 'Pendataan', 1],
      ['Neng', 4, 'anak', 2, 'Pendataan', 1],
    ],
  })
  const { sheet, send } = await checkClientFile(reader, bytes)
  assert.match(readMain(sheet), /Wati Induk, 3 orang.*Karto Sendiri, 1 orang/)
  assert.deepEqual([...readSlips(await send()).keys()], ['Wati Induk', 'Karto Sendiri'])
})

test('a form whose own name is missing is not sent under its child’s', async () => {
  const { reader } = await begin('Anak')
  const { bytes } = await xlsxOf({
    Pendataan: [
      ['identitas/nama_kk', 'Desa', 'Saksi 1', 'Saksi 2', '_index'],
      ['Wati Ada', 'Pondok Rajeg', 'Udin', 'Iis', 1],
      ['', 'Pondok Rajeg', 'Udin', 'Iis', 2],
    ],
    anggota: [
      ['Nama anggota', 'Umur', 'Hubungan', '_index', '_parent_index'],
      ['Dedi', 9, 'anak', 1, 1],
      ['Neng', 4, 'anak', 2, 2],
    ],
  })
  assert.deepEqual([...readSlips(await (await checkClientFile(reader, bytes)).send()).keys()], ['Wati Ada'])
})

test('a cell that is not understood holds back its family, and names the cause', async () => {
  const { pendamping, reader } = await begin('Salah')
  const rows = [
    ['Ani Baik;Pondok Rajeg;;;ya;;Udin;Iis', /Akan dikirim: Ani Baik/],
    ['Ani Baik;Pondok Rajeg;;;ya;;Udin;Iis', /sama dengan baris 2/],
    ['Budi Jauh;Atlantis;;;ya;;Udin;Iis', /Atlantis.{1,3}tidak ditemukan di wilayah/],
    ['Cucu Ragu;Pondok Rajeg;;;pikir-pikir;;Udin;Iis', /tidak jelas setuju/],
    ['Cici Nanti;Pondok Rajeg;;;nanti saja;;Udin;Iis', /nanti saja.{1,3}tidak jelas setuju/],
    ['Coco Lain;Pondok Rajeg;;;yang lain;;Udin;Iis', /yang lain.{1,3}tidak jelas setuju/],
    ['Didi Kembar;Pondok Rajeg;;;ya;;Udin;udin', /Didi Kembar. Tidak dikirim: perlu nama dua saksi/],
    ['Dede Sendiri;Pondok Rajeg;;;ya;;Udin;', /dua saksi/],
    ['Eli Takut;Pondok Rajeg;;;ya;mungkin;Udin;Iis', /tidak jelas minta dirahasiakan/],
    ['Fitri Peka;Pondok Rajeg;;positif HIV;ya;;Udin;Iis', /sangat pribadi/],
    ['Gina Nomor;Pondok Rajeg;12;;ya;;Udin;Iis', /bukan nomor telepon/],
  ] as const
  const file = ['nama;desa;telepon;catatan;setuju;rahasia;saksi 1;saksi 2', ...rows.map(([row]) => row)].join(
    '\n',
  )
  const { sheet, send } = await checkClientFile(reader, file)
  for (const [, said] of rows) assert.match(readMain(sheet), said)
  assert.match(readMain(await send()), /1 keluarga terkirim.*10 keluarga tidak terkirim/)
  assert.equal(await countCases(pendamping), 1)
})

test('rows beyond the day’s limit come back, and the same file sends them the next day', async () => {
  const { pendamping, reader } = await begin('Batas', 3)
  const names = namesOf(5, 'Neng')
  assert.deepEqual([...(await sendClients(reader, names)).keys()], names.slice(0, 3))
  await testDb.setJam('2026-11-11T09:00:00+07:00')
  const next = await signInPendamping(regency, app, pendamping)
  assert.deepEqual([...(await sendClients(next, names)).keys()], names.slice(3))
})

test('a file of more than 1,000 families, an empty one and one without names are refused', async () => {
  const { pendamping, reader } = await begin('Besar', 1000)
  const many = ['nama;desa', ...Array.from({ length: 1001 }, () => 'Sari;Pondok Rajeg')].join('\n')
  for (const [file, said] of [
    [many, /Jumlah keluarga.*1\.000/],
    ['', /Pilih berkasnya/],
    ['desa;umur\nPondok Rajeg;40', /Jawab dulu.*Kolom Nama/],
  ] as const) {
    const { sheet } = await checkClientFile(reader, file)
    assert.match(readMain(sheet), said)
    assert.doesNotMatch(sheet.body, /name="kirim"/)
  }
  assert.equal(await countCases(pendamping), 0)
})

test('a signed list needs its scan, and no witnesses', async () => {
  const { pendamping, reader } = await begin('Daftar')
  const { send } = await checkClientFile(reader, 'Nama\nImas Tanda\nUjang Tanda', {
    cara: 'daftar',
    kode_desa: '3201011001',
  })
  assert.match(readMain(await send()), /Belum ada yang dikirim/)
  assert.match(
    readMain(await send({ pindaian: new File(['bukan gambar'], 'a.jpg') })),
    /Belum ada yang dikirim/,
  )
  assert.equal(await countCases(pendamping), 0)
  const pindaian = new File([Buffer.from(await photographSheet(), 'base64')], 'daftar.jpg')
  assert.equal(readSlips(await send({ pindaian })).size, 2)
})

test('a name that looks like a formula or a tag stays text', async () => {
  const { reader } = await begin('Rumus')
  await sendClients(reader, ['=SUM(A1) Sari', '<b>Ani</b> Tebal'])
  assert.doesNotMatch((await reader.get('/pendamping')).body, /<b>Ani/)
  const book = await reader.get('/pendamping/warga.xlsx')
  assert.match(await readAnswer(book), /SUM\(A1\) Sari/)
  assert.doesNotMatch(await readAnswer(book), /formula/)
})

test('a tenth of a file is called back, and its rows do not stand out for their speed', async () => {
  const { pendamping } = await begin('Undi', 100)
  await testDb.setJam('2026-11-25T09:00:00+07:00')
  await sendClients(await signInPendamping(regency, app, pendamping), namesOf(40, 'Yayah'))
  const undian = { kode_kabkota: '3201', hari: '2026-11-25', benih: 'berkas' }
  await act(regency, 'sistem', (a) => commitPanggilan(a, undian))
  await testDb.setJam('2026-11-26T00:10:00+07:00')
  for (const _ of ['once', 'again']) await act(regency, 'sistem', (a) => drawPanggilan(a, undian))
  assert.equal(await countCases(pendamping, 'panggilan_balik join persetujuan using (perkara_id)'), 4)
})
