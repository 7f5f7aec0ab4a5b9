import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import {
  createAnswerDesk,
  createFamily,
  type Family,
  listOf,
  nextVillage,
} from '../../../test/support/aid/jawaban.ts'
import { createRegency, runWithout } from '../../../test/support/regency.ts'
import { zipForTest } from '../../platform/lib/formats/spreadsheet/zip-for-test.ts'
import { say } from '../../platform/lib/language.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const desk = createAnswerDesk(regency)
const CONFIRMED = { penegasan_jawaban: 'Ditanyakan ke Pusdatin lewat telepon.' }

/** Recipients of PKH in a village of their own. */
async function createVillage(
  names: readonly string[],
  desa = nextVillage(),
): Promise<[Family, Family, ...Family[]]> {
  const families = []
  for (const nama of names)
    families.push(
      await createFamily(regency, nama, desa, { program: 'PKH', head: { terdaftar_sejak: '2025-01' } }),
    )
  const [first, second, ...others] = families
  assert.ok(first && second)
  return [first, second, ...others]
}

async function assertRefused(
  file: string | Buffer,
  wilayah: string,
  galat: string,
  more: object = {},
): Promise<void> {
  const { status, body, jawaban_id } = await desk.send(file, wilayah, more)
  assert.equal(status, 422, body)
  assert.ok(body.includes(galat) || body.includes(say(`galat.${galat}`).slice(0, 20)), body)
  assert.equal(
    (await testDb.owner.query('select from jawaban_kementerian where jawaban_id = $1', [jawaban_id]))
      .rowCount,
    0,
  )
}

function workbookOf(sheets: Readonly<Record<string, readonly string[]>>): Buffer {
  const names = Object.keys(sheets)
  const row = (text: string) => `<row><c t="inlineStr"><is><t>${text}</t></is></c></row>`
  const listed = names.map((name, n) => `<sheet name="${name}" r:id="r${n}"/>`).join('')
  const related = names.map((_, n) => `<Relationship Id="r${n}" Target="s${n}.xml"/>`).join('')
  return zipForTest([
    { name: 'xl/workbook.xml', body: `<workbook><sheets>${listed}</sheets></workbook>` },
    { name: 'xl/_rels/workbook.xml.rels', body: `<Relationships>${related}</Relationships>` },
    ...Object.values(sheets).map((cells, n) => ({
      name: `xl/s${n}.xml`,
      body: `<worksheet><sheetData>${cells.map(row).join('')}</sheetData></worksheet>`,
    })),
  ])
}

test('a file of another regency, village or programme is refused, and so are damaged numbers', async () => {
  const [own, other] = await createVillage(['Pak Ahmad', 'Pak Bejo'])
  const foreign = ['3204092511759251', '3204094510839252'].map((nik) => ({ nik, nama: 'Orang Bandung' }))
  await assertRefused(listOf(own, ...foreign), '3201', 'jawaban_kabkota_lain')
  await assertRefused(listOf(own, other), nextVillage(), 'jawaban_wilayah_lain')
  await assertRefused(`nik,bpnt\n${own.nik},ya\n`, own.kode_desa, 'jawaban_program_lain')
  await assertRefused(`nik\n${own.nik}\n"3,20101E+15"\n`, own.kode_desa, 'jawaban_ilmiah')
  await assertRefused(listOf(own), own.kode_desa, 'jawaban_tanpa_status', { cakupan: 'sebagian' })
  await assertRefused('nik,nama\n', own.kode_desa, 'jawaban_kosong')
})

test('titles, repeated heads, totals, cards alone and numbers as spreadsheets write them are read', async () => {
  const [first, second] = await createVillage(['Pak Zaenal', 'Pak Yusuf'])
  const spaced = BigInt(second.nik).toLocaleString('en')
  const files = [
    `\ufeffDaftar KPM\r\n\r\nNo;NIK;Status\r\n1;'${first.nik};Aktif.\r\nNo;NIK;Status\r\n2;${spaced};✔️\r\nJumlah;64020266561600032;\r\n`,
    `No. KK\tJenis Bansos\n${first.no_kk}.0\tPKH, Sembako\n${second.no_kk}\tPKH\n`,
    `PENERIMA PKH\nNo,NIK\n1,${first.nik}\n2,${second.nik}\n`,
  ]
  for (const file of files) assert.deepEqual(await desk.counts(await desk.compare(file, first.kode_desa)), {})
})

