import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import ExcelJS from 'exceljs'
import { decideReaktivasi } from '../../src/benefits/pbi/judge-pbi.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { prepareAnggaran } from '../support/aid/anggaran.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeApp, doorsOf } from '../support/office-client.ts'
import { OFFICE_INPUTS } from '../support/acts/office-inputs.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { askAgain, payFor } from '../support/aid/pbi.ts'
import { act, createCitizen, createRegency, type OfficerName, runWithout } from '../support/regency.ts'
import { sendTable } from '../support/files/table-form.ts'
import { variantsOf } from '../support/files/table-variants.ts'
import { createFamily, createAnswerDesk } from '../support/aid/jawaban.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const [periode, hari] = ['2026-11', '2026-11-10']
const family = await createFamily(regency, 'Pak Ahmad', '3201011001', { program: 'PKH' })
const other = await createFamily(regency, 'Pak Bejo', '3201011001')
const BOGOR = { kode_kabkota: '3201' }
const DOKUMEN = { nomor_dokumen: '460/12', tanggal_dokumen: hari }

const tableOf = (text: string) =>
  text
    .trim()
    .split('\n')
    .map((line) => line.split(','))
const rowsOf = async (text: string) => (await testDb.owner.query({ text, rowMode: 'array' })).rows
const inputOf = async (tindakan: string): Promise<Record<string, unknown>> =>
  (await OFFICE_INPUTS[tindakan]?.({ regency, periode, hari, isStandIn: false })) ?? {}

const TURNS = 3
let turn = 0

/** Each variant must give what the clean CSV gives, and that must match `expected`. The doors share them in turn. */
async function assertAlike(clean: string, expected: RegExp, resultOf: (bytes: Buffer) => Promise<unknown>) {
  const twin = JSON.stringify(await resultOf(Buffer.from(clean)))
  assert.match(twin, expected)
  let at = turn++
  for await (const [name, bytes] of variantsOf(tableOf(clean), clean.indexOf('\n')))
    if (IS_FULL || at++ % TURNS === 0) assert.equal(JSON.stringify(await resultOf(bytes)), twin, name)
}

/** The rows that a preview shows between these words, without their numbers. */
async function shown(who: OfficerName, url: string, fields: Parameters<typeof sendTable>[3], part: RegExp) {
  const { words } = await sendTable(app, who, `/petugas/${url}`, fields)
  return words.match(part) ?? assert.fail(words)
}

let count = 0

test('deciles', () =>
  assertAlike(`no_kk,desil\n${family.no_kk},2\n${other.no_kk},10`, /^\[\[2\],\[10\]\]$/, async (tabel) => {
    const versi = String((count += 1))
    const sent = { ...BOGOR, sumber_desil: 'DTSEN', versi, tanggal: hari, tabel }
    await (await sendTable(app, 'agus', '/petugas/desil/recordDesil', sent)).confirm()
    return rowsOf(`select desil from desil where versi = '${versi}' order by desil`)
  }))

test('population', () =>
  assertAlike(
    'kode_wilayah,jumlah\n3201011001,8450\n32.01.01,380000',
    /8450.*380000/,
    async (tabel_penduduk) => {
      const sumber_penduduk = `BPS ${(count += 1)}`
      const sent = { ...BOGOR, tahun: '2025', sumber_penduduk, jumlah_penduduk: '5000000', tabel_penduduk }
      await (await sendTable(app, 'agus', '/petugas/jumlah_penduduk/recordPenduduk', sent)).confirm()
      return rowsOf(
        `select kode_wilayah, jumlah from jumlah_penduduk where sumber = '${sumber_penduduk}' order by jumlah`,
      )
    },
  ))

test('terrain', () =>
  assertAlike(
    'kode_wilayah,medan\n3201011001,terpencil\n32.01.01,bukit',
    /bukit.*terpencil/,
    async (tabel_medan) => {
      await testDb.owner.query('delete from medan_desa')
      await (await sendTable(app, 'agus', '/petugas/rencana/uploadMedan', { tabel_medan })).confirm()
      return rowsOf('select medan, count(*) from medan_desa group by medan order by medan')
    },
  ))

