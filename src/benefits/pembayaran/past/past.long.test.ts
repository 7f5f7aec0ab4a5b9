import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { decreeFor, signDraft } from '../../../../test/support/aid/anggaran.ts'
import { createFamily, type Family, nextNik } from '../../../../test/support/aid/jawaban.ts'
import { readPaymentList } from '../../../../test/support/aid/payment-list.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { readAnyText } from '../../../../test/support/files/pdf-text.ts'
import { readSheets } from '../../../../test/support/files/sheets.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { act, createRegency, DESA, type OfficerName, runWithout } from '../../../../test/support/regency.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const ask = createOfficeClient(regency)

const families = new Map<string, Family>()
for (const nama of ['Darsih', 'Gunawan', 'Kurnia', 'Lestari', 'Ratmi', 'Sembunyi'])
  families.set(nama, await createFamily(regency, nama, DESA, { program: 'BPNT' }))
families.set('Wafat', await createFamily(regency, 'Wafat', DESA, { head: { nik: null } }))
const chosen = [...families.values()]
families.set('Asing', await createFamily(regency, 'Asing', DESA))
const idOf = (nama: string) => families.get(nama)?.individu_id ?? assert.fail(nama)
const setDay = (day: string) => testDb.setJam(`2026-${day}T09:00:00+07:00`)
const PAIR = ['budi', 'hendra'] as const

async function post(officers: readonly OfficerName[], path: string, input: object): Promise<string> {
  const peristiwa_id = randomUUID()
  for (const nama of officers) {
    const sent = await ask(nama, 'POST', `/api/v1/${path}`, { peristiwa_id, ...input })
    assert.ok(sent.statusCode < 300, `${path} ${sent.body}`)
  }
  return peristiwa_id
}

await setDay('11-02')
const terms = { bulan_pertama: 11, jumlah_tahap: 1, nilai_tahap: 200_000 }
const { anggaran_id, program: LOCAL } = await decreeFor(regency, 'budi', chosen, terms)
await post(PAIR, 'anggaran/openTahap', { anggaran_id, nomor_tahap: 1 })
const village = await decreeFor(regency, 'rina', chosen, terms)
await post(['rina'], 'anggaran/openTahapDesa', { anggaran_id: village.anggaran_id, nomor_tahap: 1 })
await readPaymentList(ask, 'BPNT')
const PROGRAMS = ['BPNT', LOCAL, village.program]

/** One file that says the same about each programme. A row is "name amount status". */
async function report(day: string, rows: readonly string[], bacaan = {}): Promise<string> {
  await setDay(day)
  const lines = rows.flatMap((row) => {
    const [nama = '', jumlah = 200_000, keadaan = 'dibayar'] = row.split(' ')
    const nik = families.get(nama)?.nik ?? nextNik()
    return PROGRAMS.map((program) => [nik, program, '2026-11', keadaan, `2026-${day}`, jumlah].join())
  })
  const table = ['nik,program,periode,keadaan,tanggal,jumlah', ...lines].join('\n')
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  return post(['hendra'], 'pembayaran/recordPembayaran', {
    berkas_pembayaran,
    bacaan: { 'semua.ralat': 'tidak', 'kolom.5': 'jumlah', ...bacaan },
  })
}

async function answer(day: string, jenis_temuan: string, jawaban_temuan: string, keterangan_temuan: string) {
  await setDay(day)
  const said = { periode: '2026-11', jenis_temuan, jawaban_temuan, keterangan_temuan }
  for (const program of PROGRAMS) await post(PAIR, 'pembayaran/resolveTemuan', { program, ...said })
}

await report('11-05', [
  'Darsih',
  'Darsih',
  'Gunawan 200000 gagal_omspan',
  'Kurnia 150000',
  'Ratmi 900000',
  'Sembunyi 123000',
])
await answer('11-06', 'dua_kali', 'sesuai', 'Dikira untuk dua bulan.')
await answer('11-07', 'dua_kali', 'dibawa', 'Ditagih dari penerimanya.')
await post(['hendra', 'budi'], 'penerima/decideSusulan', {
  individu_id: idOf('Gunawan'),
  program: 'BPNT',
  periode: '2026-11',
  putusan_susulan: 'terutang',
  keterangan_temuan: 'Rekeningnya sudah dibuka lagi.',
})
await report('11-08', ['Ratmi'], { 'semua.ralat': 'ya' })
await report('11-10', ['Darsih 200000 dikembalikan', 'Gunawan', 'Kurnia 50000', 'Lestari', 'Sembunyi 77000'])
const berkas_laporan_id = await report('11-11', ['Asing', 'Entah 40000', 'Sembunyi 31000'])
await answer('11-12', 'tanpa_hak', 'dibawa', `Diminta kembali dari ${families.get('Asing')?.nik}.`)
await post(PAIR, 'pembayaran/reverseLaporan', {
  berkas_laporan_id,
  sebab_batal_laporan: 'Berkas daerah lain.',
})
await reportDeath(regency, idOf('Wafat'), '2026-11-11')
await setDay('11-13')
await post(['budi'], 'anggaran/endPenerima', { anggaran_id, tercantum_id: idOf('Wafat'), mulai_tahap: 1 })
await signDraft(regency, 'budi', { anggaran_id }, { belum_diserahkan: true })
const sealing = { peristiwa_id: randomUUID(), individu_id: idOf('Sembunyi'), diminta_oleh: 'diri' }
await act(regency, 'budi', (own) => sealIndividu.call(own, sealing))
// as a release without orders stored them
await testDb.owner.query('update pembayaran set perlu_perintah = false')
await testDb.owner.query(`delete from rekonsiliasi_temuan where jenis = 'tanpa_perintah'`)

