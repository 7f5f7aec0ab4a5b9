import assert from 'node:assert/strict'
import { test } from 'node:test'
import { workbookOf } from '../../../../test/support/files/workbook.ts'
import { readPadanFile } from '../../../../test/support/files/padan-file.ts'

const NIK = '3201015708610001'

async function read(file: string | Buffer): Promise<string[]> {
  const sheets = await readPadanFile(Buffer.from(file))
  const answers = sheets.flatMap(({ rows }) => rows.map(({ answer }) => answer))
  return answers.map((answer) =>
    typeof answer === 'string' ? answer : [answer.status, ...answer.kolom_beda].join(' '),
  )
}

async function assertRows(headings: string, wanted: readonly (readonly [string, string])[]): Promise<void> {
  for (const [cells, answer] of wanted)
    assert.deepEqual(await read(`${headings}\n${NIK};${cells}\n`), [answer], cells)
}

test('an office answers in its own words, and an unclear mark is never a match', async () => {
  const unclear = [
    'X',
    'v',
    '✓',
    'Ya',
    '1',
    'TRUE',
    '-',
    'OK',
    'Aktif',
    'Sesuai?',
    'Belum sesuai',
    'Sesuai sebagian',
  ]
  await assertRows('No. NIK;Hasil Pemadanan;Ket.', [
    ['SESUAI ;', 'padan'],
    ['Padan;-', 'padan'],
    [';Data sesuai', 'padan'],
    ['Tidak Sesuai;nama ibunya lain', 'tidak_padan'],
    ['tidak ditemukan;', 'nik_tidak_ditemukan'],
    ['Sesuai;Meninggal', 'meninggal'],
    ['Tidak sesuai;ganda', 'ganda'],
    ['Non-Aktif;', 'nik_nonaktif'],
    [';', 'kosong'],
    ['Sesuai;cek ulang', 'tidak_jelas'],
    ['Sesuai;;cek ulang', 'tidak_jelas'],
    ['Sesuai;Tidak sesuai', 'tidak_jelas'],
    ['Tidak meninggal;', 'tidak_jelas'],
    ['Meninggal;Ganda', 'tidak_jelas'],
    ...unclear.map((mark) => [`${mark};`, 'tidak_jelas'] as const),
  ])
})

test('marks for single fields give a match only with name and birth date', async () => {
  await assertRows('NIK;NAMA_LGKP;Status Tgl Lahir;No KK', [
    ['Sesuai (100);Sesuai;Sesuai', 'padan'],
    ['Sesuai;Sesuai;Tidak Sesuai', 'padan_sebagian no_kk'],
    ['Tidak Sesuai (12.5);Sesuai;Sesuai', 'tidak_padan nama_lengkap'],
    ['Sesuai;;Sesuai', 'tidak_jelas'],
  ])
})

test('a column that is not known gives no answer, and only doubt in it counts', async () => {
  await assertRows('NIK;Nama;Status Kawin;Info;Status', [
    ['Ganda;Kawin;;Sesuai', 'padan'],
    ['Siti;Kawin;wafat 2024;Sesuai', 'tidak_jelas'],
    ['Siti;Sesuai;;', 'tidak_jelas'],
  ])
})

test('a damaged NIK and a cut-off row give no answer', async () => {
  const file = `NIK,Hasil,Ket\n3.20102E+15,Sesuai,\n'${NIK},Sesuai,\n,Sesuai,\n${NIK},Sesuai`
  assert.deepEqual(await read(file), ['nik_rusak', 'padan', 'tanpa_nik', 'terpotong'])
})

test('every visible sheet is read, and each table in it under its own headings', async () => {
  const agreed = [
    ['NIK', 'Hasil'],
    [NIK, 'Sesuai'],
  ]
  const file = workbookOf([
    { nama: 'Dua desa', rows: [...agreed, ['Status', 'NIK'], ['Ganda', NIK]] },
    { nama: 'Lama', isHidden: true, rows: agreed },
    { nama: 'Meninggal', rows: [['NIK'], [NIK]] },
  ])
  assert.deepEqual(await read(file), ['padan', 'ganda', 'tidak_jelas'])
})

test('a mark against a match counts however it was typed or pasted', async () => {
  const marks = [
    'Tidak Sesuai.',
    'Ｔｉｄａｋ Ｓｅｓｕａｉ',
    "'Tidak Sesuai",
    'Tidak Sesuai\u200b',
    'Tdk cocok',
  ]
  await assertRows(
    'NIK;Nama;Tanggal Lahir;No KK',
    marks.map((mark) => [`Sesuai;Sesuai;${mark}`, 'padan_sebagian no_kk']),
  )
})

test('an open quote is refused with its row', async () => {
  await assert.rejects(read(`NIK,Hasil\n${NIK},"Sesuai\n`), {
    fields: { berkas_padan: 'galat.padan_csv', 'berkas_padan.1': 'galat.kutip' },
  })
})