test('payments', () => {
  const clean = `nik,program,periode,keadaan,tanggal,jumlah,lewat\n${family.nik},PKH,2026-10,dibayar,2026-10-21,600000,bank`
  return assertAlike(clean, /^\[\["2026-10-21",600000\]\]$/, async (berkas_pembayaran) => {
    await testDb.owner.query('delete from pembayaran')
    await (
      await sendTable(app, 'agus', '/petugas/pembayaran/recordPembayaran', { berkas_pembayaran })
    ).confirm()
    return rowsOf('select tanggal::text, jumlah from pembayaran')
  })
})

test("a local programme's names", async () => {
  const { anggaran_id } = await prepareAnggaran({ regency, periode, hari }, 'kosong')
  const show = (tabel: Buffer, part: RegExp) =>
    shown('budi', `anggaran/uploadPenerima?anggaran_id=${anggaran_id}`, { anggaran_id, tabel }, part)
  const clean = `nik,nama,jumlah,nama_bank,nomor_rekening\n${family.nik},Ahmad,300000,BRI,12345678`
  await assertAlike(clean, /Baru: Rp300\.000, BRI 12345678/, (tabel) =>
    show(tabel, /Baru: Rp[\d.]+, BRI \d+/),
  )
  const book = new ExcelJS.Workbook()
  book.addWorksheet('Penerima').addRows([
    ['nik', 'nama_bank', 'nomor_rekening'],
    [family.nik, 'BRI', 12_345_678],
  ])
  await show(Buffer.from(await book.xlsx.writeBuffer()), /nol di depannya mungkin hilang/)
})

test('officers', () =>
  assertAlike(
    'nama,desa,peran\nEnok Waru,Karadenan,\nIis Randu,3201011001,operator desa',
    /Karadenan.*Pondok Rajeg/,
    (berkas_petugas) =>
      shown(
        'agus',
        'petugas/invitePetugasBulk',
        { berkas_petugas, mulai: hari, dasar: 'SK 9/2026' },
        /Baru: operator desa, [^,]+/g,
      ),
  ))

test('BPJS’s list', () =>
  assertAlike(`nik,nama\n${family.nik},Ahmad\n${other.nik},Bejo`, /Baru 2/, async (peserta_bpjs) => {
    const sent = { ...BOGOR, tanggal: hari, peserta_bpjs }
    const { words, confirm } = await sendTable(app, 'budi', '/petugas/peserta/recordPeserta', sent)
    assert.doesNotMatch(words, /dilewati|Perlu dilihat:/)
    await confirm()
    return words.match(/Baru \d/)
  }))

test('BPJS’s answer, sent by one officer and recorded by two', async () => {
  await payFor(regency, 9)
  const perkara_id = await askAgain(regency, await createCitizen(regency, 'Bu Marni'))
  const decided = { perkara_id, peristiwa_id: uuidFrom('reaktivasi Marni'), ke: 'didaftarkan_bpjs' } as const
  await act(regency, 'budi', (a) => decideReaktivasi.take(a, [decided]))
  const clean = `acuan,nik,status,keterangan\n${perkara_id}-2,,GAGAL,Nama berbeda`
  const part = /\d baris data|dilewati|GAGAL: Nama berbeda/g
  await assertAlike(clean, /^\["GAGAL: Nama berbeda","1 baris data"\]/, (jawaban_bpjs) =>
    shown('budi', 'peserta/recordBerkasBpjs', { ...BOGOR, jawaban_bpjs }, part),
  )
  await runWithout(regency)
  await assertAlike(clean, /^\["GAGAL: Nama berbeda","1 baris data"\]/, (berkas_jawaban_bpjs) =>
    shown('budi', 'peserta/recordDaftarBpjs', { ...BOGOR, ...DOKUMEN, berkas_jawaban_bpjs }, part),
  )
})

test('matching by file', async () => {
  const clean = await regency.setara.berkas.get(String((await inputOf('recordBerkasPadan'))['berkas_padan']))
  await assertAlike(String(clean), /Cocok 1.*Baris isi 1/, (berkas_padan) =>
    shown(
      'budi',
      'pemadanan/recordBerkasPadan',
      { ...DOKUMEN, berkas_padan },
      /(?<!: )Cocok \d|Baris isi [1-9]/g,
    ),
  )
})

test('the ministry’s answer', async () => {
  await runWithout(regency)
  const desk = createAnswerDesk(regency)
  await assertAlike(`nik,status\n${other.nik},menerima`, /"hilang":1/, async (bytes) =>
    desk.counts(await desk.compare(bytes, '3201011001')),
  )
})
