import assert from 'node:assert/strict'
import { test } from 'node:test'
import ExcelJS from 'exceljs'
import * as fc from 'fast-check'
import { Problem } from '../../platform/lib/problem.ts'
import { isOpenQuestion } from '../../platform/lib/formats/table/table-question.ts'
import { walkRows } from './table-gather.ts'
import { chooseReading } from './table-reading.ts'
import { surveyTable } from './table-survey.ts'
import { readTable } from './read-table.ts'
import { LIMITS } from '../../platform/lib/limits.ts'
import { speaksAgainst } from './table-titles.ts'
import type { Columns } from './table-columns.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'

const read = (table: string | Buffer) =>
  readTable(table, {
    field: 'tabel',
    columns: ['nik', 'jumlah'],
    others: ['tanggal'],
    kinds: { nik: 'code', jumlah: 'number', tanggal: 'date' },
    missing: 'galat.kolom_nik',
    check({ tanggal }, fault) {
      if (tanggal.includes('/')) fault('tanggal', 'galat.hari')
    },
  })

async function faultsOf(table: string | Buffer): Promise<object> {
  const refused = await read(table).catch((error: unknown) => error)
  assert.ok(refused instanceof Problem)
  return Object.fromEntries(Object.entries(refused.fields).filter(([, galat]) => galat !== 'galat.tabel'))
}

type Cells = readonly (string | number)[]
interface TestSheet {
  isHidden?: boolean
  rows: readonly { cells: Cells; isHidden?: boolean }[]
}

async function workbookOf(sheets: readonly TestSheet[]): Promise<Buffer> {
  const book = new ExcelJS.Workbook()
  for (const [n, { isHidden, rows }] of sheets.entries()) {
    const sheet = book.addWorksheet(`Dusun ${n + 1}`, { state: isHidden ? 'hidden' : 'visible' })
    for (const row of rows) sheet.addRow([...row.cells]).hidden = row.isHidden ?? false
  }
  return Buffer.from(await book.xlsx.writeBuffer())
}

const NIK = '3204092511759251'
const HEAD = ['No.', 'N.I.K', 'Jumlah (Rp)']
const OTHERS: readonly Cells[] = [
  [],
  HEAD,
  [1, 2, 3],
  ['JUMLAH', '', 900],
  ['', 'Mengetahui,'],
  ['Catatan: cek'],
]

test('rows in = rows read + rows named, and every person of a visible sheet with a head is read', async () => {
  const person = fc.integer({ min: 1_000, max: 9_999 }).map((n): Cells => [n, `320409251175${n}`, n])
  const row = fc.record({ cells: fc.oneof(person, fc.constantFrom(...OTHERS)), isHidden: fc.boolean() })
  const sheet = fc.record({
    isHidden: fc.boolean(),
    hasHead: fc.boolean(),
    body: fc.array(row, { maxLength: 25 }),
  })
  const property = fc.property(sheet, fc.array(sheet, { maxLength: 2 }), async (first, others) => {
    const sheets = [{ ...first, isHidden: false, hasHead: true }, ...others].map(
      ({ isHidden, hasHead, body }) => ({
        isHidden,
        isRead: hasHead && !isHidden,
        rows: hasHead
          ? [{ cells: ['DAFTAR'] }, { cells: HEAD }, ...body]
          : body.filter(({ cells }) => cells !== HEAD),
      }),
    )
    const { rows, account } = await read(await workbookOf(sheets))
    const filled = sheets.flatMap((one) => one.rows).filter(({ cells }) => cells.length > 0)
    const people = sheets
      .flatMap((one) => (one.isRead ? one.rows : []))
      .filter(({ cells }) => String(cells[1]).startsWith('3204'))
    const { isi = 0, ...named } = account.rows
    assert.deepEqual(
      rows.map(({ nik }) => nik),
      people.map(({ cells }) => cells[1]),
    )
    assert.equal(isi, rows.length)
    assert.equal(
      Object.values(named).reduce((sum, count) => sum + count, isi),
      filled.length,
    )
    assert.equal(account.hidden, people.filter((one) => 'isHidden' in one && one.isHidden).length)
    assert.deepEqual(
      account.sheets.map(({ isRead }) => isRead),
      sheets.map(({ isRead }) => isRead),
    )
  })
  await fc.assert(property, { seed: 34, numRuns: IS_FULL ? 40 : 15 })
})

