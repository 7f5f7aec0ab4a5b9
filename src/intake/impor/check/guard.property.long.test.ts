import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { createDesk } from '../../../../test/support/files/berkas.ts'
import {
  CILEUNYI_WETAN,
  csvOf,
  inventFamilies,
  tableOf,
} from '../../../../test/support/aid/invented-lists.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

const desk = await createDesk()
after(() => desk.close())

const list = (text: string) => text.split(/\s*\|\s*/)
/** None of these says that the row's own person is gone, whatever stands under it. */
const HEADINGS =
  list(`Status Ayah | STATUS DISABILITAS | Status Suami | Ibu Meninggal | Tgl Meninggal Suami | Status PKH | Status BPJS
  | Status Rumah | Status Meteran | Status Kartu | Status Padan | Kelayakan | Tgl Nonaktif | Jumlah Anak Meninggal | Ternak Mati
  | Pindah Datang | Alasan Pindah Sekolah | Keberadaan Jamban | NIK Kepala Keluarga | NIK Ayah | Nama Pengurus | Nama Petugas | V12`)
const CELLS = [
  list('meninggal | hidup'),
  list('TIDAK | YA'),
  list('mati | aktif | nonaktif'),
  list('pindah | tidak ditemukan | ada'),
  list('1 | 2 | 3'),
  list('12-03-2024 | '),
  list('3204051203500001 | 3204054203500002'),
  list('Karta | Sumi | Darto'),
]
const REMARKS = list('Meninggal 2024 | sudah wafat | Pindah ke Cilacap | alm. | PINDAH')

const [gone, ...known] = inventFamilies(3).map((family) =>
  family.map((one) => ({ ...one, nama_ibu_kandung: `Ibunya ${one.nama_lengkap}` })),
)
/** Everybody is in the register but the last, whose row has a remark. */
const [HEAD = [], ...ROWS] = tableOf([...known.flat(), ...(gone ?? []).slice(0, 1)])
await desk.send('register', csvOf(tableOf(known.flat().map((one) => ({ ...one, pkh: 'ya' })))))

const heading = fc.constantFrom(...HEADINGS)
const CHANGE = fc.record({
  door: fc.constantFrom('register' as const, 'usulan' as const),
  isPage: fc.boolean(),
  renamed: fc.array(fc.tuple(fc.nat(HEAD.length - 1), heading), { maxLength: 3 }),
  added: fc.array(fc.tuple(fc.nat(HEAD.length), heading, fc.constantFrom(...CELLS)), {
    minLength: 1,
    maxLength: 3,
  }),
  remark: fc.tuple(fc.constantFrom('Keterangan', 'Catatan RT', 'X9', ''), fc.constantFrom(...REMARKS)),
})

/** Who is in the register, alive, in which family and with what aid. */
async function readRegister() {
  return (await desk.stored()).map(({ nama_lengkap, nik, status_hidup, keluarga, bantuan }) => {
    return { nama_lengkap, nik, status_hidup, keluarga, bantuan }
  })
}

test('whatever columns are renamed or added, no aid stops, nobody dies and nobody is new without a question', async () => {
  const before = await readRegister()
  assert.deepEqual(
    before.map(({ bantuan }) => bantuan),
    known.flat().map(() => ['PKH']),
  )
  const ends = { selesai: 0, disusun: 0 }
  const property = fc.property(CHANGE, async ({ door, isPage, renamed, added, remark }) => {
    const head = [...HEAD, remark[0]]
    const rows = ROWS.map((row, n) => [...row, n === ROWS.length - 1 ? remark[1] : ''])
    for (const [at, judul] of renamed) head[at] = judul
    for (const [at, judul, cells] of added) {
      head.splice(at, 0, judul)
      for (const [n, row] of rows.entries()) row.splice(at, 0, cells[n % cells.length] ?? '')
    }
    const [file, wilayah] = [csvOf([head, ...rows]), door === 'usulan' ? CILEUNYI_WETAN : '3204']
    // both senders accept all that is proposed, and answer nothing
    const sent = isPage
      ? await desk.sendPage(door, file, { wilayah })
      : await desk.sendApi(door, file, { wilayah, jawaban: { kolom_benar: 'ya' } })
    assert.ok(sent.tahap === 'selesai' || sent.tahap === 'disusun', String(sent.tahap))
    ends[sent.tahap] += 1
    assert.deepEqual(await readRegister(), before)
    // the head is row 1, so the known people end with this row
    const { rows: dead } = await desk.testDb.owner.query(
      `select baris from impor_baris where kode ~ 'BUKAN_PENDUDUK' and baris <= $1`,
      [ROWS.length],
    )
    assert.deepEqual(dead, [])
  })
  const numRuns = IS_FULL ? 30 : 12
  await fc.assert(property, { seed: 52, numRuns, endOnFailure: true })
  assert.ok(ends.selesai >= numRuns / 3 && ends.disusun >= numRuns / 10, JSON.stringify(ends))
})
