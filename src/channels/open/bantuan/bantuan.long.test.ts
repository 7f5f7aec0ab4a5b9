import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { sql } from 'kysely'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { storeCounts } from '../../../../test/support/measures/figures.ts'
import { findHtmlFaults } from '../../../../test/support/pages/html.ts'
import { createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { send } from '../../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, actor, createRegency, DESA, DESA_LAIN, runWithout } from '../../../../test/support/regency.ts'
import { storeUnguarded } from '../../../../test/support/measures/store-population.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { sealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { runRecount } from '../../../benefits/pembayaran/reconcile/recount.ts'
import { countMonth } from '../../../measures/indikator/count-indikator.ts'
import { runIndikator } from '../../../measures/indikator/indikator-jobs.ts'
import { addIndikatorRoutes } from '../../../measures/indikator/indikator-routes.ts'

// A regency without the ministry: 24 families get BPNT and their village's BLT, and 12 of them PKH.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const ask = createOfficeClient(regency)
const store = (tables: Parameters<typeof storeUnguarded>[1]) => storeUnguarded(testDb.owner, tables, '3201')

const families: Family[] = []
for (const letter of 'ABCDEFGHIJKLMNOPQRSTUVWX')
  families.push(await createFamily(regency, `Warga ${letter}`, DESA, { program: 'BPNT' }))
const stranger = await createFamily(regency, 'Asing', DESA)
const sealed = await createFamily(regency, 'Sembunyi', DESA, { program: 'BPNT' })
await send(regency, 'budi', sealIndividu, { individu_id: sealed.individu_id, diminta_oleh: 'diri' })
await testDb.owner.query(
  `insert into kepesertaan select (jsonb_populate_record(k, jsonb_build_object('program', 'PKH', 'kepesertaan_id', gen_random_uuid()))).*
   from kepesertaan k where program = 'BPNT' and keluarga_id = any ($1)`,
  [families.slice(0, 12).map(({ keluarga_id }) => keluarga_id)],
)

const [BLT, SMALL, ONE_OFF, DRAFT] = [
  `D${DESA}_2026_1`,
  `D${DESA_LAIN}_2026_1`,
  'D3201_2026_1',
  'D3201_2026_2',
]
const LOCAL = [
  { program: BLT, nama: '=BLT <Dana> Desa', kode_desa: DESA, pagu: 14_400_000, lines: families },
  { program: SMALL, nama: 'BLT Kecil', kode_desa: DESA_LAIN, pagu: 3_600_000, lines: families.slice(0, 3) },
  { program: ONE_OFF, nama: 'Santunan Bu Asing', kode_desa: null, pagu: 300_000, lines: [stranger] },
  { program: DRAFT, nama: 'Rancangan', kode_desa: null, pagu: 90_000_000, lines: [] },
]
const TERMS = { unit: 'keluarga', nilai: 300_000, mulai: '2026-11', bulan_tahap: 1, jumlah_tahap: 2 }
await store({
  anggaran: LOCAL.map(({ program, nama, kode_desa, pagu }) => ({ program, nama, kode_desa, pagu, ...TERMS })),
  anggaran_tahap: [BLT, SMALL, ONE_OFF].map((program) => ({
    program,
    periode: '2026-11',
    jatuh_tempo: '2026-11-15',
    waktu: '2026-11-02T09:00:00+07:00',
  })),
  hak: LOCAL.flatMap(({ program, lines }) =>
    lines.map(({ keluarga_id, individu_id }) => ({
      program,
      keluarga_id,
      individu_id,
      periode: '2026-11',
      urutan: 1,
      berjalan: true,
      sebab: 'ditetapkan',
      kode_desa: DESA,
    })),
  ),
})

function pay(program: string, paid: readonly Family[], jumlah: number, more: object = {}): Promise<void> {
  const said = { program, jumlah, periode: '2026-11', keadaan: 'dibayar', tanggal: '2026-11-12', baris: 1 }
  const rows = paid.map(({ keluarga_id }) => ({ ...said, keluarga_id, pembayaran_id: randomUUID(), ...more }))
  return store({ pembayaran: rows })
}

async function recountOn(day: string): Promise<void> {
  await testDb.setJam(`${day}T09:00:00+07:00`)
  await runRecount(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
}

/** From a server that has cached nothing. */
async function open(url: string) {
  const app = createSampleApp({ publik: testDb.db.publik })
  addIndikatorRoutes(app, { publik: testDb.db.publik, wilayah: loadWilayah() })
  const answer = await app.inject(url)
  await app.close()
  return answer
}

async function readFile(kode = '3201'): Promise<string[]> {
  const { bantuan } = (await open(`/angka/bantuan/${kode}/json`)).json<{
    bantuan: Record<string, unknown>[]
  }>()
  const names = ['program', 'keadaan', 'pagu', 'penerima', 'hak', 'dibayar', 'belum_dibayar', 'dikembalikan']
  const rangeOf = (line: Record<string, unknown>, name: string) =>
    [line[`${name}_min`], line[`${name}_maks`]].join('-')
  return bantuan.map((line) => names.map((name) => line[name] ?? rangeOf(line, name)).join(' '))
}

test('an opened programme shows its budget before it is counted; a draft and one person’s aid do not show', async () => {
  assert.match((await open('/angka')).body, /Belum ada bulan[^]*href="\/angka\/bantuan\/3201"/)
  assert.deepEqual(await readFile(), [
    `${BLT} belum_dihitung 14400000 - - - - -`,
    `${SMALL} belum_dihitung 3600000 - - - - -`,
  ])
})

test('amounts come in steps of ten recipients’ aid and add up; an unknown one and those of a few are left out', async () => {
  await testDb.setJam('2026-11-20T09:00:00+07:00')
  await pay(BLT, families.slice(0, 12), 300_000)
  await pay(BLT, families.slice(12, 13), 300_000, { tanggal: '2026-11-16' })
  await pay(SMALL, families.slice(0, 1), 300_000)
  await pay('BPNT', [...families.slice(0, 20), stranger], 200_000)
  await pay('PKH', [...families.slice(0, 1), stranger], 750_000)
  await recountOn('2026-11-20')
  assert.deepEqual(await readFile(), [
    'BPNT perkiraan - 20-29 4000000-6000000 2000000-6000000 0-2000000 0-2000000',
    'PKH hak_tidak_diketahui - 10-19 - 0-30000000 - 0-30000000',
    `${BLT} ada 14400000 20-29 6000000-9000000 0-6000000 0-6000000 0-3000000`,
    `${SMALL} di_bawah_10 3600000 - - - - -`,
  ])
  assert.deepEqual(await readFile(DESA_LAIN), [`${SMALL} di_bawah_10 3600000 - - - - -`])
})

test('a payment to a sealed person changes nothing, not even the day of the count', async () => {
  const before = (await open('/angka/bantuan/3201/csv')).body
  await pay('BPNT', [sealed], 20_000_000, { tanggal: '2026-11-20' })
  await recountOn('2026-11-21')
  assert.equal((await open('/angka/bantuan/3201/csv')).body, before)
})

test('one more payment does not show in the amounts', async () => {
  const before = await readFile()
  await pay(BLT, families.slice(13, 14), 300_000, { tanggal: '2026-11-21' })
  await recountOn('2026-11-22')
  assert.deepEqual(await readFile(), before)
})

test('the pages say what the amounts mean in each language, name nobody, and may be cached', async () => {
  for (const path of ['', '/en', '/jv', '/su'].flatMap((one) =>
    ['3201', DESA].map((kode) => `${one}/angka/bantuan/${kode}`),
  )) {
    const { statusCode, body, headers } = await open(path)
    assert.equal(statusCode, 200, path)
    assert.deepEqual(findHtmlFaults(body), [], path)
    assert.match(String(headers['cache-control']), /max-age=300/)
    assert.doesNotMatch(textOf(body, ' '), /Warga [A-X]\b|Asing|Sembunyi/)
  }
  const page = (await open('/angka/bantuan/3201')).body
  assert.match(
    textOf(page, ' '),
    /\(PKH\).*Hak penerima belum diketahui Dibayar di bawah Rp[\d.]+ .*bukan nol/,
  )
  assert.ok(page.includes(`href="/angka/bantuan/${DESA}?tahun=2026"`))
  const village = (await open(`/angka/bantuan/${DESA}`)).body
  assert.match(village, /=BLT &lt;Dana/)
  assert.match(
    textOf(village, ' '),
    /Anggaran Rp14\.400\.000 Penerima 20 sampai 29 Hak penerima Rp6\.000\.000 sampai Rp9\.000\.000 .*Belum dilaporkan dibayar di bawah Rp6\.000\.000 .*Dihitung pada 22 November 2026/,
  )
  const [line] = parse<Record<string, string>>((await open(`/angka/bantuan/${DESA}/csv`)).body, {
    columns: true,
  })
  assert.doesNotMatch(line?.['nama_program'] ?? '=', /^=/)
  assert.equal((await open('/angka/bantuan/3201/xlsx')).rawPayload.toString('latin1', 0, 2), 'PK')
  assert.match((await open('/angka/bantuan/3201?tahun=2025')).body, /Belum ada program/)
  for (const kode of ['32', '320101', '9999', 'x'])
    assert.equal((await open(`/angka/bantuan/${kode}`)).statusCode, 404)
  assert.equal((await open('/angka/bantuan/3201?tahun=lalu')).statusCode, 422)
})

test('unplanned aid has no rate, and its step hides a large one', async () => {
  await testDb.owner.query('update anggaran set nilai = 0 where program = $1', [BLT])
  assert.deepEqual(await readFile(DESA), [
    `${BLT} ada 14400000 20-29 0-100000000 0-100000000 0-100000000 0-100000000`,
  ])
  await testDb.owner.query('update anggaran set nilai = $2 where program = $1', [BLT, TERMS.nilai])
})

const COUNTED = '2026-12-01T00:25:00+07:00'

test('the 5T take amounts and due dates from the ledger, and count all programmes made by form as one', async () => {
  await pay('BPNT', families.slice(0, 1), 200_000, { ulangan: 1 })
  await pay('BPNT', families.slice(1, 2), 50_000, { keadaan: 'dikembalikan', tanggal: '2026-11-13' })
  await pay('BPNT', families.slice(20, 22), 2_000_000)
  await pay('BPNT', families.slice(21, 22), 1_800_000, { keadaan: 'dikembalikan', tanggal: '2026-11-13' })
  await pay('BPNT', families.slice(22, 23), 400_000, { jumlah_bulan: 2 })
  await store({
    pembayaran_lepas: [{ program: 'BPNT', periode: '2026-11', tanggal: '2026-11-12', jumlah: 200_000 }],
  })
  await testDb.setJam(COUNTED)
  const month = { kode_kabkota: '3201', periode: '2026-11', dihitung: new Date(COUNTED), dihitung_lalu: null }
  const counted = await act(regency, 'sistem', (own) => countMonth(own, month))
  const figures = Map.groupBy(
    counted.filter(({ kode }) => kode.startsWith('dibayar')),
    ({ kode, program }) => `${kode} ${program}`,
  )
  const sums = [...figures].map(([key, rows]) =>
    [key, ...(['bagian', 'dari'] as const).map((name) => rows.reduce((sum, row) => sum + row[name], 0))].join(
      ' ',
    ),
  )
  // wrong: twice, partly returned, tenfold, the stranger, the sealed woman's hundredfold, and the row about nobody
  assert.deepEqual(sums.toSorted(), [
    'dibayar_penuh BANTUAN_LOKAL 15 15',
    'dibayar_penuh BPNT 20 26',
    'dibayar_tepat BANTUAN_LOKAL 13 28',
  ])
})

async function openList(asked: string): Promise<string> {
  return (await ask('hendra', 'GET', `/petugas/indikator/${asked}&periode=2026-11&wilayah=3201`)).body
}

async function namesOn(asked: string) {
  return [...(await openList(asked)).matchAll(/>(Warga [A-X]|Asing|Sembunyi)</g)]
    .map(([, nama]) => nama)
    .toSorted()
}

test('a published month lists its cases as they were when it was counted', async () => {
  await runIndikator(regency.setara, actor('sistem'))
  await testDb.setJam('2026-12-03T09:00:00+07:00')
  await pay('BPNT', families.slice(20, 21), 1_800_000, { keadaan: 'dikembalikan', tanggal: '2026-12-02' })
  assert.deepEqual(await namesOn('dibayar_penuh?program=BPNT'), ['Asing', 'Warga A', 'Warga B', 'Warga U'])
  assert.equal((await namesOn('dibayar_tepat?program=BANTUAN_LOKAL')).length, 15)
  const file = async () => (await open('/angka/indikator/3201/json?periode=2026-11')).body
  assert.doesNotMatch(await file(), /D3201|sekurangnya sebesar/)
  await storeCounts(regency, '2026-11')
  assert.match((await open('/angka/2026-11/3201')).body, /href="\/angka\/bantuan\/3201"/)
  assert.match((await open('/angka/2026-11/3201/indikator/dibayar_tepat')).body, /Program daerah dan desa</)
})

const forgetLists = () => testDb.owner.query('delete from indikator_daftar')

test('a month without kept lists shows the same people, and the next night keeps them', async () => {
  const readTables = async (note: RegExp): Promise<string[]> => {
    const tables: string[] = []
    for (const kode of ['dilaporkan', 'dibayar_penuh', 'dibayar_tepat'])
      for (const asked of ['sisi=bagian', 'sisi=sisa', 'program=BANTUAN_LOKAL']) {
        const body = await openList(`${kode}?${asked}`)
        assert.match(body, note)
        tables.push(...(body.match(/<tr.*?<\/tr>/gs) ?? []))
      }
    return tables
  }
  const kept = await readTables(/Daftar ini disimpan/)
  assert.ok(kept.length > 100)
  await forgetLists()
  assert.deepEqual(await readTables(/dibaca dari data hari ini/), kept)
  await runIndikator(regency.setara, actor('sistem'))
  assert.deepEqual(await readTables(/Daftar ini disimpan/), kept)
})

test('only the regency’s head and the ministry can read the kept ids', async () => {
  const reads = async (own: Partial<Actor>): Promise<boolean> => {
    const { rows } = await runAct(regency.setara, { ...actor('hendra'), ...own }, ({ tx }) =>
      sql`select kode from indikator_daftar`.execute(tx),
    )
    return rows.length > 0
  }
  const readers: string[] = []
  for (const peran of PERAN_PETUGAS) if (await reads({ peran })) readers.push(peran)
  assert.deepEqual(readers.toSorted(), ['kepala_opd', 'menteri', 'pusdatin'])
  assert.equal(await reads({ kabkota: '3202' }), false)
})

test('erasure takes her and her empty family out of the kept lists, and no later count brings them back', async () => {
  const areHersKept = async (): Promise<boolean[]> => {
    const { rows } = await testDb.owner.query(
      'select unnest(individu_ids || keluarga_ids) as id from indikator_daftar',
    )
    return [stranger.individu_id, stranger.keluarga_id].map((hers) => rows.some(({ id }) => id === hers))
  }
  assert.deepEqual(await areHersKept(), [true, true])
  await testDb.owner.query(`update individu set terdaftar_sejak = null where individu_id = $1`, [
    stranger.individu_id,
  ])
  await act(regency, 'sistem', (a) => eraseIndividu(a, stranger.individu_id))
  assert.deepEqual(await areHersKept(), [false, false])
  assert.deepEqual(await namesOn('dibayar_penuh?program=BPNT'), ['Warga A', 'Warga B', 'Warga U'])
  await forgetLists()
  await runIndikator(regency.setara, actor('sistem'))
  assert.deepEqual(await areHersKept(), [false, false])
})

test('lists are kept for twelve months', async () => {
  await testDb.owner.query(`insert into indikator_daftar
    select (jsonb_populate_record(d, jsonb_build_object('periode', lama))).*
    from indikator_daftar d, unnest('{2025-11,2025-12}'::text[]) lama where periode = '2026-11'`)
  await runIndikator(regency.setara, actor('sistem'))
  const { rows } = await testDb.owner.query('select min(periode) from indikator_daftar')
  assert.deepEqual(rows, [{ min: '2025-12' }])
})

test('a month of the first definitions keeps their words and their list', async () => {
  await testDb.owner.query('alter table indikator disable trigger user')
  await testDb.owner.query('update indikator set definisi = default')
  assert.match((await open('/angka/indikator/3201/json?periode=2026-11')).body, /sekurangnya sebesar hak/)
  assert.deepEqual(await namesOn('dibayar_penuh?program=BPNT'), ['Warga B'])
})