test('the order of day and month is judged for each file, and told where it decides a date', async () => {
  const table = (...days: string[]) =>
    ['nik,jumlah,tanggal', ...days.map((day) => `${NIK},1,${day}`)].join('\n')
  const daysOf = async (...days: string[]) => {
    const { rows, account } = await read(table(...days))
    return [rows[0]?.tanggal, ...account.notes]
  }
  assert.deepEqual(await daysOf('03/04/2026', '04/13/2026'), [
    '2026-03-04',
    'Tanggal dibaca dengan bulan di depan: 03/04/2026 berarti 4 Maret 2026.',
  ])
  assert.deepEqual(await daysOf('03/04/2026', '13/04/2026'), ['2026-04-03'])
  assert.deepEqual(await daysOf('03/04/2026'), [
    '2026-04-03',
    'Tanggal dibaca dengan hari di depan: 03/04/2026 berarti 3 April 2026.',
  ])
  assert.deepEqual(await faultsOf(table('13/04/2026', '04/13/2026')), { 'tabel.2.tanggal': 'galat.hari' })
})

test('a NIK in a number cell, a number split by a comma, and two columns that disagree are refused with their place', async () => {
  const rows = (nik: string | number) => [{ cells: HEAD }, { cells: [1, nik, 5] }]
  assert.deepEqual(
    await faultsOf(await workbookOf([{ rows: rows(NIK) }, { rows: rows(3204092511759250) }])),
    {
      'tabel.@Dusun 2.1.nik': 'galat.angka_rusak',
    },
  )
  assert.deepEqual(await faultsOf(`nik,jumlah\n${NIK},8,450`), { 'tabel.1.jumlah': 'galat.angka_terbelah' })
  assert.deepEqual(await faultsOf(`No KTP,NIK = KPM,jumlah\n${NIK},${NIK},1\n${NIK},1,1`), {
    'tabel.2.nik': {
      key: 'galat.kolom_ganda',
      tertulis: 'No KTP (kolom ke-1)',
      maksud: 'NIK = KPM (kolom ke-2)',
    },
  })
})

test('each column of dates has its own order, and one that shows none follows the others', async () => {
  const firstOf = async (second: string) => {
    const kinds = { mulai: 'date', akhir: 'date' } as const
    const table = {
      field: 'tabel',
      columns: ['mulai', 'akhir'],
      missing: 'galat.required',
      kinds,
      check() {},
    } as const
    const { rows } = await readTable(`mulai,akhir\n01/02/2026,01/02/2026\n${second}\n`, table)
    return [rows[0]?.mulai, rows[0]?.akhir]
  }
  assert.deepEqual(await firstOf('30/09/2026,09/30/2026'), ['2026-02-01', '2026-01-02'])
  assert.deepEqual(await firstOf('03/09/2026,09/30/2026'), ['2026-01-02', '2026-01-02'])
})

test('`saring=tanya` asks about the rows under a title, and leaves out exactly those', async () => {
  const wanted = { columns: ['nik', 'jumlah'] }
  const survey = await surveyTable(
    Buffer.from(`nik,jumlah\n${NIK},1\nB. Belum diambil\n${NIK},2\nDesa Lain\n${NIK},3\n`),
    wanted,
  )
  const open = (answers = {}) => chooseReading(survey, wanted, answers).questions.filter(isOpenQuestion)
  assert.deepEqual(
    [open(), open({ saring: 'tanya' }).map((one) => one.contoh)],
    [[], [['B. Belum diambil'], ['Desa Lain']]],
  )
  let amounts = ''
  await walkRows(chooseReading(survey, wanted, { 'bagian.3': 'tidak' }), [], ({ cells }) => {
    amounts += cells['jumlah']
  })
  assert.equal(amounts, '13')
})

