import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, holderOf, readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { type Month, playMonth, send, writeLists } from '../../../../test/support/aid/ministry.ts'
import { act, actor, createRegency } from '../../../../test/support/regency.ts'
import type { Holder } from '../../../administration/akses/ticket/holder.ts'
import { readOwnCase } from '../../../channels/citizen/case/read/read-case.ts'
import { stepsAhead } from '../../../channels/citizen/case/read/steps-ahead.ts'
import { decideKeberatan, reviewKeberatan } from '../../../oversight/keberatan/decide-keberatan.ts'
import { submitKeberatan } from '../../../oversight/keberatan/submit-keberatan.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { readOwnMigrations } from '../../../main/assembly/setara.ts'
import { proposeAct } from '../../../core/perkara/approval/usul-store.ts'
import { openMark } from '../../pembayaran/list/mark.ts'
import { findWritten } from '../../pembayaran/payees/find-written.ts'
import { readRecipients } from '../../pembayaran/payees/read-recipients.ts'
import { BY_SEALING, type ListAsk, type Recipient } from '../../pembayaran/payees/recipients.ts'
import type { RunAct } from '../../../platform/audit/act.ts'
import { correctMonth } from './correct-month.ts'
import { determine } from './determine-usulan.ts'
import { findAid } from '../find-aid.ts'
import { runRepeat } from '../list/repeat-list.ts'
import { lookPenetapan } from '../look-penetapan.ts'
import { publishProgram } from '../../program/publish/publish-program.ts'
import { recordKuota } from '../record-kuota.ts'

const NOVEMBER: Month = { periode: '2026-11', benih: 'padi menguning', dasar: 'Kepmensos 210/2026', kuota: 3 }
const DESEMBER: Month = { ...NOVEMBER, periode: '2026-12', benih: 'jagung muda', kuota: null }
const FIX = {
  ...{ periode: '2026-11', kabkota_daftar: '3201', dasar: 'Kepmensos 215/2026' },
  sebab_perbaikan: 'Desil Desa Pondok Rajeg belum masuk, dan kuotanya salah ketik.',
}

const KUOTA = { program: 'BPNT', kode_kabkota: '3201', periode: '2026-11', jumlah: 5, dasar: 'SK 11/2026' }

/** With a rank, and of the village whose ranks had not come: they wait, as all that is missing. */
const KNOWN = ['Siti Aminah', 'Wayan Sudana']
const MISSING = ['Maria Goreti', 'Ujang', 'Rosmawati']
/** Refused for a rank that was wrong: Halimah is the poorest, Yanti comes after all others. Pak Made's rank was right. */
const REFUSED = ['Halimah', 'Yanti', 'Pak Made']
const perkaraOf = (nama: string) => uuidFrom('usulan', nama)
const individuOf = (nama: string) => uuidFrom('individu', nama)

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { owner } = testDb
for (const nama of [...KNOWN, ...MISSING, ...REFUSED]) {
  await createCase(regency, nama, 'lolos')
  await owner.query(`update usulan set jenis_usulan = 'bansos', program = 'BPNT' where perkara_id = $1`, [
    perkaraOf(nama),
  ])
}
await owner.query('update individu set nik_bi = sha256(individu_id::text::bytea)')

