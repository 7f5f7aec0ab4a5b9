import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { previewRows } from './preview-rows.ts'
import { seeColumns } from './settle-susunan.ts'

const wilayah = loadWilayah()
const BOGOR = { kode_wilayah: '3201', tanggal: '2026-11-21', tujuan: 'usulan' } as const

async function see(text: string, at: Parameters<typeof seeColumns>[1] = BOGOR) {
  const source = async function* () {
    yield Buffer.from(text)
  }
  const seen = await seeColumns({ wilayah }, at, source)
  assert.ok(seen)
  const { guess, records } = seen
  const [first] = await previewRows(records, guess, { wilayah, ...at })
  const people = await previewRows(records, guess, { wilayah, ...at })
  return { ...guess, first, told: new Map(people.map(([name = '', ...values]) => [name, values])) }
}

const DTKS = `iddtks|kabupaten_kota|kecamatan|desa_kelurahan|kode_kelurahan|nomor_kk|nomor_nik|nama|tanggal_lahir|jenis_kelamin|hubungan_keluarga
1|KAB. BOGOR|CIBINONG|PONDOK RAJEG|3201210001|3201010101100001|3201014107800001|SITI AMINAH|1980-07-01|2|1
2|KAB. BOGOR|CIBINONG|PONDOK RAJEG|3201210001|3201010101100001|3201010203010002|BUDI|2001-03-02|1|3
3|KAB. BOGOR|CIBINONG|KARADENAN|3201210002|3201010101100002|3201010203010003|JOKO|2001-03-02|1|3
4|KAB. BOGOR|CIBINONG|KARADENAN|3201210002|3201010101100002|3201010203020003|JONO|2002-03-02|1|3
`

test('an old DTKS export: villages by their names, since the codes are those of the statistics office; sons are no wives', async () => {
  const { told, isUnsure, kamus, susunan } = await see(DTKS)
  assert.deepEqual(told.get('Nama'), ['SITI AMINAH', 'BUDI'])
  assert.deepEqual(told.get('Desa'), ['Pondok Rajeg, Cibinong', 'Pondok Rajeg, Cibinong'])
  assert.deepEqual(told.get('Hubungan'), ['kepala keluarga', 'anak'])
  assert.ok(isUnsure)
  assert.equal(kamus, 'dtks')
  assert.ok(!susunan.kolom.includes('kode_desa'))
})

const PRINTED = `Desa : Pondok Rajeg,,,
DATA PENDUDUK,,,
No,No. KK,NIK,Nama,Tanggal Lahir,Hub. Keluarga,Nama Ayah,Nama Ibu
1,3201010101100001,3201014107800001,SITI AMINAH,01 Juli 1980,KEPALA KELUARGA,SUTO,KARSIH
2,3201010101100001,3201010203010002,BUDI,02 Maret 2001,ANAK,SUTO,SITI AMINAH
`

test('a list printed by OpenSID: titles above it, months by name, and the father is nobody’s mother', async () => {
  const { told, susunan } = await see(PRINTED)
  assert.deepEqual(told.get('Lahir'), ['1 Juli 1980', '2 Maret 2001'])
  assert.deepEqual(told.get('Ibu kandung'), ['KARSIH', 'SITI AMINAH'])
  assert.equal(susunan.baris_judul, 3)
})

test('columns without a useful name are recognised by what stands in them, but never whose name it is', async () => {
  const { susunan, clues } = await see(`a;b;c;d;e
3201010101100001;3201014107800001;SITI;P;01/07/1980
3201010101100001;3201010203010002;BUDI;L;02/03/2001
3201010101100001;3201010405020002;TONO;L;04/05/2002
3201010101100001;3201014605040002;RINI;P;06/05/2004
`)
  assert.deepEqual(susunan.kolom, ['no_kk', 'nik', '', 'jenis_kelamin', 'tanggal_lahir'])
  assert.ok(clues.every((how) => how === 'isi' || how === ''))
})

test('the order of day and month follows from days above 12 or from the NIKs; without either, the day comes first', async () => {
  const born = (nik: string, ...days: string[]) =>
    see(`nik;nama_lengkap;tanggal_lahir\n${days.map((day) => `${nik};SITI;${day}\n`).join('')}`)
  assert.ok((await born('', '12/31/1980')).susunan.bulan_dulu)
  assert.ok(!(await born('', '31/12/1980')).susunan.bulan_dulu)
  assert.ok((await born('3201010107730145', '07/01/1973')).susunan.bulan_dulu)
  assert.ok(!(await born('3201010701730145', '07/01/1973')).susunan.bulan_dulu)
  const { susunan, isUnsure } = await born('', '07/01/1973')
  assert.deepEqual([susunan.bulan_dulu, isUnsure], [false, false])
})

test('a file with our own names is clear, whatever else it has', async () => {
  const { isUnsure } = await see('Catatan;NIK;Nama Lengkap;Kode Desa\nx;1;SITI;3201011001\n')
  assert.ok(!isUnsure)
})
