import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import ExcelJS from 'exceljs'
import { findReceives } from '../../src/core/kepesertaan/receives.ts'
import { findByNikBulk } from '../../src/core/penduduk/nik-store.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { createImporFiles } from '../../src/intake/impor/store/impor-files.ts'
import { berkas } from '../support/files/berkas.ts'
import { openDoors } from '../support/files/berkas-doors.ts'
import { advanceCase } from '../support/cases.ts'
import { xlsxOf } from '../support/aid/invented-lists.ts'
import { createAnswerDesk } from '../support/aid/jawaban.ts'
import { createPengesahanTest, upload } from '../support/aid/pengesahan.ts'
import { act, actor, DESA, runWithout } from '../support/regency.ts'
import { openOffice, wordsOf } from '../support/pages/small-office.ts'

// One month of an office that has nothing but files in the ministry's and the bank's layouts. The tests follow each other.
const { testDb, regency } = await createPengesahanTest()
const { owner } = testDb
const PAGE = '/petugas/penyerahan'
await runWithout(regency)
const doors = openDoors(testDb, {
  ...regency.setara,
  wilayah: loadWilayah(),
  files: createImporFiles(testDb.db),
})
const desk = createAnswerDesk(regency)
after(() => Promise.all([doors.close(), desk.app.close()]))

const sample = (name: string) => readFileSync(berkas(`../berkas-2/${name}`))

async function rowsOf(name: string): Promise<string[][]> {
  const book = await new ExcelJS.Workbook().xlsx.readFile(berkas(`../berkas-2/${name}`))
  const sheet = book.worksheets[0] ?? assert.fail(name)
  const cellsOf = (row: ExcelJS.Row) =>
    Array.from({ length: sheet.columnCount }, (_, n) => row.getCell(n + 1).text)
  return (sheet.getRows(1, sheet.rowCount) ?? []).map(cellsOf)
}

const dtsen = sample('09-dtsen-individu.csv').toString().replaceAll(',3302212001,', `,${DESA},`)
const listed: string[][] = parse(dtsen, { from_line: 2, to_line: 7 })
const [head = [], ...inBanyumas] = await rowsOf('11-disabilitas-siks.xlsx')
const proposed = inBanyumas.map((row) =>
  row.toSpliced(13, 4, 'JAWA BARAT', 'KAB. BOGOR', 'CIBINONG', 'PONDOK RAJEG'),
)
const [leaving = [], staying = [], newcomer = []] = [listed[0], listed[3], proposed[3]]

/** Whether the families of the two listed heads, and of the proposed one, receive BPNT. */
function receive(): Promise<boolean[]> {
  return act(regency, 'sistem', async (sistem) => {
    const nikList = [leaving, staying, newcomer].map(([nik = '']) => nik)
    const owners = await findByNikBulk(sistem, nikList)
    const { rows } = await owner.query('select individu_id, keluarga_id from anggota_keluarga')
    const aid = await findReceives(sistem, { kode_kabkota: '3201', program: 'BPNT' })
    return nikList.map((nik) => {
      const { keluarga_id } = rows.find((row) => row.individu_id === owners.get(nik)?.individu_id)
      return aid.some((one) => one.keluarga_id === keluarga_id && one.status === 'ikut')
    })
  })
}

test('DTSEN’s persons become families, and a village’s template becomes proposals, without a question', async () => {
  const purpose = { tujuan: 'register', asal: 'DTSEN', tanggal: '2026-11-01' }
  const register = await doors.sendPage(actor('agus'), {
    name: 'dtsen.csv',
    bytes: Buffer.from(dtsen),
    purpose,
    jawaban: {},
  })
  assert.match(register.preview, /DTSEN, individu/)
  const file = await xlsxOf({ DATA: [head, ...proposed] })
  const proposals = await doors.sendPage(actor('rina'), { ...file, purpose: {}, jawaban: {} })
  assert.deepEqual([register.asked, proposals.asked], [[], []])
  const { rows } = await owner.query(
    'select count(*)::int as people, count(distinct keluarga_id)::int as families from anggota_keluarga',
  )
  assert.deepEqual(rows, [{ people: 42, families: 14 }])
})