test('an unread second sheet is named, and blocks every stop by absence; an empty one does not', async () => {
  const [first, second] = await createVillage(['Pak Cecep', 'Pak Dadang'])
  const id = await desk.apply(
    workbookOf({ 'Dusun 1': ['NIK', first.nik], 'Dusun 2': ['NIK', second.nik] }),
    first.kode_desa,
  )
  assert.match(await desk.page(`/petugas/jawaban/${id}`), /Lembar ini tidak dibaca: Dusun 2/)
  assert.deepEqual(await desk.receive(first, second), [true, true])
  const plain = await desk.compare(workbookOf({ Sheet1: ['NIK', first.nik], Sheet2: [] }), first.kode_desa)
  assert.deepEqual(await desk.counts(plain), { hilang: 1 })
})

test('a list on the second sheet is read as if it were alone, and its cover is named', async () => {
  const [first] = await createVillage(['Pak Oding', 'Pak Pepen'])
  const id = await desk.compare(
    workbookOf({ Petunjuk: ['Lihat lembar Data'], Data: ['NIK', first.nik] }),
    first.kode_desa,
  )
  assert.deepEqual(await desk.counts(id), { hilang: 1 })
  assert.match(await desk.page(`/petugas/jawaban/${id}`), /Petunjuk&quot; tidak dibaca/)
})

test('an X or another unclear mark is neither yes nor no, and blocks every stop by absence', async () => {
  const [ticked, absent] = await createVillage(['Pak Eman', 'Pak Fajar'])
  const newcomer = await createFamily(regency, 'Pak Gani', ticked.kode_desa)
  for (const [heading, mark] of [
    ['PKH', 'X'],
    ['PKH', '?'],
    ['Status', 'Ditangguhkan'],
    ['Status', ''],
    ['Keterangan', 'cek ulang'],
  ]) {
    const id = await desk.compare(
      `NIK,${heading}\n${ticked.nik},✓\n${newcomer.nik},${mark}\n`,
      ticked.kode_desa,
    )
    assert.deepEqual(await desk.counts(id), { tak_jelas: 1, tertahan: 1 }, `${heading}: ${mark}`)
  }
  const id = await desk.apply(`NIK,PKH\n${ticked.nik},X\n${newcomer.nik},x\n`, ticked.kode_desa)
  assert.match(
    await desk.page(`/petugas/jawaban/${id}`),
    /Baris yang tidak dimengerti \(2\).*?Pak Eman.*?>2</s,
  )
  assert.deepEqual(await desk.receive(ticked, absent, newcomer), [true, true, false])
})

test('a file that ends within a row is refused; one that ends between rows needs its wave confirmed', async () => {
  const [first, ...rest] = await createVillage([
    'Bu Hani',
    'Bu Ida',
    'Bu Juju',
    'Bu Kokom',
    'Bu Lela',
    'Bu Mimi',
  ])
  const { kode_desa } = first
  await assertRefused(listOf(first) + rest[0].nik.slice(0, 9), kode_desa, 'jawaban_terpotong')
  await assertRefused(workbookOf({ Satu: ['NIK', first.nik] }).subarray(0, 200), kode_desa, 'xlsx_broken')
  assert.deepEqual(await desk.counts(await desk.compare(`NIK\n${first.nik}\n32010`, kode_desa)), {
    tak_jelas: 1,
    tertahan: 5,
  })
  assert.doesNotMatch(
    await desk.page(`/petugas/jawaban/${await desk.compare(listOf(first, rest[0]), kode_desa)}`),
    /tegaskan/,
  )
  const id = await desk.compare(listOf(first), kode_desa)
  assert.match(await desk.page(`/petugas/jawaban/${id}`), /5 dari 6 penerima berhenti/)
  for (const said of [{}, { jumlah_berhenti: 5 }, { ...CONFIRMED, jumlah_berhenti: 4 }])
    assert.equal(await desk.confirm('recordJawaban', id, said), 'jawaban.perlu_penegasan')
  await desk.record(id, { ...CONFIRMED, jumlah_berhenti: 5 })
  assert.deepEqual(await desk.receive(first, rest[0]), [true, false])
})