async function setDesil(names: readonly string[], desil: number, versi = '1') {
  for (const nama of names)
    await owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
       values ($1, 'DTSEN', $2, '2026-10-01', $3, '3201')`,
      [uuidFrom('keluarga', nama), versi, desil],
    )
}

/** Who has a place, with the reason and since which list. */
async function placesOf(periode: string) {
  const { rows } = await owner.query<{ individu_id: string; alasan: string; sejak: string }>(
    `select individu_id, alasan, sejak from penetapan_butir
     where periode = $1 and program = 'BPNT' and nomor is not null`,
    [periode],
  )
  return Object.fromEntries(
    [...KNOWN, ...MISSING, ...REFUSED].flatMap((nama) => {
      const row = rows.find((one) => one.individu_id === individuOf(nama))
      return row ? [[nama, `${row.alasan.replace('program.', '')} ${row.sejak}`]] : []
    }),
  )
}

async function listOf(periode: string) {
  const { rows } = await owner.query<{ akar: string; penetapan_id: string; manifes: string }>(
    `select encode(akar, 'hex') as akar, penetapan_id, manifes from penetapan_kabkota where periode = $1 and kode_kabkota = '3201'`,
    [periode],
  )
  return rows[0] ?? assert.fail(`no list ${periode}`)
}

const countNotices = async () =>
  (await owner.query<{ n: number }>(`select count(*)::int as n from kabar where kode = 'penetapan.hasil'`))
    .rows[0]?.n ?? 0

/** What the people who pay get of this list. */
async function readList(periode: string, isi_daftar: ListAsk['isi_daftar']) {
  const rows = await readRows(periode, isi_daftar)
  return rows.map((row) => `${row.perubahan} ${row.periode} ${row.nama_lengkap}`).toSorted()
}

async function readRows(periode: string, isi_daftar: ListAsk['isi_daftar']) {
  const ask = { program: 'BPNT', periode, wilayah: '3201', isi_daftar }
  const mark = openMark(regency.setara.keystore, regency.petugas.ratna)
  const run: RunAct = (fn) => act(regency, 'ratna', fn)
  const reading = { mark, split: BY_SEALING, removals: [], order: async () => new Map() }
  const rows: Recipient[] = []
  for await (const some of readRecipients(run, ask, await run((a) => findWritten(a, ask)), reading))
    rows.push(...some)
  return rows
}

const amountsOf = async (periode: string) => [
  ...new Set((await readRows(periode, 'semua')).map(({ jumlah }) => jumlah)),
]

const correct = async (input: object = FIX) => {
  await send(regency, 'ratna', correctMonth, input)
  await send(regency, 'lestari', correctMonth, input)
}

test('a list is corrected when it is written, by two people', async () => {
  await assert.rejects(correct(), { fields: { periode: 'galat.tanpa_daftar' } })
  await setDesil(KNOWN, 1)
  await setDesil(REFUSED, 8)
  await send(regency, 'ratna', recordKuota, { ...KUOTA, kode_kabkota: '3204' })
  await playMonth(regency, NOVEMBER)
  await writeLists(regency, '3204')
  await assert.rejects(send(regency, 'lestari', correctMonth, FIX), { code: 'perkara.tanpa_paraf' })
  await assert.rejects(send(regency, 'hendra', correctMonth, FIX), { code: 'perkara.peran_lain' })
  const next = correct({ ...FIX, periode: '2026-12' })
  await assert.rejects(next, { fields: { periode: 'galat.tanpa_daftar' } }, 'a month that is not decided')
  assert.deepEqual(await placesOf('2026-11'), {
    ...{ 'Siti Aminah': 'masuk_kuota 2026-11', 'Wayan Sudana': 'masuk_kuota 2026-11' },
  })
})

/** Halimah's, against the refusal. */
const KEBERATAN = { perkara_id: uuidFrom('keberatan', 'Halimah') }
const added: string[] = []

test('who has a place keeps it, the missing village gets its aid for the same month, and only they are told', async () => {
  await testDb.setJam('2026-12-03T09:00:00+07:00')
  await setDesil(MISSING, 2)
  await setDesil(['Siti Aminah'], 8, '2')
  await setDesil(['Halimah'], 1, '2')
  await setDesil(['Yanti'], 4, '2')
  await send(regency, 'ratna', recordKuota, KUOTA)
  const akar_id = perkaraOf('Halimah')
  const words = { ke: 'diajukan', akar_id, kanal: 'web', isi: 'Kami tidak punya apa-apa.' } as const
  await act(regency, holderOf(akar_id), (a) =>
    submitKeberatan.take(a, [{ ...KEBERATAN, peristiwa_id: uuidFrom('ajukan'), ...words }]),
  )
  const [before, told] = [await listOf('2026-11'), await countNotices()]
  // a waiting proposal as version 0.9.1 stored it, and the migration that renames its regency
  const { kabkota_daftar: kode_kabkota, ...rest } = FIX
  const input = { ...rest, kode_kabkota, peristiwa_id: uuidFrom('correctMonth', JSON.stringify(FIX)) }
  await act(regency, 'ratna', (a) => proposeAct(a, { noun: 'penetapan', tindakan: 'correctMonth', input }))
  const migration = readOwnMigrations().find(({ nama }) => nama === '0394-rilis')?.sql ?? ''
  await testDb.owner.query(/^update usul_tindakan[^;]+/m.exec(migration)?.[0] ?? assert.fail())
  await correct(FIX)
  await assert.rejects(correct({ ...FIX, dasar: 'SK lain' }), { code: 'penetapan.masih_ditulis' })
  await correct(FIX)
  await writeLists(regency)
  const places = await placesOf('2026-11.1')
  assert.equal(places['Siti Aminah'], 'ditinjau 2026-11', 'examined, not taken out')
  assert.equal(places['Wayan Sudana'], 'masuk_kuota 2026-11')
  added.push(...MISSING.filter((nama) => places[nama] === 'masuk_kuota 2026-11.1'))
  assert.equal(added.length, 2, 'as many as the corrected quota has')
  for (const nama of MISSING) {
    const { status } = await readCase(regency, perkaraOf(nama))
    assert.equal(status, added.includes(nama) ? 'ditetapkan' : 'lolos', nama)
  }
  assert.equal(
    await countNotices(),
    told + 6,
    'Siti, the three who waited for a rank, and the two whose rank was wrong',
  )
  assert.deepEqual(await listOf('2026-11'), before, 'the replaced list stays')
  const { akar, penetapan_id } = before
  const manifes = JSON.parse((await listOf('2026-11.1')).manifes)
  assert.deepEqual(manifes.lalu, { akar, penetapan_id, periode: '2026-11' })
})

test('who was refused for a wrong rank is told the new answer, and an appeal that came first still ends', async () => {
  const { rows } = await owner.query<{ perkara_id: string; status: string; kabar: number }>(
    `select perkara_id, status, (select count(*)::int from kabar k
       where k.perkara_id = p.perkara_id and k.kode_kabkota = p.kode_kabkota and kode = 'penetapan.hasil') as kabar
     from perkara p where jenis = 'usulan'`,
  )
  const answers = REFUSED.map((nama) => rows.find(({ perkara_id }) => perkara_id === perkaraOf(nama)))
  assert.deepEqual(
    answers.map((row) => `${row?.status} ${row?.kabar}`),
    ['ditetapkan 2', 'lolos 2', 'tidak_ditetapkan 1'],
  )
  const perkara_id = perkaraOf('Yanti')
  const held = await testDb.owner.query('select tiket from tiket where perkara_id = $1', [perkara_id])
  const holder: Holder = {
    ...{
      tiket: held.rows[0].tiket,
      perkara_id,
      akar_id: perkara_id,
      sebagai: 'pembuat',
      pengusul: 'diri',
      kode_kabkota: '3201',
    },
  }
  const page = await act(regency, holderOf(perkara_id), (a) => readOwnCase(a, holder, [determine]))
  assert.deepEqual(
    [page.reason, page.isLate, page.due?.toISOString(), stepsAhead(page).length],
    [null, false, '2026-12-31T16:59:59.999Z', 1],
    'her turn comes with the next month',
  )
  const { rows: still } = await owner.query(
    `select alasan, baru from penetapan_butir where periode = '2026-11.1' and program = 'BPNT' and individu_id = $1`,
    [individuOf('Pak Made')],
  )
  assert.deepEqual(still, [{ alasan: 'program.desil_di_luar_sasaran', baru: false }], 'he still asks')
  const review = { ...KEBERATAN, peristiwa_id: uuidFrom('telaah'), ke: 'ditelaah', alasan: 'kabul' } as const
  await act(regency, 'joko', (a) => reviewKeberatan.take(a, [review]))
  const decision = {
    ...KEBERATAN,
    peristiwa_id: uuidFrom('putus'),
    ke: 'dikabulkan',
    kata: 'Desilnya keliru.',
  } as const
  await act(regency, 'ratna', (a) => decideKeberatan.take(a, [decision]))
  assert.equal((await readCase(regency, KEBERATAN.perkara_id)).status, 'dikabulkan')
  assert.equal((await readCase(regency, perkaraOf('Halimah'))).status, 'ditetapkan')
})

test('partners get it as a further list of that month, with the difference to the first; both can be read', async () => {
  const news = [...added, 'Halimah'].map((nama) => `baru 2026-11 ${nama}`).toSorted()
  assert.deepEqual(await readList('2026-11.1', 'perubahan'), news)
  assert.equal((await readList('2026-11.1', 'semua')).length, 5)
  assert.deepEqual(
    await readList('2026-11', 'semua'),
    KNOWN.map((nama) => `baru 2026-11 ${nama}`),
  )
})

test('people and the ministry read the corrected list', async () => {
  const [nama = ''] = added
  const individu_id = individuOf(nama)
  const person = { individu_id, records: [individu_id], kode_kabkota: '3201' }
  const aid = await act(regency, 'sistem', (a) => findAid(a, person))
  const bpnt = aid?.list.find(({ program }) => program.program === 'BPNT')
  assert.deepEqual([aid?.periode, bpnt?.isReceiving], ['2026-11.1', true])
  const { sections } = await act(regency, 'lestari', lookPenetapan)
  const [row] = sections.find(({ title }) => title === 'Perbaikan')?.rows ?? []
  const [old, text] = (await Promise.all(['2026-11', '2026-11.1'].map(listOf))).map(({ akar }) =>
    akar.slice(0, 12),
  )
  const href = '/petugas/penetapan/repeatList?periode=2026-11.1&kode_kabkota=3201'
  assert.deepEqual(row, [
    ...['November 2026, perbaikan 1', 'Kabupaten Bogor', FIX.sebab_perbaikan, FIX.dasar],
    ...[old, { text, href }],
  ])
})

test('a published number was wrong: the next correction uses the right one, and the lists before stay as they were', async () => {
  const right = {
    ...{ kode_program: 'BPNT', angka_baru: 'desil_maks: 8\njumlah: 250000', periode: '2026-11' },
    dasar: 'Kepmensos 216/2026',
  }
  await assert.rejects(send(regency, 'ratna', publishProgram, { ...right, periode: '2026-10' }), {
    fields: { periode: 'galat.bulan_mendatang' },
  })
  await testDb.setJam('2026-12-04T09:00:00+07:00')
  await send(regency, 'ratna', publishProgram, right)
  await send(regency, 'lestari', publishProgram, right)
  const told = await countNotices()
  const everywhere = { ...FIX, kabkota_daftar: '0000', dasar: right.dasar }
  await correct(everywhere)
  await correct(everywhere)
  await writeLists(regency)
  await writeLists(regency, '3204')
  const { rows: lists } = await owner.query<{ daftar: string }>(
    `select kode_kabkota || ' ' || periode as daftar from penetapan_kabkota order by periode, kode_kabkota`,
  )
  assert.deepEqual(
    lists.map(({ daftar }) => daftar),
    ['3201 2026-11', '3204 2026-11', '3201 2026-11.1', '3201 2026-11.2', '3204 2026-11.2'],
    'a number that was wrong for all of them is corrected in all of them at once',
  )
  assert.deepEqual(await placesOf('2026-11.2'), {
    ...(await placesOf('2026-11.1')),
    'Siti Aminah': 'masuk_kuota 2026-11',
  })
  assert.equal(
    (await readCase(regency, perkaraOf('Pak Made'))).status,
    'lolos',
    'the eighth rank is served now',
  )
  assert.equal(await countNotices(), told + 2, 'nobody else has another line')
  assert.deepEqual(await amountsOf('2026-11.2'), [250_000])
  for (const periode of ['2026-11', '2026-11.1']) {
    assert.deepEqual(await amountsOf(periode), [200_000], periode)
    await runRepeat(regency.setara, actor('sistem'), { periode, kode_kabkota: '3201' })
  }
  const { rows } = await owner.query<{ sama: boolean }>(
    'select u.akar = k.akar as sama from penetapan_ulang u join penetapan_kabkota k using (periode, kode_kabkota)',
  )
  assert.deepEqual(rows, [{ sama: true }, { sama: true }])
})

test('a correction can be corrected until the next month is decided, which goes on from the newest list', async () => {
  await playMonth(regency, DESEMBER)
  assert.deepEqual(await placesOf('2026-12'), await placesOf('2026-11.2'))
  const { akar } = await listOf('2026-11.2')
  assert.deepEqual(JSON.parse((await listOf('2026-12')).manifes).lalu, { akar, periode: '2026-11.2' })
  await assert.rejects(correct({ ...FIX, dasar: 'terlambat' }), { code: 'penetapan.bulan_lewat' })
  await assert.rejects(send(regency, 'ratna', recordKuota, { ...KUOTA, dasar: 'terlambat' }), {
    fields: { periode: 'galat.periode_lampau' },
  })
})