test('a program’s rows under a title that speaks against them are left out and named', async () => {
  const amountsOf = async (...lines: string[]) => {
    const body = lines.map((line) => (/^\d$/.test(line) ? `${NIK},,${line}` : line))
    const table = {
      field: 'tabel',
      columns: ['nik', 'nama', 'jumlah'],
      missing: 'galat.required',
      check() {},
    }
    const { rows, account } = await readTable(['nik,nama,jumlah', ...body].join('\n'), table)
    assert.equal(account.notes.length > 0, account.rows.bagian_lain !== undefined)
    return rows.map((row) => row['jumlah']).join('')
  }
  for (const title of [
    'B. Belum diambil',
    'KPM MENINGGAL',
    'Meninggal,,dicek',
    'II,Tidak layak',
    ',Pindah (2 orang)',
    'Gagal salur:',
  ])
    assert.equal(await amountsOf('1', title, '2', ',Siti', '3', 'C. Susulan', '4'), '14', title)
  for (const title of ['Penerima lama', 'Pengganti KPM meninggal', 'Rumah tidak layak huni', 'Pindah datang'])
    assert.equal(await amountsOf('1', title, '2'), '12', title)
  assert.equal(await amountsOf('1', 'Meninggal', 'Desa Satu', '2', 'Desa Dua', '3'), '1')
  assert.equal(await amountsOf('Desa Satu', '1', 'Meninggal', '2', 'Desa Dua', '3'), '13')
  assert.equal(await amountsOf('A. Meninggal', 'B. Susulan', '1'), '1')
  assert.equal(await amountsOf('1', 'B. Meninggal', '2', ',M. Yusuf', '3', ',C. Susulan', '4'), '14')
  assert.equal(await amountsOf('1', 'B. Meninggal', '1. Lansia', '2'), '1')
  assert.equal(await amountsOf('RT 01', '1', 'Meninggal', '2', 'RT 02', '3'), '13')
  assert.equal(await amountsOf('1', 'Meninggal', '2', 'Dusun Dua', '3'), '1')
})

async function askAll(wanted: Columns, lines: readonly string[]): Promise<string[]> {
  const survey = await surveyTable(Buffer.from(lines.join('\n')), wanted)
  return chooseReading(survey, wanted, { saring: 'tanya' }).questions.map(({ parameter }) => parameter)
}

test('`saring=tanya` asks about each footnote, and a program’s row is left out only if it plainly gets nothing', async () => {
  const table = {
    field: 'tabel',
    columns: ['nik', 'nama'],
    grants: true,
    missing: 'galat.required',
    check() {},
  }
  for (const [mark, note, count] of [
    ['*)', '*) meninggal dunia bulan Mei', 0],
    ['**', 'Ket: ** belum diambil', 0],
    ['**)', '*) lansia **) pindah', 0],
    ['*)', '*) suami meninggal', 1],
    ['*)', '*) pindah faskes', 1],
    ['*)', '', 1],
  ] as const) {
    const lines = ['nik,nama', `${NIK},Siti ${mark}`, ...Array(1_000).fill(`${NIK},Uja***`), note]
    const { rows, account } = await readTable(lines.join('\n'), table)
    assert.equal(rows.length, 1_000 + count, note)
    assert.match(account.notes.join(), /^Baris 2 .*catatan/)
    assert.match((await askAll(table, lines)).join(), /^saring\.kaki[.\w]*$/)
  }
})

test('a note or a remark beside a name is asked at an act’s door too, however far down', async () => {
  const others = Array.from({ length: 1_200 }, (_, n) => `${n + 3},${NIK},Ujang`)
  for (const columns of [['nik', 'nama'], ['nik']])
    for (const [beside, note] of [
      [' (batal)', ''],
      [' - sudah mampu', ''],
      ['', 'Catatan: nomor 2 belum ambil'],
      ['', 'Siti Aminah punya mobil'],
    ]) {
      const wanted = { columns, grants: true }
      const lines = ['No,NIK,Nama', `1,${NIK},Euis`, `2,${NIK},Siti Aminah${beside}`, ...others, note]
      const survey = await surveyTable(Buffer.from(`${lines.join('\n')}\n`), wanted)
      const firstRows = async (answers = {}) => {
        const rows: number[] = []
        const pinned = chooseReading(survey, wanted, answers).answers
        await walkRows(chooseReading(survey, wanted, pinned), [], ({ baris }) => rows.push(baris))
        return rows.slice(0, 2)
      }
      const unasked = chooseReading(survey, wanted).listUnasked('tanya')
      const { parameter = '', contoh } = unasked.find((one) => one.parameter.includes('kaki')) ?? {}
      assert.equal(contoh?.at(-1), `Baris 3: Siti Aminah${beside}`, note)
      assert.deepEqual(await firstRows(), [2, 3])
      assert.deepEqual(await firstRows({ [parameter]: 'tidak' }), [2, 4])
      if (note)
        assert.deepEqual(await firstRows({ [parameter]: 'tiap', [`${parameter}.0.2`]: 'tidak' }), [3, 4])
    }
})