test('a village that vanishes needs confirming, however small it is', async () => {
  const listed = await createVillage(['Bu Nani', 'Bu Oom'], '3201011001')
  await createFamily(regency, 'Bu Popon', '3201011002', { program: 'PKH' })
  const id = await desk.compare(listOf(...listed), '320101')
  assert.match(await desk.page(`/petugas/jawaban/${id}`), /Karadenan: tidak ada satu baris pun/)
  assert.equal(await desk.confirm('recordJawaban', id), 'jawaban.perlu_penegasan')
})

test('last month’s file is history; under today’s date it is recognised; the same file twice counts once', async () => {
  const [stays, left] = await createVillage(['Pak Rahmat', 'Pak Soleh'])
  const { kode_desa } = stays
  const joined = await createFamily(regency, 'Pak Tatang', kode_desa)
  const [october, november] = [listOf(stays, left), listOf(stays, joined)]
  const twin = await desk.compare(november, kode_desa)
  await desk.apply(november, kode_desa)
  assert.equal(await desk.confirm('recordJawaban', twin), 'jawaban.sudah_dicatat')
  assert.match((await desk.send(november, kode_desa)).body, /jawaban\.sudah_dicatat/)
  const old = await desk.apply(october, kode_desa, { tanggal_jawaban: '2026-10-25' })
  assert.deepEqual(await desk.counts(old), { lama: 2 })
  await desk.record(await desk.type(stays.individu_id, 'PKH', 'berhenti', { tanggal_jawaban: '2026-11-02' }))
  assert.deepEqual(await desk.receive(stays, left, joined), [true, false, true])
  assert.deepEqual((await desk.about(left)).kabar, ['kelayakan.dihentikan antre'])
  const misdated = await desk.compare(october, kode_desa)
  assert.match(await desk.page(`/petugas/jawaban/${misdated}`), /Mungkin ini berkas bulan lalu/)
  assert.equal(await desk.confirm('recordJawaban', misdated), 'jawaban.perlu_penegasan')
})

test('a large file is compared by the job, and a kill in the middle of its work loses nothing and does nothing twice', async () => {
  const [stays, leaves] = await createVillage(['Pak Usep', 'Pak Wahyu'])
  const strangers = Array.from({ length: 1_200 }, (_, n) => ({
    nik: `3201020101${700_001 + n}`,
    nama: 'Tamu'.padEnd(200),
  }))
  const joins = await createFamily(regency, 'Pak Yayan', stays.kode_desa)
  const file = `nik,nama,desil\n${stays.nik},,3\n${strangers.map(({ nik, nama }) => `${nik},${nama},\n`).join('')}${joins.nik},,\n`
  const [id, cut] = [
    await desk.compare(file, stays.kode_desa),
    await desk.compare(file.slice(0, -8), stays.kode_desa),
  ]
  assert.match(await desk.page(`/petugas/jawaban/${id}`), /sedang dibandingkan/)
  await desk.work()
  assert.match(await desk.page(`/petugas/jawaban/${cut}`), /terpotong atau rusak di baris 1203/)
  assert.equal(await desk.confirm('recordJawaban', id), null)

  // the worker loses its connection at the first letter, which is in the second batch
  const { owner } = testDb
  await owner.query(`create function mati() returns trigger language plpgsql as $$ begin
    perform pg_terminate_backend(pg_backend_pid()); return new; end $$;
    create trigger mati before insert on kabar execute function mati()`)
  await assert.rejects(desk.work())
  await owner.query('drop function mati cascade')
  const { rows } = await owner.query('select tahap, kursor from jawaban_kementerian where jawaban_id = $1', [
    id,
  ])
  assert.deepEqual(rows, [{ tahap: 'dicatat', kursor: 1_000 }])
  assert.deepEqual(await desk.receive(leaves, joins), [true, false])
  await Promise.all([desk.work(), desk.work()])
  assert.deepEqual(await desk.receive(stays, leaves, joins), [true, false, true])
  assert.deepEqual(await desk.about(leaves), {
    sejak: '2025-01',
    cases: ['dihentikan'],
    kabar: ['kelayakan.dihentikan antre'],
  })
})