test('the hand-over fills all 21 columns of the template as the village wrote them', async () => {
  const { rows: cases } = await owner.query(`select perkara_id from perkara where jenis = 'usulan'`)
  for (const { perkara_id } of cases) await advanceCase(regency, perkara_id, 'layak')
  const { hendra, record, endorse } = await openOffice(regency, '2026-11-10')
  await endorse('usulan')
  const about = { kode_kabkota: '3201', kegiatan: 'usulan' }
  const penyerahan_id = randomUUID()
  await hendra.send(`${PAGE}/preparePenyerahan`, { ...about, peristiwa_id: penyerahan_id })
  const berkas_templat = await upload(regency, sample('25-templat-kementerian.xlsx'))
  const page = await hendra.send(`${PAGE}/uploadTemplat`, { ...about, berkas_templat })
  assert.match(wordsOf(page), /SIKS-NG, templat usulan/)
  const [, query = ''] = /href="[^"]+mapTemplat\?([^"]+)"/.exec(page.body) ?? []
  await hendra.send(`${PAGE}/mapTemplat`, {
    ...about,
    ...Object.fromEntries(new URLSearchParams(query.replaceAll('&amp;', '&'))),
  })
  const file = await hendra.send(`${PAGE}/${penyerahan_id}/berkas/templat.csv`, { isi_tanda: '', tanda: '' })
  const [headings, ...rows]: string[][] = parse(file.body)
  assert.deepEqual(
    headings,
    head.map((text) => text.replace('\n', ' ')),
  )
  // a family's programme stands once, with its oldest member; "not pregnant" is not stored
  const expected = proposed.map((row, n) =>
    row.with(1, n % 3 === 0 ? (row[1] ?? '') : '').with(19, row[19] === 'YA' ? 'YA' : ''),
  )
  assert.deepEqual(new Set(rows.map((row) => row.join('|'))), new Set(expected.map((row) => row.join('|'))))
  assert.equal(
    (await record(`${PAGE}/recordPenyerahan`, { penyerahan_id, tanggal_dokumen: '2026-11-10' })).statusCode,
    200,
  )
})

test('the ministry’s list gives aid, and its exclusion list stops one family with its words', async () => {
  const answer = { program_jawaban: 'BPNT', tanggal_jawaban: '2026-11-09' }
  await desk.apply(['NIK', leaving[0], staying[0], newcomer[0], ''].join('\n'), '3201', answer)
  assert.deepEqual(await receive(), [true, true, true])
  const [headings = [], row = []] = await rowsOf('02-jawaban-daftar-keluar.xlsx')
  const [nik = '', no_kk = '', nama = ''] = leaving
  const { bytes } = await xlsxOf({ DATA: [headings, row.toSpliced(0, 4, nik, nama, no_kk, '10/11/2026')] })
  await desk.apply(bytes, '3201', { ...answer, cakupan: 'sebagian', tanggal_jawaban: '2026-11-10' })
  assert.deepEqual(await receive(), [false, true, true])
})

test('the bank’s list records three months of Sembako', async () => {
  const rows = [staying, newcomer].map(([nik]) => `${nik},SEMBAKO,OKT-DES 2026,SUDAH SALUR,10/11/2026,600000`)
  const [headings] = sample('20-bayar-sembako-tahap.csv').toString().split(/\r?\n/)
  const berkas_pembayaran = await regency.setara.berkas.put(
    Buffer.from([headings, ...rows, ''].join('\n')),
    'expires',
  )
  const sent = await desk.ask('hendra', 'POST', '/api/v1/pembayaran/recordPembayaran', {
    peristiwa_id: randomUUID(),
    berkas_pembayaran,
  })
  assert.equal(sent.statusCode, 200, sent.body)
  const { rows: stored } = await owner.query('select program, periode, keadaan, jumlah_bulan from pembayaran')
  assert.deepEqual(
    stored,
    rows.map(() => ({ program: 'BPNT', periode: '2026-10', keadaan: 'dibayar', jumlah_bulan: 3 })),
  )
})