test('`saring=tanya` asks about every column that divides the list, and about a refusal far down', async () => {
  const rows = ['ya', 'ya', 'bukan'].map((word) => NIK + `,${word}`.repeat(6))
  assert.equal((await askAll({ columns: ['nik'] }, ['nik,a,b,c,d,e,f', ...rows])).length, 6)
  const remarks = Array.from({ length: 60_000 }, (_, n) => `${NIK},kunjungan ${n}`)
  const long = ['nik,catatan', ...remarks, `${NIK},TMS`]
  assert.deepEqual(await askAll({ columns: ['nik'], sampleRows: 100 }, long), ['saring.1'])
})

test('a sheet leaves out the rows that are refused far down, also where only its beginning is counted', async () => {
  const refusals = {
    inColumn: () => speaksAgainst,
    inNote: ({ text }: { text: string }) => speaksAgainst(text),
  }
  const wanted = { columns: ['nik', 'nama'], others: ['alamat'], grants: true, sampleRows: 100, refusals }
  const count = 20_100
  for (const alamat of ['', 'x'.repeat(LIMITS.fileBytes / 20_000)]) {
    const lines = [
      'nik,nama,info,alamat',
      ...Array.from({ length: count }, () => `${NIK},Siti Lain,,${alamat}`),
      ...['Ujang,', 'Siti Aminah,', 'Euis *),', 'Oman (batal),', 'Iis,ditolak', 'Enok,'].map(
        (row) => `${NIK},${row},`,
      ),
      `B. Ditolak\n${NIK},Darsa,,\n`,
      `*) meninggal\nCatatan: Siti Aminah dicoret\nCatatan: nomor ${count + 1} dicoret\n`,
    ]
    const survey = await surveyTable(Buffer.from(lines.join('\n')), wanted, true)
    const names = new Set<string | undefined>()
    await walkRows(chooseReading(survey, wanted, { saring: 'lembar' }), [], ({ cells }) =>
      names.add(cells['nama']),
    )
    assert.deepEqual([...names], ['Siti Lain', 'Enok'])
  }
})

test('`saring=tanya` asks about a column whose cells look like one that the door reads', async () => {
  const words = { lewat: { choices: [], isKnown: (word: string) => word === 'pos' } }
  const wanted = { columns: ['nik'], others: ['no_kk', 'jumlah', 'lewat'], words }
  const lines = ['nik,a,b,c,d', `${NIK},3204090101100001,Rp600.000,pos,12`]
  assert.deepEqual(await askAll(wanted, lines), ['kolom.1', 'kolom.2', 'kolom.3'])
  assert.deepEqual(await askAll(wanted, ['nik,jumlah,Jumlah Cair,Balita', `${NIK},600000,0,0`]), ['kolom.2'])
})

test('under unknown headings, a first person without a NIK is not taken for the head', async () => {
  const text = `DAFTAR\nOrang,Nomor,Kampung\nSiti,belum ada,Cibiru\nUjang,${NIK},Cibiru\n`
  const { headings, sheets } = await surveyTable(Buffer.from(text), { columns: ['nik'] })
  assert.deepEqual([headings, sheets[0]?.tally.seen], [['Orang', 'Nomor', 'Kampung'], 2])
})

test('a later table with the same columns in another order is read by its own head', async () => {
  const lines = ['nik,jumlah,umur', `${NIK},1,70`, 'No KTP,Umur,Jumlah', `${NIK},80,2`]
  const { rows, account } = await read([...lines, ...lines].join('\n'))
  assert.deepEqual([rows.map(({ jumlah }) => jumlah).join(), account.rows], ['1,2,1,2', { judul: 4, isi: 4 }])
})

test('a replacement is read where there is one, also by the second officer', async () => {
  const other = '3204090101100001'
  const wanted = { columns: ['nik', 'nama', 'nomor_rekening'], grants: true }
  const text = `nik,nama,nomor_rekening,NIK Pengganti,Pengganti\n${NIK},Siti,11,${other},Ujang\n${NIK},Euis,22,,\n`
  const survey = await surveyTable(Buffer.from(text), wanted)
  const first = chooseReading(survey, wanted, { saring: 'tanya', 'saring.3': 'ambil.0.4' })
  for (const reading of [first, chooseReading(survey, wanted, first.answers)]) {
    const rows: string[] = []
    await walkRows(reading, [], ({ cells }) => rows.push(Object.values(cells).join()))
    assert.deepEqual(reading.questions.filter(isOpenQuestion), [])
    assert.deepEqual(rows, [`${other},Ujang,`, `${NIK},Euis,22`])
  }
})