async function download(reader: OfficerName, program: string, ending: string): Promise<Buffer> {
  const { statusCode, rawPayload, body } = await ask(
    reader,
    'GET',
    `/petugas/program/${program}/laporan${ending}`,
  )
  assert.equal(statusCode, 200, body)
  return rawPayload
}

const readNamed = async (reader: OfficerName, program: string) =>
  readSheets(await download(reader, program, '-nama.xlsx'))
const readPdf = async (reader: OfficerName, program: string, query = '') =>
  readAnyText(await download(reader, program, `.pdf${query}`)).join()

async function listEnded(reader: OfficerName, program: string): Promise<string[]> {
  const rows = (await readNamed(reader, program))['Temuan per nama'] ?? []
  return rows
    .filter((row) => row['Penyelesaian'])
    .map((row) =>
      ['Nama', 'Temuan', 'Rupiah', 'Tanggal selesai', 'Penyelesaian'].map((key) => row[key]).join('|'),
    )
    .toSorted()
}

const { rows: officers } = await testDb.owner.query(
  'select nama from petugas where petugas_id = any ($1) order by array_position($1, petugas_id)',
  [PAIR.map((nama) => regency.petugas[nama])],
)
const BOTH = officers.map(({ nama }) => nama).join(' dan ')

test('a finding stays listed after a refund, a payment, a correction, a reversal or an amendment', async () => {
  const amended =
    'Wafat|Ditahan: penerima meninggal|200000|2026-11-13|Penerima atau nilainya diubah dengan keputusan'
  for (const program of PROGRAMS)
    assert.deepEqual(await listEnded('melati', program), [
      `Asing|Dibayar tanpa hak|200000|2026-11-12|Laporannya dibatalkan oleh ${BOTH}`,
      'Darsih|Dibayar dua kali|200000|2026-11-10|Dilaporkan dikembalikan',
      'Gunawan|Gagal atau dikembalikan|200000|2026-11-10|Dilaporkan dibayar',
      'Kurnia|Dibayar kurang|50000|2026-11-10|Dilaporkan dibayar',
      'Ratmi|Dibayar lebih|700000|2026-11-08|Laporannya diralat',
      ...(program === LOCAL ? [amended] : []),
    ])
})

test('it keeps each answer with its officers and day, and counts in no total', async () => {
  const sheets = await readNamed('hendra', LOCAL)
  const row = sheets['Temuan per nama']?.find((one) => one['Temuan'] === 'Dibayar dua kali') ?? {}
  assert.deepEqual([row['Dijawab oleh'], row['Dijawab']], [BOTH, '2026-11-07'])
  assert.match(String(row['Jawaban sebelumnya']), /6 November 2026.*Dikira untuk dua bulan/)
  assert.deepEqual(
    sheets['Ringkasan']?.slice(1, 5).map((one) => one['Rupiah']),
    [1_200_000, 1_200_000, 0, 0],
  )
  assert.equal(sheets['Penerima']?.length, 6)
  const page = textOf(String(await download('hendra', LOCAL, '')), ' ')
  for (const text of [page, await readPdf('hendra', LOCAL)])
    assert.match(text, /Dibayar dua kali.*200\.000.*Ditagih.*10 November 2026/s)
})

test('only the head reads whose past is a sealed person’s, and no outside copy has it', async () => {
  assert.match((await listEnded('hendra', LOCAL)).join(), /Sembunyi\|Dibayar kurang\|77000.*\|40000\|/)
  assert.match((await listEnded('budi', LOCAL)).join(), /Dirahasiakan\|Dibayar dua kali\|31000\|\|/)
  const hers = /Sembunyi|Dirahasiakan|\b(77|127|31|40)\.?000/
  assert.doesNotMatch(JSON.stringify(await readNamed('rina', village.program)), hers)
  for (const program of PROGRAMS) {
    const copy = JSON.stringify(await readSheets(await download('hendra', program, '.xlsx?untuk=luar')))
    assert.match(copy, /Dibayar dua kali/)
    assert.doesNotMatch(copy, hers)
    assert.doesNotMatch(copy, /Ditagih dari|Dikira/)
  }
})

test('the printed account has the checks, and outside the case team they count no sealed person', async () => {
  assert.match(
    await readPdf('hendra', LOCAL),
    /bukan tuduhan.*6 dari 6 pembayaran.*ganda\? Daftar PKH belum tercatat/s,
  )
  assert.match(
    await readPdf('hendra', LOCAL, '?untuk=luar'),
    /5 dari 5 pembayaran.*ganda\? Daftar PKH belum tercatat/s,
  )
  assert.match(await readPdf('rina', village.program), /5 dari 5 pembayaran/)
  assert.doesNotMatch(await readPdf('agus', LOCAL), /Adakah/)
})

test('erasure takes the person out of a past finding and its answer, and leaves the amount', async () => {
  const read = async () => JSON.stringify(await readNamed('hendra', LOCAL))
  const { nik } = families.get('Asing') ?? assert.fail()
  assert.ok((await read()).includes(`Diminta kembali dari ${nik}`))
  await act(regency, 'sistem', (own) => eraseIndividu(own, idOf('Asing')))
  const text = await read()
  assert.doesNotMatch(text, new RegExp(`Asing|${nik}`))
  assert.match(text, /"Dibayar tanpa hak","Rupiah":200000/)
})
